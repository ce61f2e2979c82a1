"""The library's small install, by the lines of its page, from the wheels that scripts.client_wheels has downloaded."""

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from scripts.client_wheels import WHEELS
from tests.unit.core.page import PAGE, ROOT, blocks

pytestmark = pytest.mark.long_only


def test_the_examples_run_after_the_small_install(tmp_path):
    for folder in ("jetbridge", "packaging"):
        shutil.copytree(ROOT / folder, tmp_path / folder, ignore=shutil.ignore_patterns("__pycache__", "build", "docs"))
    path = f"{Path(sys.executable).resolve().parent}:{os.defpath}"
    environment = {"PATH": path, "PIP_NO_INDEX": "1", "PIP_FIND_LINKS": str(WHEELS)}
    lines = re.search(r"(?m)^    python3 -m venv env\n.*", PAGE.read_text())[0]
    subprocess.run(["sh", "-ec", lines], cwd=tmp_path, env=environment, check=True)

    python = [tmp_path / "env/bin/python", "-I"]
    for script, output in zip(blocks(PAGE, "python"), blocks(PAGE, "text"), strict=True):
        assert subprocess.check_output([*python, "-c", script], text=True) == output
    subprocess.run([*python, "-m", "pip", "check"], check=True)
    assert len(subprocess.check_output([*python, "-m", "pip", "freeze"]).splitlines()) <= 40
