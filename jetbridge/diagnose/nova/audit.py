"""Compare Nova's device records with its servers, its stored pools and Placement."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from datetime import timedelta

from jetbridge.db.clock import utcnow
from jetbridge.diagnose.nova.cloud import Node, NovaCloud, placement_unchecked
from jetbridge.diagnose.nova.objects import pools_of
from jetbridge.errors import PlacementUnavailable
from jetbridge.findings import ERROR, WARNING, Finding
from jetbridge.placement.pci_tree import provider_name
from jetbridge.placement.records import ProviderRecord
from jetbridge.reasons import counted

CLAIM_TIMEOUT = timedelta(hours=1)
_OWNED_STATUSES = ("claimed", "allocated")


def audit(cloud: NovaCloud, progress: Callable[[Sequence[Node]], Iterable[Node]] = iter) -> list[Finding]:
    """Audit every node. ``progress`` wraps the loop that queries Placement."""
    findings = [finding for node in cloud.nodes for finding in (*_check_owners(cloud, node), *_check_pools(node))]
    try:
        children = defaultdict(list)
        for provider in cloud.placement.providers():
            if provider.parent_uuid:
                children[provider.root_uuid].append(provider)
        for node in progress(cloud.nodes):
            for provider in children[node.row["uuid"]]:
                findings += _check_allocations(cloud, node, provider)
    except PlacementUnavailable as error:
        findings.append(placement_unchecked(error))
    return findings


def _is_moving(cloud: NovaCloud, server: str, node: Node) -> bool:
    return any(
        each["instance_uuid"] == server and node.host in (each["source_compute"], each["dest_compute"])
        for each in cloud.migrations.values()
    )


def _check_owners(cloud: NovaCloud, node: Node) -> Iterator[Finding]:
    fix = f"check that no guest on {node.host} uses it, then restart nova-compute there"
    for device in node.devices:
        if device["status"] not in _OWNED_STATUSES:
            continue
        owner, location = device["instance_uuid"], f"{node.host} {device['address']}"
        server, ownership = cloud.servers.get(owner), f"{device['status']} for server {owner}"
        if server is None:
            yield Finding("nova.owner-deleted", ERROR, location, f"{ownership}, which is deleted", fix)
        elif _is_moving(cloud, owner, node):
            continue
        elif server["task_state"] or server["vm_state"] == "building":
            since = device["updated_at"]
            if device["status"] == "claimed" and since and utcnow() - since > CLAIM_TIMEOUT:
                advice = f"find the stalled operation with `openstack server event list {owner}`"
                yield Finding("nova.stuck-claim", WARNING, location, f"{ownership} since {since} UTC", advice)
        elif device["status"] == "claimed":
            yield Finding("nova.stuck-claim", ERROR, location, f"{ownership}, which has no operation running", fix)
        elif server["host"] != node.host:
            yield Finding(
                "nova.owner-moved", ERROR, location, f"{ownership}, which is on {server['host'] or 'no host'}", fix
            )


def _check_pools(node: Node) -> Iterator[Finding]:
    pool_label = "{vendor_id}:{product_id} {dev_type} on NUMA node {numa_node}"
    available = Counter(pool_label.format_map(row) for row in node.devices if row["status"] == "available")
    stored: Counter[str] = Counter()
    for pool in pools_of(node):
        stored[pool_label.format_map(vars(pool))] += pool.count
    for name in sorted({*available, *stored}):
        if available[name] != stored[name]:
            cause = f"the scheduler's pools count {stored[name]} free {name}, but pci_devices has {available[name]}"
            fix = f"if a second run shows the same, restart nova-compute on {node.host}"
            yield Finding("nova.pool-differs", ERROR, node.host, cause, fix)


def _check_allocations(cloud: NovaCloud, node: Node, provider: ProviderRecord) -> Iterator[Finding]:
    """Check a child provider. Only PCI providers have device records; the others need a server on the host."""
    name = node.row["hypervisor_hostname"]
    devices = [
        row for row in node.devices if provider_name(name, row["parent_addr"] or row["address"]) == provider.name
    ]
    device_counts = Counter(
        row["instance_uuid"] for row in devices if row["status"] in _OWNED_STATUSES and row["instance_uuid"]
    )
    allocated = {uuid: sum(each.values()) for uuid, each in cloud.placement.provider_allocations(provider.uuid).items()}
    for consumer in sorted({*device_counts, *allocated} - cloud.migrations.keys()):
        server, amount = cloud.servers.get(consumer), allocated.get(consumer, 0)
        if server and (server["task_state"] or server["vm_state"] == "building" or _is_moving(cloud, consumer, node)):
            continue
        is_on_host = server is not None and server["host"] == node.host
        cause = f"Placement allocates {amount} to {consumer}"
        fix = (
            "if a second run shows the same: "
            f"openstack resource provider allocation unset --provider {provider.uuid} {consumer}"
        )
        if amount and not is_on_host:
            yield Finding("nova.allocation", ERROR, provider.name, f"{cause}, which is no server on {node.host}", fix)
        elif is_on_host and devices and amount != device_counts[consumer]:
            fix = f"restart nova-compute on {node.host}, which heals the allocation" if device_counts[consumer] else fix
            cause += f", which has {counted(device_counts[consumer], 'device')} of this provider"
            yield Finding("nova.allocation", ERROR, provider.name, cause, fix)
