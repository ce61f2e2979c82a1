"""The interfaces to a host's guest folders and disks."""

from dataclasses import dataclass
from pathlib import Path

EPHEMERAL_DISK = "ephemeral.qcow2"
NVRAM, TPM_SAVED = "nvram.fd", "tpm.saved"


@dataclass(frozen=True)
class GuestFiles:
    """Host paths of the guest's files. ``iso`` is an installation or live image."""

    console_log: Path | None = None
    root_disk: Path | None = None
    root_format: str = "qcow2"
    config_drive: Path | None = None
    kernel: Path | None = None
    ramdisk: Path | None = None
    ephemeral_disk: Path | None = None
    swap_disk: Path | None = None
    iso: Path | None = None
    nvram: Path | None = None
