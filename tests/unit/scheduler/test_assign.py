"""Assigning providers to request groups."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from itertools import product

import pytest
from hypothesis import given
from hypothesis import strategies as st

from jetbridge.scheduler.assign import match_providers, pack_providers, split_amount


def test_each_group_gets_a_provider_of_its_own() -> None:
    found = match_providers([["a", "b"], ["a", "b"]], {"a": 1, "b": 1})
    assert found is not None
    assert set(found) == {"a", "b"}


def test_an_earlier_group_is_reassigned_for_a_group_without_alternatives() -> None:
    assert match_providers([["a", "b"], ["b", "c"], ["a"]], {"a": 1, "b": 1, "c": 1}) == ("b", "c", "a")


def test_a_provider_serves_at_most_its_limit_of_groups() -> None:
    assert match_providers([["a"], ["a"]], {"a": 2}) == ("a", "a")
    assert match_providers([["a"], ["a"]], {"a": 1}) is None
    assert match_providers([["a"]], {}) is None


def test_a_group_without_eligible_providers_cannot_be_assigned() -> None:
    assert match_providers([["a"], []], {"a": 9}) is None
    assert match_providers([], {}) == ()


PROVIDERS = "abc"


@given(
    st.lists(st.lists(st.sampled_from(PROVIDERS), unique=True, max_size=3), max_size=4),
    st.dictionaries(st.sampled_from(PROVIDERS), st.integers(0, 2)),
)
def test_assignment_succeeds_exactly_when_brute_force_does(eligible: list[list[str]], limits: dict[str, int]) -> None:
    def fits(assignment: tuple[str, ...]) -> bool:
        return all(used <= limits.get(provider, 0) for provider, used in Counter(assignment).items())

    found = match_providers(eligible, limits)
    assert (found is not None) == any(fits(assignment) for assignment in product(*eligible))
    if found is not None:
        assert fits(found)
        assert all(provider in choice for provider, choice in zip(found, eligible, strict=True))


@pytest.mark.parametrize(
    ("amount", "free", "parts"),
    [
        (1, {"a": 1, "b": 3}, {"b": 1}),
        (4, {"a": 1, "b": 3}, {"b": 3, "a": 1}),
        (5, {"a": 1, "b": 3}, None),
        (1, {}, None),
        (2, {"a": 0, "b": -1, "c": 2}, {"c": 2}),
    ],
)
def test_an_amount_is_split_over_the_fewest_providers(
    amount: int, free: dict[str, int], parts: dict[str, int] | None
) -> None:
    assert split_amount(amount, free) == parts


VGPU = {"VGPU": 1}


@pytest.mark.parametrize(
    ("wanted", "free", "found"),
    [
        # Classes are counted separately, as on a card whose VFs have two types.
        ([{"VGPU": 1}, {"CUSTOM_B": 1}], {"a": {"VGPU": 1, "CUSTOM_B": 2}}, ("a", "a")),
        ([{"VGPU": 1}, {"CUSTOM_B": 3}], {"a": {"VGPU": 1, "CUSTOM_B": 2}}, None),
        # Groups of several sizes.
        ([{"VGPU": 3}, {"VGPU": 1}], {"a": {"VGPU": 4}}, ("a", "a")),
        ([{"VGPU": 1}, {"VGPU": 3}], {"a": {"VGPU": 3}, "b": {"VGPU": 1}}, ("b", "a")),
        ([{"VGPU": 2}, {"VGPU": 2}, {"VGPU": 3}], {"a": {"VGPU": 3}, "b": {"VGPU": 4}}, ("b", "b", "a")),
        ([{"VGPU": 2}, {"VGPU": 2}], {"a": {"VGPU": 3}, "b": {"VGPU": 1}}, None),
        ([{"VGPU": 1, "CUSTOM_B": 1}], {"a": {"VGPU": 1}, "b": {"VGPU": 1, "CUSTOM_B": 1}}, ("b",)),
        ([VGPU], {}, None),
        ([], {}, ()),
    ],
)
def test_groups_share_a_provider_that_has_enough(
    wanted: Sequence[Mapping[str, int]], free: Mapping[str, Mapping[str, int]], found: tuple[str, ...] | None
) -> None:
    assert pack_providers(wanted, [list(free)] * len(wanted), free) == found


def test_packing_uses_only_eligible_providers() -> None:
    assert pack_providers([VGPU, VGPU], [["b"], ["a", "b"]], {"a": {"VGPU": 2}, "b": {"VGPU": 1}}) == ("b", "a")


sizes = st.lists(st.integers(1, 4), min_size=1, max_size=5)
capacities = st.lists(st.integers(0, 6), min_size=3, max_size=3)


@given(sizes, capacities, st.data())
def test_packing_succeeds_exactly_when_brute_force_does(
    sizes: list[int], capacities: list[int], data: st.DataObject
) -> None:
    eligible = [data.draw(st.lists(st.sampled_from(PROVIDERS), min_size=1, unique=True)) for _ in sizes]
    free = {card: {"VGPU": capacity} for card, capacity in zip(PROVIDERS, capacities, strict=True)}

    def fits(choice: Sequence[str]) -> bool:
        taken: Counter[str] = Counter()
        for card, size in zip(choice, sizes, strict=True):
            taken[card] += size
        return all(amount <= free[card]["VGPU"] for card, amount in taken.items())

    found = pack_providers([{"VGPU": size} for size in sizes], eligible, free)
    assert (found is not None) == any(fits(choice) for choice in product(*eligible))
    if found is not None:
        assert fits(found)
        assert all(card in cards for card, cards in zip(found, eligible, strict=True))


def test_packing_gives_up_at_its_search_limit() -> None:
    sizes = [2 * prime for prime in (7, 11, 13, 17, 19, 23, 29, 31, 37, 41, 43, 47, 53, 59, 61, 67)]
    free = {f"card-{number}": {"VGPU": sum(sizes) // 8 + 1 - 2 * (number % 2)} for number in range(8)}
    assert pack_providers([{"VGPU": size} for size in sizes], [list(free)] * len(sizes), free) is None
