"""Computes an upper bound on the devices available to several requests together."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Sequence

from jetbridge.pci.device import VIRTUAL
from jetbridge.pci.eligible import AffinityCells, nodes_for
from jetbridge.pci.matcher import PoolMatcher
from jetbridge.pci.pool import Pool
from jetbridge.pci.request import PciRequest, ProviderChoice


class Supply:
    """The devices of one host that the requests could use. ``cells`` is None if no NUMA policy applies."""

    def __init__(
        self,
        pools: Sequence[Pool],
        requests: Sequence[PciRequest],
        cells: AffinityCells | None,
        providers: ProviderChoice,
    ) -> None:
        self._counts = [request.count for request in requests]
        nodes = [None if cells is None else nodes_for(request.policy, cells) for request in requests]
        wanted = PoolMatcher(requests, providers)
        shares = [
            (pool, {at for at in wanted.users(pool) if (near := nodes[at]) is None or pool.numa_node in near})
            for pool in pools
        ]
        self._shares = [(pool, users) for pool, users in shares if users]
        in_parts = {at for pool, users in self._shares if pool.dev_type in VIRTUAL for at in users}
        self._whole = set(range(len(requests))) - in_parts
        parts = Counter[str]()
        for pool, _ in self._shares:
            parts[pool.address] += pool.count if pool.dev_type in VIRTUAL else 0
        self._most_parts = max(parts.values(), default=0)

    def is_short_of(self, chosen: Collection[int]) -> bool:
        """Return whether the requests at these positions certainly cannot all be served.

        Demand and supply are compared twice: with a whole card weighted as one device, and as the largest number of VFs
        on any card.
        """
        return any(self._worth(chosen, weight) < self._wanted(chosen, weight) for weight in {1, self._most_parts})

    def _wanted(self, chosen: Collection[int], weight: int) -> int:
        return sum(self._counts[at] * (weight if at in self._whole else 1) for at in chosen)

    def _worth(self, chosen: Collection[int], weight: int) -> int:
        """Sum the weighted supply, counting each card either whole or as VFs, whichever is more."""
        whole, parts = Counter[str](), Counter[str]()
        for pool, users in self._shares:
            requesters = users.intersection(chosen)
            if requesters:
                counts = parts if pool.dev_type in VIRTUAL else whole
                counts[pool.address] += pool.count * (1 if requesters.isdisjoint(self._whole) else weight)
        return sum((whole | parts).values())  # the maximum per card
