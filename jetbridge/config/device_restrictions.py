"""Finds the unknown options that are meant to restrict a host's devices.

The service starts, since guests may already have those devices, but it offers no further device of that kind.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from jetbridge.config import options
from jetbridge.config.ini import Entry
from jetbridge.findings import ERROR, Finding
from jetbridge.pci.keys import is_exclusion

DEVICES_WITHHELD = "config.devices-withheld"
LABEL = re.compile(r"\[(pci|accelerator|devices|(mdev|vgpu)_[^\]\s]{1,64})\]\S{1,64}")
"""The label of an option in a section that offers devices."""

_VGPU_LIMITS = ("device_addresses", "max_instances")
_ADDRESSES = ("address", "addresses", "devices")


def ignored_device_restrictions(unknown: Sequence[Entry]) -> Iterator[tuple[Entry, Finding]]:
    for entry in unknown:
        if entry.value.strip() and LABEL.fullmatch(entry.label) and (fix := _fix(entry)):
            cause = f"{entry.label} is not known and restricts nothing, so no further device of this kind is offered"
            yield entry, Finding(DEVICES_WITHHELD, ERROR, entry.location, cause, fix)


def _fix(entry: Entry) -> str | None:
    """Return the fix if the option is a restriction."""
    name = entry.name.lower()
    if entry.section in ("pci", "accelerator"):
        if name == "group_spec":  # Nova's plan: these devices go only to a guest that takes their whole group
            return "remove it. [pci]nvlink_group keeps linked GPUs together"
        return "remove it, and leave those devices out of device_spec by address" if is_exclusion(name) else None
    if is_exclusion(name):
        return "remove it, and list the cards for vGPUs in [mdev_TYPE]device_addresses"
    meant = "device_addresses" if name in _ADDRESSES else options.nearest(name, _VGPU_LIMITS, 0.8)
    section = "mdev_TYPE" if entry.section == "devices" else entry.section
    return meant and f"write [{section}]{meant}"
