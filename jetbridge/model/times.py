"""Parses a point in time, as programs send it and as people type it."""

from __future__ import annotations

import re
from datetime import UTC, date, datetime, time, timedelta, timezone

_TIME = re.compile(
    r"""
    (?P<date> \d{4}[-/]\d\d?[-/]\d\d? | \d{8} | \d{4}-?W\d\d(?:-?\d)? )?
    (?:
        (?(date) (?P<separator> T | _ | ,?\ ))
        (?P<hour> \d\d | \d(?!\d) )
        (?: (?P<colon>:?) (?P<minute>\d\d) (?: (?P=colon) (?P<second>\d\d) (?:[.,](?P<fraction>\d+))? )? )?
        (?: \ ?(?P<half>[AP])M )?
        (?: \ ?(?P<zone>Z|UTC|GMT) )?
        (?: \ ?(?P<sign>[+-]) (?P<hours> (?(zone)\d\d?|\d\d) ) (?: :?(?P<minutes>[0-5]\d) (?::00)? )? )?
    )?
    """,
    re.VERBOSE | re.ASCII,
)
_NAMED_ZONE = re.compile(r"(?P<time>.+) (?P<zone>[A-Z]{1,4}T|[A-Z]+/[A-Z_/]+)", re.IGNORECASE)
"""It is refused, because an abbreviation such as CST or IST means several zones."""
_EXAMPLE = "write a time such as 2026-01-31T12:00:00Z or 2026-01-31 09:30 UTC+1"
_ZONES = (timedelta(hours=-12), timedelta(hours=14))


def read_time(text: str, after: datetime | None = None) -> datetime:
    """Return naive UTC. A time without a zone is in UTC. Raises ``ValueError`` with the fix.

    With ``after``, a time without a date is accepted, and means its next occurrence.
    """
    found = _match(text)
    if not found and (named := _NAMED_ZONE.fullmatch(text.strip())) and _match(named["time"]):
        raise ValueError(f"give the zone as its offset from UTC, not as {named['zone']}; {_EXAMPLE}")
    if not found or not (found["date"] or found["colon"] or found["half"]):
        raise ValueError(_EXAMPLE)
    zone = timezone(_offset(found))
    try:
        if found["date"]:
            when = datetime.combine(_date(found["date"]), _time_of_day(found), zone)
        elif after:
            earliest = after.replace(tzinfo=UTC).astimezone(zone)
            when = datetime.combine(earliest.date(), _time_of_day(found), zone)
            when += timedelta(days=when < earliest)
        else:
            raise ValueError("the date is missing")
        return when.astimezone(UTC).replace(tzinfo=None)
    except (ValueError, OverflowError) as error:
        raise ValueError(f"{error}; {_EXAMPLE}") from None


def has_zone(text: str) -> bool:
    found = _match(text)
    return bool(found and (found["zone"] or found["sign"]))


def _match(text: str) -> re.Match[str] | None:
    return _TIME.fullmatch(" ".join(text.upper().split()))


def _date(text: str) -> date:
    if text.isdigit() or "W" in text:
        return date.fromisoformat(text)
    return date(*map(int, re.split("[-/]", text)))


def _time_of_day(found: re.Match[str]) -> time:
    hour, minute, second = (int(found[name] or 0) for name in ("hour", "minute", "second"))
    if found["half"]:
        if not 1 <= hour <= 12:
            raise ValueError("with AM or PM, the hour must be in 1..12")
        hour = hour % 12 + (12 if found["half"] == "P" else 0)
    return time(hour, minute, second, int((found["fraction"] or "")[:6].ljust(6, "0")))


def _offset(found: re.Match[str]) -> timedelta:
    """Return the offset from UTC. Refuse one that is more likely the end of a period, as in 09:00-11:00."""
    size = timedelta(hours=int(found["hours"] or 0), minutes=int(found["minutes"] or 0))
    offset = -size if found["sign"] == "-" else size
    is_typed = not (found["separator"] == "T" or found["second"] or found["zone"])
    length = (size - timedelta(hours=int(found["hour"] or 0), minutes=int(found["minute"] or 0))) % timedelta(days=1)
    is_period = found["sign"] == "-" and is_typed and (found["half"] or length <= timedelta(hours=12))
    if is_period or not _ZONES[0] <= offset <= _ZONES[1]:
        raise ValueError("give one time, not a period. Write a time zone as in 2026-01-31T09:00-05:00")
    return offset
