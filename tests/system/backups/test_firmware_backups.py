"""A disk that is restored from a backup boots with the firmware that it had then."""

import shutil

import pytest

from tests.system.support import volumes
from tests.system.support.backups import Nightly
from tests.system.support.cloud import running
from tests.system.support.firmware import add_image, boot, change_firmware, firmware
from tests.system.support.teams import with_users
from tests.system.support.volumes import GPU, Volume

pytestmark = [pytest.mark.all_in_one, pytest.mark.slow]


@pytest.fixture
def nightly(tmp_path, capsys):
    with running(tmp_path, volumes.hosts(), with_users(tmp_path)) as cloud:
        yield Nightly(cloud, capsys)


def boot_volume(cloud, specs):
    return volumes.boot(cloud, volumes.new("image", uuid=add_image(cloud), boot_index=0), image=False, specs=specs)


def test_a_restore_undoes_a_later_change(nightly):
    cloud = nightly.cloud
    guests = [boot(cloud, add_image(cloud), {}), boot_volume(cloud, {})]
    [volume] = Volume.of(guests[1])
    nightly.set_up()
    nightly.night()
    for guest in guests:
        guest.do("os-stop")
        change_firmware(guest, "uefi").raise_for_status()
    volume.file.unlink()
    for folder in cloud.state.glob("sim/*/guests/instance-*"):
        shutil.rmtree(folder)

    assert "0 failed" in nightly("restore", "--all", "--yes")
    for guest in guests:
        guest.do("os-start")
        assert firmware(guest) == "bios"
    assert "hw_firmware_type" not in cloud.client.get(volume.url).json()["volume"]["volume_image_metadata"]


@pytest.mark.ci
def test_a_deleted_boot_volume_returns_with_its_firmware(nightly):
    cloud = nightly.cloud
    [volume] = Volume.of(guest := boot_volume(cloud, GPU))
    nightly.teams.delete({"id": guest.id})
    volume.wait("available")
    nightly.set_up()
    nightly.night()
    cloud.client.delete(volume.url).raise_for_status()
    volume.wait("gone")

    copy = Volume(cloud, nightly("restore", volume.id, "--json")["id"])
    assert cloud.client.get(copy.url).json()["volume"]["volume_image_metadata"] == {"hw_firmware_type": "uefi"}
