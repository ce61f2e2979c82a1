"""Chooses a host's vGPUs without Placement, in the scheduler's order."""

from __future__ import annotations

import itertools
from collections.abc import Mapping, Sequence
from uuid import UUID, uuid5

from jetbridge.core.inventory import Inventory
from jetbridge.core.values import Refusal
from jetbridge.mdev.capacity import CardCapacity, capacities
from jetbridge.mdev.choice import VgpuRequest, choose
from jetbridge.mdev.values import Vgpu
from jetbridge.model.request_spec import RequestSpec
from jetbridge.reasons import OTHER_DEVICES, Reason, some
from jetbridge.scheduler.assign import split_amount


def vgpu_capacities(inventory: Inventory, claimed: Sequence[Vgpu]) -> tuple[CardCapacity, ...]:
    return capacities(inventory.vgpu_config, inventory.vgpus, claimed, inventory.without_vgpus)


def choose_vgpus(
    inventory: Inventory, claimed: Sequence[Vgpu], spec: RequestSpec, claim_id: UUID
) -> tuple[Vgpu, ...] | Refusal:
    """Return the vGPUs for the request's ``resources:`` keys, beside those that are ``claimed``.

    Their UUIDs follow from ``claim_id``, so that a fit shows those which the claim then gets.
    """
    chosen: list[Vgpu] = []
    uuids = (str(uuid5(claim_id, str(number))) for number in itertools.count())
    for resource_class, amount in sorted(pair for group in spec.groups for pair in group.resources.items()):
        found = vgpu_capacities(inventory, [*claimed, *chosen])
        free = {each.card: each.free for each in found if each.type.resource_class == resource_class}
        amounts = _amounts_by_card(amount, free)
        if amounts is None:
            return Refusal((_shortage(resource_class, amount, found),))
        for card, count in amounts.items():
            wanted = VgpuRequest(card, resource_class, count)
            chosen += choose(wanted, found, [*claimed, *chosen], spec.instance_uuid, uuids.__next__)
    return tuple(chosen)


def _amounts_by_card(amount: int, free: Mapping[str, int]) -> Mapping[str, int] | None:
    """Prefer the fullest card that has them all, which leaves other cards unused."""
    fullest_first = dict(sorted(free.items(), key=lambda item: (item[1], item[0])))
    for card, count in fullest_first.items():
        if count >= amount:
            return {card: amount}
    return split_amount(amount, fullest_first)


def _shortage(resource_class: str, amount: int, found: Sequence[CardCapacity]) -> Reason:
    classes = {each.type.resource_class for each in found}
    if resource_class in classes:
        free = sum(each.free for each in found if each.type.resource_class == resource_class)
        return Reason("device.count", f"{amount} {resource_class} wanted, {free} free", request=resource_class)
    text = f"the host offers no {resource_class}" + (f", only {some(classes)}" if classes else "")
    hint = (
        None if classes else "resources: keys ask for vGPUs. See [devices]enabled_mdev_types, and the host's warnings"
    )
    return Reason(OTHER_DEVICES, text, request=resource_class, hint=hint)
