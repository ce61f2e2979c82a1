"""SIGKILL at every moment of a port attach or detach. Afterwards the port is fully attached or fully detached."""

from __future__ import annotations

from contextlib import suppress
from typing import Any

import httpx
import pytest

from jetbridge.model.networks.network import network_id
from jetbridge.steps.observer import Moment
from tests.kill.joined import Outage
from tests.kill.steps import PART_MOMENTS, kill_point_id, kill_points
from tests.system.support.child import SENT, KillableCloud, KillPoint
from tests.system.support.cloud import VF_CARD, VF_SPEC, host
from tests.system.support.invariants import Journals, check_at_rest

FLEET = {"hosts": [host("h1", [VF_CARD])], "config": {"pci": {"device_spec": VF_SPEC}}}


@pytest.fixture
def cloud(killable: KillableCloud) -> KillableCloud:
    killable.write_fleet(FLEET)
    return killable


def make_port(cloud: KillableCloud) -> str:
    data = {"name": "data", "provider:network_type": "flat", "provider:physical_network": "n1"}
    cloud.client.post(f"{cloud.url}/network/v2.0/networks", json={"network": data})
    port = {"network_id": network_id("data"), "binding:vnic_type": "direct"}
    response = cloud.client.post(f"{cloud.url}/network/v2.0/ports", json={"port": port})
    assert response.status_code == 201, response.text
    return str(response.json()["port"]["id"])


def port_of(cloud: KillableCloud, port_id: str) -> dict[str, Any]:
    shown: dict[str, Any] = cloud.client.get(f"{cloud.url}/network/v2.0/ports/{port_id}").json()["port"]
    return shown


def check_port(cloud: KillableCloud, server_id: str, port_id: str, *, attached: bool) -> None:
    check_at_rest(cloud)
    assert cloud.show(server_id)["status"] == "ACTIVE"
    assert (port_of(cloud, port_id)["device_id"] == server_id) is attached
    assert len(cloud.owned_addresses(server_id)) == (1 if attached else 0)
    [domain] = cloud.domains("h1").values()
    assert ("<interface" in domain["live_xml"]) is attached
    assert ("<interface" in domain["xml"]) is attached
    assert len(domain["held"]) == (1 if attached else 0)
    nics = cloud.client.get(f"/servers/{server_id}/os-interface").json()["interfaceAttachments"]
    assert len(nics) == (1 if attached else 0)
    assert cloud.sql("SELECT count(*) FROM builds WHERE state IN ('running', 'queued')") == [(0,)]


@pytest.mark.parametrize("kill_point", kill_points("attach"), ids=kill_point_id)
def test_a_killed_attach_is_rolled_back_or_completed(cloud: KillableCloud, kill_point: KillPoint) -> None:
    journals = Journals(cloud)
    cloud.start()
    server_id, port_id = cloud.boot(cloud.flavor("f", {})), make_port(cloud)
    cloud.wait(server_id, "ACTIVE")
    cloud.arm(kill_point)
    with suppress(httpx.TransportError):
        cloud.client.post(f"/servers/{server_id}/os-interface", json={"interfaceAttachment": {"port_id": port_id}})
    cloud.wait_killed()
    journals.killed()
    cloud.start()
    # Its caller got no response, so the attach is undone unless it was complete.
    # The last part needs only the database, so a controller that survives completes it.
    attached = kill_point.step == "record-attached" and (
        kill_point.moment is Moment.CHANGED or isinstance(cloud.death, Outage)
    )
    check_port(cloud, server_id, port_id, attached=attached)
    cloud.delete(server_id)
    cloud.wait_gone(server_id)
    check_at_rest(cloud)
    assert port_of(cloud, port_id)["device_id"] == ""
    journals.check()


@pytest.mark.parametrize("kill_point", [KillPoint("unplug", SENT), *kill_points("detach")], ids=kill_point_id)
def test_a_killed_detach_is_finished(cloud: KillableCloud, kill_point: KillPoint) -> None:
    journals = Journals(cloud)
    cloud.start()
    flavor, port_id = cloud.flavor("f", {}), make_port(cloud)
    server_id = cloud.boot(flavor, networks=[{"port": port_id}])
    cloud.wait(server_id, "ACTIVE")
    cloud.arm(kill_point)
    with suppress(httpx.TransportError):
        cloud.client.delete(f"/servers/{server_id}/os-interface/{port_id}")
    cloud.wait_killed()
    journals.killed()
    cloud.start()
    check_port(cloud, server_id, port_id, attached=False)
    journals.check()


@pytest.mark.parametrize(
    "kill_point", [*(KillPoint("ports", each) for each in PART_MOMENTS), KillPoint("bind", SENT, 1)], ids=kill_point_id
)
def test_a_build_that_is_killed_while_it_binds_ports_resumes_with_each_port_once(
    cloud: KillableCloud, kill_point: KillPoint
) -> None:
    cloud.start()
    flavor, port_id = cloud.flavor("f", {}), make_port(cloud)
    cloud.arm(kill_point)
    with suppress(httpx.TransportError):
        cloud.boot(flavor, networks=[{"port": port_id}, {"uuid": network_id("default")}])
    cloud.wait_killed()
    cloud.start()
    check_at_rest(cloud)
    server_id = cloud.only_server()
    ports = cloud.client.get(f"{cloud.url}/network/v2.0/ports").json()["ports"]
    assert [port["device_id"] for port in ports] == [server_id] * 2
    cloud.delete(server_id)
    cloud.wait_gone(server_id)
    assert port_of(cloud, port_id)["device_id"] == ""
    assert [port["id"] for port in cloud.client.get(f"{cloud.url}/network/v2.0/ports").json()["ports"]] == [port_id]
    assert cloud.statuses() == ["available"] * 2
