"""`init --listen` and `uninstall` under systemd and AppArmor, on a machine that already has a guest."""

import re

import pytest

from jetbridge.image import tiny
from tests.stock.server import CONFIG, SECONDS

pytestmark = pytest.mark.timeout(3 * SECONDS)

BOOTED = tiny.MESSAGE.decode().strip()


class TestLifetime:
    @pytest.fixture(scope="class")
    @staticmethod
    def guest(server):
        server.shell("export PATH=/opt/jetbridge/bin:$PATH; jetbridge init --yes")
        server.shell(f"sed -i 's/^virt_type.*/virt_type = qemu/' {CONFIG}; systemctl enable --now jetbridge")
        image = server.image(server.boot_sector_image, "qcow2")
        guest = server.boot("vm", server.flavor("gpu", server.gpu, ram=64), image)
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
        assert "keep   guest vm" in server.shell("jetbridge uninstall")
        assert server.shell("find /proc -maxdepth 1 -user jetbridge 2>/dev/null || true") == ""
        assert "jetbridge" not in server.shell("systemctl list-unit-files; ls -R /etc/systemd/system")
        guest.virsh("destroy")
        guest.virsh("start")
        server.assert_confined(guest)
        assert server.host.driver("0000:00:02.0") == "vfio-pci"
        assert server.denials() == []

    def test_a_purge_leaves_nothing(self, server, guest):
        print(server.shell("jetbridge uninstall --purge --yes"))
        left = (
            "virsh list --all --name; find /etc /var/lib -maxdepth 1 -name jetbridge; getent passwd jetbridge || true"
        )
        assert server.shell(left).strip() == ""
        assert "<host " not in server.shell("virsh net-dumpxml default")
        assert server.host.driver("0000:00:02.0") != "vfio-pci"
