"""The self-test's decisions: which device to try, what the guest runs and answers, and what a report may contain."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from jetbridge.pci.alias import built_in_alias

Device = Mapping[str, Any]
"""A device as the API lists it."""

GUEST_SCRIPT = """\
#!/bin/sh
report() {
    echo
    for device in /sys/bus/pci/devices/*; do
        driver=$(readlink "$device/driver")
        echo "self-test: device $(cat "$device/vendor") $(cat "$device/device") driver=${driver##*/};"
    done
    echo "self-test: done on $(uname -r);"
}
report >/dev/ttyS0 || report >/dev/console
"""

PUBLIC_CHECKS = ("System", "IOMMU", "VFIO", "KVM", "Hypervisor", "Guest firmware", "Programs", "Confinement")
"""The results of `doctor` that hold no name, path or address of the installation."""

_SEEN = re.compile(r"self-test: device 0x([0-9a-f]{4}) 0x([0-9a-f]{4}) driver=([\w-]{0,40});")
_DONE = re.compile(r"self-test: done on ([\w.+~-]{1,80});")
_HOLDERS = re.compile(r" Server .+ such resources.*", re.DOTALL)
_PRIVATE = re.compile(
    r"\w+://\S+|\b\d{1,3}(\.\d{1,3}){3}\b|\b([0-9a-f]{2}:){5}[0-9a-f]{2}\b|\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b"
)


@dataclass(frozen=True)
class GuestReport:
    """``devices`` pairs each function's vendor and product ID with the guest's driver for it, which may be empty."""

    kernel: str
    devices: Sequence[tuple[str, str]]

    def lacks(self, given: Iterable[Device]) -> list[str]:
        """Return the IDs of the given devices that the guest does not see."""
        return sorted(Counter(map(ids_of, given)) - Counter(ids for ids, _ in self.devices))


def ids_of(device: Device) -> str:
    return f"{device['vendor_id']}:{device['product_id']}"


def free_device(devices: Iterable[Device]) -> Device | None:
    """Choose a device that a test costs nothing: not one for a single use, for a port, or that follows another."""
    for device in devices:
        is_free = (device["status"], device["condition"], device["used"]) == ("available", "ok", False)
        if is_free and not (device["one_time_use"] or device["companion_of"] or "physical_network" in device["tags"]):
            return device
    return None


def alias_of(device: Device) -> str:
    return built_in_alias(device["vendor_id"], device["product_id"], device["dev_type"]).name


def read_report(console_log: str) -> GuestReport | None:
    """Return None until the script has ended."""
    if not (done := _DONE.search(console_log)):
        return None
    seen = _SEEN.findall(console_log[: done.start()])
    return GuestReport(done[1], [(f"{vendor}:{product}", driver) for vendor, product, driver in seen])


def public_text(message: str, host_names: Iterable[str]) -> str:
    """Remove host names, URLs, network addresses, UUIDs and the advice that names other servers from an error message."""
    message = _HOLDERS.sub(" Other servers hold such resources.", message)
    for name in sorted(host_names, key=len, reverse=True):
        message = re.sub(rf"(?<![\w-]){re.escape(name)}(?![\w-])", "HOST", message)
    return _PRIVATE.sub("...", message)
