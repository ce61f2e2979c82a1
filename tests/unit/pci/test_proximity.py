"""Choosing among matching devices: keep a request's devices close together and leave unused groups whole."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from itertools import combinations
from math import inf

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from jetbridge.pci.device import DeviceType, PciDevice, Status
from jetbridge.pci.fit import AffinityCells, Choice, PoolPick, effect, explained, fit, pick_devices
from jetbridge.pci.pool import Group, Level, pools_of
from jetbridge.pci.proximity import Distance, broken, described, distance
from jetbridge.pci.request import NumaPolicy, PciRequest
from tests.unit.pci.build import device, pool, request

PROPERTY_SETTINGS = settings(derandomize=True, database=None, deadline=None, max_examples=300)


def gpu(
    bus: int, switch: str | None = None, fabric: str | None = None, *, used: bool = False, **facts: object
) -> PciDevice:
    places = {"switch": switch, "fabric": fabric}
    return device(
        f"0000:{bus:02x}:00.0",
        status=Status.ALLOCATED if used else Status.AVAILABLE,
        extra_info={name: value for name, value in places.items() if value},
        **facts,
    )


def alias_request(count: int, name: str = "gpu", **properties: str) -> PciRequest:
    return request({"alias": name, "count": count, "want": [properties]})


def chosen_buses(
    devices: Sequence[PciDevice], *requests: PciRequest, cells: AffinityCells | None = None
) -> list[list[int]]:
    """Return the bus numbers of the devices that each request gets."""
    choice = fit(pools_of(devices), requests, cells)
    assert isinstance(choice, Choice), choice
    picked = pick_devices(devices, choice)
    return [[int(one.address[5:7], 16) for one in picked[each.request_id]] for each in requests]


def two_gpu_pairs(*used: int) -> list[PciDevice]:
    return [gpu(bus, f"switch {bus // 0x40}", used=bus in used) for bus in (0x41, 0x42, 0x81, 0x82)]


def test_the_second_guest_gets_a_pair_of_one_switch() -> None:
    """Four GPUs on two switches: one is allocated, then two are requested."""
    ((first,),) = chosen_buses(two_gpu_pairs(), alias_request(1))
    ((*second,),) = chosen_buses(two_gpu_pairs(first), alias_request(2))
    assert sorted(second) == ([0x81, 0x82] if first < 0x80 else [0x41, 0x42])


def test_a_single_device_comes_from_a_partly_used_pair() -> None:
    assert chosen_buses(two_gpu_pairs(0x42), alias_request(1)) == [[0x41]]
    assert chosen_buses(two_gpu_pairs(0x81), alias_request(1)) == [[0x82]]


def test_two_requests_of_a_server_leave_the_other_pair_whole() -> None:
    assert chosen_buses(two_gpu_pairs(), alias_request(1, "a"), alias_request(1, "b")) == [[0x41], [0x42]]


def test_a_partly_used_group_is_preferred_to_a_whole_one_even_if_larger() -> None:
    """A group of eight has four free, and a pair is unused. A single device comes from the group of eight."""
    devices = [gpu(bus, "of two") for bus in (1, 2)] + [
        gpu(bus, "of eight", used=bus > 0x13) for bus in range(0x10, 0x18)
    ]
    assert chosen_buses(devices, alias_request(1)) == [[0x10]]
    assert chosen_buses(devices, alias_request(2)) == [[1, 2]]  # the pair is taken whole, not split
    assert chosen_buses(devices, alias_request(3)) == [[0x10, 0x11, 0x12]]


def test_devices_of_another_kind_do_not_make_a_group_partly_used() -> None:
    """On node 1 one of two NICs is in use."""
    nics = [gpu(bus, numa_node=1, product_id="1017", used=bus == 5) for bus in (5, 6)]
    gpus = [gpu(bus, numa_node=bus // 3) for bus in (1, 2, 3, 4)]
    assert chosen_buses([*gpus, *nics], alias_request(1, product_id="1eb8")) == [[1]]


def test_devices_on_one_switch_are_closer_than_devices_on_one_fabric() -> None:
    devices = [
        *(gpu(bus, f"s{bus // 2}", "first", used=bus in (1, 3)) for bus in range(4)),
        *(gpu(bus, f"s{bus // 2}", "second") for bus in range(4, 8)),
    ]
    assert chosen_buses(devices, alias_request(1)) == [[0]]  # from the fabric and pair that are already partly used
    assert chosen_buses(devices, alias_request(2)) == [[4, 5]]
    assert chosen_buses(devices, alias_request(4)) == [[4, 5, 6, 7]]
    assert chosen_buses(devices, alias_request(5)) == [[0, 4, 5, 6, 7]]


def test_devices_that_share_only_a_fabric_are_chosen_together() -> None:
    assert chosen_buses([gpu(1, None, "a"), gpu(2, None, "b"), gpu(3, None, "b")], alias_request(2)) == [[2, 3]]


def test_the_node_whose_devices_also_share_a_switch_is_preferred() -> None:
    """Both nodes have three free devices, but those of the second also share a switch."""
    devices = [gpu(bus, f"s{bus}", numa_node=0) for bus in (1, 2, 3)] + [
        gpu(bus, "s", numa_node=1) for bus in (4, 5, 6)
    ]
    assert chosen_buses(devices, alias_request(2)) == [[4, 5]]
    assert chosen_buses(devices, alias_request(1)) == [[1]]  # distance doesn't matter for a single device


def test_a_switch_too_small_for_the_request_gives_no_advantage() -> None:
    """The pair on one switch of the first fabric is no help to a request for three."""
    devices = [
        *(gpu(bus, f"s{bus // 2}", "first") for bus in range(4)),
        *(gpu(bus, "s", "second") for bus in (8, 9, 10)),
        gpu(11, "t", "second"),
    ]
    assert chosen_buses(devices, alias_request(3)) == [[8, 9, 10]]


def test_sharing_node_and_switch_beats_sharing_only_a_node() -> None:
    """Both fabrics have a node of three; on the second they share a switch, too."""
    devices = [
        *(gpu(bus, f"s{bus}", "first", numa_node=0) for bus in range(3)),
        gpu(3, "s3", "first", numa_node=1),
        *(gpu(bus, "s4", "second", numa_node=2) for bus in range(4, 7)),
        gpu(7, "s7", "second", numa_node=3),
    ]
    assert chosen_buses(devices, alias_request(3)) == [[4, 5, 6]]


def test_devices_on_one_switch_are_close_even_across_nodes() -> None:
    """Each node of each fabric has one device; those of the second fabric share a switch."""
    devices = [
        *(gpu(bus, f"s{bus}", "first", numa_node=bus) for bus in range(2)),
        gpu(2, "s2", "first", numa_node=2),
        *(gpu(bus, "s4", "second", numa_node=bus) for bus in range(4, 6)),
        gpu(6, "s6", "second", numa_node=6),
    ]
    assert chosen_buses(devices, alias_request(2)) == [[4, 5]]


def test_a_single_device_is_taken_ungrouped_but_several_from_a_group() -> None:
    devices = [gpu(1), gpu(2), *(gpu(bus, "s") for bus in (3, 4))]
    assert chosen_buses(devices, alias_request(1)) == [[1]]
    assert chosen_buses(devices, alias_request(2)) == [[3, 4]]
    assert chosen_buses(devices, alias_request(3)) == [[1, 3, 4]]


def test_ties_prefer_grouped_devices_and_then_the_larger_group() -> None:
    assert chosen_buses([gpu(1), gpu(2), gpu(3, "s")], alias_request(2)) == [[1, 3]]
    assert chosen_buses([gpu(1, "a", numa_node=0), gpu(2, "b"), gpu(3)], alias_request(2)) == [[1, 2]]
    devices = [gpu(bus, numa_node=bus // 4, used=bus in (2, 3, 7)) for bus in range(8)]
    assert chosen_buses(devices, alias_request(4)) == [[0, 4, 5, 6]]


def test_a_bridge_between_two_nodes_counts_more_than_a_node() -> None:
    devices = [gpu(bus, None, f"bridge {bus % 4}", numa_node=bus // 4, used=bus == 0) for bus in range(8)]
    assert chosen_buses(devices, alias_request(2)) == [[1, 5]]


def test_a_group_is_whole_only_if_no_matching_device_of_any_kind_is_allocated() -> None:
    """Both switches have two free devices of different kinds. The second has a third device, which is allocated."""
    devices = [
        gpu(1, "s"),
        gpu(2, "s", product_id="1eb9"),
        gpu(3, "t"),
        gpu(4, "t", product_id="1eb9"),
        gpu(5, "t", product_id="1eb9", used=True),
    ]
    assert chosen_buses(devices, alias_request(1)) == [[3]]


def test_devices_of_a_kind_that_is_not_wanted_break_no_group() -> None:
    """A NIC on the first switch is allocated, but its GPUs still count as a whole group."""
    devices = [
        gpu(1, "s"),
        gpu(2, "s"),
        gpu(3, "s", product_id="101d", used=True),
        *(gpu(bus, "t", used=bus == 7) for bus in (4, 5, 6, 7)),
    ]
    assert chosen_buses(devices, alias_request(1, product_id="1eb8")) == [[4]]


def test_vfs_of_one_card_do_not_count_as_closer() -> None:
    """Two nodes with four VFs each. Sharing a card makes VFs no faster, so the first node wins."""

    def vf(bus: int, number: int, node: int) -> PciDevice:
        parent = f"0000:{bus:02x}:00.0"
        return device(f"0000:{bus:02x}:00.{number}", DeviceType.VF, parent_addr=parent, numa_node=node)

    devices = [vf(bus, 1, 0) for bus in range(0x10, 0x14)] + [vf(0x20, number, 1) for number in range(1, 5)]
    assert chosen_buses(devices, alias_request(2)) == [[0x10, 0x11]]


def test_a_request_spans_as_few_groups_as_possible() -> None:
    devices = [gpu(bus, f"s{bus >> 4}") for bus in (0x10, 0x11, 0x20, 0x21, 0x22, 0x30)]
    assert chosen_buses(devices, alias_request(4)) == [[0x20, 0x21, 0x22, 0x30]]
    assert chosen_buses(devices, alias_request(5)) == [[0x10, 0x11, 0x20, 0x21, 0x22]]


def test_partly_used_groups_are_preferred_if_no_more_of_them_are_needed() -> None:
    """Two switches have two of four free, a third has three of three. Four devices come from the first two."""
    spent = [gpu(bus, f"s{bus >> 4}", used=bus & 0xF > 1) for bus in (*range(0x10, 0x14), *range(0x20, 0x24))]
    whole = [gpu(bus, "s3") for bus in range(0x30, 0x33)]
    for devices in (spent + whole, whole + spent):
        assert chosen_buses(devices, alias_request(4)) == [[0x10, 0x11, 0x20, 0x21]]
        assert chosen_buses(devices, alias_request(5)) == [[0x10, 0x11, 0x30, 0x31, 0x32]], (
            "more groups would be no gain"
        )


def test_spanning_few_groups_matters_more_than_keeping_groups_whole() -> None:
    """Four switches have one of two free, a fifth has three of three."""
    scattered = [
        gpu(bus, f"s{bus >> 4}", used=bus & 1 == 1) for first in (0x10, 0x20, 0x30, 0x40) for bus in (first, first + 1)
    ]
    whole = [gpu(bus, "s5") for bus in range(0x50, 0x53)]
    assert chosen_buses(scattered + whole, alias_request(4)) == [[0x10, 0x50, 0x51, 0x52]]


def test_nodes_are_kept_whole_too() -> None:
    devices = [gpu(bus, numa_node=bus // 4, used=bus == 7) for bus in range(8)]
    assert chosen_buses(devices, alias_request(1)) == [[4]]
    assert chosen_buses(devices, alias_request(2)) == [[4, 5]]


def test_vfs_come_from_a_partly_used_card() -> None:
    def vf(bus: int, number: int, *, used: bool = False) -> PciDevice:
        return device(
            f"0000:{bus:02x}:00.{number}",
            DeviceType.VF,
            parent_addr=f"0000:{bus:02x}:00.0",
            status=Status.ALLOCATED if used else Status.AVAILABLE,
        )

    devices = [vf(bus, number, used=(bus, number) == (0x20, 1)) for bus in (0x10, 0x20) for number in range(1, 5)]
    assert chosen_buses(devices, alias_request(1)) == [[0x20]]
    assert chosen_buses(devices, alias_request(4)) == [[0x10] * 4]


def test_tags_and_the_needs_of_later_requests_come_before_groups() -> None:
    devices = [gpu(1, "a", pool_tags={"x": "1"}), gpu(2, "a", pool_tags={"x": "1"}), gpu(3, "b"), gpu(4, "c")]
    assert chosen_buses(devices, alias_request(2)) == [[3, 4]]
    plain = [gpu(1, "a"), gpu(2, "a", product_id="1eb9"), gpu(3, "b"), gpu(4, "b")]
    assert chosen_buses(plain, alias_request(1, "any"), alias_request(1, "rare", product_id="1eb9")) == [[1], [2]]


def test_pool_order_is_tried_if_the_preferred_devices_starve_a_later_request() -> None:
    """The second request matches the PF's ids but doesn't name its type, so it can only get the VF."""
    card = device("0000:10:00.0", DeviceType.PF, product_id="0010")
    vf = device("0000:20:00.1", DeviceType.VF, parent_addr="0000:20:00.0")
    first, second = (
        request({"alias": name, "want": [{"product_id": "0010", **of_type}, {"product_id": "1eb8"}]})
        for name, of_type in (("first", {"dev_type": "type-PF"}), ("second", {}))
    )
    assert chosen_buses([card, vf], first) == [[0x20]]
    assert chosen_buses([card, vf], first, second) == [[0x10], [0x20]]


def test_a_pf_that_a_later_request_needs_is_not_split_into_vfs() -> None:
    """The smaller card's VF is preferred, and the second request wants that card whole."""

    def card(bus: int, vfs: int) -> list[PciDevice]:
        pf = f"0000:{bus:02x}:00.0"
        functions = [device(f"0000:{bus:02x}:00.{at}", DeviceType.VF, parent_addr=pf) for at in range(1, vfs + 1)]
        return [device(pf, DeviceType.PF, product_id=f"{bus:04x}"), *functions]

    devices = [*card(0x10, 3), *card(0x20, 2)]
    vf, pf = alias_request(1, "vf", product_id="1eb8"), alias_request(1, "pf", product_id="0020", dev_type="type-PF")
    assert chosen_buses(devices, vf) == [[0x20]]
    assert chosen_buses(devices, vf, pf) == [[0x10], [0x20]]


def test_numa_policy_matters_more_than_sharing_a_switch() -> None:
    """The pair on one switch is on the wrong node, so policy preferred takes the devices on the guest's node."""
    devices = [gpu(1, "a", numa_node=1), gpu(2, "a", numa_node=1), gpu(3, "b", numa_node=0), gpu(4, "c", numa_node=0)]
    near = AffinityCells(frozenset({0}))
    preferred = replace(alias_request(2), numa_policy=NumaPolicy.PREFERRED)
    assert chosen_buses(devices, preferred, cells=near) == [[3, 4]]
    assert chosen_buses(devices, replace(preferred, count=3), cells=near) == [[3, 4, 1]]


def test_policy_preferred_uses_local_devices_before_a_remote_group() -> None:
    """Three devices share a remote node, but a device on the guest's node or an unknown node is still taken first."""
    far = [gpu(bus, numa_node=1) for bus in (4, 5, 6)]
    preferred = replace(alias_request(3), numa_policy=NumaPolicy.PREFERRED)
    near = AffinityCells(frozenset({0}))
    assert chosen_buses([gpu(1, numa_node=0), *far], preferred, cells=near) == [[1, 4, 5]]
    assert chosen_buses([gpu(1), *far], preferred, cells=near) == [[1, 4, 5]]


def test_a_pair_counts_as_whole_even_if_numa_policy_excludes_half_of_it() -> None:
    """Bridges join 1 and 3, 2 and 4, each over two nodes; 4 is in use."""
    devices = [gpu(bus, None, f"bridge {bus % 2}", numa_node=int(bus > 2), used=bus == 4) for bus in (1, 2, 3, 4)]
    required = replace(alias_request(1), numa_policy=NumaPolicy.REQUIRED)
    assert chosen_buses(devices, required, cells=AffinityCells(frozenset({0}))) == [[2]]


def test_a_remote_device_is_chosen_close_to_the_local_one() -> None:
    """One device is on the guest's node, and only one of the two remote devices shares its fabric."""
    devices = [gpu(1, None, "x", numa_node=1), gpu(2, None, "y", numa_node=0), gpu(3, None, "y", numa_node=1)]
    preferred = replace(alias_request(2), numa_policy=NumaPolicy.PREFERRED)
    assert chosen_buses(
        [*devices, gpu(4, None, "x", numa_node=1, used=True)], preferred, cells=AffinityCells(frozenset({0}))
    ) == [[2, 3]]


def test_policy_socket_takes_devices_on_the_guests_own_node_first() -> None:
    socket = replace(alias_request(2), numa_policy=NumaPolicy.SOCKET)
    cells = AffinityCells(frozenset({2}), {0: 0, 1: 0, 2: 0})
    assert chosen_buses([gpu(bus, numa_node=bus) for bus in range(3)], socket, cells=cells) == [[0, 2]]


def test_devices_of_two_kinds_on_one_fabric_are_together() -> None:
    """An alias has two product ids. Group sizes are counted separately for each."""
    devices = [gpu(bus, None, "x", product_id=product) for bus, product in ((1, "000a"), (2, "000b"), (3, "000b"))]
    apart = [gpu(bus, product_id="000a") for bus in (4, 5)]
    either = request({"alias": "gpu", "count": 2, "want": [{"product_id": "000a"}, {"product_id": "000b"}]})
    pools = pools_of([*apart, *devices])
    choice = fit(pools, [either])
    assert isinstance(choice, Choice)
    assert explained([either], choice) == "gpu gets 0000:01:00.0, 0000:02:00.0 (2 of 3 on fabric x)"
    assert effect(pools, [either], choice, None)[1] == Distance.ON_ONE_FABRIC


@pytest.mark.parametrize(
    ("used", "count", "message"),
    [
        ((), 2, "gpu gets 0000:41:00.0, 0000:42:00.0 (2 of 2 on PCIe switch switch 1)"),
        ((0x42,), 1, "gpu gets 0000:41:00.0 (1 of 2 on PCIe switch switch 1)"),
        ((), 3, "gpu gets 0000:41:00.0, 0000:42:00.0, 0000:81:00.0 (no group holds 3)"),
    ],
)
def test_explained_describes_the_choice(used: tuple[int, ...], count: int, message: str) -> None:
    choice = fit(pools_of(two_gpu_pairs(*used)), [alias_request(count)])
    assert isinstance(choice, Choice)
    assert explained([alias_request(count)], choice) == message


@pytest.mark.parametrize(
    ("groups", "took", "message"),
    [
        ([()], 2, "2 of 0000:17:00.0 (no group holds 2)"),
        ([()], 1, "1 of 0000:17:00.0"),
        ([(Group(Level.CARD, "0000:17:00.0", 2),)], 1, "1 of 0000:17:00.0 (1 of 2 on card 0000:17:00.0)"),
        ([(Group(Level.CARD, "0000:17:00.0", 1),)], 1, "1 of 0000:17:00.0"),
        ([(Group(Level.NODE, "1", 8),)] * 2, 1, "1 of 0000:17:00.0, 1 of 0000:18:00.0 (2 of 8 on NUMA node 1)"),
        ([(Group(Level.NODE, "1", 8), Group(Level.SWITCH, "s", 4))], 2, "2 of 0000:17:00.0 (2 of 4 on PCIe switch s)"),
        (
            [(Group(Level.FABRIC, "hive", 8), Group(Level.NODE, "1", 4))],
            2,
            "2 of 0000:17:00.0 (2 of 8 on fabric hive, 2 of 4 on NUMA node 1)",
        ),
        (
            [(Group(Level.FABRIC, "hive", 8), Group(Level.NODE, node, 4)) for node in "01"],
            1,
            "1 of 0000:17:00.0, 1 of 0000:18:00.0 (2 of 8 on fabric hive)",
        ),
    ],
)
def test_described_names_the_narrowest_shared_group(
    groups: Sequence[tuple[Group, ...]], took: int, message: str
) -> None:
    pools = [
        replace(pool(f"10de:26ba type-VF 0000:{0x17 + at:02x}:00.0 count=2"), groups=of) for at, of in enumerate(groups)
    ]
    assert described([(each, took) for each in pools]) == message


@pytest.mark.parametrize(
    ("groups", "far"),
    [
        ([(Group(Level.FABRIC, "hive", 8), Group(Level.NODE, node, 4)) for node in "01"], Distance.ON_ONE_FABRIC),
        ([(Group(Level.FABRIC, hive, 8), Group(Level.NODE, "0", 4)) for hive in "ab"], Distance.ON_ONE_NODE),
        ([(Group(Level.SWITCH, "s", 2),)] * 2, Distance.ON_ONE_SWITCH),
        ([(Group(Level.NODE, "0", 4), Group(Level.SWITCH, "s", 2))] * 2, Distance.ON_ONE_SWITCH),
        ([(Group(Level.NODE, "0", 4), Group(Level.CARD, "0000:17:00.0", 2))], Distance.ON_ONE_SWITCH),
        ([(Group(Level.NODE, node, 4),) for node in "01"], Distance.APART),
        ([(), ()], Distance.APART),
    ],
)
def test_distance_is_that_of_the_closest_shared_group(groups: list[tuple[Group, ...]], far: Distance) -> None:
    assert distance([replace(pool("10de:26ba type-PCI 0000:17:00.0"), groups=of) for of in groups]) is far


def test_distances_are_strictly_ordered() -> None:
    assert Distance.ON_ONE_FABRIC < Distance.ON_ONE_SWITCH < Distance.ON_ONE_NODE < Distance.APART


@pytest.mark.parametrize(
    ("free", "took", "lost"),
    [
        ((1, 0), (1, 0), 0),
        ((2, 0), (1, 0), 1),
        ((2, 0), (2, 0), 0),
        ((2, 2), (2, 1), 1),
        ((2, 2), (1, 1), 2),
        ((2, 1), (0, 1), 0),
    ],
)
def test_a_free_group_counts_as_broken_once_part_of_it_is_taken(
    free: tuple[int, int], took: tuple[int, int], lost: int
) -> None:
    """Two cards of two VFs each, and on the same node a device of another kind."""
    cards = [
        replace(
            pool(f"10de:26ba type-VF 0000:{0x17 + at}:00.0 count={have}"),
            groups=(Group(Level.NODE, "0", 4), Group(Level.CARD, str(at), 2)),
        )
        for at, have in enumerate(free)
    ]
    other = replace(pool("10de:26bb type-PCI 0000:42:00.0"), groups=(Group(Level.NODE, "0", 1),))
    node_too = sum(free) == 4
    assert broken([other, *cards], list(zip(cards, took, strict=True))) == (0, lost + node_too)
    assert broken([other, *cards], [(other, 1)]) == (0, 0)
    neighbours = [replace(other, address=f"0000:{at}:00.0", groups=(Group(Level.NODE, "0", 2),)) for at in (43, 44)]
    assert broken([*neighbours, *cards], [(neighbours[0], 1), *zip(cards, took, strict=True)]) == (1, lost + node_too)


def test_a_group_that_loses_devices_of_two_kinds_is_broken_once() -> None:
    """Two of the one kind and three of the other on one node."""
    kinds = {"26ba": 2, "26bb": 3}
    of_each = [
        replace(
            pool(f"10de:{product} type-PCI 0000:{product[-2:]}:00.0"),
            count=size,
            groups=(Group(Level.NODE, "0", size),),
        )
        for product, size in kinds.items()
    ]
    assert broken(of_each, [(one, 1) for one in of_each]) == (1, 0)


@pytest.mark.parametrize(
    ("counts", "expected"),
    [([1], (0, 1, 0)), ([2], (1, 0, 0)), ([1, 2], (1, 1, 0)), ([3], (3, 1, 0)), ([4], (3, 0, 0))],
)
def test_effect_reports_distance_and_broken_groups(counts: list[int], expected: tuple[int, int, int]) -> None:
    """On a host with two pairs, check the distance between devices and the number of whole groups that are split."""
    pools = pools_of(two_gpu_pairs())
    requests = [alias_request(count, f"r{at}") for at, count in enumerate(counts)]
    choice = fit(pools, requests)
    assert isinstance(choice, Choice)
    assert effect(pools, requests, choice, None) == (0, *expected)


def test_a_pools_group_sizes_include_allocated_devices() -> None:
    first, *_ = pools_of(two_gpu_pairs(0x42))
    assert first.groups == (Group(Level.SWITCH, "switch 1", 2),)
    (vfs,) = pools_of(
        device(f"0000:81:00.{at}", DeviceType.VF, parent_addr="0000:81:00.0", numa_node=1, status=status)
        for at, status in enumerate((Status.AVAILABLE, Status.CLAIMED, Status.AVAILABLE), start=1)
    )
    assert vfs.groups == (Group(Level.NODE, "1", 3), Group(Level.CARD, "0000:81:00.0", 3))


def test_vfs_with_different_switches_give_the_pool_the_lowest_switch_name() -> None:
    functions = [
        device(f"0000:81:00.{at}", DeviceType.VF, parent_addr="0000:81:00.0", extra_info=wiring)
        for at, wiring in enumerate(({"switch": "b"}, {}, {"switch": "a"}), start=1)
    ]
    for order in (functions, functions[::-1]):
        (vfs,) = pools_of(order)
        assert Group(Level.SWITCH, "a", 3) in vfs.groups


# --- properties of every host ---

hosts = st.lists(st.tuples(st.sampled_from(["a", "b", "c", None]), st.booleans()), min_size=1, max_size=10).map(
    lambda drawn: [gpu(bus, switch, used=used) for bus, (switch, used) in enumerate(drawn)]
)


def fewest_groups(free: Sequence[int], count: int) -> float:
    """Return the fewest groups that together have ``count`` free devices, by brute force."""
    for number in range(1, len(free) + 1):
        if any(sum(some) >= count for some in combinations(free, number)):
            return number
    return inf


def free_by_switch(devices: Sequence[PciDevice]) -> Counter[str | None]:
    return Counter(one.extra_info.get("switch") for one in devices if one.status is Status.AVAILABLE)


@PROPERTY_SETTINGS
@given(hosts, st.integers(1, 6))
def test_the_smallest_sufficient_group_is_chosen_and_no_whole_group_is_split_needlessly(
    devices: list[PciDevice], count: int
) -> None:
    free = free_by_switch(devices)
    if sum(free.values()) < count:
        return
    (buses,) = chosen_buses(devices, alias_request(count))
    assert len(set(buses)) == count
    used = Counter(devices[bus].extra_info.get("switch") for bus in buses)
    sizes = Counter(one.extra_info.get("switch") for one in devices)
    holding = {switch: number for switch, number in free.items() if switch is not None and number >= count}
    if holding and count > 1:
        assert len(used) == 1
        (switch,) = used
        broken = [number for name, number in holding.items() if number < sizes[name] or number == count]
        assert free[switch] == min(broken or holding.values())
    fewest = fewest_groups([number for name, number in free.items() if name], count)
    if (
        not holding
        and fewest_groups([free[name] for name in free if name and free[name] < sizes[name]], count) <= fewest
    ):
        assert None not in used or fewest == inf
        assert fewest == inf or all(free[name] < sizes[name] for name in used), "broken ones sufficed"
        assert fewest == inf or len(used) == fewest
    broken_by_us = [name for name in used if name is not None and used[name] < free[name] == sizes[name]]
    assert len(broken_by_us) <= 1
    if broken_by_us and count == 1:
        assert all(number == 0 or number == sizes[name] > 1 for name, number in free.items() if name is not None)
        assert free[None] == 0


def test_two_requests_for_one_device_get_the_same_as_one_request_for_two() -> None:
    assert chosen_buses(two_gpu_pairs(0x41), alias_request(1, "r1"), alias_request(1, "r2")) == [[0x81], [0x82]]
    assert chosen_buses(
        two_gpu_pairs(0x41), alias_request(1, "r1"), alias_request(1, "r2", product_id="1eb8"), alias_request(1, "r3")
    ) == [
        [0x81],
        [0x42],
        [0x82],
    ]


@PROPERTY_SETTINGS
@given(hosts, st.integers(1, 6), st.randoms(use_true_random=False))
def test_the_choice_depends_on_the_devices_alone_not_on_their_order(
    devices: list[PciDevice], count: int, random: object
) -> None:
    if sum(free_by_switch(devices).values()) < count:
        return
    shuffled = list(devices)
    random.shuffle(shuffled)  # type: ignore[attr-defined]
    assert fit(pools_of(devices), [alias_request(count)]) == fit(pools_of(shuffled), [alias_request(count)])


@PROPERTY_SETTINGS
@given(hosts, st.lists(st.integers(1, 3), min_size=1, max_size=3))
def test_groups_never_decide_whether_it_fits(devices: list[PciDevice], counts: list[int]) -> None:
    requests = [alias_request(count, f"r{at}") for at, count in enumerate(counts)]
    result = fit(pools_of(devices), requests)
    assert isinstance(result, Choice) == (sum(counts) <= sum(free_by_switch(devices).values()))
    if isinstance(result, Choice):
        plain: list[PoolPick] = [take for takes in result.takes.values() for take in takes]
        assert all(take.count <= take.pool.count for take in plain)
