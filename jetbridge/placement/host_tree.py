"""A host's own provider, with its CPUs, memory and disk, and a server's allocation on it. Pure."""

from __future__ import annotations

from jetbridge.model.capacity import disk_gb
from jetbridge.model.flavor import Flavor
from jetbridge.model.provider import Inventory, Provider
from jetbridge.model.request_group import OWNER_TRAIT
from jetbridge.numa.topology import GuestTopology, HostTopology
from jetbridge.placement.host_traits import COMMON_HOST_TRAITS


def root_provider(
    name: str,
    *,
    vcpus: int,
    numa: HostTopology | None,
    memory_mb: int,
    disk_gb: int,
    reserved_memory_mb: int,
    reserved_disk_gb: int,
    cpu_ratio: float,
    memory_ratio: float,
    disk_ratio: float,
    traits: frozenset[str] = frozenset(),
) -> Provider:
    """Build a host's root provider, with memory in MiB and disk in GiB. Classes with a total of 0 are omitted.

    Shared CPUs are VCPU and dedicated CPUs are PCPU. If the options do not separate them, every CPU counts as both.
    """
    shared = vcpus if numa is None else sum(len(cell.cpus) for cell in numa.cells)
    pinnable = 0 if numa is None else sum(len(cell.pinnable) for cell in numa.cells)
    amounts = (
        ("VCPU", shared, 0, cpu_ratio),
        ("PCPU", pinnable, 0, 1.0),
        ("MEMORY_MB", memory_mb, reserved_memory_mb, memory_ratio),
        ("DISK_GB", disk_gb, reserved_disk_gb, disk_ratio),
    )
    return Provider(
        name=name,
        inventories={
            resource_class: Inventory(
                total=total, max_unit=total, reserved=min(reserved, total), allocation_ratio=ratio
            )
            for resource_class, total, reserved, ratio in amounts
            if total > 0
        },
        traits=traits | COMMON_HOST_TRAITS | {OWNER_TRAIT},
    )


def server_resources(flavor: Flavor, topology: GuestTopology | None) -> dict[str, int]:
    """Return the non-zero amounts by class: PCPU for pinned vCPUs, VCPU for the rest, memory in MiB and disk in GiB."""
    pinned = 0 if topology is None else sum(len(cell.pinned_cpus) for cell in topology.cells)
    amounts = {
        "VCPU": flavor.vcpus - pinned,
        "PCPU": pinned,
        "MEMORY_MB": flavor.memory_mb,
        "DISK_GB": disk_gb(flavor),
    }
    return {name: amount for name, amount in amounts.items() if amount > 0}
