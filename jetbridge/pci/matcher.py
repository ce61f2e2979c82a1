"""Finds the pools that a server's requests could use."""

from __future__ import annotations

from collections.abc import Hashable, Sequence
from operator import attrgetter

from jetbridge.pci.eligible import POOL_ATTRIBUTES, could_serve
from jetbridge.pci.pool import Pool
from jetbridge.pci.request import PciRequest, ProviderChoice


class PoolMatcher:
    """Matches pools against one set of requests, and caches the result per kind of pool."""

    def __init__(self, requests: Sequence[PciRequest], providers: ProviderChoice | None = None) -> None:
        self._requests = tuple(requests)
        self._providers = providers or ProviderChoice()
        named = {name for request in requests for properties in request.spec for name in properties}
        self._attributes = attrgetter("dev_type", "kept_for", *(named & POOL_ATTRIBUTES))
        self._is_restricted = bool(self._providers.by_request or self._providers.allowed)
        self._known: dict[Hashable, frozenset[int]] = {}

    def users(self, pool: Pool) -> frozenset[int]:
        """Return the indexes of the requests that match the pool and may use its provider, ignoring NUMA policies."""
        kind = self._attributes(pool), frozenset(pool.tags.items())
        if (users := self._known.get(kind)) is None:
            users = frozenset(index for index, request in enumerate(self._requests) if could_serve(pool, request))
            self._known[kind] = users
        if self._is_restricted:
            return frozenset(index for index in users if self._providers.allows(self._requests[index], pool.rp_uuid))
        return users
