"""Reads what each claim of a host has, and what it would keep after a release. Devices are named by the policy's pools."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence

from jetbridge.db import used_devices
from jetbridge.db.connection import Connection
from jetbridge.model.capacity import disk_gb
from jetbridge.model.claim import Claim, Role
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Footprint
from jetbridge.pci.device import PciDevice
from jetbridge.pci.pool import pool_key
from jetbridge.pci.used import Clearance, is_drive
from jetbridge.queueing.state import spare_name
from jetbridge.scheduler.queue.occupancy import Hardware, Tenant


def of_claims(
    conn: Connection,
    hardware: Hardware,
    live: Sequence[Claim],
    devices: Sequence[PciDevice],
    held: Mapping[str | None, Counter[str]],
) -> dict[str, Tenant]:
    """Return the tenants by their names. ``held`` has the healthy devices of each claim."""
    names = {pool_key(pool): name for name, pool in hardware.pci.items()}
    current = {claim.server.uuid: claim for claim in live if claim.role is Role.CURRENT}
    has_one_time_use = any(each.one_time_use and each.owned for each in devices)
    spent = _spent_addresses(conn, hardware.empty.compute_node_id) if has_one_time_use else set()
    found = {}
    for claim in live:
        uuid, healthy = claim.server.uuid, held[claim.uuid]
        own = [each for each in devices if each.claim_uuid == claim.uuid]
        kept = Counter(names[pool_key(each)] for each in _kept_devices(claim, own)) | hardware.kept(healthy)
        used_up = Counter(names[pool_key(each)] for each in own if each.address in spent)
        name = uuid if claim.role is Role.CURRENT else spare_name(uuid)
        found[name] = _tenant(claim, current.get(uuid), Tenant(healthy, kept & healthy, used_up & healthy))
    return found


def _tenant(claim: Claim, current: Claim | None, devices: Tenant) -> Tenant:
    """Add a claim's sizes to its devices. A second claim on the same host has only what exceeds the current one."""
    spec, is_released = claim.spec, claim.spec.footprint is Footprint.DISKS_ONLY
    shared = _sizes(current.spec) if current is not None and current is not claim else (0, 0, 0)
    vcpus, memory_mb, disk = (max(size - less, 0) for size, less in zip(_sizes(spec), shared, strict=True))
    flavor = (spec.project_id, spec.full_flavor.flavorid) if claim.role is Role.CURRENT else None
    kept = devices.devices if is_released else devices.kept
    sizes = vcpus, memory_mb, disk, spec.pins_memory
    return Tenant(devices.devices, kept, devices.spent, *sizes, claim.topology, flavor, is_released)


def _sizes(spec: RequestSpec) -> tuple[int, int, int]:
    return spec.flavor.vcpus, spec.flavor.memory_mb, disk_gb(spec.flavor)


def _kept_devices(claim: Claim, devices: Sequence[PciDevice]) -> list[PciDevice]:
    """Return those that stay with the server when it is released: a port's, and all of an alias that has a drive."""
    requests = {each.request_id for each in devices if is_drive(each.extra_info.get("class"))}
    requests.update(each.request_id for each in claim.spec.pci_requests if each.from_port)
    return [each for each in devices if each.request_id in requests]


def _spent_addresses(conn: Connection, node: int) -> set[str]:
    return {
        address for address, use in used_devices.of_node(conn, node).items() if use.clearance is Clearance.PLACEMENT
    }
