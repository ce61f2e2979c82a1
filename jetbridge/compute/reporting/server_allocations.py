"""Rebuilds the allocations that claims lack, for example after devices are first reported."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace

from jetbridge.compute.host import AgentHost
from jetbridge.compute.reporting.provider_writer import ExistingProvider
from jetbridge.db import claims, operations
from jetbridge.db.compute_nodes import ComputeNode
from jetbridge.placement.client import PlacementClient
from jetbridge.placement.host_tree import server_resources
from jetbridge.placement.records import ConsumerAllocations


def healed_allocations(
    host: AgentHost,
    client: PlacementClient,
    node: ComputeNode,
    heal: Iterable[tuple[str, str, str, int]],
    uuids: Mapping[str, str],
) -> dict[str, ConsumerAllocations]:
    """Return the full allocation of each consumer in ``heal`` that has a claim here. ``uuids`` maps provider names."""
    healed: dict[str, ConsumerAllocations] = {}
    for consumer, name, resource_class, amount in heal:
        if consumer not in healed:
            complete = complete_allocations(host, client, node, consumer)
            if complete is None:
                continue
            healed[consumer] = complete
        current = healed[consumer]
        amounts = {**current.by_provider.get(uuids[name], {}), resource_class: amount}
        healed[consumer] = replace(current, by_provider={**current.by_provider, uuids[name]: amounts})
    return healed


def stale_allocations(
    owned: Mapping[str, frozenset[tuple[str, str]]], existing: Collection[ExistingProvider]
) -> dict[str, set[str]]:
    """Return, by consumer, the providers on which renumbered or replaced devices left an allocation behind.

    ``owned`` has pairs of consumer and provider name, by kind. A consumer is found only while it lacks its new
    allocation, so it must not be healed before the old one is removed.
    """
    stale: dict[str, set[str]] = {}
    for kind, owned_pairs in owned.items():
        allocated = {
            (consumer, each.record.name): each.record.uuid
            for each in existing
            if each.record.kind == kind
            for consumer in each.allocations
        }
        lacking = {consumer for consumer, _ in owned_pairs - allocated.keys()}
        for (consumer, name), uuid in allocated.items():
            if consumer in lacking and (consumer, name) not in owned_pairs:
                stale.setdefault(consumer, set()).add(uuid)
    return stale


def remove_stale_allocations(
    host: AgentHost, client: PlacementClient, node: ComputeNode, stale: Mapping[str, Collection[str]]
) -> bool:
    """Remove the stale allocations of idle consumers, and return whether there were any. Healing adds the new ones."""
    dropped = False
    for consumer, uuids in stale.items():
        if (current := complete_allocations(host, client, node, consumer, only_if_idle=True)) is not None:
            kept = {uuid: amounts for uuid, amounts in current.by_provider.items() if uuid not in uuids}
            client.put_allocations(consumer, kept, current.project or "", current.user or "", current.generation)
            dropped = True
    return dropped


def complete_allocations(
    host: AgentHost, client: PlacementClient, node: ComputeNode, consumer: str, *, only_if_idle: bool = False
) -> ConsumerAllocations | None:
    """Return the consumer's allocations plus its claim's CPUs, memory and disk.

    Return None if it has no live claim here, or if a move is changing its allocations. With ``only_if_idle``, also return
    None during a build.
    """
    with host.database.read() as conn:
        claim = next((each for each in claims.of_node(conn, node.id) if each.live and each.consumer == consumer), None)
        if claim is None or (
            (only_if_idle or claim.server.launched_at) and claim.server.uuid in operations.busy_servers(conn)
        ):
            return None
    current = client.allocations(consumer)
    amounts = {} if claim.overlaps else server_resources(claim.spec.flavor, claim.topology)
    root_allocation = {node.uuid: amounts} if amounts else {}
    return ConsumerAllocations(
        generation=current.generation,
        project=current.project or claim.server.project_id,
        user=current.user or claim.server.user_id,
        by_provider={**root_allocation, **current.by_provider},
    )
