"""Decides whether a server or a volume may take more of the host that it is on.

Such growth comes after every promise, like a request that does not wait. The package's docstring defines the terms.
"""

from __future__ import annotations

from bisect import bisect_left
from collections import Counter
from itertools import dropwhile
from math import inf

from jetbridge.queueing.decisions import Cause
from jetbridge.queueing.entries import Booking
from jetbridge.queueing.policy import with_promises
from jetbridge.queueing.state import Demand, Growth, Need, State
from jetbridge.queueing.timetable import Slot, Timetable


def promised_disk(
    state: State, host: str, free_gb: int, server: str | None = None, *, before_queue: bool = False
) -> tuple[int, Cause | None]:
    """Return how many of the host's free GiB must stay free, and for which kind of promise."""
    table = Timetable(state) if before_queue else with_promises(state).table
    if host not in table.hosts:  # nothing is promised of a host that is out of service
        return 0, None
    for slot in table.all_slots():
        if _is_place_of(slot, server):
            table.unbook(slot)
    calendar = table.firm(host)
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

    A repair comes before the queue. That of a reserved server also comes before its own reservation and all younger
    ones, which could otherwise keep one another from the last working card. A preemptible server yields in any case.
    """
    repair = growth.is_repair
    table = Timetable(state) if repair else with_promises(state).table
    if host not in table.hosts:
        return None
    if repair:
        own = {slot.reservation.id for slot in table.all_slots() if _is_place_of(slot, growth.server)}
        for slot in dropwhile(lambda slot: slot.reservation.id not in own, table.all_slots()):
            table.unbook(slot)
    calendar = table.firm(host)
    if repair and any(each.server == growth.server for each in calendar.yielding):
        return None
    broken = calendar.with_growth(growth).unkept() - calendar.unkept()
    ends = [until for holder, until in calendar.holds if repair and holder.server == growth.server]
    demand = Demand(tuple(Need(count, frozenset([pool])) for pool, count in Counter(growth.devices).items()))
    if (booking := calendar.conflict(demand, 0, max(ends, default=inf))) is not None:
        broken[booking] += 1
    return _strongest(broken, before_queue=repair)


def _is_place_of(slot: Slot, server: str | None) -> bool:
    return server is not None and server == (slot.holder.server if slot.holder else slot.reservation.server)


def _strongest(broken: Counter[Booking], *, before_queue: bool) -> Cause | None:
    if any(each.cause is Cause.RESERVED for each in broken):
        return Cause.RESERVED
    return Cause.QUEUED if broken and not before_queue else None
