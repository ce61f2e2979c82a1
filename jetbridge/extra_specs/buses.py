"""The buses of a guest's CD drives and data volumes."""

from __future__ import annotations

from jetbridge.extra_specs.settings import GuestSettings


def cd_bus(settings: GuestSettings, arch: str = "x86_64", *, installer: bool = False) -> str:
    """Cloud kernels have no SATA driver. Installers, Windows and images that avoid virtio may have no other."""
    onboard = "scsi" if arch != "x86_64" else "ide" if settings.i440fx else "sata"
    lacks_virtio = installer or settings.windows or settings.text("hw_disk_bus") in ("sata", "ide")
    return settings.text("hw_cdrom_bus", onboard if lacks_virtio else "scsi")


def volume_bus(settings: GuestSettings) -> str:
    return settings.text("hw_volume_bus", "scsi")
