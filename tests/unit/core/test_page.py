"""The examples of the library's page."""

import subprocess
import sys

import pytest

from tests.unit.core.page import PAGE, ROOT, blocks


def output_of(script):
    done = subprocess.run([sys.executable, "-c", script], capture_output=True, text=True)
    assert done.stderr == ""
    return done.stdout


@pytest.mark.parametrize("number", range(len(blocks(PAGE, "python"))))
def test_each_example_runs_alone_and_prints_what_the_page_shows(number):
    assert output_of(blocks(PAGE, "python")[number]) == blocks(PAGE, "text")[number]


def test_the_first_example_is_short_and_gives_a_hostdev():
    assert len(blocks(PAGE, "python")[0].splitlines()) < 20
    assert "<hostdev" in blocks(PAGE, "text")[0]


def test_the_import_loads_no_database_web_or_openstack_library():
    script = "import sys; known = set(sys.modules); import jetbridge.core; print(*set(sys.modules) - known)"
    loaded = {name.partition(".")[0] for name in output_of(script).split()}
    libraries = {name for name in loaded - sys.stdlib_module_names if not name.startswith(("_", "cython", "typing"))}
    assert libraries <= {"jetbridge", "lxml", "pydantic", "pydantic_core", "annotated_types", "xxhash"}
    assert "sqlite3" not in loaded


@pytest.mark.slow
def test_the_examples_pass_mypy(tmp_path):
    files = [tmp_path / f"example_{number}.py" for number in range(len(blocks(PAGE, "python")))]
    for file, script in zip(files, blocks(PAGE, "python"), strict=True):
        file.write_text(script)
    command = [sys.executable, "-m", "mypy", "--cache-dir", tmp_path / "cache", *files]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
