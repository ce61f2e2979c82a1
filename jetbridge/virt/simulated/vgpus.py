"""Computes a simulated card's remaining vGPU capacity, which all its VFs share. A function carries one type at a time."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping

from jetbridge.model.fleet import VgpuTypeSpec
from jetbridge.pci.device import DeviceType
from jetbridge.virt.nodedev import parse_node_device
from jetbridge.virt.simulated.hardware import Hardware, Part
from jetbridge.virt.simulated.state import MachineState
from jetbridge.virt.vgpus import NO_TYPE, type_file


def available_types(hardware: Hardware, state: MachineState) -> Mapping[str, tuple[tuple[str, int], ...]]:
    """Return the available (type, count) pairs of each parent whose counts changed since boot, by node device name."""
    in_use: dict[str, Counter[str]] = {}
    for mdev in state.mdevs.values():
        if mdev.active:
            in_use.setdefault(mdev.parent, Counter())[mdev.type] += 1
    if not in_use:
        return {}
    found = {}
    on_cards: dict[str, Counter[str]] = {}
    for part in hardware.parts.values():
        if part.node.name in in_use:
            on_cards.setdefault(card_of(part), Counter()).update(in_use[part.node.name])
    for part in hardware.parts.values():
        if part.mdev_types and card_of(part) in on_cards:
            found[part.node.name] = _available_counts(
                part, in_use.get(part.node.name, Counter()), on_cards[card_of(part)]
            )
    for name, types in in_use.items():
        if name not in found:
            found[name] = _available_of_recorded(hardware, name, types)
    return found


def card_of(part: Part) -> str:
    return part.pci.parent_addr or part.pci.address


def vendor_type(hardware: Hardware, state: MachineState, address: str) -> str:
    """Return the number of a VF's vGPU type, or "0" if it has none."""
    part = hardware.parts.get(address)
    return state.files.get(type_file(address), part.vgpu_type if part else NO_TYPE).strip()


def creatable(hardware: Hardware, state: MachineState, part: Part) -> tuple[VgpuTypeSpec, ...]:
    """Return the vendor types that can be set on a VF now."""
    if part.pci.dev_type is not DeviceType.VF or vendor_type(hardware, state, part.pci.address) != NO_TYPE:
        return ()
    card = card_of(part)
    types_in_use = Counter(
        vendor_type(hardware, state, address)
        for address, other in hardware.parts.items()
        if other.vgpu_types and card_of(other) == card
    )
    return tuple(
        kind
        for kind in part.vgpu_types
        if (kind.max_instance is None or types_in_use[kind.number] < kind.max_instance)
        and not (part.equal_size and types_in_use.keys() - {NO_TYPE, kind.number})
    )


def _available_counts(part: Part, on_function: Counter[str], on_card: Counter[str]) -> tuple[tuple[str, int], ...]:
    counts = []
    for kind in part.mdev_types:
        same_type_scope = on_card if part.equal_size else on_function
        available = (
            0 if same_type_scope.total() > same_type_scope[kind.id] else max(0, kind.available - on_function[kind.id])
        )
        if kind.max_instance is not None:
            available = min(available, max(0, kind.max_instance - on_card[kind.id]))
        counts.append((kind.id, available))
    return tuple(counts)


def _available_of_recorded(hardware: Hardware, name: str, in_use: Counter[str]) -> tuple[tuple[str, int], ...]:
    """Return the available counts of a recorded parent, assuming that its types are independent."""
    documents = [*hardware.others, *(part.document for part in hardware.parts.values() if part.node.name == name)]
    node = next(node for node in map(parse_node_device, documents) if node.name == name)
    return tuple((kind.id, max(0, kind.available - in_use[kind.id])) for kind in node.mdev_types)
