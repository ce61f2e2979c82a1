"""A volume folder on its own disk, under the shipped units and AppArmor."""

import pytest

from tests.stock.guests import IGNORES_POWER_BUTTON, act
from tests.stock.server import CONFIG, SECONDS

pytestmark = pytest.mark.timeout(3 * SECONDS)

FOLDER = "/disk/volumes"


def show(server, key, noun="volume"):
    return server.request("GET", f"/volume/v3/{noun}s/{key}").json()[noun]


def wait_until_stable(server, key, noun="volume"):
    server.until(lambda: not show(server, key, noun)["status"].endswith("ing"))
    return show(server, key, noun)


def create(server, noun="volume", **fields):
    response = server.request("POST", f"/volume/v3/{noun}s", json={noun: fields})
    return wait_until_stable(server, response.raise_for_status().json()[noun]["id"], noun)


class TestVolumeFolder:
    @pytest.fixture(scope="class")
    @staticmethod
    def volume(server):
        server.follow("jetbridge init", "jetbridge doctor")
        server.shell(
            rf"""truncate -s 20G /data/disk; mkfs.ext4 -q /data/disk; mkdir /disk; mount /data/disk /disk
            install -d -o jetbridge -m 711 {FOLDER}
            printf '[jetbridge]\nvolume_dir = {FOLDER}\n' >>{CONFIG}"""
        )
        server.follow("systemctl", "export OS_")
        created = create(server, size=1, imageRef=server.image(server.boot_sector_image, "qcow2"))
        assert created["status"] == "available", created
        return created["id"]

    def test_a_volume_is_copied_and_extended_under_a_running_and_a_stopped_guest(self, server, volume):
        image = server.image(server.boot_sector_image, "qcow2", **IGNORES_POWER_BUTTON)
        guest = server.boot("vm", server.flavor("plain", {}, ram=64), image)
        server.compute(f"{guest.path}/os-volume_attachments", {"volumeAttachment": {"volumeId": volume}})
        for size in (2, 3):
            snapshot = create(server, "snapshot", volume_id=volume, force=True)
            assert snapshot["status"] == "available", snapshot
            server.shell(f"cmp -n 1M {FOLDER}/{volume}.raw {FOLDER}/{snapshot['id']}.raw")
            server.request("POST", f"/volume/v3/volumes/{volume}/action", json={"os-extend": {"new_size": size}})
            assert wait_until_stable(server, volume).get("fault") is None
            assert int(server.shell(f"stat -c %s {FOLDER}/{volume}.raw")) == size << 30
            if size == 2:
                act(guest, "os-stop", status="SHUTOFF")
                server.shell(f"chown libvirt-qemu: {FOLDER}/{volume}.raw")  # as a power cut leaves it
        guest.delete()
        assert server.denials() == []

    def test_the_service_starts_without_the_disk_and_finds_it_later(self, server, volume):
        server.shell("systemctl stop jetbridge; umount /disk; systemctl start jetbridge")
        refusal = server.request("POST", "/volume/v3/volumes", json={"volume": {"size": 1}})
        assert "Mount its disk" in refusal.text
        server.request("DELETE", f"/volume/v3/volumes/{volume}?cascade=true").raise_for_status()
        assert server.shell("ls -A /disk; mount /data/disk /disk") == ""
        server.until(lambda: server.shell(f"ls {FOLDER}") == "")
