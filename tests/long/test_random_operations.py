"""A simulated team's random operations. `--seed SEED --operations COUNT` repeats a run."""

from __future__ import annotations

import random
from pathlib import Path

import pytest

from tests.long.driver import run, summary

COUNT = 10_000


@pytest.mark.timeout(0)
def test_the_invariants_hold_after_every_random_operation(request: pytest.FixtureRequest, tmp_path: Path) -> None:
    seed_option = request.config.getoption("--seed")
    seed = random.SystemRandom().randrange(1_000_000) if seed_option is None else seed_option
    count = request.config.getoption("--operations") or COUNT
    with request.getfixturevalue("capsys").disabled():
        print(f"\nrandom operations: --seed {seed} --operations {count}", flush=True)
    counts = run(tmp_path, seed, count)
    with request.getfixturevalue("capsys").disabled():
        print(summary(counts), flush=True)
    for event in ("active", "died", "restored", "starts demanded", "reserved starts demanded", "markers read"):
        assert counts[event], summary(counts)
