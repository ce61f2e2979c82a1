"""`uninstall --purge` after the service has run as its own user, with real libvirt."""

import pytest

from jetbridge.image import tiny
from jetbridge.image.store import TINY_ID
from tests.guest.installed import Machine
from tests.stock.server import CONFIG


@pytest.mark.timeout(900)
def test_a_purge_leaves_no_guest_file_or_user(host):
    machine = Machine(host)
    machine.shell(
        f"""jetbridge init --yes
        sed -i 's/^virt_type.*/virt_type = qemu/; /^device_spec/d' {CONFIG}; systemctl enable --now jetbridge"""
    )
    volume = {"source_type": "blank", "destination_type": "volume", "volume_size": 1, "boot_index": -1}
    guest = machine.boot("vm", machine.flavor("tiny", {}, ram=64), TINY_ID, block_device_mapping_v2=[volume])
    guest.log(tiny.MESSAGE.decode().strip())
    assert guest.address in host.run("virsh net-dumpxml jetbridge-routed")
    machine.shell(
        "systemctl stop jetbridge jetbridge-helper jetbridge-network; jetbridge uninstall"
    )  # the host has no systemd
    assert "delete the system user jetbridge" in (output := machine.shell("jetbridge uninstall --purge --yes")), output
    left = host.run(
        "virsh list --all --name; find /etc/jetbridge /var/lib/jetbridge* 2>/dev/null || true; getent passwd jetbridge || true"
    )
    assert left.strip() == "", left
    assert "jetbridge" not in host.run("virsh net-list --all; nft list tables")
