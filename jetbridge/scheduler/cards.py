"""Reads vGPU card usage from Placement to explain a refusal."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass

from jetbridge.db.providers import VGPU_CARD, ProviderRecord
from jetbridge.errors import PlacementRefused
from jetbridge.mdev.cards import Card as StoredCard
from jetbridge.mdev.config import DEFAULT_CLASS
from jetbridge.mdev.values import address_of
from jetbridge.model.host_state import HostState
from jetbridge.model.request_group import RequestGroup
from jetbridge.pci.problem import Problem
from jetbridge.placement.client import PlacementClient
from jetbridge.placement.groups import OWNERS
from jetbridge.scheduler.placement_reasons import CardRoom

MOST_ASKED_ABOUT = 4
"""The number of cards per host whose usage a refusal shows. Each costs two or three Placement requests."""


@dataclass(frozen=True)
class Card:
    """A vGPU card. ``provider`` is its UUID in Placement and ``name`` is its node device name.

    ``classes`` are the resource classes reported to Placement. A card without a provider has no instances available;
    its ``classes`` are the configured ones.
    """

    provider: str | None
    name: str
    classes: frozenset[str]
    problem: Problem | None = None


CardsOf = Callable[[HostState], Sequence[Card]]
"""Returns the vGPU cards of a host."""


def no_cards(state: HostState) -> Sequence[Card]:
    """Return no cards. The default for callers that do not look cards up."""
    return ()


def cards_of(
    records: Iterable[ProviderRecord],
    hypervisor_hostname: str,
    problems: Mapping[str, Problem],
    stored: Iterable[StoredCard] = (),
) -> tuple[Card, ...]:
    """Return the host's providers that are vGPU cards, and its ``stored`` cards without instances.

    ``problems`` are by PCI address.
    """
    by_name = {
        record.name.removeprefix(f"{hypervisor_hostname}_"): record
        for record in records
        if record.kind == VGPU_CARD and record.generation is not None
    }
    reported = (
        Card(record.uuid, name, frozenset(record.inventories), problems.get(address_of(name) or name))
        for name, record in by_name.items()
    )
    empty = (
        Card(None, card.name, classes or frozenset({DEFAULT_CLASS}))
        for card in stored
        for classes in [frozenset(kind.resource_class for kind in card.types if kind.resource_class)]
        if card.functions and not card.totals and card.name not in by_name and (classes or not card.types)
    )
    return (*reported, *empty)


def rooms_of(client: PlacementClient, cards: Sequence[Card], groups: Sequence[RequestGroup]) -> tuple[CardRoom, ...]:
    """Return the cards' free capacity and trait mismatches for the request groups.

    Only the first few cards are queried; the rest are listed by name. Cards no longer in Placement are omitted.
    """
    wanted = frozenset(name for group in groups for name in group.resources)
    asked = [card for card in cards if card.classes & wanted and not card.problem]
    found = [
        CardRoom(card.name, condition=card.problem.condition)
        for card in cards
        # an idle card that is withheld has no resource class
        if card.problem and wanted & (card.classes or {DEFAULT_CLASS})
    ]
    for card in asked[:MOST_ASKED_ABOUT]:
        try:
            found.append(_room(client, card, wanted, groups))
        except PlacementRefused:
            continue
    return (*found, *(CardRoom(card.name) for card in asked[MOST_ASKED_ABOUT:]))


def _room(client: PlacementClient, card: Card, wanted: frozenset[str], groups: Sequence[RequestGroup]) -> CardRoom:
    if card.provider is None:
        return CardRoom(card.name, no_instances=True)
    _, inventories = client.inventories(card.provider)
    used = client.usages(card.provider)
    room = {
        name: (
            max(0, int((entry["total"] - entry["reserved"]) * entry["allocation_ratio"]) - used.get(name, 0)),
            int(entry["total"] * entry["allocation_ratio"]),
        )
        for name, entry in inventories.items()
        if name in wanted
    }
    required = frozenset[str]().union(*(group.required for group in groups)) - OWNERS
    forbidden = frozenset[str]().union(*(group.forbidden for group in groups)) - OWNERS
    traits = client.traits(card.provider)[1] if required or forbidden else frozenset[str]()
    return CardRoom(card.name, room, lacks=required - traits, has=forbidden & traits)
