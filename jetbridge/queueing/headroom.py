"""Finds what is sure to be left over when a request with an undated promise gets its turn.

Nobody knows which servers end first, so every set of them is tried. A new server that takes no more than the least that
is left over cannot delay the request. The package's docstring defines the terms.

For example, a host has 256 GiB. The holder of its only A100 has 100, and a request waits for the A100 and 120. It starts
only after that holder, so 136 GiB are left over, however many such requests wait behind it.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import chain

from jetbridge.queueing.groups import total
from jetbridge.queueing.resources import Cards, Resource, cards_of
from jetbridge.queueing.state import Demand, Host, Need

MAX_OUTCOMES = 2000
"""If a host's servers can end in more ways, only what is left over without any end counts."""

Amounts = tuple[int, ...]
"""A number for each resource. A negative one is a shortage."""


def least_left(host: Host, waiting: Demand, running: Sequence[Demand], ahead: Sequence[Demand]) -> dict[Resource, int]:
    """Return the least that is left of each of the waiting request's resources, in any state in which it can start.

    Each server that is ``running``, and each request that is ``ahead``, may or may not be on the host at that time.
    """
    cards = cards_of(host.pools)
    needed = cards.required(waiting)
    # The resources of those ahead rule out impossible states, such as one of them running beside the holder of its GPU.
    # The needed ones come first, so that they have the same index in ``needed`` and in all ``Amounts``.
    resources = list(dict.fromkeys(chain(needed, *map(cards.required, ahead))))
    endings = list(_endings(cards, resources, [*running, *ahead]))

    # Begin with the fullest state: every server is on the host, and the waiting request has taken its share as well.
    left = []
    for index, resource in enumerate(resources):
        wanted = needed.get(resource, cards.taken(waiting, resource))
        held = sum(max(gain[index] for gain in gains) for gains in endings)
        left.append(_capacity(host, cards, resource) - wanted - held)
    if_none_ends = tuple(left)

    if endings and min(if_none_ends, default=0) >= 0:
        # The totals suffice, so it lacks something that only the scheduler sees. One server at least must end for that.
        return _left_after_one_end(needed, if_none_ends, endings)

    enough = _outcomes_without_shortage(resources, if_none_ends, endings)
    # There are none if the request never fits, or if the servers can end in too many ways.
    return {
        resource: min((outcome[index] for outcome in enough), default=max(if_none_ends[index], 0))
        for index, resource in enumerate(needed)
    }


def _left_after_one_end(
    needed: Iterable[Resource], if_none_ends: Amounts, endings: Sequence[set[Amounts]]
) -> dict[Resource, int]:
    """Add the least that any one server frees of each resource.

    Its devices do not count as a gain: the request may need them together with those that are free now.
    """
    left = {}
    for index, resource in enumerate(needed):
        left[resource] = if_none_ends[index]
        if isinstance(resource, str):
            left[resource] += min(gain[index] for gains in endings for gain in gains)
    return left


def _outcomes_without_shortage(
    resources: Sequence[Resource], if_none_ends: Amounts, endings: Sequence[set[Amounts]]
) -> list[Amounts]:
    """Return what is left in each state in which enough servers have ended for the request to start.

    Devices are settled first. The servers that free none, which may be many, then matter only if memory is short.
    """
    devices = [index for index, resource in enumerate(resources) if not isinstance(resource, str)]
    with_devices, without_devices = _split_by_devices(endings, devices)
    outcomes = _after_ends({if_none_ends}, with_devices)
    enough_devices = {outcome for outcome in outcomes if all(outcome[index] >= 0 for index in devices)}
    outcomes = _after_ends(enough_devices, without_devices)
    return [outcome for outcome in outcomes if min(outcome, default=0) >= 0]


def _split_by_devices(
    endings: Iterable[set[Amounts]], devices: Sequence[int]
) -> tuple[list[set[Amounts]], list[set[Amounts]]]:
    """Return the endings that free a device, and the others. ``devices`` are indexes of ``Amounts``."""
    with_devices, without_devices = [], []
    for gains in endings:
        if any(gain[index] for gain in gains for index in devices):
            with_devices.append(gains)
        else:
            without_devices.append(gains)
    return with_devices, without_devices


def _capacity(host: Host, cards: Cards, resource: Resource) -> int:
    if isinstance(resource, str):
        return host.amounts.get(resource, 0)
    return sum(cards.free(card, resource, {}) for card in cards.cards(resource))


def _after_ends(outcomes: set[Amounts], endings: Iterable[set[Amounts]]) -> set[Amounts]:
    """Add the outcomes in which some of these servers have ended. Return none if there are too many."""
    for gains in endings:
        lacking = [outcome for outcome in outcomes if min(outcome, default=0) < 0]  # any other has started the request
        outcomes = outcomes | {_sum(outcome, gain) for outcome in lacking for gain in gains}
        if len(outcomes) > MAX_OUTCOMES:
            return set()
    return outcomes


def _endings(cards: Cards, resources: Sequence[Resource], servers: Iterable[Demand]) -> Iterator[set[Amounts]]:
    """Yield what each server frees at its end.

    Servers that use a card in another way than a resource does, as VFs do a PF, free it only when the last of them ends.
    They are yielded together, with what any number of them frees.
    """
    by_blocked_cards: dict[frozenset[str], list[Demand]] = {}
    for demand in servers:
        blocking = [need for need in demand.needs if any(_blocks(cards, need, each) for each in resources)]
        if blocking:
            blocked_cards = frozenset(cards.cards(name for need in blocking for name in need.pools))
            by_blocked_cards.setdefault(blocked_cards, []).append(demand)
        else:
            yield {tuple(cards.taken(demand, resource) for resource in resources)}
    for sharing in by_blocked_cards.values():
        gains = {(0,) * len(resources)}
        for demand in sharing:
            alone = tuple(cards.taken(_without_blocking(cards, demand, each), each) for each in resources)
            gains |= {_sum(gain, alone) for gain in gains} if len(gains) <= MAX_OUTCOMES else set()
        yield gains | {tuple(cards.taken(total(sharing), resource) for resource in resources)}


def _blocks(cards: Cards, need: Need, resource: Resource) -> bool:
    """Return whether a claimed need has a card of the resource through another of its pools."""
    if isinstance(resource, str) or len(need.pools) != 1 or need.pools <= resource:
        return False
    return any(name in resource for card in cards.cards(need.pools) for name in cards.sizes[card])


def _without_blocking(cards: Cards, demand: Demand, resource: Resource) -> Demand:
    return demand._replace(needs=tuple(need for need in demand.needs if not _blocks(cards, need, resource)))


def _sum(one: Amounts, other: Amounts) -> Amounts:
    return tuple(first + second for first, second in zip(one, other, strict=True))
