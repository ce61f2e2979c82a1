"""Decides which PCI functions get the ROM file of their ``device_spec`` line. Pure."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from jetbridge.pci.device_spec import DeviceSpec, Report
from jetbridge.pci.iommu import slot_of

ROM_FIX = "put it in /usr/share/vgabios, which AppArmor lets guests read, with `install -D -m 644`, and name that path"
"""libvirt does not add a card's ROM file to the guest's profile."""


def rom_files(specs: Sequence[DeviceSpec], reports: Mapping[str, Report]) -> dict[str, str]:
    """Return the files by address. If a line selects a whole graphics card, its audio and USB functions get none."""
    displays = {address for address, report in reports.items() if str(report.get("class", "")).startswith("0x03")}
    lines = {address: next((each for each in specs if each.gives(report)), None) for address, report in reports.items()}
    return {
        address: line.rom_file
        for address, line in lines.items()
        if line and line.rom_file
        if address in displays
        or not any(slot_of(each) == slot_of(address) and lines[each] is line for each in displays)
    }
