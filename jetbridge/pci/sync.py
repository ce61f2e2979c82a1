"""Computes device changes from a complete host report. Changes to devices in use are deferred.

A failed or partial probe is never synchronised. Instead, ``mark_unknown`` flags the devices until a complete report
arrives.
"""

from __future__ import annotations

import enum
import json
import logging
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from jetbridge.errors import PciConfigInvalidSpec
from jetbridge.pci import device as device_states
from jetbridge.pci.address import PciAddress
from jetbridge.pci.device import Condition, PciDevice, Status
from jetbridge.pci.device_spec import DeviceSpec, first_match
from jetbridge.pci.report import checked_report, create_device, identity_mismatch, update_device

logger = logging.getLogger(__name__)

Report = Mapping[str, Any]


class WarningKind(enum.StrEnum):
    GONE = "gone"  # in use, and the host doesn't report it any more
    UNCOVERED = "uncovered"  # in use, and no device_spec line matches it any more
    REPLACED = "replaced"  # in use, and a different device is now at its address


@dataclass(frozen=True)
class SyncWarning:
    """A problem with a device in use that needs an operator. ``new`` is set if this pass found it first."""

    kind: WarningKind
    address: str
    server: str | None
    text: str
    new: bool


@dataclass(frozen=True)
class SyncResult:
    """The rows to write and the warnings to report.

    ``updated`` holds the existing devices that changed, including relatives and held devices. ``held`` holds every
    device in use that will be removed once it is free, changed or not. ``skipped`` holds the addresses in 32-bit PCI
    domains, which cannot be assigned.
    """

    created: tuple[PciDevice, ...] = ()
    updated: tuple[PciDevice, ...] = ()
    removed: tuple[PciDevice, ...] = ()
    held: tuple[PciDevice, ...] = ()
    warnings: tuple[SyncWarning, ...] = ()
    skipped: tuple[str, ...] = ()

    @property
    def changed(self) -> tuple[PciDevice, ...]:
        """All rows to write."""
        return self.created + self.updated + self.removed


def synchronise(
    existing: Iterable[PciDevice],
    reports: Iterable[Report],
    specs: Sequence[DeviceSpec],
    compute_node_id: int,
    new_uuid: Callable[[], str],
) -> SyncResult:
    """Compare a host's devices with a complete report of it.

    Free devices are updated at once. Devices in use store the report in ``stale_update``. A device
    that is gone, or that no line matches any more, is removed when free and held (condition lost) while in use.
    Raises ``PciDeviceWrongAddressFormat`` when the report holds text that is not a PCI address.
    """
    before = {device.address: device for device in existing if device.status not in device_states.GONE}
    reported, matched, skipped = _matched(reports, specs)
    after: dict[str, PciDevice] = {}
    warnings: list[SyncWarning] = []
    for address, device in before.items():
        if address in matched:
            after[address] = _apply_report(device, *matched[address])
            warning = _replaced_warning(device, matched[address][0])
        elif device.owned or device.instance_uuid is not None:
            after[address] = replace(device, condition=Condition.LOST)
            warning = _lost_warning(device, reported.get(address))
        else:
            after[address] = device_states.remove(before, address)[address]
            warning = None
        if warning:
            warnings.append(warning)
    for address in sorted(matched.keys() - before.keys()):
        after[address] = create_device(*matched[address], compute_node_id, new_uuid)
    after.update(device_states.corrected_statuses(after))
    return SyncResult(
        created=tuple(device for address, device in after.items() if address not in before),
        updated=tuple(
            device
            for address, device in after.items()
            if address in before and device != before[address] and device.status is not Status.REMOVED
        ),
        removed=tuple(device for device in after.values() if device.status is Status.REMOVED),
        held=tuple(device for device in after.values() if device.condition is Condition.LOST),
        warnings=tuple(warnings),
        skipped=skipped,
    )


def after_free(
    devices: Mapping[str, PciDevice], addresses: Iterable[str], specs: Sequence[DeviceSpec]
) -> dict[str, PciDevice]:
    """Apply the deferred changes of freed devices. Call this right after ``free``, in the same transaction.

    ``devices`` must include the freed devices and their relatives. Lost devices are removed, and deferred reports are
    applied. Return the changed devices by address, including relatives.
    """
    current = dict(devices)
    changed: dict[str, PciDevice] = {}
    for address in addresses:
        device = current[address]
        if device.owned or device.status in device_states.GONE:
            continue
        stale = device.stale_update
        if device.condition is Condition.LOST:
            changed.update(device_states.remove(current, address))
        elif stale is not None:
            spec = first_match(specs, stale)
            if spec is None:
                changed.update(device_states.remove(current, address))
            else:
                changed[address] = replace(update_device(device, stale, spec), stale_update=None)
        current.update(changed)
    corrected = device_states.corrected_statuses(current)
    return {**changed, **corrected}


def mark_unknown(devices: Iterable[PciDevice]) -> tuple[PciDevice, ...]:
    """Return the devices to withhold after a failed host probe, with condition UNKNOWN."""
    return tuple(replace(device, condition=Condition.UNKNOWN) for device in devices if device.condition is Condition.OK)


def _matched(
    reports: Iterable[Report], specs: Sequence[DeviceSpec]
) -> tuple[dict[str, Report], dict[str, tuple[Report, DeviceSpec]], tuple[str, ...]]:
    """Return all reports by address, the matched reports with their lines, and the unassignable addresses."""
    reported: dict[str, Report] = {}
    matched: dict[str, tuple[Report, DeviceSpec]] = {}
    skipped: list[str] = []
    for report in map(checked_report, reports):
        try:
            address = str(PciAddress.parse(report["address"]))
            spec = first_match(specs, report)
        except PciConfigInvalidSpec as error:
            logger.debug("Device %s can't be assigned: %s", report["address"], error)
            skipped.append(report["address"])
            continue
        reported[address] = report
        if spec is not None:
            matched[address] = report, spec
    return reported, matched, tuple(skipped)


def _apply_report(device: PciDevice, report: Report, spec: DeviceSpec) -> PciDevice:
    # Keep the conditions that a host report cannot confirm or clear.
    keeps_condition = device.condition in (Condition.CLEANING, Condition.HELD, Condition.ACCELERATOR)
    known = replace(device, condition=device.condition if keeps_condition else Condition.OK)
    if not device.owned:
        return replace(update_device(known, report, spec), stale_update=None)
    completed = _with_host_driver_values(device, report)
    would_be = update_device(known, completed, spec)
    return replace(known, stale_update=None if would_be == known else completed)


def _with_host_driver_values(device: PciDevice, report: Report) -> Report:
    """Fill in the report of a device in use with the values recorded under its host driver.

    Under VFIO, the network interface and the data read through it disappear. That is not a change of the device.
    """
    completed = {name: value for name, value in report.items() if name != "driver"}
    for name in ("driver", "mac_address", "parent_ifname"):
        if name in device.extra_info and completed.get(name) is None:
            completed[name] = device.extra_info[name]
    recorded = json.loads(device.extra_info.get("capabilities", "{}"))
    if recorded:
        completed["capabilities"] = {**recorded, **(report.get("capabilities") or {})}
    return completed


def _replaced_warning(device: PciDevice, report: Report) -> SyncWarning | None:
    found = identity_mismatch(device, report) if device.owned else None
    if found is None:
        return None
    return SyncWarning(
        kind=WarningKind.REPLACED,
        address=device.address,
        server=device.instance_uuid,
        text=f"server {device.instance_uuid} owns {device.identity}, but the host now has {found}: the record stays "
        "until the server gives it back; stop the server before it uses the wrong device",
        new=device.stale_update is None or identity_mismatch(device, device.stale_update) != found,
    )


def _lost_warning(device: PciDevice, report: Report | None) -> SyncWarning:
    found = None if report is None else identity_mismatch(device, report)
    if found is not None:
        kind, why = WarningKind.REPLACED, f"the host now has {found} in its place: put it back"
    elif report is not None:
        kind, why = WarningKind.UNCOVERED, "no [pci]device_spec line matches it any more: restore the line"
    else:
        kind, why = WarningKind.GONE, "the host doesn't report it any more: reinstall the card"
    return SyncWarning(
        kind=kind,
        address=device.address,
        server=device.instance_uuid,
        text=f"device {device.identity} is {device.status}{' by' if device.owned else ', but its row names'} server "
        f"{device.instance_uuid}, and {why}, or move the server; the device is removed when the server gives it back",
        new=device.condition is not Condition.LOST,
    )
