"""Finds the firmware that an image needs."""

from __future__ import annotations

from pathlib import Path

from jetbridge.formats.boot_loaders import boot_loaders
from jetbridge.model.firmware import EfiLoader, Firmware


def firmware_of(path: Path, disk_format: str) -> Firmware | None:
    """Return "uefi" if the image boots only with UEFI, "bios" if BIOS can boot it, and None if that is not known."""
    found = boot_loaders((path, disk_format))
    if found.bios:
        return "bios"
    return None if found.efi in (EfiLoader.NO_PARTITION, EfiLoader.UNREADABLE) else "uefi"
