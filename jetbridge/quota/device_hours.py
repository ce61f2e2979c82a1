"""Sum the time for which devices were held, and busy. Pure."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import datetime, time, timedelta
from typing import get_args

from jetbridge.db.holdings import Holding
from jetbridge.db.load import BusyTime
from jetbridge.views.usage import Grouping

DAY = "day"
FIELDS = {
    "project": "project_id",
    "user": "user_id",
    "model": "model",
    "class": "resource_class",
    "server": "instance_uuid",
}
GROUPINGS: tuple[Grouping, ...] = get_args(Grouping)


def device_hours(
    holdings: Iterable[Holding], start: datetime, end: datetime, by: Sequence[str]
) -> dict[tuple[str, ...], float]:
    """Return the hours within [start, end) for each combination of the groupings. An open holding counts until ``end``."""
    totals: dict[tuple[str, ...], timedelta] = defaultdict(timedelta)
    for holding in holdings:
        interval = max(holding.started_at, start), min(holding.ended_at or end, end)
        for first, last in _by_day(*interval) if DAY in by else [interval]:
            if first < last:
                totals[_key(holding, first, by)] += last - first
    return {key: total / timedelta(hours=1) for key, total in totals.items()}


def busy_hours(
    holdings: Iterable[Holding],
    times: Mapping[tuple[int, datetime], BusyTime],
    period: tuple[datetime, datetime],
    by: Sequence[str],
    now: datetime,
) -> dict[tuple[str, ...], tuple[float, float]]:
    """Like ``device_hours``, for the hours with GPU figures and the busy ones among them.

    ``times`` are by holding and day. A period that begins or ends within a day gets its share of that day.
    """
    totals: dict[tuple[str, ...], tuple[float, float]] = {}
    for holding in holdings:
        ended_at = holding.ended_at or now
        for first, last in _by_day(max(holding.started_at, period[0]), min(ended_at, period[1])):
            day = datetime.combine(first.date(), time())
            if (found := times.get((holding.id, day))) is not None:
                held = min(ended_at, day + timedelta(days=1)) - max(holding.started_at, day)
                # A sample can reach back before the holding or the day began.
                scale = (last - first).total_seconds() / max(held.total_seconds(), found.measured_seconds) / 3600
                measured, busy = totals.get(key := _key(holding, first, by), (0, 0))
                totals[key] = measured + found.measured_seconds * scale, busy + found.busy_seconds * scale
    return totals


def _key(holding: Holding, at: datetime, by: Sequence[str]) -> tuple[str, ...]:
    return tuple(str(at.date()) if name == DAY else getattr(holding, FIELDS[name]) for name in by)


def _by_day(start: datetime, end: datetime) -> Iterator[tuple[datetime, datetime]]:
    while start < end:
        midnight = datetime.combine(start.date(), time()) + timedelta(days=1)
        yield start, min(midnight, end)
        start = midnight
