"""`init --listen` and `uninstall` under systemd and AppArmor, on a machine that already has a guest."""

import re

import pytest

from jetbridge.image import tiny
from lab.cache import PROJECT
from tests.guest.isolation import declare_shares
from tests.stock.server import CONFIG, SECONDS
from tests.system.support.transcript import commands_of, matches

pytestmark = pytest.mark.timeout(3 * SECONDS)

BOOTED = tiny.MESSAGE.decode().strip()
UNINSTALL, START, AUTOSTART, PURGE = commands_of(PROJECT / "docs/how-to/uninstall.md", "console stock")
RULES = "/etc/apparmor.d/local/usr.lib.libvirt.virt-aa-helper"


def follow(server, command):
    print(output := server.shell(command.text))
    return matches(command.output, output)


class TestLifetime:
    @pytest.fixture(scope="class")
    @staticmethod
    def guest(server):
        server.shell("jetbridge init --yes")
        declare_shares(server, "/data/shares")
        server.shell(f"sed -i 's/^virt_type.*/virt_type = qemu/' {CONFIG}; systemctl enable --now jetbridge")
        image = server.image(server.boot_sector_image, "qcow2")
        volume = {"source_type": "blank", "destination_type": "volume", "volume_size": 1, "boot_index": -1}
        flavor = server.flavor("gpu", server.gpu, ram=64)
        guest = server.boot("vm", flavor, image, hints={"share": ["set"]}, block_device_mapping_v2=[volume])
        guest.log(BOOTED)
        return guest

    def test_an_unprivileged_user_logs_in_over_tls(self, server, guest):
        assert "restart the service" in server.shell("jetbridge init --yes --listen 0.0.0.0 --name gpubox")
        assert "vm" in server.shell(
            "OS_CLIENT_CONFIG_FILE=/etc/jetbridge/clouds.yaml OS_CLOUD=jetbridge jetbridge servers"
        )
        output = server.shell("useradd -m bob; jetbridge user add bob --project admin --invite")
        invitation = re.search(r"https://gpubox:8774/\S+", output)[0]
        assert "vm" in server.shell(
            f"cd /; runuser -u bob -- sh -ec \"jetbridge login '{invitation}' </dev/null; jetbridge servers\""
        )
        assert (
            server.shell("cd /; runuser -u jetbridge -- find /etc/jetbridge -writable -o -name ca.key -readable") == ""
        )

    def test_the_guest_starts_with_its_gpu_after_an_uninstall(self, server, guest):
        matches_guide = [follow(server, UNINSTALL)]
        assert server.shell("find /proc -maxdepth 1 -user jetbridge 2>/dev/null || true") == ""
        units = server.shell("systemctl list-unit-files; ls -R /etc/systemd/system")
        assert set(re.findall(r"jetbridge\S*", units)) == {
            f"jetbridge-{name}.service" for name in ("network", "rules", "names", "awake")
        }
        guest.virsh("destroy")
        matches_guide += [follow(server, START), follow(server, AUTOSTART)]
        server.assert_confined(guest)
        assert server.host.driver("0000:00:02.0") == "vfio-pci"
        running = guest.virsh("dumpxml")
        assert [part for part in ("/volumes/", "virtiofs", "jetbridge-routed") if part not in running] == []
        assert server.denials() == []
        assert all(matches_guide)

    def test_a_purge_leaves_nothing(self, server, guest):
        matches_guide = follow(server, PURGE)
        left = server.shell(
            f"""virsh list --all --name; find /etc/jetbridge /var/lib/jetbridge /etc/libvirt/hooks/* 2>/dev/null || true
            getent passwd jetbridge || true; grep -s jetbridge {RULES} || true"""
        )
        assert left.strip() == "", left
        assert server.shell("cat /data/shares/set/file").strip() == "sample"
        server.until(lambda: "jetbridge-awake" not in server.shell("systemctl list-unit-files"))
        assert "jetbridge" not in server.shell("virsh net-list --all; nft list tables; systemctl list-unit-files")
        assert server.host.driver("0000:00:02.0") != "vfio-pci"
        assert matches_guide
