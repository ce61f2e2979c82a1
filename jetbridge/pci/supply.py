"""Detects that requests for PFs and requests for VFs together need more cards than exist.

A matching cannot see that, because it counts a PF and its VFs separately. Indexes and masks are those of
``pci/matching.py``.
"""

from __future__ import annotations

from jetbridge.pci.matching import Matching, members
from jetbridge.pci.rules import Layout


class Supply:
    """Sums the demands that can use the VFs of a wanted PF (``parts``), and the other demands for such PFs (``cards``)."""

    def __init__(self, layout: Layout, matching: Matching) -> None:
        users = [set(demands) for demands in matching.users]
        vfs_by_pool = (list(members(layout.vfs_of(pool))) for pool in layout.pools)
        self._vfs = {pf: vfs for pf, vfs in enumerate(vfs_by_pool) if vfs and users[pf]}
        all_vfs = {number for vfs in self._vfs.values() for number in vfs}
        for_parts = set[int]().union(*map(users.__getitem__, all_vfs))
        for_cards = set[int]().union(*map(users.__getitem__, self._vfs)) - for_parts

        def total(demands: set[int]) -> int:
            return sum(matching.wanted[demand] for demand in demands)

        self._parts_wanted = total(for_parts)
        self._cards_wanted = total(for_cards)
        self._parts = [min(size, total(some & for_parts)) for size, some in zip(matching.sizes, users, strict=True)]
        self._cards = [min(size, total(some & for_cards)) for size, some in zip(matching.sizes, users, strict=True)]
        self._outer_pools = set(range(len(users))) - all_vfs

    def is_short(self, banned: int) -> bool:
        """Return whether too few parts remain, even if the whole cards are those that cost the fewest."""
        parts = list(self._parts)
        cards = list(self._cards)
        for number in members(banned):
            parts[number] = cards[number] = 0
        for pf, vfs in self._vfs.items():
            parts[pf] = max(parts[pf], sum(map(parts.__getitem__, vfs)))
        costs: list[int] = []
        for number in self._outer_pools:
            costs += [parts[number] if number in self._vfs else 0] * cards[number]
        cheapest = sorted(costs)[: self._cards_wanted]
        return sum(map(parts.__getitem__, self._outer_pools)) - sum(cheapest) < self._parts_wanted
