"""Summarises vGPU cards for display and for Placement.

``ours`` are the vGPUs that Jetbridge manages, and ``found`` is the result of ``capacity.capacities``.
"""

from __future__ import annotations

from collections.abc import Container, Mapping, Sequence
from dataclasses import dataclass, field, replace

from jetbridge.mdev.capacity import CardCapacity, inventories
from jetbridge.mdev.values import HostVgpus, Instance, Kind, Vgpu, address_of


@dataclass(frozen=True)
class CardType:
    """A vGPU type that a card supports.

    ``available`` is the driver's count, summed over all functions. ``resource_class`` and ``total`` are None if the
    configuration does not enable the type on this card.
    """

    type: str
    name: str | None
    available: int
    resource_class: str | None = None
    total: int | None = None


@dataclass(frozen=True)
class Card:
    """A vGPU card, named after its node device.

    ``functions`` counts its vGPU parents, and is 0 if the card or its VFs are gone. ``totals`` are by resource class,
    as in Placement. ``foreign`` are the vGPUs created outside Jetbridge.
    """

    name: str
    address: str | None
    kind: Kind
    functions: int
    types: tuple[CardType, ...] = ()
    totals: Mapping[str, int] = field(default_factory=dict)
    foreign: tuple[Instance, ...] = ()


def cards_of(host: HostVgpus, found: Sequence[CardCapacity], ours: Sequence[Vgpu]) -> tuple[Card, ...]:
    """Return the cards in host order, followed by missing cards whose vGPUs servers still own."""
    totals = inventories(found, ours)
    names = dict.fromkeys(parent.card for parent in host.parents)
    present = [_card(name, host, found, ours, totals.get(name, {})) for name in names]
    gone = {vgpu.card: vgpu for vgpu in ours if vgpu.card in totals and vgpu.card not in names}
    return (
        *present,
        *(Card(name, address_of(name), vgpu.kind, 0, totals=totals[name]) for name, vgpu in sorted(gone.items())),
    )


def with_history(
    cards: Sequence[Card], stored: Sequence[Card], present: Container[str], incomplete: Container[str]
) -> tuple[Card, ...]:
    """Merge the discovered cards with the ``stored`` ones, so that they survive a host reboot. Cards match by name.

    A ``present`` card stays while it has no VFs. An ``incomplete`` card lacks vGPUs that servers own, so its driver
    overstates the free capacity, and its totals may not grow.
    """
    before = {card.name: card for card in stored}
    capped = []
    for card in cards:
        old = before.get(card.name, card).totals if card.name in incomplete else card.totals
        capped.append(
            replace(card, totals={name: min(total, old[name]) for name, total in card.totals.items() if name in old})
        )
    names = {card.name for card in cards}
    awaiting_vfs = (
        Card(card.name, card.address, card.kind, 0)
        for card in stored
        if card.name in present and card.name not in names
    )
    return (*capped, *awaiting_vfs)


def _card(
    name: str, host: HostVgpus, found: Sequence[CardCapacity], ours: Sequence[Vgpu], totals: Mapping[str, int]
) -> Card:
    parents = [parent for parent in host.parents if parent.card == name]
    functions = {parent.name for parent in parents}
    foreign = tuple(
        instance
        for instance in host.instances
        if instance.parent in functions and not any(vgpu.is_(instance) for vgpu in ours)
    )
    capacities = {capacity.type.id: capacity for capacity in found if capacity.card == name}
    types: dict[str, CardType] = {}
    for offer in (offer for parent in parents for offer in parent.offers):
        before = types.get(offer.type)
        capacity = capacities.get(offer.type)
        types[offer.type] = CardType(
            offer.type,
            offer.name or (before.name if before else None),
            offer.available + (before.available if before else 0),
            capacity.type.resource_class if capacity else None,
            capacity.total if capacity else None,
        )
    ordered = tuple(types[kind] for kind in sorted(types))
    return Card(name, parents[0].card_address, parents[0].kind, len(parents), ordered, totals, foreign)
