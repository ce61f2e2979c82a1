"""The state changes of devices that must be cleaned between servers. Pure.

The mark in ``extra_info`` is ``used`` after the claim, ``reserved`` once Placement has reserved the device, and
``cleaned`` until Placement has lifted that reservation.
"""

from __future__ import annotations

from dataclasses import replace

from jetbridge.pci.device import GONE, Condition, PciDevice
from jetbridge.placement.pci_tree import CLEANED, MARK, RESERVED, USED

LAST_SERVER = "last_server"
"""In ``extra_info`` of a device that waits for its cleaning: who had it."""


def after_claim(device: PciDevice) -> PciDevice:
    return _marked(device, USED) if device.one_time_use else device


def after_release(device: PciDevice, *, cleaner: bool, in_placement: bool, server: str | None = None) -> PciDevice:
    """Return the device that ``server`` released, in condition ``cleaning`` if it needs that.

    Without a cleaner, a device that Placement has reserved needs no condition: the operator lowers the reservation.
    """
    if device.owned or device.status in GONE or device.condition is not Condition.OK:
        return device
    kept_by_placement = in_placement and device.extra_info.get(MARK) == RESERVED
    if cleaner or (device.one_time_use and MARK in device.extra_info and not kept_by_placement):
        had = {} if server is None else {LAST_SERVER: server}
        return replace(device, condition=Condition.CLEANING, extra_info={**device.extra_info, **had})
    return device


def after_report(
    device: PciDevice, reserved: int, *, one_time_use: bool, cleaner: bool, in_placement: bool
) -> PciDevice:
    """Apply the provider's ``reserved`` count. ``one_time_use`` comes from device_spec, which may be newer than the row."""
    mark = device.extra_info.get(MARK)
    if reserved > 0 and (mark == USED or (one_time_use and device.owned and mark != RESERVED)):
        waits = not device.owned and device.condition is Condition.CLEANING and in_placement and not cleaner
        return replace(_marked(device, RESERVED), condition=Condition.OK if waits else device.condition)
    if mark == RESERVED and reserved == 0 and not device.owned and not cleaner:  # an operator says that it is clean
        return cleaned(device, reported=True)
    return _marked(device, None) if mark == CLEANED and reserved == 0 else device


def after_renumbering(device: PciDevice) -> PciDevice:
    """The provider of the new address is not reserved yet. That must not count as an operator's cleaning."""
    if device.extra_info.get(MARK) != RESERVED:
        return device
    return replace(_marked(device, USED), condition=device.condition if device.owned else Condition.CLEANING)


def returned(device: PciDevice, before: PciDevice, *, cleaner: bool) -> PciDevice:
    """Carry a pending cleaning over from ``before``, the row of a device that was absent for a while."""
    if (device.vendor_id, device.product_id, device.serial) != (before.vendor_id, before.product_id, before.serial):
        return device  # another card in its place
    if device.one_time_use and before.extra_info.get(MARK) in (USED, RESERVED):
        return replace(_marked(device, USED), condition=Condition.CLEANING)
    waited = before.condition is Condition.CLEANING and MARK not in before.extra_info
    if waited or (cleaner and before.condition is Condition.LOST):  # lost is what a server had
        return replace(device, condition=Condition.CLEANING)
    return device


def cleaned(device: PciDevice, *, reported: bool = False) -> PciDevice:
    """Mark the device clean. With ``reported``, Placement has lifted its reservation already."""
    has_mark = MARK in device.extra_info and not reported
    condition = Condition.OK if device.condition is Condition.CLEANING else device.condition
    marked = _marked(device, CLEANED if has_mark else None)
    extra = {name: value for name, value in marked.extra_info.items() if name != LAST_SERVER}
    return replace(marked, condition=condition, extra_info=extra)


def waits(device: PciDevice) -> bool:
    """Return whether a free device must be cleaned before its next use."""
    return device.condition is Condition.CLEANING or device.extra_info.get(MARK) in (USED, RESERVED)


def _marked(device: PciDevice, mark: str | None) -> PciDevice:
    extra = {name: value for name, value in device.extra_info.items() if name != MARK}
    return replace(device, extra_info=extra if mark is None else {**extra, MARK: mark})
