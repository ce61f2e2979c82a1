"""Reads the limits of VFIO and the IOMMU (https://docs.kernel.org/driver-api/vfio.html, sysfs-class-iommu-intel-iommu)."""

from __future__ import annotations

import re
from collections.abc import Iterable

from jetbridge.virt.connection import HostFiles

_IOMMU = "/sys/class/iommu"

# The errors of QEMU and libvirt when VFIO refuses a device or its group.
_GROUP_BUSY = re.compile(
    r"getting device from group|group \d+ is not viable|/dev/vfio/\d+'?: Device or resource busy", re.IGNORECASE
)


def is_group_busy(refusal: str) -> bool:
    """Return whether a start failed on an unavailable IOMMU group. A retry may succeed once its last user releases it."""
    return _GROUP_BUSY.search(refusal) is not None


def physical_functions_with_vfs(addresses: Iterable[str], files: HostFiles) -> list[str]:
    """Return advice for each of the functions that has VFs.

    vfio-pci refuses such a PF, and some drivers (``nvme``) keep the VFs when they are unbound. libvirt reports this
    only as a missing file in /dev/vfio.
    """
    folder = "/sys/bus/pci/devices"
    counts = {address: (files.read_text(f"{folder}/{address}/sriov_numvfs") or "0").strip() for address in addresses}
    return [
        f"{address} has {count} VFs, and vfio-pci refuses a physical function that has VFs: when no guest needs them,"
        f" run `echo 0 >{folder}/{address}/sriov_numvfs` on the host"
        for address, count in counts.items()
        if count != "0"
    ]


def iommu_address_bits(files: HostFiles) -> int | None:
    """Return the width of the narrowest Intel IOMMU, or None without one. AMD's are never narrower than the CPU."""
    registers = ((files.read_text(f"{_IOMMU}/{unit}/intel-iommu/cap") or "").strip() for unit in files.list_dir(_IOMMU))
    # Bits 21 to 16 of the capability register hold the maximum guest address width, less one.
    widths = [(int(text, 16) >> 16 & 0x3F) + 1 for text in registers if re.fullmatch(r"[0-9a-f]{6,16}", text)]
    return min(widths, default=None)
