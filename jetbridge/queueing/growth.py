"""Decides whether a server or a volume may take more of the host that it is on.

Such growth comes after every promise, like a request that does not wait. The package's docstring defines the terms.
"""

from __future__ import annotations

from bisect import bisect_left
from collections import Counter
from math import inf

from jetbridge.queueing.calendar import Calendar
from jetbridge.queueing.decisions import Cause
from jetbridge.queueing.entries import Booking
from jetbridge.queueing.policy import with_promises
from jetbridge.queueing.state import Demand, Growth, Need, State
from jetbridge.queueing.timetable import Timetable


def promised_disk(
    state: State, host: str, free_gb: int, server: str | None = None, *, before_queue: bool = False
) -> tuple[int, Cause | None]:
    """Return how many of the host's free GiB must stay free, and for which kind of promise."""
    if (calendar := _calendar(state, host, server, before_queue=before_queue)) is None:
        return 0, None
    unkept = calendar.unkept()

    def broken_by(size_gb: int) -> Cause | None:
        after = calendar.with_growth(Growth(server, disk_gb=size_gb))
        return _strongest(after.unkept() - unkept, before_queue=before_queue)

    if free_gb <= 0 or broken_by(free_gb) is None:
        return 0, None
    spare_gb = bisect_left(range(1, free_gb), True, key=lambda size_gb: broken_by(size_gb) is not None)
    return free_gb - spare_gb, broken_by(spare_gb + 1)


def broken_by_devices(state: State, host: str, growth: Growth) -> Cause | None:
    """Return the kind of promise that more devices for a server would break.

    A repair comes before the queue, and before the server's own reservations. A preemptible server yields in any case.
    """
    repair = growth.is_repair
    if (calendar := _calendar(state, host, growth.server if repair else None, before_queue=repair)) is None:
        return None
    if repair and any(each.server == growth.server for each in calendar.yielding):
        return None
    broken = calendar.with_growth(growth).unkept() - calendar.unkept()
    ends = [until for holder, until in calendar.holds if repair and holder.server == growth.server]
    demand = Demand(tuple(Need(count, frozenset([pool])) for pool, count in Counter(growth.devices).items()))
    if (booking := calendar.conflict(demand, 0, max(ends, default=inf))) is not None:
        broken[booking] += 1
    return _strongest(broken, before_queue=repair)


def _calendar(state: State, host: str, server: str | None, *, before_queue: bool) -> Calendar | None:
    """Return the host's promises, except for the reserved places of ``server``. A host that is out of service has none."""
    table = Timetable(state) if before_queue else with_promises(state).table
    if host not in table.hosts:
        return None
    for slots in table.slots.values() if server else ():
        for slot in slots:
            if server == (slot.holder.server if slot.holder else slot.reservation.server):
                table.unbook(slot)
    return table.firm(host)


def _strongest(broken: Counter[Booking], *, before_queue: bool) -> Cause | None:
    if any(each.cause is Cause.RESERVED for each in broken):
        return Cause.RESERVED
    return Cause.QUEUED if broken and not before_queue else None
