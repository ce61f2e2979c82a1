"""Recognising VFIO errors that mean an IOMMU group is still in use."""

from __future__ import annotations

import pytest

from jetbridge.virt.vfio import is_group_busy

QEMU = "internal error: qemu unexpectedly closed the monitor: qemu-system-x86_64: -device vfio-pci: vfio 0000:01:00.0: "


@pytest.mark.parametrize(
    ("refusal", "held"),
    [
        (QEMU + "error getting device from group 12: Device or resource busy", True),
        (QEMU + "group 7 is not viable\nPlease ensure all devices within the iommu_group are bound", True),
        (QEMU + "failed to open /dev/vfio/7: Device or resource busy", True),
        ("Unable to open '/dev/vfio/7': Device or resource busy", True),
        (QEMU + "failed to setup container for group 7: Failed to set iommu for container", False),
        ("Path '/dev/vfio/13' is not accessible: No such file or directory", False),
        ("Unable to open '/dev/net/tun': Device or resource busy", False),
        ("internal error: unable to move process to cgroup: group is gone", False),
    ],
)
def test_still_held_recognises_busy_group_errors(refusal: str, held: bool) -> None:
    assert is_group_busy(refusal) is held
