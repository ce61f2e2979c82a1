"""Finds the pools that a server's requests could use, for weighing hosts and ordering NUMA nodes."""

from __future__ import annotations

from collections.abc import Hashable, Sequence

from jetbridge.pci.eligible import could_serve
from jetbridge.pci.pool import Pool
from jetbridge.pci.request import PciRequest, ProviderChoice


class PoolMatcher:
    """Matches pools against one set of requests, and caches the result per kind of pool."""

    def __init__(self, requests: Sequence[PciRequest], providers: ProviderChoice | None = None) -> None:
        self._requests = tuple(requests)
        self._providers = providers or ProviderChoice()
        self._known: dict[Hashable, frozenset[int]] = {}

    def users(self, pool: Pool) -> frozenset[int]:
        """Return the indexes of the requests that match the pool and may use its provider, ignoring NUMA policies."""
        kind = (
            pool.vendor_id,
            pool.product_id,
            pool.dev_type,
            frozenset(pool.tags.items()),
            pool.parent_ifname,
            pool.rp_uuid,
            pool.kept_for,
        )
        if kind not in self._known:
            self._known[kind] = frozenset(
                index
                for index, request in enumerate(self._requests)
                if could_serve(pool, request) and self._providers.allows(request, pool.rp_uuid)
            )
        return self._known[kind]
