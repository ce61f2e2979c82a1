"""The slots that one plan has yet to give to a request. The package's docstring defines the terms."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from jetbridge.queueing.entries import Booking
from jetbridge.queueing.state import Request
from jetbridge.queueing.timetable import Slot, Timetable


class OpenSlots:
    """A slot that a running server is in stays open, because that server may move within it."""

    def __init__(self, table: Timetable) -> None:
        self._table = table
        self._open = list(table.all_slots())
        self._next_turns: dict[Slot, float] = {}
        self._made_for: dict[str, list[Slot]] = {}  # by server
        for slot in self._open:
            if slot.reservation.server is not None:
                self._made_for.setdefault(slot.reservation.server, []).append(slot)

    def usable_by(self, request: Request) -> list[Slot]:
        """Return the slots that the request may use, soonest first. A server that moves has only the one that it is in."""
        if not self._open:
            return []
        if current := [slot for slot in self._open if is_in(request, slot)]:
            return [min(current, key=lambda slot: slot.end)]
        wanted_host = request.host or request.home

        def preference(slot: Slot) -> tuple[float, bool, bool, bool, bool]:
            is_shared = slot.reservation.server is None
            is_elsewhere = wanted_host not in (None, slot.host)
            return slot.start, slot.missing, is_shared, slot.heir is not None, is_elsewhere

        return sorted((slot for slot in self._open if may_use(request, slot)), key=preference)

    def has_usable_by(self, time: float) -> bool:
        """Return whether any request could use a slot by this time."""
        return any(slot.start <= time or slot.holder is not None for slot in self._open)

    def take(self, slot: Slot) -> None:
        self._open.remove(slot)

    def later_turns(self, request: Request, latest: float) -> list[tuple[Slot, float]]:
        """Return the slots that the request could have by this time, each with its next turn, soonest first."""
        usable = [slot for slot in self._table.all_slots() if may_use(request, slot) and not slot.missing]
        if any(is_in(request, slot) for slot in usable):
            return []
        turns = [(slot, self._next_turns.get(slot, slot.start)) for slot in usable]
        in_time = [(slot, start) for slot, start in turns if start <= latest and start < slot.end]
        return sorted(in_time, key=lambda turn: (turn[1], turn[0].reservation.server is None))

    def give_turn(self, slot: Slot, until: float) -> None:
        """Record that a waiting request will use the slot until this time."""
        self._next_turns[slot] = until

    def has_own(self, request: Request) -> bool:
        """Return whether a reservation was made for this very server."""
        return request.server in self._made_for

    def own_later_places(self, request: Request) -> list[Booking]:
        """Return the future places of this very server. It may start in one early, and then fills it."""
        return [
            booking
            for slot in self._made_for.get(request.server, ())
            if slot.start > 0 and slot.holder is None and slot.reservation.flavor == request.flavor
            for _, booking in slot.bookings
        ]

    @contextmanager
    def released(self, request: Request, slot: Slot) -> Iterator[None]:
        """Remove the slot's bookings during the block, so that the reservation's owner can use its resources.

        Slots that have no host are removed too, because they must not block one that has a host.
        """
        unbooked = [each for each in self._open if each is not slot and (each.missing or each.heir == request.server)]
        unbooked.append(slot)
        for each in unbooked:
            self._table.unbook(each)
        yield
        for each in unbooked:
            self._table.book(each)


def is_in(request: Request, slot: Slot) -> bool:
    """Return whether the request's server runs in the slot."""
    return slot.holder is not None and slot.holder.server == request.server


def usable_from(request: Request, slot: Slot) -> float:
    return 0 if is_in(request, slot) else slot.start


def may_use(request: Request, slot: Slot) -> bool:
    reservation = slot.reservation
    if request.preemptible or request.flavor is None or reservation.project != request.project:
        return False
    if reservation.server not in (None, request.server):
        return False
    return reservation.flavor == request.flavor or reservation.id == request.reservation
