"""`make test-changed` finds the tests of a change, and says what it left out."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from scripts.nearest_tests import WHOLE_PROJECT, by_nearness

TESTS = {
    "tests/unit/test_far.py": "def test_a_volume_is_attached(): pass",
    "tests/unit/test_importing.py": "from jetbridge.model import (\n    other,\n    timers,\n)",
    "tests/system/test_drain.py": "from jetbridge.errors import Refused",
    "tests/system/test_words.py": "assert 'has no free slot' in message",
}


@pytest.mark.parametrize(
    ("path", "lines", "nearest"),
    [
        ("jetbridge/model/timers.py", "+x = 1", "tests/unit/test_importing.py"),
        ("jetbridge/cli/drain.py", "+x = 1", "tests/system/test_drain.py"),
        ("jetbridge/virt/guest.py", "+raise NoFreeSlot(host)", "tests/system/test_words.py"),
    ],
)
def test_an_import_a_name_or_shared_words_make_a_test_near(path, lines, nearest):
    assert by_nearness({path: lines}, TESTS)[0] == nearest


@pytest.mark.slow
def test_an_uncommitted_change_fails_its_test_and_the_rest_is_named(tmp_path):
    def run(*arguments):
        command = [sys.executable, "-m", "scripts.nearest_tests", *arguments]
        environment = {**os.environ, "PYTHONPATH": str(Path(__file__).parents[2])}
        return subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True)

    (tmp_path / "tests/unit").mkdir(parents=True)
    for name in (*WHOLE_PROJECT, "far", "farther"):
        (tmp_path / f"tests/unit/test_{name}.py").write_text("def test_it(): assert 1 + 1 == 2")
    slow_test = "import pytest\nfrom maximum import LIMIT\n@pytest.mark.slow\ndef test_it(): assert LIMIT == 1"
    (tmp_path / "tests/unit/test_limit.py").write_text(slow_test)
    selection = "pytest_addoption, pytest_collection_modifyitems"
    (tmp_path / "conftest.py").write_text(f"from tests.conftest import {selection}")
    (tmp_path / "maximum.py").write_text("LIMIT = 1")
    (tmp_path / ".gitignore").write_text("__pycache__\n")
    script = "git init -qb main && git add . && git -c user.name=a -c user.email=a@example.org commit -qm first"
    subprocess.run(script, shell=True, cwd=tmp_path, check=True)
    assert "Nothing differs from main" in run().stdout
    assert "make test-changed BASE=COMMIT" in run("--base", "mian").stderr

    (tmp_path / "maximum.py").write_text("LIMIT = 20")
    failed = run()
    assert (failed.returncode, "FAILED tests/unit/test_limit.py" in failed.stdout) == (1, True)

    (tmp_path / "tests/unit/test_new.py").write_text("import time\ndef test_it(): time.sleep(2)")
    (tmp_path / "tests/unit/test_newer.py").write_text("import time\ndef test_it(): time.sleep(2)")
    without_time = run("--seconds", "2")
    assert without_time.returncode == 0
    assert "Out of time for 1 tests in: test_limit\n" in without_time.stdout
    assert "Left out: 2 farther files" in without_time.stdout
