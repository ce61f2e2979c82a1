"""Keeps a daily systemd timer from skipping the night in which summer time begins, when its time does not exist."""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import date, datetime, timedelta

_DAILY = re.compile(r"^OnCalendar=\*-\*-\* ([01]?\d|2[0-3]):([0-5]\d)\n", re.MULTILINE)
_COMMENT = "# The clocks skip the usual time on this day."
_ADDED = re.compile(rf"^{re.escape(_COMMENT)}\nOnCalendar=.*\n", re.MULTILINE)
_DAYS_AHEAD = 2 * 366


def with_skipped_nights(timer: str, today: date) -> str:
    """Return the unit with one more start for each such night of the next two years, in this machine's time zone."""

    def extended(daily: re.Match[str]) -> str:
        first = datetime(today.year, today.month, today.day, int(daily[1]), int(daily[2]))
        return daily[0] + "".join(f"{_COMMENT}\nOnCalendar={each:%Y-%m-%d %H:%M}\n" for each in _substitutes(first))

    return _DAILY.sub(extended, _ADDED.sub("", timer))


def _substitutes(first: datetime) -> Iterator[datetime]:
    for day in range(_DAYS_AHEAD):
        usual = first + timedelta(days=day)
        if (shown := datetime.fromtimestamp(usual.timestamp())) != usual:
            yield shown
