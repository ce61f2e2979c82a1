"""Decides when waiting requests start, and where other requests may start without delaying them.

The package's docstring defines the terms.
"""

from __future__ import annotations

from collections.abc import Hashable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from math import inf

from jetbridge.queueing.calendar import UNDATED, Calendar
from jetbridge.queueing.decisions import Admission, Cause, Plan, Wait
from jetbridge.queueing.planner import Planner
from jetbridge.queueing.resources import cards_of, required
from jetbridge.queueing.state import Holder, Host, Request, Shape, State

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
    planner = Planner(state)
    ordered = planner.run(state.waiting)
    causes: dict[Hashable, Cause] = {}
    waits = {}
    for position, request in enumerate(ordered, 1):
        if request.server in planner.starts:
            waits[request.server] = Wait(position, Cause.QUEUED, state.now)
            continue
        if request.server not in planner.promises and position <= MAX_FORECAST:
            planner.promise(request, planner.length(request))
        promise = planner.promises.get(request.server)
        if (kind := (request.shape, request.host, request.preemptible, request.seconds)) not in causes:
            causes[kind] = _wait_cause(state, request, planner.obstacles(request, planner.length(request)))
        cause = Cause.PREEMPTING if promise and promise.victims else causes[kind]
        waits[request.server] = Wait(
            position, cause, _expected_start(planner, request, promise.start if promise else inf)
        )
    return waits


def admit(state: State, request: Request) -> Admission:
    """Decide where a request that does not wait may start now. It comes after every waiting request.

    What its server already holds counts as free, as in a resize.
    """
    own = [each for each in state.holders if each.server == request.server]
    if any(each.reservation for each in own):  # its reservation slot moves to the new host
        state = replace(state, holders=[each for each in state.holders if each not in own])
    planner = Planner(state)
    table = planner.table
    table.preemption |= request.preemptible
    ahead = (
        each for each in state.waiting if each.server != request.server and each.preemptible <= request.preemptible
    )
    planner.run(ahead, every_kind=True)
    for holder in own:
        if holder.host in table.hosts:
            table.vacate(holder.host, (holder.server,), 0)
    if (slots := planner.slots_for(request)) and not (slot := slots[0]).start:
        with planner.released(slot):
            length = planner.length(request, slot)
            if hosts := planner.hosts_for(request, length, slot):
                return Admission(frozenset(hosts), slot.reservation.id)
            if (promise := planner.soonest(request, length, slot)) and promise.victims:
                return Admission(frozenset(), None, Cause.PREEMPTING, table.time(promise.start))
    length = planner.length(request)
    obstacles = planner.obstacles(request, length)
    refused = _promised_hosts(planner, request, obstacles)
    obstacles |= {host: cause for host, cause in refused.items() if obstacles[host] is None}
    if hosts := [host for host, cause in obstacles.items() if cause is None]:
        return Admission(frozenset(hosts), refused=refused)
    promise = planner.soonest(request, length)
    cause = Cause.PREEMPTING if promise and promise.victims else _wait_cause(state, request, obstacles)
    return Admission(
        frozenset(), None, cause, _expected_start(planner, request, promise.start if promise else inf), refused
    )


def _promised_hosts(planner: Planner, request: Request, obstacles: Mapping[str, Cause | None]) -> dict[str, Cause]:
    """Return the hosts on which a request that does not wait would take promised resources.

    That includes busy hosts, where the scheduler may find room by overcommitting memory or by waiting for a delete.
    """
    refused = {}
    own_slot = any(slot.start <= planner.table.turnover for slot in planner.slots_for(request))
    for host, cause in obstacles.items():
        calendar, demand = planner.calendar(request, host), request.shape.demands[host]
        if cause is Cause.BUSY:
            calendar = calendar.with_leaving({holder.server for holder, _ in calendar.holds if holder.leaving}, 0)
            if own_slot and calendar.has_room(demand):
                continue
            booking = calendar.conflict(demand, 0, planner.length(request))
            cause = booking.cause if booking else None
        # A promise without a start time may become due at any moment, so even a short request could delay it.
        if cause is None and calendar.conflict(demand, UNDATED, inf):
            cause = Cause.QUEUED
        if cause is not None:
            refused[host] = cause
    return refused


def with_started(state: State, request: Request, host: str, reservation: str | None = None) -> State:
    """Return the state after the request has been admitted to a host."""
    ends = None if request.seconds is None else state.now + timedelta(seconds=request.seconds)
    demand = request.shape.demands[host]
    holder = Holder(request.server, host, demand, ends, False, request.preemptible, state.now, reservation)
    waiting = [each for each in state.waiting if each.server != request.server]
    return replace(state, holders=[*state.holders, holder], waiting=waiting)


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
    planner = Planner(state)
    planner.run((each for each in state.waiting if not each.preemptible), every_kind=True)
    table, bounds = planner.table, []
    for holder in state.holders:
        if holder.server != server or holder.preemptible or holder.ends is None or holder.host not in table.hosts:
            continue
        if holder.reservation in table.slots:
            return table.slots[holder.reservation][0].reservation.end
        calendar, free_at = table.firm(holder.host), table.free_at(holder)
        longer = Calendar(
            calendar.host, [hold._replace(until=inf) if hold.holder is holder else hold for hold in calendar.holds]
        )
        for booking in calendar.bookings:
            longer.book(booking)
        for booking in calendar.bookings:
            start = max(booking.start, free_at)
            if start < min(booking.end, UNDATED) and any(
                longer.min_free(resource, start, booking.end) < min(calendar.min_free(resource, start, booking.end), 0)
                for resource in required(booking.demand)
            ):
                bounds.append(max(state.now + timedelta(seconds=start - table.turnover), holder.ends))
    return min(bounds, default=None)


def _wait_cause(state: State, request: Request, obstacles: dict[str, Cause | None]) -> Cause:
    for cause in Cause.QUEUED, Cause.RESERVED:
        if cause in obstacles.values():
            return cause
    return shortage(state, request.shape, request.host) or Cause.BUSY


def _expected_start(planner: Planner, request: Request, start: float) -> datetime | None:
    """Return the promised start, or that of the project's next reserved slot if it is sooner."""
    if request.server not in planner.promises or start > planner.table.turnover + 1:
        start = planner.take_later_slot(request, start)
    return planner.table.time(start) if start < UNDATED else None
