"""Find the processes that have a PCI function's device files open, from /proc."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from jetbridge.pci.iommu import Report
from jetbridge.virt.children import PCI_DEVICES
from jetbridge.virt.connection import HostFiles


class OpenDevice(NamedTuple):
    address: str
    path: str
    pid: str
    command: str


def open_devices(reports: Iterable[Report], files: HostFiles) -> tuple[list[OpenDevice], int]:
    """Return the open device files, and the number of processes that this user cannot inspect."""
    addresses = {path: report["address"] for report in reports for path in _device_files(report, files)}
    found, hidden = [], 0
    for pid in filter(str.isdecimal, files.list_dir("/proc") if addresses else ()):
        paths = {path for fd in files.list_dir(f"/proc/{pid}/fd") if (path := files.read_link(f"/proc/{pid}/fd/{fd}"))}
        if not paths and files.read_text(f"/proc/{pid}/cmdline"):  # a kernel thread has neither
            hidden += 1
        for path in sorted(paths & addresses.keys()):
            found.append(OpenDevice(addresses[path], path, pid, (files.read_text(f"/proc/{pid}/comm") or "").strip()))
    return found, hidden


def _device_files(report: Report, files: HostFiles) -> Iterator[str]:
    address = report["address"]
    if report["iommu_group"]:
        yield f"/dev/vfio/{report['iommu_group']}"
    for kind, folder in (("vfio-dev", "/dev/vfio/devices"), ("drm", "/dev/dri"), ("accel", "/dev/accel")):
        yield from (f"{folder}/{name}" for name in files.list_dir(f"{PCI_DEVICES}/{address}/{kind}"))
    information = files.read_text(f"/proc/driver/nvidia/gpus/{address}/information") or ""
    if minor := re.search(r"^Device Minor:\s*(\d+)", information, re.MULTILINE):
        yield f"/dev/nvidia{minor[1]}"
