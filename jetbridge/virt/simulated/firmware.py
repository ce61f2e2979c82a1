"""Creates and removes a simulated guest's UEFI variables and TPM state where libvirt does."""

from __future__ import annotations

import os
import shutil
from pathlib import Path
from uuid import uuid4

from jetbridge.virt.firmware import Firmware
from jetbridge.virt.guest.definition import has_tpm, nvram_of
from jetbridge.virt.simulated.state import write


def create_state(firmware: Firmware, uuid: str, xml: str) -> None:
    """Write the missing files with unique content, as a guest's first start does."""
    files = [firmware.libvirt.swtpm / uuid / "tpm2/tpm2-00.permall"] if has_tpm(xml) else []
    if (nvram := nvram_of(xml)) and nvram.is_relative_to(firmware.folders.root.parent):
        files.append(Path(nvram))
    for file in files:
        if not file.exists():
            write(file, os.O_TRUNC, uuid4().hex)


def remove_state(firmware: Firmware, uuid: str, xml: str, *, nvram: bool) -> None:
    if has_tpm(xml):
        shutil.rmtree(firmware.libvirt.swtpm / uuid, ignore_errors=True)
    if nvram and (file := nvram_of(xml)) and file.is_relative_to(firmware.folders.root.parent):
        Path(file).unlink(missing_ok=True)
