"""Runs a documentation page verbatim: the `$ command` lines in ```console blocks, with the output below them.

Blocks marked ```console host are for the lab. ``...`` matches anything within a line, and a line of only ``...``
matches any number of lines. Runs of blanks count as one. A command whose whole output is left out must succeed.
A command that ends in ``# after a moment`` is repeated until its output matches.
A line ``<!-- WHO$ command -->`` outside the blocks is a step that the reader does not see, and must succeed.
"""

from __future__ import annotations

import re
import subprocess
import time
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from pathlib import Path

END = "~~end-of-command~~"
FAILED = "~~the-command-failed~~"
LATER = "  # after a moment"
HIDDEN = re.compile(r"<!-- (\w+)\$ (.+) -->")


@dataclass(frozen=True)
class Command:
    line: int
    text: str
    output: tuple[str, ...]


def commands_of(page: Path, kind: str = "console") -> list[Command]:
    """Return the commands in blocks of exactly this kind, in order."""
    commands: list[Command] = []
    inside = False
    for number, line in enumerate(page.read_text().splitlines(), start=1):
        if line.startswith("```"):
            inside = line == f"```{kind}"
        elif inside and line.startswith("$ "):
            commands.append(Command(number, line[2:], ()))
        elif inside:
            last = commands.pop()
            commands.append(Command(last.line, last.text, (*last.output, line)))
    return commands


def hidden_commands_of(page: Path) -> list[tuple[str, Command]]:
    """Return each hidden step, with the person who takes it."""
    lines = enumerate(page.read_text().splitlines(), start=1)
    return [
        (found[1], Command(number, found[2], ("...",))) for number, line in lines if (found := HIDDEN.fullmatch(line))
    ]


def matches(expected: tuple[str, ...], actual: str) -> bool:
    pattern = ""
    for line in expected:
        if line.strip() == "...":
            pattern += r"(?:.*\n)*?"
        else:
            words = re.sub(r"\s+", " ", line.strip())
            pattern += r"\s*" + ".*".join(re.escape(part) for part in words.split("...")) + r"\s*?\n"
    text = "".join(re.sub(r"[ \t]+", " ", line).strip() + "\n" for line in actual.splitlines() if line.strip())
    return re.fullmatch(pattern.replace(r"\ ", " "), text) is not None


def check_command(command: Command, run: Callable[[str], str], seconds: float = 60) -> str:
    """Run a page's command with ``run``, compare its output with the page's, and return it."""
    text = command.text.removesuffix(LATER)
    if command.output == ("...",):
        text += f" || echo '{FAILED}'"
    output, deadline = run(text), time.monotonic() + seconds
    while command.text.endswith(LATER) and not matches(command.output, output) and time.monotonic() < deadline:
        time.sleep(0.5)
        output = run(text)
    shown = f"line {command.line}\n$ {command.text}\n{output}"
    assert FAILED not in output, shown
    assert matches(command.output, output), f"{shown}\n--- but the page says ---\n" + "\n".join(command.output)
    return output


class Shell:
    """One bash for the whole page, so that variables last."""

    def __init__(self, folder: Path, environment: Mapping[str, str]) -> None:
        self._bash = subprocess.Popen(
            ["bash"],
            cwd=folder,
            env=dict(environment),
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )

    def run(self, command: str) -> str:
        assert self._bash.stdin is not None
        assert self._bash.stdout is not None
        self._bash.stdin.write(f"{command}\necho '{END}'\n")
        self._bash.stdin.flush()
        lines: list[str] = []
        for line in self._bash.stdout:
            if line.rstrip("\n").endswith(END):
                lines.append(line.rstrip("\n").removesuffix(END))
                return "\n".join(lines)
            lines.append(line.rstrip("\n"))
        raise AssertionError(f"bash ended during: {command}")

    def close(self) -> None:
        assert self._bash.stdin is not None
        self._bash.stdin.close()
        self._bash.wait(timeout=10)
