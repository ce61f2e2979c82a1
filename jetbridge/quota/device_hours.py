"""Sum the time for which devices were held. Pure."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime, time, timedelta

from jetbridge.db.holdings import Holding

DAY = "day"
FIELDS = {
    "project": "project_id",
    "user": "user_id",
    "model": "model",
    "class": "resource_class",
    "server": "instance_uuid",
}
GROUPINGS = (*FIELDS, DAY)


def device_hours(
    holdings: Iterable[Holding], start: datetime, end: datetime, by: Sequence[str]
) -> dict[tuple[str, ...], float]:
    """Return the hours within [start, end) for each combination of the groupings. An open holding counts until ``end``."""
    totals: dict[tuple[str, ...], timedelta] = defaultdict(timedelta)
    for holding in holdings:
        interval = max(holding.started_at, start), min(holding.ended_at or end, end)
        for first, last in _by_day(*interval) if DAY in by else [interval]:
            if first < last:
                key = tuple(str(first.date()) if name == DAY else getattr(holding, FIELDS[name]) for name in by)
                totals[key] += last - first
    return {key: total / timedelta(hours=1) for key, total in totals.items()}


def _by_day(start: datetime, end: datetime) -> Iterator[tuple[datetime, datetime]]:
    while start < end:
        midnight = datetime.combine(start.date(), time()) + timedelta(days=1)
        yield start, min(midnight, end)
        start = midnight
