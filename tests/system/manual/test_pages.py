"""Runs the commands of the docs/ pages verbatim against a real `jetbridge up` process."""

from __future__ import annotations

import os
import re
import signal
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.system.manual.page_cases import page_cases
from tests.system.support.forked_commands import folder_with_commands
from tests.system.support.forked_services import ForkedService
from tests.system.support.transcript import Shell, check_command, commands_of

pytestmark = pytest.mark.slow

ROOT = Path(__file__).parents[3]
DEFAULT_PAGES = (
    *("tutorials/simulated-fleet.md", "concepts/pipeline.md", "how-to/trace-a-request.md", "how-to/resize-and-move.md"),
    "how-to/quotas.md",
)
"""The pages that run without --long."""
IN_CI = ("tutorials/simulated-fleet.md",)
PAGES = sorted(str(page.relative_to(ROOT / "docs")) for page in (ROOT / "docs").glob("*/*.md") if commands_of(page))
"""The pages with transcripts. Each names its service's command and state folder."""


def up_arguments(page: str) -> tuple[list[str], str]:
    """Return the page's `jetbridge up` arguments, and its state folder relative to the home folder."""
    found = re.search(r"jetbridge (up [^\n`]*) --state-dir ~/(\S+?)`?\)?;?\n", (ROOT / "docs" / page).read_text())
    assert found, f"docs/{page} starts no service in a folder of its own"
    return found[1].split(), found[2]


@pytest.mark.ci
def test_each_page_has_its_own_state_folder() -> None:
    folders = [up_arguments(page)[1] for page in PAGES]
    assert len(set(folders)) == len(PAGES)


@pytest.fixture
def environment(tmp_path: Path, page: str) -> Iterator[dict[str, str]]:
    """Start the page's service, and yield a shell environment with a private home folder."""
    command, folder = up_arguments(page)
    state = tmp_path / folder
    environment = {
        "HOME": str(tmp_path),
        "PATH": os.pathsep.join(map(str, (folder_with_commands(), Path(sys.executable).parent, os.environ["PATH"]))),
        "OS_CLIENT_CONFIG_FILE": str(state / "clouds.yaml"),
        "OS_CLOUD": "jetbridge",
        "COLUMNS": "200",
    }
    up = ForkedService([*command, "--state-dir", str(state), "--port", "0"], environment, ROOT, tmp_path / "up.stderr")
    try:
        output = [up.stdout.readline(), up.stdout.readline()]
        assert output[0] == f"export OS_CLIENT_CONFIG_FILE={state}/clouds.yaml OS_CLOUD=jetbridge\n"
        assert output[1].startswith("ready http://127.0.0.1:")
        yield environment
    finally:
        up.send_signal(signal.SIGTERM)
        assert up.wait(30) == 0


@pytest.mark.timeout(600)
@pytest.mark.parametrize("page", page_cases(PAGES, DEFAULT_PAGES, IN_CI))
def test_every_command_of_a_page_shows_what_the_page_says(page: str, environment: dict[str, str]) -> None:
    shell = Shell(ROOT, environment)
    try:
        for command in commands_of(ROOT / "docs" / page):
            check_command(command, shell.run)
    finally:
        shell.close()


@pytest.mark.ci
def test_each_main_page_has_a_transcript():
    assert set(IN_CI) <= set(DEFAULT_PAGES) <= set(PAGES)
