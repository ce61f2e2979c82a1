"""Builds the reasons for request groups that Placement or the device filter refused. Pure.

The texts omit provider UUIDs, so that equal refusals of several hosts are grouped.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field

from jetbridge.errors import PlacementConflict, PlacementUnknownName
from jetbridge.mdev.config import DEFAULT_CLASS
from jetbridge.model.host_state import NO_INSTANCES, DeviceInventory
from jetbridge.model.request_group import RequestGroup
from jetbridge.pci.explain import PHYSNET_ADVICE
from jetbridge.placement.groups import OWNERS
from jetbridge.placement.names import CUSTOM, is_trait
from jetbridge.reasons import Reason, counted
from jetbridge.sentences.message import for_admins, joined, own

CONFLICT = "placement.room"
"""The rule ID for insufficient capacity at allocation: a concurrent request took the resources. A retry may succeed."""

MAX_CARDS_SHOWN = 4
"""The number of cards per host whose usage a refusal shows. Reading it from Placement costs two or three requests."""

ENABLE_VGPUS = for_admins("set [devices]enabled_mdev_types to one of the types that `jetbridge vgpu types` lists")

_FIND_UUID = for_admins("to find the UUID, run `openstack resource provider list --name HOST`")
_CLASS_IN_ERROR = re.compile(r"for '?([A-Z0-9_]+)'? on")


@dataclass(frozen=True)
class CardUsage:
    """A card of a refused host. ``amounts`` are free and total by class, and are empty if the card was not examined."""

    name: str
    amounts: Mapping[str, tuple[int, int]] = field(default_factory=dict)
    missing_traits: Collection[str] = ()
    forbidden_traits: Collection[str] = ()
    withheld: str | None = None  # why the card is not offered, as in DeviceInventory

    def described(self) -> str:
        if self.withheld == NO_INSTANCES:
            return (
                f"the driver of card {self.name} has no instances available, as in MIG mode without GPU instances"
                " (see jetbridge doctor)"
            )
        if self.withheld:
            text = f"card {self.name} is {self.withheld}"
            return for_admins(f"{text} (see jetbridge devices health)", text)
        amounts = " and ".join(f"{free} of {total} {name}" for name, (free, total) in sorted(self.amounts.items()))
        traits = _names_with_prefix(" and lacks trait ", self.missing_traits) + _names_with_prefix(
            " and has trait ", self.forbidden_traits
        )
        return f"card {self.name} has {amounts} free{traits}"


def describe_group(group: RequestGroup) -> str:
    """Describe a group, as in ``2 VGPU with trait CUSTOM_FAST``. Owner traits are omitted."""
    amounts = (name if amount == 1 else f"{amount} {name}" for name, amount in sorted(group.resources.items()))
    return (
        " and ".join(amounts)
        + _names_with_prefix(" with trait ", group.required - OWNERS)
        + _names_with_prefix(" without trait ", group.forbidden - OWNERS)
        + _names_with_prefix(" in aggregate ", group.member_of)
        + _names_with_prefix(" outside of aggregate ", group.outside_of)
    )


def with_cards(text: str, cards: Sequence[CardUsage]) -> str:
    """Add the cards that were examined, as in ``: card pci_0000_3b_00_0 has 0 of 16 VGPU free``."""
    shown = [own(card.described()) for card in cards if card.amounts or card.withheld]
    if shown and len(cards) > len(shown):
        shown.append(own(f"and {counted(len(cards) - len(shown), 'other card')}"))
    return joined(": ", [own(text), joined(", ", shown)])


def none_free(
    group: RequestGroup,
    cards: Sequence[CardUsage] = (),
    alias: str | None = None,
    reserved: int = 0,
    left_to_ports: str = "",
) -> Reason:
    """Return the reason for a group that no provider can serve.

    ``reserved`` counts the alias's devices that are free in the database but reserved in Placement.
    ``left_to_ports`` is a message about matching devices that a ``physical_network`` tag restricts to SR-IOV ports.
    """
    free = with_cards(f"Placement has no free {describe_group(group)}", cards)
    held_back = f"{reserved} {'is' if reserved == 1 else 'are'} reserved there" if reserved else ""
    text = joined(": ", [free, own(held_back), own(left_to_ports)])
    hint = PHYSNET_ADVICE if left_to_ports else _candidate_list_hint(group)
    return Reason("placement.eligible", text, request=alias, before=0, after=0, hint=hint)


def no_vgpu_type(group: RequestGroup) -> Reason:
    text = f"Placement has no free {describe_group(group)}: the host offers no vGPU type"
    return Reason("placement.eligible", text, before=0, after=0, hint=ENABLE_VGPUS)


def too_few(groups: Sequence[RequestGroup], providers: int, cards: Sequence[CardUsage], *, isolate: bool) -> Reason:
    """Return the reason for groups that each have an eligible provider, but cannot all be served together."""
    policy = ", each from a different provider because of group_policy isolate" if isolate else ""
    wanted = "; ".join(map(describe_group, groups))
    text = with_cards(f"Placement has too few providers for all of {wanted}{policy}", cards)
    return Reason("placement.eligible", text, before=providers, after=0, hint=_candidate_list_hint(groups[0]))


def _candidate_list_hint(group: RequestGroup) -> str:
    options = [f"--resource {name}={amount}" for name, amount in sorted(group.resources.items())]
    options += [f"--required {name}" for name in sorted(group.required)]
    options += [f"--forbidden {name}" for name in sorted(group.forbidden)]
    options += [f"--member-of {uuid}" for uuid in sorted(group.member_of)]
    hint = for_admins(f"to see the eligible providers, run `openstack allocation candidate list {' '.join(options)}`")
    if DEFAULT_CLASS in group.resources:
        return joined("; ", [hint, for_admins("to see the cards, run `jetbridge vgpu types`")])
    return hint


def unknown(error: PlacementUnknownName, left_to_ports: str = "") -> Reason:
    """Return the reason for a trait or class that Placement does not know. ``left_to_ports`` is as in ``none_free``."""
    cause = "no host has ever reported it"
    hint = "compare the name with the resource_class and traits of [pci]device_spec"
    if left_to_ports:
        cause, hint = left_to_ports, PHYSNET_ADVICE
    elif any(is_trait(name) and not name.startswith(CUSTOM) for name in error.facts["unknown"]):
        cause = "this Placement is older than the standard trait"
        hint = "upgrade Placement, or use a flavor and image that do not need it"
    return Reason("placement.unknown", f"{error.message}: {cause}", hint=hint)


def conflict(error: PlacementConflict, inventories: Iterable[DeviceInventory] = ()) -> Reason:
    """Return the reason for an allocation that Placement rejected."""
    text = error.message
    if names := sorted(set(_CLASS_IN_ERROR.findall(text))):
        cards = {each.name for each in inventories if each.provider and each.provider in text}
        text = f"Placement has not enough {' and '.join(names)} free{_names_with_prefix(' on card ', cards)}"
    hint = for_admins(f"to see the host's usage, run `openstack resource provider usage show UUID`; {_FIND_UUID}")
    return Reason(CONFLICT, text, hint=hint)


def host_aggregates(*, missing: Collection[str] = (), forbidden: Collection[str] = ()) -> Reason:
    text = _names_with_prefix("the host is not in aggregate ", missing) or (
        f"{_names_with_prefix('the host is in aggregate ', forbidden)}, which the flavor forbids"
    )
    hint = for_admins(f"to see its aggregates, run `openstack resource provider aggregate list UUID`; {_FIND_UUID}")
    return Reason("placement.aggregates", text, hint=hint)


def host_traits(*, missing: Collection[str] = (), forbidden: Collection[str] = ()) -> Reason:
    text = _names_with_prefix("the host lacks the trait ", missing) or (
        f"{_names_with_prefix('the host has the trait ', forbidden)}, which the flavor forbids"
    )
    hint = for_admins(f"to see its traits, run `openstack resource provider trait list UUID`; {_FIND_UUID}")
    return Reason("placement.traits", text, hint=hint)


def _names_with_prefix(prefix: str, names: Collection[str]) -> str:
    return f"{prefix}{', '.join(sorted(names))}" if names else ""
