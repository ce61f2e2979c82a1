"""Validating and storing ``POST /servers``."""

from __future__ import annotations

import base64
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from jetbridge.db import actions, flavors, operations, request_specs, servers
from jetbridge.model.image import ImageStatus, Visibility
from jetbridge.model.networks.guest_names import default_hostname
from jetbridge.model.networks.network import network_id
from jetbridge.pci.request import NumaPolicy
from tests.servers.cyborg import fake_cyborg
from tests.unit.api.app import PasswordFile
from tests.unit.api.clouds import IMAGE, Cloud, message, open_cloud, put_image

OTHER_IMAGE = "22222222-2222-4333-8444-555555555555"


def test_the_request_spec_is_stored_before_scheduling(cloud: Cloud) -> None:
    cloud.flavor("gpu", {"pci_passthrough:alias": "GPU:2", "hw:numa_nodes": "1"}, vcpus=2)
    response = cloud.boot("gpu", metadata={"k": "v"}, tags=["t"], description="d")
    server_id = response.json()["server"]["id"]
    assert response.headers["location"].endswith(f"/compute/v2.1/servers/{server_id}")
    assert cloud.sent_steps("build") == [("conductor", server_id, "select-host")]

    with cloud.database.read() as conn:
        server = servers.get(conn, server_id)
        spec = request_specs.get(conn, server_id)
        requests = servers.pci_requests(conn, server_id)
        (action,) = actions.of_server(conn, server_id)
    assert spec.pci_requests == requests
    assert [(request.alias_name, request.count) for request in requests] == [("GPU", 2)]
    assert spec.flavor.extra_specs["pci_passthrough:alias"] == "GPU:2"
    assert spec.numa_topology is not None
    assert len(spec.numa_topology.cells) == 1
    assert (server.metadata, server.tags, server.display_description) == ({"k": "v"}, ("t",), "d")
    request_id = response.headers["x-openstack-request-id"]
    assert server.request_id == action.request_id == request_id
    assert cloud.inbox.messages[0][3].request_id == request_id


def test_an_unknown_alias_is_refused_at_boot_by_name(cloud: Cloud) -> None:
    cloud.flavor("typo", {"pci_passthrough:alias": "GPUU:1"})
    response = cloud.boot("typo")
    assert response.status_code == 400
    assert "GPUU" in message(response)
    assert cloud.get("/servers").json()["servers"] == []
    assert cloud.handled_messages() == []


@pytest.mark.parametrize("value", ["gpu", "gpu:x", "gpu:0", "gpu:-1"])
@pytest.mark.parametrize("version", ["2.37", "2.96"])
def test_a_malformed_alias_in_a_stored_flavor_is_refused_at_boot(cloud: Cloud, value: str, version: str) -> None:
    """The flavor API refuses such values, but an edited or older database may hold one."""
    cloud.flavor("old", {"pci_passthrough:alias": "GPU:1"})
    cloud.database.write(lambda conn: flavors.set_extra_specs(conn, "old", {"pci_passthrough:alias": value}))
    response = cloud.boot("old", version=version)
    assert response.status_code == 400
    assert repr(value) in message(response)
    assert "NAME:COUNT" in message(response)
    assert cloud.get("/servers").json()["servers"] == []


def test_policies_of_flavor_and_image_that_differ_are_403(cloud: Cloud) -> None:
    put_image(cloud.services, OTHER_IMAGE, properties={"hw_pci_numa_affinity_policy": "required"})
    cloud.flavor("gpu", {"pci_passthrough:alias": "GPU:1", "hw:pci_numa_affinity_policy": "preferred"})
    response = cloud.boot("gpu", imageRef=OTHER_IMAGE)
    assert response.status_code == 403
    assert "preferred" in message(response)


def test_the_images_numa_policy_applies_to_the_pci_requests(cloud: Cloud) -> None:
    put_image(cloud.services, OTHER_IMAGE, properties={"hw_pci_numa_affinity_policy": "required"})
    cloud.flavor("gpu", {"pci_passthrough:alias": "GPU:1"})
    server_id = cloud.booted("gpu", imageRef=OTHER_IMAGE)
    with cloud.database.read() as conn:
        (request,) = servers.pci_requests(conn, server_id)
    assert request.numa_policy is NumaPolicy.REQUIRED


def test_a_topology_that_cannot_be_built_is_400(cloud: Cloud) -> None:
    cloud.flavor("odd", {"hw:numa_nodes": "3"}, vcpus=2)
    response = cloud.boot("odd")
    assert response.status_code == 400
    assert "hw:numa_nodes" in message(response)


def test_one_request_creates_several_servers(cloud: Cloud) -> None:
    cloud.flavor("gpu", {"pci_passthrough:alias": "GPU:1"})
    response = cloud.boot("gpu", min_count=2, max_count=3, return_reservation_id=True)
    reservation = response.json()["reservation_id"]
    (payload,) = cloud.inbox.wait("run_operation")
    with cloud.database.read() as conn:
        first = operations.get(conn, payload["operation_id"])
        uuids = [operations.get(conn, each).instance_uuid for each in (first.id, *first.details["followers"])]
        created = [servers.get(conn, uuid) for uuid in uuids]
        ids = {request.request_id for uuid in uuids for request in servers.pci_requests(conn, uuid)}
    assert [server.display_name for server in created] == ["web-1", "web-2", "web-3"]
    assert [server.launch_index for server in created] == [0, 1, 2]
    assert {server.reservation_id for server in created} == {reservation}
    assert len(ids) == 3
    assert len(cloud.get(f"/servers?reservation_id={reservation}").json()["servers"]) == 3


def test_networks_become_nics_with_their_own_addresses(cloud: Cloud) -> None:
    cloud.flavor()
    for networks in ("auto", [{"uuid": network_id("default")}], [{"uuid": "default", "tag": "front"}]):
        server_id = cloud.booted(networks=networks)
        (nic,) = cloud.get(f"/servers/{server_id}/os-interface", version="2.96").json()["interfaceAttachments"]
        assert nic["net_id"] == network_id("default")
        assert nic["mac_addr"].startswith("fa:16:3e:")
        assert nic["tag"] == ("front" if "tag" in networks[0] else None)
        # Clients take a server without any entry here for one that failed.
        assert cloud.get(f"/servers/{server_id}").json()["server"]["addresses"] == {"default": []}
        assert cloud.get(f"/servers/{server_id}/ips/default").json() == {"default": []}
        assert cloud.get(f"/servers/{server_id}/ips/nope").status_code == 404
    assert cloud.get(f"/servers/{cloud.booted()}/os-interface").json() == {"interfaceAttachments": []}


def test_the_networks_field_follows_the_microversion(cloud: Cloud) -> None:
    cloud.flavor()
    body: dict[str, Any] = {"name": "web", "imageRef": IMAGE, "flavorRef": "small"}
    assert cloud.request("POST", "/servers", {"server": body}, version="2.36").status_code == 202
    missing = cloud.request("POST", "/servers", {"server": body}, version="2.37")
    assert missing.status_code == 400
    assert "'networks' is a required property" in message(missing)
    words = cloud.request("POST", "/servers", {"server": {**body, "networks": "none"}}, version="2.36")
    assert words.status_code == 400


@pytest.mark.parametrize(
    ("more", "expected"),
    [
        ({"name": ""}, "name"),
        ({"name": "x" * 256}, "name"),
        ({"imageRef": "not-an-id"}, "imageRef"),
        ({"imageRef": ""}, "imageRef"),
        ({"imageRef": OTHER_IMAGE}, OTHER_IMAGE),
        ({"flavorRef": "nope"}, "nope"),
        ({"min_count": 3, "max_count": 2}, "min_count must be <= max_count"),
        ({"max_count": 1001}, "max_count"),
        ({"min_count": 0}, "min_count"),
        ({"networks": [{"port": "x"}]}, "Port x could not be found"),
        ({"networks": [{}]}, "'uuid' or 'port'"),
        ({"networks": [{"port": "x"}], "max_count": 2}, "a port is one NIC"),
        ({"networks": [{"port": "x", "fixed_ip": "10.0.0.1"}]}, "fixed_ip"),
        ({"networks": [{"uuid": "nope"}]}, "nope"),
        ({"networks": "some"}, "networks"),
        ({"networks": None}, "networks"),
        ({"networks": [{"uuid": "default", "tag": "a"}, {"uuid": "default", "tag": "a"}]}, "not unique"),
        ({"key_name": "nope"}, "'nope'"),
        ({"user_data": "§"}, "base64"),
        ({"user_data": "A" * 65536}, "user_data"),
        ({"availability_zone": "mars"}, "'mars'"),
        ({"availability_zone": "nova:nohost"}, "nohost"),
        ({"availability_zone": "nova:gpu001", "host": "gpu001"}, "use one of"),
        ({"host": "nohost"}, "nohost"),
        ({"hypervisor_hostname": "nonode"}, "nonode"),
        ({"hostname": "a", "max_count": 2}, "hostname"),
        ({"hostname": "-a"}, "hostname"),
        ({"metadata": {"k": 1}}, "metadata.k"),
        ({"metadata": {"a/b": "x"}}, "metadata"),
        ({"metadata": {"k": "x" * 256}}, "metadata.k"),
        ({"personality": [{"path": "/a", "contents": ""}]}, "write_files"),
        ({"tags": ["a/b"]}, "tags"),
        ({"tags": [str(n) for n in range(51)]}, "tags"),
        ({"trusted_image_certificates": ["x"]}, "signatures"),
        ({"personality": []}, "'personality'"),
        ({"security_groups": [{"name": "x"}]}, "Security group 'x' could not be found"),
        ({"accessIPv4": "1.2.3"}, "accessIPv4"),
        ({"adminPass": 1}, "adminPass"),
        ({"OS-DCF:diskConfig": "SOMETIMES"}, "OS-DCF:diskConfig"),
        ({"block_device_mapping": [{}]}, "needs volume_id or snapshot_id"),
        ({"block_device_mapping_v2": [{"source_type": "volume", "uuid": IMAGE}]}, "could not be found"),
        (
            {"block_device_mapping_v2": [{"source_type": "image", "destination_type": "volume", "uuid": IMAGE}]},
            "destination_type='volume'",
        ),
        (
            {"block_device_mapping_v2": [{"source_type": "image", "boot_index": 1, "uuid": IMAGE}]},
            "boot_index=1",
        ),
        ({"block_device_mapping_v2": [{"source_type": "image", "uuid": OTHER_IMAGE}]}, "differs from imageRef"),
        ({"block_device_mapping_v2": [{"source_type": "image"}]}, "uuid is missing"),
        ({"block_device_mapping_v2": [{"source_type": "image", "uuid": IMAGE}] * 2}, "2 mappings"),
        (
            {"block_device_mapping_v2": [{"source_type": "image", "uuid": IMAGE, "volume_type": "fast"}]},
            "volume_type='fast'",
        ),
    ],
)
def test_an_invalid_create_is_400_with_the_cause_and_stores_nothing(
    shared_cloud: Cloud, more: dict[str, Any], expected: str
) -> None:
    response = shared_cloud.boot(**more)
    assert response.status_code == 400
    assert expected in message(response)
    assert shared_cloud.handled_messages() == []
    assert shared_cloud.get("/servers").json() == {"servers": []}


@pytest.mark.parametrize(
    ("field", "value", "since"),
    [
        ("description", "d", 19),
        ("tags", ["t"], 52),
        ("host", "gpu001", 74),
        ("hypervisor_hostname", "gpu001", 74),
        ("hostname", "guest", 90),
    ],
)
def test_fields_exist_from_their_version_on(cloud: Cloud, field: str, value: object, since: int) -> None:
    cloud.flavor()
    networks = {"networks": []} if since <= 37 else {}
    before = cloud.boot(version=f"2.{since - 1}", **{**networks, field: value})
    assert before.status_code == 400
    assert f"{field!r} was unexpected" in message(before)
    assert cloud.boot(version=f"2.{since}", **{**networks, field: value}).status_code == 202


def test_the_boot_disk_may_be_named_as_a_mapping(cloud: Cloud) -> None:
    cloud.flavor()
    device = {
        "uuid": IMAGE,
        "boot_index": 0,
        "source_type": "image",
        "destination_type": "local",
        "delete_on_termination": True,
    }
    for image in (IMAGE, ""):
        assert cloud.boot(imageRef=image, block_device_mapping_v2=[device]).status_code == 202


@pytest.mark.parametrize("hint", ["group", "same_host", "different_host", "query"])
def test_malformed_or_unsupported_hints_are_refused(cloud: Cloud, hint: str) -> None:
    cloud.flavor()
    body = {
        "server": {"name": "web", "imageRef": IMAGE, "flavorRef": "small", "networks": "none"},
        "OS-SCH-HNT:scheduler_hints": {hint: "x"},
    }
    response = cloud.request("POST", "/servers", body, version="2.96")
    assert response.status_code == 400
    assert hint in message(response)


def test_a_flavors_request_groups_are_stored_in_the_request_spec(cloud: Cloud) -> None:
    cloud.flavor(specs={"resources1:VGPU": "1", "trait1:CUSTOM_FAST": "required", "resources:PCPU": "0"})
    server_id = cloud.boot().json()["server"]["id"]
    with cloud.database.read() as conn:
        (group,) = request_specs.get(conn, server_id).groups
    assert (group.requester_id, group.resources, group.required) == ("1", {"VGPU": 1}, {"CUSTOM_FAST"})


@pytest.mark.parametrize(
    ("specs", "required"),
    [
        ({"hw:pci_numa_affinity_policy": "required"}, []),
        ({"hw:pci_numa_affinity_policy": "socket"}, [{"COMPUTE_SOCKET_PCI_NUMA_AFFINITY"}]),
        (
            {"hw:pci_numa_affinity_policy": "socket", "resources1:VGPU": "1", "trait:CUSTOM_A": "required"},
            [{"COMPUTE_SOCKET_PCI_NUMA_AFFINITY", "CUSTOM_A"}, set()],
        ),
    ],
)
def test_the_socket_policy_requires_the_socket_affinity_trait(
    cloud: Cloud, specs: dict[str, str], required: list[set[str]]
) -> None:
    cloud.flavor(specs=specs)
    server = cloud.booted()
    with cloud.database.read() as conn:
        assert [group.required for group in request_specs.get(conn, server).groups] == required


def test_a_non_numeric_resource_amount_is_refused_with_its_key(cloud: Cloud) -> None:
    cloud.flavor(specs={"resources:VGPU": "many"})
    response = cloud.boot()
    assert response.status_code == 400
    assert "'many' for extra spec resources:VGPU" in message(response)


def test_a_missing_ambiguous_or_unreadable_device_profile_is_refused(cloud: Cloud) -> None:
    cloud.flavor(specs={"accel:device_profile": "fast"})
    response = cloud.boot()
    assert response.status_code == 400
    assert "[cyborg]endpoint_override" in message(response)
    with fake_cyborg() as cyborg:
        cloud.client.app.state.services = replace(cloud.services, accelerator_client=cyborg.client)  # type: ignore[attr-defined]
        for status, content, expected in (
            (200, {"device_profiles": []}, "got nothing"),
            (200, {"device_profiles": [{}, {}]}, "got 2"),
            (500, {}, "invalid response"),
        ):
            cyborg.answer = lambda request, found=(status, content): found  # type: ignore[misc]
            response = cloud.boot()
            assert response.status_code == 400
            assert expected in message(response)
            assert "'fast'" in message(response)
    assert cloud.get("/servers").json()["servers"] == []


def test_a_device_profile_becomes_request_groups(cloud: Cloud) -> None:
    cloud.flavor(specs={"accel:device_profile": "fast"})
    groups = [{"resources:FPGA": "1", "trait:CUSTOM_A": "required"}, {"resources:PGPU": "1", "accel:function_id": "x"}]
    with fake_cyborg() as cyborg:
        cloud.client.app.state.services = replace(cloud.services, accelerator_client=cyborg.client)  # type: ignore[attr-defined]
        cyborg.answer = lambda request: (200, {"device_profiles": [{"uuid": "u", "name": "fast", "groups": groups}]})
        server = cloud.booted()
    with cloud.database.read() as conn:
        wanted = request_specs.get(conn, server).groups
    assert [(group.requester_id, dict(group.resources), group.required) for group in wanted] == [
        ("", {}, {"COMPUTE_ACCELERATORS"}),
        ("device_profile_0", {"FPGA": 1}, {"CUSTOM_A"}),
        ("device_profile_1", {"PGPU": 1}, frozenset()),
    ]


def test_custom_scheduler_hints_are_stored(cloud: Cloud) -> None:
    cloud.flavor()
    body = {
        "server": {"name": "web", "imageRef": IMAGE, "flavorRef": "small", "networks": "none"},
        "os:scheduler_hints": {"rack": "r1", "near": ["a", "b"]},
    }
    server_id = cloud.request("POST", "/servers", body, version="2.96").json()["server"]["id"]
    with cloud.database.read() as conn:
        assert request_specs.get(conn, server_id).hints == {"rack": ("r1",), "near": ("a", "b")}


@pytest.mark.parametrize(
    "where",
    [
        {"availability_zone": "nova:gpu002"},
        {"availability_zone": "nova::gpu002"},
        {"availability_zone": "nova:gpu002:gpu002"},
        {"host": "gpu002"},
        {"hypervisor_hostname": "gpu002"},
        {"host": "gpu002", "hypervisor_hostname": "gpu002"},
    ],
)
def test_a_host_may_be_named(cloud: Cloud, where: dict[str, str]) -> None:
    cloud.flavor()
    server_id = cloud.booted(**where)
    with cloud.database.read() as conn:
        assert request_specs.get(conn, server_id).force_host == "gpu002"


def test_only_admins_name_hosts(tmp_path: Path) -> None:
    users = PasswordFile(tmp_path / "passwords")
    admin, guest = users.add("admin", "a", "admin", "admin"), users.add("guest", "g", "guests", "member")
    with open_cloud(tmp_path, settings=users.settings) as cloud:
        flavor = {"name": "small", "id": "small", "ram": 1, "vcpus": 1, "disk": 1}
        assert cloud.request("POST", "/flavors", {"flavor": flavor}, headers=admin).status_code == 200
        for where in ({"availability_zone": "nova:gpu001"}, {"host": "gpu001"}):
            body = {"name": "web", "imageRef": IMAGE, "flavorRef": "small", "networks": "none", **where}
            assert cloud.request("POST", "/servers", {"server": body}, version="2.96", headers=guest).status_code == 403


@pytest.mark.parametrize(
    ("image", "expected"),
    [
        ({"status": ImageStatus.QUEUED}, "not active"),
        ({"min_ram": 1024}, "min_ram=1024"),
        ({"min_disk": 2}, "min_disk=2"),
        ({"virtual_size": 2 * 1024**3}, "disk is too small"),
    ],
)
def test_the_image_must_fit_the_flavor(cloud: Cloud, image: dict[str, Any], expected: str) -> None:
    put_image(cloud.services, OTHER_IMAGE, **image)
    cloud.flavor()
    response = cloud.boot(imageRef=OTHER_IMAGE)
    assert response.status_code == 400
    assert expected in message(response)


def test_a_root_disk_of_0_is_as_large_as_the_image(cloud: Cloud) -> None:
    put_image(cloud.services, OTHER_IMAGE, virtual_size=50 * 1024**3, min_disk=40)
    cloud.flavor(disk=0)
    assert cloud.boot(imageRef=OTHER_IMAGE).status_code == 202


def test_another_projects_private_image_is_not_found(tmp_path: Path) -> None:
    users = PasswordFile(tmp_path / "passwords")
    admin, guest = users.add("admin", "a", "admin", "admin"), users.add("guest", "g", "guests", "member")
    with open_cloud(tmp_path, settings=users.settings) as cloud:
        put_image(cloud.services, OTHER_IMAGE, visibility=Visibility.PRIVATE)
        flavor = {"name": "small", "id": "small", "ram": 512, "vcpus": 1, "disk": 1}
        cloud.request("POST", "/flavors", {"flavor": flavor}, headers=admin)
        body = {"name": "web", "imageRef": OTHER_IMAGE, "flavorRef": "small", "networks": "none"}
        response = cloud.request("POST", "/servers", {"server": body}, version="2.96", headers=guest)
        assert response.status_code == 400
        assert "could not be found" in message(response)


def test_key_user_data_and_config_drive_reach_the_server(cloud: Cloud) -> None:
    cloud.flavor()
    key = cloud.request("POST", "/os-keypairs", {"keypair": {"name": "k"}}).json()["keypair"]
    data = base64.b64encode(b"#!/bin/sh\n").decode()
    server_id = cloud.booted(key_name="k", user_data=data, config_drive=True)
    with cloud.database.read() as conn:
        server, kept = servers.get(conn, server_id), servers.keypair(conn, server_id)
    assert (server.key_name, server.user_data, server.config_drive) == ("k", data, True)
    assert kept is not None
    assert kept["public_key"] == key["public_key"]
    shown = cloud.get(f"/servers/{server_id}", version="2.3").json()["server"]
    assert (shown["config_drive"], shown["OS-EXT-SRV-ATTR:user_data"]) == ("True", data)


def test_a_boot_without_a_conductor_is_503_and_leaves_the_server_in_error(cloud: Cloud) -> None:
    cloud.flavor()
    cloud.services.bus.withdraw("conductor")
    response = cloud.boot()
    assert response.status_code == 503
    (server,) = cloud.get("/servers/detail").json()["servers"]
    assert server["status"] == "ERROR"
    assert "conductor" in server["fault"]["message"]


@pytest.mark.parametrize(
    ("name", "hostname"),
    [
        ("web", "web"),
        ("My Server_1", "my-server-1"),
        ("a.b", "a-b"),
        ("-x-", "x"),
        ("日本", "server-ID"),
        ("x" * 200, "x" * 63),
        ("42", "server-42"),
        ("0x2A", "server-0x2a"),
        ("Localhost", "server-localhost"),
        ("训练1", "server-1-ID"),
        ("训练-gpu", "gpu-ID"),
        ("é" + "x" * 200, "x" * 54 + "-ID"),
        ("9" * 200, "server-" + "9" * 56),
        ("4090-a", "4090-a"),
    ],
)
def test_hostnames_are_derived_from_server_names(name: str, hostname: str) -> None:
    assert default_hostname(name, "ID") == hostname
