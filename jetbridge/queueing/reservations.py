"""Grants reservations, and checks that granted ones can still be kept.

The package's docstring defines the terms. Times are seconds from now, and ``firm`` calendars omit preemptible servers.
"""

from __future__ import annotations

from datetime import datetime

from jetbridge.queueing.calendar import Booking, Calendar
from jetbridge.queueing.decisions import Cause, Grant, ReservationPlacement
from jetbridge.queueing.planner import Planner
from jetbridge.queueing.policy import shortage
from jetbridge.queueing.state import Demand, Shape, State
from jetbridge.queueing.timetable import Timetable


def grant(state: State, shape: Shape, count: int, start: datetime, end: datetime, host: str | None = None) -> Grant:
    """Find hosts for ``count`` servers, or else the earliest later start for the same duration.

    A reservation takes nothing that another one needs or that is promised to a waiting request. It counts only on the
    end of servers that have a time limit, and on preempting preemptible ones.
    """
    planner = Planner(state)
    planner.run((each for each in state.waiting if not each.preemptible), every_kind=True)
    table = planner.table
    begin = max(table.seconds(start), 0)
    length = table.seconds(end) - begin + table.turnover
    demands = dict(table.demands(shape, host))

    def hosts_at(time: float) -> list[str]:
        tightest = sorted(demands, key=lambda name: (table.firm(name).spare(demands[name], time), name))
        found: list[str] = []
        for name in tightest:
            found += [name] * _count_fitting(table.firm(name), demands[name], time, length, count - len(found))
        return found

    if len(hosts := hosts_at(begin)) == count:
        return Grant(tuple(hosts))
    # A host's capacity grows only when one of its holds or bookings ends, so until then its last count is a bound.
    bounds = {name: hosts.count(name) for name in demands}
    ends = {(time, name) for name in demands for time in table.firm(name).ends() if time > begin}
    for time, name in sorted(ends):
        bounds[name] = _count_fitting(table.firm(name), demands[name], time, length, count)
        if sum(bounds.values()) >= count and len(hosts_at(table.seconds(table.time(time)))) == count:
            return Grant((), table.time(time), Cause.BUSY)
    empty = (_count_fitting(Calendar(table.hosts[name]), each, 0, 1, count) for name, each in demands.items())
    return Grant((), None, shortage(state, shape, host) or (Cause.BUSY if sum(empty) >= count else Cause.NEVER))


def _count_fitting(calendar: Calendar, demand: Demand, start: float, length: float, limit: int) -> int:
    """Count the servers that fit in the interval, up to ``limit``."""
    booking, count = Booking(demand, start, start + length, Cause.RESERVED), 0
    while count < limit and calendar.fits(demand, booking.start, booking.end):
        calendar.book(booking)
        count += 1
    for _ in range(count):
        calendar.cancel(booking)
    return count


def review(state: State) -> dict[str, ReservationPlacement]:
    """Return the hosts and the risk of each current reservation. The caller stores the hosts to keep them stable."""
    return {
        name: ReservationPlacement(tuple(sorted(slot.host for slot in slots)), sum(slot.missing for slot in slots))
        for name, slots in Timetable(state).slots.items()
    }
