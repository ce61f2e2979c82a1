"""Rescue and unrescue, and where they meet releases, evictions, moves, images and restores."""

import base64
import json
from datetime import timedelta
from pathlib import Path

import pytest

from jetbridge.cli.main import run
from jetbridge.config.settings import Settings
from jetbridge.db import servers
from jetbridge.db.clock import utcnow
from jetbridge.image.store import TINY_ID
from jetbridge.model.context import RequestContext
from jetbridge.model.eviction import Eviction
from jetbridge.model.mobility import STAY_KEY
from jetbridge.steps.evictions import evict, evict_overdue
from jetbridge.steps.workflows import announce
from jetbridge.virt.guest import hostdevs_of
from jetbridge.virt.simulated.disks import read_data, write_data
from jetbridge.virt.xml import parse_xml
from tests.system.support.block_storage import BlockStorage
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.logins import drive_files, new_key
from tests.system.support.moves import Guest, check_agreement, delete_all, flavor, force_down, post
from tests.system.support.volumes import GPU, Volume, hosts

RELEASES = GPU | {"jetbridge:release_on_stop": "true"}


@pytest.fixture(scope="module")
def shared_cloud(tmp_path_factory):
    with running(tmp_path_factory.mktemp("rescue"), hosts()) as cloud:
        cloud.wait_hosts_reported()
        yield cloud


@pytest.fixture
def cloud(shared_cloud):
    yield shared_cloud
    check_agreement(shared_cloud)
    delete_all(shared_cloud)


def drives(guest):
    return [Path(each.get("file")) for each in parse_xml(guest.xml).findall("devices/disk/source")]


def rescued(cloud, specs=GPU, **argument):
    """Return a rescued server, whose rescue disk holds other data than its own, and the path of its own disk."""
    guest = Guest.boot(cloud, specs)
    root = guest.disk
    assert guest.do("rescue", argument) == "RESCUE"
    guest.write("rescue system")
    return guest, root


def assert_no_rescue_is_left(cloud, root):
    assert not (root.parent / "rescue").exists()
    assert cloud.sql("SELECT uuid FROM instances WHERE rescue_image IS NOT NULL") == []


def refusal(guest, action, argument=None):
    response = guest.cloud.client.post(f"/servers/{guest.id}/action", json={action: argument})
    return response.status_code, next(iter(response.json().values()))["message"]


def upload(cloud, disk_format="raw", **properties):
    body = {"name": f"tools-{disk_format}", "disk_format": disk_format, "container_format": "bare", **properties}
    image = post(cloud, "/image/v2/images", body)["id"]
    content = bytes(0x8001) + b"CD001" + bytes(0x8000 - 6) if disk_format == "iso" else bytes(1024)
    headers = {"Content-Type": "application/octet-stream"}
    cloud.client.put(f"{cloud.url}/image/v2/images/{image}/file", content=content, headers=headers).raise_for_status()
    return image


def test_the_rescue_system_has_the_disks_and_devices_and_the_repair_stays(cloud):
    guest = Guest.boot(cloud, GPU)
    volume = Volume.attached_with_marker(guest)
    name, devices, (root, volume_file) = (
        cloud.show(guest.id)["OS-EXT-SRV-ATTR:instance_name"],
        guest.devices,
        drives(guest),
    )
    defined = cloud.domains("h1")[name]["xml"]
    assert guest.do("rescue") == "RESCUE"
    assert drives(guest) == [root.parent / "rescue/disk", root.parent / "rescue/disk.config", root, volume_file]
    assert (guest.devices, guest.read(), cloud.domains("h1")[name]["xml"]) == (devices, "", defined)
    check_agreement(cloud)
    write_data(root, "repaired")
    assert guest.do("unrescue") == "ACTIVE"
    assert (guest.read(), guest.devices, volume.read_in(guest)) == ("repaired", devices, volume.id)
    assert_no_rescue_is_left(cloud, root)


def test_the_rescue_system_gets_the_chosen_key_and_password_but_not_the_user_data(cloud):
    own, chosen = new_key(cloud), new_key(cloud)
    script = base64.b64encode(b"#!/bin/sh\n").decode()
    guest = Guest(cloud, cloud.boot(flavor(cloud, {}), key_name=own["name"], user_data=script))
    guest.wait_stable()
    for argument, key in (({}, own), ({"key_name": chosen["name"], "adminPass": "in plain text"}, chosen)):
        guest.do("rescue", argument)
        files = drive_files(drives(guest)[1])
        assert json.loads(files["openstack/latest/meta_data.json"])["public_keys"] == {key["name"]: key["public_key"]}
        assert "openstack/latest/user_data" not in files
        assert (b"hash='$2b$" in files["jetbridge/login.sh"]) == ("adminPass" in argument)
        guest.do("unrescue")
    assert cloud.show(guest.id)["key_name"] == own["name"]
    assert "in plain text" not in str(cloud.sql("SELECT * FROM builds") + cloud.sql("SELECT * FROM instances"))


def test_an_iso_boots_first_with_the_servers_firmware_and_buses_but_without_its_state(cloud):
    image = upload(cloud, hw_firmware_type="uefi", os_secure_boot="required", hw_tpm_version="2.0", hw_disk_bus="sata")
    guest = Guest(cloud, cloud.boot(flavor(cloud, {}), imageRef=image))
    guest.wait_stable()
    root, iso = guest.disk, upload(cloud, "iso", os_secure_boot="disabled")
    guest.do("rescue", {"rescue_image_ref": iso})
    domain = parse_xml(guest.xml)
    assert domain.xpath("os/firmware/feature[@name='secure-boot']/@enabled") == ["no"]
    assert domain.xpath("devices/disk[boot]/@device") == ["cdrom"]
    assert domain.xpath("devices/disk[@device='disk']/target/@bus") == ["sata"]
    assert len(set(targets := domain.xpath("devices/disk/target/@dev"))) == len(targets) == 3
    assert (domain.findtext("os/nvram"), domain.find("devices/tpm")) == (str(root.parent / "rescue/nvram.fd"), None)
    delete = cloud.client.delete(f"{cloud.url}/image/v2/images/{iso}")
    assert delete.status_code == 409
    assert "rescue system of" in delete.text
    guest.do("unrescue")
    assert parse_xml(guest.xml).find("devices/tpm") is not None
    cloud.client.delete(f"{cloud.url}/image/v2/images/{iso}").raise_for_status()


def test_a_server_on_a_volume_is_rescued_from_that_volumes_image(cloud):
    storage = BlockStorage(cloud)
    volume = storage.create(imageRef=TINY_ID)
    mapping = {"uuid": volume, "source_type": "volume", "destination_type": "volume", "boot_index": 0}
    guest = Guest(cloud, cloud.boot(flavor(cloud, GPU), imageRef="", block_device_mapping_v2=[mapping]))
    guest.wait_stable()
    assert guest.do("rescue") == "RESCUE"
    assert drives(guest)[2:] == [storage.file(volume)]
    assert guest.do("unrescue") == "ACTIVE"
    storage.ok("POST", f"/volumes/{volume}/action", {"os-unset_image_metadata": {"key": "image_id"}})
    status, message = refusal(guest, "rescue")
    assert status == 400
    assert "--image" in message


@pytest.mark.ci
@pytest.mark.slow
def test_a_released_server_is_rescued_without_a_gpu_while_others_have_them_all(cloud):
    guest = Guest.boot(cloud, RELEASES)
    guest.do("os-stop")
    other = Guest.boot(cloud, {"pci_passthrough:alias": "GPU:2"})
    assert (guest.do("rescue"), guest.running_on, hostdevs_of(guest.xml)) == ("RESCUE", ["h1"], ())
    check_agreement(cloud)
    assert (guest.do("unrescue"), cloud.show(guest.id)["jetbridge:footprint"]) == ("ACTIVE", "without_gpus")
    other.do("shelve")
    guest.do("os-stop")
    assert (guest.do("os-start"), len(guest.devices), guest.read()) == ("ACTIVE", 1, guest.id)


def test_other_actions_are_refused_until_the_rescue_ends(cloud):
    guest, root = rescued(cloud)
    offered = cloud.client.get(f"{cloud.url}/jetbridge/v1/servers/{guest.id}/allowed-actions").json()["actions"]
    assert set(offered) == {
        "unrescue",
        "stop",
        "give",
        "rekey",
        "change-password",
        "reset-state",
        "delete",
        "force-delete",
    }
    status, message = refusal(guest, "createImage", {"name": "s"})
    assert status == 409
    assert f"jetbridge unrescue {guest.id}" in message
    assert guest.do("os-stop") == "SHUTOFF"
    assert_no_rescue_is_left(cloud, root)
    assert refusal(guest, "unrescue")[0] == 409
    assert (guest.do("os-start"), guest.read()) == ("ACTIVE", guest.id)


@pytest.mark.parametrize(
    ("specs", "status", "resume"), [(GPU, "SHELVED_OFFLOADED", "unshelve"), (RELEASES, "SHUTOFF", "os-start")]
)
def test_a_time_limit_ends_the_rescue_and_keeps_the_servers_own_disk(cloud, specs, status, resume):
    guest, root = rescued(cloud, specs | {"jetbridge:time_limit": "1h"})
    evict_overdue(cloud.service.database, cloud.service.bus, Settings(), "conductor", utcnow() + timedelta(hours=2))
    assert (guest.wait_stable(), cloud.owned_addresses(guest.id), guest.message) == (status, [], "")
    assert_no_rescue_is_left(cloud, root)
    assert (guest.do(resume), guest.read()) == ("ACTIVE", guest.id)


@pytest.mark.parametrize("cause", [Eviction.PREEMPTION, Eviction.RESERVATION])
def test_an_evicted_rescue_leaves_the_server_stopped(cloud, cause):
    guest, root = rescued(cloud, GPU | {"jetbridge:preemptible": "true"})
    operation = cloud.service.database.write(lambda conn: evict(conn, servers.get(conn, guest.id), cause, Settings()))
    announce(cloud.service.bus, RequestContext.from_message(operation.details["context"]), operation, "scheduler")
    assert (guest.wait_stable(), cloud.owned_addresses(guest.id), read_data(root)) == ("SHUTOFF", [], guest.id)
    assert_no_rescue_is_left(cloud, root)


@pytest.mark.parametrize("cause", ["guest_poweroff", "reboot_host"])
def test_the_rescue_ends_when_its_system_stops(cloud, cause):
    guest, root = rescued(cloud)
    names = [cloud.show(guest.id)["OS-EXT-SRV-ATTR:instance_name"]] if cause == "guest_poweroff" else []
    getattr(cloud.hypervisor("h1"), cause)(*names)
    cloud.update_resources("h1")
    cloud.wait(guest.id, "SHUTOFF")
    cloud.until(lambda: not (root.parent / "rescue").exists(), "the rescue disk is deleted")
    assert (guest.do("os-start"), guest.read()) == ("ACTIVE", guest.id)


def test_the_host_corrects_a_database_that_missed_the_start_or_the_end_of_a_rescue(cloud):
    guest, _ = rescued(cloud)
    cloud.execute_sql("UPDATE instances SET vm_state = 'active', rescue_image = NULL WHERE uuid = :id", id=guest.id)
    cloud.update_resources("h1")
    assert (guest.wait_stable(), guest.read()) == ("RESCUE", "rescue system")
    guest.do("unrescue")
    cloud.execute_sql("UPDATE instances SET vm_state = 'rescued' WHERE uuid = :id", id=guest.id)
    cloud.update_resources("h1")
    assert (guest.wait_stable(), guest.read()) == ("ACTIVE", guest.id)


@pytest.mark.slow
def test_an_evacuation_ends_the_rescue(cloud):
    guest, root = rescued(cloud)
    force_down(cloud, "h1")
    assert guest.do("evacuate", {}) == "SHUTOFF"
    force_down(cloud, "h1", False)
    assert (guest.running_on, list(guest.disk.parent.glob("rescue")), read_data(root)) == ([], [], guest.id)
    cloud.delete(guest.id)
    cloud.wait_gone(guest.id)
    cloud.until(lambda: cloud.update_resources("h1") or not root.parent.exists(), "the old disk is deleted")


@pytest.mark.parametrize("call", ["create_root_disk", "start_domain", "attach_device"])
@pytest.mark.parametrize("released", [False, True])
def test_a_failed_rescue_leaves_the_server_as_it_was(cloud, call, released):
    guest = Guest.boot(cloud, RELEASES | {STAY_KEY: "true"})
    root, status = guest.disk, guest.do("os-stop") if released else "ACTIVE"
    failing = hosts()
    failing["hosts"][0]["simulate"] = {"fail": {call: {"error": f"it broke ({guest.id})", "times": 1}}}
    cloud.reload(failing)
    assert guest.attempt("rescue") == status
    assert "it broke" in guest.message
    assert (guest.disk, cloud.show(guest.id).get("jetbridge:footprint")) == (root, "disks_only" if released else None)
    assert_no_rescue_is_left(cloud, root)


def test_a_released_server_that_must_stay_is_refused_if_its_host_has_no_room(launch):
    cloud = launch(fleet(host("h1", [gpu(1)], memory_mb=4096), host("h2", [gpu(1)])))
    cloud.wait_hosts_reported()
    guest = Guest.boot(cloud, RELEASES | {STAY_KEY: "true"}, ram=2048)
    guest.do("os-stop")
    Guest.boot(cloud, {}, ram=2048)
    status, message = refusal(guest, "rescue")
    assert status == 409
    assert "No valid host" in message


def test_the_commands(cloud, tmp_path, capsys):
    guest, key = Guest.boot(cloud, GPU), new_key(cloud)["public_key"]
    (tmp_path / "key.pub").write_text(f"{key}\n")
    (tmp_path / "key").write_text("-----BEGIN OPENSSH PRIVATE KEY-----\n")
    upload(cloud, name="toolbox")
    rescue = ["rescue", guest.id, "--url", cloud.url, "--image", "toolbox", "--key-file"]
    assert run([*rescue, str(tmp_path / "key")]) == 2
    assert "was not sent" in capsys.readouterr().err
    assert run([*rescue, str(tmp_path / "key.pub")]) == 0
    assert key.encode() in drive_files(drives(guest)[1])["openstack/latest/meta_data.json"]
    assert (run(["unrescue", guest.id, "--url", cloud.url]), guest.wait_stable()) == (0, "ACTIVE")
