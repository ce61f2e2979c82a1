"""A cached copy of Placement's providers, for the facts that the database lacks.

Those are the devices of an external Cyborg, and the traits that operators set on cards.

The copy is read again when it is old, and before a refusal.
"""

from __future__ import annotations

import threading
import time
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from jetbridge.model.host_state import ACCELERATOR, DeviceInventory
from jetbridge.model.request_group import OWNER_TRAIT
from jetbridge.placement.client import PlacementClient
from jetbridge.placement.records import ProviderSummary
from jetbridge.placement.snapshot import ProviderTrees

CACHE_SECONDS = 300.0
MANY_PROVIDERS = 500
REUSE_SECONDS = 60.0
"""Reading more than ``MANY_PROVIDERS`` delays Placement's other clients, so it is done at most this often."""


class ProviderView:
    """Thread-safe. Its methods raise ``PlacementUnavailable``."""

    def __init__(self, client: PlacementClient) -> None:
        self.client = client
        self._lock = threading.Lock()
        self._trees: ProviderTrees | None = None
        self._read_at = 0.0

    def cached(self) -> ProviderTrees:
        """Return a copy that is at most ``CACHE_SECONDS`` old, or the last one while another thread reads the next."""
        if self._trees is not None and self._lock.locked():
            return self._trees
        return self._not_older_than(CACHE_SECONDS)

    def current(self) -> ProviderTrees:
        """Read the providers again, unless there are many and they were read recently."""
        many = self._trees is not None and len(self._trees.by_uuid) > MANY_PROVIDERS
        return self._not_older_than(REUSE_SECONDS if many else 0)

    def _not_older_than(self, seconds: float) -> ProviderTrees:
        with self._lock:
            if self._trees is None or time.monotonic() - self._read_at >= seconds:
                self._trees = ProviderTrees(self.client.summaries())
                self._read_at = time.monotonic()
            return self._trees


def cards_by_host(trees: ProviderTrees) -> dict[str, Sequence[ProviderSummary]]:
    """Return each host's child providers by its UUID. Usage is left out, because the database has it more recently."""
    return {
        root: [replace(each, free={}) for each in sorted(tree, key=lambda each: each.uuid) if each.uuid != root]
        for root, tree in trees.by_root.items()
    }


def with_traits(inventories: Sequence[DeviceInventory], cards: Sequence[ProviderSummary]) -> Iterator[DeviceInventory]:
    traits: Mapping[str | None, frozenset[str]] = {card.uuid: card.traits for card in cards}
    return (each._replace(traits=each.traits.union(traits.get(each.provider, ()))) for each in inventories)


def without_kept(inventories: Sequence[DeviceInventory], kept: Mapping[str | None, int]) -> tuple[DeviceInventory, ...]:
    """Subtract the accelerators that moves keep without a binding. ``kept`` counts them by provider."""
    return tuple(
        each._replace(free=max(each.free - kept[each.provider], 0))
        if each.kind == ACCELERATOR and each.provider in kept
        else each
        for each in inventories
    )


def external_accelerators(
    own: Sequence[DeviceInventory], cards: Sequence[ProviderSummary], used: Mapping[str, int]
) -> Iterator[DeviceInventory]:
    """Yield the inventories of other services' providers, except Neutron's. ``used`` counts ARQs by provider.

    Not every Cyborg driver sets an owner trait. The cards are numbered, so that equal hosts have equal fingerprints.
    """
    known = {each.provider for each in own}
    foreign = (card for card in cards if card.uuid not in known and OWNER_TRAIT not in card.traits)
    for number, card in enumerate(foreign, start=1):
        for name, total in card.capacity.items():
            if not name.startswith("NET_"):
                free = max(total - used.get(card.uuid, 0), 0)
                yield DeviceInventory(ACCELERATOR, str(number), name, free, total, card.traits, card.uuid)
