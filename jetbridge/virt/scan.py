"""Lists the PCI functions of a host, and proposes configuration lines for those that pass the assessment."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from jetbridge.pci.assessment import Concern, Facts, assess, is_behind_vmd, is_for_compute, is_set_up_for_vgpus
from jetbridge.pci.binding import Function
from jetbridge.pci.device import DeviceType
from jetbridge.pci.device_spec import DeviceSpec, parse_device_specs
from jetbridge.pci.iommu import companions_of
from jetbridge.pci.names import PRODUCTS, VENDORS, class_name
from jetbridge.views.scan import ScanGroupMember, ScannedFunctionView, ScanSuggestion
from jetbridge.virt.connection import HostFiles
from jetbridge.virt.hostfacts import SysfsFacts
from jetbridge.virt.nodedev import host_report, parse_node_device
from jetbridge.virt.usage import read_facts

# The classes that are commonly passed through: GPUs, accelerators, co-processors, NICs and NVMe.
_PASSTHROUGH_CLASSES = ("0x03", "0x12", "0x0b40", "0x02", "0x0108")


@dataclass(frozen=True)
class GroupMember:
    address: str
    ids: str  # 10de:22ba
    class_name: str
    driver: str | None

    def to_json(self) -> ScanGroupMember:
        return {"address": self.address, "ids": self.ids, "class_name": self.class_name, "driver": self.driver}


@dataclass(frozen=True)
class Suggestion:
    """Proposed configuration: ``device_spec`` and ``alias`` lines for ``[pci]``, and a ``flavor`` property.

    The device_spec line selects this function, and the alias any function of its kind. ``caution`` is what the operator
    must consider before using the lines, or None.
    """

    alias_name: str
    device_spec: str
    alias: str
    flavor: str
    caution: str | None = None
    companion_specs: list[str] = field(default_factory=list)  # for the other functions of a GPU's card

    def to_json(self) -> ScanSuggestion:
        return {
            "alias_name": self.alias_name,
            "device_spec": self.device_spec,
            "alias": self.alias,
            "flavor": self.flavor,
            "caution": self.caution,
            "companion_specs": self.companion_specs,
        }


@dataclass(frozen=True)
class ScannedFunction:
    """One PCI function in a scan.

    ``group_members`` are the other functions of its IOMMU group. ``suggestion`` is None if it should not be passed
    through. ``for_compute`` is set for a GPU or an accelerator, and ``for_vgpus`` for a card that is set up for vGPUs.
    """

    address: str
    vendor_id: str
    product_id: str
    name: str
    class_name: str
    class_code: str
    dev_type: DeviceType
    numa_node: int | None
    driver: str | None
    iommu_group: str | None
    group_members: tuple[GroupMember, ...] = ()
    concerns: tuple[Concern, ...] = ()
    suggestion: Suggestion | None = None
    for_compute: bool = False
    for_vgpus: bool = False

    @property
    def warnings(self) -> tuple[str, ...]:
        return tuple(concern.problem.text for concern in self.concerns)

    @property
    def ids(self) -> str:
        return f"{self.vendor_id}:{self.product_id}"

    @property
    def identity(self) -> Function:
        return Function(self.address, self.vendor_id, self.product_id, self.class_code.removeprefix("0x"))

    def to_json(self) -> ScannedFunctionView:
        """Return the JSON form used on the bus and in the API."""
        return {
            "address": self.address,
            "vendor_id": self.vendor_id,
            "product_id": self.product_id,
            "name": self.name,
            "class_name": self.class_name,
            "class_code": self.class_code,
            "dev_type": self.dev_type.value,
            "numa_node": self.numa_node,
            "driver": self.driver,
            "iommu_group": self.iommu_group,
            "group_members": [member.to_json() for member in self.group_members],
            "concerns": [concern.to_json() for concern in self.concerns],
            "suggestion": None if self.suggestion is None else self.suggestion.to_json(),
            "for_compute": self.for_compute,
            "for_vgpus": self.for_vgpus,
            "warnings": list(self.warnings),
        }


def scan(documents: Sequence[str], files: HostFiles, *, host: str = "this host") -> tuple[ScannedFunction, ...]:
    """Return every PCI function of a host, sorted by address. Raises ``ProbeFailed`` as ``host_report`` does."""
    rows = {row["address"]: row for row in host_report(documents, files, host=host)}
    names = {}
    for document in documents:
        pci = parse_node_device(document).pci
        if pci:
            names[pci.address] = _name(pci.vendor_id, pci.product_id, pci.vendor, pci.product)
    candidates = [address for address, row in rows.items() if row["class"].startswith(_PASSTHROUGH_CLASSES)]
    cards = {address: (address, *companions_of(address, rows)) for address in candidates}
    facts = read_facts({each for card in cards.values() for each in card}, rows, files)
    # The VFs of a vGPU card are not offered by device_spec. Its PF has the one note about them.
    parents = {rows[address].get("parent_addr") for address in candidates}
    vgpu_cards = {each for each in parents if each and is_set_up_for_vgpus(each, facts)}
    cards = {address: card for address, card in cards.items() if rows[address].get("parent_addr") not in vgpu_cards}
    (match_all_spec,) = parse_device_specs(['{"vendor_id": "*"}'], SysfsFacts(files))
    return tuple(
        _scanned(address, names[address], facts, dict.fromkeys(cards.get(address, ()), match_all_spec))
        for address in sorted(rows, key=_address_sort_key)
    )


def _address_sort_key(address: str) -> tuple[int, str]:
    return (len(address), address)


def _scanned(address: str, name: str, facts: Facts, proposed: Mapping[str, DeviceSpec]) -> ScannedFunction:
    """Assess the function as the agent would, if only the ``proposed`` functions were configured."""
    rows, row = facts.reports, facts.reports[address]
    members = tuple(_member(rows[each]) for each in row["iommu_members"] if each != address and each in rows)
    concerns = assess(facts, proposed)[address] if proposed else ()
    # A GPU that the host uses keeps its lines as comments: a process is easily stopped. A disk or a NIC gets none.
    has_suggestion = (
        proposed
        and not (
            is_behind_vmd(address) or row["dev_type"] == DeviceType.VDPA or facts.usage[address].manages_nvswitches
        )
        and (is_for_compute(row) or not facts.usage[address].uses)
    )
    caution = next((concern.caution for concern in concerns if concern.caution), None)
    return ScannedFunction(
        address=row["address"],
        vendor_id=row["vendor_id"],
        product_id=row["product_id"],
        name=name,
        class_name=class_name(row["class"]),
        class_code=row["class"],
        dev_type=DeviceType(row["dev_type"]),
        numa_node=row["numa_node"],
        driver=row["driver"] or None,
        iommu_group=row["iommu_group"] or None,
        group_members=members,
        concerns=concerns,
        suggestion=_suggestion(row, name, caution, rows) if has_suggestion else None,
        for_compute=is_for_compute(row),
        for_vgpus=bool(proposed) and is_set_up_for_vgpus(address, facts),
    )


def _member(row: Mapping[str, Any]) -> GroupMember:
    ids = f"{row['vendor_id']}:{row['product_id']}"
    return GroupMember(row["address"], ids, class_name(row["class"]), row["driver"] or None)


def _suggestion(
    row: Mapping[str, Any], name: str, caution: str | None, rows: Mapping[str, Mapping[str, Any]]
) -> Suggestion:
    ids = {"vendor_id": row["vendor_id"], "product_id": row["product_id"]}
    alias_name = _alias_name(row, name)
    alias = {**ids, "device_type": row["dev_type"], "name": alias_name}
    return Suggestion(
        alias_name=alias_name,
        device_spec=device_spec_line(row),
        alias=f"alias = {json.dumps(alias)}",
        flavor=f"pci_passthrough:alias={alias_name}:1",
        caution=caution,
        companion_specs=[device_spec_line(rows[each]) for each in companions_of(row["address"], rows)],
    )


def device_spec_line(row: Mapping[str, Any]) -> str:
    return f"device_spec = {json.dumps({key: row[key] for key in ('vendor_id', 'product_id', 'address')})}"


def _alias_name(row: Mapping[str, Any], name: str) -> str:
    """Derive an alias name from the product name in brackets, as in ``TU104GL [Tesla T4]``."""
    bracketed = re.search(r"\[([^\]]+)\]\s*$", name)
    words = re.sub(r"[^a-z0-9]+", "-", bracketed[1].lower()).strip("-") if bracketed else ""
    base = words or f"{row['vendor_id']}-{row['product_id']}"
    # An alias has only one device type, and the same card can appear with and without SR-IOV.
    return base + {DeviceType.VF: "-vf", DeviceType.PF: "-pf"}.get(row["dev_type"], "")


def _name(vendor_id: str, product_id: str, vendor: str | None, product: str | None) -> str:
    known = PRODUCTS.get((vendor_id, product_id))
    product = product or (known[0] if known else None) or f"device {product_id}"
    return f"{vendor or VENDORS.get(vendor_id) or f'vendor {vendor_id}'} {product}"
