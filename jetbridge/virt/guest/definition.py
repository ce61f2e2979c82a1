"""Reads from a domain's XML where the guest keeps its state."""

from __future__ import annotations

from jetbridge.virt.guest import mapping
from jetbridge.virt.storage import HostPath


def folder_of(xml: str) -> HostPath | None:
    """Return the guest folder. The console log shows it best, because disks can be added by hand."""
    root = mapping.read(xml)
    files = (each.get("file") for path in ("serial/log", "disk/source") for each in root.findall(f"devices/{path}"))
    return next((HostPath(file).parent for file in files if file), None)


def nvram_of(xml: str) -> HostPath | None:
    path = (mapping.read(xml).findtext("os/nvram") or "").strip()
    return HostPath(path) if path else None


def has_tpm(xml: str) -> bool:
    return mapping.read(xml).find("devices/tpm/backend[@type='emulator']") is not None
