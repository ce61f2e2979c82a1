"""Writes a server's allocation in Placement.

Placement searches the whole fleet even for a query about one host. The scheduler therefore first chooses providers from
the database, and Placement checks their capacity when the allocation is written. Only if that fails is it queried.

Moves, aggregates and operators' traits always need its answers for the host.
"""

from __future__ import annotations

import logging
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace

from jetbridge.db.providers import ProviderRecord
from jetbridge.errors import PlacementConflict, PlacementUnknownName
from jetbridge.model.context import RequestContext
from jetbridge.model.host_state import HostState
from jetbridge.model.request_group import RequestGroup
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.verdict import Selection
from jetbridge.placement.client import PlacementClient
from jetbridge.placement.groups import OWNERS
from jetbridge.placement.records import ProviderSummary
from jetbridge.placement.snapshot import PlacementSnapshot, ProviderTrees
from jetbridge.reasons import Reason
from jetbridge.scheduler import placement_reasons as reasons
from jetbridge.scheduler.moves import Move, MoveClient
from jetbridge.scheduler.providers import Demand, Plan, ProviderChooser, Refused, free_amounts

logger = logging.getLogger(__name__)

SOURCE = "scheduler"

MAX_HOST_QUERIES = 3
"""After this many refused hosts, query Placement about all hosts at once."""

MAX_WRITES = 8
"""The number of allocation attempts on one host when concurrent requests take the chosen providers."""


class Allocator:
    """Allocates one server. The caller tries hosts in order until one succeeds. Without ``write``, it only queries."""

    def __init__(
        self,
        client: PlacementClient,
        context: RequestContext,
        spec: RequestSpec,
        packing: bool,
        *,
        write: bool = True,
        move: Move | None = None,
    ) -> None:
        client = client if move is None else MoveClient(client.transport, move=move)
        self._client = client.by(SOURCE, context, spec.instance_uuid)
        self._context = context
        self._spec = spec
        self._demand = Demand(spec, packing, move)
        self._write = write
        self._may_have_allocation = write
        self._refusals = 0
        # Set by the query about all hosts: each group, and the root providers that can serve it or the error.
        self._eligible_hosts: list[tuple[RequestGroup, frozenset[str] | PlacementUnknownName]] = []

    def plan(self, state: HostState, read_records: Callable[[], Sequence[ProviderRecord]]) -> Plan | None:
        """Choose providers from the database, without a request. Return None if only Placement can decide."""
        groups = self._spec.groups
        # The database lacks aggregates and operators' traits, so it cannot prove that a provider is free of them.
        unprovable = any(group.member_of or group.outside_of or group.forbidden - OWNERS for group in groups)
        if not groups or unprovable or self._demand.move or self._ruled_out(state):
            return None
        trees = ProviderTrees(_known_providers(state, read_records()))
        try:
            known = PlacementSnapshot(self._client.transport, trees=trees, members={})
            free = {uuid: min(each.free.values(), default=0) for uuid, each in trees.by_uuid.items()}
            return ProviderChooser(known, self._demand, state, free).choose()
        except Refused:
            return None

    def allocate(self, state: HostState, plan: Plan | None = None) -> Selection | Reason:
        """Allocate on the host, trying ``plan`` first, or return why it is refused. Raises ``PlacementUnavailable``."""
        if reason := self._ruled_out(state):
            return reason
        if plan is not None:
            with suppress(PlacementConflict):
                return self._commit(state, plan)
        result = self._query_and_commit(state)
        if isinstance(result, Reason) and self._delete_earlier_allocation():
            result = self._query_and_commit(state)
        if isinstance(result, Reason):
            self._refusals += 1
            if self._refusals == MAX_HOST_QUERIES:
                self._query_all_hosts()
        return result

    def _query_and_commit(self, state: HostState) -> Selection | Reason:
        free: dict[str, int] = {}
        for attempt in range(1, MAX_WRITES + 1):
            try:
                plan = ProviderChooser(self._client, self._demand, state, free).choose()
                return self._commit(state, plan)
            except Refused as refused:
                return refused.reason
            except PlacementConflict as conflict:
                ids = self._context.request_id, self._spec.instance_uuid
                logger.info("[%s] [instance: %s] Host %s: %s", *ids, state.host, conflict)
                # Give up if there is no other provider to try, the root provider is full, or the attempts are used up.
                if not self._spec.groups or state.uuid in conflict.message or attempt == MAX_WRITES:
                    return reasons.conflict(conflict, state.inventories)
                for provider in plan.amounts.keys() - {state.uuid}:
                    free[provider] = min((left for left, _ in free_amounts(self._client, provider).values()), default=0)
        raise AssertionError("the last attempt returns")

    def _commit(self, state: HostState, plan: Plan) -> Selection:
        """Write the allocation. Raises ``PlacementConflict``."""
        amounts = {provider: dict(taken) for provider, taken in plan.amounts.items()}
        if self._write:
            self._client.replace_allocations(
                self._spec.instance_uuid, amounts, self._spec.project_id, self._context.user
            )
        return Selection(state.host, state.compute_node_id, state.generation, plan.providers, amounts)

    def _delete_earlier_allocation(self) -> bool:
        """Delete the allocation that blocks a rescheduled server, and return whether it had one.

        Most servers have none, so this is checked only after the first refusal.
        """
        uuid = self._spec.instance_uuid
        found = self._may_have_allocation and bool(self._client.allocations(uuid).by_provider)
        self._may_have_allocation = False
        if found:
            self._client.delete_allocations(uuid)
        return found

    def _query_all_hosts(self) -> None:
        """Find the hosts that can serve each distinct group, and the server's CPU, memory and disk. One request each."""
        wanted = [self._demand.sizes, *self._demand.suffixed]
        if unsuffixed := self._demand.unsuffixed:
            wanted += [replace(unsuffixed, resources={name: 1}, required=frozenset()) for name in unsuffixed.resources]
        # Either the host or one of its providers may be in an aggregate, so aggregates are checked per host later.
        wanted = [replace(group, member_of=frozenset(), outside_of=frozenset()) for group in wanted]
        for group in {group.key: group for group in wanted}.values():
            try:
                found = self._client.eligible_providers(group, None)
                self._eligible_hosts.append((group, frozenset(provider.root_uuid for provider in found)))
            except PlacementUnknownName as error:
                self._eligible_hosts.append((group, error))

    def _ruled_out(self, state: HostState) -> Reason | None:
        for group, hosts in self._eligible_hosts:
            if isinstance(hosts, PlacementUnknownName):
                return reasons.unknown(hosts, self._demand.left_to_ports(group, state))
            if state.uuid not in hosts:
                alias, ports = self._demand.alias_of(group), self._demand.left_to_ports(group, state)
                return reasons.none_free(group, alias=alias, left_to_ports=ports)
        return None


def _known_providers(state: HostState, records: Iterable[ProviderRecord]) -> Iterator[ProviderSummary]:
    """Yield the host's providers with the free devices of its state, and the traits that its agent reported."""
    free: dict[str | None, Counter[str]] = {}
    for each in state.inventories:
        free.setdefault(each.provider, Counter())[each.resource_class] += each.free
    in_pools: Counter[str | None] = Counter()
    for pool in state.pools or ():
        in_pools[pool.rp_uuid] += pool.count
    for record in records:
        counts = free.pop(record.uuid, Counter[str]())
        amounts = {
            name: min(counts[name] + in_pools[record.uuid], inventory["total"] - inventory.get("reserved", 0))
            for name, inventory in record.inventories.items()
        }
        yield ProviderSummary(record.uuid, state.uuid, amounts, amounts, record.traits)
    for each in state.inventories:  # those of an external Cyborg, whose cached traits may be outdated
        if each.provider and (amounts := free.pop(each.provider, Counter())):
            yield ProviderSummary(each.provider, state.uuid, amounts, amounts, each.traits & OWNERS)
