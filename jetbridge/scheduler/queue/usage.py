"""Sums each person's recent device-hours, held or reserved, which order the queue."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping
from datetime import datetime, timedelta

from jetbridge.db import queue_inputs
from jetbridge.db.connection import Connection
from jetbridge.queueing.fair_share import decayed_hours
from jetbridge.queueing.state import Person

HALF_LIVES = 8
"""Older use would count less than half a percent, and is not read."""

REFRESH_INTERVAL = timedelta(minutes=10)


class RecentUsage:
    """Caches the sum of older usage for ``REFRESH_INTERVAL``, and reads only newer usage each time. Not thread-safe."""

    def __init__(self, half_life: timedelta) -> None:
        self._half_life = half_life
        self._until: datetime | None = None
        self._ended: dict[Person, float] = {}  # the hours that ended before ``_until``, as they counted then

    def read(self, conn: Connection, now: datetime) -> dict[Person, float]:
        if self._until is None or not self._until <= now < self._until + 2 * REFRESH_INTERVAL:
            self._until = until = now - REFRESH_INTERVAL  # later rows may not be committed yet
            self._ended = self._sum(queue_inputs.used_between(conn, until - HALF_LIVES * self._half_life, until), until)
        usage, weight = (
            self._sum(queue_inputs.used_since(conn, self._until), now),
            0.5 ** ((now - self._until) / self._half_life),
        )
        for person, hours in self._ended.items():
            usage[person] += hours * weight
        return usage

    def _sum(
        self, rows: Iterable[tuple[str, str, int, datetime, datetime | None]], now: datetime
    ) -> defaultdict[Person, float]:
        hours = defaultdict[Person, float](float)
        for project, user, devices, start, end in rows:
            hours[project, user] += devices * decayed_hours(start, end, now, self._half_life)
        return hours


def by_project(usage: Mapping[Person, float]) -> dict[str, float]:
    totals = defaultdict[str, float](float)
    for (project, _), hours in usage.items():
        totals[project] += hours
    return totals
