"""The texts of refusals by Placement."""

from __future__ import annotations

import pytest

from jetbridge.errors import PlacementConflict, PlacementUnknownName
from jetbridge.model.host_state import DeviceInventory
from jetbridge.model.request_group import RequestGroup
from jetbridge.scheduler.placement_reasons import CardUsage, conflict, describe_group, none_free, too_few, unknown


@pytest.mark.parametrize(
    ("group", "words"),
    [
        (RequestGroup("1", {"VGPU": 1}), "VGPU"),
        (RequestGroup("1", {"VGPU": 2, "CUSTOM_MEM": 8}), "8 CUSTOM_MEM and 2 VGPU"),
        (RequestGroup("1", {"CUSTOM_GPU": 1}, frozenset({"OWNER_NOVA"})), "CUSTOM_GPU"),
        (RequestGroup("1", {"CUSTOM_GPU": 1}, forbidden=frozenset({"OWNER_CYBORG"})), "CUSTOM_GPU"),
        (
            RequestGroup("1", {"VGPU": 1}, frozenset({"CUSTOM_B", "CUSTOM_A"}), frozenset({"CUSTOM_C"})),
            "VGPU with trait CUSTOM_A, CUSTOM_B without trait CUSTOM_C",
        ),
        (
            RequestGroup("1", {"VGPU": 1}, member_of=frozenset({"one"}), outside_of=frozenset({"two"})),
            "VGPU in aggregate one outside of aggregate two",
        ),
    ],
)
def test_a_request_group_is_described_in_words(group: RequestGroup, words: str) -> None:
    assert describe_group(group) == words


def test_the_hint_is_the_equivalent_allocation_candidate_command() -> None:
    group = RequestGroup(
        "1", {"VGPU": 2}, frozenset({"CUSTOM_A", "OWNER_NOVA"}), frozenset({"CUSTOM_B"}), frozenset({"one"})
    )
    assert none_free(group).hint == (
        "to see the eligible providers, run `openstack allocation candidate list --resource VGPU=2 --required CUSTOM_A"
        " --required OWNER_NOVA --forbidden CUSTOM_B --member-of one`; to see the cards, run `jetbridge vgpu types`"
    )


def test_conflicts_on_different_providers_give_the_same_reason() -> None:
    """Placement's own message names the provider, which would keep the hosts from being grouped."""
    conflicts = [
        PlacementConflict(reason=f"Unable to allocate inventory: Unable to create allocation for '{name}' on {where}")
        for name, where in (("VCPU", "resource provider 'one'"), ("VCPU", "resource provider 'two'"))
    ]
    assert len({conflict(error) for error in conflicts}) == 1
    assert conflict(conflicts[0]).text == "Placement has not enough VCPU free"
    assert conflict(PlacementConflict(reason="something else")).text.endswith("something else")


def test_an_unknown_custom_name_is_explained_as_never_reported() -> None:
    assert (
        "no host has ever reported it" in unknown(PlacementUnknownName(names="CUSTOM_ODD", unknown=["CUSTOM_ODD"])).text
    )


@pytest.mark.parametrize(
    ("cards", "suffix"),
    [
        ((), ""),
        ((CardUsage("pci_0000_3b_00_0", {"VGPU": (0, 16)}),), ": card pci_0000_3b_00_0 has 0 of 16 VGPU free"),
        (
            (CardUsage("a", {"VGPU": (1, 4), "CUSTOM_MEM": (0, 8)}), CardUsage("b", {"VGPU": (0, 2)})),
            ": card a has 0 of 8 CUSTOM_MEM and 1 of 4 VGPU free, card b has 0 of 2 VGPU free",
        ),
        (
            (
                CardUsage(
                    "a", {"VGPU": (4, 4)}, missing_traits={"CUSTOM_Y", "CUSTOM_X"}, forbidden_traits={"CUSTOM_OLD"}
                ),
            ),
            ": card a has 4 of 4 VGPU free and lacks trait CUSTOM_X, CUSTOM_Y and has trait CUSTOM_OLD",
        ),
        (
            (CardUsage("a", {"VGPU": (0, 1)}), CardUsage("b"), CardUsage("c")),
            ": card a has 0 of 1 VGPU free, and 2 other cards",
        ),
        ((CardUsage("a"),), ""),
    ],
)
def test_a_refusal_names_each_card_with_its_free_capacity(cards: tuple[CardUsage, ...], suffix: str) -> None:
    one = RequestGroup("1", {"VGPU": 1})
    assert none_free(one, cards).text == f"Placement has no free VGPU{suffix}"
    text = "Placement has too few providers for all of VGPU; VGPU"
    assert too_few([one, one], 1, cards, isolate=False).text == text + suffix
    apart = f"{text}, each from a different provider because of group_policy isolate{suffix}"
    assert too_few([one, one], 1, cards, isolate=True).text == apart


def test_a_conflict_on_a_vgpu_provider_names_the_card() -> None:
    error = PlacementConflict(reason="Unable to create allocation for 'VGPU' on resource provider 'uuid-2'")
    cards = [
        DeviceInventory("vgpu", name, "VGPU", 1, 1, provider=uuid)
        for uuid, name in (("uuid-1", "pci_0000_3b_00_0"), ("uuid-2", "pci_0000_5e_00_0"))
    ]
    assert conflict(error, cards).text == "Placement has not enough VGPU free on card pci_0000_5e_00_0"
