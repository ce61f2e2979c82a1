"""Writes resource providers to Placement, skipping what is unchanged."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from functools import cache
from typing import Any

from jetbridge.db.providers import ROOT, ProviderRecord
from jetbridge.errors import PlacementInventoryInUse, PlacementPciException, PlacementRefused, ProviderNotOurs
from jetbridge.model.provider import Provider
from jetbridge.placement import records
from jetbridge.placement.client import PlacementClient
from jetbridge.placement.merge import merged_inventories, merged_traits, our_traits
from jetbridge.placement.records import ConsumerAllocations, Resources


@dataclass(frozen=True)
class ExistingProvider:
    """The current state of a provider that Jetbridge created in Placement.

    The record's ``inventories`` and ``generation`` match Placement. ``held`` has the inventories that ``reshape`` has
    yet to write.
    """

    record: ProviderRecord
    allocations: Mapping[str, Resources] = field(default_factory=dict)
    traits: frozenset[str] | None = None  # includes traits set by others; None: not read
    held: Mapping[str, Mapping[str, Any]] | None = None

    def without(self, consumers: Collection[str]) -> ExistingProvider:
        """Return a copy without these consumers' allocations."""
        remaining = {name: amounts for name, amounts in self.allocations.items() if name not in consumers}
        return replace(self, allocations=remaining)


class ProviderWriter:
    """Writes one host's providers during one report pass.

    - ``live`` is the host's current provider tree in Placement.
    - ``changed`` is True if the desired tree differs from the last report.
    - ``delete_orphan`` deletes a removed host's provider of the given name, and returns whether it succeeded.
    - ``unsupported`` has the traits to omit.
    """

    def __init__(
        self,
        client: PlacementClient,
        host: str,
        live: Mapping[str, records.ProviderRecord],
        *,
        changed: bool,
        delete_orphan: Callable[[str, PlacementClient], bool],
        unsupported: frozenset[str] = frozenset(),
    ) -> None:
        self._client = client
        self._host = host
        self._live = live
        self._changed = changed
        self._delete_orphan = delete_orphan
        self._unsupported = unsupported
        # A host's devices mostly share their resource classes and traits, so create each once per pass.
        self._ensure_class = cache(client.ensure_class)
        self._ensure_trait = cache(client.ensure_trait)

    def read(self, record: ProviderRecord) -> ExistingProvider:
        """Read an existing provider. Fetch its traits and inventories only if they may have changed."""
        live = self._live[record.uuid]
        # Deleting an allocation does not increment the generation, so always read allocations. The root provider's
        # allocations are reconciled separately.
        allocations = {} if record.kind == ROOT else self._client.provider_allocations(record.uuid)
        if not self._changed and live.generation == record.generation:
            return ExistingProvider(record, allocations)
        _, traits = self._client.traits(record.uuid)
        generation, inventories = self._client.inventories(record.uuid)
        observed = replace(
            record,
            generation=generation,
            inventories={name: _without_generation(each) for name, each in inventories.items()},
        )
        return ExistingProvider(observed, allocations, traits)

    def write(
        self,
        record: ProviderRecord,
        wanted: Provider,
        existing: ExistingProvider | None,
        *,
        parent: str | None,
        hold_inventories: bool,
    ) -> ExistingProvider:
        """Create the provider if needed, and write its inventories and traits.

        With ``hold_inventories``, the inventories are deferred to ``reshape``. Raises ``ProviderNotOurs``,
        ``PlacementPciException`` if an inventory in use would be removed, and the client's errors.
        """
        if existing is None:
            existing = ExistingProvider(self._create(record, parent), traits=frozenset())
        inventories = merged_inventories(wanted.inventories, existing.record.inventories, wanted.traits)
        if hold_inventories:
            existing = replace(existing, held=inventories)
        elif inventories != existing.record.inventories:
            existing = self._with_inventories(existing, inventories)
        return self._with_traits(existing, wanted.traits - self._unsupported)

    def reshape(
        self, existing: Iterable[ExistingProvider], allocations: Mapping[str, ConsumerAllocations]
    ) -> dict[str, ExistingProvider]:
        """Write the deferred inventories and the allocations atomically. Return the providers by name."""
        deferred = [(each, each.held) for each in existing if each.held is not None]
        lowered = {
            each.record.uuid: _with_reservations_lowered(each, inventories, allocations)
            for each, inventories in deferred
        }
        for _, inventories in deferred:
            self._ensure_classes(inventories)
        if allocations:
            self._client.reshape(
                {each.record.uuid: (_generation(each), lowered[each.record.uuid]) for each, _ in deferred}, allocations
            )
        written = {}
        for each, inventories in deferred:
            generation = self._client.inventories(each.record.uuid)[0] if allocations else _generation(each)
            if not allocations or lowered[each.record.uuid] != inventories:
                generation = self._client.set_inventories(each.record.uuid, generation, inventories)
            record = replace(each.record, generation=generation, inventories=inventories)
            written[each.record.name] = replace(each, record=record, held=None)
        return written

    def retire(self, record: ProviderRecord, existing: ExistingProvider | None) -> bool:
        """Delete the provider. Return False if it still has allocations."""
        if existing is None:
            return True
        if any(any(amounts.values()) for amounts in existing.allocations.values()):
            return False
        try:
            self._client.delete_provider(record.uuid)
        except PlacementInventoryInUse:
            return False
        return True

    def _create(self, record: ProviderRecord, parent: str | None) -> ProviderRecord:
        try:
            created = self._client.create_provider(record.uuid, record.name, parent)
        except PlacementRefused:
            other = self._client.provider_named(record.name)
            if other is None:
                raise
            if not self._delete_orphan(record.name, self._client):
                raise ProviderNotOurs(name=record.name, uuid=other.uuid, host=self._host) from None
            created = self._client.create_provider(record.uuid, record.name, parent)
        return replace(record, generation=created.generation, inventories={}, traits=frozenset())

    def _with_inventories(
        self, existing: ExistingProvider, inventories: Mapping[str, Mapping[str, Any]]
    ) -> ExistingProvider:
        self._ensure_classes(inventories)
        try:
            generation = self._client.set_inventories(existing.record.uuid, _generation(existing), inventories)
        except PlacementInventoryInUse as error:
            raise PlacementPciException(
                error=f"provider {existing.record.name} can't change (inventory in use): {error}"
            ) from error
        return replace(existing, record=replace(existing.record, generation=generation, inventories=inventories))

    def _with_traits(self, existing: ExistingProvider, wanted: frozenset[str]) -> ExistingProvider:
        record = existing.record
        if existing.traits is None:
            return existing
        target = merged_traits(wanted, record.traits, existing.traits)
        ours = our_traits(wanted, record.traits, existing.traits)
        generation = _generation(existing)
        if target != existing.traits:
            for trait in sorted(wanted - existing.traits):
                if trait.startswith("CUSTOM_"):
                    self._ensure_trait(trait)
            generation = self._client.set_traits(record.uuid, generation, target)
        return replace(existing, record=replace(record, generation=generation, traits=ours), traits=target)

    def _ensure_classes(self, inventories: Mapping[str, Mapping[str, Any]]) -> None:
        for name in sorted(inventories):
            if name.startswith("CUSTOM_"):
                self._ensure_class(name)


def _generation(existing: ExistingProvider) -> int:
    assert existing.record.generation is not None, "it is in Placement"
    return existing.record.generation


def _with_reservations_lowered(
    existing: ExistingProvider, held: Mapping[str, Mapping[str, Any]], allocations: Mapping[str, ConsumerAllocations]
) -> Mapping[str, Mapping[str, Any]]:
    """Return the ``held`` inventories with ``reserved`` lowered just enough for ``allocations`` to fit.

    Placement would otherwise refuse the allocations, although their devices are already in use. The caller restores the
    operator's reservation right after it writes them.
    """
    new_allocations = [
        consumer_allocations.by_provider.get(existing.record.uuid, {}) for consumer_allocations in allocations.values()
    ]
    others = [amounts for consumer, amounts in existing.allocations.items() if consumer not in allocations]
    return {
        name: {
            **each,
            "reserved": max(
                0,
                min(
                    each["reserved"],
                    each["total"] - sum(amounts.get(name, 0) for amounts in (*new_allocations, *others)),
                ),
            ),
        }
        for name, each in held.items()
    }


def _without_generation(inventory: Mapping[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in inventory.items() if name != "resource_provider_generation"}
