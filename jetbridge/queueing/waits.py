"""Says for each waiting request why it waits and when it is expected to start. This decides nothing.

The package's docstring defines the terms.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Sequence
from dataclasses import replace

from jetbridge.queueing import groups
from jetbridge.queueing.blockers import reservations_in_the_way, unusable_reservation, unused_places
from jetbridge.queueing.borrowing import Lender
from jetbridge.queueing.calendar import Calendar
from jetbridge.queueing.decisions import Cause, Turn, Wait
from jetbridge.queueing.durations import Offers
from jetbridge.queueing.entries import UNDATED
from jetbridge.queueing.fair_share import in_order
from jetbridge.queueing.outlook import MAX_TURNS, Outlook, outlook
from jetbridge.queueing.planner import Obstacles, Planner, Promise
from jetbridge.queueing.state import Demand, Host, Request, Shape, State

_Finding = tuple[Cause, str | None]
"""A cause, and the scheduler's text for ``Cause.UNFIT``."""


def list_waits(state: State, only: str | None = None) -> dict[str, Wait]:
    """Take the causes from the present plan, and the starts from the outlook."""
    offers = Offers()
    planner = Planner(state, offers.note)
    unused = list(unused_places(planner.table))
    ordered = planner.run(state.waiting)
    in_the_way = _servers_in_the_way(planner, ordered)
    future = outlook(state, only)
    causes = _Causes(planner, future.last)
    waits = {}
    for position, request in enumerate(_in_order_of_starts(planner, ordered, future), 1):
        if only not in (None, server := request.server):
            continue
        turn = future.turns.get(server)
        expected, place = (turn.start, turn.place) if turn else (None, None)
        promise = planner.starts.get(server) or planner.promises.get(server) or place
        host = promise.host if promise else None
        if server in planner.starts or expected == state.now:
            waits[server] = Wait(position, Cause.QUEUED, expected, host, place=place)
            continue
        cause, reason = causes.of(request, turn, is_examined=position <= MAX_TURNS)
        blockers = in_the_way.get(server, ()), reservations_in_the_way(planner, request, unused)
        unusable = unusable_reservation(planner, request, turn)
        waits[server] = Wait(position, cause, expected, host, reason, *blockers, offers.of(server), place, unusable)
    for server in _would_borrow(planner, ordered) & waits.keys():
        waits[server] = waits[server]._replace(would_borrow=True)
    return waits


def _would_borrow(planner: Planner, ordered: Sequence[Request]) -> set[str]:
    """Return the requests that wait only because their jobs do not resume. This enters the plan's loans."""
    lender = Lender(planner)
    lender.lend(ordered)
    return {each.server for each in ordered if not each.resumes and lender.would_lend(each)}


def _in_order_of_starts(planner: Planner, ordered: Sequence[Request], future: Outlook) -> list[Request]:
    """Sort by the expected starts. One without a start stays ahead of those that start only after it has given up."""
    places = {each.server: place for place, each in enumerate(ordered)}
    promised = [ordered[places[server]] for server in planner.promises if server not in future.turns]
    listed: dict[str, Request] = {}
    for server, turn in future.turns.items():
        gone = _giving_up(promised, planner.table.seconds(turn.start))
        listed |= {each.server: each for each in gone if places[each.server] < places[server]}
        listed[server] = ordered[places[server]]
    others = [each for each in ordered if each.server not in listed]
    if future.last.now > planner.state.now:  # the known turns count against their owners
        others = groups.side_by_side(in_order(future.last, others), planner.groups.together)
    return [*listed.values(), *others]


def _giving_up(requests: Sequence[Request], seconds: float) -> list[Request]:
    return [each for each in requests if each.patience <= seconds]


class _Causes:
    """Finds why requests wait in a plan. Equal requests share the work. ``last`` is the state after all known turns."""

    def __init__(self, planner: Planner, last: State) -> None:
        self._planner, self._last = planner, Planner(last)
        self._last_turns: dict[Hashable, Promise | None] = {}
        self._known: dict[Hashable, _Finding] = {}

    def of(self, request: Request, turn: Turn | None, *, is_examined: bool) -> _Finding:
        planner, server = self._planner, request.server
        promise = planner.promises.get(server)
        if promise and promise.victims:
            return Cause.PREEMPTING, None
        if turn is not None and turn.after_idle:
            return Cause.IDLE, None
        if server in planner.staying:
            return Cause.STAYING, None
        if server in planner.groups.together:
            return Cause.APART, None
        cause, reason = self._of_kind(request, promise, may_be_unfit=is_examined and not (turn or promise))
        return (self._kept(server, turn) if cause is Cause.KEPT else cause), reason

    def _kept(self, server: str, turn: Turn | None) -> Cause:
        """A kept host does not matter to a request that has a turn elsewhere."""
        obstacles = self._planner.held_back.get(server, {})
        return Cause.KEPT if turn is None or obstacles.get(turn.place.host) is Cause.KEPT else Cause.QUEUED

    def _of_kind(self, request: Request, promise: Promise | None, *, may_be_unfit: bool) -> _Finding:
        kind = request.shape, request.host, request.preemptible
        if (key := (kind, request.length, may_be_unfit)) in self._known:
            return self._known[key]
        planner = self._planner
        # Only a request with a reserved slot has met no obstacles in the pass.
        obstacles = planner.held_back.get(request.server) or planner.obstacles(request)
        cause, reason = wait_cause(planner.state, request, obstacles), None
        if cause is Cause.BUSY and may_be_unfit:
            if kind not in self._last_turns:
                self._last_turns[kind] = self._last.first_turn(request)
            promise = self._last_turns[kind]
            reason = None if promise else _refusal(self._last, request)
        if reason:
            cause = Cause.UNFIT
        elif cause is Cause.BUSY and _is_crowded_out(planner, request, promise):
            cause = Cause.CROWDED
        self._known[key] = cause, reason
        return cause, reason


def wait_cause(state: State, request: Request, obstacles: Obstacles) -> Cause:
    """Sum up the hosts' obstacles. A promise is named first, because without it the request would start."""
    for cause in Cause.QUEUED, Cause.KEPT, Cause.RESERVED:
        if cause in obstacles.values():
            return cause
    return shortage(state, request.shape, request.host) or Cause.BUSY


def shortage(state: State, shape: Shape, only: str | None = None) -> Cause | None:
    """Return ``NEVER`` or ``UNAVAILABLE`` if the shape would not fit even after all servers have ended."""

    def fits_if_empty(host: Host) -> bool:
        return Calendar(host).has_room(shape.demands[host.name])

    def repaired(host: Host) -> Host:
        return replace(host, pools=tuple(pool._replace(withheld=0) for pool in host.pools))

    hosts = [host for host in state.hosts if host.name in shape.demands and only in (None, host.name)]
    if any(host.available and fits_if_empty(host) for host in hosts):
        return None
    return Cause.UNAVAILABLE if any(fits_if_empty(repaired(host)) for host in hosts) else Cause.NEVER


def _is_crowded_out(planner: Planner, request: Request, promise: Promise | None) -> bool:
    """Return whether a host has the request's devices free, but too little memory or too few CPUs."""
    for host in planner.hosts(request):
        calendar, demand = planner.calendar(request, host), request.shape.demands[host]
        lacks_a_node = promise is not None and promise.crowded and promise.host == host
        if calendar.has_room(Demand(demand.needs)) and (lacks_a_node or not calendar.has_room(demand)):
            return True
    return False


def _refusal(planner: Planner, request: Request) -> str | None:
    """Return the scheduler's commonest reason for refusing a request that got no promise."""
    reasons = Counter[str]()
    for host in planner.hosts(request):
        calendar = planner.calendar(request, host)
        # What would still refuse it after the servers with its devices have ended says more than what does now.
        reason = calendar.refusal(planner.booking(request, host, UNDATED))
        reason = reason or calendar.refusal(planner.booking(request, host, 0))
        if reason:
            reasons[reason] += 1
    return max(reasons, key=reasons.__getitem__, default=None)


def _servers_in_the_way(planner: Planner, ordered: Sequence[Request]) -> dict[str, tuple[str, ...]]:
    """Return each host's first request for whose undated promise free devices stay idle, with the servers it waits for.

    They stay idle if the promise is collecting them, or if it keeps the memory that a request for them needs.
    """
    held_back_on = {
        host
        for request in ordered
        for host, cause in planner.held_back.get(request.server, {}).items()
        if cause is Cause.KEPT and request.shape.demands[host].needs
    }
    found: dict[str, tuple[str, ...]] = {}
    for host in {promise.host for promise in planner.promises.values() if promise.start >= UNDATED}:
        calendar = planner.table.firm(host)
        for booking, headroom in calendar.undated_with_headroom():
            keeps_devices = any(calendar.unheld(need.pools) > headroom[need.pools] for need in booking.demand.needs)
            if booking.arrival is None or not (keeps_devices or host in held_back_on):
                continue
            if servers := calendar.endless_rivals(booking):
                found[str(booking.arrival.server)] = servers
                break
    return found
