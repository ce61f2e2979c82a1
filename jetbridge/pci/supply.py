"""Computes an upper bound on the devices available to several requests together.

A card is assigned either ``whole`` or as VFs (``parts``). A pool's ``users`` are the indexes of the requests it can serve.
"""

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
        matcher = PoolMatcher(requests, providers)
        requests_by_pool = [
            (
                pool,
                {
                    index
                    for index in matcher.users(pool)
                    if (allowed_nodes := nodes[index]) is None or pool.numa_node in allowed_nodes
                },
            )
            for pool in pools
        ]
        self._usable_pools = [(pool, users) for pool, users in requests_by_pool if users]
        vf_requests = {index for pool, users in self._usable_pools if pool.dev_type in VIRTUAL for index in users}
        self._whole_card_requests = set(range(len(requests))) - vf_requests
        parts = Counter[str]()
        for pool, _ in self._usable_pools:
            parts[pool.address] += pool.count if pool.dev_type in VIRTUAL else 0
        self._max_vfs_per_card = max(parts.values(), default=0)

    def is_short_of(self, chosen: Collection[int]) -> bool:
        """Return whether the requests at these positions certainly cannot all be served.

        Demand and supply are compared twice: with a whole card weighted as one device, and as the largest number of VFs
        on any card.
        """
        return any(
            self._weighted_supply(chosen, weight) < self._weighted_demand(chosen, weight)
            for weight in {1, self._max_vfs_per_card}
        )

    def _weighted_demand(self, chosen: Collection[int], weight: int) -> int:
        return sum(self._counts[index] * (weight if index in self._whole_card_requests else 1) for index in chosen)

    def _weighted_supply(self, chosen: Collection[int], weight: int) -> int:
        """Sum the weighted supply, counting each card either whole or as VFs, whichever is more."""
        whole, parts = Counter[str](), Counter[str]()
        for pool, users in self._usable_pools:
            requesters = users.intersection(chosen)
            if requesters:
                counts = parts if pool.dev_type in VIRTUAL else whole
                counts[pool.address] += pool.count * (1 if requesters.isdisjoint(self._whole_card_requests) else weight)
        return sum((whole | parts).values())  # the maximum per card
