"""The simulated team fails on a copy of Jetbridge with a planted fault. `--seed` is tried first."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests.long.planted import FAULTS, ROOT

SEEDS = (18, 1, 2, 3, 5)
"""A seed does not repeat the order of threads, so a run can miss a fault that it found before."""
OPERATIONS = 1000


@pytest.mark.timeout(0)
@pytest.mark.parametrize("name", FAULTS)
def test_the_team_finds_the_fault(name: str, request: pytest.FixtureRequest, tmp_path: Path, capsys) -> None:
    fault, copy = FAULTS[name], tmp_path / "copy"
    for package in "jetbridge", "tests":
        shutil.copytree(ROOT / package, copy / package, ignore=shutil.ignore_patterns("node_modules"))
    shutil.copy(ROOT / "pyproject.toml", copy)
    (copy / fault.file).write_text(fault.planted())
    chosen = request.config.getoption("--seed")
    for seed in SEEDS if chosen is None else dict.fromkeys([chosen, *SEEDS]):
        command = [sys.executable, "-m", "pytest", "--all", "tests/long/test_random_operations.py", "--tb=short"]
        command += [f"--seed={seed}", f"--operations={OPERATIONS}", f"--basetemp={tmp_path / 'run'}"]
        environment = {**os.environ, "PYTHONPATH": str(copy)}
        result = subprocess.run(command, cwd=copy, env=environment, capture_output=True, text=True, check=False)
        if result.returncode:
            complaint = re.search(r"operation \d+, .*", result.stdout)
            assert complaint, result.stdout[-10000:]
            assert re.search(fault.symptom, complaint[0]), result.stdout[-10000:]
            with capsys.disabled():
                print(f"\n{name}: seed {seed}, {complaint[0][:400]}")
            return
    pytest.fail("the team did not find the fault")
