"""Chooses the fewest preemptible servers (victims) whose shutdown lets a request fit on one host."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Hashable, Sequence
from datetime import datetime
from itertools import chain, combinations_with_replacement, islice

from jetbridge.queueing.calendar import Calendar
from jetbridge.queueing.entries import Booking
from jetbridge.queueing.state import Demand, Holder

MAX_TRIALS = 2000
"""The limit on sets tried for one host. Beyond it, the result is a set from which no server can be left out."""


def fewest_victims(calendar: Calendar, claim: Booking) -> tuple[str, ...] | None:
    """Return the servers that must stop by the start of ``claim``, or None if that cannot help. Newer ones go first."""
    demand, time = claim.demand, claim.start

    def suffice(victims: Sequence[Holder]) -> bool:
        return calendar.with_leaving({each.server for each in victims}, time).fits(claim)

    candidates = [holder for holder, until in calendar.holds if holder.preemptible and until > time]
    if not suffice(candidates):
        return None
    candidates.sort(key=lambda each: (each.started or datetime.max).replace(tzinfo=None), reverse=True)
    needed = list(candidates)
    largest_first = sorted(candidates, key=lambda each: -each.demand.devices)
    for holder in reversed(largest_first):  # keep small and old servers running if possible
        if suffice(others := [each for each in needed if each is not holder]):
            needed = others
    fewer = _smaller_set(_equivalent_groups(calendar, demand, candidates), len(needed), suffice)
    return tuple(dict.fromkeys(each.server for each in fewer or needed))


def _equivalent_groups(calendar: Calendar, demand: Demand, candidates: Sequence[Holder]) -> list[list[Holder]]:
    """Group the servers that free the same amounts. On a card with several pools it also matters which card they free."""
    cards = calendar.cards
    resources = dict.fromkeys(
        chain(cards.required(demand), *(cards.required(each.demand) for each in calendar.bookings))
    )
    groups: dict[Hashable, list[Holder]] = {}
    for holder in candidates:
        freed = tuple(cards.taken(holder.demand, resource) for resource in resources)
        used = cards.cards(name for need in holder.demand.needs for name in need.pools)
        if any(freed):
            groups.setdefault((freed, frozenset(each for each in used if len(cards.sizes[each]) > 1)), []).append(
                holder
            )
    return list(groups.values())


def _smaller_set(
    groups: Sequence[Sequence[Holder]], size: int, suffice: Callable[[Sequence[Holder]], bool]
) -> list[Holder] | None:
    choices = chain.from_iterable(combinations_with_replacement(range(len(groups)), each) for each in range(1, size))
    for choice in islice(choices, MAX_TRIALS):
        victims = [holder for group, count in Counter(choice).items() for holder in groups[group][:count]]
        if len(victims) == len(choice) and suffice(victims):
            return victims
    return None
