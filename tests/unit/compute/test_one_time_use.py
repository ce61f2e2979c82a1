"""The mark that tracks a one-time-use device's reservation in Placement."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from jetbridge.compute.devices.pci.one_time_use import after_claim, after_cleaning, after_report
from jetbridge.pci.device import Condition, PciDevice, Status
from tests.unit.pci.build import device

FREE = device("0000:17:00.0", one_time_use=True)
OWNED = replace(FREE, status=Status.ALLOCATED, instance_uuid="a")


def marked(device: PciDevice, mark: str | None, condition: Condition = Condition.OK) -> PciDevice:
    return replace(device, extra_info={} if mark is None else {"one_time_use": mark}, condition=condition)


def test_a_claim_marks_only_one_time_use_devices_as_used() -> None:
    assert after_claim(OWNED) == marked(OWNED, "used")
    plain = replace(OWNED, one_time_use=False)
    assert after_claim(plain) == plain


CLEANING = Condition.CLEANING


@pytest.mark.parametrize(
    ("before", "reserved", "more", "after"),
    [
        # The mark becomes "reserved" once Placement has the reservation.
        (marked(OWNED, "used"), 1, {}, marked(OWNED, "reserved")),
        (marked(OWNED, "used"), 0, {}, marked(OWNED, "used")),
        (marked(FREE, "used", CLEANING), 1, {}, marked(FREE, "reserved", CLEANING)),
        # device_spec gained one_time_use while the device was in use, so its row does not have the flag yet.
        (replace(OWNED, one_time_use=False), 1, {}, replace(marked(OWNED, "reserved"), one_time_use=False)),
        (replace(OWNED, one_time_use=False), 1, {"one_time_use": False}, replace(OWNED, one_time_use=False)),
        # An operator lowered the reservation.
        (marked(FREE, "reserved", CLEANING), 0, {}, marked(FREE, None, CLEANING)),
        (marked(FREE, "reserved"), 0, {}, marked(FREE, None)),
        (marked(FREE, "reserved", CLEANING), 0, {"cleaner": True}, marked(FREE, "reserved", CLEANING)),
        (marked(OWNED, "reserved"), 0, {}, marked(OWNED, "reserved")),
        # A cleaned device loses its mark once Placement has lifted the reservation.
        (marked(FREE, "cleaned"), 0, {}, marked(FREE, None)),
        (marked(FREE, "cleaned"), 1, {}, marked(FREE, "cleaned")),
        # An operator reserved an unused device.
        (FREE, 1, {}, FREE),
    ],
)
def test_a_report_updates_the_mark_from_the_reserved_count(
    before: PciDevice, reserved: int, more: dict[str, Any], after: PciDevice
) -> None:
    facts = {"one_time_use": True, "cleaner": False, **more}
    assert after_report(before, reserved, **facts) == after


def test_cleaning_makes_the_next_report_lift_the_reservation() -> None:
    assert after_cleaning(marked(FREE, "reserved")) == marked(FREE, "cleaned")
    assert after_cleaning(FREE) == FREE
