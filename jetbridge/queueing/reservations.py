"""Grants and extends reservations, and checks that granted ones can still be kept.

The package's docstring defines the terms. Times are seconds from now, and ``firm`` calendars omit preemptible servers.
"""

from __future__ import annotations

from bisect import bisect_left
from collections import Counter
from dataclasses import replace
from datetime import datetime, timedelta
from itertools import product
from math import inf

from jetbridge.queueing.calendar import Calendar
from jetbridge.queueing.decisions import Cause, Grant, ReservationPlacement
from jetbridge.queueing.entries import UNDATED, Booking
from jetbridge.queueing.planner import Planner
from jetbridge.queueing.policy import with_promises
from jetbridge.queueing.state import Reservation, Shape, State
from jetbridge.queueing.timetable import Timetable
from jetbridge.queueing.waits import shortage


def grant(state: State, wanted: Reservation, count: int) -> Grant:
    """Find hosts for ``count`` servers, or else the earliest later start for the same duration.

    A reservation takes nothing that another one needs or that is promised to a waiting request. It counts only on the
    end of servers that have a time limit, and on preempting preemptible ones.
    """
    table = with_promises(state).table
    if (decided := _grant(table, wanted, count)) is not None:
        return decided
    begin, demands = max(table.seconds(wanted.start), 0), dict(table.demands(wanted.shape))
    duration, turnover = wanted.end - max(wanted.start, state.now), table.turnover
    shortest = max(duration.total_seconds() - turnover, turnover)

    def count_from(host: str, time: float) -> int:
        booking = Booking(demands[host], time, time + shortest, Cause.RESERVED, wanted.arrival)
        return _count_fitting(table.firm(host), booking, count)

    # A host's capacity grows only when one of its holds or bookings ends, so until then its last count is a bound.
    bounds = {host: count_from(host, begin) for host in demands}
    ends = {(time, host) for host in demands for time in table.firm(host).ends() if time > begin}
    for time, host in sorted(ends):
        bounds[host] = count_from(host, time)
        for start in (table.time(each) for each in (time - turnover, time) if each > begin):
            if sum(bounds.values()) >= count and _grant(
                table, wanted._replace(start=start, end=start + duration), count
            ):
                return Grant((), start, Cause.BUSY)
    if count_on_empty_hosts(table, wanted.shape, count) < count:
        return Grant((), None, shortage(state, wanted.shape) or Cause.NEVER)
    reason = _refusal(table, wanted, UNDATED - 1, UNDATED, count)
    return Grant((), None, Cause.UNFIT if reason else Cause.BUSY, reason=reason)


def count_on_empty_hosts(table: Timetable, shape: Shape, limit: int) -> int:
    """Count the servers that the hosts in service could hold if they were empty, up to ``limit``."""
    count = 0
    for host, demand in table.demands(shape):
        count += _count_fitting(Calendar(table.hosts[host]), Booking(demand, 0, 1, Cause.RESERVED), limit - count)
    return count


def _grant(table: Timetable, wanted: Reservation, count: int) -> Grant | None:
    """Try the period whole, and then with a hand-over at its start, its end or both.

    Next to another reservation of the project, it takes the same hosts if it can, so that servers can carry on.
    """
    start, end, turnover = max(table.seconds(wanted.start), 0), table.seconds(wanted.end), table.turnover
    own = [slot for slots in table.slots.values() for slot in slots if _is_own(slot.reservation, wanted)]
    before = [slot for slot in own if slot.reservation.start < wanted.start and slot.end >= start]
    after = [slot for slot in own if 0 <= table.seconds(slot.reservation.start) - end < turnover]
    preferred = Counter(slot.host for slot in before or after) or Counter(filter(None, [wanted.home]))
    delays = (turnover,) if any(0 < slot.end - start <= turnover for slot in before) else (0, turnover)
    for delay, early in sorted(product(delays, (turnover,) if after else (0, turnover)), key=sum):
        if start + delay >= end - early and (delay or early):
            continue
        hosts = _hosts_for(table, wanted, count, start + delay, end - early + turnover, preferred)
        if len(hosts) == count:
            return Grant(tuple(hosts), delay=delay, early=early)
    return None


def _is_own(other: Reservation, wanted: Reservation) -> bool:
    return (other.project, other.flavor) == (wanted.project, wanted.flavor)


def _hosts_for(
    table: Timetable, wanted: Reservation, count: int, start: float, end: float, preferred: Counter[str]
) -> list[str]:
    """Return hosts for up to ``count`` servers: the preferred ones, and then those with the fewest devices left over."""
    bookings = {
        host: Booking(demand, start, end, Cause.RESERVED, wanted.arrival)
        for host, demand in table.demands(wanted.shape)
    }
    tightest = sorted(bookings, key=lambda host: (table.firm(host).devices_left(bookings[host].demand, start), host))
    turns = [*(each for each in preferred.items() if each[0] in bookings), *((host, count) for host in tightest)]
    found: list[str] = []
    for host, most in turns:
        booked = found.count(host)
        limit = booked + min(most, count - len(found))
        found += [host] * (_count_fitting(table.firm(host), bookings[host], limit) - booked)
    return found


def _count_fitting(calendar: Calendar, booking: Booking, limit: int) -> int:
    """Count how often the booking fits, up to ``limit``."""
    count = 0
    while count < limit and calendar.fits(booking):
        calendar.book(booking)
        count += 1
    for _ in range(count):
        calendar.cancel(booking)
    return count


def _refusal(table: Timetable, reservation: Reservation, start: float, end: float, count: int = 1) -> str | None:
    """Return the scheduler's reason for refusing a host whose devices, CPUs and memory would be free."""
    for host, demand in table.demands(reservation.shape):
        calendar, counted = table.firm(host), Booking(demand, start, end, Cause.RESERVED)
        if (servers := _count_fitting(calendar, counted, count)) and (
            reason := calendar.refusal(counted._replace(arrival=reservation.arrival, servers=servers))
        ):
            return reason
    return None


def with_end(state: State, reservation: str, end: datetime) -> State:
    changed = [each._replace(end=end) if each.id == reservation else each for each in state.reservations]
    return replace(state, reservations=changed)


def latest_stop(state: State, reservation: Reservation, wanted: datetime) -> datetime:
    """Return the latest time up to ``wanted`` until which the reservation's servers could run.

    No reservation may lose a place or a server that would carry on, and no waiting request may be delayed.
    """
    before = with_promises(state)

    def breaks_a_promise(end: datetime) -> bool:
        after = with_promises(with_end(state, reservation.id, end))
        lost_heirs = _heirs(before.table, reservation) - _heirs(after.table, reservation)
        return bool(newly_at_risk(before, after) or lost_heirs or delays_a_request(before, after))

    if not breaks_a_promise(wanted):
        return wanted
    starts = {each.start + timedelta(seconds=each.delay) for each in state.reservations}
    starts.update(before.table.time(time) - timedelta(seconds=1) for time in _turns(before).values() if time < UNDATED)
    stops = (start - timedelta(seconds=state.rules.turnover) for start in starts)
    ends = [reservation.end, *sorted(stop for stop in stops if reservation.end < stop < wanted)]
    return ends[bisect_left(ends, True, lo=1, key=breaks_a_promise) - 1]


def newly_at_risk(before: Planner, after: Planner) -> list[str]:
    """Return the reservations that have lost a place."""
    return list(_missing(after.table) - _missing(before.table))


def delays_a_request(before: Planner, after: Planner) -> bool:
    turns = _turns(after)
    return any(turns.get(server, inf) > time for server, time in _turns(before).items() if time < UNDATED)


def _turns(planner: Planner) -> dict[str, float]:
    return dict.fromkeys(planner.starts, 0.0) | {server: each.start for server, each in planner.promises.items()}


def _missing(table: Timetable) -> Counter[str]:
    return Counter(slot.reservation.id for slot in table.all_slots() if slot.missing)


def _heirs(table: Timetable, but: Reservation) -> set[tuple[str, str]]:
    slots = (slot for slot in table.all_slots() if slot.reservation.project != but.project)
    return {(slot.reservation.id, slot.heir) for slot in slots if slot.heir}


def review(state: State) -> dict[str, ReservationPlacement]:
    """Return the hosts and the risk of each current reservation. The caller stores the hosts to keep them stable."""
    table = Timetable(state)
    missing = [slot for slot in table.all_slots() if slot.missing]
    for slot in missing:
        table.unbook(slot)
    reasons = {
        slot.reservation.id: _refusal(table, slot.reservation, max(slot.start, table.turnover), slot.end)
        for slot in missing
    }
    return {
        name: ReservationPlacement(
            tuple(sorted(slot.host for slot in slots)),
            sum(slot.missing for slot in slots),
            reasons.get(name),
            tuple(sorted(slot.heir for slot in slots if slot.heir)),
        )
        for name, slots in table.slots.items()
    }
