"""With one alias, Nova's filters and claim decide as Jetbridge and a brute-force search do."""

from functools import partial

from benchmarks.fit_quality import ERRORS, NOVA_SIDE, compare, jetbridge_outcome, nova_outcome
from benchmarks.random_hosts import draw_cases
from tests.peer.process import peer


def test_both_are_exact_for_a_single_alias() -> None:
    cases = [case for case in draw_cases(seed=1, count=400) if len(case.aliases) == 1]
    with peer(NOVA_SIDE) as nova:
        counts = compare(cases, {"jetbridge": jetbridge_outcome, "nova": partial(nova_outcome, nova)})
    assert 0 < counts["feasible"] < counts["hosts"]
    assert counts["jetbridge"] == counts["nova"] == dict.fromkeys(ERRORS, 0)
