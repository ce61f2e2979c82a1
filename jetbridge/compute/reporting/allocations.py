"""Reconciles a host's allocations with its claims. Unknown consumers are left alone; the audit reports them."""

from __future__ import annotations

import logging
from collections.abc import Collection
from dataclasses import dataclass

from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.compute.reporting.server_allocations import complete_allocations
from jetbridge.db import claims, compute_nodes, operations, providers, servers
from jetbridge.db import consumers as noted_consumers
from jetbridge.db.compute_nodes import ComputeNode
from jetbridge.db.server_filter import ServerFilter
from jetbridge.errors import PlacementConflict
from jetbridge.model.server import Server, VmState
from jetbridge.placement.client import PlacementClient
from jetbridge.placement.host_tree import server_resources

logger = logging.getLogger(__name__)


@dataclass(frozen=True)
class Consumers:
    """The consumers of a host's allocations, classified.

    ``orphans`` have an orphaned allocation. ``unknown`` are not Jetbridge servers. ``moving`` have an operation in
    progress. ``lacking`` have a claim but no allocation.
    """

    orphans: frozenset[str]
    unknown: frozenset[str]
    moving: frozenset[str]
    lacking: frozenset[str]


def classify_consumers(host: AgentHost, node: ComputeNode, found: Collection[str]) -> Consumers:
    """Classify the consumers ``found`` in Placement. Read Placement before this call, so that the database is newer."""
    with host.database.read() as conn:
        busy = operations.busy_servers(conn)
        local_claims = {claim.consumer: claim for claim in claims.of_node(conn, node.id) if claim.live}
        without_local_claim = frozenset(found) - local_claims.keys()
        known_servers = (
            {
                server.uuid: server
                for server in servers.find(conn, ServerFilter(uuids=without_local_claim, deleted=None))
            }
            if without_local_claim
            else {}
        )
        # Claims that a move is about to create or has released. The conductor removes their allocations.
        move_consumers = noted_consumers.among(conn, without_local_claim - known_servers.keys())
    orphans = frozenset(
        uuid for uuid in known_servers if uuid not in busy and _is_elsewhere_or_deleted(known_servers[uuid], node.id)
    )
    changing = {uuid for uuid, claim in local_claims.items() if claim.server.uuid in busy and uuid != claim.server.uuid}
    return Consumers(
        orphans=orphans,
        unknown=without_local_claim - known_servers.keys() - move_consumers,
        moving=(frozenset(known_servers) - orphans) | move_consumers | changing,
        lacking=frozenset(
            uuid
            for uuid, claim in local_claims.items()
            if uuid not in found
            and claim.server.uuid not in busy
            and claim.server.task_state is None
            and not claim.overlaps
            and server_resources(claim.spec.flavor, claim.topology)  # a released server may have only volumes
        ),
    )


def reconcile_allocations(host: AgentHost) -> None:
    """Remove orphaned allocations and restore missing ones, unless discovery failed.

    Raises ``PlacementUnavailable``.
    """
    if host.placement is None:
        return
    client = host.placement.by(host.source)
    with host.database.read() as conn:
        node = compute_nodes.of_host(conn, host.name)
    if node.probe_error is not None or not node.reported:
        return
    consumers = client.provider_allocations(node.uuid)
    classified = classify_consumers(host, node, consumers)
    _remove_allocations(host, client, node, classified.orphans)
    for uuid in sorted(classified.lacking):
        with host.locks.try_hold(uuid) as free:
            if free and uuid in classify_consumers(host, node, []).lacking:
                _restore_allocation(host, client, node, uuid)


@dataclass(frozen=True)
class RemovedOrphans:
    """The ``consumers`` whose allocations were removed. ``complete`` is False if some must be checked again."""

    consumers: frozenset[str] = frozenset()
    complete: bool = True


def remove_orphaned_allocations(
    host: AgentHost, client: PlacementClient, node: ComputeNode, consumers: Collection[str]
) -> RemovedOrphans:
    """Remove orphaned allocations, including those that hold only a device. Do nothing after a failed discovery."""
    if node.probe_error is not None or not consumers:
        return RemovedOrphans()
    classified = classify_consumers(host, node, consumers)
    removed = _remove_allocations(host, client, node, classified.orphans)
    return RemovedOrphans(removed, complete=not classified.moving and removed == classified.orphans)


def _remove_allocations(
    host: AgentHost, client: PlacementClient, node: ComputeNode, orphans: Collection[str]
) -> frozenset[str]:
    """Remove the allocations of the consumers that are not busy, and return those consumers."""
    if not orphans:
        return frozenset()
    with host.database.read() as conn:
        host_providers = {record.uuid for record in providers.of_node(conn, node.id)}
    removed = set()
    for uuid in sorted(orphans):
        with host.locks.try_hold(uuid) as free:
            if (
                free
                and uuid in classify_consumers(host, node, [uuid]).orphans
                and _remove_allocation(host, client, host_providers, uuid)
            ):
                removed.add(uuid)
    return frozenset(removed)


def _is_elsewhere_or_deleted(server: Server, node_id: int) -> bool:
    """Return whether the server certainly does not live on this host."""
    if server.deleted:
        return True
    if server.compute_node_id == node_id or server.task_state is not None:
        return False
    return server.compute_node_id is not None or server.vm_state is not VmState.BUILDING


def _remove_allocation(host: AgentHost, client: PlacementClient, host_providers: Collection[str], uuid: str) -> bool:
    """Remove the consumer's allocations on this host. Return False after a concurrent change."""
    current = client.allocations(uuid)
    elsewhere = {
        provider: amounts for provider, amounts in current.by_provider.items() if provider not in host_providers
    }
    if len(elsewhere) == len(current.by_provider):
        return True
    logger.warning(
        "Server %s has an orphaned allocation on host %s: deleting it",
        uuid,
        host.name,
        extra=log_fields(None, uuid),
    )
    if not elsewhere:
        client.delete_allocations(uuid)
        return True
    try:
        client.put_allocations(uuid, elsewhere, current.project or "", current.user or "", current.generation)
    except PlacementConflict as error:
        logger.info("The allocations of server %s changed concurrently; will retry: %s", uuid, error)
        return False
    return True


def _restore_allocation(host: AgentHost, client: PlacementClient, node: ComputeNode, uuid: str) -> None:
    restored = complete_allocations(host, client, node, uuid)
    if restored is None:
        return
    assert restored.project is not None
    assert restored.user is not None
    try:
        client.put_allocations(uuid, restored.by_provider, restored.project, restored.user, restored.generation)
    except PlacementConflict as error:
        logger.error(
            "Could not repair the allocation of server %s on host %s: %s",
            uuid,
            host.name,
            error,
            extra=log_fields(None, uuid),
        )
        return
    logger.warning(
        "Server %s on host %s had no allocation; it was restored", uuid, host.name, extra=log_fields(None, uuid)
    )
