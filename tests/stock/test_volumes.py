"""A file on a volume outlives a confined Linux guest that has a passed device and reads a share."""

import pytest

from lab.small_linux import COMMAND_LINE, small_linux
from lab.stock_host import GPU_IDS
from tests.stock.guests import IGNORES_POWER_BUTTON, act, boot_log
from tests.stock.server import CONFIG, SECONDS

pytestmark = pytest.mark.timeout(3 * SECONDS)

# Waits for the volume, prints the file that an earlier boot left on it, and writes the file if there is none.
USER_DATA = """/usr/bin/lspci -n
modprobe -a crc32c_generic ext4
modprobe virtiofs; mkdir /set; mount -t virtiofs set /set; echo share: $(cat /set/file)
use() {
    until [ -e /dev/sda ]; do sleep 1; done
    mount -t ext4 /dev/sda /mnt || { mke2fs /dev/sda 8192 && mount -t ext4 /dev/sda /mnt; }
    echo result: $(cat /mnt/result) end
    [ -e /mnt/result ] || echo trained >/mnt/result
    umount /mnt
    echo unmounted
    until [ -e /dev/sdd ]; do sleep 1; done
    echo four volumes
}
use &"""
SURVIVED = "result: trained end"


def new_volume(server):
    path = "/volume/v3/volumes"
    volume = server.request("POST", path, json={"volume": {"size": 1}}).raise_for_status().json()["volume"]["id"]
    server.until(lambda: server.request("GET", f"{path}/{volume}").json()["volume"]["status"] == "available")
    return volume


def attach(server, guest, volume):
    server.compute(f"{guest.path}/os-volume_attachments", {"volumeAttachment": {"volumeId": volume}})


def check_gpu_share_and_volume(server, guest):
    """Check the latest boot. It is the only one in the console log, because each operation creates a new folder."""
    assert GPU_IDS in (log := boot_log(guest))
    assert "share: sample" in log
    assert SURVIVED in guest.log("unmounted")
    server.assert_confined(guest)


class TestVolumes:
    """The volume folder is on the second disk, which Debian's AppArmor profiles do not name."""

    @pytest.fixture(scope="class")
    @staticmethod
    def image(server):
        server.follow("jetbridge init", "jetbridge doctor")
        server.shell(
            rf"""sed -i 's/^virt_type.*/virt_type = qemu/' {CONFIG}  # the emulated AMD-V is less reliable
            printf '[jetbridge]\nvolume_dir = /data/volumes\n' >>{CONFIG}
            mkdir /data/set; echo sample >/data/set/file
            printf '[share_set]\npath = /data/set\nprojects = *\n' >>{CONFIG}
            install -d -o jetbridge -m 711 /data/volumes"""
        )
        server.follow("systemctl", "export OS_")
        files, disk = small_linux(), server.host.folder / "ami"
        disk.write_bytes(bytes(1 << 20))
        parts = {"kernel_id": server.image(files.kernel, "aki"), "ramdisk_id": server.image(files.initrd, "ari")}
        return server.image(disk, "ami", os_command_line=f"{COMMAND_LINE} noxsave", **parts, **IGNORES_POWER_BUTTON)

    @pytest.fixture(scope="class")
    @staticmethod
    def guest(server, image):
        return server.boot("first", server.flavor("one", server.gpu), image, USER_DATA, hints={"share": "set"})

    @pytest.fixture(scope="class")
    @staticmethod
    def volume(server, image):
        return new_volume(server)

    @pytest.fixture(autouse=True)
    def no_denial(self, server):
        yield
        assert server.denials() == []

    def test_the_guest_writes_to_a_hot_plugged_volume(self, server, guest, volume):
        assert GPU_IDS in (log := boot_log(guest))
        assert "share: sample" in log
        attach(server, guest, volume)
        assert "result: end" in guest.log("unmounted")
        assert f"/data/volumes/{volume}" in guest.virsh("dumpxml")
        server.assert_confined(guest)

    def test_more_volumes_come_and_go_beside_the_gpu(self, server, guest):
        others = [new_volume(server) for _ in range(3)]
        for other in others:
            attach(server, guest, other)
        guest.log("four volumes")
        for other in others:
            server.request("DELETE", f"/compute/v2.1{guest.path}/os-volume_attachments/{other}").raise_for_status()
            server.until(lambda other=other: other not in guest.virsh("dumpxml"))

    def test_the_volume_survives_a_rebuild(self, server, guest, image):
        check_gpu_share_and_volume(server, act(guest, "rebuild", {"imageRef": image}))

    def test_the_volume_survives_a_resize(self, server, guest):
        act(guest, "resize", {"flavorRef": server.flavor("two", server.gpu, disk=2)}, "VERIFY_RESIZE")
        check_gpu_share_and_volume(server, act(guest, "confirmResize"))

    def test_the_volume_survives_a_shelve(self, server, guest):
        act(guest, "shelve", status="SHELVED_OFFLOADED")
        check_gpu_share_and_volume(server, act(guest, "unshelve"))

    def test_another_server_finds_the_file_after_the_first_is_deleted(self, server, guest, image, volume):
        guest.delete()
        second = server.boot("second", "one", image, USER_DATA, hints={"share": "set"})
        attach(server, second, volume)
        check_gpu_share_and_volume(server, second)
