"""Builds guests with devices on several NUMA nodes, and reads their PCI controllers."""

from dataclasses import replace

from jetbridge.pci.guest_tree import DeviceFacts
from jetbridge.virt.guest.address import read_address
from jetbridge.virt.guest.spec import CellMemory, Cpu, CpuCell, GuestSpec, PciHostdev

MIXED = {
    "0000:11:00.0": DeviceFacts(0, "switch", "0x03", card="gpu"),
    "0000:11:00.1": DeviceFacts(0, "switch", "0x04", card="gpu"),
    "0000:12:00.0": DeviceFacts(0, "switch", "0x02"),
    "0000:91:00.0": DeviceFacts(1),
    "0000:a1:00.0": DeviceFacts(None),
}


def guest_with(facts, nodes=(), **changes):
    """Build a guest. ``nodes`` holds the host node of each guest node."""
    guest = GuestSpec(
        virt_type="kvm",
        name="guest",
        uuid="00000000-0000-4000-8000-000000000001",
        memory_kib=262144,
        vcpus=2,
        acpi=True,
        cpu=Cpu(cells=tuple(CpuCell(n, frozenset({n}), 131072) for n in range(len(nodes)))),
        cell_memory=tuple(CellMemory(cell=n, host_nodes=frozenset({node})) for n, node in enumerate(nodes)),
        hostdevs=tuple(PciHostdev(source=read_address(address)) for address in facts),
    )
    return replace(guest, **changes)


def parent_controllers(guest, device):
    """Return the controllers above a device, nearest first."""
    if device.guest_address is None:
        return []
    (parent,) = (each for each in guest.controllers if (each.kind, each.index) == ("pci", device.guest_address.bus))
    return [parent, *parent_controllers(guest, parent)]
