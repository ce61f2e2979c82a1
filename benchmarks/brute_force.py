"""Decides by exhaustive search whether a flavor's aliases fit on a host. It is the reference of ``fit_quality``.

It imports nothing of Jetbridge, and has no pools, preferences or bounds. It tries every set of host nodes for the guest,
and every set of single devices for each alias.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from itertools import combinations, product


@dataclass(frozen=True)
class Device:
    """A free device. ``parent_addr`` is the address of a VF's PF."""

    address: str
    product_id: str
    dev_type: str
    numa_node: int | None
    parent_addr: str | None = None


@dataclass(frozen=True)
class Alias:
    """An alias that accepts any of ``product_ids``, and the number of its devices that the flavor requests."""

    product_ids: tuple[str, ...]
    dev_type: str
    policy: str
    count: int


@dataclass(frozen=True)
class Case:
    """A host and a flavor. ``sockets`` has the socket of each host node. A guest without a topology has 0 nodes."""

    sockets: tuple[int, ...]
    devices: tuple[Device, ...]
    aliases: tuple[Alias, ...]
    guest_nodes: int


def is_feasible(case: Case) -> bool:
    """Return whether any assignment of nodes and devices is valid."""
    for nodes in combinations(range(len(case.sockets)), case.guest_nodes):
        device_sets = []
        for alias in case.aliases:
            suitable = [device for device in case.devices if _suits(case, nodes, alias, device)]
            device_sets.append(combinations(suitable, alias.count))
        if any(_can_coexist(assignment) for assignment in product(*device_sets)):
            return True
    return False


def is_valid(case: Case, nodes: Collection[int], addresses: Sequence[Sequence[str]]) -> bool:
    """Return whether the guest may run on these host nodes, with these devices for each alias in turn."""
    if len(set(nodes)) != case.guest_nodes:
        return False
    by_address = {device.address: device for device in case.devices}
    assignment = [[by_address[address] for address in each] for each in addresses]
    for alias, devices in zip(case.aliases, assignment, strict=True):
        if len(devices) != alias.count or not all(_suits(case, nodes, alias, device) for device in devices):
            return False
    return _can_coexist(assignment)


def _suits(case: Case, nodes: Collection[int], alias: Alias, device: Device) -> bool:
    if device.product_id not in alias.product_ids or device.dev_type != alias.dev_type:
        return False
    if not nodes or alias.policy == "preferred" or device.numa_node in nodes:
        return True
    if device.numa_node is None:
        return alias.policy == "legacy"
    guest_sockets = {case.sockets[node] for node in nodes}
    return alias.policy == "socket" and case.sockets[device.numa_node] in guest_sockets


def _can_coexist(assignment: Sequence[Sequence[Device]]) -> bool:
    """Return whether no device is assigned twice, and no VF together with its PF."""
    devices = [device for each in assignment for device in each]
    addresses = {device.address for device in devices}
    return len(addresses) == len(devices) and not any(device.parent_addr in addresses for device in devices)
