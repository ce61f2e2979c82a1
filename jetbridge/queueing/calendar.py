"""The free resources of one host over time.

Running servers (holds) and planned ones (bookings) are subtracted from the host's capacity. What passes these counts
is then put to the real scheduler (``replay.py``). Times are seconds from now, and an interval excludes its end. The
package's docstring defines the terms.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping
from copy import copy
from dataclasses import replace
from functools import lru_cache
from math import inf
from operator import add

from jetbridge.queueing.decisions import Cause
from jetbridge.queueing.entries import UNDATED, Booking, Hold
from jetbridge.queueing.headroom import least_left
from jetbridge.queueing.replay import Replay, latest_first
from jetbridge.queueing.resources import Cards, Resource, cards_of
from jetbridge.queueing.state import Demand, Growth, Holder, Host, Need

MAX_AHEAD = 8
"""The headroom of an undated booking allows for this many earlier ones that run beside it."""


class _StepFunction:
    """A step function of time: ``values[i]`` applies from ``times[i]`` until the next time."""

    def __init__(self, times: list[float], values: list[int]) -> None:
        self.times, self.values = times, values

    def copy(self) -> _StepFunction:
        return _StepFunction(list(self.times), list(self.values))

    def at(self, time: float) -> int:
        return self.values[bisect_right(self.times, time) - 1]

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
    """Checks whether a server fits on a host without delaying any booking.

    ``yielding`` are preemptible servers. They count for nothing, but keep their disks and drives.
    """

    def __init__(
        self, host: Host, holds: Iterable[Hold] = (), bookings: Iterable[Booking] = (), yielding: Iterable[Holder] = ()
    ) -> None:
        self.host, self.cards = host, cards_of(host.pools)
        self.holds = sorted(holds, key=lambda hold: hold.until)
        self.bookings = list(bookings)
        self.yielding = tuple(yielding)
        self._steps: dict[Resource, _StepFunction] = {}
        self._narrowed: dict[Demand, Demand] = {}
        self._unheld: dict[Resource, int] = {}
        self._headroom: dict[tuple[Demand, tuple[Demand, ...]], Mapping[Resource, int]] = {}

    def book(self, booking: Booking) -> None:
        self.bookings.append(booking)
        for resource, steps in self._steps.items():
            steps.add(-self.cards.taken(booking.demand, resource), booking.start, booking.end)

    def cancel(self, booking: Booking) -> None:
        self.bookings.remove(booking)
        for resource, steps in self._steps.items():
            steps.add(self.cards.taken(booking.demand, resource), booking.start, booking.end)

    def copy(self) -> Calendar:
        """Return a calendar with bookings of its own. What follows from the holds is computed once for both."""
        twin = copy(self)
        twin.bookings = list(self.bookings)
        twin._steps = {resource: steps.copy() for resource, steps in self._steps.items()}
        return twin

    def with_hold(self, hold: Hold) -> Calendar:
        return Calendar(self.host, [*self.holds, hold], self.bookings, self.yielding)

    def with_yielding(self, holder: Holder) -> Calendar:
        return Calendar(self.host, self.holds, self.bookings, [*self.yielding, holder])

    def with_leaving(self, servers: Collection[str], time: float) -> Calendar:
        """Return a copy in which the resources of these servers are free at ``time``."""
        holds = (Hold(holder, min(until, time) if holder.server in servers else until) for holder, until in self.holds)
        return Calendar(self.host, holds, self.bookings, self.yielding)

    def with_staying(self, server: str, time: float) -> Calendar:
        """Return a copy in which the server keeps its resources until ``time``."""
        holds = (Hold(holder, max(until, time) if holder.server == server else until) for holder, until in self.holds)
        return Calendar(self.host, holds, self.bookings, self.yielding)

    def without_bookings(self, bookings: Collection[Booking]) -> Calendar:
        return Calendar(self.host, self.holds, (each for each in self.bookings if each not in bookings), self.yielding)

    def without_undated(self) -> Calendar:
        return Calendar(self.host, self.holds, (each for each in self.bookings if each.start < UNDATED), self.yielding)

    def without_stated_ends(self, after: float) -> Calendar:
        """Return the host as if the stated durations that end after this time were no limits."""
        if not self.has_stated_end(after):
            return self
        holds = (Hold(holder, inf if holder.stated and until > after else until) for holder, until in self.holds)
        return Calendar(self.host, holds, self.bookings, self.yielding)

    def has_stated_end(self, after: float) -> bool:
        return any(holder.stated and until > after for holder, until in self.holds)

    def with_growth(self, growth: Growth) -> Calendar:
        """Return a copy in which the scheduler sees the growth. The counts do not."""
        occupancy = self.host.occupancy
        host = self.host if occupancy is None else replace(self.host, occupancy=occupancy.with_growth(growth))
        return Calendar(host, self.holds, self.bookings, self.yielding)

    def has_room(self, demand: Demand) -> bool:
        """Return whether the running servers leave enough for the demand now. Bookings are ignored."""
        return all(self.unheld(resource) >= amount for resource, amount in self.cards.required(demand).items())

    def unheld(self, resource: Resource) -> int:
        """Return the amount that no running server holds now. Bookings are ignored."""
        if resource not in self._unheld:
            self._free_over_time(resource)
        return self._unheld[resource]

    def min_free(self, resource: Resource, start: float, end: float) -> int:
        """Return the lowest free amount during the interval, after subtracting holds and bookings.

        Undated bookings count only from ``UNDATED`` on. They wait for the holders, so they do not run beside all of them.
        """
        return self._free_over_time(resource).min_free(start, min(end, UNDATED))

    def missing_share(self, demand: Demand) -> float:
        """Return the largest part of the demand's memory or CPUs that is not free after all holds and bookings."""
        shares = (1 - self.min_free(name, UNDATED, inf) / amount for name, amount in demand.amounts if amount)
        return max([0, *shares])

    def conflict(self, demand: Demand, start: float, end: float) -> Booking | None:
        """Return a booking that could be delayed if ``demand`` were taken during the interval, or None."""
        for booking in self.bookings:
            if booking.start < min(end, UNDATED) and start < booking.end:
                for resource, amount in self.cards.required(booking.demand).items():
                    if taken := self.cards.taken(demand, resource):
                        left = self.min_free(resource, max(start, booking.start), min(end, booking.end))
                        # ``left`` already excludes the booking's worst-case use, so add that back.
                        if left + self.cards.taken(booking.demand, resource) - taken < amount:
                            return booking
        return self.undated_conflict(demand) if end > UNDATED else None

    def undated_conflict(self, demand: Demand) -> Booking | None:
        """Return an undated booking that could be delayed if ``demand`` were still taken at its turn, or None."""
        for booking, headroom in self.undated_with_headroom():
            if any(self.cards.taken(demand, resource) > left for resource, left in headroom.items()):
                return booking
        return None

    def undated_with_headroom(self) -> Iterator[tuple[Booking, Mapping[Resource, int]]]:
        """Yield the undated bookings in the order of the queue, each with what others may take of its resources."""
        dated = (each for each in self.bookings if each.start < UNDATED)
        endless = tuple(each.demand for each in dated if each.end == inf or each.open_ended)
        ahead: tuple[Demand, ...] = ()
        for booking in self.bookings:
            if booking.start >= UNDATED:
                yield booking, self.headroom(booking.demand, endless + ahead)
                ahead = (*ahead, booking.demand)[:MAX_AHEAD]

    def headroom(self, waiting: Demand, ahead: tuple[Demand, ...] = ()) -> Mapping[Resource, int]:
        """Return what others may take without delaying the demand, whichever servers and requests ``ahead`` end first."""
        if (key := (waiting, ahead)) not in self._headroom:
            running = [holder.demand for holder, until in self.holds if until and not holder.leaving]
            self._headroom[key] = least_left(self.host, waiting, running, ahead)
        return self._headroom[key]

    def obstacle(self, new: Booking) -> Cause | None:
        """Return why a server cannot claim now and stay until the booking's end, or None if it can."""
        demand = new.demand
        if not self.has_room(demand):
            return Cause.BUSY
        broken = self.conflict_now(new) or self.broken_by(new)
        if broken is None and new.open_ended:
            broken = self.undated_in_the_way(new._replace(demand=self.narrowed(demand)))
        return None if broken is None else Cause.BUSY if broken is new else broken.cause

    def conflict_now(self, new: Booking) -> Booking | None:
        """Like ``conflict``, for a server that claims now, and so cannot get the devices that others hold."""
        return self.conflict(new.demand, 0, new.end) and self.conflict(self.narrowed(new.demand), 0, new.end)

    def fits(self, new: Booking) -> bool:
        """Return whether a server could claim at any time of the booking, and stay until its end."""
        if not self.fits_counts(new) or self.broken_by(new) is not None:
            return False
        return not new.open_ended or self.undated_in_the_way(new) is None

    def undated_in_the_way(self, new: Booking) -> Booking | None:
        """Return an undated booking that could be delayed if the new one never ended."""
        undated = [each for each in self.bookings if each.start >= UNDATED]
        if not undated:
            return None
        if (counted := self.undated_conflict(new.demand)) is not None:
            return counted
        endless = new._replace(end=inf)
        broken = Calendar(self.host, self.holds, undated, self.yielding).broken_by(endless)
        return None if broken is endless else broken

    def fits_counts(self, new: Booking) -> bool:
        """Like ``fits``, without asking the scheduler."""
        for resource, amount in self.cards.required(new.demand).items():
            if self.min_free(resource, new.start, new.end) < amount:
                return False
        return self.conflict(new.demand, new.start, new.end) is None

    def broken_by(self, new: Booking) -> Booking | None:
        """Return ``new`` if the scheduler would refuse it, or a booking that the scheduler would refuse because of it."""
        if new.arrival is None or not (refused := self._refused(new)):
            return None
        return new if any(each is new for each, _ in refused) else _first_new(refused, self._refused())

    def refusal(self, new: Booking) -> str | None:
        """Return the scheduler's reason for refusing the booking."""
        # Undated bookings come last, and each is tried alone, so they change nothing for another booking.
        return next((reason for each, reason in self.without_undated()._refused(new) if each is new), None)

    def unkept(self) -> Counter[Booking]:
        """Return the promises that the scheduler would not keep, including those to servers that have yet to claim."""
        in_order = replay.unkept(self.bookings) if (replay := self._replay()) else ()
        return Counter([*in_order, *(each for each, _ in self._refused_in_reverse())])

    def keeps_all_bookings(self) -> bool:
        """Return whether the counts and the scheduler allow every dated booking, even if each takes its worst case."""
        for booking in self.bookings:
            resources = self.cards.required(booking.demand)
            if any(self.min_free(resource, booking.start, booking.end) < 0 for resource in resources):
                return False
        return not self._refused()

    def lacks_devices(self, new: Booking) -> bool:
        """Return whether an undated booking would find its devices taken, or in places where it cannot use them."""
        devices = self.cards.required(Demand(new.demand.needs))
        if any(self.min_free(resource, UNDATED, inf) < amount for resource, amount in devices.items()):
            return True
        replay = self._replay()
        return replay is not None and new.arrival is not None and not replay.has_devices(self.bookings, new.arrival)

    def lacks_room(self, new: Booking) -> bool:
        """Return whether an undated booking would find too little memory or too few CPUs, in total or on a NUMA node."""
        if self.missing_share(new.demand) > 0:
            return True
        replay = self._replay()
        return replay is not None and replay.needs_releases(self.bookings, new)

    def without_rivals(self, undated: Booking) -> Calendar:
        """Return the host once the time limits have passed, and the servers that the booking counts on have ended."""
        endless = (each for each in self.holds if each.until == inf)
        return Calendar(self.host, (each for each in endless if not undated.counts_on(each.holder.demand, self.cards)))

    def endless_rivals(self, undated: Booking) -> tuple[str, ...]:
        """Return the servers without an end that the booking counts on. Those that have most of its resources come first."""

        def held(holder: Holder) -> float:
            wanted = self.cards.required(undated.demand).items()
            return sum(self.cards.taken(holder.demand, resource) / amount for resource, amount in wanted)

        rivals = [each for each, until in self.holds if until == inf and undated.counts_on(each.demand, self.cards)]
        return tuple(dict.fromkeys(each.server for each in sorted(rivals, key=held, reverse=True)))

    def latest_release(self, server: str) -> float:
        """Return when the server must have freed its resources, so that no booking with a date is delayed."""
        free_at = min((until for holder, until in self.holds if holder.server == server), default=inf)
        longer, bounds = self.with_staying(server, inf), [inf]
        for booking in self.bookings:
            start = max(booking.start, free_at)
            if start < min(booking.end, UNDATED) and any(
                longer.min_free(resource, start, booking.end) < min(self.min_free(resource, start, booking.end), 0)
                for resource in self.cards.required(booking.demand)
            ):
                bounds.append(start)
        if (refused := longer._refused()) and (broken := _first_new(refused, self._refused())):
            bounds.append(max(broken.start, free_at) if broken.start < UNDATED else inf)
        return min(bounds)

    def ends(self) -> Iterator[float]:
        """Yield the known times at which resources become free."""
        yield from (hold.until for hold in self.holds if hold.until < UNDATED)
        yield from (booking.end for booking in self.bookings if booking.end < UNDATED)

    def openings(self, demand: Demand, after: float, before: float) -> Iterator[float]:
        """Yield ``after`` and the later ends, if the demand is free at that moment. Only then can a booking begin."""
        wanted = [(self._free_over_time(resource), amount) for resource, amount in self.cards.required(demand).items()]
        for time in sorted({after, *self.ends()}):
            if time >= before:
                return
            if time >= after and all(steps.at(time) >= amount for steps, amount in wanted):
                yield time

    def devices_left(self, demand: Demand, time: float) -> int:
        """Count the matching devices that would stay free if the demand were served. A shortage is negative."""
        return sum(self.min_free(need.pools, time, time) - need.count for need in demand.needs)

    def narrowed(self, demand: Demand) -> Demand:
        """Return the demand without the pools that running servers occupy and are not about to release."""
        if demand not in self._narrowed:
            self._narrowed[demand] = self._without_held_pools(demand)
        return self._narrowed[demand]

    def _without_held_pools(self, demand: Demand) -> Demand:
        held = self._held(hold for hold in self.holds if hold.until and not hold.holder.leaving)
        card_of, free = self.cards.card_of, self.cards.free

        def open_pools(pools: frozenset[str]) -> frozenset[str]:
            return frozenset(name for name in pools if name in card_of and free(card_of[name], frozenset([name]), held))

        return demand._replace(needs=tuple(Need(count, open_pools(pools) or pools) for count, pools in demand.needs))

    def _replay(self) -> Replay | None:
        occupancy = self.host.occupancy
        return None if occupancy is None else Replay(occupancy, self.cards, self.holds, self.yielding)

    def _refused(self, new: Booking | None = None) -> list[tuple[Booking, str]]:
        if (replay := self._replay()) is None:
            return []
        return [*replay.refused(self.bookings, new), *self._refused_in_reverse(new)]

    def _refused_in_reverse(self, new: Booking | None = None) -> list[tuple[Booking, str]]:
        """Return the slots that the scheduler would refuse if overlapping ones were used latest first.

        Their owners come in any order, and a server without NUMA needs may take the device that another one needs.
        """
        is_slot = new is not None and new.cause is Cause.RESERVED
        if new is not None and not is_slot and new.start > 0:
            return []  # it is checked when it starts
        late = latest_first([*self.bookings, new] if new is not None and is_slot else self.bookings)
        if not late or (replay := self._replay()) is None:
            return []
        original = {id(moved): booking for moved, booking in late}
        refused = replay.refused([moved for moved, _ in late], None if is_slot else new)
        return [(original.get(id(each), each), reason) for each, reason in refused]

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
        total, gains = _claimed_gains(self.cards, pools, tuple(hold.holder.demand.needs for hold in self.holds))
        unclaimed = [self._unclaimed(hold.holder.demand, pools) for hold in self.holds]
        return self._steps_from_gains(total, list(map(add, gains, unclaimed)))

    def _unclaimed(self, demand: Demand, pools: frozenset[str]) -> int:
        """Return the most devices of the pools that a holder could still choose."""
        taken = 0
        for need in demand.needs:
            if len(need.pools) > 1:
                taken += self.cards.taken(self.narrowed(Demand((need,))), pools)
        return taken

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


@lru_cache(maxsize=4096)
def _claimed_gains(
    cards: Cards, pools: frozenset[str], holders: tuple[tuple[Need, ...], ...]
) -> tuple[int, tuple[int, ...]]:
    """Return the devices of the pools on the empty host, and the claimed ones that each holder frees, in this order.

    The holders are added to an empty host, the last to leave first. The devices that each one removes are then
    exactly those that become free when it ends.
    """
    free = {card: cards.free(card, pools, {}) for card in cards.cards(pools)}
    total, gains = sum(free.values()), []
    held: Counter[str] = Counter()
    for needs in reversed(holders):
        gain = 0
        for count, names in needs:
            if len(names) == 1 and (card := cards.card_of.get(name := min(names))) in free and card is not None:
                held[name] += count
                before, free[card] = free[card], cards.free(card, pools, held)
                gain += before - free[card]
        gains.append(gain)
    return total, tuple(reversed(gains))


def _first_new(refused: list[tuple[Booking, str]], before: list[tuple[Booking, str]]) -> Booking | None:
    return next(iter(Counter(each for each, _ in refused) - Counter(each for each, _ in before)), None)
