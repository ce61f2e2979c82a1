"""The embedded Network service: networks, NIC requests and port bindings."""

from __future__ import annotations

import re
import uuid
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from jetbridge.db.engine import Database
from jetbridge.errors import Conflict, Forbidden, Invalid, NotFound, PortInUse
from jetbridge.model.context import ADMIN_ID, RequestContext
from jetbridge.model.networks.network import Binding, Network, NewPort, Port, network_id
from jetbridge.network.embedded import EmbeddedPorts, mac_address
from jetbridge.network.nics import NicRequest, Requested, choose
from jetbridge.network.ports import visible_networks
from jetbridge.pci.port import VnicType
from tests.unit.network.hosts import store_host_networks

ADMIN = RequestContext(ADMIN_ID, ADMIN_ID, frozenset({"admin"}), "req-1")
MEMBER = RequestContext("u2", "p2", frozenset({"member"}), "req-2")


def test_networks_of_all_hosts_appear_once_by_name(database: Database) -> None:
    store_host_networks(database, "h1", ("default", "network"), ("br0", "bridge"))
    store_host_networks(database, "h2", ("default", "network"), ("br0", "network"))
    assert [(network.name, network.kinds) for network in EmbeddedPorts(database).networks()] == [
        ("br0", ("bridge", "network")),
        ("default", ("network",)),
    ]


def test_network_is_found_by_id_and_by_name(database: Database) -> None:
    store_host_networks(database, "h1", ("default", "network"))
    ports = EmbeddedPorts(database)
    assert ports.network("default") == ports.network(network_id("default"))
    with pytest.raises(NotFound):
        ports.network("other")


def test_created_network_merges_with_the_host_network_of_that_name(database: Database) -> None:
    store_host_networks(database, "h1", ("br-data", "bridge"))
    ports = EmbeddedPorts(database)
    data = Network("", "br-data", shared=False, network_type="vlan", physical_network="n1", segmentation_id=42)
    created = ports.create_network(data)
    assert (created.id, created.kinds, created.vlan) == (network_id("br-data"), ("bridge",), 42)
    assert ports.networks() == (created,)
    assert visible_networks(ports, MEMBER) == []
    with pytest.raises(Conflict, match="already"):
        ports.create_network(data)
    port = ports.create_port(Port("p", created.id, ADMIN_ID, ""))
    with pytest.raises(Conflict, match="1 ports"):
        ports.delete_network("br-data")
    ports.delete_port(port.id)
    ports.delete_network("br-data")
    assert ports.networks() == (
        Network(network_id("br-data"), "br-data", project_id="", shared=False, kinds=("bridge",)),
    )
    with pytest.raises(Forbidden, match="defined on hosts"):
        ports.delete_network("br-data")


def nic_requests(*names: str) -> list[NicRequest]:
    return [NicRequest(network=name) for name in names]


@pytest.mark.parametrize(
    ("names", "requested", "resolved"),
    [
        (["a", "b"], "none", []),
        (["a"], [], []),
        (["a"], "auto", ["a"]),
        (["a", "default", "b"], "auto", ["default"]),
        (["a", "b"], nic_requests("b", "a", "b"), ["b", "a", "b"]),
        (["a", "b"], nic_requests(network_id("b"), "a"), ["b", "a"]),
    ],
)
def test_nic_requests_resolve_in_order(
    database: Database, names: Sequence[str], requested: Requested, resolved: Sequence[str]
) -> None:
    store_host_networks(database, "h1", *((name, "network") for name in names))
    assert [nic.network.name for nic in choose(EmbeddedPorts(database), ADMIN, requested)] == resolved


@pytest.mark.parametrize(
    ("names", "requested", "words"),
    [
        (["a", "b"], "auto", ["auto", "'default'", "a, b"]),
        ([], "auto", ["virsh net-start"]),
        (["a"], nic_requests("a", "zz"), ["Network zz"]),
        (["a"], [NicRequest(port="zz")], ["Port zz"]),
    ],
)
def test_ambiguous_or_unknown_nic_requests_are_refused(
    database: Database, names: Sequence[str], requested: Requested, words: Sequence[str]
) -> None:
    store_host_networks(database, "h1", *((name, "network") for name in names))
    with pytest.raises((Invalid, NotFound)) as refusal:
        choose(EmbeddedPorts(database), ADMIN, requested)
    assert [word for word in words if word not in refusal.value.message] == []


@given(st.text())
def test_mac_address_has_the_openstack_prefix_and_is_deterministic(seed: str) -> None:
    assert re.fullmatch(r"fa:16:3e(:[0-9a-f]{2}){3}", mac_address(seed))
    assert mac_address(seed) == mac_address(seed)


def test_mac_addresses_of_many_nics_differ() -> None:
    macs = {mac_address(f"server:{number}") for number in range(500)}
    assert len(macs) == 500


# --- binding ---------------------------------------------------------------------------------------

VF = {"pci_slot": "0000:a1:00.2", "pci_vendor_info": "15b3:101e", "physical_network": "n1", "capabilities": ["rx"]}
PF = {**VF, "device_mac_address": "0c:42:a1:6e:20:10"}


@pytest.fixture
def ports(database: Database) -> EmbeddedPorts:
    created = EmbeddedPorts(database)
    created.create_network(Network("", "n", network_type="vlan", physical_network="n1", segmentation_id=42))
    return created


def port(ports: EmbeddedPorts, kind: VnicType = VnicType.DIRECT, **more: Any) -> Port:
    return ports.create_port(Port(str(uuid.uuid4()), network_id("n"), "p2", "", vnic_type=kind, **more))


def test_a_port_is_bound_once_and_a_release_removes_only_the_binding_keys(ports: EmbeddedPorts) -> None:
    before = port(ports, profile={"trusted": "true"})
    bound = ports.bind(before.id, Binding("s1", "h1", VF))
    assert ports.bind(before.id, Binding("s1", "h1", VF)) == bound == ports.port(before.id)
    assert bound.profile == {"trusted": "true", **VF}
    assert (bound.host, bound.device_id, bound.device_owner, bound.status) == ("h1", "s1", "compute:nova", "ACTIVE")
    assert (bound.vif_type, bound.vif_details["vlan"]) == ("hw_veb", "42")
    with pytest.raises(PortInUse, match="s1"):
        ports.bind(before.id, Binding("s2", "h1", VF))
    with pytest.raises(PortInUse, match="s1"):
        ports.delete_port(before.id)
    with pytest.raises(PortInUse):
        choose(ports, ADMIN, [NicRequest(port=before.id)])
    ports.release(before.id, "s2", delete=True)  # a release by another server does nothing
    assert ports.port(before.id) == bound
    ports.release(before.id, "s1", delete=False)
    ports.release(before.id, "s1", delete=False)
    assert ports.port(before.id) == replace(before, profile={"trusted": "true", "capabilities": ["rx"]})


def test_pf_port_uses_the_mac_of_the_pf_while_bound(ports: EmbeddedPorts) -> None:
    first, second = port(ports, VnicType.DIRECT_PHYSICAL), port(ports, VnicType.DIRECT_PHYSICAL)
    for number, each in enumerate((first, second, first)):
        bound = ports.bind(each.id, Binding(f"s{number}", "h1", PF, mac=PF["device_mac_address"]))
        assert (bound.mac, bound.vif_type) == (PF["device_mac_address"], "hostdev_physical")
        ports.release(each.id, f"s{number}", delete=False)
        assert ports.port(each.id).mac == each.mac


def test_creating_a_servers_port_is_idempotent(ports: EmbeddedPorts) -> None:
    new = NewPort(network_id("n"), "p2", "fa:16:3e:00:00:01")
    created = ports.make(new, Binding("s1", "h1"))
    assert ports.make(new, Binding("s1", "h1")) == created
    assert ports.ports_of("s1") == (created,)
    ports.release(created.id, "s1", delete=True)
    assert ports.ports() == ()


def test_two_ports_of_a_network_have_different_mac_addresses(ports: EmbeddedPorts) -> None:
    first = port(ports)
    with pytest.raises(Conflict, match=first.mac):
        ports.create_port(Port("other", network_id("n"), "p2", first.mac))


def test_port_of_another_project_is_not_found(ports: EmbeddedPorts) -> None:
    foreign = ports.create_port(Port("foreign", network_id("n"), "p9", ""))
    with pytest.raises(NotFound):
        choose(ports, MEMBER, [NicRequest(port=foreign.id)])


def test_repeated_port_and_duplicate_mac_are_refused(ports: EmbeddedPorts) -> None:
    twice = port(ports)
    with pytest.raises(Invalid, match="more than once"):
        choose(ports, ADMIN, [NicRequest(port=twice.id), NicRequest(port=twice.id)])
    ports.create_network(Network("", "other", ADMIN.project))
    alike = ports.create_port(Port("alike", network_id("other"), ADMIN.project, twice.mac))
    with pytest.raises(Invalid, match=f"Port alike has the MAC address {twice.mac}, as port {twice.id}.*give one"):
        choose(ports, ADMIN, [NicRequest(port=twice.id), NicRequest(port=alike.id)])
