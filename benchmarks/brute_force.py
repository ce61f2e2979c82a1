"""Decides by exhaustive search whether a flavor's aliases fit on a host. It is the reference of ``fit_quality``.

It imports nothing of Jetbridge, and has no pools, preferences or bounds. It tries every set of host nodes for the guest,
and every set of single devices for each alias.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from itertools import combinations


@dataclass(frozen=True)
class Device:
    """A PCI function. ``parent_addr`` is the address of a VF's PF, and ``gpu_addr`` that of an audio function's GPU.

    Without a ``group``, it has an IOMMU group of its own. ``traits`` are those of its provider in Placement.
    """

    address: str
    product_id: str
    dev_type: str
    numa_node: int | None
    parent_addr: str | None = None
    gpu_addr: str | None = None
    is_gpu: bool = False
    group: int | None = None
    on_host_driver: bool = False
    is_offered: bool = True
    is_taken: bool = False
    traits: frozenset[str] = frozenset()

    @property
    def provider(self) -> str:
        return self.parent_addr or self.address


@dataclass(frozen=True)
class Alias:
    """An alias that accepts any of ``product_ids``, and the number of its devices that the flavor requests."""

    product_ids: tuple[str, ...]
    dev_type: str
    policy: str
    count: int
    traits: frozenset[str] = frozenset()


@dataclass(frozen=True)
class Partition:
    """The addresses of GPUs that a guest gets together or not at all, and of the NVSwitches that come with them."""

    gpus: frozenset[str]
    switches: frozenset[str] = frozenset()


@dataclass(frozen=True)
class Case:
    """A host and a flavor. ``sockets`` has the socket of each host node. A guest without a topology has 0 nodes.

    ``group_policy`` is None if the devices are not in Placement.
    """

    sockets: tuple[int, ...]
    devices: tuple[Device, ...]
    aliases: tuple[Alias, ...]
    guest_nodes: int
    partitions: tuple[Partition, ...] = ()
    group_policy: str | None = None


def is_feasible(case: Case) -> bool:
    """Return whether any assignment of nodes and devices is valid."""
    for nodes in combinations(range(len(case.sockets)), case.guest_nodes):
        device_sets = []
        for alias in case.aliases:
            suitable = [device for device in case.devices if _suits(case, nodes, alias, device)]
            device_sets.append(list(combinations(suitable, alias.count)))
        for requested in _assignments(case, sorted(device_sets, key=len), ()):
            if any(_can_start(case, guest) for guest in _guests(case, requested)):
                return True
    return False


def is_valid(
    case: Case, nodes: Collection[int], addresses: Sequence[Sequence[str]], extras: Collection[str] = ()
) -> bool:
    """Return whether the guest may run on these host nodes, with these devices for each alias in turn and the extras."""
    if len(set(nodes)) != case.guest_nodes:
        return False
    by_address = {device.address: device for device in case.devices}
    requested: list[Device] = []
    for alias, of_alias in zip(case.aliases, addresses, strict=True):
        devices = [by_address[address] for address in of_alias]
        if len(devices) != alias.count or not all(_suits(case, nodes, alias, device) for device in devices):
            return False
        requested += devices
    return _can_have(case, requested, [by_address[address] for address in extras])


def _can_have(case: Case, requested: Sequence[Device], extras: Sequence[Device]) -> bool:
    guest = {*requested, *extras}
    if len(guest) != len(requested) + len(extras):
        return False
    return _can_coexist(case, requested) and guest in _guests(case, requested) and _can_start(case, guest)


def _suits(case: Case, nodes: Collection[int], alias: Alias, device: Device) -> bool:
    if device.product_id not in alias.product_ids or device.dev_type != alias.dev_type:
        return False
    return alias.traits <= device.traits and _is_available(case, device) and _is_near(case, nodes, alias, device)


def _is_near(case: Case, nodes: Collection[int], alias: Alias, device: Device) -> bool:
    if not nodes or alias.policy == "preferred" or device.numa_node in nodes:
        return True
    if device.numa_node is None:
        return alias.policy == "legacy"
    guest_sockets = {case.sockets[node] for node in nodes}
    return alias.policy == "socket" and case.sockets[device.numa_node] in guest_sockets


def _is_available(case: Case, device: Device) -> bool:
    """Return whether it is offered, and no earlier server has it, its PF, its VF, or part of its card or IOMMU group."""
    for other in case.devices:
        if other.is_taken:
            is_pf_and_vf = device.address == other.parent_addr or other.address == device.parent_addr
            is_same_card = (device.gpu_addr or device.address) == (other.gpu_addr or other.address)
            if is_pf_and_vf or is_same_card or _share_group(device, other):
                return False
    return device.is_offered


def _share_group(device: Device, other: Device) -> bool:
    return device.group is not None and device.group == other.group


def _assignments(
    case: Case, device_sets: Sequence[Sequence[tuple[Device, ...]]], requested: tuple[Device, ...]
) -> Iterator[tuple[Device, ...]]:
    """Yield ``requested`` with one of the sets of each remaining alias, in every way in which they can coexist."""
    if not device_sets:
        yield requested
        return
    for devices in device_sets[0]:
        if _can_coexist(case, requested + devices):
            yield from _assignments(case, device_sets[1:], requested + devices)


def _can_coexist(case: Case, devices: Sequence[Device]) -> bool:
    """Return whether no device is assigned twice, no VF together with its PF, and no provider twice if isolated."""
    addresses = {device.address for device in devices}
    if case.group_policy == "isolate" and len({device.provider for device in devices}) < len(devices):
        return False
    return len(addresses) == len(devices) and not any(device.parent_addr in addresses for device in devices)


def _guests(case: Case, requested: Sequence[Device]) -> Iterator[set[Device]]:
    """Yield each set of functions that a guest can have with these: its GPUs' audio, and its partition's switches."""
    addresses = {device.address for device in requested}
    audio = [device for device in case.devices if device.is_offered and device.gpu_addr in addresses]
    for switches in _switch_sets(case, addresses):
        yield {*requested, *audio, *(device for device in case.devices if device.address in switches)}


def _switch_sets(case: Case, addresses: set[str]) -> list[frozenset[str]]:
    """Return the switches of each partition that has exactly the board's GPUs among these functions."""
    on_board = {gpu for partition in case.partitions for gpu in partition.gpus} & addresses
    if not on_board:
        return [frozenset()]
    return [partition.switches for partition in case.partitions if partition.gpus == on_board]


def _can_start(case: Case, guest: set[Device]) -> bool:
    """Return whether all is available, no GPU has another card's audio, and no host driver remains in a group."""
    gpus = {device.address for device in guest if device.is_gpu}
    if gpus and not all(device.gpu_addr in {None, *gpus} for device in guest):
        return False
    return all(_is_available(case, device) and _is_viable(case, device, guest) for device in guest)


def _is_viable(case: Case, device: Device, guest: set[Device]) -> bool:
    return all(other in guest for other in case.devices if other.on_host_driver and _share_group(device, other))
