"""One pass over the queue, with backfill.

The pass starts the requests that fit now, and promises a host and a start time to the first ones that do not. The
package's docstring defines the terms, and ``Timetable`` its ``firm`` and ``actual`` calendars. Times are seconds from now.
"""

from __future__ import annotations

from collections.abc import Hashable, Iterable, Iterator
from contextlib import contextmanager
from math import inf
from typing import NamedTuple

from jetbridge.queueing.calendar import UNDATED, Booking, Calendar
from jetbridge.queueing.decisions import Cause, Preemption, Start
from jetbridge.queueing.fair_share import in_order
from jetbridge.queueing.state import Demand, Holder, Request, State
from jetbridge.queueing.timetable import Slot, Timetable
from jetbridge.queueing.victims import fewest_victims


class Promise(NamedTuple):
    """When and where a request will start, once ``victims`` have shut down."""

    start: float
    host: str
    victims: tuple[str, ...] = ()


class Planner:
    """Enters requests into a timetable, in order. A later request never delays the promise to an earlier one."""

    def __init__(self, state: State) -> None:
        self.state, self.table = state, Timetable(state)
        self.starts: dict[str, Start] = {}
        self.promises: dict[str, Promise] = {}
        self.preemptions: list[Preemption] = []
        self._slots: dict[tuple[str, str | None], list[Slot]] = {}
        for slots in self.table.slots.values():
            for slot in slots:
                self._slots.setdefault((slot.reservation.project, slot.reservation.flavor), []).append(slot)

    def run(self, requests: Iterable[Request], *, every_kind: bool = False) -> list[Request]:
        """Start or promise the requests, and return them in order. Those with a reserved slot go first.

        With ``every_kind``, the first request of each kind gets a promise, however far back it is.
        """
        ordered = in_order(self.state, requests)
        reserved = [each for each in ordered if self._start_in_reservation(each)] if self._slots else []
        if done := {each.server for each in reserved}:
            ordered = [each for each in ordered if each.server not in done]
        too_long: dict[Hashable, float] = {}  # by kind of request, the shortest that could not start
        promised = 0
        for request in ordered:
            kind = request.shape, request.host, request.preemptible, request.refused_on
            seconds, limit = request.seconds or inf, too_long.get(kind)
            if limit is None or seconds < limit:
                if self._start(request, self.length(request)):
                    continue
                too_long[kind] = seconds
            first_of_kind = limit is None and (every_kind or not self._competes_with_earlier(request))
            if first_of_kind or request.protected or promised < self.state.rules.depth:
                promised += 1
                self.promise(request, self.length(request))
        return reserved + ordered

    def _competes_with_earlier(self, request: Request) -> bool:
        """Return whether devices that this request could use are already promised to an earlier one."""
        for host, demand in self.table.demands(request.shape, request.host):
            calendar = self.calendar(request, host)
            for booking in calendar.bookings:
                if booking.cause is Cause.QUEUED and calendar.cards.compete(booking.demand, demand):
                    return True
        return False

    def length(self, request: Request, slot: Slot | None = None) -> float:
        """Return the seconds for which the request would occupy its devices, including shutdown and cleaning."""
        return min((request.seconds or inf) + self.table.turnover, slot.end if slot else inf)

    def calendar(self, request: Request, host: str) -> Calendar:
        return self.table.actual(host) if request.preemptible else self.table.firm(host)

    def obstacles(self, request: Request, length: float) -> dict[str, Cause | None]:
        """Return for each host why the request cannot start there now, or None if it can."""
        found = {}
        for host, demand in self.table.demands(request.shape, request.host):
            cause = self.calendar(request, host).obstacle(demand, length)
            if cause is None and self.table.preemption:
                cause = self.table.actual(host).obstacle(demand, self.table.turnover + 1) and Cause.BUSY
            found[host] = cause or (Cause.BUSY if host in request.refused_on else None)
        return found

    # --- reservations ---

    def slots_for(self, request: Request) -> list[Slot]:
        """Return the slots of the request's project and flavor that no request has taken, soonest first."""
        slots = () if request.preemptible else self._slots.get((request.project, request.flavor), ())
        return sorted(slots, key=lambda slot: (slot.start, slot.missing, request.host not in (None, slot.host)))

    @contextmanager
    def released(self, slot: Slot) -> Iterator[None]:
        """Remove the slot's booking during the block, so that the reservation's owner can use its resources.

        Slots that have no host are removed too, because they must not block one that has a host.
        """
        unbooked = [
            slot,
            *(each for slots in self._slots.values() for each in slots if each.missing and each is not slot),
        ]
        for each in unbooked:
            self.table.unbook(each)
        yield
        for each in unbooked:
            self.table.book(each)

    def take_later_slot(self, request: Request, before: float) -> float:
        """Assign a future slot to the request if one starts sooner than ``before``. Return the earlier time."""
        for slot in self.slots_for(request):
            usable = slot.start < min(before, slot.end - self.table.turnover)
            if usable and not slot.missing and request.host in (None, slot.host):
                self._slots[request.project, request.flavor].remove(slot)
                return slot.start
        return before

    def hosts_for(self, request: Request, length: float, slot: Slot | None = None) -> list[str]:
        """Return the hosts on which the request can start now. A slot's own host is preferred to all others."""
        hosts = [host for host, cause in self.obstacles(request, length).items() if cause is None]
        if slot is None:
            return hosts
        return [slot.host] if slot.host in hosts else [host for host in hosts if self._may_move(slot, host)]

    def _may_move(self, slot: Slot, host: str) -> bool:
        """Return whether the slot can move to the host, which needs capacity until the reservation ends."""
        start = max(slot.start, self.table.turnover)
        return slot.missing or self.table.best_fit_host(slot.reservation.shape, start, slot.end, host) is not None

    def _start_in_reservation(self, request: Request) -> bool:
        """Start the request in a slot, or prepare one that is about to be usable. Return whether it has a slot."""
        slots = self.slots_for(request)
        if not slots or slots[0].start > self.table.turnover:
            return False
        slot = slots[0]
        with self.released(slot):
            length = self.length(request, slot)
            if slot.start or not self._start(request, length, slot):
                promise = self.soonest(request, length, slot)
                if promise is None or promise.start > self.table.turnover + 1:
                    return False
                self._book_promise(request, promise, length - promise.start if length == slot.end else length)
                length, slot.host = length + promise.start, promise.host
            slot.start, slot.occupied = length, True
        self._slots[request.project, request.flavor].remove(slot)
        return True

    # --- starts and promises ---

    def _start(self, request: Request, length: float, slot: Slot | None = None) -> bool:
        if not (hosts := self.hosts_for(request, length, slot)):
            return False
        host = min(hosts, key=lambda each: self._best_fit_key(request, each))
        if slot is not None:
            slot.host = host
        self.table.hold(
            Holder(request.server, host, request.shape.demands[host], preemptible=request.preemptible), length
        )
        self.starts[request.server] = Start(request.server, host, slot.reservation.id if slot else None)
        return True

    def _best_fit_key(self, request: Request, host: str) -> tuple[int, str]:
        """Return a sort key that prefers the fullest host, which keeps whole hosts free for large requests."""
        return self.calendar(request, host).spare(request.shape.demands[host], 0), host

    def promise(self, request: Request, length: float) -> None:
        """Book the earliest start for the request, or an undated one if no start is known."""
        if promise := self.soonest(request, length) or self._undated_promise(request):
            self._book_promise(request, promise, length)

    def _book_promise(self, request: Request, promise: Promise, length: float) -> None:
        start, host, victims = self.promises[request.server] = promise
        booking = Booking(request.shape.demands[host], start, start + length if start < UNDATED else inf, Cause.QUEUED)
        if victims:
            self.preemptions.append(Preemption(request.server, victims))
            self.table.vacate(host, victims, self.table.turnover)
        self.calendar(request, host).book(booking)
        if self.table.preemption and not request.preemptible and start <= self.table.turnover + 1:
            self.table.actual(host).book(booking)

    def soonest(self, request: Request, length: float, slot: Slot | None = None) -> Promise | None:
        """Return the earliest known start on any host. Among immediate starts, prefer the fewest preemptions."""
        best, immediate_until = None, self.table.turnover + 1
        if slot is not None and request.host is None:
            best = self.soonest(request._replace(host=slot.host), length, slot)
            if best and best.start <= immediate_until:
                return best
        for host, demand in self.table.demands(request.shape, request.host):
            if slot is not None and host != slot.host and not self._may_move(slot, host):
                continue
            found = self._soonest_on(
                request, host, demand, length, slot, max(best.start, immediate_until + 1) if best else UNDATED
            )
            if found and (best is None or _rank(found, immediate_until) < _rank(best, immediate_until)):
                best = found
        return best

    def _soonest_on(
        self, request: Request, host: str, demand: Demand, length: float, slot: Slot | None, before: float
    ) -> Promise | None:
        calendar, turnover = self.calendar(request, host), self.table.turnover
        after = slot.start if slot else 0
        if host in request.refused_on and self.table.actual(host).has_room(demand):
            # The scheduler refused this host for a reason that the policy cannot see. Retry when a server ends.
            after = max(after, min((hold.until for hold in self.table.actual(host).holds), default=inf))

        def fits(time: float) -> bool:
            return calendar.fits(demand, time, min(time + length, slot.end if slot else inf))

        if self.table.preemption and not request.preemptible and after <= turnover:
            actual = self.table.actual(host)
            for time in sorted({after, turnover, *actual.ends()}):
                if after <= time <= turnover + 1 and fits(time) and actual.fits(demand, time, max(time, turnover) + 1):
                    return Promise(time, host)
            if fits(turnover) and (victims := fewest_victims(actual, demand, turnover)):
                return Promise(turnover, host, victims)
            after = min((time for time in calendar.ends() if time > turnover), default=inf)
        for time in sorted({after, *calendar.ends()}):
            if time >= before:
                break
            if time >= after and fits(time):
                return Promise(time, host)
        return None

    def _undated_promise(self, request: Request) -> Promise | None:
        """Promise the host that lacks the fewest devices, without a start time.

        Servers without a time limit could otherwise keep filling that host.
        """
        lacking = [
            (-self.calendar(request, host).spare(demand, UNDATED), host)
            for host, demand in self.table.demands(request.shape, request.host)
            if Calendar(self.table.hosts[host]).has_room(demand)
            and (host not in request.refused_on or self.table.actual(host).holds)
        ]
        return Promise(UNDATED, min(lacking)[1]) if lacking else None


def _rank(promise: Promise, near: float) -> tuple[float, int, float]:
    return max(promise.start, near), len(promise.victims), promise.start
