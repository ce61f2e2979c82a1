"""vGPU capacity per card. The cases are in tests/cases/mdev_capacity.yaml."""

from __future__ import annotations

from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from jetbridge.mdev.capacity import MIXED_SIZE, NO_INSTANCES, capacities, inventories, shortage
from jetbridge.mdev.config import TypeOptions, read_config
from jetbridge.mdev.values import HostVgpus, Kind, Offer, Parent, Vgpu
from tests.unit.mdev.build import Facts, capacities_of, host_of, recorded_vgpus_of
from tests.unit.pci.build import cases


@pytest.mark.parametrize("case", cases("mdev_capacity.yaml"))
def test_the_capacity_is_as_the_case_file_says(case: dict[str, Any]) -> None:
    found = capacities_of(case)
    assert inventories(found, recorded_vgpus_of(case)) == case["totals"]
    for card, types in case.get("free", {}).items():
        assert {capacity.type.id: capacity.free for capacity in found if capacity.card == card} == types
    for capacity in found:
        assert capacity.total == capacity.used + capacity.idle + capacity.creatable


def test_capacity_counts_used_idle_foreign_and_creatable_vgpus() -> None:
    [capacity] = capacities_of(
        {
            "enabled": ["t"],
            "parents": ["pci_0000_3b_00_0 t=3"],
            "ours": ["u1 pci_0000_3b_00_0 t s1 ready", "u2 pci_0000_3b_00_0 t ready"],
            "foreign": ["pci_0000_3b_00_0 t"],
        }
    )
    assert (capacity.card, capacity.card_address, capacity.kind) == ("pci_0000_3b_00_0", "0000:3b:00.0", Kind.MDEV)
    assert (capacity.used, capacity.idle, capacity.foreign, capacity.creatable, capacity.total) == (1, 1, 1, 3, 5)
    assert capacity.room == {"pci_0000_3b_00_0": 3}


sizes = st.lists(st.tuples(st.integers(0, 20), st.integers(0, 6)), min_size=1, max_size=6)


@given(sizes, st.integers(1, 60))
def test_max_instances_caps_new_vgpus_and_keeps_used_ones(cards: list[tuple[int, int]], cap: int) -> None:
    """``cards`` holds each card's free slots and its vGPUs in use."""
    parents = tuple(
        Parent(f"c{number}", f"c{number}", f"c{number}", f"c{number}", offers=(Offer("t", free_slots),))
        for number, (free_slots, _) in enumerate(cards)
    )
    ours = [
        Vgpu(f"u{number}-{one}", Kind.MDEV, f"c{number}", f"c{number}", "t", "VGPU", "s")
        for number, (_, held) in enumerate(cards)
        for one in range(held)
    ]
    config = read_config(["t"], {"t": TypeOptions(max_instances=cap)}, Facts())
    # Our vGPUs are recorded but not created, so the driver still counts their slots as available.
    parents = tuple(
        Parent(p.name, p.address, p.card, p.card_address, p.kind, (Offer("t", free_slots + held),))
        for p, (free_slots, held) in zip(parents, cards, strict=True)
    )
    found = capacities(config, HostVgpus(parents), ours)
    held, free_slots = len(ours), sum(free_slots for free_slots, _ in cards)
    assert sum(capacity.total for capacity in found) == max(held, min(held + free_slots, cap))
    assert [capacity.used for capacity in found] == [held for _, held in cards]
    # A later card gets new vGPUs only once the earlier ones are full.
    short = [capacity.creatable < free_slots for capacity, (free_slots, _) in zip(found, cards, strict=True)]
    for number, capacity in enumerate(found):
        assert not (capacity.creatable and any(short[:number]))


@pytest.mark.parametrize(
    ("offers", "carried", "code"),
    [
        pytest.param("t=1", [], None, id="available"),
        pytest.param("t=0", ["t"], None, id="filled by the type"),
        pytest.param("other=1", ["other"], None, id="unknown to an mdev card"),
        pytest.param("t=0 other=1", ["other"], MIXED_SIZE, id="beside another type"),
        pytest.param("vfio other=1", ["other"], MIXED_SIZE, id="no longer listed by a VFIO card"),
        pytest.param("t=0", [], NO_INSTANCES, id="idle without instances"),
    ],
)
def test_a_shortage_names_why_a_card_cannot_create_a_type(offers, carried, code):
    card = "pci_0000_3b_00_0"
    host = host_of({"parents": [f"{card} {offers}"], "foreign": [f"{card} {each}" for each in carried]})
    problem = shortage(host, card, "t")
    assert (problem and problem.code) == code
