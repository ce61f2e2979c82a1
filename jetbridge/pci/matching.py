"""Gives each demand its number of devices from its pools: a bipartite matching with capacities.

Demands and pools are indexes. A set of pools is a mask, in which bit ``n`` stands for pool ``n``.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence


def members(mask: int) -> Iterator[int]:
    """Yield the pools of a mask, lowest first."""
    while mask:
        yield (mask & -mask).bit_length() - 1
        mask &= mask - 1


class Matching:
    """``wanted`` has each demand's count, ``choices`` its pools in order of preference, and ``sizes`` each pool's count.

    ``held[demand]`` has the devices that the demand gets, by pool. Each call of ``settle`` starts from the result of the
    last, even a failed one, and moves only what it must. A search therefore has nothing to undo.
    """

    def __init__(self, wanted: Sequence[int], choices: Sequence[Sequence[int]], sizes: Sequence[int]) -> None:
        self._choices = choices
        self.sizes = list(sizes)
        self.wanted = wanted
        self._missing = list(wanted)
        self._left = list(sizes)
        self._closed = 0
        self.used = 0
        self.held: list[dict[int, int]] = [{} for _ in wanted]
        self.users: list[list[int]] = [[] for _ in sizes]
        for demand, pools in enumerate(choices):
            for pool in pools:
                self.users[pool].append(demand)

    def settle(self, banned: int, forced: int) -> bool:
        """Serve all demands from every pool in ``forced`` and from none in ``banned``. Return whether that is possible."""
        for pool in members(self.used & banned):
            for demand in self.users[pool]:
                self._add(demand, pool, -self.held[demand].get(pool, 0))
        for demand in range(len(self._missing)):
            while self._missing[demand]:
                self._closed = banned
                if not self._give(demand, self._missing[demand], {demand}):
                    return False
        return all(self._draw_on(pool, forced, set()) for pool in members(forced & ~self.used))

    def _give(self, demand: int, limit: int, visited: set[int]) -> int:
        """Give the demand up to ``limit`` more devices, and return how many. Other demands move to make room."""
        pools = [pool for pool in self._choices[demand] if not self._closed >> pool & 1]
        for pool in pools:
            if count := min(limit, self._left[pool]):
                self._add(demand, pool, count)
                return count
        for pool in pools:
            if self._closed >> pool & 1:
                continue
            self._closed |= 1 << pool
            for holder in self.users[pool]:
                if holder not in visited and pool in self.held[holder]:
                    visited.add(holder)
                    if count := self._give(holder, min(limit, self.held[holder][pool]), visited):
                        self._add(holder, pool, -count)
                        self._add(demand, pool, count)
                        return count
        return 0

    def _draw_on(self, pool: int, forced: int, visited: set[int]) -> bool:
        """Move one device of some demand to this pool, and leave no forced pool unused."""
        for demand in self.users[pool]:
            if demand in visited:
                continue
            visited.add(demand)
            for source in reversed(self.held[demand]):
                can_spare = not forced >> source & 1 or self.sizes[source] - self._left[source] > 1
                if source != pool and (can_spare or self._draw_on(source, forced, visited)):
                    self._add(demand, source, -1)
                    self._add(demand, pool, 1)
                    return True
        return False

    def _add(self, demand: int, pool: int, count: int) -> None:
        """Add to what the demand holds of the pool. A negative ``count`` returns devices."""
        held = self.held[demand]
        if total := held.pop(pool, 0) + count:
            held[pool] = total
        self._missing[demand] -= count
        self._left[pool] -= count
        if self._left[pool] < self.sizes[pool]:
            self.used |= 1 << pool
        else:
            self.used &= ~(1 << pool)
