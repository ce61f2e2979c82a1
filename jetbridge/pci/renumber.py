"""Follows cards that have a serial number to their new PCI addresses. Pure."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from jetbridge.pci.device import PciDevice, Status
from jetbridge.pci.health import HealthRecord, ids_of
from jetbridge.pci.iommu import Reports, slot_of
from jetbridge.pci.problem import Problem
from jetbridge.pci.used import Use

Moves = Mapping[str, str]
"""The new slot of each old slot. It is a permutation: a record whose slot is taken gets one that was vacated."""


def find_moves(records: Mapping[str, HealthRecord], devices: Sequence[PciDevice], reports: Reports) -> Moves:
    """Return the moves of all cards whose serial number is unique on the host."""
    slots_by_card: dict[tuple[str, str | None], set[str]] = {}
    for address, report in reports.items():
        if report.get("serial") and len(address) == len("0000:00:00.0"):
            slots_by_card.setdefault((ids_of(report), report["serial"]), set()).add(
                slot_of(report.get("parent_addr") or address)
            )
    # Owned rows come first: they keep their identity while another card is at their address.
    known = [
        *(
            (each.parent_addr or each.address, f"{each.vendor_id}:{each.product_id}", each.serial)
            for each in devices
            if each.owned
        ),
        *((address, record.ids, record.serial) for address, record in records.items()),
    ]
    unmoved = {
        (ids, serial) for address, ids, serial in known if slot_of(address) in slots_by_card.get((ids, serial), ())
    }
    moves: dict[str, str] = {}
    for address, ids, serial in known:
        slots = slots_by_card.get((ids, serial), set())
        if len(slots) == 1 and (ids, serial) not in unmoved and slots.isdisjoint(moves.values()):
            moves.setdefault(slot_of(address), min(slots))
    displaced, vacated = sorted(moves.values() - moves.keys()), sorted(moves.keys() - moves.values())
    return moves | dict(zip(displaced, vacated, strict=True))


def new_address(address: str, parent: str | None, moves: Moves) -> str:
    """Return a function's address after the moves. A VF keeps its offset from its PF."""
    slot = slot_of(parent or address)
    if slot not in moves:
        return address
    number = _slot_number(slot_of(address)) + _slot_number(moves[slot]) - _slot_number(slot)
    return f"{number >> 13:04x}:{number >> 5 & 0xFF:02x}:{number & 0x1F:02x}.{address[-1]}"


def _slot_number(slot: str) -> int:
    domain, bus, device = (int(part, 16) for part in slot.split(":"))
    return domain << 13 | bus << 5 | device


def renumbered(devices: Collection[PciDevice], moves: Moves, reports: Reports) -> list[PciDevice]:
    """Return the rows that move.

    Providers are named by address, so an owned row has no provider until the next report to Placement.
    """
    providers = {device.address: device.extra_info.get("rp_uuid") for device in devices}
    moved = []
    for device in devices:
        address = new_address(device.address, device.parent_addr, moves)
        if address == device.address:
            continue
        report = reports.get(address, {})
        extra = {
            **device.extra_info,
            **{key: report.get(key) for key in ("iommu_group", "switch", "pcie_path", "fabric")},
        }
        extra["rp_uuid"] = None if device.owned else providers.get(address)
        extra["iommu_members"] = None
        moved.append(
            replace(
                device,
                address=address,
                parent_addr=device.parent_addr and new_address(device.parent_addr, None, moves),
                dev_id=report.get("dev_id"),
                numa_node=report.get("numa_node", device.numa_node),
                extra_info={key: value for key, value in extra.items() if value is not None},
            )
        )
    # A moved VF can land on the address of a row that does not move. Remove that row if it is free, or else skip the VF.
    staying = {device.address: device for device in devices if device.uuid not in {each.uuid for each in moved}}
    obstacles = [staying[each.address] for each in moved if each.address in staying]
    owned_addresses = {each.address for each in obstacles if each.owned}
    removed = (replace(each, status=Status.REMOVED) for each in obstacles if not each.owned)
    return [*(each for each in moved if each.address not in owned_addresses), *removed]


def renumbered_use(use: Use, moves: Moves) -> Use:
    parent = use.parent_addr and new_address(use.parent_addr, None, moves)
    return replace(use, address=new_address(use.address, use.parent_addr, moves), parent_addr=parent)


def renumbered_records(
    records: Mapping[str, HealthRecord], devices: Collection[PciDevice], moves: Moves
) -> dict[str, HealthRecord]:
    parents = {device.address: device.parent_addr for device in devices}
    moved = {}
    for old, record in records.items():
        new = new_address(old, parents.get(old), moves)
        moved[new] = replace(record, hold=record.hold and Problem(*(text.replace(old, new) for text in record.hold)))
    return moved
