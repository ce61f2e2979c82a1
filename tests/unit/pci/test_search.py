"""The search finds devices for several requests together whenever they exist, within its bound."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

import pytest

from jetbridge.numa.fit import fit_server
from jetbridge.pci.eligible import AffinityCells
from jetbridge.pci.fit import Choice, fit, refusal
from jetbridge.pci.pool import Pool
from jetbridge.pci.request import PciRequest, ProviderChoice
from jetbridge.pci.search import Search
from jetbridge.pci.wiring import Partition, Wiring
from tests.unit.numa.build import guest, host, host_cell
from tests.unit.pci.build import pool, request

T4, L40 = [{"product_id": "1eb8"}], [{"product_id": "26b9"}]
VF, PF = [{"product_id": "101e"}], [{"product_id": "101d", "dev_type": "type-PF"}]
GUEST_ON_NODE_0 = AffinityCells(frozenset({0}), {0: 0, 1: 0, 2: 1})
NO_CHOICE = ProviderChoice()


def requests(*requested: dict[str, Any]) -> list[PciRequest]:
    return [request({"alias": f"a{at}", **one}) for at, one in enumerate(requested)]


def is_short(
    pools: Sequence[Pool],
    *requested: dict[str, Any],
    cells: AffinityCells | None = None,
    providers: ProviderChoice = NO_CHOICE,
) -> bool:
    return Search(pools, requests(*requested), providers).find(cells) is None


def test_a_device_matching_several_requests_counts_once() -> None:
    pools = [
        pool(f"10de:{product} type-PCI 0000:{bus}:00.0") for bus, product in ((17, "1eb8"), (18, "1eb8"), (19, "26b9"))
    ]
    assert not is_short(pools, {"count": 2, "want": T4}, {"count": 1, "want": [{}]})
    assert is_short(pools, {"count": 2, "want": T4}, {"count": 2, "want": [{}]})
    assert not is_short(pools, {"count": 3, "want": [{}]})
    assert is_short(pools, {"count": 3, "want": T4})


CARDS = [
    pool(text)
    for bus, count in ((17, 4), (18, 4), (19, 2))
    for text in (f"15b3:101d type-PF 0000:{bus}:00.0", f"15b3:101e type-VF 0000:{bus}:00.0 count={count}")
]


@pytest.mark.parametrize(
    ("pfs", "vfs", "expected"),
    [
        (3, 0, False),
        (4, 0, True),
        (0, 10, False),
        (0, 11, True),
        (1, 8, False),
        (1, 9, True),
        (2, 5, True),
        (2, 2, False),
    ],
)
def test_a_card_counts_as_a_pf_or_as_its_vfs(pfs: int, vfs: int, expected: bool) -> None:
    """Taking one PF leaves at most eight VFs, and taking two leaves at most four."""
    requested = [{"count": count, "want": want} for count, want in ((pfs, PF), (vfs, VF)) if count]
    assert is_short(CARDS, *requested) is expected


def test_a_requested_pf_costs_the_vfs_of_the_smallest_card() -> None:
    pools = [
        pool(text)
        for bus, count in ((17, 4), (18, 1), (19, 1))
        for text in (f"15b3:101d type-PF 0000:{bus}:00.0", f"15b3:101e type-VF 0000:{bus}:00.0 count={count}")
    ]
    assert is_short(pools, {"want": PF}, {"count": 6, "want": VF})
    assert not is_short(pools, {"want": PF}, {"count": 5, "want": VF})


def test_vfs_of_one_card_in_several_pools_are_added_up() -> None:
    pools = [pool(f"15b3:101e type-VF 0000:17:00.0 count={count} physical_network=n{count}") for count in (3, 4)]
    assert not is_short(pools, {"count": 7, "want": VF})
    assert is_short(pools, {"count": 8, "want": VF})


@pytest.mark.parametrize(
    ("policy", "usable"), [("required", 1), ("legacy", 1 + 8), ("socket", 1 + 2), ("preferred", 1 + 2 + 4 + 8)]
)
def test_only_devices_that_the_policy_can_allow_count(policy: str, usable: int) -> None:
    nodes = {"node=0": 1, "node=1": 2, "node=2": 4, "": 8}
    pools = [
        pool(f"10de:26ba type-VF 0000:{bus}:00.0 count={count} {node}")
        for bus, (node, count) in enumerate(nodes.items(), start=17)
    ]
    assert not is_short(pools, {"count": usable, "policy": policy, "want": [{}]}, cells=GUEST_ON_NODE_0)
    assert is_short(pools, {"count": usable + 1, "policy": policy, "want": [{}]}, cells=GUEST_ON_NODE_0)
    assert not is_short(pools, {"count": 15, "policy": policy, "want": [{}]})


def test_only_providers_that_placement_allows_count() -> None:
    pools = [pool(f"10de:1eb8 type-PCI 0000:{bus}:00.0 rp=rp{bus}") for bus in (17, 18)]
    allowed = ProviderChoice(allowed={"r-a0": frozenset({"rp18"})})
    assert not is_short(pools, {"want": T4}, providers=allowed)
    assert is_short(pools, {"count": 2, "want": T4}, providers=allowed)
    assert is_short(pools, {"want": L40}, providers=allowed)


def test_isolate_allows_one_device_of_a_provider_even_from_different_pools() -> None:
    pools = [pool(f"15b3:101e type-VF 0000:17:00.0 count=2 rp=card trusted={value}") for value in ("a", "b")]
    both = requests({"want": [{"trusted": "a"}]}, {"want": [{"trusted": "b"}]})
    allowed = dict.fromkeys(("r-a0", "r-a1"), frozenset({"card"}))
    assert isinstance(fit(pools, both, providers=ProviderChoice(allowed=allowed)), Choice)
    assert fit(pools, both, providers=ProviderChoice(allowed=allowed, apart=True)).reasons[0].rule == "pci.taken"


def cards(*vf_counts: int) -> list[Pool]:
    return [
        pool(text)
        for bus, count in enumerate(vf_counts, start=10)
        for text in (f"15b3:101d type-PF 0000:{bus}:00.0", f"15b3:101e type-VF 0000:{bus}:00.0 count={count}")
    ]


def in_pairs(pools: Sequence[Pool]) -> list[Pool]:
    """Put each two cards into one IOMMU group, on their host driver."""
    addresses = list(dict.fromkeys(each.address for each in pools))
    partner = {address: addresses[index ^ 1] for index, address in enumerate(addresses)}
    wiring = {address: Wiring(min(address, other), needs=(other,)) for address, other in partner.items()}
    return [each if each.dev_type == "type-VF" else replace(each, wiring=wiring[each.address]) for each in pools]


def test_requests_for_vfs_share_a_card_to_leave_the_other_pfs() -> None:
    choice = fit(cards(2, 3, 1), requests({"want": VF}, {"count": 2, "want": VF}, {"count": 2, "want": PF}))
    addresses = {key: [take.pool.address[5:7] for take in takes] for key, takes in choice.takes.items()}
    assert addresses == {"r-a0": ["11"], "r-a1": ["11"], "r-a2": ["10", "12"]}


@pytest.mark.parametrize(("vfs", "expected"), [(392, False), (393, True)])
def test_cards_with_different_numbers_of_vfs_are_decided_within_the_bound(vfs: int, expected: bool) -> None:
    """The sixteen largest of 32 cards have 392 VFs."""
    assert is_short(cards(*range(1, 33)), {"count": vfs, "want": VF}, {"count": 16, "want": PF}) is expected


@pytest.mark.parametrize(("count", "expected"), [(14, False), (15, True)])
def test_many_equal_groups_are_decided_within_the_bound(count: int, expected: bool) -> None:
    assert is_short(in_pairs(cards(*[1] * 32)), {"count": count, "want": PF}) is expected


def test_a_search_that_gives_up_says_so_in_the_filters_and_in_the_claim() -> None:
    """An odd number of cards cannot come from pairs. The pairs all differ, so each combination would have to be tried."""
    pools = in_pairs(cards(*range(1, 25)))
    wanted = requests({"count": 11, "want": PF}, {"count": 24, "want": VF})
    with_topology = fit_server(host(host_cell(0, shared=1), host_cell(1, shared=1)), guest(shared=1), pools, wanted)
    assert fit(pools, wanted) == refusal(pools, wanted) == with_topology
    [reason] = with_topology.reasons
    assert (reason.rule, "gave up after 200 steps" in reason.text) == ("pci.search", True)


def test_the_order_of_the_flavor_still_fits_after_the_search_has_given_up() -> None:
    """Node 0 uses up the steps. On node 1, the search would need some to get past the tagged pairs."""
    hard = [replace(each, numa_node=0) for each in in_pairs(cards(*range(1, 25)))]
    plain = [replace(each, numa_node=1, address=f"0001{each.address[4:]}") for each in cards(*[1] * 11)]
    tagged = in_pairs([pool(f"15b3:101d type-PF 0002:{bus}:00.0 node=1 trusted=true") for bus in range(10, 22)])
    plain.append(pool("15b3:101e type-VF 0001:99:00.0 node=1 count=24"))
    wanted = requests({"count": 24, "want": VF}, {"count": 11, "want": PF})
    two_nodes = host(host_cell(0, shared=1), host_cell(1, shared=1))
    fitted = fit_server(two_nodes, guest(shared=1), [*hard, *plain, *tagged], wanted)
    assert {take.pool.address[:4] for take in fitted.choice.taken} == {"0001"}


def test_a_partition_is_not_given_if_the_group_of_its_switch_is_not_viable() -> None:
    gpu, switch, neighbour = (f"0000:{bus}:00.0" for bus in (17, 18, 19))
    pools = [
        replace(pool(f"10de:1eb8 type-PCI {gpu}"), wiring=Wiring(partitions=(Partition("all", (gpu,), (switch,)),))),
        replace(pool(f"10de:22a3 type-PCI {switch}"), wiring=Wiring(switch, needs=(neighbour,))),
        replace(pool(f"10de:26b9 type-PCI {neighbour}"), wiring=Wiring(switch)),
    ]
    assert fit(pools, requests({"want": T4})).reasons[0].rule == "pci.iommu_group"
    assert [take.pool for take in fit(pools, requests({"want": T4}, {"want": L40})).extras["r-a0"]] == [pools[1]]


def on_nodes(pools: Sequence[Pool], *nodes: int) -> list[Pool]:
    return [replace(each, numa_node=node) for each, node in zip(pools, nodes, strict=True)]


def fingerprints(pools: Sequence[Pool], *requested: dict[str, Any], providers: ProviderChoice = NO_CHOICE) -> list[int]:
    """Return, for each of four nodes, the first node that is interchangeable with it."""
    keys = Search(pools, requests(*requested), providers).fingerprints(range(4))
    return [keys.index(key) for key in keys]


def test_nodes_with_equal_wanted_cards_are_interchangeable() -> None:
    pools = on_nodes(cards(2, 2, 3), 0, 0, 1, 1, 2, 2)
    assert fingerprints(pools, {"want": PF}) == [0, 0, 0, 3]
    assert fingerprints(pools, {"want": PF}, {"want": VF}) == [0, 0, 2, 3]
    assert fingerprints(pools, {"want": T4}) == [0, 0, 0, 0]


def test_nodes_differ_in_their_chosen_providers_and_their_groups() -> None:
    pools = on_nodes([pool(f"10de:1eb8 type-PCI 0000:{bus}:00.0 rp=rp{bus}") for bus in (17, 18, 19, 20)], 0, 0, 1, 1)
    chosen = ProviderChoice(by_request={"r-a0": ("rp17", "rp19")})
    assert fingerprints(pools, {"count": 2, "want": T4}, providers=chosen) == [0, 1, 2, 2]
    assert fingerprints(in_pairs(pools), {"want": T4}) == [0, 0, 2, 2]
    assert fingerprints([*in_pairs(pools[:2]), *pools[2:]], {"want": T4}) == [0, 1, 2, 2]


def test_nodes_that_share_an_iommu_group_are_not_interchangeable() -> None:
    pair = in_pairs([pool("10de:1eb8 type-PCI 0000:17:00.0 node=0"), pool("10de:26b9 type-PCI 0000:18:00.0 node=1")])
    assert fingerprints(pair, {"want": T4}, {"want": L40}) == [0, 1, 2, 2]
