"""The load reporter's port under AppArmor, and a real device that an idle guest gives up."""

import pytest

from lab.small_linux import COMMAND_LINE, READY, small_linux
from lab.stock_host import GPU_IDS
from tests.guest.installed import Guest
from tests.guest.reporting import idle_actions, small_linux_reporting
from tests.stock.guests import BOOTED
from tests.stock.server import CONFIG, SECONDS

pytestmark = pytest.mark.timeout(3 * SECONDS)


class TestIdleLimit:
    def test_a_confined_guest_reports_that_it_is_idle_and_its_gpu_goes_to_the_waiting_server(self, server):
        server.follow("jetbridge init", "jetbridge doctor")
        server.shell(f"sed -i 's/^virt_type.*/virt_type = qemu/' {CONFIG}")  # the emulated AMD-V is less reliable
        server.follow("systemctl", "export OS_")
        files, disk = small_linux(), server.host.folder / "ami"
        disk.write_bytes(bytes(1 << 20))
        parts = {"kernel_id": server.image(files.kernel, "aki"), "ramdisk_id": server.image(files.initrd, "ari")}
        linux = server.image(disk, "ami", os_command_line=COMMAND_LINE, **parts)
        limits = {"jetbridge:idle_limit": "1m", "jetbridge:idle_warning": "1m", "jetbridge:wait": "2h"}
        flavor = server.flavor("limited", server.gpu | limits)
        holder = server.boot("holder", flavor, linux, "/usr/bin/lspci -n\n" + small_linux_reporting(0))
        assert GPU_IDS in holder.log(READY)
        server.assert_confined(holder)
        image = server.image(server.boot_sector_image, "qcow2")
        body = {"name": "next", "flavorRef": flavor, "imageRef": image, "networks": "none"}
        waiting = Guest(server, server.compute("/servers", {"server": body})["server"]["id"])
        waiting.wait("ACTIVE").log(BOOTED)
        assert idle_actions(holder)[-2:] == ["idle_warning", "release"]
        assert "<hostdev" in waiting.virsh("dumpxml")
        assert server.denials() == []
