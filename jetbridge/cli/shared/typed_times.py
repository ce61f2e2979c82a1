"""Settles the zone of a time that someone has typed."""

from __future__ import annotations

import sys
from collections.abc import Callable
from datetime import UTC, datetime

import typer

from jetbridge.cli.shared.output import note
from jetbridge.model.times import has_zone, read_time
from jetbridge.sentences.times import show_time

TIME_HELP = 'such as "2026-01-31 09:00 UTC+1". Without a zone, a script means UTC, and a terminal asks.'


def with_zone(option: str, text: str, after: Callable[[], datetime] | None = None) -> str:
    """Return a time for the API, which reads one without a zone as UTC. On a terminal in another zone, ask first.

    A time without a date is the next one from ``after()``. The API refuses what is no time.
    """
    if has_zone(text) or not (sys.stdin.isatty() and sys.stdout.isatty() and sys.stderr.isatty()):
        return text
    first = after() if after else None
    try:
        in_utc = read_time(text, first and first.astimezone(UTC).replace(tzinfo=None)).replace(tzinfo=UTC)
        local = _local_moments(read_time(text, first and first.astimezone().replace(tzinfo=None)))
    except (ValueError, OverflowError, OSError):
        return text
    if local == [in_utc]:
        return text
    if not local:
        note(f"your clock skips {text}, because summer time begins. For another time, press Ctrl-C")
    choices = {each: f"{show_time(each, exact=True)}, your time" for each in local}
    choices.setdefault(in_utc, f"{show_time(in_utc, UTC, exact=True)}, which is {show_time(in_utc, exact=True)}")
    return _ask(f"{option} {text} has no time zone.", choices).isoformat()


def _local_moments(clock: datetime) -> list[datetime]:
    """Return when this machine's clock shows that time: twice as summer time ends, and never as it begins."""
    moments = {datetime.fromtimestamp(clock.replace(fold=fold).timestamp(), UTC) for fold in (0, 1)}
    return sorted(each for each in moments if each.astimezone().replace(tzinfo=None) == clock)


def _ask(heading: str, choices: dict[datetime, str]) -> datetime:
    numbered = {str(number): moment for number, moment in enumerate(choices, 1)}
    typer.echo(heading, err=True)
    for number, moment in numbered.items():
        typer.echo(f"  {number}  {choices[moment]}", err=True)
    while (answer := typer.prompt("Which do you mean?", default="1", err=True).strip()) not in numbered:
        note(f"type {' or '.join(numbered)}")
    return numbered[answer]
