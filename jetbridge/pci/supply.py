"""Computes an upper bound on the devices available to several requests together."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Sequence

from jetbridge.pci.device import VIRTUAL
from jetbridge.pci.eligible import AffinityCells, nodes_for
from jetbridge.pci.pool import Pool
from jetbridge.pci.request import PciRequest, ProviderChoice
from jetbridge.pci.wanted import Wanted


class Supply:
    """Of one host's pools, for the requests of a guest that lies on ``cells`` (None: no policy holds)."""

    def __init__(
        self,
        pools: Sequence[Pool],
        requests: Sequence[PciRequest],
        cells: AffinityCells | None,
        providers: ProviderChoice,
    ) -> None:
        self._counts = [request.count for request in requests]
        nodes = [None if cells is None else nodes_for(request.policy, cells) for request in requests]
        wanted = Wanted(requests, providers)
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
        """Whether these requests (by position) can't all be served. Who wants cards whole counts as one that wants one device a card, and as
        one that takes as many as the largest has in parts."""
        return any(self._worth(chosen, weight) < self._wanted(chosen, weight) for weight in {1, self._most_parts})

    def _wanted(self, chosen: Collection[int], weight: int) -> int:
        return sum(self._counts[at] * (weight if at in self._whole else 1) for at in chosen)

    def _worth(self, chosen: Collection[int], weight: int) -> int:
        """Of all cards, each given whole or in parts, whichever is more."""
        whole, parts = Counter[str](), Counter[str]()
        for pool, users in self._shares:
            asking = users.intersection(chosen)
            if asking:
                counts = parts if pool.dev_type in VIRTUAL else whole
                counts[pool.address] += pool.count * (1 if asking.isdisjoint(self._whole) else weight)
        return sum((whole | parts).values())  # the greater of both
