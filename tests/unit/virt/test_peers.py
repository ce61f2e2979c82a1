"""Which cards get a clique, and why the others do not."""

import pytest

from jetbridge.pci.guest_tree import DeviceFacts
from jetbridge.virt.guest import GuestSpec, PciHostdev, build_domain, read_address
from jetbridge.virt.guest.peers import with_peer_access
from tests.system.support.gpu_layouts import cliques

DEBIAN_12, DEBIAN_13 = 7_002_022, 10_000_002


def card(node=0, **more):
    return DeviceFacts(node, **{"base_class": "0x03", "vendor_id": "10de", "product_id": "26b9", **more})


@pytest.mark.parametrize(
    ("cards", "qemu", "one_node", "expected", "words"),
    [
        ([card(), card(), card(base_class="0x04", product_id="22ba")], DEBIAN_13, False, [0, 0, None], None),
        ([card(None), card(None)], DEBIAN_13, True, [0, 0], None),
        ([card(None), card(None)], DEBIAN_13, False, [None, None], "one NUMA node"),
        ([card(None, root_complex=each) for each in "aab"], DEBIAN_13, False, [0, 0, None], "one NUMA node"),
        ([card(), card()], DEBIAN_12, False, [None, None], "QEMU 8.1"),
        ([card(product_id="1db6")] * 2, DEBIAN_12, False, [0, 0], None),
        ([card(), card(product_id="2684")], DEBIAN_13, False, [None, None], "GeForce RTX 4090"),
        ([card(product_id="fffe")] * 2, DEBIAN_13, False, [None, None], "update-pciids"),
        ([card(is_vf=True)] * 2, DEBIAN_13, False, [None, None], None),
        ([card(vendor_id="1002")] * 2, DEBIAN_13, False, [None, None], None),
    ],
)
def test_cliques(cards, qemu, one_node, expected, words):
    facts = {f"0000:1{number}:00.0": each for number, each in enumerate(cards)}
    hostdevs = tuple(PciHostdev(source=read_address(address)) for address in facts)
    guest = GuestSpec(virt_type="kvm", name="g", uuid="u", memory_kib=1, vcpus=1, hostdevs=hostdevs)
    guest, warnings = with_peer_access(guest, facts, qemu, host_has_one_node=one_node)
    assert list(cliques(build_domain(guest)).values()) == expected
    assert [words in each.message for each in warnings] == ([True] if words else [])
