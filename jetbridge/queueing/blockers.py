"""Finds what keeps others waiting and needs a person to end it: servers without a time limit, and unused reservations.

This decides nothing. The package's docstring defines the terms.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterator, Sequence
from math import inf
from typing import NamedTuple

from jetbridge.model.device_category import Category
from jetbridge.queueing.decisions import Cause, Turn
from jetbridge.queueing.planner import Planner
from jetbridge.queueing.slots import may_use
from jetbridge.queueing.state import Demand, Request
from jetbridge.queueing.timetable import Slot, Timetable


class UnusedPlace(NamedTuple):
    """A slot of ``demand``, of which no server of the reservation has this many ``devices``.

    ``counted_devices`` are those among them that are of ``category``.
    """

    reservation: str
    host: str
    demand: Demand
    devices: int
    category: Category
    counted_devices: int


def unused_places(table: Timetable) -> Iterator[UnusedPlace]:
    """Yield the slots that could be used now and are not. Pass a table that no plan has changed."""
    for slot in table.all_slots():
        reservation = slot.reservation
        demand = reservation.shape.demands.get(slot.host)
        is_ready = table.seconds(reservation.start) + reservation.delay <= 0
        if demand is None or not is_ready or slot.missing or slot.apart or slot.early_user:
            continue
        if slot.host not in table.hosts:
            continue
        host, category = table.hosts[slot.host], reservation.shape.category
        unused = Counter(host.counted(demand)) - Counter(host.counted(slot.holder.demand) if slot.holder else ())
        if unused:
            yield UnusedPlace(reservation.id, slot.host, demand, unused.total(), category, unused[category])


def reservations_in_the_way(planner: Planner, request: Request, unused: Sequence[UnusedPlace]) -> tuple[str, ...]:
    """Return the reservations whose unused devices the request waits for. A preemptible one may borrow them."""
    if not unused or request.preemptible or not _keeps_waiting(planner, request):
        return ()
    found = set()
    for place in unused:
        if place.host in planner.held_back[request.server]:
            cards = planner.table.firm(place.host).cards
            if cards.compete(place.demand, _lacking(planner, request, place.host)):
                found.add(place.reservation)
    return tuple(sorted(found))


def unusable_reservation(planner: Planner, request: Request, turn: Turn | None) -> str | None:
    """Return a reservation of the request's project that it waits behind, because it is for another flavor or server."""
    if request.flavor is None or request.preemptible or (turn is not None and turn.place.reservation):
        return None
    start = planner.table.seconds(turn.start) if turn else inf
    for slot in planner.table.all_slots():
        is_own_and_unused = slot.reservation.project == request.project and slot.holder is None
        if is_own_and_unused and slot.start < start and _is_in_the_way(planner, request, slot):
            return slot.reservation.id
    return None


def _is_in_the_way(planner: Planner, request: Request, slot: Slot) -> bool:
    obstacles, reserved = planner.held_back.get(request.server, {}), slot.reservation.shape.demands.get(slot.host)
    if reserved is None or slot.host not in obstacles or may_use(request, slot):
        return False
    wanted = request.shape.demands[slot.host]
    if not wanted.needs:
        return obstacles[slot.host] is Cause.RESERVED
    return planner.table.firm(slot.host).cards.compete(reserved, wanted)


def wanted_holders(planner: Planner, ordered: Sequence[Request]) -> dict[str, str]:
    """Return the servers without an end whose devices another person waits for, each with one such request."""
    last_of_kind: dict[Hashable, Request] = {}
    for request in ordered:
        if _keeps_waiting(planner, request):
            last_of_kind[request.shape, request.host, request.user] = request
    endless = [
        (holder, holder.owner[1])
        for holder in planner.state.holders
        if holder.owner and not (holder.preemptible or holder.arrival) and planner.table.free_at(holder) == inf
    ]
    found = {}
    for holder, user in endless:
        for request in reversed(last_of_kind.values()):
            if request.user == user or holder.host not in planner.held_back[request.server]:
                continue
            if planner.table.firm(holder.host).cards.compete(holder.demand, _lacking(planner, request, holder.host)):
                found[holder.server] = request.server
                break
    return found


def _keeps_waiting(planner: Planner, request: Request) -> bool:
    """Return whether the request waits for more than a hand-over."""
    promise = planner.promises.get(request.server)
    return request.server in planner.held_back and (promise is None or promise.start > planner.soon)


def _lacking(planner: Planner, request: Request, host: str) -> Demand:
    """Return the devices that the request waits for on the host. It may lack only something else, such as disk space."""
    needs = request.shape.demands[host].needs
    if planner.held_back[request.server][host] is not Cause.BUSY:  # the free ones are promised to others
        return Demand(needs)
    calendar = planner.calendar(request, host)
    return Demand(tuple(need for need in needs if not calendar.has_room(Demand((need,)))))
