"""A run of suites resumes test by test. The project here has one suite, which runs pytest on two settings."""

import os
import signal
import subprocess
import sys

import pytest

from scripts.suites import ROOT, SUITES_FILE
from tests import outcomes

PYTEST = f"PYTEST_DISABLE_PLUGIN_AUTOLOAD=1 {sys.executable} -m pytest -p tests.resume $(OPTIONS) test_some.py"
MAKEFILE = f"suite:\n\tJETBRIDGE_TEST_RELEASE=old {PYTEST} -k first\n\t{PYTEST}\n"
RUNNER = """
import sys
from pathlib import Path
from scripts.suites import Run
run = Run(Path.cwd(), Path.cwd() / "results")
run.run(((("suite",),),), ["suite"], resume="--resume" in sys.argv)
sys.exit(not run.results["suite"].passed)
"""
TESTS = """
import os, signal, subprocess, sys
import pytest

@pytest.fixture(autouse=True)
def note_the_run(request):
    with open("ran", "a") as ran:
        print(request.node.name.removeprefix("test_"), file=ran)

def test_first():
    pass

def test_busy_child():
    subprocess.run([sys.executable, "-c", "import time\\nwhile time.process_time() < 0.2: pass"])

def test_failing():
    assert not os.path.exists("broken")

@pytest.mark.in_order
class TestSteps:
    def test_step(self):
        pass

    def test_killed(self):
        if os.path.exists("broken"):
            os.killpg(0, signal.SIGKILL)

def test_last():
    pass
"""


@pytest.mark.parametrize("options", ["", pytest.param("-p xdist -n 1", marks=pytest.mark.slow)])
def test_a_killed_run_resumes_with_the_failed_and_the_unfinished_tests(tmp_path, options):
    def run(*arguments):
        (tmp_path / "ran").write_text("")
        environment = {**os.environ, "PYTHONPATH": str(ROOT), "OPTIONS": options, "PYTEST_ADDOPTS": ""}
        command = [sys.executable, "-c", RUNNER, *arguments]
        code = subprocess.run(command, cwd=tmp_path, env=environment, process_group=0).returncode
        return code, (tmp_path / "ran").read_text().split()

    (tmp_path / "tests").mkdir()
    (tmp_path / SUITES_FILE).write_text(MAKEFILE)
    (tmp_path / "test_some.py").write_text(TESTS)
    (tmp_path / "broken").touch()
    assert run() == (-signal.SIGKILL, ["first", "first", "busy_child", "failing", "step", "killed"])
    assert 'assert not os.path.exists("broken")' in (tmp_path / "results/suite" / outcomes.FAILURES).read_text()

    (tmp_path / "broken").unlink()
    assert run("--resume") == (0, ["failing", "step", "killed", "last"])

    entries = outcomes.latest(tmp_path / "results/suite")
    assert [entry.outcome for entry in entries] == ["passed"] * 7
    (busy,) = (entry for entry in entries if entry.test.endswith("busy_child"))
    assert busy.cpu_seconds > 0.1


def test_a_torn_line_loses_no_earlier_test(tmp_path):
    entry = outcomes.Entry("test_some.py::test_first", "", outcomes.PASSED, 0.1, 0.2)
    outcomes.append(tmp_path, entry)
    with (tmp_path / outcomes.FILE).open("a") as stream:
        stream.write('{"test": "test_so')
    assert outcomes.latest(tmp_path) == [entry]
