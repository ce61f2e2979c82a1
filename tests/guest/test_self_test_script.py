"""The self-test's guest script under cloud-init. A private host has no PCI device; tests/lab has the whole self-test."""

import pytest

from jetbridge.diagnose.guest_probe import GUEST_SCRIPT, read_boot, since
from lab.cloud_image import cloud_image
from tests.guest.commands import follow
from tests.guest.installed import Machine, until


@pytest.mark.timeout(3600)
def test_a_cloud_image_without_a_network_answers_at_both_boots(host):
    machine = Machine(host)
    follow(machine, "jetbridge init", "systemctl")
    host.run("sed -i 's/^virt_type.*/virt_type = qemu/; /^device_spec/d' /etc/jetbridge/jetbridge.conf")
    follow(machine, "systemctl", "jetbridge image")
    flavor, image = machine.flavor("test", {}, ram=1024, disk=0), machine.image(cloud_image(), "qcow2")
    guest = machine.boot("test", flavor, image, GUEST_SCRIPT, networks="none")
    first = until(lambda: read_boot(guest.log()), seconds=1500, pause=5)
    guest.act("reboot", {"type": "SOFT"})
    guest.wait("ACTIVE")
    second = until(lambda: read_boot(since(guest.log(), first)), seconds=1500, pause=5)
    assert second.id != first.id
    assert second.functions == first.functions
    assert any(each.driver == "virtio-pci" and each.bars[0].is_assigned for each in second.functions)
