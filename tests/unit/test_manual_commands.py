"""Every command and option that the manual shows exists, also in the examples that no transcript runs."""

from __future__ import annotations

import re
import shlex
from collections.abc import Callable, Iterator
from importlib.metadata import distribution
from pathlib import Path

import pytest
import typer

from jetbridge.cli.main import app
from jetbridge.config.named_sections import family_of
from jetbridge.config.options import groups, lookup, lookup_old

ROOT = Path(__file__).parents[2]
GENERATED = ("commands.md", "errors.md", "flavor-keys.md", "options.md", "policy.md")
PAGES = [ROOT / "README.md", *sorted(page for page in (ROOT / "docs").rglob("*.md") if page.name not in GENERATED)]
JETBRIDGE = typer.main.get_command(app)
OPENSTACK = {
    tuple(entry.name.split("_")): entry
    for package in ("python-openstackclient", "osc-placement")
    for entry in distribution(package).entry_points
    if entry.group.startswith("openstack.")
    and not re.search(r"cli\.base|(identity|volume)\.v2|\.(image|share)\.v1", entry.group)
}


def commands_in(text: str, program: str) -> Iterator[list[str]]:
    """Yield the arguments of the program's commands: in transcripts, in indented blocks and between backticks."""
    text = text.replace("\\\n", " ")
    lines = re.findall(r"^(?:\$ | {4,})(\S.*)$", text, re.MULTILINE) + re.findall(r"`([^`\n]+)`", text)
    for line in lines:
        for arguments in re.findall(rf"(?:^|sudo |until |do |[|;&(] ?){program} ([a-z-][^|;&)>#]*)", line):
            words = shlex.split(re.sub(r"\$\(.*|['\"]", "", arguments))
            yield words[: words.index("--")] if "--" in words else words


def unknown_options(words: list[str], known: set[str]) -> list[str]:
    return [word for word in words if re.match(r"--?[a-z]", word) and word.partition("=")[0] not in known]


def jetbridge_problems(words: list[str]) -> list[str]:
    command, known = JETBRIDGE, {"--help"}
    for word in [*words, "--"]:
        known |= {name for each in command.params for name in (*each.opts, *each.secondary_opts)}
        if word.startswith("-") or not hasattr(command, "commands"):
            break
        if word not in command.commands:
            return [word]
        command = command.commands[word]
    return unknown_options(words, known)


def openstack_problems(words: list[str]) -> list[str]:
    if words[0].startswith("--os-"):
        words = words[2:]
    name = max((name for name in OPENSTACK if name == tuple(words[: len(name)])), key=len, default=None)
    if name is None:
        # The prose also names whole groups, such as `openstack quota`.
        return [] if any(each[: len(words)] == tuple(words) for each in OPENSTACK) else words
    # The help hides --key-name, but only the newest clients know its successor.
    parser = OPENSTACK[name].load()(None, None).get_parser("openstack")
    return unknown_options(words, {flag for action in parser._actions for flag in action.option_strings})


def problems_in_manual(program: str, check: Callable[[list[str]], list[str]]) -> dict[str, list[str]]:
    return {
        f"{page.relative_to(ROOT)}: {program} {' '.join(words)}": problems
        for page in PAGES
        for words in commands_in(page.read_text(), program)
        if (problems := check(words))
    }


def test_every_jetbridge_command_and_flag_exists() -> None:
    assert problems_in_manual("jetbridge", jetbridge_problems) == {}


@pytest.mark.slow
def test_every_openstack_command_and_flag_exists() -> None:
    assert problems_in_manual("openstack", openstack_problems) == {}


def test_every_option_exists() -> None:
    named = {
        (page.name, section, name)
        for page in PAGES
        for section, name in re.findall(r"`\[(\w+)\](\w+)", page.read_text())
        if section in groups() and not family_of(section)
    }
    assert len(named) > 50
    assert {each for each in named if not (lookup(*each[1:]) or lookup_old(*each[1:]))} == set()


def test_the_check_finds_a_wrong_command_or_flag() -> None:
    text = "Run `jetbridge hosts drain h1 --fast`.\n\n    sudo jetbridge hosts empty h1\n$ jetbridge hosts --json | jq"
    found = [jetbridge_problems(words) for words in commands_in(text, "jetbridge")]
    assert found == [["empty"], [], ["--fast"]]
