"""Reads a cloud's data from its Placement, embedded or external."""

from __future__ import annotations

import json
import sqlite3
from collections import Counter
from collections.abc import Collection
from contextlib import closing

from jetbridge.placement.client import PlacementClient
from jetbridge.placement.session import placement_adapter
from jetbridge.placement.transport import Transport
from tests.connections import connected
from tests.system.support.cloud import Cloud


def client_of(cloud: Cloud) -> PlacementClient:
    """Return an unauthenticated client. It works only for clouds without passwords."""
    settings = connected(cloud.settings, placement={"endpoint_override": cloud.placement_url})
    return PlacementClient(Transport(placement_adapter(settings)))


def providers(cloud: Cloud) -> dict[str, str]:
    """Return provider names by UUID."""
    return {provider.uuid: provider.name for provider in client_of(cloud).providers()}


def placement_snapshot(cloud: Cloud) -> dict[str, tuple[object, ...]]:
    """Return each provider's inventories, traits and allocations, with the generation that any change increments."""
    client = client_of(cloud)
    return {
        provider.name: (
            client.inventories(provider.uuid),
            client.traits(provider.uuid),
            {consumer: dict(has) for consumer, has in client.provider_allocations(provider.uuid).items()},
        )
        for provider in client.providers()
    }


def allocation(cloud: Cloud, server_id: str) -> dict[str, dict[str, int]]:
    """Return a server's allocations by provider name."""
    names = providers(cloud)
    held = client_of(cloud).allocations(server_id).by_provider
    return {names[uuid]: dict(resources) for uuid, resources in held.items()}


def consumers(cloud: Cloud) -> set[str]:
    """Return every consumer that has an allocation."""
    client = client_of(cloud)
    return {consumer for uuid in providers(cloud) for consumer in client.provider_allocations(uuid)}


def check_allocations(cloud: Cloud, servers: Collection[str]) -> None:
    """Wait until exactly these servers have allocations, and check that no provider is over-allocated."""
    cloud.until(
        lambda: consumers(cloud) == set(servers),
        "only servers that live on a host have allocations",
        lambda: f"orphaned: {consumers(cloud) - set(servers)}; missing: {set(servers) - consumers(cloud)}",
    )
    assert over_allocated(cloud) == []


def over_allocated(cloud: Cloud) -> list[str]:
    """Describe each inventory whose usage exceeds its capacity."""
    client = client_of(cloud)
    found = []
    for uuid, name in providers(cloud).items():
        _, inventories = client.inventories(uuid)
        used = client.usages(uuid)
        for resource_class, entry in inventories.items():
            if used[resource_class] > int((entry["total"] - entry["reserved"]) * entry["allocation_ratio"]):
                found.append(f"{name}: {used[resource_class]} of {entry['total']} {resource_class}")
    return found


def _allocations(cloud: Cloud, uuids: Collection[str]) -> dict[str, dict[str, dict[str, int]]]:
    """Return these providers' allocations by consumer. The embedded Placement's file is much quicker than its API."""
    file = cloud.state / "placement.sqlite3"
    if cloud.settings.placement.endpoint_override is not None or not file.exists():
        client = client_of(cloud)
        return {uuid: {key: dict(has) for key, has in client.provider_allocations(uuid).items()} for uuid in uuids}
    with closing(sqlite3.connect(file, timeout=cloud.deadline)) as conn:
        rows = conn.execute(
            "SELECT p.uuid, a.consumer_id, c.name, a.used FROM resource_providers p"
            " LEFT JOIN allocations a ON a.resource_provider_id = p.id"
            " LEFT JOIN resource_classes c ON c.id = a.resource_class_id"
        ).fetchall()
    found: dict[str, dict[str, dict[str, int]]] = {}
    for provider, consumer, resource_class, used in rows:
        by_consumer = found.setdefault(provider, {})
        if consumer is not None:
            by_consumer.setdefault(consumer, {})[resource_class] = used
    return found


def _claimed_sizes(cloud: Cloud) -> dict[str, tuple[int, int, int]]:
    """Return each consumer's node, CPUs and memory. Two claims on one host cannot share pinned and unpinned CPUs."""
    rows = cloud.sql(
        "SELECT uuid, c.instance_uuid, role, compute_node_id, vcpus, memory_mb, coalesce(request_spec, s.spec)"
        " FROM claims c JOIN request_specs s ON s.instance_uuid = c.instance_uuid"
        " WHERE role IN ('current', 'outgoing') ORDER BY role"
    )
    sizes, pinned = {}, {}
    for claim, server, role, node, vcpus, memory_mb, spec in rows:
        flavor = json.loads(spec)["flavor"]
        is_pinned = flavor["extra_specs"].get("hw:cpu_policy") == "dedicated"
        is_shared = pinned.setdefault((server, node), is_pinned) == is_pinned
        sizes[server if role == "current" else claim] = node, vcpus if is_shared else flavor["vcpus"], memory_mb
    return sizes


def placement_mismatches(cloud: Cloud) -> list[str]:
    """List the differences between Placement's allocations and our database. The cloud must be at rest."""
    consumer = "CASE c.role WHEN 'current' THEN c.instance_uuid ELSE c.uuid END"
    servers = _claimed_sizes(cloud)
    devices = Counter(
        cloud.sql(f"SELECT rp_uuid, {consumer} FROM pci_devices d JOIN claims c ON c.uuid = d.claim_uuid")
    )
    known = cloud.sql("SELECT uuid, compute_node_id, kind, name FROM placement_providers")
    allocations, found = _allocations(cloud, [row[0] for row in known]), []
    for uuid, node, kind, name in known:
        if (allocated := allocations.get(uuid)) is None:
            found.append(f"{name} is not in Placement")
            continue
        on_node = {server for server, (where, _, _) in servers.items() if where == node}
        if kind == "pci":
            wanted = {server: count for (provider, server), count in devices.items() if provider == uuid}
            held = {consumer: sum(amounts.values()) for consumer, amounts in allocated.items()}
            if held != wanted:
                found.append(f"{name}: allocated {held}, owned {wanted}")
        elif kind == "root":
            sizes = {
                consumer: (amounts.get("VCPU", 0) + amounts.get("PCPU", 0), amounts.get("MEMORY_MB", 0))
                for consumer, amounts in allocated.items()
                if amounts.keys() != {"DISK_GB"}  # a released server
            }
            expected = {server: servers[server][1:] for server in on_node if any(servers[server][1:])}
            if sizes != expected:
                found.append(f"{name}: allocated {sizes}, servers {expected}")
        elif not allocated.keys() <= on_node:
            found.append(f"{name}: allocated {allocated}, servers {sorted(on_node)}")
    return found
