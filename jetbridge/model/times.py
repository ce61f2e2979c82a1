"""Parses a point in time: ISO 8601, or the form that ``sentences/times.py`` shows."""

from __future__ import annotations

import re
from datetime import UTC, date, datetime, time, timedelta

_SHOWN_ZONE = re.compile(r" ?UTC(?:([+-])(\d\d?)(?::?(\d\d))?)?$")
_NAMED_ZONE = re.compile(r".*\d ([A-Z]{1,4}T|[A-Z]+/[A-Z_/]+)", re.IGNORECASE)
"""It is refused, because an abbreviation such as CST or IST means several zones."""
_DATE = re.compile(r"(\d{4}[\dW-]*)(?:[T ]|$)")
_MISREAD = re.compile(r"^\d\d(:?\d\d)?[.,]|[A-Y]")
"""Python would read 09.30 and 9:00p UTC as nine in the morning."""
_PERIOD = re.compile(r"(?:\S+ )?(\d\d?)(?::?(\d\d))? ?-(\d\d)(?::?(\d\d))?")
_EXAMPLE = "write a time such as 2026-01-31T12:00:00Z or 2026-01-31 09:30 UTC+1"
_ZONES = (timedelta(hours=-12), timedelta(hours=14))


def read_time(text: str, after: datetime | None = None) -> datetime:
    """Return naive UTC. A time without a zone is in UTC. Raises ``ValueError`` with the fix.

    With ``after``, a time without a date is accepted, and means its next occurrence.
    """
    text = " ".join(text.split())
    if named := _NAMED_ZONE.fullmatch(text):
        raise ValueError(f"give the zone as its offset from UTC, not as {named[1]}; {_EXAMPLE}")
    day, clock = _parse(text)
    if _is_period(text) or not _ZONES[0] <= (clock.utcoffset() or timedelta()) <= _ZONES[1]:
        raise ValueError("give one time, not a period. Write a time zone as in 2026-01-31T09:00-05:00")
    zone = clock.tzinfo or UTC
    try:
        if day:
            when = datetime.combine(day, clock, zone)
        elif after:
            earliest = after.replace(tzinfo=UTC).astimezone(zone)
            when = datetime.combine(earliest.date(), clock, zone)
            when += timedelta(days=when < earliest)
        else:
            raise ValueError(f"the date is missing; {_EXAMPLE}")
        return when.astimezone(UTC).replace(tzinfo=None)
    except OverflowError as error:
        raise ValueError(f"{error}; {_EXAMPLE}") from None


def has_zone(text: str) -> bool:
    try:
        return _parse(" ".join(text.split()))[1].tzinfo is not None
    except ValueError:
        return False


def _parse(text: str) -> tuple[date | None, time]:
    iso = _SHOWN_ZONE.sub(_iso_offset, text.upper())
    day = _DATE.match(iso)
    clock = iso[day.end() if day else 0 :] or "00:00"
    if _MISREAD.search(clock) or not (day or ":" in iso[:3]):
        raise ValueError(_EXAMPLE)
    if clock[1:2] == ":":
        clock = f"0{clock}"
    try:
        return day and date.fromisoformat(day[1]), time.fromisoformat(re.sub(" (?=[+Z-])", "", clock))
    except ValueError:
        raise ValueError(_EXAMPLE) from None


def _iso_offset(zone: re.Match[str]) -> str:
    sign, hours, minutes = zone.groups("")
    return f"{sign or '+'}{hours:0>2}:{minutes:0>2}"


def _is_period(text: str) -> bool:
    """Return whether what Python reads as a zone is more likely an end, as in 09:00-11:00."""
    if not (period := _PERIOD.fullmatch(text)):
        return False
    first_hour, first_minute, last_hour, last_minute = (int(number or 0) for number in period.groups())
    length = timedelta(hours=last_hour - first_hour, minutes=last_minute - first_minute)
    return length % timedelta(days=1) <= timedelta(hours=12)
