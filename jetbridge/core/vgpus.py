"""Chooses a host's vGPUs without Placement, in the scheduler's order."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from jetbridge.core.inventory import Inventory
from jetbridge.core.request import new_id
from jetbridge.core.values import Refusal
from jetbridge.mdev.capacity import CardCapacity, capacities
from jetbridge.mdev.choice import VgpuRequest, choose
from jetbridge.mdev.values import Vgpu
from jetbridge.model.request_spec import RequestSpec
from jetbridge.reasons import OTHER_DEVICES, Reason
from jetbridge.scheduler.assign import split_amount


def vgpu_capacities(inventory: Inventory, claimed: Sequence[Vgpu]) -> tuple[CardCapacity, ...]:
    return capacities(inventory.vgpu_config, inventory.vgpus, claimed, inventory.without_vgpus)


def choose_vgpus(inventory: Inventory, claimed: Sequence[Vgpu], spec: RequestSpec) -> tuple[Vgpu, ...] | Refusal:
    """Return the vGPUs for the request's ``resources:`` keys, beside those that are ``claimed``."""
    chosen: list[Vgpu] = []
    for resource_class, amount in sorted(pair for group in spec.groups for pair in group.resources.items()):
        found = vgpu_capacities(inventory, [*claimed, *chosen])
        free = {each.card: each.free for each in found if each.type.resource_class == resource_class}
        amounts = _amounts_by_card(amount, free)
        if amounts is None:
            return Refusal((_shortage(resource_class, amount, free),))
        for card, count in amounts.items():
            wanted = VgpuRequest(card, resource_class, count)
            chosen += choose(wanted, found, [*claimed, *chosen], spec.instance_uuid, new_id)
    return tuple(chosen)


def _amounts_by_card(amount: int, free: Mapping[str, int]) -> Mapping[str, int] | None:
    """Prefer the fullest card that has them all, which leaves other cards unused."""
    fullest_first = dict(sorted(free.items(), key=lambda item: (item[1], item[0])))
    for card, count in fullest_first.items():
        if count >= amount:
            return {card: amount}
    return split_amount(amount, fullest_first)


def _shortage(resource_class: str, amount: int, free: Mapping[str, int]) -> Reason:
    if not free:
        hint = "resources: keys ask for vGPUs, whose types [devices]enabled_mdev_types enables"
        return Reason(OTHER_DEVICES, f"the host offers no {resource_class}", request=resource_class, hint=hint)
    return Reason(
        "device.count", f"{amount} {resource_class} wanted, {sum(free.values())} free", request=resource_class
    )
