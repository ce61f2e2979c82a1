"""A new server with a GPU boots with UEFI if it can, and a disk that has run keeps its firmware."""

import json
from dataclasses import asdict

import pytest

from jetbridge.cli.main import run
from jetbridge.model.firmware import BootLoaders, EfiLoader
from jetbridge.service.backup import write_backup
from jetbridge.service.restore import restore_backup
from jetbridge.virt.guest import parse_domain
from tests import boot_disks
from tests.system.support import volumes
from tests.system.support.block_storage import BlockStorage
from tests.system.support.cloud import T4, T4_ALIAS, fleet, gpu, host, running
from tests.system.support.firmware import add_image, boot, change_firmware, firmware
from tests.system.support.lost_data import recover, unused_disks
from tests.system.support.moves import KINDS, Guest, delete_all, every_kind, flavor, force_down, post, prepare
from tests.system.support.volumes import GPU, Volume

TURNS = GPU | {"jetbridge:release_on_stop": "true"}
SPECS = {"uefi": TURNS, "bios": {"jetbridge:release_on_stop": "true"}}
"""The flavors with which an image that boots both ways gets each firmware."""


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    with running(tmp_path_factory.mktemp("state"), every_kind()) as started:
        prepare(started)
        yield started


@pytest.fixture
def cloud(shared):
    yield shared
    delete_all(shared)


def properties_of(cloud, image):
    return cloud.client.get(f"{cloud.url}/image/v2/images/{image}").json()


def from_volume(cloud, specs, **source):
    return volumes.boot(cloud, {"destination_type": "volume", "boot_index": 0, **source}, image=False, specs=specs)


def remove(guest):
    held = Volume.of(guest)
    guest.cloud.delete(guest.id)
    guest.cloud.wait_gone(guest.id)
    return [each.wait("available") for each in held]


@pytest.mark.parametrize("kind", ["pci", "vgpu", "accelerator"])
def test_a_gpu_of_each_device_model_gets_uefi_without_secure_boot(cloud, kind):
    guest = parse_domain(boot(cloud, add_image(cloud), KINDS[kind]).xml)
    assert guest.uefi
    assert guest.secure_boot is False


STAYS_WITH_BIOS = {
    "no GPU": ({}, None, {}),
    "the property": (GPU, None, {"hw_firmware_type": "bios"}),
    "no EFI partition": (GPU, boot_disks.BIOS_ONLY, {}),
    "an empty one": (GPU, boot_disks.EMPTY_ESP, {}),
    "a stale one": (GPU, boot_disks.STALE_ESP, {}),
    "an earlier release's snapshot": (GPU, None, {"image_type": "snapshot"}),
}


@pytest.mark.parametrize(("specs", "data", "properties"), STAYS_WITH_BIOS.values(), ids=STAYS_WITH_BIOS)
def test_other_servers_get_bios(cloud, specs, data, properties):
    assert firmware(boot(cloud, add_image(cloud, data, **properties), specs)) == "bios"


@pytest.mark.slow
def test_neither_a_passed_nic_nor_a_host_without_ovmf_gets_uefi(tmp_path):
    nic = {"vendor_id": "8086", "product_id": "1572"}
    card = {"address": "0000:05:00.0", **nic, "class": "0x020000", "driver": "vfio-pci"}
    pci = {"device_spec": [T4, nic], "alias": [T4_ALIAS, {"name": "NIC", **nic, "device_type": "type-PCI"}]}
    hosts = fleet(host("h1", [gpu(1), card]), host("h2", [gpu(1)], uefi=False), pci=pci)
    with running(tmp_path, hosts) as cloud:
        image = add_image(cloud)
        assert firmware(boot(cloud, image, {"pci_passthrough:alias": "NIC:1"})) == "bios"
        guest = boot(cloud, image, TURNS, on="h2")
        assert firmware(guest) == "bios"
        guest.do("os-stop")
        assert "ovmf" in change_firmware(guest, "uefi").text
        boot(cloud, image, GPU, on="h2")
        guest.do("os-start")
        assert (guest.host, firmware(guest)) == ("h1", "bios")


@pytest.mark.slow
@pytest.mark.parametrize(("first", "other"), [("uefi", "bios"), ("bios", "uefi")])
def test_the_firmware_outlasts_other_flavors_moves_a_shelve_and_a_release(cloud, first, other):
    guest = boot(cloud, add_image(cloud), SPECS[first])
    guest.resize(SPECS[other])
    for actions in (["confirmResize"], ["migrate"], ["revertResize"], ["os-stop", "os-start"], ["shelve", "unshelve"]):
        for action in actions:
            guest.do(action)
        assert firmware(guest) == first, actions
    guest.do("os-stop")
    guest.do("jetbridge:changeFlavor", {"flavorRef": flavor(cloud, TURNS)})
    guest.do("os-start")
    assert firmware(guest) == first


@pytest.mark.slow
@pytest.mark.parametrize(("first", "other"), [("uefi", "bios"), ("bios", "uefi")])
def test_an_import_keeps_the_firmware_with_another_flavor(cloud, tmp_path, capsys, first, other):
    guest, file = boot(cloud, add_image(cloud), SPECS[first]), str(tmp_path / "vm.tar")
    assert run(["export", guest.id, file, "--url", cloud.url]) == 0
    capsys.readouterr()
    assert run(["import", file, "--flavor", flavor(cloud, SPECS[other]), "--json", "--url", cloud.url]) == 0
    assert firmware(Guest(cloud, json.loads(capsys.readouterr().out)["id"])) == first


@pytest.mark.parametrize("expected", SPECS)
def test_a_snapshot_names_the_firmware(cloud, expected):
    guest = boot(cloud, add_image(cloud), SPECS[expected])
    image = post(cloud, f"/compute/v2.1/servers/{guest.id}/action", {"createImage": {"name": "s"}})["image_id"]
    guest.wait_stable()
    assert properties_of(cloud, image)["hw_firmware_type"] == expected


@pytest.mark.slow
def test_a_rebuild_chooses_again(cloud):
    guest = boot(cloud, both_ways := add_image(cloud), GPU)
    for image, expected in ((add_image(cloud, boot_disks.BIOS_ONLY), "bios"), (both_ways, "uefi")):
        guest.do("rebuild", {"imageRef": image})
        assert firmware(guest) == expected


@pytest.mark.parametrize(("data", "expected"), [(None, "uefi"), (boot_disks.BIOS_ONLY, "bios")], ids=["both", "bios"])
@pytest.mark.slow
def test_a_rescue_system_has_the_servers_firmware_if_it_can(cloud, monkeypatch, data, expected):
    monkeypatch.setattr("jetbridge.compute.operations.rescue.BOOT_SECONDS", 0)
    guest = boot(cloud, add_image(cloud), GPU)
    guest.do("rescue", {"rescue_image_ref": add_image(cloud, data)})
    [live] = [each["live_xml"] for each in cloud.domains("h1").values()]
    assert parse_domain(live).uefi == (expected == "uefi")
    guest.do("unrescue")
    assert firmware(guest) == "uefi"


@pytest.mark.parametrize(("first", "other"), [("uefi", "bios"), ("bios", "uefi")])
@pytest.mark.slow
def test_a_boot_volume_and_its_copies_keep_the_firmware_of_its_first_server(cloud, first, other):
    guest = from_volume(cloud, SPECS[first], source_type="image", uuid=add_image(cloud), volume_size=1)
    assert firmware(guest) == first
    [volume] = remove(guest)
    copy = Volume.create(cloud, source_volid=volume.id)
    for each in (volume, copy):
        guest = from_volume(cloud, SPECS[other], source_type="volume", uuid=each.id)
        assert firmware(guest) == first
    [copy] = remove(guest)
    upload = {"os-volume_upload_image": {"image_name": "uploaded"}}
    image = BlockStorage(cloud).ok("POST", f"/volumes/{copy.id}/action", upload)["os-volume_upload_image"]["image_id"]
    copy.wait("available")
    assert properties_of(cloud, image)["hw_firmware_type"] == first


@pytest.mark.slow
def test_a_copy_of_an_unused_volume_gets_uefi_after_its_image_is_deleted(cloud):
    volume = Volume.create(cloud, imageRef=(image := add_image(cloud)))
    cloud.client.delete(f"{cloud.url}/image/v2/images/{image}").raise_for_status()
    copy = Volume.create(cloud, source_volid=volume.id)
    assert firmware(from_volume(cloud, GPU, source_type="volume", uuid=copy.id)) == "uefi"


@pytest.mark.parametrize(
    "specs", [pytest.param({}, marks=pytest.mark.slow), SPECS["bios"]], ids=["stopped", "released"]
)
def test_the_owner_changes_the_firmware_and_goes_back(cloud, capsys, specs):
    guest = boot(cloud, add_image(cloud), specs)
    guest.write("data")
    for wanted in ("uefi", "bios"):
        guest.do("os-stop")
        assert run(["upgrade-hardware", guest.id, "--firmware", wanted, "--url", cloud.url]) == 0
        assert f"{wanted.upper()} from its next start" in capsys.readouterr().out
        guest.do("os-start")
        assert firmware(guest) == wanted
        assert guest.read() == "data"


@pytest.mark.slow
def test_without_the_option_an_upgrade_keeps_the_firmware(cloud):
    guest = boot(cloud, add_image(cloud), {})
    assert run(["upgrade-hardware", guest.id, "--url", cloud.url]) == 0
    guest.do("reboot", {"type": "HARD"})
    assert firmware(guest) == "bios"


@pytest.mark.slow
def test_a_boot_volume_is_checked_and_records_the_change(cloud):
    guest = from_volume(cloud, {}, source_type="image", uuid=add_image(cloud), volume_size=1)
    guest.do("os-stop")
    change_firmware(guest, "uefi").raise_for_status()
    [volume] = remove(guest)
    assert firmware(from_volume(cloud, {}, source_type="volume", uuid=volume.id)) == "uefi"


REFUSALS = {
    "no EFI system partition": (boot_disks.BIOS_ONLY, {}, "uefi"),
    "has no boot loader. In the guest": (boot_disks.EMPTY_ESP, {}, "uefi"),
    "a file system that is gone": (boot_disks.STALE_ESP, {}, "uefi"),
    "no boot loader for BIOS": (boot_disks.cloud_disk(boot_code=b""), {"hw_firmware_type": "uefi"}, "bios"),
    "requires Secure Boot": (None, {"hw_firmware_type": "uefi", "os_secure_boot": "required"}, "bios"),
}


@pytest.mark.parametrize("reason", REFUSALS)
@pytest.mark.slow
def test_a_firmware_that_would_not_boot_is_refused_and_nothing_changes(cloud, reason):
    data, properties, wanted = REFUSALS[reason]
    guest = boot(cloud, add_image(cloud, data, **properties), {})
    before = parse_domain(guest.xml)
    guest.do("os-stop")
    response = change_firmware(guest, wanted, version=1)
    assert response.status_code == 409
    assert reason in response.text
    guest.do("os-start")
    assert parse_domain(guest.xml) == before


def test_a_running_server_and_an_unknown_firmware_are_refused(cloud):
    guest = boot(cloud, add_image(cloud), {})
    assert "Stop it" in change_firmware(guest, "uefi").text
    assert change_firmware(guest, "coreboot").status_code == 400
    assert change_firmware(guest, "bios").status_code == 202, "it has that one"


@pytest.mark.slow
@pytest.mark.all_in_one
def test_a_restored_database_learns_the_firmware_from_the_disks(tmp_path):
    with running(tmp_path, volumes.hosts()) as cloud:
        changed = boot(cloud, image := add_image(cloud), {})
        changed.do("os-stop")
        write_backup(tmp_path / "backup.tar.gz", cloud.state, {}, cloud.state / "images", print, 0)
        change_firmware(changed, "uefi").raise_for_status()
        boot(cloud, image, GPU)
        cloud.stop()
        restore_backup(tmp_path / "backup.tar.gz", cloud.state, print)
        cloud.start()
        changed.do("migrate")
        assert firmware(changed) == "uefi"
        [lost] = unused_disks(cloud)
        assert firmware(recover(cloud, lost)) == "uefi"


def install_both_boot_loaders(guest):
    """Change the simulated disk as grub-install in its guest would."""
    loaders = BootLoaders(EfiLoader.DEFAULT, boot_code=True, bios=True)
    guest.disk.write_text(json.dumps(json.loads(guest.disk.read_text()) | {"loaders": asdict(loaders)}))


EVACUATIONS = {
    "only BIOS": (boot_disks.BIOS_ONLY, "bios", "uefi", "bios"),
    "only UEFI": (boot_disks.cloud_disk(boot_code=b""), "uefi", "bios", "uefi"),
    "both": (None, "bios", "uefi", "uefi"),
}


@pytest.mark.slow
@pytest.mark.parametrize(("data", "first", "changed", "expected"), EVACUATIONS.values(), ids=EVACUATIONS)
def test_an_evacuation_from_the_image_gets_a_firmware_that_boots_it(launch, data, first, changed, expected):
    cloud = launch(fleet(host("h1", []), host("h2", [])))
    guest = boot(cloud, add_image(cloud, data, hw_firmware_type=first), {})
    guest.do("os-stop")
    install_both_boot_loaders(guest)
    change_firmware(guest, changed).raise_for_status()
    guest.do("os-start")
    force_down(cloud, "h1")
    guest.do("evacuate", {})
    assert "rebuilt from its image" in guest.message
    assert firmware(guest) == expected

    force_down(cloud, "h1", down=False)
    cloud.update_resources("h1")
    [retained] = unused_disks(cloud)
    assert firmware(recover(cloud, retained)) == changed
