"""Brings an installed systemd unit up to a new release, and keeps what the administrator changed in it."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass

_Key = tuple[str, str]
"""A section and the name of a directive."""

_PROGRAM = re.compile(r'^ExecStart=(?:"([^"\n]*/jetbridge)"|(\S*/jetbridge)) ', re.MULTILINE)


@dataclass(frozen=True)
class MergedUnit:
    """``conflicts`` names the directives that both sides changed. They keep the administrator's values."""

    text: str
    conflicts: tuple[str, ...] = ()


def program_of(unit: str) -> str | None:
    """Return the ``jetbridge`` command that a unit runs, or None if it runs another program."""
    found = _PROGRAM.search(unit)
    return (found[1] or found[2]).replace("%%", "%") if found else None


def with_program(unit: str, model: str) -> str:
    """Make ``unit`` run the ``jetbridge`` command that the unit ``model`` runs."""
    (program,) = (found[0] for found in _PROGRAM.finditer(model))
    return _PROGRAM.sub(lambda _: program, unit)


def merge_unit(installed: str, shipped_before: str | None, shipped_now: str) -> MergedUnit:
    """Without ``shipped_before``, edits cannot be told from an old release's lines, so only the program changes."""
    installed = with_program(installed, shipped_now)
    if shipped_before is None:
        return MergedUnit(installed)
    own, before, now = map(_directives, (installed, with_program(shipped_before, shipped_now), shipped_now))
    changed = [key for key in {**before, **now} if before.get(key) != now.get(key) != own.get(key)]
    conflicts = [key for key in changed if own.get(key) != before.get(key)]
    lines = list(_lines(installed))
    for key in (each for each in changed if each not in conflicts):
        places = [index for index, (other, _) in enumerate(lines) if other == key]
        section = [index for index, (other, line) in enumerate(lines) if other[0] == key[0] and line.strip()]
        if not section:
            lines += [((key[0], ""), "\n"), ((key[0], ""), f"{key[0]}\n")]
        at = places[0] if places else section[-1] + 1 if section else len(lines)
        lines[at:] = [*((key, line) for line in now.get(key, ())), *(each for each in lines[at:] if each[0] != key)]
    return MergedUnit("".join(line for _, line in lines), tuple(name for _, name in conflicts))


def _lines(unit: str) -> Iterator[tuple[_Key, str]]:
    """Yield each line with its continuations. A line that is no directive has an empty name."""
    section = ""
    for line in re.findall(r"(?:.*\\\n)*.*\n", unit if unit.endswith("\n") else unit + "\n"):
        if line.startswith("["):
            section = line.strip()
        name = re.match(r"\s*(\w+)\s*=", line)
        yield (section, name[1] if name else ""), line


def _directives(unit: str) -> dict[_Key, list[str]]:
    found: dict[_Key, list[str]] = {}
    for key, line in _lines(unit):
        if key[1]:
            found.setdefault(key, []).append(line)
    return found
