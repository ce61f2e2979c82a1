"""Decides when waiting requests start, and where other requests may start without delaying them.

The package's docstring defines the terms.
"""

from __future__ import annotations

from bisect import bisect_left
from collections import Counter
from collections.abc import Callable, Collection, Hashable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from math import inf

from jetbridge.queueing.calendar import Calendar
from jetbridge.queueing.decisions import Admission, Cause, Plan, Wait
from jetbridge.queueing.entries import UNDATED
from jetbridge.queueing.idle import after_warnings
from jetbridge.queueing.planner import Planner
from jetbridge.queueing.resources import cards_of
from jetbridge.queueing.state import Demand, Holder, Host, Need, Request, Shape, State
from jetbridge.queueing.timetable import Timetable

MAX_FORECAST = 200
"""Requests behind this position have no expected start."""


def plan(state: State) -> Plan:
    """Decide which waiting requests start now, and which preemptible servers shut down."""
    planner = Planner(state)
    ordered = planner.run(state.waiting)
    table = planner.table
    starts = [promise.start for promise in planner.promises.values()]
    starts += [slot.start for slots in table.slots.values() for slot in slots if ordered]
    times = [time for start in starts for time in (start - table.turnover, start) if time > 0 and start < UNDATED]
    return Plan(
        tuple(planner.starts.values()),
        tuple(planner.preemptions),
        _overtaken_requests(planner, ordered) if planner.starts else (),
        table.time(min(times)) if times else None,
    )


def _overtaken_requests(planner: Planner, ordered: Sequence[Request]) -> tuple[str, ...]:
    """Return the requests that a smaller, newer one overtakes. Only a project's oldest for those devices counts."""
    overtaken: dict[str, None] = {}
    waiting = [each for each in ordered if each.server not in planner.starts]
    shapes = {each.shape for each in waiting}
    for request in (each for each in ordered if each.server in planner.starts):
        host = planner.starts[request.server].host
        demand, cards = request.shape.demands[host], cards_of(planner.table.hosts[host].pools)
        rivals = {shape for shape in shapes if host in shape.demands and cards.compete(demand, shape.demands[host])}
        oldest: dict[str, Request] = {}
        for each in waiting:
            competes = each.shape in rivals and each.preemptible == request.preemptible and each.host in (None, host)
            if competes and each.submitted < oldest.get(each.project, request).submitted:
                oldest[each.project] = each
        for each in oldest.values():
            if not each.protected and each.shape.demands[host].devices > demand.devices:
                overtaken[each.server] = None
    return tuple(overtaken)


def forecast(state: State) -> dict[str, Wait]:
    """Return each waiting request's position, why it waits and its expected start, in the order of the queue."""
    waits = _forecast(state)
    for server, wait in _forecast(after_warnings(state)).items() if state.idle else ():
        known = waits[server].expected
        if wait.expected is not None and (known is None or wait.expected < known):
            waits[server] = wait._replace(position=waits[server].position, cause=Cause.IDLE)
    return waits


def _forecast(state: State) -> dict[str, Wait]:
    planner = Planner(state)
    ordered = planner.run(state.waiting)
    causes: dict[Hashable, tuple[Cause, str | None]] = {}
    waits = {}
    for position, request in enumerate(ordered, 1):
        if (start := planner.starts.get(request.server)) is not None:
            delay = request.delay_on(start.host)
            waits[request.server] = Wait(
                position, Cause.QUEUED, planner.table.time(delay) if delay else state.now, start.host
            )
            continue
        is_grouped = request.server in planner.grouped
        if request.server not in planner.promises and position <= MAX_FORECAST and not is_grouped:
            planner.promise(request)
        promise = planner.promises.get(request.server)
        unplaced = promise is None and position <= MAX_FORECAST
        if (kind := (request.shape, request.host, request.preemptible, request.seconds, unplaced)) not in causes:
            cause = _wait_cause(state, request, planner.obstacles(request))
            reason = _refusal(planner, request) if unplaced and cause is Cause.BUSY else None
            if cause is Cause.BUSY and _is_crowded_out(planner, request):
                cause = Cause.CROWDED
            causes[kind] = Cause.UNFIT if reason else cause, reason
        cause, reason = causes[kind]
        if promise and promise.victims:
            cause = Cause.PREEMPTING
        elif request.server in planner.staying:
            cause = Cause.STAYING
        elif is_grouped:
            cause, reason = Cause.APART, None
        waits[request.server] = Wait(
            position, cause, _expected_start(planner, request), promise and promise.host, reason
        )
    return waits


def _is_crowded_out(planner: Planner, request: Request) -> bool:
    """Return whether a host has the request's devices free, but too little memory or too few CPUs."""
    for host in planner.hosts(request):
        calendar, demand = planner.calendar(request, host), request.shape.demands[host]
        if calendar.has_room(Demand(demand.needs)) and not calendar.has_room(demand):
            return True
    return False


def _refusal(planner: Planner, request: Request) -> str | None:
    """Return the scheduler's commonest reason for refusing a request that got no promise."""
    reasons = Counter[str | None]()
    for host in planner.hosts(request):
        calendar = planner.calendar(request, host)
        at_last, at_once = (calendar.refusal(planner.booking(request, host, start)) for start in (UNDATED, 0))
        reasons[at_last or at_once] += 1
    return next((reason for reason, _ in reasons.most_common() if reason), None)


def _after_the_queue(state: State, request: Request) -> Planner:
    """Plan the waiting requests that come before one that does not wait."""
    planner = Planner(state)
    planner.table.preemption |= request.preemptible
    ahead = (
        each for each in state.waiting if each.server != request.server and each.preemptible <= request.preemptible
    )
    planner.run(ahead, every_kind=True)
    return planner


def admit(state: State, request: Request) -> Admission:
    """Decide where a request that does not wait may have its turn now. It comes after every waiting request."""
    planner, preempts_in_slot = _after_the_queue(state, request), False
    if (slots := planner.slots_for(request)) and not planner.usable_from(request, slot := slots[0]):
        with planner.released(request, slot):
            if hosts := planner.hosts_for(request, slot):
                if planner.quicker_at_home(request, planner.best_host(request, hosts), slot):
                    return _staying(hosts, {})
                return Admission(frozenset(hosts), slot.reservation.id)
            preempts_in_slot = bool((promise := planner.soonest(request, slot)) and promise.victims)
    obstacles = planner.obstacles(request)
    refused = _hosts_apart(planner, request) | _promised_hosts(planner, request, obstacles)
    if preempts_in_slot:
        return Admission(frozenset(), None, Cause.PREEMPTING, refused)
    obstacles |= {host: cause for host, cause in refused.items() if obstacles[host] is None}
    if hosts := [host for host, cause in obstacles.items() if cause is None]:
        outside = request._replace(refused_on=frozenset(refused))
        if request.home is not None and planner.quicker_at_home(outside, planner.best_host(request, hosts)):
            return _staying(hosts, refused)
        return Admission(frozenset(hosts), refused=refused)
    promise = planner.soonest(request)
    cause = Cause.PREEMPTING if promise and promise.victims else _wait_cause(state, request, obstacles)
    return Admission(frozenset(), None, cause, refused)


def _hosts_apart(planner: Planner, request: Request) -> dict[str, Cause]:
    """Return the hosts that have no room now for the other new servers of the request's group, if it can wait for one."""
    if request.patience <= planner.soon or not (together := planner.with_group(request)).members:
        return {}
    roomy = planner.hosts_for(together)
    return {host: Cause.APART for host in planner.hosts(request) if host not in roomy}


def _staying(hosts: Collection[str], refused: Mapping[str, Cause]) -> Admission:
    return Admission(frozenset(), None, Cause.STAYING, {**refused, **dict.fromkeys(hosts, Cause.STAYING)})


def _promised_hosts(planner: Planner, request: Request, obstacles: Mapping[str, Cause | None]) -> dict[str, Cause]:
    """Return the hosts on which a request that does not wait would take promised resources.

    That includes busy hosts, where the scheduler may find room by overcommitting memory or by waiting for a delete.
    """
    refused: dict[str, Cause] = {}
    own_slot = any(planner.usable_from(request, each) <= planner.table.turnover for each in planner.slots_for(request))
    for host, cause in obstacles.items():
        calendar, new = planner.calendar(request, host), planner.booking(request, host)
        if cause is Cause.BUSY and calendar.bookings:
            calendar = calendar.with_leaving({holder.server for holder, _ in calendar.holds if holder.leaving}, 0)
            if own_slot and calendar.has_room(new.demand):
                continue
            booking = calendar.conflict(new.demand, 0, new.end) or calendar.broken_by(new)
            cause = booking.cause if booking is not None and booking is not new else None
        # A promise without a start time may become due at any moment, so even a short request could delay it.
        if cause is None and calendar.conflict(new.demand, UNDATED, inf):
            cause = Cause.QUEUED
        if cause not in (None, Cause.BUSY):
            refused[host] = cause
    return refused


def after_hand_over(state: State, requests: Sequence[Request], avoided: Collection[str] = ()) -> tuple[list[str], bool]:
    """Return the hosts of the first requests that could start within one turnover, and whether any must wait for that.

    A request that may not wait still does for preemptible servers, for the devices of its reservation, and for its own
    host if that saves a copy.
    """
    planner, hosts, waits = _after_the_queue(state, requests[0]), [], False
    preempting = {each.host for each in state.holders if each.preemptible}
    preempting.update(str(each.home) for each in state.waiting if each.preemptible)  # its devices may be in cleaning
    for request in (_avoiding(each, avoided) for each in requests):
        obstacles = planner.obstacles(request)
        promised = {host for host, _ in _promised_hosts(planner, request, obstacles).items() if not obstacles[host]}
        occupied = {host for host in obstacles if request.moves_to(host) and planner.is_occupied(request, host)}
        outside = request._replace(refused_on=request.refused_on | promised)
        if not (planner.start_in_reservation(request) or planner.start(outside)):
            promise = None if request.preemptible else planner.soonest(outside)
            if promise is None or promise.start > planner.soon or promise.host not in preempting:
                break
            planner.book(request, promise)
        turn = planner.starts.get(request.server) or planner.promises[request.server]
        hosts.append(turn.host)
        waits |= request.server in planner.promises or turn.host in occupied
    return hosts, waits


def _avoiding(request: Request, hosts: Collection[str]) -> Request:
    demands = {host: demand for host, demand in request.shape.demands.items() if host not in hosts}
    return request._replace(shape=replace(request.shape, demands=demands)) if hosts else request


def capacity(state: State, request: Request, unpromised: Callable[[str], int]) -> dict[str, int]:
    """Count the servers like ``request`` that could start on each host with a promise, after any preemption.

    ``unpromised`` returns the count of a host if nothing were promised.
    """
    planner = _after_the_queue(state, request)
    table, counts = planner.table, Counter[str]()
    hosts = [
        host
        for host in planner.hosts(request)
        if table.firm(host).bookings
        or table.actual(host).bookings
        or any(holder.arrival for holder, _ in planner.calendar(request, host).holds)
    ]
    for number, slot in enumerate(each for each in planner.slots_for(request) if not each.start):
        copy = request._replace(server=f"{request.server} {number}")
        if planner.start_in_reservation(copy):
            counts[slot.host] += 1
    return {
        host: min(counts[host] + _count_on(planner, request, host, limit), limit)
        for host in hosts
        if (limit := unpromised(host))
    }


def _count_on(planner: Planner, request: Request, host: str, limit: int) -> int:
    calendar, one = planner.calendar(request, host), planner.booking(request, host)

    def is_refused(servers: int) -> bool:
        needs = tuple(Need(count * servers, pools) for count, pools in one.demand.needs)
        demand = Demand(needs, tuple((name, amount * servers) for name, amount in one.demand.amounts))
        new = one._replace(demand=demand, servers=servers)
        spoils = request.preemptible and planner.table.firm(host).broken_by(new._replace(end=0))
        return bool(calendar.obstacle(new) or calendar.conflict(demand, UNDATED, inf) or spoils)

    return bisect_left(range(1, limit + 1), True, key=is_refused)


def with_started(state: State, request: Request, host: str, reservation: str | None = None) -> State:
    """Return the state after the request has been admitted to a host."""
    ends = None if request.seconds is None else state.now + timedelta(seconds=request.seconds)
    demand = request.shape.demands[host]
    holder = Holder(request.server, host, demand, ends, False, request.preemptible, state.now, reservation)
    holder = holder._replace(arrival=request.arrival(reserved=reservation is not None))
    waiting = [each for each in state.waiting if each.server != request.server]
    earlier = [each._replace(spare=True) if each.server == request.server else each for each in state.holders]
    return replace(state, holders=[*earlier, holder], waiting=waiting)


def can_ever_fit(state: State, request: Request) -> bool:
    """Return whether the request would fit an empty host, once all hosts and devices are back in service."""
    return shortage(state, request.shape, request.host) is not Cause.NEVER


def shortage(state: State, shape: Shape, only: str | None = None) -> Cause | None:
    """Return ``NEVER`` or ``UNAVAILABLE`` if the shape would not fit even after all servers have ended."""

    def repaired(host: Host) -> Host:
        return replace(host, pools=tuple(pool._replace(withheld=0) for pool in host.pools))

    hosts = [host for host in state.hosts if host.name in shape.demands and only in (None, host.name)]
    if any(host.available and Calendar(host).has_room(shape.demands[host.name]) for host in hosts):
        return None
    fits = any(Calendar(repaired(host)).has_room(shape.demands[host.name]) for host in hosts)
    return Cause.UNAVAILABLE if fits else Cause.NEVER


def latest_end(state: State, server: str) -> datetime | None:
    """Return how far a server's time limit can be extended without breaking a promise or a reservation, or None for no bound."""
    table, bounds = with_promises(state).table, []
    for slot in (slot for slots in table.slots.values() for slot in slots):
        if server in (slot.heir, slot.early_user, slot.holder and slot.holder.server):
            table.unbook(slot)
    for holder in state.holders:
        if holder.server != server or holder.preemptible or holder.ends is None or holder.host not in table.hosts:
            continue
        release = table.firm(holder.host).latest_release(server)
        if (slots := table.slots.get(str(holder.reservation))) and release >= slots[0].end:
            bounds.append(_last_reserved_end(state, server))
        elif release < inf:
            bounds.append(max(state.now + timedelta(seconds=release - table.turnover), holder.ends))
    return min(bounds, default=None)


def _last_reserved_end(state: State, server: str) -> datetime:
    """Return the end of the last reservation that a member could carry on into, if it had no time limit."""
    holders = [each._replace(ends=None) if each.server == server else each for each in state.holders]
    slots = (slot for slots in Timetable(replace(state, holders=holders)).slots.values() for slot in slots)
    ends = (slot.reservation.end for slot in slots if server in (slot.heir, slot.holder and slot.holder.server))
    return max(ends, default=state.now)


def with_promises(state: State) -> Planner:
    """Plan the regular requests, so that a reservation or a longer time limit can be checked against their promises."""
    planner = Planner(state)
    planner.run((each for each in state.waiting if not each.preemptible), every_kind=True)
    return planner


def _wait_cause(state: State, request: Request, obstacles: dict[str, Cause | None]) -> Cause:
    for cause in Cause.QUEUED, Cause.RESERVED:
        if cause in obstacles.values():
            return cause
    return shortage(state, request.shape, request.host) or Cause.BUSY


def _expected_start(planner: Planner, request: Request) -> datetime | None:
    """Return when the server will run by its promise, or in the project's next reserved slot if that is sooner."""
    promise = planner.promises.get(request.server)
    start = promise.start + request.delay_on(promise.host) if promise else inf
    if promise is None or promise.start > planner.soon:
        start = planner.take_later_slot(request, start)
    return planner.table.time(start) if start < UNDATED else None
