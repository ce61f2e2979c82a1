"""Selects devices that are close together while keeping the remaining groups whole.

Devices that can be given together form groups within groups: an NVLink or similar fabric, a NUMA node, a PCIe switch, a card's
virtual functions. Taking devices of a group has a price; of all ways to serve a request the one is found whose prices add up
to the least. The prices are made so that it has, each rule before the next:

1. devices of as few fabrics as can be, then nodes, then switches;
2. the fewest groups that were whole and are neither whole nor gone afterwards;
3. the fewest cards;
4. where no group holds them all, the fewest groups that were whole;
5. the fewest devices left behind in the groups that they are from, a fabric's first;
6. the fewest groups that were whole, even if none of their devices is left: a card of which nothing is given can be given whole.
"""

from __future__ import annotations

import enum
from collections import Counter
from collections.abc import Callable, Hashable, Iterable, Mapping, Sequence
from dataclasses import replace

from jetbridge.pci.device import VIRTUAL
from jetbridge.pci.eligible import Candidate, Candidates, total
from jetbridge.pci.pool import Group, Kind, Level, Pool

LEVELS = (Level.FABRIC, Level.NODE, Level.SWITCH, Level.CARD)
"""From the one on which it counts most to be together."""

_STEP = 2**40
"""More than there are PCI addresses: however often a price is paid, it doesn't reach the next higher one."""
_TOGETHER = {Level.FABRIC: _STEP**10, Level.NODE: _STEP**9, Level.SWITCH: _STEP**8, Level.CARD: _STEP**6}
_BREAKING = _STEP**7
_BROKEN = _STEP**5
_LEFT = {Level.FABRIC: _STEP**4, Level.NODE: _STEP**3, Level.SWITCH: _STEP**2, Level.CARD: _STEP}
_BEGUN = 1


def choose(
    candidates: Candidates, count: int, tier: Callable[[Candidate], Hashable], free: Iterable[tuple[Pool, int]]
) -> list[Candidate]:
    """Candidates whose counts are what to take, ``count`` in all; there must be so many. Lower tiers (any values that can be
    ordered) are used up before higher ones, so that one tier leaves a choice: there the groups decide, and between equals the order given. ``free``:
    all pools of the host and how many devices are left of each: a group whose other devices are free is whole, though the request may not have them."""
    tiers: dict[Hashable, list[Candidate]] = {}
    for candidate in candidates:
        tiers.setdefault(tier(candidate), []).append(candidate)
    taken: list[Candidate] = []
    for key in sorted(tiers):  # type: ignore[type-var]  # the caller's promise
        missing = count - total(taken)
        if missing < total(tiers[key]):
            taken += _pick(tiers[key], missing, _Prices(candidates, count, free, taken)) if missing else []
            break
        taken += tiers[key]
    chosen = {candidate.index: candidate for candidate in taken}
    return [chosen[candidate.index] for candidate in candidates if candidate.index in chosen]


class Distance(enum.IntEnum):
    """How far devices that one request gets are from each other."""

    ON_ONE_FABRIC = 0
    ON_ONE_SWITCH = 1  # PCIe; so are functions of one card
    ON_ONE_NODE = 2
    APART = 3


def distance(pools: Sequence[Pool]) -> Distance:
    """Of devices of these pools, at least two."""
    common = {group.level for group in _common(pools)}
    if Level.FABRIC in common:
        return Distance.ON_ONE_FABRIC
    if common - {Level.NODE}:
        return Distance.ON_ONE_SWITCH
    return Distance.ON_ONE_NODE if common else Distance.APART


def broken(pools: Sequence[Pool], taken: Sequence[tuple[Pool, int]]) -> tuple[int, int]:
    """How many groups that were whole lose a part of their devices: groups of whole devices, and of functions. ``pools``: those of the host; devices of
    other kinds count for themselves."""
    gone: Counter[tuple[Kind, Group]] = Counter()
    for pool, took in taken:
        for group in pool.groups:
            gone[pool.kind, group] += took
    free: Counter[tuple[Kind, Group]] = Counter()
    for pool in pools:
        for group in pool.groups:
            free[pool.kind, group] += pool.count
    lost: dict[bool, set[_Place]] = {False: set(), True: set()}
    for (kind, group), took in gone.items():
        if 0 < took < free[kind, group] == group.size:
            lost[kind.dev_type in VIRTUAL].add(group[:2])
    return len(lost[False]), len(lost[True])


def described(taken: Sequence[tuple[Pool, int]]) -> str:
    """Which devices, and what they have in common: pools and how many of each."""
    count = sum(took for _, took in taken)
    common = _common([pool for pool, _ in taken])
    devices = ", ".join(f"{took} of {pool.address}" if pool.count > 1 else pool.address for pool, took in taken)
    if not common:
        return devices if count == 1 else f"{devices} (no group holds {count})"
    # The narrowest, after the fabric: that joins them more closely, however many others are on it.
    told = dict.fromkeys([*(group for group in common if group.level is Level.FABRIC), common[-1]])
    groups = ", ".join(f"{count} of {group.size} on {_WORDS[group.level]} {group.name}" for group in told)
    return f"{devices} ({groups})"


_WORDS: Mapping[Level, str] = {
    Level.FABRIC: "fabric",
    Level.NODE: "NUMA node",
    Level.SWITCH: "PCIe switch",
    Level.CARD: "card",
}


def _common(pools: Sequence[Pool]) -> list[Group]:
    """The groups that all belong to, the widest first; those of one device left out."""
    shared = set.intersection(*({(group.level, group.name) for group in pool.groups} for pool in pools))
    groups = (Group(*place, size) for place, size in _sizes(pools).items() if place in shared and size > 1)
    return sorted(groups, key=lambda group: LEVELS.index(group.level))


def _sizes(pools: Iterable[Pool]) -> Counter[_Place]:
    """How many devices of these kinds each group has, in use or not: what a pool says of its groups are those of its own kind."""
    by_kind = {(group.level, group.name, pool.kind): group.size for pool in pools for group in pool.groups}
    sizes: Counter[_Place] = Counter()
    for (level, name, _), size in by_kind.items():
        sizes[level, name] += size
    return sizes


def _by_place(pools: Iterable[tuple[Pool, int]]) -> Counter[_Place]:
    """How many devices lie in each group, of so many of each pool."""
    found: Counter[_Place] = Counter()
    for pool, count in pools:
        for level, name, _ in pool.groups:
            found[level, name] += count
    return found


_Place = tuple[Level, str]
_Option = tuple[int, tuple[tuple[Candidates, int], ...]]
"""A price, and of which candidates how many are taken for it."""
_NOTHING: _Option = (0, ())


class _Prices:
    """What it costs to take devices of a group, where ``count`` of the candidates are wanted and those of ``taken`` among them are not in question."""

    def __init__(self, candidates: Candidates, count: int, free: Iterable[tuple[Pool, int]], taken: Candidates) -> None:
        kinds = {candidate.pool.kind for candidate in candidates}
        alike = [(pool, left) for pool, left in free if pool.kind in kinds]
        self._sizes = _sizes(pool for pool, _ in alike)
        self.free = _by_place(alike)
        offered = _by_place((candidate.pool, candidate.count) for candidate in candidates)
        self._holding = {level for (level, _), number in offered.items() if number >= count}
        self._taken = _by_place((candidate.pool, candidate.count) for candidate in taken)

    def more(self, place: _Place, number: int) -> int:
        """For so many beside those that are taken of the group."""
        taken = self._taken[place]
        return self._of(place, taken + number) - (self._of(place, taken) if taken else 0)

    def _of(self, place: _Place, taken: int) -> int:
        """For each device beside another one, and for taking of a group that is broken already, something is given back."""
        level, free = place[0], self.free[place]
        price = _LEFT[level] * (free - taken) - _TOGETHER[level] * (taken - 1)
        if free < self._sizes[place]:
            return price - (_BEGUN if level in self._holding else _BROKEN)
        return price + _BREAKING if taken < free else price


def _pick(candidates: Candidates, count: int, prices: _Prices) -> list[Candidate]:
    levels = _nested([candidate.pool.places for candidate in candidates])
    _, parts = _options(candidates, count, levels, prices)[count]
    return [candidate for members, taken in parts for candidate in _first(members, taken)]


def _options(candidates: Candidates, most: int, levels: Sequence[Level], prices: _Prices) -> list[_Option]:
    """The cheapest way to take none of the candidates, to take one, two, and so on up to ``most``."""
    if not levels:
        return [_NOTHING, *((0, ((candidates, taken),)) for taken in range(1, min(most, total(candidates)) + 1))]
    level, *narrower = levels
    groups: dict[str | None, list[Candidate]] = {}
    for candidate in candidates:
        groups.setdefault(candidate.pool.places.get(level), []).append(candidate)
    # Between equals a large group is used up before a small one, and what is of no group is left.
    largest_first = sorted(groups.items(), key=lambda group: 1 if group[0] is None else -prices.free[level, group[0]])
    cheapest = [_NOTHING]
    for name, members in reversed(largest_first):
        _, *options = _options(members, most, narrower, prices)
        if name is not None:
            options = [
                (price + prices.more((level, name), taken), parts) for taken, (price, parts) in enumerate(options, 1)
            ]
        cheapest = _merged([_NOTHING, *options], cheapest, most)
    return cheapest


def _merged(some: Sequence[_Option], others: Sequence[_Option], most: int) -> list[_Option]:
    """The cheapest of both together; between equals what takes the most of ``some``."""
    merged = []
    for count in range(min(most, len(some) + len(others) - 2) + 1):
        of_some = range(min(count, len(some) - 1), max(0, count - len(others) + 1) - 1, -1)
        pairs = [(some[taken], others[count - taken]) for taken in of_some]
        (price, parts), (rest, more) = min(pairs, key=lambda pair: pair[0][0] + pair[1][0])
        merged.append((price + rest, parts + more))
    return merged


def _nested(places: Sequence[Mapping[Level, str]]) -> list[Level]:
    """The levels that have groups, each before those whose groups lie within its own: a fabric may span nodes, or be a bridge
    between two cards of one."""
    order: list[Level] = []
    for level in LEVELS:
        if any(level in place for place in places):
            inside = (
                at
                for at, other in enumerate(order)
                if _within(places, other, level) and not _within(places, level, other)
            )
            order.insert(next(inside, len(order)), level)
    return order


def _within(places: Sequence[Mapping[Level, str]], inner: Level, outer: Level) -> bool:
    """Whether each group of the one level lies within one of the other."""
    pairs = {(place[inner], place.get(outer)) for place in places if inner in place}
    return len(pairs) == len({name for name, _ in pairs})


def _first(candidates: Candidates, count: int) -> list[Candidate]:
    taken: list[Candidate] = []
    for candidate in candidates:
        if count > 0:
            took = min(count, candidate.count)
            taken.append(replace(candidate, count=took))
            count -= took
    return taken
