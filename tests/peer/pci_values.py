"""Builds our devices and requests from the questions that Nova is asked."""

from typing import Any

from jetbridge.pci.device import DeviceType, PciDevice, Status
from jetbridge.pci.device_spec import first_match, parse_device_specs
from jetbridge.pci.request import PciRequest, requests_from_json
from tests.unit.pci.build import Facts


def devices_of(rows: list[dict[str, Any]], lines: list[str]) -> list[PciDevice]:
    """Build devices as the inventory does, skipping those that match no device_spec."""
    specs, found = parse_device_specs(lines, Facts()), []
    for row in rows:
        spec = first_match(specs, row)
        if spec is not None:
            kind = DeviceType(row["dev_type"])
            facts = {key: row[key] for key in ("address", "vendor_id", "product_id", "numa_node", "parent_addr")}
            status = Status.AVAILABLE if row.get("free", True) else Status.ALLOCATED
            found.append(PciDevice(1, **facts, dev_type=kind, status=status, pool_tags=spec.pool_tags(kind)))
    return found


def requests_of(wanted: list[dict[str, Any]]) -> tuple[PciRequest, ...]:
    return requests_from_json({"requests": wanted})
