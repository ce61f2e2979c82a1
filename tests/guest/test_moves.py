"""A file written by a Linux guest survives every move, on two libvirt daemons that share neither disks nor images."""

import base64
import re

import pytest

from lab.small_linux import COMMAND_LINE, READY, small_linux
from tests.guest.two_hosts import (
    cloud,  # noqa: F401
    hosts,  # noqa: F401
    upload,
)
from tests.system.support.moves import Guest, post
from tests.system.support.volumes import Volume

# ruff: noqa: F811 - the fixtures are imported

# Each boot appends its random ID to a file, then prints the file and the disk's size.
USER_DATA = b"""
modprobe -a crc32c_generic ext4
mount -t ext4 /dev/vda /mnt || { mke2fs /dev/vda 8192 && mount -t ext4 /dev/vda /mnt; }
cat /proc/sys/kernel/random/boot_id >>/mnt/boots
echo boots: $(cat /mnt/boots) sectors: $(cat /sys/block/vda/size)
umount /mnt
"""


def next_boot(guest, earlier, size_gb=1):
    """Wait for a new boot, check that its file lists exactly the earlier boots, and return the new list."""

    def console():
        return post(guest.cloud, f"/compute/v2.1/servers/{guest.id}/action", {"os-getConsoleOutput": {}})["output"]

    def booted():
        found = re.findall(rf"boots: ([^\n]*) sectors: (\d+).*?{READY}", console(), re.DOTALL)
        return found and found[-1][0].split() != earlier and found[-1]

    boots, sectors = guest.cloud.until(booted, "the guest has booted", console)
    assert (boots.split()[:-1], int(sectors) * 512) == (earlier, size_gb * 1024**3)
    return boots.split()


def boot_linux(cloud, script, **fields):
    linux = small_linux()
    kernel, ramdisk = upload(cloud, "aki", linux.kernel.read_bytes()), upload(cloud, "ari", linux.initrd.read_bytes())
    image = upload(cloud, "raw", bytes(1024**2), kernel_id=kernel, ramdisk_id=ramdisk, os_command_line=COMMAND_LINE)
    flavor, user_data = cloud.flavor(f"for-{image}", {}, ram=256), base64.b64encode(script).decode()
    return Guest(cloud, cloud.boot(flavor, imageRef=image, user_data=user_data, host="h1", **fields)), image


@pytest.mark.timeout(1800)
def test_a_volume_follows_its_server_and_a_revert_keeps_what_the_guest_wrote_to_it(cloud, hosts):
    volume, script = (
        Volume.create(cloud),
        b"until [ -e /dev/sda ]; do sleep 1; done" + USER_DATA.replace(b"vda", b"sda"),
    )
    guest, _ = boot_linux(cloud, script, block_device_mapping_v2=[volume.mapping()])

    def files():
        found = {name: host.folder.glob(f"state/volumes/{volume.id}.*") for name, host in hosts.items()}
        return {name: sorted(file.suffix for file in each) for name, each in found.items()}

    assert guest.wait_stable() == "ACTIVE", cloud.show(guest.id)
    boots = next_boot(guest, [])
    assert (guest.do("migrate"), files()) == ("VERIFY_RESIZE", {"h1": [".copy", ".json"], "h2": [".json", ".raw"]})
    boots = next_boot(guest, boots)
    assert (guest.do("revertResize"), files()) == ("ACTIVE", {"h1": [".json", ".raw"], "h2": []})
    next_boot(guest, boots)
    assert (hosts["h1"].folder / f"state/volumes/{volume.id}.raw").stat().st_blocks * 512 < 16 * 1024**2
    cloud.delete(guest.id)
    cloud.wait_gone(guest.id)
    cloud.erase_deleted()


@pytest.mark.timeout(1800)
def test_a_file_survives_migration_resize_revert_shelving_and_a_live_snapshot(cloud, hosts):
    guest, image = boot_linux(cloud, USER_DATA)

    def leftovers(name):
        return hosts[name].run("virsh -q list --all --uuid; find state/instances -name '*.qcow2'").split()

    assert guest.wait_stable() == "ACTIVE", cloud.show(guest.id)
    boots = next_boot(guest, [])

    assert (guest.do("migrate"), guest.host) == ("VERIFY_RESIZE", "h2")
    boots = next_boot(guest, boots)
    assert guest.do("confirmResize") == "ACTIVE"
    assert leftovers("h1") == []
    assert f"backing file: {hosts['h2'].folder}/state/instances/_base/{image}" in hosts["h2"].run(
        f"qemu-img info -U {guest.disk}"
    )

    guest.do("createImage", {"name": "live"})
    in_snapshot = boots

    guest.resize({}, ram=256, disk=2)
    next_boot(guest, boots, size_gb=2)
    assert guest.do("revertResize") == "ACTIVE"
    boots = next_boot(guest, boots)

    assert guest.do("shelve") == "SHELVED_OFFLOADED"
    assert leftovers("h1") == leftovers("h2") == []
    assert guest.do("unshelve", {"host": "h1"}) == "ACTIVE"
    next_boot(guest, boots)

    [(snapshot,)] = cloud.sql("SELECT id FROM images WHERE name = 'live'")
    assert guest.do("rebuild", {"imageRef": snapshot}) == "ACTIVE"
    next_boot(guest, in_snapshot)
