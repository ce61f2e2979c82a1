"""Selects devices that are close together while keeping the remaining groups whole.

Devices form nested groups: an NVLink or similar fabric, a NUMA node, a PCIe switch, and the VFs of a card. A group is
whole if all its devices are free. Taking devices from a group has a price, and the selection with the lowest total
price wins. The prices minimise these, in order of priority:

1. the number of fabrics used, then of nodes, then of switches;
2. the whole groups that end up partly used;
3. the number of cards used;
4. the whole groups used, if no single group can serve the request;
5. the free devices left in the groups used, fabrics first;
6. the whole groups used, even if used up, because an untouched card can still be assigned as a PF.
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
"""In descending order of how much it matters that devices share a group."""

_STEP = 2**40
"""Exceeds the number of PCI addresses, so that no sum of lower prices reaches the next higher price."""
_SAME_GROUP_DISCOUNT = {Level.FABRIC: _STEP**10, Level.NODE: _STEP**9, Level.SWITCH: _STEP**8, Level.CARD: _STEP**6}
_SPLIT_GROUP_PRICE = _STEP**7
_SPANNING_REUSE_DISCOUNT = _STEP**5
_LEFTOVER_PRICE = {Level.FABRIC: _STEP**4, Level.NODE: _STEP**3, Level.SWITCH: _STEP**2, Level.CARD: _STEP}
_REUSE_DISCOUNT = 1


def choose(
    candidates: Candidates, count: int, tier: Callable[[Candidate], Hashable], free: Iterable[tuple[Pool, int]]
) -> list[Candidate]:
    """Select ``count`` devices, and return their candidates with the number to take. Enough devices must exist.

    ``tier`` returns sortable values, and lower tiers are used up first. Within the last tier needed, the group prices
    decide, and then the order of ``candidates``. ``free`` holds every pool of the host with its remaining count,
    because devices that the request cannot use still decide whether a group is whole.
    """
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
    """How far apart the devices of one request are."""

    ON_ONE_FABRIC = 0
    ON_ONE_SWITCH = 1  # a PCIe switch, or the same card
    ON_ONE_NODE = 2
    APART = 3


def distance(pools: Sequence[Pool]) -> Distance:
    """Return the distance between two or more devices from these pools."""
    common = {group.level for group in _common_groups(pools)}
    if Level.FABRIC in common:
        return Distance.ON_ONE_FABRIC
    if common - {Level.NODE}:
        return Distance.ON_ONE_SWITCH
    return Distance.ON_ONE_NODE if common else Distance.APART


def broken(pools: Sequence[Pool], taken: Sequence[tuple[Pool, int]]) -> tuple[int, int]:
    """Count the whole groups that ``taken`` leaves partly used: (groups of physical devices, groups of VFs).

    ``pools`` are all pools of the host. Each device kind forms its own groups.
    """
    taken_by_group: Counter[tuple[Kind, Group]] = Counter()
    for pool, took in taken:
        for group in pool.groups:
            taken_by_group[pool.kind, group] += took
    free: Counter[tuple[Kind, Group]] = Counter()
    for pool in pools:
        for group in pool.groups:
            free[pool.kind, group] += pool.count
    split_groups: dict[bool, set[_GroupKey]] = {False: set(), True: set()}
    for (kind, group), took in taken_by_group.items():
        if 0 < took < free[kind, group] == group.size:
            split_groups[kind.dev_type in VIRTUAL].add(group[:2])
    return len(split_groups[False]), len(split_groups[True])


def described(taken: Sequence[tuple[Pool, int]]) -> str:
    """Describe the chosen devices and the groups that they share. ``taken`` holds (pool, count) pairs."""
    count = sum(took for _, took in taken)
    common = _common_groups([pool for pool, _ in taken])
    devices = ", ".join(f"{took} of {pool.address}" if pool.count > 1 else pool.address for pool, took in taken)
    if not common:
        return devices if count == 1 else f"{devices} (no group holds {count})"
    # Name the fabric, which is the closest link whatever its size, and then the narrowest group.
    named_groups = dict.fromkeys([*(group for group in common if group.level is Level.FABRIC), common[-1]])
    groups = ", ".join(f"{count} of {group.size} on {_LEVEL_NAMES[group.level]} {group.name}" for group in named_groups)
    return f"{devices} ({groups})"


_LEVEL_NAMES: Mapping[Level, str] = {
    Level.FABRIC: "fabric",
    Level.NODE: "NUMA node",
    Level.SWITCH: "PCIe switch",
    Level.CARD: "card",
}


def _common_groups(pools: Sequence[Pool]) -> list[Group]:
    """Return the groups that all pools share, widest first. Omit groups of a single device."""
    shared = set.intersection(*({(group.level, group.name) for group in pool.groups} for pool in pools))
    groups = (Group(*place, size) for place, size in _sizes(pools).items() if place in shared and size > 1)
    return sorted(groups, key=lambda group: LEVELS.index(group.level))


def _sizes(pools: Iterable[Pool]) -> Counter[_GroupKey]:
    """Count the free and used devices of these pools' kinds in each group. ``Group.size`` covers only one kind."""
    by_kind = {(group.level, group.name, pool.kind): group.size for pool in pools for group in pool.groups}
    sizes: Counter[_GroupKey] = Counter()
    for (level, name, _), size in by_kind.items():
        sizes[level, name] += size
    return sizes


def _count_by_group(pools: Iterable[tuple[Pool, int]]) -> Counter[_GroupKey]:
    """Sum (pool, count) pairs by group."""
    found: Counter[_GroupKey] = Counter()
    for pool, count in pools:
        for level, name, _ in pool.groups:
            found[level, name] += count
    return found


_GroupKey = tuple[Level, str]
_Option = tuple[int, tuple[tuple[Candidates, int], ...]]
"""A price, and the (candidates, number to take) pairs that it pays for."""
_EMPTY_OPTION: _Option = (0, ())


class _Prices:
    """The prices of groups for a request of ``count`` devices, of which ``taken`` are already chosen."""

    def __init__(self, candidates: Candidates, count: int, free: Iterable[tuple[Pool, int]], taken: Candidates) -> None:
        kinds = {candidate.pool.kind for candidate in candidates}
        alike = [(pool, left) for pool, left in free if pool.kind in kinds]
        self._sizes = _sizes(pool for pool, _ in alike)
        self.free = _count_by_group(alike)
        offered = _count_by_group((candidate.pool, candidate.count) for candidate in candidates)
        self._levels_that_fit = {level for (level, _), number in offered.items() if number >= count}
        self._taken = _count_by_group((candidate.pool, candidate.count) for candidate in taken)

    def extra_price(self, place: _GroupKey, number: int) -> int:
        """Return the extra price of taking ``number`` more devices from the group."""
        taken = self._taken[place]
        return self._price(place, taken + number) - (self._price(place, taken) if taken else 0)

    def _price(self, place: _GroupKey, taken: int) -> int:
        """Price ``taken`` devices of a group. Each device after the first, and a partly used group, earn a discount."""
        level, free = place[0], self.free[place]
        price = _LEFTOVER_PRICE[level] * (free - taken) - _SAME_GROUP_DISCOUNT[level] * (taken - 1)
        if free < self._sizes[place]:
            return price - (_REUSE_DISCOUNT if level in self._levels_that_fit else _SPANNING_REUSE_DISCOUNT)
        return price + _SPLIT_GROUP_PRICE if taken < free else price


def _pick(candidates: Candidates, count: int, prices: _Prices) -> list[Candidate]:
    levels = _nesting_order([candidate.pool.places for candidate in candidates])
    _, parts = _options(candidates, count, levels, prices)[count]
    return [candidate for members, taken in parts for candidate in take_first(members, taken)]


def _options(candidates: Candidates, limit: int, levels: Sequence[Level], prices: _Prices) -> list[_Option]:
    """Return the cheapest option for each device count from 0 to ``limit``."""
    if not levels:
        return [_EMPTY_OPTION, *((0, ((candidates, taken),)) for taken in range(1, min(limit, total(candidates)) + 1))]
    level, *narrower = levels
    groups: dict[str | None, list[Candidate]] = {}
    for candidate in candidates:
        groups.setdefault(candidate.pool.places.get(level), []).append(candidate)
    # On a tie, use larger groups first and ungrouped devices last.
    largest_first = sorted(groups.items(), key=lambda group: 1 if group[0] is None else -prices.free[level, group[0]])
    cheapest = [_EMPTY_OPTION]
    for name, members in reversed(largest_first):
        _, *options = _options(members, limit, narrower, prices)
        if name is not None:
            options = [
                (price + prices.extra_price((level, name), taken), parts)
                for taken, (price, parts) in enumerate(options, 1)
            ]
        cheapest = _merged([_EMPTY_OPTION, *options], cheapest, limit)
    return cheapest


def _merged(some: Sequence[_Option], others: Sequence[_Option], limit: int) -> list[_Option]:
    """Return the cheapest combination for each count. On a tie, take as many as possible from ``some``."""
    merged = []
    for count in range(min(limit, len(some) + len(others) - 2) + 1):
        of_some = range(min(count, len(some) - 1), max(0, count - len(others) + 1) - 1, -1)
        pairs = [(some[taken], others[count - taken]) for taken in of_some]
        (price, parts), (rest, more) = min(pairs, key=lambda pair: pair[0][0] + pair[1][0])
        merged.append((price + rest, parts + more))
    return merged


def _nesting_order(places: Sequence[Mapping[Level, str]]) -> list[Level]:
    """Return the levels that have groups, outermost first.

    The order depends on the host: a fabric may span NUMA nodes, or only bridge two cards within a node.
    """
    order: list[Level] = []
    for level in LEVELS:
        if any(level in place for place in places):
            inside = (
                index
                for index, other in enumerate(order)
                if _within(places, other, level) and not _within(places, level, other)
            )
            order.insert(next(inside, len(order)), level)
    return order


def _within(places: Sequence[Mapping[Level, str]], inner: Level, outer: Level) -> bool:
    """Return whether each group of level ``inner`` lies within one group of level ``outer``."""
    pairs = {(place[inner], place.get(outer)) for place in places if inner in place}
    return len(pairs) == len({name for name, _ in pairs})


def take_first(candidates: Candidates, count: int) -> list[Candidate]:
    taken: list[Candidate] = []
    for candidate in candidates:
        if count > 0:
            took = min(count, candidate.count)
            taken.append(replace(candidate, count=took))
            count -= took
    return taken
