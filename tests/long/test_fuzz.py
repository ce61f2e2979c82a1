"""Fuzzes the parsers with 100,000 inputs: `make suite NAME=long`. `--seed` repeats a run."""

from __future__ import annotations

import random

import pytest

from tests.long.fuzz import Fuzzer, summary

INPUTS = 100_000


@pytest.mark.timeout(0)
def test_every_input_gives_a_clear_error_or_a_correct_result(
    request: pytest.FixtureRequest, capsys: pytest.CaptureFixture[str]
) -> None:
    seed_option = request.config.getoption("--seed")
    seed = random.SystemRandom().randrange(1_000_000) if seed_option is None else seed_option
    fuzzer = Fuzzer(seed)
    with capsys.disabled():
        print(f"\nfuzz: --seed {seed}", flush=True)
    fuzzer.run(INPUTS)
    with capsys.disabled():
        print(f"accepted: {fuzzer.accepted}", flush=True)
    assert not fuzzer.findings, summary(fuzzer, seed)
