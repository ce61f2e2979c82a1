"""10,000 random operations: `make test-long`. `pytest tests/long --seed SEED --operations COUNT` repeats a run."""

from __future__ import annotations

import random
from pathlib import Path

import pytest

from tests.long.driver import run
from tests.long.operations import operations, turns

COUNT = 10_000


@pytest.mark.timeout(0)
def test_the_invariants_hold_after_every_random_operation(request: pytest.FixtureRequest, tmp_path: Path) -> None:
    seed_option = request.config.getoption("--seed")
    seed = random.SystemRandom().randrange(1_000_000) if seed_option is None else seed_option
    count = request.config.getoption("--operations") or COUNT
    with request.getfixturevalue("capsys").disabled():
        print(f"\nrandom operations: --seed {seed} --operations {count}", flush=True)
    counts = run(tmp_path, list(operations(seed, count)), f"pytest tests/long --seed {seed} --operations {count}")
    with request.getfixturevalue("capsys").disabled():
        print(dict(counts), flush=True)
    assert counts["ACTIVE"], counts
    assert counts["ERROR"], counts
    assert counts["died"], counts
    assert counts["waiting at backups"], counts
    assert counts["restored"], counts
    assert counts["volume markers read"], counts


@pytest.mark.timeout(0)
def test_the_invariants_hold_while_servers_take_turns(request: pytest.FixtureRequest, tmp_path: Path) -> None:
    seed_option = request.config.getoption("--seed")
    seed = random.SystemRandom().randrange(1_000_000) if seed_option is None else seed_option
    count = min(request.config.getoption("--operations") or 1000, 1000)
    counts = run(tmp_path, list(turns(seed, count)), f"pytest tests/long -k turns --seed {seed} --operations {count}")
    print(dict(counts))
    assert counts["accepted os-stop"] > 0
    assert counts["accepted os-start"] > 0
