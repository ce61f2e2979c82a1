"""The device summary for the NUMA search: the demands used for pruning.

A ``Demand`` is a lower bound on the devices that the chosen NUMA nodes must supply. Its arguments are the required count,
the supply of each node, and the extra supply of each node's socket.
"""

from __future__ import annotations

from typing import Any

import pytest

from jetbridge.numa.devices import MAX_DEMANDS, Devices
from jetbridge.numa.search import Demand
from jetbridge.pci.request import ProviderChoice
from tests.unit.numa.build import host_cell, nvlinked_gpus
from tests.unit.pci.build import pool, request

CELLS = [host_cell(number, shared=1, socket=number // 2) for number in range(4)]
POOLS = [
    pool("15b3:101d type-PF 0000:01:00.0 node=0"),
    pool("15b3:101e type-VF 0000:01:00.0 node=0 count=4"),
    pool("10de:1eb8 type-PCI 0000:02:00.0 node=1 rp=rp2"),
    pool("10de:1eb8 type-PCI 0000:03:00.0 node=2 rp=rp3"),
    pool("10de:1eb8 type-PCI 0000:04:00.0 rp=rp4"),
]
T4 = {"alias": "t4", "count": 3, "want": [{"product_id": "1eb8"}]}
VF = {"alias": "vf", "count": 5, "want": [{"product_id": "101e"}], "policy": "required"}
PF = {"alias": "pf", "count": 2, "want": [{"product_id": "101d", "dev_type": "type-PF"}], "policy": "required"}


def devices(*requested: dict[str, Any], providers: ProviderChoice | None = None) -> Devices:
    return Devices(POOLS, [request(one) for one in requested], providers)


@pytest.mark.parametrize(
    ("policy", "demands"),
    [
        ("required", [Demand(3, (0, 1, 1, 0))]),
        ("legacy", [Demand(2, (0, 1, 1, 0))]),  # the device without a node is near every guest
        ("socket", [Demand(3, (0, 0, 0, 0), (1, 1, 1, 1))]),
        ("preferred", []),
    ],
)
def test_demand_counts_the_devices_that_each_policy_allows(policy: str, demands: list[Demand]) -> None:
    assert devices({**T4, "policy": policy}).demands(CELLS) == demands


def test_pf_requests_are_also_weighted_by_the_number_of_vfs() -> None:
    """The demands are for five VFs, two PFs, and both. Each PF is weighted once as 1 and once as its four VFs."""
    both = devices(VF, PF).demands(CELLS)
    assert [(demand.wanted, demand.has) for demand in both] == [
        (5, (4, 0, 0, 0)),
        (2, (1, 0, 0, 0)),
        (8, (4, 0, 0, 0)),
        (7, (4, 0, 0, 0)),
        (13, (4, 0, 0, 0)),
    ]


def test_demands_of_requests_with_different_policies_are_summed() -> None:
    assert devices(VF, {**T4, "policy": "socket"}).demands(CELLS) == [
        Demand(5, (4, 0, 0, 0)),
        Demand(3, (0, 0, 0, 0), (1, 1, 1, 1)),
        Demand(8, (4, 0, 0, 0), (1, 1, 1, 1)),
    ]


def test_only_devices_that_placement_allows_count() -> None:
    allowed = ProviderChoice(allowed={"r-t4": frozenset({"rp3"})})
    assert devices({**T4, "policy": "required"}, providers=allowed).demands(CELLS) == [Demand(3, (0, 0, 1, 0))]


@pytest.mark.parametrize(("fabrics", "matters"), [("aabb", True), ("aa..", True), ("aaaa", False), ("....", False)])
def test_partly_joined_is_true_only_when_devices_differ_in_fabric(fabrics: str, matters: bool) -> None:
    """``fabrics`` has each GPU's NVLink fabric as a letter, or a dot for none. The other request's NIC is ignored."""
    requested = [request(one) for one in (T4, VF)]
    assert Devices([*nvlinked_gpus(fabrics, (0, 0, 1, 1)), POOLS[1]], requested, None).partly_joined is matters


def test_demands_for_a_single_device_and_with_a_preferred_request() -> None:
    assert devices({**T4, "count": 1, "policy": "required"}).demands(CELLS) == [Demand(1, (0, 1, 1, 0))]
    anywhere = {**T4, "alias": "any", "count": 2, "policy": "preferred"}
    assert devices({**T4, "policy": "socket"}, anywhere).demands(CELLS) == [
        Demand(3, (0, 0, 0, 0), (1, 1, 1, 1)),
        Demand(2, (0, 0, 0, 0)),
    ]


def test_number_of_demands_is_capped_for_many_requests() -> None:
    """Without the cap, 48 single-device aliases took the scheduler six seconds per host."""
    pools = [pool(f"10de:{at:04x} type-PCI 0000:{at + 1:02x}:00.0 node={at % 4}") for at in range(48)]
    requested = [
        request({"alias": f"a{at}", "want": [{"product_id": f"{at:04x}"}], "policy": "required"}) for at in range(48)
    ]
    found = Devices(pools, requested, None).demands(CELLS)
    assert len(found) == MAX_DEMANDS
    assert Demand(48, (12, 12, 12, 12)) in found
