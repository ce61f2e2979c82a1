"""The simulated team finds each planted fault, and its seed repeats the failure."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from tests.long.launch import run_twice
from tests.long.planted import FAULTS

OPERATIONS = 3000
"""Any change of the service gives a seed another course, so this leaves a wide margin. A run ends at its failure."""


@pytest.mark.timeout(0)
@pytest.mark.parametrize("name", FAULTS)
def test_the_team_finds_the_fault_twice(name: str, tmp_path: Path, capsys) -> None:
    fault = FAULTS[name]
    situation = [f"--situation={fault.situation}"] if fault.situation else []
    run = run_twice(tmp_path, fault.seed, OPERATIONS, f"--plant={name}", *situation)
    assert run.failure, "the team did not find the fault"
    assert re.search(fault.symptom, run.failure), run.output
    with capsys.disabled():
        print(f"\n{name}: seed {fault.seed}, {run.failure[:400]}")
