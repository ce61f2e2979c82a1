"""The product with an external Network service."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import pytest
from lxml import etree

from jetbridge.config.settings import Settings
from tests.connections import connected
from tests.servers.neutron import Neutron, neutron
from tests.system.support.cloud import VF_CARD, VF_SPEC, Cloud, host, running
from tests.system.support.invariants import check_at_rest as at_rest

HOSTS = [host(name, [VF_CARD], networks=["br-int"]) for name in ("h1", "h2")]
FLEET = {"hosts": HOSTS, "config": {"pci": {"device_spec": VF_SPEC}}}


def check_at_rest(cloud: Cloud) -> None:
    """Wait for running operations first, because a server leaves the API shortly before its host finishes the delete."""
    cloud.until(
        lambda: cloud.sql("SELECT count(*) FROM builds WHERE state IN ('running', 'queued')") == [(0,)],
        "all builds ended",
    )
    at_rest(cloud)


@pytest.fixture(scope="module")
def service() -> Iterator[tuple[Neutron, str]]:
    with neutron() as started:
        yield started


@pytest.fixture(scope="module")
def cloud(tmp_path_factory: pytest.TempPathFactory, service: tuple[Neutron, str]) -> Iterator[Cloud]:
    settings = connected(neutron={"endpoint_override": service[1]})
    with running(tmp_path_factory.mktemp("neutron"), FLEET, settings) as started:
        yield started


@pytest.fixture(scope="module")
def data_network(service: tuple[Neutron, str]) -> str:
    provider = {"provider:network_type": "vlan", "provider:physical_network": "n1", "provider:segmentation_id": 42}
    return service[0].network("data", **provider)


def nics(cloud: Cloud, server: dict[str, Any]) -> list[etree._Element]:
    domain = cloud.domains(server["OS-EXT-SRV-ATTR:host"])[server["OS-EXT-SRV-ATTR:instance_name"]]
    return etree.fromstring(domain["live_xml"]).findall("devices/interface")


def test_a_server_boots_with_ports_of_an_external_neutron(
    cloud: Cloud, service: tuple[Neutron, str], data_network: str
) -> None:
    port = service[0].port(data_network, **{"binding:vnic_type": "direct"})
    server_id = cloud.boot(cloud.flavor("f", {}), networks=[{"port": port["id"]}, {"uuid": data_network}])
    server = cloud.wait(server_id, "ACTIVE", "ERROR")
    assert server["status"] == "ACTIVE", server["fault"]
    existing, created = service[0].ports.values()
    assert existing["binding:profile"]["pci_slot"] == cloud.owned_addresses(server_id)[0]
    assert {port["binding:host_id"] for port in (existing, created)} == {server["OS-EXT-SRV-ATTR:host"]}
    vf, normal = nics(cloud, server)
    assert (vf.get("type"), vf.find("vlan/tag").get("id")) == ("hostdev", "42")
    assert normal.find("source").get("bridge") == "br-int"
    assert normal.find("virtualport/parameters").get("interfaceid") == created["id"]
    path = f"/servers/{server_id}/os-interface"
    assert cloud.client.delete(f"{path}/{existing['id']}").status_code == 202
    cloud.until(lambda: cloud.owned_addresses(server_id) == [], "the port is detached")
    assert cloud.client.post(path, json={"interfaceAttachment": {"port_id": existing["id"]}}).status_code == 200
    cloud.delete(server_id)
    cloud.wait_gone(server_id)
    assert list(service[0].ports) == [existing["id"]]
    assert (existing["device_id"], existing["binding:profile"]) == (
        "",
        {"capabilities": existing["binding:profile"]["capabilities"]},
    )
    check_at_rest(cloud)
    response = cloud.client.get(f"{cloud.url}/network/v2.0/networks")
    assert response.status_code == 404
    assert service[1] in response.text


def test_a_port_that_can_not_be_bound_on_one_host_is_bound_on_another(
    cloud: Cloud, service: tuple[Neutron, str], data_network: str
) -> None:
    port = service[0].port(data_network, **{"binding:vnic_type": "direct"})
    service[0].dead.add("h1")
    server_id = cloud.boot(cloud.flavor("g", {}), networks=[{"port": port["id"]}])
    server = cloud.wait(server_id, "ACTIVE", "ERROR")
    assert (server["status"], server["OS-EXT-SRV-ATTR:host"]) == ("ACTIVE", "h2")
    assert set(cloud.statuses("h1")) == {"available"}
    cloud.delete(server_id)
    cloud.wait_gone(server_id)
    service[0].dead.clear()
    check_at_rest(cloud)


def test_an_attach_whose_binding_fails_leaves_the_device_free(
    cloud: Cloud, service: tuple[Neutron, str], data_network: str
) -> None:
    port = service[0].port(data_network, **{"binding:vnic_type": "direct"})
    server_id = cloud.boot(cloud.flavor("i", {}))
    host_name = cloud.wait(server_id, "ACTIVE")["OS-EXT-SRV-ATTR:host"]
    service[0].dead.add(host_name)
    path, wanted = f"/servers/{server_id}/os-interface", {"interfaceAttachment": {"port_id": port["id"]}}
    response = cloud.client.post(path, json=wanted)
    assert response.status_code == 500
    assert "vif_type is binding_failed" in response.text
    assert set(cloud.statuses()) == {"available"}
    assert (port["device_id"], port["binding:profile"].get("pci_slot")) == ("", None)
    check_at_rest(cloud)
    service[0].dead.clear()
    assert cloud.client.post(path, json=wanted).status_code == 200
    assert len(cloud.owned_addresses(server_id)) == 1
    cloud.delete(server_id)
    cloud.wait_gone(server_id)
    check_at_rest(cloud)


def test_changing_the_vnic_type_of_a_bound_port_does_not_affect_its_server(
    cloud: Cloud, service: tuple[Neutron, str], data_network: str
) -> None:
    """The server keeps the port's original VNIC type, and the change is logged."""
    port = service[0].port(data_network, **{"binding:vnic_type": "direct"})
    server_id = cloud.boot(cloud.flavor("h", {}), networks=[{"port": port["id"]}])
    before = cloud.wait(server_id, "ACTIVE", "ERROR")
    assert before["status"] == "ACTIVE", before["fault"]
    (address,) = cloud.owned_addresses(server_id)
    port["binding:vnic_type"] = "macvtap"
    cloud.stop()
    cloud.start()
    expected = f"Server {server_id}: Port {port['id']} was of VNIC type direct when"
    cloud.until(lambda: expected in cloud.log(), "the change is logged")
    cloud.act(server_id, "reboot", {"type": "HARD"})
    server = cloud.wait(server_id, "ACTIVE")
    assert [nic.get("type") for nic in nics(cloud, server)] == ["hostdev"]
    assert cloud.owned_addresses(server_id) == [address]
    cloud.delete(server_id)
    cloud.wait_gone(server_id)
    assert (port["device_id"], port["binding:host_id"]) == ("", None)
    check_at_rest(cloud)


def test_a_build_waits_for_neutron_to_activate_its_port(tmp_path):
    with (
        neutron() as (service, url),
        running(
            tmp_path, FLEET, connected(Settings(vif_plugging_timeout=60), neutron={"endpoint_override": url})
        ) as cloud,
    ):
        flavor, network = cloud.flavor("f", {}), service.network("data")
        for outcome in ("ERROR", "ACTIVE"):
            port = service.port(network, status="DOWN")
            server = cloud.boot(flavor, networks=[{"port": port["id"]}])
            cloud.until(
                lambda: any(each["live_xml"] for name in ("h1", "h2") for each in cloud.domains(name).values()),
                "it runs",
            )
            assert cloud.show(server)["status"] == "BUILD"
            port["status"] = outcome
            event = {"name": "network-vif-plugged", "server_uuid": server, "tag": port["id"]}
            cloud.client.post("/os-server-external-events", json={"events": [event]}).raise_for_status()
            assert cloud.wait(server, "ACTIVE", "ERROR")["status"] == outcome


def test_an_undeleted_server_gets_a_new_port_with_its_mac_address(
    cloud: Cloud, service: tuple[Neutron, str], data_network: str
) -> None:
    def addresses() -> list[str]:
        return [port["mac_address"] for port in service[0].ports.values() if port["device_id"] == server_id]

    server_id = cloud.boot(cloud.flavor("undelete", {}), "mistake", networks=[{"uuid": data_network}])
    cloud.wait(server_id, "ACTIVE")
    [mac] = addresses()
    cloud.delete(server_id)
    cloud.wait_gone(server_id)
    check_at_rest(cloud)
    assert addresses() == []
    assert cloud.undelete(server_id).json()["warnings"] == []
    assert addresses() == [mac]
    cloud.act(server_id, "forceDelete")
    cloud.wait_gone(server_id)
