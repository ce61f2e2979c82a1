"""Debian cloud images with cloud-init and sshd, built from the apt mirror and cached under ``.lab``."""

from __future__ import annotations

from pathlib import Path
from typing import Literal

from lab.cache import LAB, built, fingerprint, run

USER = "debian"
"""The account that receives the server's SSH key."""


def cloud_image(kernel: Literal["cloud", "generic"] = "cloud", firmware: Literal["bios", "uefi"] = "bios") -> Path:
    """Return a qcow2 image. A UEFI image has no BIOS boot code, and the cloud kernel has no SATA driver."""
    bootstrap, pack = LAB / "linux/bootstrap", LAB / "linux/pack"

    def install(folder: Path) -> None:
        run(["unshare", "--mount", bootstrap, folder / "root"])

    def build(folder: Path) -> None:
        root = built("debian-root", fingerprint([bootstrap]), install) / "root"
        run([pack, root, kernel, firmware], cwd=folder)

    return built(f"debian-{kernel}-{firmware}", fingerprint([bootstrap, pack]), build) / "debian.qcow2"
