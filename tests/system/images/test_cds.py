"""CDs at a server's creation and later, installations onto a volume, and volumes on SATA."""

import json

import pytest

from jetbridge.cli.main import run
from jetbridge.virt.guest import parse_domain
from jetbridge.virt.simulated.disks import read_data
from tests.system.support.cloud import running
from tests.system.support.drives import (
    WINDOWS,
    add_iso,
    audit,
    cd_files,
    cd_mapping,
    cds_in,
    delete_image,
    eject,
    insert,
)
from tests.system.support.moves import Guest, check_agreement, delete_all, flavor, force_down
from tests.system.support.queues import RELEASE
from tests.system.support.volumes import GPU, Volume, boot, create, hosts, new


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    with running(tmp_path_factory.mktemp("cds"), hosts()) as cloud:
        cloud.wait_hosts_reported()
        yield cloud


@pytest.fixture
def cloud(shared):
    yield shared
    delete_all(shared)


def from_iso(cloud, image, *mappings, specs=None, **size):
    server = cloud.boot(flavor(cloud, specs or {}, **size), imageRef=image, block_device_mapping_v2=mappings, host="h1")
    guest = Guest(cloud, server)
    assert guest.wait_stable() == "ACTIVE", cloud.show(server)
    return guest


def drives(guest):
    return [(each.device, each.bus, each.boot_order) for each in parse_domain(guest.xml).disks]


def test_windows_gets_its_firmware_its_drivers_and_disks_that_its_installer_sees(cloud):
    installer, drivers = add_iso(cloud, **WINDOWS), add_iso(cloud)
    guest = from_iso(cloud, installer, cd_mapping(drivers, disk_bus="sata"), new("blank"), vcpus=16)
    domain = parse_domain(guest.xml)
    assert cds_in(guest) == [installer, drivers]
    assert drives(guest) == [("disk", "sata", 1), ("cdrom", "sata", 2), ("cdrom", "sata", None), ("disk", "sata", None)]
    assert (domain.uefi, domain.secure_boot, domain.enrolled_keys, domain.tpm.version) == (True, True, True, "2.0")
    assert (domain.cpu.topology.sockets, domain.vcpus, domain.clock) == (1, 16, "localtime")


@pytest.mark.parametrize("form", ["boot-from-volume", "blank volume first", "CD first", "imageRef"])
def test_an_installer_gets_a_blank_boot_volume_with_its_properties(cloud, form):
    installer = add_iso(cloud, hw_firmware_type="uefi")
    mappings = {
        "boot-from-volume": [new("image", uuid=installer, boot_index=0)],
        "blank volume first": [new("blank", boot_index=0), cd_mapping(installer, boot_index=1)],
        "CD first": [cd_mapping(installer, boot_index=0, destination_type="volume"), new("blank", boot_index=1)],
        "imageRef": [new("blank", boot_index=0)],
    }[form]
    guest = from_iso(cloud, installer if form == "imageRef" else "", *mappings)
    assert (cds_in(guest), drives(guest)[:2]) == ([installer, None], [("disk", "virtio", 1), ("cdrom", "sata", 2)])
    [volume] = Volume.of(guest)
    assert json.loads(volume.file.read_text()).get("base") is None
    assert read_data(volume.file) == ""
    delete_all(cloud)
    assert delete_image(cloud, installer).status_code == 204
    later = boot(cloud, volume.mapping(boot_index=0), image=False)
    assert (parse_domain(later.xml).uefi, cds_in(later)) == (True, [])


@pytest.mark.slow
def test_an_ejected_installer_can_be_deleted_and_its_server_goes_on(cloud):
    guest = from_iso(cloud, installer := add_iso(cloud), specs=GPU | RELEASE)
    guest.write("installed")
    assert "jetbridge cd eject" in delete_image(cloud, installer).text
    eject(guest).raise_for_status()
    assert (cds_in(guest), cd_files(guest), audit(cloud)) == ([None, None], [], [])
    assert delete_image(cloud, installer).status_code == 204
    for action in "os-stop", "os-start", "migrate", "revertResize", "shelve":
        guest.do(action)
    guest.do("unshelve", {"host": "h1"})
    assert (guest.read(), cds_in(guest), cloud.show(guest.id)["image"]["id"]) == ("installed", [None, None], installer)
    force_down(cloud, "h1")
    guest.do("evacuate", {})
    force_down(cloud, "h1", False)


def test_the_installer_of_an_earlier_release_is_listed_and_ejected(cloud, capsys):
    guest = from_iso(cloud, installer := add_iso(cloud))
    [(text,)] = cloud.sql("SELECT spec FROM request_specs WHERE instance_uuid = :id", id=guest.id)
    earlier = json.dumps({key: value for key, value in json.loads(text).items() if key != "cds"})
    cloud.execute_sql("UPDATE request_specs SET spec = :spec WHERE instance_uuid = :id", spec=earlier, id=guest.id)
    guest.do("reboot", {"type": "HARD"})
    assert "ua-cd" not in guest.xml
    assert delete_image(cloud, installer).status_code == 409
    assert run(["cd", "list", guest.id, "--url", cloud.url]) == 0
    assert installer in capsys.readouterr().out
    assert run(["cd", "eject", guest.id, "--url", cloud.url]) == 0
    assert (cds_in(guest), cd_files(guest), delete_image(cloud, installer).status_code) == ([None], [], 204)
    guest.do("reboot", {"type": "HARD"})
    assert (drives(guest), audit(cloud)) == ([("disk", "virtio", 1), ("cdrom", "sata", 2)], [])


def test_a_running_linux_guest_gets_and_changes_cds_at_once(cloud):
    guest, (first, second, third) = Guest.boot(cloud, {}), (add_iso(cloud, name=name) for name in "abc")
    assert [run(["cd", "insert", guest.id, name, "--url", cloud.url]) for name in "aabcd"] == [0, 0, 0, 1, 3]
    assert (cds_in(guest), drives(guest)[1:]) == ([first, second], [("cdrom", "scsi", None)] * 2)
    assert "is in drive 2" in insert(guest, second, drive=1).text
    assert "a CD needs iso" in insert(guest, cloud.image(), drive=1).text
    insert(guest, third, drive=1).raise_for_status()
    eject(guest, drive=2).raise_for_status()
    assert (cds_in(guest), len(cd_files(guest)), audit(cloud)) == ([third, None], 1, [])


def test_a_new_sata_drive_comes_at_the_next_start(cloud):
    properties = {"os_type": "windows"}
    snapshot = Guest.boot(cloud, {})
    image = cloud.client.post(
        f"/servers/{snapshot.id}/action", json={"createImage": {"name": "w", "metadata": properties}}
    )
    snapshot.wait_stable()
    guest, cd = from_iso(cloud, image.json()["image_id"]), add_iso(cloud)
    assert (insert(guest, cd).json()["last_change"]["at_next_start"], cds_in(guest)) == (True, [])
    guest.do("reboot", {"type": "SOFT"})
    assert (cds_in(guest), drives(guest)[-1]) == ([cd], ("cdrom", "sata", None))
    delete_all(cloud)
    delete_image(cloud, image.json()["image_id"]).raise_for_status()


@pytest.mark.ci
@pytest.mark.slow
def test_a_cd_follows_its_server(cloud):
    guest, cd, other = Guest.boot(cloud, GPU | RELEASE), add_iso(cloud), add_iso(cloud)
    guest.do("os-stop")
    insert(guest, cd).raise_for_status()
    for action in "os-start", "migrate", "confirmResize":
        guest.do(action)
        assert cds_in(guest) == [cd]
    guest.do("rebuild", {"imageRef": cloud.image()})
    guest.do("shelve")
    insert(guest, other).raise_for_status()
    guest.do("unshelve")
    assert cds_in(guest) == [cd, other]
    guest.do("rebuild", {"imageRef": other})
    assert (cds_in(guest), drives(guest)[1]) == ([other, None], ("cdrom", "sata", 2))
    check_agreement(cloud)


def test_a_failed_change_keeps_the_old_cd(cloud):
    guest = from_iso(cloud, installer := add_iso(cloud))
    cloud.reload(hosts(fail={"change_medium": {"error": "tray is locked", "times": 1}}))
    assert "tray is locked" in insert(guest, other := add_iso(cloud), drive=1).text
    assert (cds_in(guest), len(cd_files(guest)), delete_image(cloud, other).status_code) == ([installer, None], 1, 204)


@pytest.mark.slow
def test_a_sata_volume_changes_only_while_its_server_is_stopped_and_survives_an_export(cloud, tmp_path, capsys):
    guest = boot(cloud, new("blank", disk_bus="sata"), new("blank"))
    sata, _ = Volume.of(guest)
    file = str(tmp_path / "vm.tar")
    assert run(["export", guest.id, file, "--volumes", "--url", cloud.url]) == 0
    capsys.readouterr()
    assert run(["import", file, "--json", "--url", cloud.url]) == 0
    copy = Guest(cloud, json.loads(capsys.readouterr().out)["id"])
    assert [bus for _, bus, _ in drives(copy)[-2:]] == ["sata", "scsi"]
    assert "Stop the server first" in sata.detach(guest).text
    guest.do("os-stop")
    assert sata.detach(guest).status_code == 202
    windows = from_iso(cloud, add_iso(cloud, **WINDOWS))
    assert "Stop the server first" in sata.attach(windows).text
    windows.do("os-stop")
    sata.attach(windows).raise_for_status()
    windows.do("os-start")
    assert drives(windows)[-1] == ("disk", "sata", None)


def test_local_mappings_size_the_flavors_disks(cloud):
    local = {"source_type": "blank", "destination_type": "local", "boot_index": -1}
    root = {"source_type": "image", "destination_type": "local", "uuid": cloud.image(), "boot_index": 0}
    mappings = (
        root | {"volume_size": 1},
        local | {"volume_size": 1},
        local | {"volume_size": 64, "guest_format": "swap"},
    )
    guest = from_iso(cloud, cloud.image(), *mappings, disk=2, swap=128, **{"OS-FLV-EXT-DATA:ephemeral": 3})
    files = (guest.disk.with_name(name) for name in ("disk", "ephemeral.qcow2", "swap.qcow2"))
    assert [json.loads(file.read_text())["size_gb"] for file in files] == [1, 1, 64 / 1024]


def test_invalid_drives_are_refused(cloud):
    cds, local = [add_iso(cloud) for _ in range(3)], {"source_type": "blank", "destination_type": "local"}
    for expected, *mappings in (
        ("at most 2", *map(cd_mapping, cds)),
        ("a CD needs iso", cd_mapping(cloud.image())),
        ("CDs are on scsi", cd_mapping(cds[0], disk_bus="ide")),
        ("only before a blank disk", cd_mapping(cds[0], boot_index=0)),
        ("at most 12 data volumes on sata", *[new("blank", disk_bus="sata")] * 13),
        ("has 0 GiB", local | {"volume_size": 1}),
        ("one ephemeral disk", local, local),
        ("guest_format='xfs'", local | {"guest_format": "xfs"}),
    ):
        response = create(cloud, *mappings)
        assert (response.status_code, expected in response.text) == (400, True), response.text
