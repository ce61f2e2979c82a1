"""The top-level help, and that a command loads no other."""

import os
import re
import subprocess
import sys

import pytest

from jetbridge.cli.commands import LazyCommands
from jetbridge.cli.main import run


def panels(capsys, *words):
    """Return the commands that the help lists, by panel."""
    assert run(list(words)) == 0
    found = re.findall(r"╭─ ([\w ]+) ─(.*?)╯", capsys.readouterr().out, re.DOTALL)
    return {title: re.findall(r"^│ (\w\S*)", body, re.MULTILINE) for title, body in found}


def listed(capsys, *words):
    return [name for names in panels(capsys, *words).values() for name in names]


def python(code, **environment):
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, env=os.environ | environment)
    assert done.returncode == 0, done.stderr
    return done.stdout.split()


def test_the_first_panel_has_a_members_commands(capsys):
    first = next(iter(panels(capsys, "--help").values()))
    assert {"login", "ssh", "start"} <= set(first)
    assert len(first) <= 12


def test_the_short_help_lists_at_most_forty_commands(capsys):
    assert len(listed(capsys, "--help")) <= 40


def test_the_full_help_lists_every_command_once(capsys):
    assert sorted(listed(capsys, "help")) == sorted(set(LazyCommands()) - {"package"})


@pytest.mark.parametrize("words", [["start"], ["package"], ["user", "add"]], ids=" ".join)
def test_help_explains_the_named_command(capsys, words):
    assert run(["help", *words]) == 0
    assert f"Usage: jetbridge {' '.join(words)} " in capsys.readouterr().out


def test_a_typing_error_suggests_a_command_that_the_short_help_leaves_out(capsys):
    assert run(["unrescu"]) == 2
    assert "Did you mean 'unrescue'" in capsys.readouterr().err


def test_completion_offers_what_the_full_help_lists(capsys):
    code = "from jetbridge.cli.main import main; main()"
    offered = python(code, _JETBRIDGE_COMPLETE="complete_bash", COMP_WORDS="jetbridge ", COMP_CWORD="1")
    assert offered == listed(capsys, "help")


def test_a_command_imports_no_other_command():
    loaded = python("import sys, jetbridge.cli.main as m; m.run(['deadline', '--help']); print(*sys.modules)")
    assert "jetbridge.cli.member.deadline" in loaded
    assert {
        "jetbridge.cli.machine.init",
        "jetbridge.cli.machine.backups.command",
        "jetbridge.cli.admin.users",
    }.isdisjoint(loaded)
