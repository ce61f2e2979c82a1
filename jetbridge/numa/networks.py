"""Checks NUMA affinity between a guest and its networks' NICs."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

from jetbridge.errors import InvalidConfiguration
from jetbridge.numa.search import Demand
from jetbridge.numa.topology import GuestTopology, HostCell, HostTopology
from jetbridge.reasons import Reason


@dataclass(frozen=True)
class PhysnetOptions:
    """The ``[neutron_physnet_PHYSNET]`` options: the host NUMA nodes that have the network's NICs."""

    numa_nodes: tuple[int, ...] = ()


def check_physnets(physnets: Iterable[str], sections: Mapping[str, PhysnetOptions]) -> None:
    """Raise ``InvalidConfiguration`` for a physical network without ``numa_nodes``."""
    for name in physnets:
        if name not in sections or not sections[name].numa_nodes:
            raise InvalidConfiguration(
                reason=f"[neutron]physnets has {name!r}, and [neutron_physnet_{name}]numa_nodes is not set",
                fix=f"list the NUMA nodes that have its NICs, such as 0,1, or take {name} out of physnets",
            )


def with_networks(
    topology: HostTopology | None,
    physnets: Sequence[str],
    sections: Mapping[str, PhysnetOptions],
    tunnel_nodes: Sequence[int],
) -> HostTopology | None:
    """Add each NUMA node's networks to the topology. Raises ``InvalidConfiguration`` for a node that the host lacks."""
    check_physnets(physnets, sections)
    cells = () if topology is None else topology.cells
    known = {cell.id for cell in cells}
    configured = [(f"neutron_physnet_{name}", sections[name].numa_nodes) for name in physnets]
    for section, nodes in (*configured, ("neutron_tunnel", tunnel_nodes)):
        for node in nodes:
            if node not in known:
                has = f"only has {', '.join(map(str, sorted(known)))}" if known else "reports none"
                raise InvalidConfiguration(
                    reason=f"[{section}]numa_nodes has NUMA node {node}, and the host {has}: `numactl --hardware` lists them"
                )
    if not physnets and not tunnel_nodes:
        return topology
    return HostTopology(
        tuple(
            replace(
                cell,
                physnets=frozenset(name for name in physnets if cell.id in sections[name].numa_nodes),
                tunnels=cell.id in tunnel_nodes,
            )
            for cell in cells
        )
    )


@dataclass(frozen=True)
class NetworkDemand:
    """A network that one guest NUMA node must be local to. The configuration ``section`` lists its host nodes."""

    name: str
    section: str
    cells: tuple[int, ...]
    demand: Demand


def network_demands(cells: Sequence[HostCell], guest: GuestTopology) -> tuple[NetworkDemand, ...]:
    """Return a demand for each of the guest's networks that is tied to host NUMA nodes."""
    wanted = [
        (f"physical network {name}", f"neutron_physnet_{name}", {cell.id for cell in cells if name in cell.physnets})
        for name in sorted(guest.physnets)
    ]
    if guest.tunnels:
        wanted.append(("tunnelled networks", "neutron_tunnel", {cell.id for cell in cells if cell.tunnels}))
    return tuple(
        NetworkDemand(name, section, tuple(sorted(near)), Demand(1, tuple(int(cell.id in near) for cell in cells)))
        for name, section, near in wanted
        if near
    )


def far_networks(networks: Sequence[NetworkDemand]) -> tuple[Reason, ...]:
    """Return one refusal reason for each network."""
    return tuple(
        Reason(
            "numa.network",
            f"one guest NUMA node must be on host node {' or '.join(map(str, network.cells))}, which has the NICs of {network.name}",
            hint=f"free CPUs and memory there, use more NUMA nodes, or correct [{network.section}]numa_nodes of the host",
        )
        for network in networks
    )
