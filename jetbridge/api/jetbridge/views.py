"""Devices, pools and hosts as JSON. Field names are those of the tables."""

from __future__ import annotations

from collections.abc import Sequence

from jetbridge.api.compute.server_views import timestamp
from jetbridge.api.jetbridge import space
from jetbridge.db import compute_nodes, fleet_health, host_space, providers, services, volumes
from jetbridge.db.cleanings import Cleaning
from jetbridge.db.compute_nodes import ComputeNode, Usage
from jetbridge.db.connection import Connection
from jetbridge.db.pci_devices import ListedDevice
from jetbridge.formats.pci_ids import product_name
from jetbridge.pci.pool import Pool
from jetbridge.pci.problem import Problem
from jetbridge.pci.used import MARK, RESERVED, USED
from jetbridge.pci.wiring import Partition, Wiring
from jetbridge.views.devices import CleaningView, DeviceHealth, DeviceView, PartitionView
from jetbridge.views.hosts import HostFacts
from jetbridge.views.pools import PoolView


def device_view(listed: ListedDevice, cleaning: Cleaning | None) -> DeviceView:
    """Return the view of a device. ``cleaning`` is its last cleaning."""
    device, wiring = listed.device, listed.device.wiring or Wiring()
    return {
        "host": listed.host,
        "address": device.address,
        "vendor_id": device.vendor_id,
        "product_id": device.product_id,
        "product_name": product_name(device.vendor_id, device.product_id),
        "dev_type": device.dev_type.value,
        "numa_node": device.numa_node,
        "status": device.status.value,
        "condition": device.shown_condition.value,
        "parent_addr": device.parent_addr,
        "instance_uuid": device.instance_uuid,
        "server_name": listed.server_name,
        "server_deleted": listed.server_deleted,
        "request_id": device.request_id,
        "resource_class": device.resource_class,
        "serial": device.serial,
        "driver": device.extra_info.get("driver"),
        "iommu_group": device.extra_info.get("iommu_group"),
        "tags": dict(device.pool_tags),
        "one_time_use": device.one_time_use,
        "used": not device.owned and device.extra_info.get(MARK) in (USED, RESERVED),
        "rp_uuid": device.extra_info.get("rp_uuid"),
        "cleaning": None if cleaning is None else _cleaning_view(cleaning),
        "health": None if device.problem is None else health_view(device.problem),
        "unit": wiring.unit,
        "companions": list(wiring.companions),
        "companion_of": wiring.primary,
        "switch": device.extra_info.get("switch"),
        "fabric": device.extra_info.get("fabric"),
        "partitions": [partition_view(each) for each in wiring.partitions],
    }


def health_view(problem: Problem) -> DeviceHealth:
    return {"code": problem.code, "reason": problem.cause, "fix": problem.fix}


def partition_view(partition: Partition) -> PartitionView:
    return {"id": partition.name, "gpus": list(partition.gpus), "switches": list(partition.switches)}


def _cleaning_view(cleaning: Cleaning) -> CleaningView:
    return {
        "state": cleaning.state,
        "command": cleaning.command,
        "started_at": timestamp(cleaning.started_at),
        "exit_code": cleaning.exit_code,
        "seconds": cleaning.seconds,
        "output": cleaning.output,
        "reason": cleaning.reason,
    }


def pool_view(host: str, pool: Pool) -> PoolView:
    return {
        "host": host,
        "vendor_id": pool.vendor_id,
        "product_id": pool.product_id,
        "product_name": product_name(pool.vendor_id, pool.product_id),
        "dev_type": pool.dev_type.value,
        "numa_node": pool.numa_node,
        "address": pool.address,
        "count": pool.count,
        "tags": dict(pool.tags),
        "parent_ifname": pool.parent_ifname,
    }


def host_facts(conn: Connection, nodes: Sequence[ComputeNode]) -> list[HostFacts]:
    """Return the facts of these hosts. Each query covers all of them."""
    usages, errors = compute_nodes.usage(conn, [node.id for node in nodes]), providers.errors(conn)
    agents = services.computes(conn, {node.host for node in nodes})
    spaces = host_space.by_host(conn, nodes[0].host if len(nodes) == 1 else None)
    volume_counts, failed_drains = volumes.counts_by_host(conn), fleet_health.failed_drains(conn)

    def facts(node: ComputeNode) -> HostFacts:
        usage, service, free = usages.get(node.id, Usage()), agents.get(node.host), spaces.get(node.host)
        return {
            "id": node.id,
            "uuid": node.uuid,
            "host": node.host,
            "hypervisor_type": node.hypervisor_type,
            "status": "disabled" if service is not None and service.disabled else "enabled",
            "forced_down": service is not None and service.forced_down,
            "disabled_reason": service.disabled_reason if service is not None else None,
            "probe_error": node.probe_error,
            "reported": node.reported,
            "report_error": errors.get(node.id),
            "generation": node.generation,
            "numa_cells": len(node.numa.cells) if node.numa is not None else 0,
            "vcpus": node.vcpus,
            "vcpus_used": usage.vcpus,
            "memory_mb": node.memory_mb,
            "memory_mb_used": usage.memory_mb,
            "disk_gb": node.local_gb,
            "disk_gb_used": usage.disk_gb,
            "space": space.view(free) if free else None,
            "servers": usage.servers,
            "volumes": volume_counts.get(node.host, 0),
            "drain_failed": node.host in failed_drains,
        }

    return [facts(node) for node in nodes]
