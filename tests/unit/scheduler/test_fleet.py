"""A fleet with cached results gives the same decisions as checking every host, after any sequence of changes."""

from __future__ import annotations

import random
from collections.abc import Mapping, Sequence
from dataclasses import replace

from hypothesis import given, settings
from hypothesis import strategies as st

from jetbridge.config.settings import Settings
from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.verdict import MAX_HOSTS_NAMED
from jetbridge.reasons import Reason
from jetbridge.scheduler.cache import FilterCache
from jetbridge.scheduler.filters.loader import load_filters
from jetbridge.scheduler.fleet import Fleet, differences
from jetbridge.scheduler.select import EXCLUDED, HostLimits, SelectionOptions, filter_hosts, group_hosts, rank_hosts
from jetbridge.scheduler.weighers import Weigher, WeigherOptions, scores
from tests.unit.scheduler.build import gpus, request, spec, state

FILTERS = load_filters(Settings(), {})

Facts = tuple[int, int, bool]


def host(number: int, facts: Facts) -> HostState:
    free, used, alive = facts
    return state(
        f"h{number}", number, pools=gpus(free), memory_mb_used=1000 * used, alive=alive, generation=random.randrange(99)
    )


FACTS = st.tuples(st.integers(0, 3), st.sampled_from([0, 1, 1, 70]), st.booleans())
CHANGES = st.lists(st.dictionaries(st.integers(0, 40), FACTS, max_size=6), max_size=5)


def check_each_host(
    states: Sequence[HostState], one: RequestSpec, excluded: Sequence[str]
) -> dict[tuple[str | None, str | None], list[HostState]]:
    """Check every host without a cache, and group them in order by refusing filter and reason text."""
    found: dict[tuple[str | None, str | None], list[HostState]] = {}
    for each in states:
        if one.force_host not in (None, each.host):
            continue
        refused: tuple[str | None, Reason | None] = (None, None)
        for each_filter in FILTERS:
            reason = each_filter.check(each, one)
            if reason is not None:
                refused = each_filter.name, reason
                break
        name, words = refused[0], refused[1].text if refused[1] else None
        if each.host in excluded:
            name, words = EXCLUDED, "the build already failed there"
        found.setdefault((name, words), []).append(each)
    return found


@settings(max_examples=300, deadline=None)
@given(
    st.lists(FACTS, max_size=40),
    CHANGES,
    st.integers(0, 2),
    st.sampled_from([None, "h3", "nowhere"]),
    st.sampled_from([(), ("h2",), ("h3", "h5", "gone")]),
)
def test_cached_filtering_matches_checking_each_host(
    first: list[Facts],
    changes: list[dict[int, Facts]],
    wanted: int,
    forced: str | None,
    excluded: tuple[str, ...],
) -> None:
    """Hosts, reasons, names and order all match, with one cache and one fleet reused across the changes."""
    one = spec(*([request(wanted)] if wanted else []), force_host=forced)
    selection_options = SelectionOptions(FILTERS, random.Random(1))
    fleet = Fleet(host(at, facts) for at, facts in enumerate(first))
    cache = FilterCache(FILTERS)
    for change in [{}, *changes]:
        fleet = fleet.changed(host(at, facts) for at, facts in change.items() if at < len(first))
        results = filter_hosts(fleet, cache.get(one), HostLimits(excluded))
        plain = check_each_host(list(fleet), one, excluded)
        assert [
            ((group.filter, group.reason and group.reason.text), group.host_count, list(group.hosts))
            for group in group_hosts(fleet, results, {})
        ] == [
            (answer, len(states), [each.host for each in states][:MAX_HOSTS_NAMED]) for answer, states in plain.items()
        ]
        passed = plain.get((None, None), [])
        weights = [Weigher(one).weight(each) for each in passed]
        values = scores(weights, WeigherOptions())
        ranked = sorted(zip(values, passed, strict=True), key=lambda pair: pair[0], reverse=True)
        assert [each for _, each in rank_hosts(fleet, results, one, selection_options)] == [each for _, each in ranked]


@settings(max_examples=200, deadline=None)
@given(st.lists(FACTS, max_size=40), CHANGES)
def test_an_updated_fleet_equals_one_built_from_its_hosts(first: list[Facts], changes: list[dict[int, Facts]]) -> None:
    """The previous fleet stays unchanged."""
    states = [host(at, facts) for at, facts in enumerate(first)]
    fleet = Fleet(states)
    for change in changes:
        fresh: Mapping[int, HostState] = {at: host(at, facts) for at, facts in change.items() if at < len(states)}
        before, was = fleet, list(fleet)
        fleet = fleet.changed(fresh.values())
        states = [fresh.get(at, each) for at, each in enumerate(states)]
        assert (fleet.fingerprints, list(fleet)) == (Fleet(states).fingerprints, states)
        assert (before.fingerprints, list(before)) == (Fleet(was).fingerprints, was)
        differ = {
            at for at, (old, new) in enumerate(zip(was, states, strict=True)) if old.fingerprint != new.fingerprint
        }
        assert differ <= {at for at, _, _ in differences(before.fingerprints, fleet.fingerprints)} <= fresh.keys()


def test_an_empty_update_returns_the_same_fleet() -> None:
    fleet = Fleet([state()])
    assert fleet.changed([]) is fleet


def test_a_new_generation_alone_does_not_count_as_a_changed_host() -> None:
    fleet = Fleet([state("h1", 1), state("h2", 2)])
    later = fleet.changed([replace(fleet[1], generation=9)])
    assert list(differences(fleet.fingerprints, later.fingerprints)) == []
    assert later[1].generation == 9
