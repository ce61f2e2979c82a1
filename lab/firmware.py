"""The guest firmware of Debian's releases, downloaded from the apt mirror and unpacked under ``.lab``."""

from __future__ import annotations

from dataclasses import dataclass
from functools import partial
from pathlib import Path

from lab.cache import built
from lab.debian import CODENAMES, unpack


@dataclass(frozen=True)
class GuestFirmware:
    seabios: Path
    ovmf_code: Path
    ovmf_variables: Path


def guest_firmware(debian: int) -> GuestFirmware:
    """Return SeaBIOS and OVMF of a Debian release, whichever release this machine runs."""
    codename = CODENAMES[debian]
    share = built(f"firmware-{debian}", codename, partial(unpack, codename, ["seabios", "ovmf"])) / "usr/share"
    return GuestFirmware(
        share / "seabios/bios-256k.bin", share / "OVMF/OVMF_CODE_4M.fd", share / "OVMF/OVMF_VARS_4M.fd"
    )
