"""Turns the devices of one host into countable resources, although different requests may compete for a card.

Each set of pools that a request can use is one resource. The policy does not choose devices; the host does, at the
claim. A server that has not claimed yet therefore counts against each such set with the most that it could take.
A pool's ``withheld`` devices have failed or are disabled, and are not counted.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from functools import lru_cache

from jetbridge.queueing.state import Demand, Need, Pool

Resource = frozenset[str] | str
"""A set of pools, or a key of ``Host.amounts``."""

MAX_UNIONS = 64


@lru_cache(maxsize=4096)
def _required(demand: Demand) -> Mapping[Resource, int]:
    """Return the amounts and devices that a claim takes. Needs that share pools must also fit together (Hall's condition)."""
    devices: dict[Resource, int] = {
        pools: sum(need.count for need in demand.needs if need.pools <= pools) for pools in _pool_sets(demand.needs)
    }
    return devices | {name: amount for name, amount in demand.amounts if amount}


def _pool_sets(needs: Sequence[Need]) -> list[frozenset[str]]:
    """Return the pools of each need, and the unions of those that overlap."""
    sets = list(dict.fromkeys(need.pools for need in needs))
    for pools in sets:  # the loop also visits the unions that it appends
        for need in needs:
            if pools & need.pools and pools | need.pools not in sets and len(sets) < MAX_UNIONS:
                sets.append(pools | need.pools)
    return sets


def remainder(place: Demand, held: Iterable[Demand]) -> Demand:
    """Return the part of ``place`` that these demands do not cover."""
    devices, amounts = Counter[frozenset[str]](), Counter(dict(place.amounts))
    for demand in held:
        amounts -= Counter(dict(demand.amounts))
        for count, pools in demand.needs:
            devices[pools] += count
    needs = []
    for count, pools in sorted(place.needs, key=lambda need: len(need.pools)):
        lacking = count
        for own in (each for each in devices if each <= pools):
            used = min(lacking, devices[own])
            lacking, devices[own] = lacking - used, devices[own] - used
        needs += [Need(lacking, pools)] * bool(lacking)
    return Demand(tuple(needs), tuple((+amounts).items()))


class Cards:
    """The pools of one host, by card."""

    def __init__(self, pools: Iterable[Pool]) -> None:
        self.sizes: dict[str, dict[str, int]] = {}
        self.card_of: dict[str, str] = {}
        self._combinable: set[str] = set()
        for pool in pools:
            self.sizes.setdefault(pool.card, {})[pool.name] = pool.count - pool.withheld
            self.card_of[pool.name] = pool.card
            if pool.combinable:
                self._combinable.add(pool.name)
        self._taken: dict[tuple[Demand, Resource], int] = {}
        self._required: dict[Demand, Mapping[Resource, int]] = {}

    def required(self, demand: Demand) -> Mapping[Resource, int]:
        """Return the least that must be free for a claim to succeed, as ``free`` counts it."""
        if (amounts := self._required.get(demand)) is None:
            amounts = self._required[demand] = {
                resource: amount if isinstance(resource, str) else self._least_counted(resource, amount)
                for resource, amount in _required(demand).items()
            }
        return amounts

    def _least_counted(self, pools: frozenset[str], devices: int) -> int:
        """A card counts with one of its pools, so a server that combines several needs fewer than it takes."""
        uncounted = []
        for card in self.cards(pools):
            combined = sum(self.sizes[card][name] for name in self.sizes[card].keys() & pools & self._combinable)
            uncounted.append(max(combined - self.free(card, pools, {}), 0))
        counted = 0
        for extra in sorted(uncounted, reverse=True):
            if counted < devices:
                counted += 1
                devices -= extra
        return max(counted, devices)

    def cards(self, pools: Iterable[str]) -> set[str]:
        return {self.card_of[name] for name in pools if name in self.card_of}

    def free(self, card: str, pools: frozenset[str], held: Mapping[str, int]) -> int:
        """Count the devices of these pools that one card still offers, given the devices ``held`` of each pool."""
        sizes = self.sizes[card]
        if used := [name for name in sizes if held.get(name)]:
            return sum(max(sizes[name] - held[name], 0) for name in used if name in pools)
        return max((size for name, size in sizes.items() if name in pools), default=0)

    def taken(self, demand: Demand, resource: Resource) -> int:
        """Return the most that a server's claim can take of a resource."""
        if (found := self._taken.get((demand, resource))) is None:
            if isinstance(resource, str):
                found = dict(demand.amounts).get(resource, 0)
            else:
                found = sum(self._taken_by(need, resource) for need in demand.needs)
                reached = self.cards(name for need in demand.needs for name in need.pools)
                found = min(found, sum(self.free(card, resource, {}) for card in reached))
            self._taken[demand, resource] = found
        return found

    def compete(self, one: Demand, other: Demand) -> bool:
        """Return whether ``one`` could take a device that ``other`` could use."""
        return any(self.taken(one, need.pools) for need in other.needs)

    def _taken_by(self, need: Need, pools: frozenset[str]) -> int:
        """Return the most devices that a need removes from the pools.

        The first device taken from a card also blocks the card's other pools. Each further one removes only itself.
        """
        costs: list[int] = []
        for card in self.cards(need.pools):
            offered = self.free(card, pools, {})
            if sizes := [
                size * (name in pools) for name, size in self.sizes[card].items() if name in need.pools and size
            ]:
                costs += [offered - max(min(sizes) - 1, 0), *[1] * (min(max(sizes), need.count) - 1)]
        return sum(sorted(costs, reverse=True)[: need.count])


@lru_cache(maxsize=1024)
def cards_of(pools: tuple[Pool, ...]) -> Cards:
    """Return the ``Cards`` of these pools. Equal hosts share one object, and with it the cache of ``taken``."""
    return Cards(pools)
