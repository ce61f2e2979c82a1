"""Shares, the anti-spoofing filter and a tunnel under the shipped units, with AppArmor enforcing."""

import pytest

from lab.small_linux import COMMAND_LINE, small_linux
from tests.guest.isolation import LIBVIRT_NETWORK, USER_DATA, Isolation, attempts, declare_shares
from tests.stock.guests import IGNORES_POWER_BUTTON, boot_log
from tests.stock.server import SECONDS

pytestmark = pytest.mark.timeout(3 * SECONDS)


@pytest.fixture(scope="class")
def folder():
    return "/data/shares"


@pytest.fixture(scope="class")
def machine(server, folder):
    server.follow("jetbridge init", "jetbridge doctor")
    declare_shares(server, folder)
    server.follow("systemctl", "openstack flavor")
    return server


@pytest.fixture(scope="class")
def guest(machine):
    files, disk = small_linux(), machine.host.folder / "ami"
    disk.write_bytes(bytes(1 << 20))
    parts = {"kernel_id": machine.image(files.kernel, "aki"), "ramdisk_id": machine.image(files.initrd, "ari")}
    image = machine.image(disk, "ami", os_command_line=f"{COMMAND_LINE} noxsave", **parts, **IGNORES_POWER_BUTTON)
    return machine.boot(
        "vm",
        machine.flavor("gpu", machine.gpu),
        image,
        USER_DATA,
        hints={"share": ["set", "results"]},
        networks=LIBVIRT_NETWORK,
    )


@pytest.fixture(scope="class")
def tried(guest):
    return attempts(boot_log(guest))


class TestIsolation(Isolation):
    def test_the_guest_is_confined_and_nothing_was_denied(self, machine, guest, tried):
        machine.assert_confined(guest)
        assert machine.host.driver("0000:00:02.0") == "vfio-pci"
        assert machine.denials() == []
