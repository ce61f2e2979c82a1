"""An in-memory copy of Placement's providers, on which the scheduler can try allocations without writing any."""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, NoReturn

from jetbridge.errors import PlacementConflict
from jetbridge.model.request_group import RequestGroup
from jetbridge.placement.client import PlacementClient
from jetbridge.placement.records import ConsumerAllocations, ProviderRecord, ProviderSummary, Resources


class ProviderTrees:
    """The providers of every host that has free memory, read in one request.

    A provider's *shape* is its free amounts and traits. A tree's shape counts the shapes of its providers.
    """

    def __init__(self, summaries: Iterable[ProviderSummary]) -> None:
        self.by_uuid = {summary.uuid: summary for summary in summaries}
        self.by_root: dict[str, list[ProviderSummary]] = {}
        for summary in self.by_uuid.values():
            self.by_root.setdefault(summary.root_uuid, []).append(summary)
        # Frozen sets cache their hash, and these are looked up for every host and flavor.
        self.shapes: dict[str | None, Hashable] = {
            uuid: frozenset((*each.free.items(), *each.traits)) for uuid, each in self.by_uuid.items()
        }
        self.tree_shapes = {
            root: frozenset(Counter(self.shapes[each.uuid] for each in tree).items())
            for root, tree in self.by_root.items()
        }


@dataclass(frozen=True, kw_only=True)
class PlacementSnapshot(PlacementClient):
    """Answers the scheduler's queries from ``trees``. Each allocation counts as a new consumer and stays in memory."""

    trees: ProviderTrees
    members: Mapping[str, frozenset[str]]
    """Provider UUIDs by aggregate UUID."""
    taken: Counter[tuple[str, str]] = field(default_factory=Counter)

    @classmethod
    def of(cls, client: PlacementClient, trees: ProviderTrees, groups: Sequence[RequestGroup]) -> PlacementSnapshot:
        """Return a snapshot that knows the aggregates which ``groups`` refer to."""
        named = {uuid for group in groups for uuid in group.member_of | group.outside_of}
        members = {
            uuid: frozenset(client.eligible(RequestGroup("", member_of=frozenset({uuid})), None)) for uuid in named
        }
        return cls(client.transport, client.caller, trees=trees, members=members)

    def fingerprint(self, root_uuid: str, providers: Sequence[str | None]) -> Hashable:
        """Return a key that is equal for trees, and lists of ``providers``, that had the same shape when read."""
        trees = self.trees
        shape_key = trees.tree_shapes.get(root_uuid), tuple(map(trees.shapes.get, providers))
        if not self.members:
            return shape_key
        tree = Counter(
            (trees.shapes[provider.uuid], self.aggregates(provider.uuid))
            for provider in trees.by_root.get(root_uuid, ())
        )
        return shape_key, frozenset(tree.items()), tuple(self.aggregates(uuid or "") for uuid in providers)

    def eligible_providers(self, group: RequestGroup, root_uuid: str | None) -> tuple[ProviderRecord, ...]:
        candidates = self.trees.by_uuid.values() if root_uuid is None else self.trees.by_root.get(root_uuid, [])
        return tuple(
            ProviderRecord(each.uuid, each.uuid, 0, None, each.root_uuid)
            for each in candidates
            if self._has_free(each.uuid, group.resources)
            and group.required <= each.traits
            and group.forbidden.isdisjoint(each.traits)
            and group.member_of <= self.aggregates(each.uuid)
            and group.outside_of.isdisjoint(self.aggregates(each.uuid))
        )

    def inventories(self, uuid: str) -> tuple[int, Mapping[str, Mapping[str, Any]]]:
        capacity = self._summary(uuid).capacity
        return 0, {name: {"total": total, "reserved": 0, "allocation_ratio": 1} for name, total in capacity.items()}

    def usages(self, uuid: str) -> Resources:
        summary = self._summary(uuid)
        return {name: summary.capacity[name] - free + self.taken[uuid, name] for name, free in summary.free.items()}

    def traits(self, uuid: str) -> tuple[int, frozenset[str]]:
        return 0, self._summary(uuid).traits

    def aggregates(self, uuid: str) -> frozenset[str]:
        return frozenset(aggregate for aggregate, members in self.members.items() if uuid in members)

    def allocations(self, consumer: str) -> ConsumerAllocations:
        return ConsumerAllocations()

    def put_allocations(
        self,
        consumer: str,
        by_provider: Mapping[str, Resources],
        project: str,
        user: str,
        generation: int | None = None,
    ) -> None:
        for uuid, resources in by_provider.items():
            if not self._has_free(uuid, resources):
                raise PlacementConflict(reason=f"the request exceeds the capacity of resource provider '{uuid}'")
        for uuid, resources in by_provider.items():
            self.taken.update({(uuid, name): amount for name, amount in resources.items()})

    def _send(self, method: str, path: str, **request: Any) -> NoReturn:
        raise NotImplementedError(f"a snapshot of Placement cannot serve {method} {path}")

    def _summary(self, uuid: str) -> ProviderSummary:
        return self.trees.by_uuid.get(uuid) or ProviderSummary(uuid, uuid, {}, {}, frozenset())

    def _has_free(self, uuid: str, resources: Resources) -> bool:
        free = self._summary(uuid).free
        return all(free.get(name, 0) - self.taken[uuid, name] >= amount for name, amount in resources.items())
