"""Asks the real scheduler about a host's calendar: servers end and arrive in order, and each arrival is placed.

This is how NUMA nodes, disks, drives and server groups count. Times are seconds from now.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterable, Sequence
from datetime import datetime
from math import inf
from typing import NamedTuple

from jetbridge.queueing.decisions import Cause
from jetbridge.queueing.entries import UNDATED, Booking, Hold
from jetbridge.queueing.resources import Cards
from jetbridge.queueing.state import Arrival, Demand, Holder, Occupancy

_YIELDS = 1e-9
"""The end of a preemptible server in a calendar that does not count it."""
_YIELDS_AT_ONCE = _YIELDS / 2
"""The same while its disks are being copied: it has no devices yet, so no other server claims beside it."""


class _Guest(NamedTuple):
    until: float
    keeps_disk: bool
    demand: Demand
    started: datetime | None = None


class Replay:
    """One walk through a calendar. Call only one of its methods, once."""

    def __init__(self, occupancy: Occupancy, cards: Cards, holds: Sequence[Hold], yielding: Sequence[Holder]) -> None:
        self._occupancy, self._cards = occupancy, cards
        present = [*(Hold(each, _YIELDS_AT_ONCE if each.copying else _YIELDS) for each in yielding), *holds]
        self._guests = {
            holder.name: _Guest(until, holder.keeps_disk, holder.demand, holder.started)
            for holder, until in present
            if holder.arrival is None
        }
        self._end(0)
        self._unclaimed = [
            Booking(holder.demand, 0, until, Cause.RESERVED if holder.reservation else Cause.QUEUED, holder.arrival)
            for holder, until in present
            if holder.arrival is not None and until
        ]

    def refused(self, bookings: Iterable[Booking], new: Booking | None = None) -> list[tuple[Booking, str]]:
        """Return the bookings that the scheduler would refuse, in order of time, each with the reason."""
        claims_now = new is not None and new.start == 0 and new.cause is Cause.QUEUED
        overtaken = self._overtaken_by(new) if new is not None and claims_now else {}
        for each in self._unclaimed:
            if self._claim(each) is None and new is not None and each in overtaken:
                return [(new, overtaken[each])]
        newcomers: set[str] = set()
        if new is not None and claims_now:
            earlier = set(self._guests)
            if reason := self._claim(new):
                return [(new, reason)]
            newcomers = self._guests.keys() - earlier
        elif new is not None:
            bookings = [*bookings, new]
        found = []
        for booking in sorted(bookings, key=lambda each: each.start):
            self._end(max(booking.start, _YIELDS))
            if booking.start < UNDATED:
                reason = self._arrive(booking)
            else:
                reason = self._try_undated(booking) or self._delayed_by(newcomers, booking)
            if reason:
                found.append((booking, reason))
        return found

    def unkept(self, bookings: Iterable[Booking]) -> list[Booking]:
        """Return the servers that have yet to claim, and the bookings, that the scheduler would refuse."""
        unclaimed, self._unclaimed = self._unclaimed, []
        refused = [each for each in unclaimed if self._claim(each)]
        return refused + [booking for booking, _ in self.refused(bookings)]

    def has_devices(self, bookings: Iterable[Booking], arrival: Arrival) -> bool:
        """Return whether the arrival's devices are free after everything that has a date."""
        self._pass_dates(bookings)
        return self._occupancy.has_devices(arrival)

    def needs_releases(self, bookings: Iterable[Booking], undated: Booking) -> bool:
        """Return whether the servers without an end keep the booking out, and their disks and drives alone would not."""
        self._pass_dates(bookings)
        if _refusal(self._occupancy, undated) is None:
            return False
        return _refusal(self._occupancy.without(frozenset(self._guests), frozenset()), undated) is None

    def _pass_dates(self, bookings: Iterable[Booking]) -> None:
        self.refused(each for each in bookings if each.start < UNDATED)
        self._end(UNDATED)

    def _overtaken_by(self, new: Booking) -> dict[Booking, str]:
        """Return the servers that would be refused if ``new`` claimed before them. Claims come in any order."""
        before, found = (self._occupancy, dict(self._guests)), {}
        if self._unclaimed and self._claim(new) is None:
            found = {each: reason for each in self._unclaimed if (reason := self._claim(each))}
        self._occupancy, self._guests = before
        return found

    def _claim(self, booking: Booking) -> str | None:
        """Place a server that claims now: beside the preemptible servers if it can, which decides its NUMA nodes."""
        self._end(_YIELDS_AT_ONCE)
        before = self._occupancy, dict(self._guests)
        if self._arrive(booking) is None:
            return None
        self._occupancy, self._guests = before
        self._end(_YIELDS)
        return self._arrive(booking)

    def _arrive(self, booking: Booking) -> str | None:
        if (arrival := booking.arrival) is None:
            return None
        for _ in range(booking.servers):
            if isinstance(placed := self._occupancy.place(arrival), str):
                return placed
            self._occupancy, name = placed
            self._guests[name] = _Guest(booking.end, arrival.keeps_disk, booking.demand)
        return None

    def _try_undated(self, booking: Booking) -> str | None:
        if booking.arrival is None:
            return None
        return _refusal(self._without(self._rivals(booking)), booking)

    def _rivals(self, undated: Booking) -> list[str]:
        return [name for name, each in self._guests.items() if undated.counts_on(each.demand, self._cards)]

    def _delayed_by(self, newcomers: set[str], booking: Booking) -> str | None:
        """Return the reason if an undated booking would have to wait for more servers because of the newcomers.

        The headroom knows only a host's totals, so small servers could keep refilling a NUMA node. Asking the scheduler
        about every order of ends would cost too much, so we try one: oldest first. No start then adds to the servers
        that the request waits for in that order, and so it cannot starve.
        """
        rivals = self._rivals(booking)
        staying = [name for name in rivals if name in newcomers]
        if not staying:
            return None

        def start_time(name: str) -> float:
            started = self._guests[name].started
            return inf if started is None else started.timestamp()

        oldest_first = sorted((name for name in rivals if name not in newcomers), key=start_time)

        def are_enough(ends: int) -> bool:
            return _refusal(self._without([*oldest_first[:ends], *staying]), booking) is None

        fewest = bisect_left(range(len(oldest_first)), True, key=are_enough)
        return _refusal(self._without(oldest_first[:fewest]), booking)

    def _end(self, time: float) -> None:
        if ended := [name for name, each in self._guests.items() if each.until <= time]:
            self._occupancy = self._without(ended)
            for name in ended:
                del self._guests[name]

    def _without(self, names: Sequence[str]) -> Occupancy:
        released = frozenset(name for name in names if self._guests[name].keeps_disk)
        return self._occupancy.without(released, frozenset(names) - released)


def _refusal(occupancy: Occupancy, booking: Booking) -> str | None:
    """Return the scheduler's reason for refusing one of the booking's servers."""
    if booking.arrival is None:
        return None
    for _ in range(booking.servers):
        if isinstance(placed := occupancy.place(booking.arrival), str):
            return placed
        occupancy = placed[0]
    return None


def latest_first(bookings: Iterable[Booking]) -> list[tuple[Booking, Booking]]:
    """Return the slots that overlap one of another kind, in reverse order. Each is paired: (postponed, as booked)."""
    slots = [(each, each.arrival.kind) for each in bookings if each.cause is Cause.RESERVED and each.arrival]
    slots.sort(key=lambda pair: pair[0].start)
    found = []
    for slot, kind in reversed(slots):
        rivals = [
            other for other, its_kind in slots if its_kind != kind and other.start < slot.end and slot.start < other.end
        ]
        if rivals:
            found.append((slot._replace(start=max(each.start for each in (slot, *rivals))), slot))
    return found
