"""The one form in which a person sees a time: ``2026-01-31 09:00 UTC+1``. ``model/times.py`` reads it back.

The zone is named by its offset at that moment. An abbreviation such as CST means several zones, and Windows has none.
The console's ``lib/format.js`` writes the same form.
"""

from __future__ import annotations

from datetime import UTC, datetime, timedelta, tzinfo

_MINUTE = timedelta(minutes=1)


def show_time(moment: datetime, zone: tzinfo | None = None, *, exact: bool = False) -> str:
    """Format a time in ``zone``, or in this machine's. A naive time is in UTC. ``exact`` keeps seconds other than 0."""
    moment = _aware(moment)
    try:
        moment = moment.astimezone(zone)
    except (OSError, OverflowError, ValueError):  # Windows has no local time before 1970
        moment = moment.astimezone(UTC)
    clock = moment.replace(tzinfo=None).isoformat(" ", "seconds" if exact and moment.second else "minutes")
    return f"{clock} {_zone_name(moment.utcoffset() or timedelta())}"


def how_soon(moment: datetime, now: datetime) -> str:
    """Return words such as ``in 1 h 30 min`` or ``2 days ago``. They never promise more time than is left."""
    distance = _aware(moment) - _aware(now)
    hours, minutes = divmod(abs(distance) // _MINUTE, 60)
    if hours >= 48:
        length = f"{hours // 24} days"
    elif hours:
        length = f"{hours} h {minutes} min" if minutes else f"{hours} h"
    else:
        length = f"{minutes} min" if minutes else "less than a minute"
    return f"in {length}" if distance > timedelta() else f"{length} ago"


def _aware(moment: datetime) -> datetime:
    return moment if moment.tzinfo else moment.replace(tzinfo=UTC)


def _zone_name(offset: timedelta) -> str:
    if not offset:
        return "UTC"
    sign = "+" if offset > timedelta() else "-"
    hours, minutes = divmod(abs(offset) // _MINUTE, 60)
    return f"UTC{sign}{hours}:{minutes:02}" if minutes else f"UTC{sign}{hours}"
