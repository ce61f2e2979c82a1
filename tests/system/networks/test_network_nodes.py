"""Servers are placed near their networks' NICs, by [neutron]physnets and each physnet's numa_nodes."""

from __future__ import annotations

import json
from typing import Any

import pytest

from jetbridge.errors import InvalidConfiguration
from tests.connections import connected
from tests.servers.neutron import neutron
from tests.system.conftest import Launch
from tests.system.support.cloud import T4, T4_ALIAS, VF_CARD, VF_SPEC, Cloud, fleet, gpu

VLAN = {"provider:network_type": "vlan", "provider:physical_network": "n1", "provider:segmentation_id": 42}
ONE_NUMA_NODE = {"hw:numa_nodes": "1"}


def fleet_with_physnet(**numa_nodes: list[int]) -> dict[str, Any]:
    """Return a fleet of one host with two NUMA nodes. The T4 is on node 0, and the VFs have no known node."""
    return fleet(
        {
            "name": "h1",
            "numa": {"cells": 2, "cpus_per_cell": 4, "memory_mb_per_cell": 16384, "sockets": 2},
            "networks": ["br-int"],
            "devices": [VF_CARD, gpu(0x3B, 0)],
        },
        pci={"device_spec": [T4, *VF_SPEC], "alias": [{**T4_ALIAS, "numa_policy": "required"}]},
        neutron={"physnets": ["n1"]},
        **{name: {"numa_nodes": nodes} for name, nodes in numa_nodes.items()},
    )


def host_nodes(cloud: Cloud, server_id: str) -> list[int]:
    server = cloud.wait(server_id, "ACTIVE", "ERROR")
    assert server["status"] == "ACTIVE", server["fault"]
    found = cloud.sql("SELECT numa_topology FROM instance_extra WHERE instance_uuid = :uuid", uuid=server_id)
    return [cell["host_cell"] for cell in json.loads(found[0][0])["cells"]]


def test_a_guest_is_placed_on_the_numa_node_of_its_ports_network(launch: Launch) -> None:
    cloud = launch(fleet_with_physnet(neutron_physnet_n1=[1]))
    api = f"{cloud.url}/network/v2.0"
    network = cloud.client.post(f"{api}/networks", json={"network": {"name": "data", **VLAN}}).json()["network"]["id"]
    port_fields = {"network_id": network, "binding:vnic_type": "direct"}
    ports = [cloud.client.post(f"{api}/ports", json={"port": port_fields}).json()["port"]["id"] for _ in range(2)]
    flavor = cloud.flavor("near", ONE_NUMA_NODE)
    assert host_nodes(cloud, cloud.boot(flavor, networks=[{"port": ports[0]}])) == [1]
    strict = cloud.flavor("strict", {**ONE_NUMA_NODE, "pci_passthrough:alias": "GPU:1"})
    fault = cloud.wait(cloud.boot(strict, networks=[{"port": ports[1]}]), "ERROR")["fault"]["message"]
    assert "one guest NUMA node must be on host node 1, which has the NICs of" in fault
    wide = cloud.flavor("wide", {"hw:numa_nodes": "2", "pci_passthrough:alias": "GPU:1"}, vcpus=2)
    assert sorted(host_nodes(cloud, cloud.boot(wide, networks=[{"port": ports[1]}]))) == [0, 1]


@pytest.mark.parametrize("cell", [0, 1])
def test_networks_of_a_network_service_count_for_every_kind_of_port(launch: Launch, cell: int) -> None:
    with neutron() as (service, url):
        cloud = launch(
            fleet_with_physnet(neutron_physnet_n1=[cell], neutron_tunnel=[1 - cell]),
            connected(neutron={"endpoint_override": url}),
        )
        flavor = cloud.flavor("near", ONE_NUMA_NODE)
        for provider, expected in ((VLAN, cell), ({"provider:network_type": "geneve"}, 1 - cell)):
            network = service.network(f"net-{expected}", **provider)
            assert host_nodes(cloud, cloud.boot(flavor, networks=[{"uuid": network}])) == [expected]


@pytest.mark.all_in_one
@pytest.mark.parametrize(
    ("numa_nodes", "words"),
    [
        ({}, r"Host h1: .*\[neutron_physnet_n1\]numa_nodes is not set"),
        ({"neutron_physnet_n1": [2]}, r"\[neutron_physnet_n1\]numa_nodes has NUMA node 2, and the host only has 0, 1"),
    ],
)
def test_numa_nodes_that_are_not_there_stop_the_start(
    launch: Launch, numa_nodes: dict[str, list[int]], words: str
) -> None:
    with pytest.raises(InvalidConfiguration, match=words):
        launch(fleet_with_physnet(**numa_nodes))
