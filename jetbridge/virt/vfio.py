"""Interprets VFIO errors of a failed start (https://docs.kernel.org/driver-api/vfio.html)."""

from __future__ import annotations

import re
from collections.abc import Iterable

from jetbridge.pci.iommu import blocking_members as blocking_members
from jetbridge.pci.iommu import blocks_group as blocks_group
from jetbridge.virt.connection import HostFiles

VFIO_DRIVERS = frozenset({"vfio-pci", "nvgrace_gpu_vfio_pci", "mlx5_vfio_pci", "ice_vfio_pci"})

# What QEMU and libvirt say when VFIO doesn't give them a device of a group.
_HELD = re.compile(
    r"getting device from group|group \d+ is not viable|/dev/vfio/\d+'?: Device or resource busy", re.IGNORECASE
)


def still_held(refusal: str) -> bool:
    """Whether a failed start says that an IOMMU group wasn't given: it may be given a moment later, when whoever had it has let go."""
    return _HELD.search(refusal) is not None


def physical_functions_with_vfs(addresses: Iterable[str], files: HostFiles) -> list[str]:
    """Sentences about those of the functions that have VFs. vfio-pci refuses them, and some drivers (``nvme``) leave their VFs when
    they let go of their function. libvirt doesn't see the refusal: it misses the group's file in /dev/vfio later."""
    folder = "/sys/bus/pci/devices"
    counts = {address: (files.read_text(f"{folder}/{address}/sriov_numvfs") or "0").strip() for address in addresses}
    return [
        f"{address} has {count} VFs, and vfio-pci takes a physical function only without any: when no guest needs them,"
        f" `echo 0 >{folder}/{address}/sriov_numvfs` on the host"
        for address, count in counts.items()
        if count != "0"
    ]
