"""Predicts from the database what a host's PCI providers have free. Pure.

Placement searches the whole fleet even for a query about one host. The scheduler therefore first tries an allocation
based on this prediction. Placement checks the capacity when the allocation is written.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from jetbridge.db.providers import ProviderRecord
from jetbridge.model.request_group import RequestGroup
from jetbridge.pci.pool import Pool


@dataclass(frozen=True)
class Offer:
    """The free devices of one provider, with the traits that the agent reported."""

    provider: str
    resource_class: str
    free: int
    traits: frozenset[str]

    def serves(self, group: RequestGroup) -> bool:
        """Return whether the offer certainly matches the group.

        Only Placement knows aggregates and operators' traits, so a group that depends on them never matches.
        """
        if group.forbidden or group.member_of or group.outside_of:
            return False
        return group.resources.keys() == {self.resource_class} and group.required <= self.traits


def offers_of(records: Iterable[ProviderRecord], pools: Iterable[Pool], pending: Mapping[str, int]) -> list[Offer]:
    """Return each provider's free devices. ``pending`` counts those that are allocated but not yet claimed."""
    available: Counter[str | None] = Counter()
    for pool in pools:
        available[pool.rp_uuid] += pool.count
    offers = []
    for record in records:
        for resource_class, inventory in record.inventories.items():
            unreserved = inventory["total"] - inventory.get("reserved", 0)
            free = min(available[record.uuid], unreserved) - pending.get(record.uuid, 0)
            if free > 0:
                offers.append(Offer(record.uuid, resource_class, free, record.traits))
    return offers
