"""Sums each person's recent hours of each category of device, held or reserved, which order the queue."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping
from datetime import datetime, timedelta

from jetbridge.db import queue_inputs
from jetbridge.db.connection import Connection
from jetbridge.model.device_category import Category
from jetbridge.queueing.fair_share import decayed_hours
from jetbridge.queueing.state import Account, Payer, account_of

HALF_LIVES = 8
"""Older use would count less than half a percent, and is not read."""

REFRESH_INTERVAL = timedelta(minutes=10)


class RecentUsage:
    """Caches the sum of older usage for ``REFRESH_INTERVAL``, and reads only newer usage each time. Not thread-safe."""

    def __init__(self, half_life: timedelta) -> None:
        self._half_life = half_life
        self._until: datetime | None = None
        self._ended: dict[Payer, float] = {}  # the hours that ended before ``_until``, as they counted then

    def read(self, conn: Connection, now: datetime) -> dict[Payer, float]:
        if self._until is None or not self._until <= now < self._until + 2 * REFRESH_INTERVAL:
            self._until = until = now - REFRESH_INTERVAL  # later rows may not be committed yet
            self._ended = self._sum(queue_inputs.used_between(conn, until - HALF_LIVES * self._half_life, until), until)
        usage, weight = (
            self._sum(queue_inputs.used_since(conn, self._until), now),
            0.5 ** ((now - self._until) / self._half_life),
        )
        for payer, hours in self._ended.items():
            usage[payer] += hours * weight
        return usage

    def _sum(
        self, rows: Iterable[tuple[str, str, str, int, datetime, datetime | None]], now: datetime
    ) -> defaultdict[Payer, float]:
        hours = defaultdict[Payer, float](float)
        for project, user, category, devices, start, end in rows:
            hours[account_of(project, Category(category)), user] += devices * decayed_hours(
                start, end, now, self._half_life
            )
        return hours


def by_account(usage: Mapping[Payer, float]) -> dict[Account, float]:
    totals = defaultdict[Account, float](float)
    for (account, _), hours in usage.items():
        totals[account] += hours
    return totals
