"""Counts a host's devices in the same way for every kind: PCI devices, vGPUs and accelerators. Pure."""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Iterable, Sequence
from typing import NamedTuple

from jetbridge.model.host_state import DeviceClass, DeviceInventory, HostState
from jetbridge.model.request_group import OWNER_TRAIT, RequestGroup
from jetbridge.model.request_spec import RequestSpec
from jetbridge.pci.device import VIRTUAL
from jetbridge.pci.matcher import PoolMatcher
from jetbridge.pci.pool import Pool
from jetbridge.placement.groups import OWNERS, SIZES, groups_of, without_accelerators
from jetbridge.placement.names import resource_class_name


class Card(NamedTuple):
    """A physical card, in assignable devices. ``total`` is 1 for a whole GPU, and more for VFs or vGPUs."""

    free: int
    total: int
    auxiliary: bool = False  # see is_auxiliary


class DeviceCount(NamedTuple):
    """Some of a host's devices, by card."""

    cards: tuple[Card, ...]

    @property
    def free(self) -> int:
        return sum(card.free for card in self.cards)

    @property
    def total(self) -> int:
        return sum(card.total for card in self.cards)

    @property
    def whole(self) -> int:
        """The number of free cards that are assigned whole."""
        return sum(card.free for card in self.cards if card.total == 1)

    @property
    def parts(self) -> float:
        """The free share of the divided cards, in cards: all VFs of one NIC add up to 1."""
        return sum(card.free / card.total for card in self.cards if card.total > 1)


def is_auxiliary(pool: Pool) -> bool:
    """Return whether the devices are VFs or NICs. Servers usually request these in addition to a GPU."""
    return pool.dev_type in VIRTUAL or "physical_network" in pool.tags


def all_devices(state: HostState) -> DeviceCount:
    """Count every device of the host."""
    return _count_by_card(state.pools or (), state.installed, state.inventories)


class DeviceMatcher:
    """Finds the devices that could serve one request. ``requested`` is the number of devices that it asks for."""

    def __init__(self, spec: RequestSpec) -> None:
        self._pools = PoolMatcher(spec.pci_requests)
        # A PCI request that Placement serves matches only devices of its resource class, whatever their IDs.
        in_placement = [groups_of(request, spec.groups) for request in spec.pci_requests]
        self.pci_classes = [groups[0].resources.keys() if groups else None for groups in in_placement]
        self._groups = device_groups(spec)
        self.requested = sum(request.count for request in spec.pci_requests) + sum(
            sum(group.resources.values()) for group in self._groups
        )

    def matching(self, state: HostState) -> DeviceCount:
        """Count the host's devices that could serve any part of the request."""
        inventories = dict.fromkeys(each for group in self._groups for each in candidates(group, state.inventories))
        return _count_by_card(filter(self.users, state.pools or ()), filter(self.users, state.installed), inventories)

    def users(self, pool: Pool) -> frozenset[int]:
        """Return the indexes of the PCI requests that a device of the pool could serve."""
        users = self._pools.users(pool)
        if not users or not any(self.pci_classes):
            return users
        name = resource_class_name(pool.resource_class, pool.vendor_id, pool.product_id)
        return frozenset(index for index in users if (classes := self.pci_classes[index]) is None or name in classes)


def device_groups(spec: RequestSpec) -> list[RequestGroup]:
    """Return the request groups that can ask for vGPUs or accelerators: those with resources that are not an alias's."""
    alias_group_ids = {group.requester_id for request in spec.pci_requests for group in groups_of(request, spec.groups)}
    return [
        without_accelerators(group)
        for group in spec.groups
        if group.requester_id not in alias_group_ids and group.resources.keys() - SIZES
    ]


def is_device_profile(group: RequestGroup) -> bool:
    return OWNER_TRAIT in group.forbidden


def amounts_of(group: RequestGroup) -> dict[DeviceClass, int]:
    return {DeviceClass(name, is_device_profile(group)): amount for name, amount in group.resources.items()}


def cards_of(state: HostState, classes: Container[DeviceClass]) -> list[DeviceInventory]:
    """Return the host's inventories of these classes, whatever their traits."""
    return [each for each in state.inventories if each.device_class in classes]


def has_traits(state: HostState, groups: Iterable[RequestGroup]) -> bool:
    """Return whether each group has a free device on a card that is known to have the right traits."""
    return all(
        any(each.free and may_serve(each, group) and group.required <= each.traits for each in state.inventories)
        for group in groups
    )


def needs_operator_traits(spec: RequestSpec) -> bool:
    """Return whether the ranking depends on traits that only Placement has. Agents report those of accelerators."""
    return any(
        group.forbidden - OWNERS or (not is_device_profile(group) and group.required - OWNERS)
        for group in device_groups(spec)
    )


def may_serve(inventory: DeviceInventory, group: RequestGroup) -> bool:
    """Return whether the inventory has one of the group's classes and none of its forbidden traits.

    Required traits do not rule a card out, because an operator may have set them in Placement.
    """
    return (
        inventory.resource_class in group.resources
        and group.forbidden.isdisjoint(inventory.traits)
        and group.required & OWNERS <= inventory.traits
    )


def candidates(group: RequestGroup, inventories: Iterable[DeviceInventory]) -> Sequence[DeviceInventory]:
    """Return the inventories that are known to have the group's traits, or else all that may serve it."""
    possible = [each for each in inventories if may_serve(each, group)]
    return [each for each in possible if group.required <= each.traits] or possible


def _count_by_card(
    free: Iterable[Pool], installed: Iterable[Pool], inventories: Iterable[DeviceInventory]
) -> DeviceCount:
    # A PF and its VFs have one address, but count apart. So do the resource classes of a vGPU card.
    available, totals = _by_card(free), _by_card(installed)
    pci = [Card(available[card], total, auxiliary=card[2]) for card, total in (totals | available).items()]
    return DeviceCount((*pci, *(Card(each.free, each.total) for each in inventories if each.total)))


def _by_card(pools: Iterable[Pool]) -> Counter[tuple[str, str, bool]]:
    counts: Counter[tuple[str, str, bool]] = Counter()
    for pool in pools:
        counts[pool.address, pool.dev_type, is_auxiliary(pool)] += pool.count
    return counts
