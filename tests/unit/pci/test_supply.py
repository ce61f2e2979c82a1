"""``Supply``: detecting that several requests together need more devices than exist, in any order."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

import pytest

from jetbridge.pci.eligible import AffinityCells
from jetbridge.pci.pool import Pool
from jetbridge.pci.request import ProviderChoice
from jetbridge.pci.supply import Supply
from tests.unit.pci.build import pool, request

T4, L40 = [{"product_id": "1eb8"}], [{"product_id": "26b9"}]
VF, PF = [{"product_id": "101e"}], [{"product_id": "101d", "dev_type": "type-PF"}]
GUEST_ON_NODE_0 = AffinityCells(frozenset({0}), {0: 0, 1: 0, 2: 1})
NO_CHOICE = ProviderChoice()


def is_short(
    pools: Sequence[Pool],
    *requested: dict[str, Any],
    cells: AffinityCells | None = None,
    providers: ProviderChoice = NO_CHOICE,
) -> bool:
    supply = Supply(pools, [request({"alias": f"a{at}", **one}) for at, one in enumerate(requested)], cells, providers)
    return supply.is_short_of(range(len(requested)))


def test_a_device_matching_several_requests_counts_once() -> None:
    pools = [
        pool(f"10de:{product} type-PCI 0000:{bus}:00.0") for bus, product in ((17, "1eb8"), (18, "1eb8"), (19, "26b9"))
    ]
    assert not is_short(pools, {"count": 2, "want": T4}, {"count": 1, "want": [{}]})
    assert is_short(pools, {"count": 2, "want": T4}, {"count": 2, "want": [{}]})
    assert not is_short(pools, {"count": 3, "want": [{}]})
    assert is_short(pools, {"count": 3, "want": T4})


def test_only_the_given_requests_count() -> None:
    requested = [request({"alias": "a", "count": 2, "want": T4}), request({"alias": "b", "want": T4})]
    supply = Supply([pool("10de:1eb8 type-PCI 0000:17:00.0")], requested, None, NO_CHOICE)
    assert supply.is_short_of([0])
    assert not supply.is_short_of([1])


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
