"""Ports on their host: a PF's MAC address, a failed attach, and ports whose VNIC type has changed."""

from __future__ import annotations

import logging
from collections.abc import Iterator
from dataclasses import replace
from functools import partial
from typing import Any

import pytest

from jetbridge.compute import guest_warnings, store
from jetbridge.compute.agent import ComputeAgent
from jetbridge.compute.devices.port.binding import bind_port, function_of, release_ports
from jetbridge.compute.devices.port.warnings import check_types, review
from jetbridge.compute.host import AgentHost
from jetbridge.db import interfaces, operations, servers
from jetbridge.errors import InterfaceAttachPciClaimFailed
from jetbridge.model.context import ADMIN_ID
from jetbridge.model.networks.network import Network, Port
from jetbridge.model.server import NetworkRequest, Server, VmState
from jetbridge.model.workflow import storing
from jetbridge.network.embedded import EmbeddedPorts
from jetbridge.network.neutron import NeutronPorts
from jetbridge.pci.port import VnicType
from jetbridge.steps import workflows
from tests.connections import connected
from tests.placed import place
from tests.records import set_states
from tests.servers.neutron import Neutron, neutron
from tests.unit.compute.conftest import CONTEXT, MakeBench

MAC = "fa:16:3e:00:00:01"
CARD = {"address": "0000:b1:00.0", "vendor_id": "15b3", "product_id": "101d", "pf": {"vfs": 0, "max_vfs": 8}}
WITH_INTERFACE = {"driver": "mlx5_core", "interface": "p0", "mac": "0c:42:a1:00:b1:00"}
SPEC = [{"vendor_id": "15b3", "product_id": "101d", "physical_network": "n1"}]


def warnings_logged(caplog: pytest.LogCaptureFixture) -> list[str]:
    return [record.getMessage() for record in caplog.records if record.levelno >= logging.WARNING]


def add_nic(host: AgentHost, server: Server, port: Port) -> NetworkRequest:
    """Add a NIC for the port to the server, and return it."""
    wanted = NetworkRequest(
        "data", port.mac, network_id=port.network_id, port_id=port.id, vnic_type=port.vnic_type, made=False
    )
    (added,) = host.database.write(lambda conn: interfaces.add(conn, server.uuid, [wanted]))
    return added


@pytest.mark.parametrize(
    ("more", "mac", "warns"), [(WITH_INTERFACE, "0c:42:a1:00:b1:00", False), ({"driver": "vfio-pci"}, MAC, True)]
)
def test_a_pf_port_adopts_the_card_mac_address_if_it_is_readable(
    bench: MakeBench, caplog: pytest.LogCaptureFixture, more: dict[str, Any], mac: str, warns: bool
) -> None:
    harness = bench(devices=[{**CARD, **more}], device_spec=SPEC)
    host, server, ports = harness.host, harness.server(), EmbeddedPorts(harness.host.database)
    network = ports.create_network(Network("", "data", network_type="flat", physical_network="n1"))
    port = ports.create_port(Port("p1", network.id, ADMIN_ID, MAC, vnic_type=VnicType.DIRECT_PHYSICAL))
    wanted, device = add_nic(host, server, port), harness.devices()["0000:b1:00.0"]
    guest = bind_port(host, CONTEXT, server, wanted, function_of(host, wanted, device))
    assert (guest.address, guest.mac, ports.port("p1").mac) == ("0000:b1:00.0", mac, mac)
    assert ports.port("p1").profile.get("device_mac_address") == (None if warns else mac)
    warning = f"The MAC address of PF 0000:b1:00.0 of host h1 can't be read: port p1 keeps {MAC}"
    assert warnings_logged(caplog) == ([warning] if warns else [])
    release_ports(host, CONTEXT, server.uuid)
    assert (ports.port("p1").mac == MAC) is warns


def test_attaching_a_direct_port_on_a_host_without_devices_fails_cleanly(bench: MakeBench) -> None:
    harness = bench(devices=[], device_spec=[])
    host, waiting, ports = harness.host, harness.server(), EmbeddedPorts(harness.host.database)
    active = {"vm_state": VmState.ACTIVE, "task_state": None, "host": "h1", "compute_node_id": harness.node_id}
    host.database.write(lambda conn: set_states(conn, waiting.uuid, **active))
    host.database.write(lambda conn: place(conn, waiting.uuid, "h1", harness.node_id))
    network = ports.create_network(Network("", "data", network_type="flat", physical_network="n1"))
    ports.create_port(Port("p1", network.id, ADMIN_ID, MAC, vnic_type=VnicType.DIRECT))
    wanted = {"port_id": "p1", "network_id": None, "fixed_ips": [], "tag": None}
    attach = host.database.write(
        lambda conn: workflows.begin(conn, CONTEXT, servers.get(conn, waiting.uuid), "attach", storing(nic=wanted))
    )
    ComputeAgent(host, lambda work: None).handlers()["run_operation"](CONTEXT, workflows.message(attach))
    assert ports.port("p1").device_id == ""
    with host.database.read() as conn:
        assert interfaces.of_server(conn, waiting.uuid) == ()
        attach = operations.get(conn, attach.id)
    assert (attach.state, attach.fields.error_code) == ("failed", InterfaceAttachPciClaimFailed.__name__)
    assert f"attached to server {waiting.uuid}" in attach.reason


@pytest.fixture
def service() -> Iterator[tuple[Neutron, str]]:
    with neutron() as started:
        yield started


def add_bound_port(host: AgentHost, server: Server, service: Neutron, kind: str) -> dict[str, Any]:
    """Create a Neutron port and record it as bound to the server on this host."""
    created = service.port(service.network("data"), **{"binding:vnic_type": kind, "binding:host_id": host.name})
    added = add_nic(host, server, host.ports.port(created["id"]))
    host.database.write(lambda conn: interfaces.update(conn, added.id, host=host.name))
    return created


def test_a_changed_vnic_type_is_logged_with_its_port_and_server(
    bench: MakeBench, service: tuple[Neutron, str], caplog: pytest.LogCaptureFixture
) -> None:
    harness = bench(devices=[])
    host = replace(harness.host, neutron=NeutronPorts(connected(neutron={"endpoint_override": service[1]})))
    check_types(host)
    assert service[0].asked == [], "a host without ports sends no request"
    first, second = harness.server(), harness.server()
    for server in (first, second):
        host.database.write(partial(place, uuid=server.uuid, host=host.name, node_id=store.node(host).id))
    add_bound_port(host, first, service[0], "direct")
    changes = add_bound_port(host, first, service[0], "direct")
    unsupported = add_bound_port(host, second, service[0], "vdpa")
    check_types(host)
    assert warnings_logged(caplog) == []
    changes["binding:vnic_type"], unsupported["binding:vnic_type"] = "macvtap", "baremetal"
    check_types(host)
    (one, other) = sorted(warnings_logged(caplog), key=lambda text: changes["id"] not in text)
    assert f"Server {first.uuid}: Port {changes['id']} was of VNIC type direct" in one
    assert "is macvtap now" in one
    assert f"Server {second.uuid}: Port {unsupported['id']} was of VNIC type vdpa" in other
    assert "is baremetal now" in other
    changes["binding:vnic_type"] = "direct"
    review(host)
    assert guest_warnings.on_host(host, "port-type-changed").keys() == {second.uuid}


def test_a_neutron_error_during_the_port_check_is_only_a_warning(
    bench: MakeBench, service: tuple[Neutron, str], caplog: pytest.LogCaptureFixture
) -> None:
    harness = bench(devices=[])
    host = replace(harness.host, neutron=NeutronPorts(connected(neutron={"endpoint_override": service[1]})))
    add_bound_port(host, harness.server(), service[0], "direct")
    service[0].refusing = 403
    check_types(host)
    (warns,) = warnings_logged(caplog)
    assert "Could not check the ports of host h1" in warns
    assert service[1] in warns
