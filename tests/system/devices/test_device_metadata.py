"""What the config drive tells a guest about its ports."""

import json
import re
from pathlib import Path

import pytest
from lxml import etree

from tests.system.support import volumes
from tests.system.support.cloud import VF_CARD, host, running
from tests.system.support.logins import drive_files
from tests.system.support.moves import Guest, post

SPEC = [{"vendor_id": VF_CARD["vendor_id"], "physical_network": "n1"}]


@pytest.fixture
def cloud(tmp_path):
    fleet = {"hosts": [host("h1", [VF_CARD])], "config": {"pci": {"device_spec": SPEC}}}
    with running(tmp_path, fleet) as started:
        yield started


def new_port(cloud, kind):
    provider = {"provider:network_type": "vlan", "provider:physical_network": "n1", "provider:segmentation_id": 42}
    network = post(cloud, "/network/v2.0/networks", {"network": {"name": "data", **provider}})["network"]
    port = {"network_id": network["id"], "binding:vnic_type": kind}
    return post(cloud, "/network/v2.0/ports", {"port": port})["port"]["id"]


def boot(cloud, **fields):
    server = cloud.boot(cloud.flavor("small", {}), **fields)
    cloud.wait(server, "ACTIVE")
    return Guest(cloud, server)


def devices_of(cloud):
    (drive,) = cloud.state.rglob("disk.config")
    return json.loads(drive_files(drive)["openstack/latest/meta_data.json"])["devices"]


def test_a_guest_with_a_whole_nic_is_told_its_vlan_without_asking_for_a_drive(cloud):
    port = new_port(cloud, "direct-physical")
    boot(cloud, networks=[{"port": port}])
    (device,) = devices_of(cloud)
    assert device["vlan"] == 42
    assert device["mac"] == cloud.client.get(f"{cloud.url}/network/v2.0/ports/{port}").json()["port"]["mac_address"]


@pytest.mark.parametrize("kind", ["normal", "direct", "direct-physical"])
def test_a_tagged_port_has_the_address_at_which_the_guest_sees_it(cloud, kind):
    first = {"uuid": cloud.client.get(f"{cloud.url}/network/v2.0/networks").json()["networks"][0]["id"]}
    tagged = first if kind == "normal" else {"port": new_port(cloud, kind)}
    guest = boot(cloud, networks=[first, tagged | {"tag": "data"}])
    (device,) = devices_of(cloud)
    addresses = etree.fromstring(guest.xml).xpath("devices/*[self::interface or self::hostdev]/address")
    other, own = (
        "0000:{}:{}.{}".format(*(each.get(part)[2:] for part in ("bus", "slot", "function"))) for each in addresses
    )
    assert (device["bus"], device["address"]) == ("pci", own)
    assert other != own


def test_an_attached_port_is_listed_from_the_next_start(cloud):
    guest = boot(cloud, config_drive=True)
    attachment = {"port_id": new_port(cloud, "direct"), "tag": "data"}
    post(cloud, f"/compute/v2.1/servers/{guest.id}/os-interface", {"interfaceAttachment": attachment})
    guest.do("os-stop")
    guest.do("os-start")
    (device,) = devices_of(cloud)
    assert device["tags"] == ["data"]
    assert (device["vlan"], device["bus"]) == (42, "pci")


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["direct", "direct-physical"])
def test_tags_and_vlans_follow_a_server_through_its_life(launch, kind):
    cloud = launch(
        {"hosts": [host(name, [VF_CARD]) for name in ("h1", "h2")], "config": {"pci": {"device_spec": SPEC}}}
    )
    port = new_port(cloud, kind)
    guest = volumes.boot(cloud, volumes.new("blank", tag="scratch"), networks=[{"port": port, "tag": "data"}])
    for action, argument in (
        ("rebuild", {"imageRef": cloud.image()}),
        ("migrate", None),
        ("revertResize", None),
        ("rescue", {}),
        ("unrescue", None),
        ("migrate", None),
        ("confirmResize", None),
    ):
        guest.do(action, argument)
        drive = Path(re.search(r"""[^"']+/disk\.config""", guest.xml)[0])
        disk, nic = json.loads(drive_files(drive)["openstack/latest/meta_data.json"])["devices"]
        mac = cloud.client.get(f"{cloud.url}/network/v2.0/ports/{port}").json()["port"]["mac_address"]
        assert (disk["tags"], nic["tags"], nic["vlan"], nic["mac"]) == (["scratch"], ["data"], 42, mac), action
        assert nic["bus"] == "pci" or action == "rescue", action
