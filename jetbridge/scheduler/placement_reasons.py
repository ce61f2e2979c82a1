"""Builds the reasons for Placement refusals. Pure."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field

from jetbridge.errors import PlacementConflict, PlacementUnknownName
from jetbridge.mdev.config import DEFAULT_CLASS
from jetbridge.model.request_group import RequestGroup
from jetbridge.pci.explain import PHYSNET_ADVICE
from jetbridge.placement.groups import OWNERS
from jetbridge.placement.names import CUSTOM, is_trait
from jetbridge.reasons import Reason, counted

NO_ROOM = "placement.room"
"""The rule of a refusal that a retry may fix: a concurrent request took the resources after the query."""

_CLASS = re.compile(r"for '?([A-Z0-9_]+)'? on")


@dataclass(frozen=True)
class CardRoom:
    """The usage of a refused host's vGPU card.

    ``name`` is the node device name, not a UUID, so that equal refusals of several hosts are grouped. ``room`` has the
    free and total amounts by class, and is empty if the card was not queried. ``lacks`` are missing required traits,
    and ``has`` are forbidden traits that are present.
    """

    name: str
    room: Mapping[str, tuple[int, int]] = field(default_factory=dict)
    lacks: Collection[str] = ()
    has: Collection[str] = ()
    condition: str | None = None  # set if the card is withheld
    no_instances: bool = False


def described(group: RequestGroup) -> str:
    """Describe a group, as in ``2 VGPU with trait CUSTOM_FAST``. Owner traits are omitted."""
    wanted = " and ".join(
        name if amount == 1 else f"{amount} {name}" for name, amount in sorted(group.resources.items())
    )
    required, forbidden = sorted(group.required - OWNERS), sorted(group.forbidden - OWNERS)
    text = f"{wanted} with trait {', '.join(required)}" if required else wanted
    if forbidden:
        text += f" without trait {', '.join(forbidden)}"
    if group.member_of:
        text += f" in aggregate {', '.join(sorted(group.member_of))}"
    return f"{text} outside of aggregate {', '.join(sorted(group.outside_of))}" if group.outside_of else text


def none_free(
    group: RequestGroup, cards: Sequence[CardRoom] = (), alias: str | None = None, reserved: int = 0, wired: str = ""
) -> Reason:
    """Return the reason for a group that no provider can serve.

    - ``cards`` are the host's vGPU cards that the group concerns.
    - ``alias`` is the PCI alias that the group came from.
    - ``reserved`` counts the devices that are free in the database but reserved in Placement.
    - ``wired`` describes the devices that only ports can use, which are never in Placement (``left_to_ports``).
    """
    text = f"Placement has no free {described(group)}{_told(cards)}"
    if reserved:
        text += f": {reserved} {'is' if reserved == 1 else 'are'} reserved there"
    if wired:
        text += f": {wired}"
    advice = PHYSNET_ADVICE if wired else hint(group)
    return Reason("placement.eligible", text, request=alias, before=0, after=0, hint=advice)


def no_vgpu_type(group: RequestGroup) -> Reason:
    text = f"Placement has no free {described(group)}: the host offers no vGPU type"
    advice = "set [devices]enabled_mdev_types; jetbridge vgpu types lists the cards and what they offer"
    return Reason("placement.eligible", text, before=0, after=0, hint=advice)


def too_few(groups: Sequence[RequestGroup], providers: int, cards: Sequence[CardRoom], *, apart: bool) -> Reason:
    """Return the reason for groups that each have an eligible provider, but cannot all be served together."""
    policy = ", each of another provider as group_policy isolate asks" if apart else ""
    wanted = "; ".join(described(group) for group in groups)
    text = f"Placement has too few providers for all of {wanted}{policy}{_told(cards)}"
    return Reason("placement.eligible", text, before=providers, after=0, hint=hint(groups[0]))


def _told(cards: Sequence[CardRoom]) -> str:
    """Describe the cards, as in ``: card pci_0000_3b_00_0 has 0 of 16 VGPU free``. Empty if there are none."""
    known = [_of_card(card) for card in cards if card.room or card.condition or card.no_instances]
    others = len(cards) - len(known)
    parts = [*known, *([f"and {counted(others, 'other card')}"] if others and known else [])]
    return f": {', '.join(parts)}" if parts else ""


def _of_card(card: CardRoom) -> str:
    if card.condition:
        return f"card {card.name} is {card.condition} (see jetbridge devices health)"
    if card.no_instances:
        return f"the driver of card {card.name} has no instances available, as in MIG mode without GPU instances (see jetbridge doctor)"
    room = " and ".join(f"{free} of {total} {name}" for name, (free, total) in sorted(card.room.items()))
    text = f"card {card.name} has {room} free"
    if card.lacks:
        text += f" and lacks trait {', '.join(sorted(card.lacks))}"
    return f"{text} and has trait {', '.join(sorted(card.has))}" if card.has else text


OF_HOST = " lists them, and openstack resource provider list --name HOST the UUID"


def hint(group: RequestGroup) -> str:
    words = [f"--resource {name}={amount}" for name, amount in sorted(group.resources.items())]
    words += [f"--required {name}" for name in sorted(group.required)]
    words += [f"--forbidden {name}" for name in sorted(group.forbidden)]
    words += [f"--member-of {uuid}" for uuid in sorted(group.member_of)]
    offers = "jetbridge vgpu types lists the cards and what they offer, " if DEFAULT_CLASS in group.resources else ""
    return (
        f"{offers}openstack allocation candidate list {' '.join(words)} lists the eligible providers, openstack resource provider show --allocations"
        " UUID a provider's consumers"
    )


def unknown(error: PlacementUnknownName, wired: str = "") -> Reason:
    """Return the reason for a trait or class that Placement does not know. ``wired`` is as in ``none_free``."""
    if not wired and any(
        is_trait(name) and not name.startswith(CUSTOM) for name in str(error.facts["names"]).split(", ")
    ):
        text = f"{error.message}: this Placement is older than the standard trait"
        return Reason(
            "placement.unknown", text, hint="upgrade Placement, or use a flavor and image that do not need it"
        )
    return Reason(
        "placement.unknown",
        f"{error.message}: {wired or 'no host has ever reported it'}",
        hint=PHYSNET_ADVICE if wired else "compare the name with the resource_class and traits of [pci]device_spec",
    )


def no_room(conflict: PlacementConflict, cards: Mapping[str, str]) -> Reason:
    """Return the reason for an allocation conflict.

    The text omits provider UUIDs, so that equal refusals of several hosts are grouped. ``cards`` maps provider UUIDs to
    the vGPU card names shown instead.
    """
    names = sorted(set(_CLASS.findall(conflict.message)))
    text = f"Placement has not enough {' and '.join(names)} free" if names else conflict.message
    full = [name for provider, name in cards.items() if provider in conflict.message]
    if names and full:
        text += f" on card {' and '.join(full)}"
    hint = "openstack resource provider usage show UUID shows what is used, ... inventory list UUID what there is, and ... list --name HOST the UUID"
    return Reason(NO_ROOM, text, hint=hint)


def of_host(text: str) -> Reason:
    """Return the reason for a host that is in a forbidden aggregate or not in a required one."""
    return Reason("placement.aggregates", text, hint=f"openstack resource provider aggregate list UUID{OF_HOST}")
