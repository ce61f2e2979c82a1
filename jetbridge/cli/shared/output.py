"""Prints tables and JSON. Uses colour only on a terminal without NO_COLOR."""

from __future__ import annotations

import contextlib
import json
import logging
import re
import sys
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, Any

from jetbridge.printable import is_printable

if TYPE_CHECKING:
    from rich.console import Console

PIPED_WIDTH = 10_000
"""A table that is piped is never cut or wrapped: `grep` and `awk` see whole lines."""

WARNINGS_SHOWN = 10

_NOT_PLAIN_ASCII = re.compile(r"[^\n -~]")

STYLES = {
    "available": "green",
    "active": "green",
    "running": "green",
    "ready": "green",
    "up": "green",
    "ok": "green",
    "claimed": "yellow",
    "building": "yellow",
    "cleaning": "yellow",
    "allocated": "cyan",
    "unavailable": "dim",
    "unclaimable": "dim",
    "stopped": "dim",
    "unknown": "red",
    "lost": "red",
    "error": "bold red",
    "failed": "bold red",
    "down": "bold red",
    "disabled": "red",
}

HOP_STYLES = {"CAST": "magenta", "CALL": "blue", "REST": "yellow", "LIBRARY": "cyan"}


def console() -> Console:
    """Return a console on standard output that prints text as it is. Rich would make an emoji of ``:ab:`` in an address."""
    from rich.console import Console

    width = None if sys.stdout.isatty() else PIPED_WIDTH
    return Console(width=width, highlight=False, emoji=False, markup=False, soft_wrap=width is not None)


def print_json(value: Any) -> None:
    text = json.dumps(value, indent=2, ensure_ascii=False)
    sys.stdout.write(_NOT_PLAIN_ASCII.sub(_escaped_unless_printable, text) + "\n")


def _escaped_unless_printable(match: re.Match[str]) -> str:
    """JSON escapes only ASCII's control characters. A terminal also obeys U+009B, and reorders text after U+202E."""
    character = match[0]
    return character if character.isprintable() else json.dumps(character)[1:-1]


def needs_ids(names: Sequence[str | None]) -> bool:
    """Return whether a name is missing or repeated, so that only its ID selects a row in a later command."""
    return not all(names) or len(set(names)) < len(names)


def print_table(
    columns: Sequence[str], rows: Iterable[Sequence[Any]], *, empty: str, optional: Sequence[str] = ()
) -> None:
    """Print a table, or ``empty`` on stderr if there are no rows.

    A narrow terminal loses ``optional`` columns, the first ones first.
    """
    lines = [[cell(value) for value in row] for row in rows]
    if not lines:
        print(empty, file=sys.stderr)
        return
    if not sys.stdout.isatty():
        sys.stdout.write(plain_table(columns, lines))
        sys.stdout.flush()  # in a log of both streams, the notes must follow their table
        return
    _print_fitted(columns, lines, optional)


def _print_fitted(columns: Sequence[str], rows: Sequence[Sequence[str]], optional: Sequence[str]) -> None:
    from rich.text import Text

    from jetbridge.cli.shared.terminal_table import lay_out

    out = console()
    layout = lay_out(columns, rows, out.width, optional)
    for line in layout.lines:
        text = Text.assemble(
            *((each, "bold" if value is None else STYLES.get(value.lower(), "")) for each, value in line)
        )
        text.rstrip()
        out.print(text, soft_wrap=True)
    if layout.left_out:
        out.print(f"A wider terminal also shows {', '.join(layout.left_out)}.", style="dim")


def plain_table(columns: Sequence[str], lines: Sequence[Sequence[str]]) -> str:
    """Format aligned columns, two spaces apart, with one line per row."""
    widths = [max(len(line[index]) for line in [columns, *lines]) for index in range(len(columns))]
    return "".join(
        "  ".join(text.ljust(width) for text, width in zip(line, widths, strict=True)).rstrip() + "\n"
        for line in [columns, *lines]
    )


def cell(value: Any) -> str:
    """Format a value on one line without control characters: ``-`` for None, ``key=value`` for mappings."""
    if value is None:
        return "-"
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, Mapping):
        text = ", ".join(f"{key}={item}" for key, item in value.items()) or "-"
    elif isinstance(value, list | tuple):
        text = ", ".join(str(item) for item in value) or "-"
    else:
        text = str(value)
    return "".join(character if is_printable(character) else " " for character in text)


def warn(message: str) -> None:
    print(f"warning: {message}", file=sys.stderr)


def note(message: str) -> None:
    print(f"note: {message}", file=sys.stderr)


@contextlib.contextmanager
def log_warnings_shown(log: object) -> Iterator[None]:
    """Also print logged warnings on the terminal, so that the user sees a misspelt device_spec key at start-up.

    After ``WARNINGS_SHOWN``, the rest are only in ``log``.
    """
    handler = _Terminal(logging.WARNING)
    logger = logging.getLogger("jetbridge")
    logger.addHandler(handler)
    try:
        yield
    finally:
        logger.removeHandler(handler)
        if handler.count > WARNINGS_SHOWN:
            warn(f"{handler.count - WARNINGS_SHOWN} more warnings are in {log}")


class _Terminal(logging.Handler):
    count = 0

    def emit(self, record: logging.LogRecord) -> None:
        self.count += 1
        if self.count <= WARNINGS_SHOWN:
            warn(record.getMessage())
