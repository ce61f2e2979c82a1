"""Choosing vGPUs on a card. The cases are in tests/cases/mdev_choice.yaml."""

from __future__ import annotations

from typing import Any

import pytest

from jetbridge.errors import ComputeResourcesUnavailable
from jetbridge.mdev.choice import VgpuRequest, choose
from jetbridge.mdev.values import Kind, State
from tests.unit.mdev.build import capacities_of, numbered_ids, recorded_vgpus_of
from tests.unit.pci.build import cases


@pytest.mark.parametrize("case", cases("mdev_choice.yaml"))
def test_vgpus_are_chosen_or_refused_as_the_case_file_says(case: dict[str, Any]) -> None:
    card, resource_class, amount = case["want"].split()
    wanted = VgpuRequest(card, resource_class, int(amount))
    new = iter(numbered_ids("new"))
    if "expected_text" in case:
        with pytest.raises(ComputeResourcesUnavailable) as caught:
            choose(wanted, capacities_of(case), recorded_vgpus_of(case), "me", lambda: next(new))
        for word in case["expected_text"]:
            assert word in caught.value.message
        return
    chosen = choose(wanted, capacities_of(case), recorded_vgpus_of(case), "me", lambda: next(new))
    assert [f"{vgpu.uuid} {vgpu.parent} {vgpu.type}" for vgpu in chosen] == case["gets"]
    assert {vgpu.server for vgpu in chosen} == {"me"}
    assert {vgpu.resource_class for vgpu in chosen} == {resource_class}
    assert {vgpu.card for vgpu in chosen} == {card}


def test_new_vgpu_is_reserved_and_reused_one_stays_ready() -> None:
    case = {
        "enabled": ["t"],
        "parents": ["pci_0000_65_00_1@pci_0000_65_00_0 vfio t=1", "pci_0000_65_00_2@pci_0000_65_00_0 vfio t=0"],
        "ours": ["u1 pci_0000_65_00_2@pci_0000_65_00_0 t ready vfio"],
    }
    used, new = choose(
        VgpuRequest("pci_0000_65_00_0", "VGPU", 2), capacities_of(case), recorded_vgpus_of(case), "me", lambda: "n"
    )
    assert (used.uuid, used.state, new.uuid, new.state) == ("u1", State.READY, "n", State.RESERVED)
    assert used.kind is new.kind is Kind.VFIO
    assert (new.address, used.address) == ("0000:65:00.1", "0000:65:00.2")


def test_a_virtual_parent_has_no_address() -> None:
    case = {"enabled": ["t"], "parents": ["mtty_mtty t=1"]}
    [new] = choose(VgpuRequest("mtty_mtty", "VGPU", 1), capacities_of(case), (), "me", lambda: "n")
    assert new.address is None
