"""Real libvirt accepts the topology that is generated for large GPUs."""

import pytest

from jetbridge.virt.guest import build_domain, parse_domain
from jetbridge.virt.guest.pci_layout import with_pci_layout
from tests.unit.virt.topologies import MIXED, guest_with


def virsh(host, command, guest):
    (host.folder / "guest.xml").write_text(build_domain(guest))
    host.run(f"virsh {command} --validate guest.xml")


@pytest.mark.parametrize("machine", ["q35", "pc"])
def test_libvirt_keeps_the_addresses_of_cards_switches_and_nodes(host, machine):
    guest = with_pci_layout(guest_with(MIXED, (0, 1), virt_type="qemu", machine=machine), MIXED)
    virsh(host, "define", guest)
    defined = parse_domain(host.run("virsh dumpxml guest; virsh -q undefine guest"))
    placed = {each for each in guest.hostdevs if each.guest_address}
    assert placed
    assert placed <= set(defined.hostdevs)
