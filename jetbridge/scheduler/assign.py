"""Assigns providers to request groups that have no PCI devices. Pure."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence

MAX_DEAD_ENDS = 10_000
"""The limit on dead ends in one search. Fitting groups of different sizes is a bin-packing problem."""


def match_providers(eligible: Sequence[Sequence[str]], capacity: Mapping[str, int]) -> tuple[str, ...] | None:
    """Assign one eligible provider to each group, or return None if that is impossible.

    ``capacity`` is the maximum number of groups per provider. This is a maximum matching by augmenting paths (Kuhn's
    algorithm).
    """
    holders: dict[str, list[int]] = {}

    def assign(group: int, seen: set[str]) -> bool:
        for provider in eligible[group]:
            if provider in seen:
                continue
            seen.add(provider)
            assigned_groups = holders.setdefault(provider, [])
            if len(assigned_groups) < capacity.get(provider, 0):
                assigned_groups.append(group)
                return True
            for index, other in enumerate(assigned_groups):
                if assign(other, seen):
                    assigned_groups[index] = group
                    return True
        return False

    if not all(assign(group, set()) for group in range(len(eligible))):
        return None
    provider_of = {group: provider for provider, groups in holders.items() for group in groups}
    return tuple(provider_of[group] for group in range(len(eligible)))


def reuse_held_providers(
    wanted: Sequence[Mapping[str, int]],
    eligible: Sequence[Sequence[str]],
    held: Mapping[str, Mapping[str, int]],
    *,
    apart: bool,
) -> dict[int, str]:
    """Return the provider of each group, by index, that the server's ``held`` allocation can serve.

    With ``apart``, each provider serves at most one group.
    """
    left = {provider: Counter(amounts) for provider, amounts in held.items()}
    found: dict[int, str] = {}
    for group in sorted(range(len(wanted)), key=lambda group: sum(each in held for each in eligible[group])):
        need = Counter(wanted[group])
        provider = next((each for each in eligible[group] if each in left and need <= left[each]), None)
        if provider is not None and need:
            found[group] = provider
            left[provider] = Counter() if apart else left[provider] - need
    return found


def pack_providers(
    wanted: Sequence[Mapping[str, int]], eligible: Sequence[Sequence[str]], free: Mapping[str, Mapping[str, int]]
) -> tuple[str, ...] | None:
    """Assign a provider to each group. Groups may share a provider that has enough ``free`` of every class.

    Return None if there is no solution, or if the search reaches its limit on dead ends. The search backtracks, takes
    the largest groups first, and remembers failed states.
    """
    order = sorted(range(len(wanted)), key=lambda group: -sum(wanted[group].values()))
    left = {provider: dict(classes) for provider, classes in free.items()}
    chosen: dict[int, str] = {}
    failed_states: set[object] = set()

    def assign(depth: int) -> bool:
        if depth == len(order):
            return True
        state = (depth, frozenset((provider, frozenset(classes.items())) for provider, classes in left.items()))
        if state in failed_states or len(failed_states) >= MAX_DEAD_ENDS:
            return False
        group = order[depth]
        for provider in eligible[group]:
            available = left.get(provider, {})
            if any(available.get(name, 0) < amount for name, amount in wanted[group].items()):
                continue
            before = dict(available)
            left[provider] = {name: amount - wanted[group].get(name, 0) for name, amount in available.items()}
            chosen[group] = provider
            if assign(depth + 1):
                return True
            left[provider] = before
        failed_states.add(state)
        return False

    return tuple(chosen[group] for group in range(len(wanted))) if assign(0) else None


def split_amount(amount: int, free: Mapping[str, int]) -> dict[str, int] | None:
    """Split ``amount`` over as few providers as possible, most free first. Return None if they have too little."""
    taken: dict[str, int] = {}
    for provider, available in sorted(free.items(), key=lambda item: -item[1]):
        if amount > 0 and available > 0:
            taken[provider] = min(amount, available)
            amount -= taken[provider]
    return taken if amount <= 0 else None
