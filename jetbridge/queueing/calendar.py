"""The free resources of one host over time.

Running servers (holds) and planned ones (bookings) are subtracted from the host's capacity. Times are seconds from now,
and an interval excludes its end. The package's docstring defines the terms.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections import Counter
from collections.abc import Collection, Iterable, Iterator
from math import inf
from typing import NamedTuple

from jetbridge.queueing.decisions import Cause
from jetbridge.queueing.resources import Resource, cards_of, required
from jetbridge.queueing.state import Demand, Holder, Host, Need

UNDATED = 1e15
"""The start of a promise that depends on servers without a time limit. It is later than every known end."""


class Hold(NamedTuple):
    """A running server, and the time at which its resources are free again."""

    holder: Holder
    until: float


class Booking(NamedTuple):
    """Resources that are promised to a waiting request, or reserved for one server."""

    demand: Demand
    start: float
    end: float
    cause: Cause


class _StepFunction:
    """A step function of time: ``values[i]`` applies from ``times[i]`` until the next time."""

    def __init__(self, times: list[float], values: list[int]) -> None:
        self.times, self.values = times, values

    def min_free(self, start: float, end: float) -> int:
        first = bisect_right(self.times, start) - 1
        return min(self.values[first : max(bisect_left(self.times, end), first + 1)])

    def add(self, amount: int, start: float, end: float) -> None:
        if amount:
            for index in range(self._split(start), len(self.times) if end == inf else self._split(end)):
                self.values[index] += amount

    def _split(self, time: float) -> int:
        index = bisect_left(self.times, time)
        if index == len(self.times) or self.times[index] != time:
            self.times.insert(index, time)
            self.values.insert(index, self.values[index - 1])
        return index


class Calendar:
    """Checks whether a server fits on a host without delaying any booking."""

    def __init__(self, host: Host, holds: Iterable[Hold] = (), bookings: Iterable[Booking] = ()) -> None:
        self.host, self.cards = host, cards_of(host.pools)
        self.holds = sorted(holds, key=lambda hold: hold.until)
        self.bookings = list(bookings)
        self._steps: dict[Resource, _StepFunction] = {}
        self._unheld: dict[Resource, int] = {}

    def book(self, booking: Booking) -> None:
        self.bookings.append(booking)
        for resource, steps in self._steps.items():
            steps.add(-self.cards.taken(booking.demand, resource), booking.start, booking.end)

    def cancel(self, booking: Booking) -> None:
        self.bookings.remove(booking)
        for resource, steps in self._steps.items():
            steps.add(self.cards.taken(booking.demand, resource), booking.start, booking.end)

    def with_hold(self, hold: Hold) -> Calendar:
        return Calendar(self.host, [*self.holds, hold], self.bookings)

    def with_leaving(self, servers: Collection[str], time: float) -> Calendar:
        """Return a copy in which the resources of these servers are free at ``time``."""
        holds = (Hold(holder, min(until, time) if holder.server in servers else until) for holder, until in self.holds)
        return Calendar(self.host, (hold for hold in holds if hold.until), self.bookings)

    def has_room(self, demand: Demand) -> bool:
        """Return whether the running servers leave enough for the demand now. Bookings are ignored."""
        return all(self.unheld(resource) >= amount for resource, amount in required(demand).items())

    def unheld(self, resource: Resource) -> int:
        """Return the amount that no running server holds now. Bookings are ignored."""
        if resource not in self._unheld:
            self._free_over_time(resource)
        return self._unheld[resource]

    def min_free(self, resource: Resource, start: float, end: float) -> int:
        """Return the lowest free amount during the interval, after subtracting holds and bookings."""
        return self._free_over_time(resource).min_free(start, end)

    def conflict(self, demand: Demand, start: float, end: float) -> Booking | None:
        """Return a booking that would lack resources if ``demand`` were taken during the interval, or None."""
        for booking in self.bookings:
            if booking.start < end and start < booking.end:
                for resource, amount in required(booking.demand).items():
                    if taken := self.cards.taken(demand, resource):
                        left = self.min_free(resource, max(start, booking.start), min(end, booking.end))
                        # ``left`` already excludes the booking's worst-case use, so add that back.
                        if left + self.cards.taken(booking.demand, resource) - taken < amount:
                            return booking
        return None

    def obstacle(self, demand: Demand, end: float) -> Cause | None:
        """Return why a server cannot claim now and stay until ``end``, or None if it can."""
        if not self.has_room(demand):
            return Cause.BUSY
        booking = self.conflict(demand, 0, end) and self.conflict(self.narrowed(demand), 0, end)
        return booking.cause if booking else None

    def fits(self, demand: Demand, start: float, end: float) -> bool:
        """Return whether a server could claim at any time of the interval, and stay until its end."""
        for resource, amount in required(demand).items():
            if self.min_free(resource, start, end) < amount:
                return False
        return self.conflict(demand, start, end) is None

    def ends(self) -> Iterator[float]:
        """Yield the known times at which resources become free."""
        yield from (hold.until for hold in self.holds if hold.until < UNDATED)
        yield from (booking.end for booking in self.bookings if booking.end < UNDATED)

    def spare(self, demand: Demand, time: float) -> int:
        """Count the matching devices that would stay free if the demand were served. A shortage is negative."""
        return sum(self.min_free(need.pools, time, time) - need.count for need in demand.needs)

    def narrowed(self, demand: Demand) -> Demand:
        """Return the demand without the pools that running servers occupy and are not about to release."""
        held = self._held(hold for hold in self.holds if not hold.holder.leaving)
        card_of, free = self.cards.card_of, self.cards.free

        def open_pools(pools: frozenset[str]) -> frozenset[str]:
            return frozenset(name for name in pools if name in card_of and free(card_of[name], frozenset([name]), held))

        return demand._replace(needs=tuple(Need(count, open_pools(pools) or pools) for count, pools in demand.needs))

    @staticmethod
    def _held(holds: Iterable[Hold]) -> Counter[str]:
        held: Counter[str] = Counter()
        for holder, _ in holds:
            for count, pools in holder.demand.needs:
                if len(pools) == 1:
                    held[next(iter(pools))] += count
        return held

    def _free_over_time(self, resource: Resource) -> _StepFunction:
        steps = self._steps.get(resource)
        if steps is None:
            steps = self._steps[resource] = (
                self._free_amount(resource) if isinstance(resource, str) else self._free_devices(resource)
            )
            self._unheld[resource] = steps.values[0]
            for booking in self.bookings:
                steps.add(-self.cards.taken(booking.demand, resource), booking.start, booking.end)
        return steps

    def _free_amount(self, name: str) -> _StepFunction:
        gains = [self.cards.taken(hold.holder.demand, name) for hold in self.holds]
        return self._steps_from_gains(self.host.amounts.get(name, 0), gains)

    def _free_devices(self, pools: frozenset[str]) -> _StepFunction:
        """Return the free devices of the pools over time.

        The holders are added to an empty host, the last to leave first. The devices that each one removes are then
        exactly those that become free when it ends.
        """
        cards = self.cards
        free = {card: cards.free(card, pools, {}) for card in cards.cards(pools)}
        total, gains = sum(free.values()), []
        held: Counter[str] = Counter()
        for holder, _ in reversed(self.holds):
            gain = 0
            for count, names in holder.demand.needs:
                if len(names) > 1:
                    gain += cards.taken(self.narrowed(Demand((Need(count, names),))), pools)
                elif (card := cards.card_of.get(name := next(iter(names), ""))) in free and card is not None:
                    held[name] += count
                    before, free[card] = free[card], cards.free(card, pools, held)
                    gain += before - free[card]
            gains.append(gain)
        return self._steps_from_gains(total, gains[::-1])

    def _steps_from_gains(self, total: int, gains: list[int]) -> _StepFunction:
        """Return a step function that rises by each hold's gain at its end, up to ``total``."""
        times, values = [0.0], [total - sum(gains)]
        for (_, until), gain in zip(self.holds, gains, strict=True):
            if until == times[-1]:
                values[-1] += gain
            elif gain and until < inf:
                times.append(until)
                values.append(values[-1] + gain)
        return _StepFunction(times, values)
