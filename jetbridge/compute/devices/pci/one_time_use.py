"""Tracks the Placement reservation of a one-time-use device, with a mark in its ``extra_info``. Pure.

USED: a server has claimed the device. RESERVED: Placement has reserved it. CLEANED: the reservation can be lifted.
"""

from __future__ import annotations

from jetbridge.pci.device import Condition, PciDevice
from jetbridge.pci.used import CLEANED, MARK, RESERVED, USED, marked


def after_claim(device: PciDevice) -> PciDevice:
    return marked(device, USED) if device.one_time_use else device


def after_report(device: PciDevice, reserved: int, *, one_time_use: bool, cleaner: bool) -> PciDevice:
    """Apply the provider's ``reserved`` count.

    ``one_time_use`` comes from device_spec, which may be newer than the row.
    """
    mark = device.extra_info.get(MARK)
    if reserved > 0 and (mark == USED or (one_time_use and device.owned and mark != RESERVED)):
        return marked(device, RESERVED)
    cleaned_by_operator = mark == RESERVED and not device.owned and not cleaner
    return marked(device, None) if reserved == 0 and (cleaned_by_operator or mark == CLEANED) else device


def after_renumbering(device: PciDevice) -> PciDevice:
    """Reset the mark to USED.

    The provider of the new address is not reserved yet. With the mark RESERVED, that would mean that an operator cleaned it.
    """
    return marked(device, USED) if device.extra_info.get(MARK) == RESERVED else device


def after_cleaning(device: PciDevice) -> PciDevice:
    """Make the next report lift the reservation."""
    return marked(device, CLEANED) if MARK in device.extra_info else device


def needs_cleaning(device: PciDevice) -> bool:
    """Return whether a free device must be cleaned before its next use."""
    return device.condition is Condition.CLEANING or device.extra_info.get(MARK) in (USED, RESERVED)
