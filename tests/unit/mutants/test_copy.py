"""`make suite NAME=mutants` runs the tests in a copy of the project."""

import subprocess
import sys

import pytest

from tests.mutants.__main__ import PACKAGES, _copy, _environment


@pytest.mark.slow
def test_the_tests_find_their_imports_in_the_copy(tmp_path):
    copy = _copy(tmp_path)
    command = [sys.executable, "-m", "pytest", "--collect-only", "-q", *(f"tests/unit/{each}" for each in PACKAGES)]
    done = subprocess.run(command, cwd=copy, env=_environment(copy), capture_output=True, text=True)
    assert done.returncode == 0, done.stdout[-2000:]
