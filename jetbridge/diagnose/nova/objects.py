"""Convert Nova's serialised objects into the values that Jetbridge's scheduler works on. Pure."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime
from typing import Any

from jetbridge.diagnose.nova.cloud import Node
from jetbridge.model.aggregate import Membership
from jetbridge.model.flavor import Flavor
from jetbridge.model.host_state import HostState, Hypervisor
from jetbridge.model.request_spec import RequestSpec
from jetbridge.numa.topology import CpuPolicy, GuestCell, GuestTopology, HostCell, HostTopology, PagePool, ThreadPolicy
from jetbridge.pci.device import DeviceType
from jetbridge.pci.pool import Pool
from jetbridge.pci.request import requests_from_json

Fields = Mapping[str, Any]

_PAGE_WORDS = {-1: "small", -2: "large", -3: "any"}


def unwrap(text: str | None) -> Fields:
    """Parse a JSON column, and replace each versioned object by its fields."""
    return json.loads(text or "{}", object_hook=lambda value: value.get("nova_object.data", value)) or {}


def pools_of(node: Node) -> tuple[Pool, ...]:
    """Return the stored pools that have free devices.

    Each gets an address of its own, because Nova's scheduler does not know that a PF and its VFs exclude each other.
    """
    pools = []
    for number, pool in enumerate(unwrap(node.row["pci_stats"]).get("objects", ())):
        tags = dict(pool["tags"])
        kind, interface, provider, _ = (
            tags.pop(key, None) for key in ("dev_type", "parent_ifname", "rp_uuid", "address")
        )
        identity = pool["vendor_id"], pool["product_id"], pool.get("numa_node"), DeviceType(kind or DeviceType.PCI)
        pools.append(Pool(*identity, f"{number:04x}:00:00.0", pool["count"], tags, interface, provider))
    return tuple(pool for pool in pools if pool.count)


def host_state(node: Node, aggregates: Membership, alive_since: datetime) -> HostState:
    row, service, stats = node.row, node.service or {}, unwrap(node.row["stats"])
    heartbeat = service.get("last_seen_up") or service.get("created_at") or datetime.min
    cells = tuple(_host_cell(cell) for cell in unwrap(row["numa_topology"]).get("cells", ()))
    return HostState(
        compute_node_id=row["id"],
        uuid=row["uuid"],
        host=node.host,
        hypervisor_hostname=row["hypervisor_hostname"],
        hypervisor=Hypervisor(row["hypervisor_type"], row["hypervisor_version"], row["cpu_info"]),
        generation=0,
        vcpus=row["vcpus"],
        memory_mb=row["memory_mb"],
        disk_gb=row["local_gb"],
        vcpus_used=row["vcpus_used"],
        memory_mb_used=row["memory_mb_used"],
        disk_gb_used=row["local_gb_used"],
        reserved_memory_mb=0,  # Nova counts it as used
        reserved_disk_gb=0,
        running_servers=int(stats.get("num_instances", 0)),
        io_ops=int(stats.get("io_workload", 0)),
        cpu_allocation_ratio=row["cpu_allocation_ratio"] or 4.0,
        ram_allocation_ratio=row["ram_allocation_ratio"] or 1.0,
        disk_allocation_ratio=row["disk_allocation_ratio"] or 1.0,
        enabled=not service.get("disabled"),
        disabled_reason=service.get("disabled_reason"),
        alive=heartbeat >= alive_since and not service.get("forced_down"),
        numa=HostTopology(cells) if cells else None,
        pools=pools_of(node),
        aggregates=aggregates,
        availability_zone=aggregates.zone,
    )


def _host_cell(cell: Fields) -> HostCell:
    return HostCell(
        id=cell["id"],
        cpus=frozenset(cell["cpuset"]),
        pinnable=frozenset(cell["pcpuset"]),
        memory_mb=cell["memory"],
        siblings=tuple(sorted((frozenset(each) for each in cell["siblings"] if each), key=min)),
        socket=cell.get("socket"),
        pages=tuple(
            PagePool(each["size_kb"], each["total"], each["used"], each.get("reserved", 0)) for each in cell["mempages"]
        ),
        pinned=frozenset(cell["pinned_cpus"]),
        cpu_usage=cell["cpu_usage"],
        memory_usage_mb=cell["memory_usage"],
    )


def request_spec(stored: Fields) -> RequestSpec:
    """Convert a stored request. The Placement groups are not stored, and stay empty."""
    flavor, image = stored["flavor"], stored.get("image") or {}
    properties = dict(image.get("properties") or {})
    properties |= {f"trait:{name}": "required" for name in properties.pop("traits_required", None) or ()}
    requests = requests_from_json(stored.get("pci_requests") or {"requests": ()})
    return RequestSpec(
        instance_uuid=stored["instance_uuid"],
        project_id=stored["project_id"],
        flavor=Flavor(
            **{name: flavor[name] for name in ("id", "flavorid", "name", "vcpus", "memory_mb")},
            root_gb=0 if stored.get("is_bfv") else flavor["root_gb"],
            ephemeral_gb=flavor["ephemeral_gb"],
            swap_mb=flavor["swap"],
            extra_specs=flavor.get("extra_specs", {}),
        ),
        image_ref=image.get("id"),
        image_properties={name: str(value) for name, value in properties.items()},
        pci_requests=tuple(replace(each, request_id=f"pci{number}") for number, each in enumerate(requests)),
        numa_topology=_guest_topology(stored["numa_topology"]) if stored.get("numa_topology") else None,
        availability_zone=stored.get("availability_zone"),
        force_host=next(iter(stored.get("force_hosts") or stored.get("force_nodes") or ()), None),
        hints={name: tuple(values) for name, values in (stored.get("scheduler_hints") or {}).items()},
    )


def _guest_topology(topology: Fields) -> GuestTopology:
    first_cell, emulator_policy = topology["cells"][0], topology.get("emulator_threads_policy")
    return GuestTopology(
        cells=tuple(
            GuestCell(
                number,
                frozenset(cell["cpuset"]),
                frozenset(cell.get("pcpuset", ())),
                cell["memory"],
                _PAGE_WORDS.get(size, str(size)) if (size := cell.get("pagesize")) else None,
            )
            for number, cell in enumerate(topology["cells"])
        ),
        cpu_policy=CpuPolicy(first_cell["cpu_policy"]) if first_cell.get("cpu_policy") else None,
        thread_policy=ThreadPolicy(first_cell["cpu_thread_policy"]) if first_cell.get("cpu_thread_policy") else None,
        emulator_isolate=emulator_policy == "isolate",
        emulator_share=emulator_policy == "share",
    )
