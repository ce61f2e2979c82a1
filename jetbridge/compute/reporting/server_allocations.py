"""What servers of this host must have in Placement, when they lack it: servers that were there before their devices were reported, or
whose allocation somebody took away."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace

from jetbridge.compute.host import AgentHost
from jetbridge.db import claims, operations
from jetbridge.db.compute_nodes import ComputeNode
from jetbridge.placement.client import PlacementClient
from jetbridge.placement.records import ConsumerAllocations
from jetbridge.placement.sizes import server_resources


def healed_allocations(
    host: AgentHost,
    client: PlacementClient,
    node: ComputeNode,
    heal: Iterable[tuple[str, str, str, int]],
    uuids: Mapping[str, str],
) -> dict[str, ConsumerAllocations]:
    """By server, all that it must have: what it has, its CPUs, memory and disk of this host, and the devices of ``heal`` (consumer,
    provider's name, class, amount). ``uuids``: of the providers by name. Servers that don't live here are left out."""
    healed: dict[str, ConsumerAllocations] = {}
    for consumer, name, resource_class, amount in heal:
        if consumer not in healed:
            complete = complete_allocations(host, client, node, consumer)
            if complete is None:
                continue
            healed[consumer] = complete
        held = healed[consumer]
        mine = {**held.by_provider.get(uuids[name], {}), resource_class: amount}
        healed[consumer] = replace(held, by_provider={**held.by_provider, uuids[name]: mine})
    return healed


def complete_allocations(
    host: AgentHost, client: PlacementClient, node: ComputeNode, consumer: str
) -> ConsumerAllocations | None:
    """Return the consumer's allocations plus its claim's CPUs, memory and disk.

    Return None if it has no live claim here, or if a move is changing its allocations.
    """
    with host.database.read() as conn:
        claim = next((each for each in claims.of_node(conn, node.id) if each.live and each.consumer == consumer), None)
        if claim is None or (claim.server.launched_at and claim.server.uuid in operations.busy_servers(conn)):
            return None
    held = client.allocations(consumer)
    sizes = {} if claim.overlaps else {node.uuid: server_resources(claim.spec.flavor, claim.topology)}
    return ConsumerAllocations(
        generation=held.generation,
        project=held.project or claim.server.project_id,
        user=held.user or claim.server.user_id,
        by_provider={**sizes, **held.by_provider},
    )
