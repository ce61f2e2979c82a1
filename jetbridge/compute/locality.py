"""Finds where a host cannot give a guest the CPU isolation or the NUMA locality that its flavor asks for. Pure."""

from __future__ import annotations

from jetbridge.model.guests.guest_warning import GuestWarning
from jetbridge.numa.topology import GuestTopology, HostTopology
from jetbridge.pci.guest_tree import Facts
from jetbridge.sentences.message import own

_SHARED_CPUS = GuestWarning(
    "dedicated-cpus-shared",
    own(
        "The server has dedicated CPUs, but guests with shared CPUs run on them too."
        " An administrator can set [compute]cpu_dedicated_set on its host."
    ),
    while_held=True,
)


def warnings(topology: GuestTopology | None, host: HostTopology | None, devices: Facts) -> list[GuestWarning]:
    if topology is None:
        return []
    found = [_unknown_node(address) for address, facts in devices.items() if facts.numa_node is None]
    shared = {cpu for cell in host.cells for cpu in cell.cpus} if host else set()
    if any(shared.intersection(cell.pinning.values()) for cell in topology.cells):
        found.append(_SHARED_CPUS)
    return found


def _unknown_node(address: str) -> GuestWarning:
    message = own(
        f"Device {address} has no NUMA node, and the server has a NUMA topology: they may be far apart."
        " If the host has several NUMA nodes, an administrator can check its firmware's NUMA settings."
    )
    return GuestWarning("device-without-numa-node", message, while_held=True)
