"""The host NUMA node that a guest without a topology prefers."""

import pytest

from jetbridge.numa.preference import NodePreference, PlacedDevice, preferred_node
from jetbridge.numa.topology import HostCell, HostTopology, PagePool
from tests.unit.virt.guests import HOST

GPU0, GPU1, NIC0, AUDIO1 = (PlacedDevice(*each) for each in ((0, "03"), (1, "03"), (0, "02"), (1, "04")))


@pytest.mark.parametrize(
    ("own", "offered", "vcpus", "memory_mb", "node"),
    [
        ([GPU1], [GPU0, GPU1], 4, 65536, 1),
        ([GPU1, AUDIO1, NIC0], [GPU1, AUDIO1, AUDIO1, NIC0], 4, 1024, 1),
        ([NIC0], [NIC0, GPU0, GPU0], 4, 1024, 0),
        ([GPU1, GPU1], [GPU1] * 4, 2, 32768, 1),
        ([GPU0, GPU1], [GPU0, GPU1], 1, 1024, None),
        ([PlacedDevice(None, "03")], [], 1, 1024, None),
        ([GPU1], [GPU1], 5, 1024, None),  # the node's other four CPUs are for pinned guests
        ([GPU1], [GPU1, GPU1], 3, 1024, None),
        ([GPU1], [GPU1, GPU1], 1, 40000, None),
        ([GPU1], [PlacedDevice(1, "03", count=8)], 1, 1024, None),
    ],
)
def test_a_node_is_preferred_if_it_holds_such_a_guest_on_each_gpu(own, offered, vcpus, memory_mb, node):
    expected = None if node is None else NodePreference(node, tuple(sorted(HOST.cells[node].cpus)))
    assert preferred_node(HOST, own, offered, vcpus, memory_mb) == expected


def test_huge_pages_and_a_single_node_give_no_preference():
    pages = (PagePool(4, 1 << 20), PagePool(1 << 20, 60))
    host = HostTopology((HOST.cells[0], HostCell(1, frozenset({8}), frozenset(), 65536, pages=pages)))
    assert [bool(preferred_node(host, [GPU1], [GPU1], 1, size)) for size in (4096, 4097)] == [True, False]
    assert preferred_node(HostTopology(HOST.cells[:1]), [GPU0], [GPU0], 1, 1) is None
