"""The embedded accelerator service, from a device profile to a device in the guest and its release."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path

import pytest

from jetbridge.errors import InvalidConfiguration
from tests.system.conftest import deployed
from tests.system.support.accelerators import (
    HOSTS,
    T4,
    Accelerators,
)
from tests.system.support.clients import openstack_client
from tests.system.support.cloud import fleet, gpu, host, new_cloud
from tests.system.support.invariants import check_at_rest


@pytest.fixture(scope="module")
def accelerators(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Accelerators]:
    with deployed(request, tmp_path_factory.mktemp("accelerators"), HOSTS) as cloud:
        accelerators = Accelerators(cloud)
        accelerators.prepare()
        yield accelerators


def delete_and_check_released(accelerators: Accelerators, server: str) -> None:
    accelerators.cloud.delete(server)
    accelerators.cloud.wait_gone(server)
    accelerators.check_nothing_left()


def test_a_profile_gives_the_guest_a_device_that_a_delete_releases(accelerators: Accelerators) -> None:
    server = accelerators.boot("one")
    accelerators.cloud.wait(server, "ACTIVE")
    (arq,) = accelerators.arqs()
    assert (arq["state"], arq["hostname"], arq["instance_uuid"], arq["attach_handle_type"]) == (
        "Bound",
        "h1",
        server,
        "PCI",
    )
    check_at_rest(accelerators.cloud)
    (hostdev,) = accelerators.xml(server, "h1").hostdevs
    assert hostdev.managed
    assert f"{hostdev.source.bus:02x}" == arq["attach_handle_info"]["bus"]
    with openstack_client(accelerators.cloud) as openstack:
        (listed,) = openstack.json("accelerator", "arq", "list", "--long")
        assert (listed["state"], listed["hostname"], listed["instance_uuid"]) == ("Bound", "h1", server)
        assert {device["hostname"] for device in openstack.json("accelerator", "device", "list")} == {"h1", "h2", "h3"}
        assert len(openstack.json("accelerator", "deployable", "list")) == 6
        assert "delete the server" in openstack.refused("accelerator", "arq", "delete", arq["uuid"])
        assert (
            json.loads(openstack.ok("accelerator", "device", "profile", "show", "one", "-f", "json"))["name"] == "one"
        )
    delete_and_check_released(accelerators, server)


def test_a_two_group_profile_takes_two_devices_and_a_later_server_is_refused(accelerators: Accelerators) -> None:
    both = accelerators.boot("two")
    accelerators.cloud.wait(both, "ACTIVE")
    assert len(accelerators.xml(both, "h1").hostdevs) == 2
    late = accelerators.boot("one")
    assert "No valid host" in accelerators.cloud.wait(late, "ERROR")["fault"]["message"]
    assert {arq["instance_uuid"] for arq in accelerators.arqs()} == {both}
    accelerators.cloud.delete(late)
    delete_and_check_released(accelerators, both)
    again = accelerators.boot("two")
    accelerators.cloud.wait(again, "ACTIVE")
    delete_and_check_released(accelerators, again)


def test_a_function_and_a_mediated_device_may_be_mixed(accelerators: Accelerators) -> None:
    server = accelerators.boot("mixed")
    accelerators.cloud.wait(server, "ACTIVE")
    guest = accelerators.xml(server, "h2")
    assert [str(hostdev.source) for hostdev in guest.hostdevs] == ["0000:03:00.0"]
    (mdev,) = guest.mdevs
    assert mdev.uuid in {arq["attach_handle_uuid"] for arq in accelerators.arqs()}
    view = accelerators.cloud.client.get(f"{accelerators.cloud.url}/jetbridge/v1/servers/{server}").json()["server"]
    assert {each["held_as"] for each in view["accelerators"]} == {"0000:03:00.0", mdev.uuid}
    assert {each["arq"] for each in view["accelerators"]} == {arq["uuid"] for arq in accelerators.arqs()}
    delete_and_check_released(accelerators, server)


@pytest.mark.parametrize("key", ["resources:VGPU", "resources1:VGPU"])
def test_a_flavors_own_resources_are_never_an_accelerator(accelerators: Accelerators, key: str) -> None:
    """The accelerator service's mdevs also have the class VGPU, but reach a guest only through an accelerator request."""
    cloud = accelerators.cloud
    flavor = cloud.flavor(key.replace(":", "-"), {key: "1"})
    body = {"name": "s", "flavorRef": flavor, "imageRef": cloud.image(), "networks": "none"}
    response = cloud.client.post("/servers", json={"server": body})
    assert response.status_code == 400
    assert "accel:device_profile=" in response.json()["badRequest"]["message"]


def test_a_failed_binding_of_one_of_two_accelerators_fails_the_build_and_leaks_nothing(
    accelerators: Accelerators,
) -> None:
    cloud = accelerators.cloud
    cloud.execute_sql("UPDATE attach_handles SET arq_uuid = 'somebody' WHERE address = '0000:02:00.0'")
    cloud.execute_sql(  # the scheduler counts a handle as free until its request has a claim
        "INSERT INTO server_arqs (instance_uuid, build_id, profile, project_id, requester_id, attach_info, arq_uuid)"
        " VALUES ('other', 0, 'one', 'p', '', '{}', 'somebody')"
    )
    server = accelerators.boot("two")
    fault = cloud.wait(server, "ERROR")["fault"]["message"]
    assert "is BindFailed" in fault
    cloud.execute_sql("UPDATE attach_handles SET arq_uuid = NULL WHERE arq_uuid = 'somebody'")
    cloud.execute_sql("DELETE FROM server_arqs WHERE arq_uuid = 'somebody'")
    accelerators.check_nothing_left()
    assert cloud.domains("h1") == {}
    cloud.delete(server)
    cloud.wait_gone(server)
    again = accelerators.boot("two")  # succeeds only if the failed allocation was deleted
    cloud.wait(again, "ACTIVE")
    delete_and_check_released(accelerators, again)


def test_a_stopped_server_keeps_its_accelerator(accelerators: Accelerators) -> None:
    server = accelerators.boot("one")
    cloud = accelerators.cloud
    cloud.wait(server, "ACTIVE")
    before = accelerators.arqs()
    cloud.act(server, "os-stop")
    cloud.wait(server, "SHUTOFF")
    cloud.update_resources("h1")
    assert accelerators.arqs() == before
    cloud.act(server, "os-start")
    cloud.wait(server, "ACTIVE")
    cloud.act(server, "reboot", {"type": "HARD"})
    cloud.wait(server, "ACTIVE")
    assert len(accelerators.xml(server, "h1").hostdevs) == 1
    delete_and_check_released(accelerators, server)


@pytest.mark.parametrize("name", ["missing", "", "one,one"])
def test_an_unknown_profile_is_refused_at_once(accelerators: Accelerators, name: str) -> None:
    cloud = accelerators.cloud
    flavor = cloud.flavor(f"asks for {name!r}", {"accel:device_profile": name})
    body = {"name": "s", "imageRef": cloud.image(), "flavorRef": flavor, "networks": "none"}
    response = cloud.client.post("/servers", json={"server": body})
    assert response.status_code == 400
    assert f"'{name}'" in response.text


def test_a_leftover_accelerator_request_is_deleted_by_the_next_pass(accelerators: Accelerators) -> None:
    """Simulate an accelerator service that was unreachable when the server was deleted."""
    cloud = accelerators.cloud
    server = accelerators.boot("one")
    cloud.wait(server, "ACTIVE")
    (arq,) = accelerators.arqs()
    cloud.delete(server)
    cloud.wait_gone(server)
    accelerators.check_nothing_left()
    cloud.execute_sql(
        "INSERT INTO accelerator_requests (uuid, state, project_id, device_profile_name, device_profile_group_id,"
        " profile_group,"
        " hostname, device_rp_uuid, instance_uuid) VALUES (:uuid, 'Bound', 'p', 'one', 0, '{}', 'h1', :rp, :server)",
        uuid=arq["uuid"],
        rp=arq["device_rp_uuid"],
        server=server,
    )
    cloud.execute_sql(
        "INSERT INTO server_arqs (instance_uuid, build_id, profile, project_id, requester_id, arq_uuid, hostname,"
        " attach_info)"
        " VALUES (:server, 1, 'one', 'p', 'device_profile_0', :uuid, 'h1', '{}')",
        uuid=arq["uuid"],
        server=server,
    )
    cloud.execute_sql("UPDATE attach_handles SET arq_uuid = :uuid WHERE address = '0000:01:00.0'", uuid=arq["uuid"])
    cloud.update_resources("h1")
    accelerators.check_nothing_left()


def test_a_host_with_a_device_in_both_device_specs_does_not_start(tmp_path: Path) -> None:
    both = host("h1", [gpu(1)], config={"accelerator": {"device_spec": [{**T4, "type": "GPU"}]}})
    cloud = new_cloud(tmp_path)
    cloud.write_fleet(fleet(both))
    with pytest.raises(
        InvalidConfiguration, match=r"0000:01:00.0 .*\[pci\]device_spec \{.*\[accelerator\]device_spec \{"
    ):
        cloud.start()


def test_a_card_by_alias_and_its_vfs_by_profile_exclude_each_other(accelerators: Accelerators) -> None:
    cloud = accelerators.cloud
    card = cloud.flavor("card", {"pci_passthrough:alias": "CARD:1"})
    part = accelerators.boot("slice")
    cloud.wait(part, "ACTIVE")
    refused = cloud.boot(card)
    assert "No valid host" in cloud.wait(refused, "ERROR")["fault"]["message"]
    cloud.delete(refused)
    delete_and_check_released(accelerators, part)
    whole = cloud.boot(card)
    cloud.wait(whole, "ACTIVE")
    assert cloud.owned_addresses(whole) == ["0000:81:00.0"]
    late = accelerators.boot("slice")
    cloud.wait(late, "ERROR")
    assert accelerators.arqs() == []
    for server in (late, whole):
        cloud.delete(server)
        cloud.wait_gone(server)
    again = accelerators.boot("slice")
    cloud.wait(again, "ACTIVE")
    delete_and_check_released(accelerators, again)
