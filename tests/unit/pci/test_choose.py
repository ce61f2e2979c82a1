"""Which of the devices that fit are taken: near each other, and so that what is left stays whole."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from itertools import combinations
from math import inf

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from jetbridge.pci.choose import Distance, broken, described, distance
from jetbridge.pci.device import DeviceType, PciDevice, Status
from jetbridge.pci.fit import AffinityCells, Choice, Take, effect, explained, fit, pick_devices
from jetbridge.pci.pool import Group, Level, pools_of
from jetbridge.pci.request import NumaPolicy, PciRequest
from tests.unit.pci.build import device, pool, request

TRIES = settings(derandomize=True, database=None, deadline=None, max_examples=300)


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


def wants(count: int, name: str = "gpu", **properties: str) -> PciRequest:
    return request({"alias": name, "count": count, "want": [properties]})


def taken(devices: Sequence[PciDevice], *requests: PciRequest, cells: AffinityCells | None = None) -> list[list[int]]:
    """By request, the buses of the devices it gets."""
    choice = fit(pools_of(devices), requests, cells)
    assert isinstance(choice, Choice), choice
    picked = pick_devices(devices, choice)
    return [[int(one.address[5:7], 16) for one in picked[each.request_id]] for each in requests]


def pairs(*used: int) -> list[PciDevice]:
    return [gpu(bus, f"switch {bus // 0x40}", used=bus in used) for bus in (0x41, 0x42, 0x81, 0x82)]


def test_the_second_guest_gets_a_pair_of_one_switch() -> None:
    """Four GPUs on two switches: one goes, then two are wanted."""
    ((first,),) = taken(pairs(), wants(1))
    ((*second,),) = taken(pairs(first), wants(2))
    assert sorted(second) == ([0x81, 0x82] if first < 0x80 else [0x41, 0x42])


def test_the_next_one_comes_from_the_broken_pair() -> None:
    assert taken(pairs(0x42), wants(1)) == [[0x41]]
    assert taken(pairs(0x81), wants(1)) == [[0x82]]


def test_two_requests_of_a_server_leave_the_other_pair_whole() -> None:
    assert taken(pairs(), wants(1, "a"), wants(1, "b")) == [[0x41], [0x42]]


def test_a_broken_group_before_a_whole_one_even_when_it_is_larger() -> None:
    """Of eight four are left, and a pair is whole: one more comes from the eight."""
    devices = [gpu(bus, "of two") for bus in (1, 2)] + [
        gpu(bus, "of eight", used=bus > 0x13) for bus in range(0x10, 0x18)
    ]
    assert taken(devices, wants(1)) == [[0x10]]
    assert taken(devices, wants(2)) == [[1, 2]]  # the pair is taken, not broken
    assert taken(devices, wants(3)) == [[0x10, 0x11, 0x12]]


def test_devices_of_another_kind_break_no_group() -> None:
    """On node 1 one of two NICs is in use."""
    nics = [gpu(bus, numa_node=1, product_id="1017", used=bus == 5) for bus in (5, 6)]
    gpus = [gpu(bus, numa_node=bus // 3) for bus in (1, 2, 3, 4)]
    assert taken([*gpus, *nics], wants(1, product_id="1eb8")) == [[1]]


def test_a_fabric_is_wider_than_a_switch_and_a_pair_of_one_switch_nearer_than_one_of_a_fabric() -> None:
    devices = [
        *(gpu(bus, f"s{bus // 2}", "first", used=bus in (1, 3)) for bus in range(4)),
        *(gpu(bus, f"s{bus // 2}", "second") for bus in range(4, 8)),
    ]
    assert taken(devices, wants(1)) == [[0]]  # of the fabric and the pair that are broken already
    assert taken(devices, wants(2)) == [[4, 5]]
    assert taken(devices, wants(4)) == [[4, 5, 6, 7]]
    assert taken(devices, wants(5)) == [[0, 4, 5, 6, 7]]


def test_a_fabric_holds_devices_together_where_nothing_else_does() -> None:
    assert taken([gpu(1, None, "a"), gpu(2, None, "b"), gpu(3, None, "b")], wants(2)) == [[2, 3]]


def test_the_group_in_which_more_of_them_are_near_comes_first() -> None:
    """Two nodes of which neither would be broken less: on the second the two are on one switch as well."""
    devices = [gpu(bus, f"s{bus}", numa_node=0) for bus in (1, 2, 3)] + [
        gpu(bus, "s", numa_node=1) for bus in (4, 5, 6)
    ]
    assert taken(devices, wants(2)) == [[4, 5]]
    assert taken(devices, wants(1)) == [[1]]  # one is near itself everywhere


def test_a_group_that_holds_fewer_is_not_near() -> None:
    """The pair on one switch of the first fabric is no help to a request for three."""
    devices = [
        *(gpu(bus, f"s{bus // 2}", "first") for bus in range(4)),
        *(gpu(bus, "s", "second") for bus in (8, 9, 10)),
        gpu(11, "t", "second"),
    ]
    assert taken(devices, wants(3)) == [[8, 9, 10]]


def test_near_on_two_levels_before_near_on_one() -> None:
    """Both fabrics have a node of three; on the second they share a switch, too."""
    devices = [
        *(gpu(bus, f"s{bus}", "first", numa_node=0) for bus in range(3)),
        gpu(3, "s3", "first", numa_node=1),
        *(gpu(bus, "s4", "second", numa_node=2) for bus in range(4, 7)),
        gpu(7, "s7", "second", numa_node=3),
    ]
    assert taken(devices, wants(3)) == [[4, 5, 6]]


def test_a_switch_across_nodes_is_near_although_no_node_holds_them() -> None:
    """Each node of each fabric has one device; those of the second fabric share a switch."""
    devices = [
        *(gpu(bus, f"s{bus}", "first", numa_node=bus) for bus in range(2)),
        gpu(2, "s2", "first", numa_node=2),
        *(gpu(bus, "s4", "second", numa_node=bus) for bus in range(4, 6)),
        gpu(6, "s6", "second", numa_node=6),
    ]
    assert taken(devices, wants(2)) == [[4, 5]]


def test_one_device_may_be_of_no_group_where_several_would_not_be_together() -> None:
    devices = [gpu(1), gpu(2), *(gpu(bus, "s") for bus in (3, 4))]
    assert taken(devices, wants(1)) == [[1]]
    assert taken(devices, wants(2)) == [[3, 4]]
    assert taken(devices, wants(3)) == [[1, 3, 4]]


def test_between_equals_a_group_before_what_is_of_none_and_the_larger_one_first() -> None:
    assert taken([gpu(1), gpu(2), gpu(3, "s")], wants(2)) == [[1, 3]]
    assert taken([gpu(1, "a", numa_node=0), gpu(2, "b"), gpu(3)], wants(2)) == [[1, 2]]
    devices = [gpu(bus, numa_node=bus // 4, used=bus in (2, 3, 7)) for bus in range(8)]
    assert taken(devices, wants(4)) == [[0, 4, 5, 6]]


def test_a_bridge_between_two_nodes_counts_more_than_a_node() -> None:
    devices = [gpu(bus, None, f"bridge {bus % 4}", numa_node=bus // 4, used=bus == 0) for bus in range(8)]
    assert taken(devices, wants(2)) == [[1, 5]]


def test_a_group_is_whole_when_none_of_any_kind_is_given_away() -> None:
    """Both switches have two free devices of two kinds; the first had a third one, which a guest has."""
    devices = [
        gpu(1, "s"),
        gpu(2, "s", product_id="1eb9"),
        gpu(3, "t"),
        gpu(4, "t", product_id="1eb9"),
        gpu(5, "t", product_id="1eb9", used=True),
    ]
    assert taken(devices, wants(1)) == [[3]]


def test_devices_of_a_kind_that_is_not_wanted_break_no_group() -> None:
    """A network card on the first switch is given away: its GPUs are whole all the same."""
    devices = [
        gpu(1, "s"),
        gpu(2, "s"),
        gpu(3, "s", product_id="101d", used=True),
        *(gpu(bus, "t", used=bus == 7) for bus in (4, 5, 6, 7)),
    ]
    assert taken(devices, wants(1, product_id="1eb8")) == [[4]]


def test_no_test_of_nearness_for_the_functions_of_a_card() -> None:
    """Two nodes of four functions: to be of one card makes them no faster, so that the first stands."""

    def vf(bus: int, number: int, node: int) -> PciDevice:
        parent = f"0000:{bus:02x}:00.0"
        return device(f"0000:{bus:02x}:00.{number}", DeviceType.VF, parent_addr=parent, numa_node=node)

    devices = [vf(bus, 1, 0) for bus in range(0x10, 0x14)] + [vf(0x20, number, 1) for number in range(1, 5)]
    assert taken(devices, wants(2)) == [[0x10, 0x11]]


def test_no_more_groups_than_needed() -> None:
    devices = [gpu(bus, f"s{bus >> 4}") for bus in (0x10, 0x11, 0x20, 0x21, 0x22, 0x30)]
    assert taken(devices, wants(4)) == [[0x20, 0x21, 0x22, 0x30]]
    assert taken(devices, wants(5)) == [[0x10, 0x11, 0x20, 0x21, 0x22]]


def test_no_whole_group_is_used_up_where_as_few_broken_ones_hold_as_many() -> None:
    """Two of four are left on each of two switches, and three of three on another: four come from the first two."""
    spent = [gpu(bus, f"s{bus >> 4}", used=bus & 0xF > 1) for bus in (*range(0x10, 0x14), *range(0x20, 0x24))]
    whole = [gpu(bus, "s3") for bus in range(0x30, 0x33)]
    for devices in (spent + whole, whole + spent):
        assert taken(devices, wants(4)) == [[0x10, 0x11, 0x20, 0x21]]
        assert taken(devices, wants(5)) == [[0x10, 0x11, 0x30, 0x31, 0x32]], "more groups would be no gain"


def test_few_groups_come_before_whole_ones() -> None:
    """One of two is left on each of four switches, and three of three on another."""
    scattered = [
        gpu(bus, f"s{bus >> 4}", used=bus & 1 == 1) for first in (0x10, 0x20, 0x30, 0x40) for bus in (first, first + 1)
    ]
    whole = [gpu(bus, "s5") for bus in range(0x50, 0x53)]
    assert taken(scattered + whole, wants(4)) == [[0x10, 0x50, 0x51, 0x52]]


def test_nodes_are_kept_whole_too() -> None:
    devices = [gpu(bus, numa_node=bus // 4, used=bus == 7) for bus in range(8)]
    assert taken(devices, wants(1)) == [[4]]
    assert taken(devices, wants(2)) == [[4, 5]]


def test_vfs_come_from_the_card_that_is_broken_already() -> None:
    def vf(bus: int, number: int, *, used: bool = False) -> PciDevice:
        return device(
            f"0000:{bus:02x}:00.{number}",
            DeviceType.VF,
            parent_addr=f"0000:{bus:02x}:00.0",
            status=Status.ALLOCATED if used else Status.AVAILABLE,
        )

    devices = [vf(bus, number, used=(bus, number) == (0x20, 1)) for bus in (0x10, 0x20) for number in range(1, 5)]
    assert taken(devices, wants(1)) == [[0x20]]
    assert taken(devices, wants(4)) == [[0x10] * 4]


def test_tags_and_the_needs_of_later_requests_come_before_groups() -> None:
    devices = [gpu(1, "a", pool_tags={"x": "1"}), gpu(2, "a", pool_tags={"x": "1"}), gpu(3, "b"), gpu(4, "c")]
    assert taken(devices, wants(2)) == [[3, 4]]
    plain = [gpu(1, "a"), gpu(2, "a", product_id="1eb9"), gpu(3, "b"), gpu(4, "b")]
    assert taken(plain, wants(1, "any"), wants(1, "rare", product_id="1eb9")) == [[1], [2]]


def test_where_the_preferred_ones_fail_a_later_request_the_first_ones_are_tried() -> None:
    """The second request could have the card by its ids, but doesn't name its type: only the VF is left for it."""
    card = device("0000:10:00.0", DeviceType.PF, product_id="0010")
    vf = device("0000:20:00.1", DeviceType.VF, parent_addr="0000:20:00.0")
    first, second = (
        request({"alias": name, "want": [{"product_id": "0010", **of_type}, {"product_id": "1eb8"}]})
        for name, of_type in (("first", {"dev_type": "type-PF"}), ("second", {}))
    )
    assert taken([card, vf], first) == [[0x20]]
    assert taken([card, vf], first, second) == [[0x10], [0x20]]


def test_a_card_that_a_later_request_wants_whole_is_left_to_it() -> None:
    """The smaller card's VF is preferred, and the second request wants that card whole."""

    def card(bus: int, vfs: int) -> list[PciDevice]:
        pf = f"0000:{bus:02x}:00.0"
        functions = [device(f"0000:{bus:02x}:00.{at}", DeviceType.VF, parent_addr=pf) for at in range(1, vfs + 1)]
        return [device(pf, DeviceType.PF, product_id=f"{bus:04x}"), *functions]

    devices = [*card(0x10, 3), *card(0x20, 2)]
    vf, pf = wants(1, "vf", product_id="1eb8"), wants(1, "pf", product_id="0020", dev_type="type-PF")
    assert taken(devices, vf) == [[0x20]]
    assert taken(devices, vf, pf) == [[0x10], [0x20]]


def test_policy_first() -> None:
    """A pair of one switch is on the wrong node: preferred takes what is near the guest."""
    devices = [gpu(1, "a", numa_node=1), gpu(2, "a", numa_node=1), gpu(3, "b", numa_node=0), gpu(4, "c", numa_node=0)]
    near = AffinityCells(frozenset({0}))
    preferred = replace(wants(2), numa_policy=NumaPolicy.PREFERRED)
    assert taken(devices, preferred, cells=near) == [[3, 4]]
    assert taken(devices, replace(preferred, count=3), cells=near) == [[3, 4, 1]]


def test_policy_preferred_uses_up_what_is_near_the_guest_before_a_group_far_away() -> None:
    """Three on one far node would be together; those on the guest's node and of unknown node are taken all the same."""
    far = [gpu(bus, numa_node=1) for bus in (4, 5, 6)]
    preferred = replace(wants(3), numa_policy=NumaPolicy.PREFERRED)
    near = AffinityCells(frozenset({0}))
    assert taken([gpu(1, numa_node=0), *far], preferred, cells=near) == [[1, 4, 5]]
    assert taken([gpu(1), *far], preferred, cells=near) == [[1, 4, 5]]


def test_a_pair_whose_other_half_is_out_of_the_guest_s_reach_is_whole_all_the_same() -> None:
    """Bridges join 1 and 3, 2 and 4, each over two nodes; 4 is in use."""
    devices = [gpu(bus, None, f"bridge {bus % 2}", numa_node=int(bus > 2), used=bus == 4) for bus in (1, 2, 3, 4)]
    required = replace(wants(1), numa_policy=NumaPolicy.REQUIRED)
    assert taken(devices, required, cells=AffinityCells(frozenset({0}))) == [[2]]


def test_what_is_taken_far_from_the_guest_is_near_to_what_it_has() -> None:
    """One device on the guest's node, and only one of the two others is joined to it."""
    devices = [gpu(1, None, "x", numa_node=1), gpu(2, None, "y", numa_node=0), gpu(3, None, "y", numa_node=1)]
    preferred = replace(wants(2), numa_policy=NumaPolicy.PREFERRED)
    assert taken(
        [*devices, gpu(4, None, "x", numa_node=1, used=True)], preferred, cells=AffinityCells(frozenset({0}))
    ) == [[2, 3]]


def test_policy_socket_takes_what_is_on_the_guest_s_own_node_first() -> None:
    socket = replace(wants(2), numa_policy=NumaPolicy.SOCKET)
    cells = AffinityCells(frozenset({2}), {0: 0, 1: 0, 2: 0})
    assert taken([gpu(bus, numa_node=bus) for bus in range(3)], socket, cells=cells) == [[0, 2]]


def test_devices_of_two_kinds_on_one_fabric_are_together() -> None:
    """An alias with two product ids: groups count each kind for itself."""
    devices = [gpu(bus, None, "x", product_id=product) for bus, product in ((1, "000a"), (2, "000b"), (3, "000b"))]
    apart = [gpu(bus, product_id="000a") for bus in (4, 5)]
    either = request({"alias": "gpu", "count": 2, "want": [{"product_id": "000a"}, {"product_id": "000b"}]})
    pools = pools_of([*apart, *devices])
    choice = fit(pools, [either])
    assert isinstance(choice, Choice)
    assert explained([either], choice) == "gpu gets 0000:01:00.0, 0000:02:00.0 (2 of 3 on fabric x)"
    assert effect(pools, [either], choice, None)[1] == Distance.ON_ONE_FABRIC


@pytest.mark.parametrize(
    ("used", "count", "said"),
    [
        ((), 2, "gpu gets 0000:41:00.0, 0000:42:00.0 (2 of 2 on PCIe switch switch 1)"),
        ((0x42,), 1, "gpu gets 0000:41:00.0 (1 of 2 on PCIe switch switch 1)"),
        ((), 3, "gpu gets 0000:41:00.0, 0000:42:00.0, 0000:81:00.0 (no group holds 3)"),
    ],
)
def test_the_choice_is_told(used: tuple[int, ...], count: int, said: str) -> None:
    choice = fit(pools_of(pairs(*used)), [wants(count)])
    assert isinstance(choice, Choice)
    assert explained([wants(count)], choice) == said


@pytest.mark.parametrize(
    ("groups", "took", "said"),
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
def test_what_devices_have_in_common_is_told_by_the_narrowest_group(
    groups: Sequence[tuple[Group, ...]], took: int, said: str
) -> None:
    pools = [
        replace(pool(f"10de:26ba type-VF 0000:{0x17 + at:02x}:00.0 count=2"), groups=of) for at, of in enumerate(groups)
    ]
    assert described([(each, took) for each in pools]) == said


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
def test_how_far_devices_are_from_each_other(groups: list[tuple[Group, ...]], far: Distance) -> None:
    assert distance([replace(pool("10de:26ba type-PCI 0000:17:00.0"), groups=of) for of in groups]) is far


def test_no_two_distances_are_the_same() -> None:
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
def test_groups_that_were_whole_and_lose_a_part_are_broken(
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
    beside = [replace(other, address=f"0000:{at}:00.0", groups=(Group(Level.NODE, "0", 2),)) for at in (43, 44)]
    assert broken([*beside, *cards], [(beside[0], 1), *zip(cards, took, strict=True)]) == (1, lost + node_too)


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
    ("counts", "right"), [([1], (0, 1, 0)), ([2], (1, 0, 0)), ([1, 2], (1, 1, 0)), ([3], (3, 1, 0)), ([4], (3, 0, 0))]
)
def test_what_a_choice_does_to_a_host(counts: list[int], right: tuple[int, int, int]) -> None:
    """Two pairs: how far apart the devices of a request are, and how many whole groups lose a part."""
    pools = pools_of(pairs())
    requests = [wants(count, f"r{at}") for at, count in enumerate(counts)]
    choice = fit(pools, requests)
    assert isinstance(choice, Choice)
    assert effect(pools, requests, choice, None) == (0, *right)


def test_pools_know_their_groups_and_count_what_is_given_away() -> None:
    first, *_ = pools_of(pairs(0x42))
    assert first.groups == (Group(Level.SWITCH, "switch 1", 2),)
    (vfs,) = pools_of(
        device(f"0000:81:00.{at}", DeviceType.VF, parent_addr="0000:81:00.0", numa_node=1, status=status)
        for at, status in enumerate((Status.AVAILABLE, Status.CLAIMED, Status.AVAILABLE), start=1)
    )
    assert vfs.groups == (Group(Level.NODE, "1", 3), Group(Level.CARD, "0000:81:00.0", 3))


def test_a_pool_whose_functions_disagree_is_of_the_switch_that_comes_first_in_any_order() -> None:
    functions = [
        device(f"0000:81:00.{at}", DeviceType.VF, parent_addr="0000:81:00.0", extra_info=told)
        for at, told in enumerate(({"switch": "b"}, {}, {"switch": "a"}), start=1)
    ]
    for order in (functions, functions[::-1]):
        (vfs,) = pools_of(order)
        assert Group(Level.SWITCH, "a", 3) in vfs.groups


# --- what holds for every host -----------------------------------------------------------------

hosts = st.lists(st.tuples(st.sampled_from(["a", "b", "c", None]), st.booleans()), min_size=1, max_size=10).map(
    lambda drawn: [gpu(bus, switch, used=used) for bus, (switch, used) in enumerate(drawn)]
)


def how_many(free: Sequence[int], count: int) -> float:
    """The fewest groups that hold so many, by trying all."""
    for number in range(1, len(free) + 1):
        if any(sum(some) >= count for some in combinations(free, number)):
            return number
    return inf


def free_by_switch(devices: Sequence[PciDevice]) -> Counter[str | None]:
    return Counter(one.extra_info.get("switch") for one in devices if one.status is Status.AVAILABLE)


@TRIES
@given(hosts, st.integers(1, 6))
def test_the_smallest_group_that_holds_them_and_no_whole_one_broken_without_need(
    devices: list[PciDevice], count: int
) -> None:
    free = free_by_switch(devices)
    if sum(free.values()) < count:
        return
    (buses,) = taken(devices, wants(count))
    assert len(set(buses)) == count
    used = Counter(devices[bus].extra_info.get("switch") for bus in buses)
    sizes = Counter(one.extra_info.get("switch") for one in devices)
    holding = {switch: number for switch, number in free.items() if switch is not None and number >= count}
    if holding and count > 1:
        assert len(used) == 1
        (switch,) = used
        broken = [number for name, number in holding.items() if number < sizes[name] or number == count]
        assert free[switch] == min(broken or holding.values())
    fewest = how_many([number for name, number in free.items() if name], count)
    if not holding and how_many([free[name] for name in free if name and free[name] < sizes[name]], count) <= fewest:
        assert None not in used or fewest == inf
        assert fewest == inf or all(free[name] < sizes[name] for name in used), "broken ones sufficed"
        assert fewest == inf or len(used) == fewest
    broken_by_us = [name for name in used if name is not None and used[name] < free[name] == sizes[name]]
    assert len(broken_by_us) <= 1
    if broken_by_us and count == 1:
        assert all(number == 0 or number == sizes[name] > 1 for name, number in free.items() if name is not None)
        assert free[None] == 0


def test_one_alias_twice_gets_what_two_of_it_get() -> None:
    assert taken(pairs(0x41), wants(1, "r1"), wants(1, "r2")) == [[0x81], [0x82]]
    assert taken(pairs(0x41), wants(1, "r1"), wants(1, "r2", product_id="1eb8"), wants(1, "r3")) == [
        [0x81],
        [0x42],
        [0x82],
    ]


@TRIES
@given(hosts, st.integers(1, 6), st.randoms(use_true_random=False))
def test_the_choice_depends_on_the_devices_alone_not_on_their_order(
    devices: list[PciDevice], count: int, random: object
) -> None:
    if sum(free_by_switch(devices).values()) < count:
        return
    shuffled = list(devices)
    random.shuffle(shuffled)  # type: ignore[attr-defined]
    assert fit(pools_of(devices), [wants(count)]) == fit(pools_of(shuffled), [wants(count)])


@TRIES
@given(hosts, st.lists(st.integers(1, 3), min_size=1, max_size=3))
def test_groups_never_decide_whether_it_fits(devices: list[PciDevice], counts: list[int]) -> None:
    requests = [wants(count, f"r{at}") for at, count in enumerate(counts)]
    answer = fit(pools_of(devices), requests)
    assert isinstance(answer, Choice) == (sum(counts) <= sum(free_by_switch(devices).values()))
    if isinstance(answer, Choice):
        plain: list[Take] = [take for takes in answer.takes.values() for take in takes]
        assert all(take.count <= take.pool.count for take in plain)
