"""A Linux guest on real libvirt fills the disk that also holds the database, and loses nothing."""

import base64
import os
import shutil
import subprocess
from contextlib import ExitStack

import pytest

from jetbridge.model.server import FULL_DISK
from lab.private_host import private_host
from lab.small_linux import COMMAND_LINE, READY, small_linux
from tests.guest.clouds import RealCloud
from tests.guest.two_hosts import upload
from tests.system.support.moves import Guest, post

MIB = 1024**2
FREE_MB, WRITTEN_MB = 64, 96
USER_DATA = f"""
modprobe -a crc32c_generic ext4
mke2fs /dev/vda 131072 >/dev/null && mount -t ext4 /dev/vda /mnt
head -c 1048576 /dev/urandom >/block
data() {{ for n in $(seq {WRITTEN_MB}); do cat /block; done; }}
data >/mnt/data && umount /mnt && mount -t ext4 /dev/vda /mnt && data | cmp - /mnt/data && echo data is intact
rm /mnt/data; sync; fstrim /mnt
"""


@pytest.fixture
def cloud():
    with private_host() as host:
        host.power_off()  # the host copies this machine's mounts when it starts
        (state := host.folder / "state").mkdir()
        subprocess.run(["mount", "-t", "tmpfs", "-o", "size=2g,mode=755", "tmpfs", state], check=True)
        with ExitStack() as stack:
            stack.callback(subprocess.run, ["umount", "--lazy", state], check=True)
            host.power_on()
            cloud = RealCloud(host)
            cloud.deadline = 600
            stack.callback(cloud.stop)
            cloud.start()
            yield cloud


@pytest.mark.timeout(900)
def test_a_writing_guest_survives_a_full_disk_and_fstrim_returns_its_space(cloud):
    linux = small_linux()
    kernel, ramdisk = upload(cloud, "aki", linux.kernel.read_bytes()), upload(cloud, "ari", linux.initrd.read_bytes())
    image = upload(cloud, "raw", bytes(MIB), kernel_id=kernel, ramdisk_id=ramdisk, os_command_line=COMMAND_LINE)
    # The host has already reported enough disk for the flavor. Shrink the tmpfs, because filling it would use too much
    # memory.
    subprocess.run(["mount", "-o", "remount,size=384m", cloud.state], check=True)
    with (filler := cloud.state / "filler").open("wb") as file:
        os.posix_fallocate(file.fileno(), 0, shutil.disk_usage(cloud.state).free - FREE_MB * MIB)
    user_data = base64.b64encode(USER_DATA.encode()).decode()
    guest = Guest(cloud, cloud.boot(cloud.flavor("small", {}, ram=256), imageRef=image, user_data=user_data))

    def console():
        return post(cloud, f"/compute/v2.1/servers/{guest.id}/action", {"os-getConsoleOutput": {}})["output"]

    def disk_mb():
        return next(cloud.state.glob("instances/*/root.qcow2")).stat().st_blocks * 512 / MIB

    server = cloud.wait(guest.id, "PAUSED", "ERROR")
    assert (server["status"], server["fault"]["message"]) == ("PAUSED", FULL_DISK)
    assert "disk is full" in cloud.audit()[server["OS-EXT-SRV-ATTR:instance_name"]]["text"]
    assert disk_mb() > FREE_MB / 2

    filler.unlink()
    assert "fault" not in cloud.wait(guest.id, "ACTIVE")
    cloud.until(lambda: READY in console(), "the guest has finished", console, back_off=True)
    assert "data is intact" in console()
    assert disk_mb() < WRITTEN_MB / 8
