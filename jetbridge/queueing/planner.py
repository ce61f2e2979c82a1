"""One pass over the queue, with backfill.

The pass starts the requests that fit now, and promises a host and a start time to the first ones that do not. The
package's docstring defines the terms, and ``Timetable`` its ``firm`` and ``actual`` calendars. Times are seconds from now.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Hashable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from math import inf
from typing import NamedTuple

from jetbridge.queueing import groups
from jetbridge.queueing.calendar import Calendar
from jetbridge.queueing.decisions import Cause, Preemption, Start
from jetbridge.queueing.entries import UNDATED, Booking
from jetbridge.queueing.fair_share import in_order
from jetbridge.queueing.resources import remainder
from jetbridge.queueing.state import Holder, Request, State
from jetbridge.queueing.timetable import Slot, Timetable
from jetbridge.queueing.victims import fewest_victims


class Promise(NamedTuple):
    """When and where a request gets its turn, once ``victims`` have shut down."""

    start: float
    host: str
    victims: tuple[str, ...] = ()


class Planner:
    """Enters requests into a timetable, in order. A later request never delays the promise to an earlier one.

    ``staying`` are the requests that could move now, and wait for their own host instead. ``grouped`` are those that
    start only together with others of their affinity group.
    """

    def __init__(self, state: State) -> None:
        self.state, self.table = state, Timetable(state)
        self.soon = self.table.turnover + 1
        self.starts: dict[str, Start] = {}
        self.promises: dict[str, Promise] = {}
        self.preemptions: list[Preemption] = []
        self.staying: set[str] = set()
        self.grouped: set[str] = set()
        self._unseen: set[str] = set()  # the grouped servers that have yet to join the queue
        self._slots = list(self.table.all_slots())  # that no request has taken
        self._reserved_for: dict[str, list[Slot]] = {}  # by server
        for slot in self._slots:
            if slot.reservation.server is not None:
                self._reserved_for.setdefault(slot.reservation.server, []).append(slot)
        self._group_hosts: dict[str | None, str] = {}
        self._held = {(each.server, each.host) for each in state.holders}
        self._copying: dict[str, set[str]] = {}  # the preemptible servers that are moving to each host
        for holder in state.holders:
            self._note_copy(holder)

    def run(self, requests: Iterable[Request], *, every_kind: bool = False) -> list[Request]:
        """Start or promise the requests, and return them in order. Those with a reserved slot go first.

        With ``every_kind``, the first request of each kind gets a promise, however far back it is.
        """
        ordered = in_order(self.state, requests)
        reserved = [each for each in ordered if self.start_in_reservation(each)] if self._slots else []
        if done := {each.server for each in reserved}:
            ordered = [each for each in ordered if each.server not in done]
        too_long: dict[Hashable, float] = {}  # by kind of request, the shortest that could not start
        unplaceable: set[Hashable] = set()
        promised = 0
        for request in self._turns(ordered):
            own_place = request.server if request.server in self._reserved_for else None
            kind = request.shape, request.host, request.preemptible, request.refused_on, own_place
            seconds, limit = request.seconds or inf, too_long.get(kind)
            if limit is None or seconds < limit:
                if self.start(request):
                    continue
                too_long[kind] = seconds
            first_of_kind = limit is None and (every_kind or not self._competes_with_earlier(request))
            if (first_of_kind or request.protected or promised < self.state.rules.depth) and kind not in unplaceable:
                if self.promise(request):
                    promised += 1
                else:
                    unplaceable.add(kind)
        return reserved + (groups.side_by_side(ordered, self.grouped) if self.grouped else ordered)

    def _turns(self, ordered: list[Request]) -> Iterator[Request]:
        """Yield the requests in order. Those of an affinity group that start together have one turn, the first one's."""
        first_turns: dict[str, Request] = {}  # by group
        for request in ordered:
            if (group := request.affinity) is None:
                yield request
            elif group not in first_turns:
                first_turns[group] = self.with_group(request, ordered)
                yield first_turns[group]
            elif first_turns[group].members and group not in self._group_hosts:
                self.grouped.add(request.server)  # it must not decide the host alone
            elif request.server not in self.grouped:
                yield request

    def with_group(self, request: Request, waiting: Sequence[Request] = ()) -> Request:
        """Join the request with as many of its affinity group as one host can hold, if the group's host is still open."""
        if request.affinity is None or request.affinity in self._group_hosts:
            return request
        if request.home is not None or request.host is not None or len(request.shape.demands) < 2:
            return request
        members = groups.members_with(request, waiting)

        def are_too_many(count: int) -> bool:
            joined = groups.joined(members[:count])
            return not any(self._fits_without_rivals(joined, host) for host in self.hosts(joined))

        count = 1 + bisect_left(range(2, len(members) + 1), True, key=are_too_many)
        if count == 1:
            return request
        together = groups.joined(members[:count])
        self.grouped.update(each.server for each in together.members)
        self._unseen.update({each.server for each in together.members} - {each.server for each in waiting})
        return together

    def _competes_with_earlier(self, request: Request) -> bool:
        """Return whether devices that this request could use are already promised to an earlier one."""
        for host in self.hosts(request):
            calendar, demand = self._own_class(request, host), request.shape.demands[host]
            for booking in calendar.bookings:
                if booking.cause is Cause.QUEUED and calendar.cards.compete(booking.demand, demand):
                    return True
        return False

    def hosts(self, request: Request) -> list[str]:
        """Return the available hosts that the request may use. An affinity group follows its first member."""
        group_host = self._group_hosts.get(request.affinity)
        return [host for host, _ in self.table.demands(request.shape, request.host) if group_host in (None, host)]

    def booking(self, request: Request, host: str, start: float = 0, slot: Slot | None = None) -> Booking:
        """Return what the request would occupy from its turn on, including the copy, the shutdown and the cleaning."""
        length = request.delay_on(host) + (request.seconds or inf) + self.table.turnover if start < UNDATED else inf
        end, cause = (min(start + length, slot.end), Cause.RESERVED) if slot else (start + length, Cause.QUEUED)
        arrival = request.arrival(reserved=slot is not None)
        return Booking(request.shape.demands[host], start, end, cause, arrival, request.servers)

    def calendar(self, request: Request, host: str) -> Calendar:
        """Return the calendar that the request must fit. What its server holds counts as free, as in a resize."""
        calendar = self._own_class(request, host)
        if request.server in self._reserved_for:
            calendar = calendar.without_bookings(self._own_later_places(request))
        if request.preemptible and request.home is not None:
            calendar = self._with_copies(calendar, host)
        if (request.server, host) not in self._held:
            return calendar
        held = [holder.demand for holder, _ in calendar.holds if holder.server == request.server]
        calendar = calendar.with_leaving({request.server}, 0)
        if not remainder(request.shape.demands[host], held).needs:  # keeping its devices delays no undated promise
            calendar.bookings = [each for each in calendar.bookings if each.start < UNDATED]
        return calendar

    def _own_later_places(self, request: Request) -> list[Booking]:
        """Return the places that are reserved for this very server. It may start in one early, and then fills it."""
        return [
            booking
            for slot in self._reserved_for[request.server]
            if slot.start > 0 and slot.holder is None and slot.reservation.flavor == request.flavor
            for _, booking in slot.bookings
        ]

    def _with_copies(self, calendar: Calendar, host: str) -> Calendar:
        """Add the regular servers whose disks are on their way. A server that restarted there would be preempted again."""
        for hold in self.table.firm(host).holds:
            if hold.holder.copying:
                calendar = calendar.with_hold(hold)
        return calendar

    def _own_class(self, request: Request, host: str) -> Calendar:
        return self.table.actual(host) if request.preemptible else self.table.firm(host)

    def _actual(self, request: Request, host: str) -> Calendar:
        """Return the calendar in which a regular request meets the preemptible servers that run."""
        absent = self._copying.get(host, set()) | ({request.server} if (request.server, host) in self._held else set())
        return self.table.actual(host).with_leaving(absent, 0) if absent else self.table.actual(host)

    def _note_copy(self, holder: Holder) -> None:
        if holder.copying and holder.preemptible:
            self._copying.setdefault(holder.host, set()).add(holder.server)

    def obstacles(self, request: Request, slot: Slot | None = None) -> dict[str, Cause | None]:
        """Return for each host why the request cannot have its turn there now, or None if it can.

        Preemptible servers are no obstacle to a request that must copy its disks first.
        """
        found: dict[str, Cause | None] = {}
        for host in self.hosts(request):
            calendar = self.calendar(request, host)
            if not calendar.has_room(request.shape.demands[host]):
                found[host] = Cause.BUSY
                continue
            cause = calendar.obstacle(self.booking(request, host, 0, slot))
            if request.preemptible:
                cause = cause or self._spoils(request, host)
            elif cause is None and not request.moves_to(host) and self.is_occupied(request, host):
                cause = Cause.BUSY
            found[host] = cause or (Cause.BUSY if host in request.refused_on else None)
        return found

    def is_occupied(self, request: Request, host: str) -> bool:
        """Return whether preemptible servers keep a regular request from claiming now."""
        if request.preemptible or not self.table.preemption:
            return False
        return self._actual(request, host).obstacle(self.booking(request, host)._replace(end=self.soon)) is not None

    def _spoils(self, request: Request, host: str) -> Cause | None:
        """Return the kind of promise that a preemptible server would break with its disks and drives, which it keeps."""
        firm, brief = self.table.firm(host), self.booking(request, host)._replace(end=0)
        broken = firm.broken_by(brief) if firm.bookings else None
        return broken.cause if broken is not None and broken is not brief else None

    # --- reservations ---

    def slots_for(self, request: Request) -> list[Slot]:
        """Return the slots that the request may use, soonest first. A server that moves has only the one that it is in."""
        if own := [slot for slot in self._slots if slot.holder and slot.holder.server == request.server]:
            return [min(own, key=lambda slot: slot.end)]
        slots = (
            slot
            for slot in (() if request.preemptible or request.flavor is None else self._slots)
            if slot.reservation.project == request.project
            and (slot.reservation.flavor == request.flavor or slot.reservation.id == request.reservation)
        )
        wanted = request.host or request.home
        return sorted(
            slots,
            key=lambda slot: (
                slot.start,
                slot.missing,
                slot.reservation.server not in (None, request.server),
                slot.heir is not None,
                wanted not in (None, slot.host),
            ),
        )

    def usable_from(self, request: Request, slot: Slot) -> float:
        return 0 if slot.holder and slot.holder.server == request.server else slot.start

    @contextmanager
    def released(self, request: Request, slot: Slot) -> Iterator[None]:
        """Remove the slot's bookings during the block, so that the reservation's owner can use its resources.

        Slots that have no host are removed too, because they must not block one that has a host.
        """
        unbooked = [each for each in self._slots if each is slot or each.missing or each.heir == request.server]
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
                self._slots.remove(slot)
                return slot.start + request.delay_on(slot.host)
        return before

    def hosts_for(self, request: Request, slot: Slot | None = None) -> list[str]:
        """Return the hosts on which the request can have its turn now.

        A new server in a slot gets only the slot's host if it can, so that the other slots stay where they are.
        """
        hosts = [host for host, cause in self.obstacles(request, slot).items() if cause is None]
        if slot is None:
            return hosts
        if slot.host in hosts and request.home is None and self.usable_from(request, slot) == slot.start:
            return [slot.host]
        return [host for host in hosts if self._may_move(request, slot, host)]

    def _may_move(self, request: Request, slot: Slot, host: str) -> bool:
        """Return whether the slot can be on the host, which needs capacity until the reservation ends."""
        if slot.missing or host == slot.host:
            return True
        whole = self.table.whole_place(slot, host, max(self.usable_from(request, slot), self.table.turnover))
        return whole is not None and self.calendar(request, host).fits(whole)

    def start_in_reservation(self, request: Request) -> bool:
        """Start the request in a slot, or prepare one that is about to be usable. Return whether it has a slot."""
        slots = self.slots_for(request)
        if not slots or self.usable_from(request, slots[0]) > self.table.turnover:
            return False
        slot = slots[0]
        with self.released(request, slot):
            if self.usable_from(request, slot) or not self.start(request, slot):
                promise = self.soonest(request, slot)
                if promise is None or promise.start > self.soon:
                    return False
                self.book(request, promise, slot)
            start, host, _ = self.promises.get(request.server) or Promise(0, self.starts[request.server].host)
            slot.host, slot.start = host, self.booking(request, host, start, slot).end
            slot.holder, slot.apart = None, False
        self._slots.remove(slot)
        return True

    # --- starts and promises ---

    def start(self, request: Request, slot: Slot | None = None) -> bool:
        """Give the request its turn now, or a promise at home that is better than that. Return whether it got either."""
        if not (hosts := self.hosts_for(request, slot)):
            return False
        host = self.best_host(request, hosts)
        if (at_home := self.quicker_at_home(request, host, slot)) is not None:
            self.staying.add(request.server)
            self.book(request, at_home, slot)
            return True
        for member in request.members or [request]:
            self._start_on(member, host, slot)
        return True

    def _start_on(self, request: Request, host: str, slot: Slot | None) -> None:
        booking = self.booking(request, host, 0, slot)
        holder = Holder(request.server, host, booking.demand, preemptible=request.preemptible)
        holder = holder._replace(arrival=booking.arrival, copying=request.moves_to(host))
        self.table.hold(holder, booking.end)
        self._note_copy(holder)
        self._follow(request, host)
        if request.server not in self._unseen:
            self.starts[request.server] = Start(request.server, host, slot.reservation.id if slot else None)

    def best_host(self, request: Request, hosts: list[str]) -> str:
        """Prefer the server's own host, and then the fullest, which keeps whole hosts free for large requests."""

        def rank(host: str) -> tuple[bool, bool, bool, int, str]:
            spare = self.calendar(request, host).spare(request.shape.demands[host], 0)
            preempts = request.moves_to(host) and self.is_occupied(request, host)
            return host in request.failed_hosts, preempts, request.delay_on(host) > 0, spare, host

        return request.home if request.home in hosts else min(hosts, key=rank)

    def quicker_at_home(self, request: Request, host: str, slot: Slot | None = None) -> Promise | None:
        """Return a start on the server's own host that is known to come before a copy to ``host`` would end.

        It preempts only if the move would too.
        """
        if not request.moves_to(host) or self.table.is_late(str(request.home)):
            return None
        preempts = self.is_occupied(request, host)
        at_home = self.soonest(request._replace(host=request.home), slot)
        moved = request.delay_on(host) + self.table.turnover * preempts
        if at_home is None or at_home.start > min(moved, request.patience) or (at_home.victims and not preempts):
            return None
        return at_home

    def promise(self, request: Request) -> bool:
        """Book the earliest start for the request, or an undated one if no start is known. Return whether it got one."""
        promise = self.soonest(request) or self._undated_promise(request)
        if promise is None or (request.without_gpus and promise.start > self.soon):
            return False
        self.book(request, promise)
        return True

    def book(self, request: Request, promise: Promise, slot: Slot | None = None) -> None:
        start, host, victims = promise
        for member in request.members or [request]:
            self.promises[member.server] = promise
        booking = self.booking(request, host, start, slot)
        if victims:
            self.preemptions.append(Preemption(request.server, victims))
            self.table.vacate(host, victims, self.table.turnover)
        self._own_class(request, host).book(booking)
        if self.table.preemption and not (request.preemptible or request.moves_to(host)) and start <= self.soon:
            self.table.actual(host).book(booking)
        self._follow(request, host)

    def _follow(self, request: Request, host: str) -> None:
        if request.affinity is not None:
            self._group_hosts[request.affinity] = host

    def soonest(self, request: Request, slot: Slot | None = None) -> Promise | None:
        """Return the turn that lets the server run first. Among immediate starts, prefer the fewest preemptions."""

        def rank(promise: Promise) -> tuple[float, int, float, bool]:
            runs = promise.start + request.delay_on(promise.host)
            return max(runs, self.soon), len(promise.victims), runs, request.moves_to(promise.host)

        best, before = None, UNDATED
        if slot is not None and request.host is None and request.home is None:
            best = self.soonest(request._replace(host=slot.host), slot)
            if best and best.start <= self.soon:
                return best
        for host in self.hosts(request):
            if slot is None or self._may_move(request, slot, host):
                found = self._soonest_on(request, host, slot, before)
                if found and (best is None or rank(found) < rank(best)):
                    best, before = found, rank(found)[0] + 1
        return best

    def _soonest_on(self, request: Request, host: str, slot: Slot | None, before: float) -> Promise | None:
        calendar, turnover = self.calendar(request, host), self.table.turnover
        after = self.usable_from(request, slot) if slot else 0
        if request.preemptible and self._spoils(request, host):
            return None
        if host in request.refused_on and self.table.actual(host).has_room(request.shape.demands[host]):
            # The scheduler refused this host for a reason that the policy cannot see. Retry when a server ends.
            after = max(after, min((hold.until for hold in self.table.actual(host).holds), default=inf))

        def fits(time: float) -> bool:
            return calendar.fits(self.booking(request, host, time, slot))

        def claim(time: float) -> Booking:
            return self.booking(request, host, time)._replace(end=max(time, turnover) + 1)

        if self.table.preemption and not (request.preemptible or request.moves_to(host)) and after <= turnover:
            actual = self._actual(request, host)
            for time in sorted({after, *actual.ends(), *calendar.ends()}):
                if after <= time <= self.soon and fits(time) and actual.fits(claim(time)):
                    return Promise(time, host)
            if fits(turnover) and (victims := fewest_victims(actual, claim(turnover))):
                return Promise(turnover, host, victims)
            after = min((time for time in calendar.ends() if time > turnover), default=inf)
        times = calendar.openings(request.shape.demands[host], after, before)
        return next((Promise(time, host) for time in times if fits(time)), None)

    def _undated_promise(self, request: Request) -> Promise | None:
        """Promise the host that lacks the fewest devices, without a start time.

        Servers without a time limit could otherwise keep filling that host.
        """
        lacking = sorted(
            (-self.calendar(request, host).spare(request.shape.demands[host], UNDATED), request.moves_to(host), host)
            for host in self.hosts(request)
            if host not in request.refused_on or self.table.actual(host).holds
        )
        return next((Promise(UNDATED, host) for _, _, host in lacking if self._waits_for_rivals(request, host)), None)

    def _waits_for_rivals(self, request: Request, host: str) -> bool:
        """Return whether the request lacks devices on the host, and could start once their holders have ended."""
        calendar, booking = self.calendar(request, host), self.booking(request, host, UNDATED)
        if booking.demand.needs and not calendar.lacks_devices(booking):
            return False
        return self._fits_without_rivals(request, host)

    def _fits_without_rivals(self, request: Request, host: str) -> bool:
        calendar, booking = self.calendar(request, host), self.booking(request, host, UNDATED)
        return calendar.without_rivals(booking.demand).has_room(booking.demand) and not calendar.refusal(booking)
