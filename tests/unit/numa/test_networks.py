"""NUMA affinity between guests and the NICs of their networks."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

import pytest

from jetbridge.errors import InvalidConfiguration
from jetbridge.numa.fit import ServerFit, fit_server
from jetbridge.numa.networks import PhysnetOptions, with_networks
from jetbridge.numa.serial import guest_topology_from_json, host_topology_from_json, topology_to_json
from jetbridge.numa.topology import GuestTopology, HostTopology
from jetbridge.numa.usage import with_usage
from jetbridge.pci.fit import Refusal
from jetbridge.reasons import Reason
from tests.unit.numa.build import gpu, gpu_request, guest, host, host_cell

NETS = {"net1": PhysnetOptions((1,)), "net2": PhysnetOptions((2,)), "net12": PhysnetOptions((1, 2))}
CELLS = host(*(host_cell(number, shared=1) for number in range(4)))


def host_with_networks(cells: HostTopology = CELLS, tunnel: tuple[int, ...] = ()) -> HostTopology:
    topology = with_networks(cells, tuple(NETS), NETS, tunnel)
    assert topology is not None
    return topology


def guest_on_networks(cells: int, *physnets: str, tunnels: bool = False) -> GuestTopology:
    return replace(guest(cells, shared=1), physnets=frozenset(physnets), tunnels=tunnels)


def reasons(result: ServerFit | Refusal) -> tuple[Reason, ...]:
    assert isinstance(result, Refusal)
    return result.reasons


@pytest.mark.parametrize(
    ("requested", "expected"),
    [
        (guest_on_networks(1), [0]),
        (guest_on_networks(1, "net1"), [1]),
        (guest_on_networks(1, "net12", "net2"), [2]),
        (guest_on_networks(2, "net2"), [0, 2]),
        (guest_on_networks(2, "net1", "net2"), [1, 2]),
        (guest_on_networks(1, "another"), [0]),
        (guest_on_networks(1, tunnels=True), [3]),
        (guest_on_networks(2, "net1", tunnels=True), [1, 3]),
    ],
)
def test_each_network_has_a_guest_node_on_its_host_node(requested: GuestTopology, expected: list[int]) -> None:
    result = fit_server(host_with_networks(tunnel=(3,)), requested, (), ())
    assert isinstance(result, ServerFit)
    assert result.guest is not None
    assert [cell.host_cell for cell in result.guest.cells] == expected


def test_tunnelled_networks_fit_anywhere_without_tunnel_nodes() -> None:
    assert isinstance(fit_server(host_with_networks(), guest_on_networks(1, tunnels=True), (), ()), ServerFit)


def test_the_refusal_names_network_cells_and_fix() -> None:
    refusals = reasons(fit_server(host_with_networks(tunnel=(0,)), guest_on_networks(1, "net12", tunnels=True), (), ()))
    assert refusals == (
        Reason(
            "numa.network",
            "one guest NUMA node must be on host node 1 or 2, which has the NICs of physical network net12",
            hint="free CPUs and memory there, use more NUMA nodes, or correct [neutron_physnet_net12]numa_nodes of the host",
        ),
        Reason(
            "numa.network",
            "one guest NUMA node must be on host node 0, which has the NICs of tunnelled networks",
            hint="free CPUs and memory there, use more NUMA nodes, or correct [neutron_tunnel]numa_nodes of the host",
        ),
    )


def test_network_refusal_includes_the_shortage_on_its_node() -> None:
    cells = host_with_networks(host(host_cell(0, shared=1), host_cell(1), host_cell(2, shared=1)))
    refusals = reasons(fit_server(cells, guest_on_networks(1, "net1"), (), ()))
    assert [reason.rule for reason in refusals] == ["numa.network", "numa.cpu"]
    assert refusals[1].text == "host node 1 left out: a guest NUMA node needs 1 shared CPU in one host node"


def test_device_affinity_refusal_comes_before_the_network_refusal() -> None:
    refusals = reasons(
        fit_server(host_with_networks(), guest_on_networks(1, "net1"), [gpu(0)], [gpu_request(policy="required")])
    )
    assert [reason.rule for reason in refusals] == ["pci.numa", "numa.network"]
    near = fit_server(host_with_networks(), guest_on_networks(2, "net1"), [gpu(0)], [gpu_request(policy="required")])
    assert isinstance(near, ServerFit)


def test_networks_survive_serialisation_and_usage_accounting() -> None:
    requested = guest_on_networks(1, "net1", tunnels=True)
    assert guest_topology_from_json(topology_to_json(requested)) == requested
    topology = host_with_networks(tunnel=(1,))
    assert host_topology_from_json(topology_to_json(topology)) == topology
    placed = fit_server(topology, requested, (), ())
    assert isinstance(placed, ServerFit)
    assert placed.guest is not None
    used = with_usage(topology, [placed.guest])
    assert [(cell.physnets, cell.tunnels) for cell in used.cells] == [
        (cell.physnets, cell.tunnels) for cell in topology.cells
    ]


@pytest.mark.parametrize(
    ("cells", "sections", "tunnel", "words"),
    [
        (CELLS, {}, (), r"\[neutron\]physnets has 'net1', and \[neutron_physnet_net1\]numa_nodes is not set"),
        (CELLS, {"net1": PhysnetOptions()}, (), "is not set. List the NUMA nodes"),
        (
            CELLS,
            {"net1": PhysnetOptions((0, 4))},
            (),
            r"\[neutron_physnet_net1\]numa_nodes has NUMA node 4, and the host only has 0, 1, 2, 3",
        ),
        (CELLS, {"net1": PhysnetOptions((0,))}, (9,), r"\[neutron_tunnel\]numa_nodes has NUMA node 9"),
        (None, {"net1": PhysnetOptions((0,))}, (), "and the host reports none"),
    ],
)
def test_missing_or_unknown_network_nodes_are_refused(
    cells: HostTopology | None, sections: Mapping[str, PhysnetOptions], tunnel: tuple[int, ...], words: str
) -> None:
    with pytest.raises(InvalidConfiguration, match=words):
        with_networks(cells, ("net1",), sections, tunnel)
