"""python-openstackclient as people use it, against the running product."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.system.support.clients import OpenStack, openstack_client
from tests.system.support.cloud import Cloud, fleet, gpu, host, running
from tests.system.support.drives import add_iso, cds_in
from tests.system.support.moves import Guest

pytestmark = pytest.mark.slow

VERSIONS = ["2.1", "2.37", "2.47", "2.79", "2.96"]
KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAABAgMEBQYHCAkKCwwNDg8QERITFBUWFxgZGhscHR4f someone@here\n"


@pytest.fixture(scope="module")
def cloud(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cloud]:
    hosts = fleet(host("gpu001", [gpu(0x3B), gpu(0x5E)]), host("gpu002", [gpu(0x3B)]))
    with running(tmp_path_factory.mktemp("openstack"), hosts) as started:
        yield started


@pytest.fixture(scope="module")
def openstack(cloud: Cloud) -> Iterator[OpenStack]:
    with openstack_client(cloud) as client:
        yield client


@pytest.fixture(scope="module")
def image(cloud: Cloud) -> str:
    return cloud.image()


@pytest.fixture(scope="module")
def gpu_flavor(openstack: OpenStack) -> str:
    size = ("--ram", "512", "--vcpus", "1", "--disk", "1")
    openstack.ok("flavor", "create", *size, "--property", "pci_passthrough:alias=GPU:1", "gpu.small")
    return "gpu.small"


def test_flavors_are_created_changed_and_deleted(openstack: OpenStack) -> None:
    size = ("--ram", "512", "--vcpus", "2", "--disk", "1")
    created = openstack.json("flavor", "create", *size, "--id", "tiny-id", "--description", "small one", "tiny")
    assert (created["id"], created["ram"], created["vcpus"], created["description"]) == ("tiny-id", 512, 2, "small one")
    openstack.ok("flavor", "set", "--property", "pci_passthrough:alias=GPU:1", "--property", "hw:numa_nodes=1", "tiny")
    assert openstack.ok("flavor", "show", "tiny", "-c", "properties", "-f", "value").strip() == (
        "{'hw:numa_nodes': '1', 'pci_passthrough:alias': 'GPU:1'}"
    )
    openstack.ok("flavor", "unset", "--property", "hw:numa_nodes", "tiny")
    assert openstack.json("flavor", "show", "tiny")["properties"] == {"pci_passthrough:alias": "GPU:1"}
    assert "tiny" in [flavor["Name"] for flavor in openstack.json("flavor", "list", "--long")]
    openstack.ok("flavor", "delete", "tiny")
    assert "No flavor found" in openstack.refused("flavor", "show", "tiny").replace("Flavor", "flavor")


@pytest.mark.parametrize("value", ["GPU", "GPU:x", "GPU:0", "GPU:-1"])
def test_a_wrong_alias_is_refused_when_the_flavor_is_set(openstack: OpenStack, gpu_flavor: str, value: str) -> None:
    message = openstack.refused("flavor", "set", "--property", f"pci_passthrough:alias={value}", gpu_flavor)
    assert f"'{value}'" in message
    assert "NAME:COUNT" in message


def test_a_server_is_booted_operated_and_deleted(
    openstack: OpenStack, cloud: Cloud, image: str, gpu_flavor: str
) -> None:
    boot = ("server", "create", "--flavor", gpu_flavor, "--image", image, "--nic", "none", "--wait")
    created = openstack.json(*boot, "--tag", "red", "--description", "mine", "--property", "k=v", "life")
    assert created["status"] == "ACTIVE"
    assert created["OS-EXT-SRV-ATTR:instance_name"].startswith("instance-")
    server_id, its_host = created["id"], created["OS-EXT-SRV-ATTR:host"]
    assert [status for status, owner in cloud.devices().values() if owner == server_id] == ["allocated"]

    (listed,) = openstack.json("server", "list", "--long", "--name", "life")
    assert (listed["Status"], listed["Host"], listed["Properties"]) == ("ACTIVE", its_host, {"k": "v"})

    openstack.ok("server", "stop", "life")
    cloud.wait(server_id, "SHUTOFF")
    assert "vm_state stopped" in openstack.refused("server", "stop", "life")
    openstack.ok("server", "start", "life")
    cloud.wait(server_id, "ACTIVE")
    openstack.ok("server", "reboot", "--hard", "--wait", "life")
    openstack.ok("server", "reboot", "--soft", "--wait", "life")
    openstack.ok("console", "log", "show", "life")

    openstack.ok("server", "lock", "--reason", "audit", "life")
    shown = openstack.json("server", "show", "life")
    assert (shown["locked"], shown["locked_reason"]) == (True, "audit")
    openstack.ok("server", "unlock", "life")
    openstack.ok("server", "set", "--name", "renamed", "--property", "a=b", "--tag", "blue", "life")
    openstack.ok("server", "unset", "--property", "k", "--tag", "red", "renamed")
    shown = openstack.json("server", "show", "renamed")
    assert (shown["properties"], shown["tags"]) == ({"a": "b"}, ["blue"])

    events = openstack.json("server", "event", "list", "renamed")
    assert {"create", "stop", "start", "reboot"} <= {event["Action"] for event in events}
    first = next(event for event in events if event["Action"] == "create")
    assert openstack.json("server", "event", "show", "renamed", first["Request ID"])["action"] == "create"

    openstack.ok("server", "delete", "--wait", "renamed")
    assert "renamed" not in openstack.ok("server", "list")
    assert all(owner != server_id for _, owner in cloud.devices().values())


def test_several_servers_boot_in_one_request_and_on_a_named_host(
    openstack: OpenStack, cloud: Cloud, image: str, gpu_flavor: str
) -> None:
    boot = ("server", "create", "--flavor", gpu_flavor, "--image", image, "--nic", "none", "--wait")
    openstack.ok(*boot, "--min", "2", "--max", "2", "many")
    listed = {server["Name"]: server["Status"] for server in openstack.json("server", "list")}
    assert (listed["many-1"], listed["many-2"]) == ("ACTIVE", "ACTIVE")
    openstack.ok("server", "delete", "--wait", "many-1", "many-2")
    for words in (("--availability-zone", "nova:gpu002"), ("--host", "gpu002")):
        created = openstack.json(*boot, *words, "here")
        assert created["OS-EXT-SRV-ATTR:host"] == "gpu002"
        openstack.ok("server", "delete", "--wait", "here")


def test_refusals_say_what_to_do(openstack: OpenStack, image: str, gpu_flavor: str) -> None:
    boot = ("server", "create", "--image", image, "--nic", "none")
    size = ("--ram", "512", "--vcpus", "1", "--disk", "1")
    openstack.ok("flavor", "create", *size, "--property", "pci_passthrough:alias=GPUU:1", "typo")
    assert "GPUU" in openstack.refused(*boot, "--flavor", "typo", "s")
    assert "group" in openstack.refused(*boot, "--flavor", gpu_flavor, "--hint", "group=x", "s")
    assert "nohost" in openstack.refused(*boot, "--flavor", gpu_flavor, "--host", "nohost", "s")
    assert "No Server found" in openstack.refused("server", "show", "nothing")


def test_a_server_that_fits_nowhere_says_why(openstack: OpenStack, image: str) -> None:
    size = ("--ram", "512", "--vcpus", "1", "--disk", "1")
    openstack.ok("flavor", "create", *size, "--property", "pci_passthrough:alias=GPU:3", "three")
    boot = ("server", "create", "--flavor", "three", "--image", image, "--nic", "none", "--wait", "toomany")
    assert openstack.run(*boot).code != 0
    fault = openstack.json("server", "show", "toomany")["fault"]
    assert "No valid host was found" in fault["message"]
    openstack.ok("server", "delete", "--wait", "toomany")


@pytest.mark.parametrize("version", VERSIONS)
def test_boot_list_show_and_delete_work_at_each_microversion(
    openstack: OpenStack, cloud: Cloud, image: str, gpu_flavor: str, version: str
) -> None:
    nic = () if version == "2.1" else ("--nic", "none")
    name = f"at-{version}"
    boot = ("server", "create", "--flavor", gpu_flavor, "--image", image, *nic, name)
    server_id = openstack.json(*boot, version=version)["id"]
    cloud.wait(server_id, "ACTIVE")
    assert name in [server["Name"] for server in openstack.json("server", "list", version=version)]
    assert openstack.json("server", "show", name, version=version)["status"] == "ACTIVE"
    hypervisors = openstack.json("hypervisor", "list", version=version)
    assert {each["Hypervisor Hostname"] for each in hypervisors} == {"gpu001", "gpu002"}
    assert openstack.json("compute", "service", "list", version=version)
    openstack.ok("server", "delete", name, version=version)
    cloud.wait_gone(server_id)


def test_hosts_and_services_are_listed_and_changed(openstack: OpenStack) -> None:
    listed = {each["Hypervisor Hostname"]: each["State"] for each in openstack.json("hypervisor", "list")}
    assert listed == {"gpu001": "up", "gpu002": "up"}
    shown = openstack.json("hypervisor", "show", "gpu001")
    assert (shown["hypervisor_hostname"], shown["status"]) == ("gpu001", "enabled")

    def status() -> dict[str, Any]:
        services = openstack.json("compute", "service", "list", "--service", "nova-compute", "--long")
        return {each["Host"]: (each["Status"], each["Disabled Reason"]) for each in services}

    openstack.ok("compute", "service", "set", "--disable", "--disable-reason", "fan", "gpu001", "nova-compute")
    assert status()["gpu001"] == ("disabled", "fan")
    openstack.ok("compute", "service", "set", "--enable", "gpu001", "nova-compute")
    assert status() == {"gpu001": ("enabled", None), "gpu002": ("enabled", None)}
    assert openstack.json("availability", "zone", "list", "--compute")
    assert openstack.json("aggregate", "list") == []


def test_key_pairs_are_created_listed_and_deleted(openstack: OpenStack, tmp_path: Path) -> None:
    file = tmp_path / "key.pub"
    file.write_text(KEY)
    openstack.ok("keypair", "create", "--public-key", str(file), "mine")
    assert openstack.json("keypair", "show", "mine")["fingerprint"].startswith("0f:a2:0a:d7")
    assert "PRIVATE KEY" in openstack.ok("keypair", "create", "made")
    assert {pair["Name"] for pair in openstack.json("keypair", "list")} == {"mine", "made"}
    openstack.ok("keypair", "delete", "mine", "made")
    assert openstack.json("keypair", "list") == []
    file.write_text("nonsense")
    assert "public_key" in openstack.refused("keypair", "create", "--public-key", str(file), "bad")


def names(usage: Any) -> list[str]:
    return [server["name"] for server in usage["Servers"]]


def test_quotas_limits_and_usage(
    openstack: OpenStack, cloud: Cloud, image: str, gpu_flavor: str, tmp_path: Path
) -> None:
    """With the state folder's clouds.yaml, the project must be named. With a token, the client knows its project."""
    boot = ("server", "create", "--flavor", gpu_flavor, "--image", image, "--nic", "none", "--wait")
    openstack.ok(*boot, "counted")
    used = {row["Resource"]: row for row in openstack.json("quota", "show", "--compute", "--usage", "admin")}
    assert (used["instances"]["Limit"], used["instances"]["In Use"]) == (-1, 1)
    assert "counted" in names(openstack.json("usage", "show", "--project", "admin"))
    assert ["counted" in names(row) for row in openstack.json("usage", "list")] == [True]
    auth = {
        "auth_url": f"{cloud.url}/identity/v3",
        "username": "admin",
        "password": "any",
        "project_name": "admin",
        "user_domain_name": "Default",
        "project_domain_name": "Default",
    }
    clouds = tmp_path / "clouds.yaml"
    clouds.write_text(yaml.safe_dump({"clouds": {"jetbridge": {"auth_type": "password", "auth": auth}}}))
    with openstack_client(cloud, clouds) as known:
        for more in ((), ("--usage",), ("--default",)):
            limits = {row["Resource"]: row for row in known.json("quota", "show", *more)}
            assert [limits[name]["Limit"] for name in ("instances", "cores", "networks", "ports")] == [-1] * 4
        absolute = {row["Name"]: row["Value"] for row in known.json("limits", "show", "--absolute")}
        assert absolute["total_instances_used"] == 1
        assert "counted" in names(known.json("usage", "show"))
    openstack.ok("server", "delete", "--wait", "counted")


def test_an_installer_gets_a_boot_volume_and_a_driver_cd(cloud: Cloud, openstack: OpenStack) -> None:
    installer, drivers = add_iso(cloud), add_iso(cloud)
    options = (
        "--flavor",
        cloud.flavor("desktop", {}),
        "--image",
        installer,
        "--nic",
        "none",
        "--boot-from-volume",
        "1",
    )
    cd = f"source_type=image,device_type=cdrom,uuid={drivers}"
    guest = Guest(cloud, openstack.json("server", "create", *options, "--block-device", cd, "desktop")["id"])
    assert (guest.wait_stable(), cds_in(guest)) == ("ACTIVE", [installer, drivers])
    cloud.delete(guest.id)
    cloud.wait_gone(guest.id)
