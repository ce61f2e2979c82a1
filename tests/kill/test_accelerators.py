"""SIGKILL around each call that gives a server accelerators, from its flavor or a port.

After a restart the operation resumes, and its delete leaves nothing allocated or bound.
"""

from __future__ import annotations

import pytest

from jetbridge.model.networks.network import network_id
from jetbridge.steps.observer import Moment
from tests.kill.steps import PART_MOMENTS
from tests.system.support.accelerators import HOSTS, Accelerators
from tests.system.support.child import SENT, KillableCloud, KillPoint, killed_at
from tests.system.support.invariants import check_at_rest

STEPS = [KillPoint(step, moment) for step in ("create-arqs", "bind-arqs") for moment in PART_MOMENTS]
CALLS = [KillPoint(f"{method} /accelerator_requests", SENT) for method in ("POST", "PATCH", "GET", "DELETE")]
ON_THE_HOST = [
    # The second step with this name belongs to the delete.
    KillPoint(step, moment, skip)
    for skip in (0, 1)
    for step in ("accelerators", "ports")
    for moment in PART_MOMENTS
]


@pytest.fixture
def cloud(killable: KillableCloud) -> KillableCloud:
    killable.write_fleet(HOSTS)
    killable.start()
    Accelerators(killable).prepare()
    return killable


def make_port(cloud: KillableCloud) -> str:
    """Create a port that is backed by an accelerator."""
    network = {"name": "data", "provider:network_type": "flat", "provider:physical_network": "n1"}
    cloud.client.post(f"{cloud.url}/network/v2.0/networks", json={"network": network})
    port = {
        "network_id": network_id("data"),
        "binding:vnic_type": "accelerator-direct-physical",
        "device_profile": "nic",
    }
    response = cloud.client.post(f"{cloud.url}/network/v2.0/ports", json={"port": port})
    assert response.status_code == 201, response.text
    return str(response.json()["port"]["id"])


def kill_point_id(kill_point: KillPoint) -> str:
    return f"{kill_point.step}-{kill_point.moment}-{kill_point.skip}".replace(" /", "-")


@pytest.mark.parametrize("kill_point", [*STEPS, *CALLS, *ON_THE_HOST], ids=kill_point_id)
def test_a_killed_build_or_delete_releases_its_accelerators(cloud: KillableCloud, kill_point: KillPoint) -> None:
    cloud.stop()
    with killed_at(cloud, kill_point):
        server = Accelerators(cloud).boot("two", networks=[{"port": make_port(cloud)}])
        cloud.wait(server, "ACTIVE")
        cloud.delete(server)
    cloud.start()
    accelerators = Accelerators(cloud)
    server = cloud.only_server()
    check_at_rest(cloud)
    if cloud.client.get(f"/servers/{server}").status_code == 200:
        assert cloud.show(server)["status"] == "ACTIVE"
        cloud.delete(server)
        cloud.wait_gone(server)
    cloud.update_resources("h1")
    accelerators.check_nothing_left()
    assert cloud.domains("h1") == {}
    (port,) = cloud.client.get(f"{cloud.url}/network/v2.0/ports").json()["ports"]
    assert (port["device_id"], port["binding:profile"]) == ("", {})
    again = accelerators.boot("two", networks=[{"port": port["id"]}])
    cloud.wait(again, "ACTIVE")
    cloud.delete(again)
    cloud.wait_gone(again)
    accelerators.check_nothing_left()


@pytest.mark.parametrize("moment", PART_MOMENTS)
def test_a_card_can_be_shared_again_after_its_servers_delete_was_killed(cloud: KillableCloud, moment: Moment) -> None:
    """The card is freed in a separate step, because the accelerator service also assigns parts of it."""
    cloud.stop()
    with killed_at(cloud, KillPoint("devices", moment)):
        server = cloud.boot(cloud.flavor("card", {"pci_passthrough:alias": "CARD:1"}))
        cloud.wait(server, "ACTIVE")
        cloud.delete(server)
    cloud.start()
    cloud.wait_gone(server)
    cloud.update_resources("h3")
    check_at_rest(cloud)
    part = Accelerators(cloud).boot("slice")
    cloud.wait(part, "ACTIVE")
