"""Debian cloud images with cloud-init and sshd, built from the apt mirror and cached under ``.lab``."""

from __future__ import annotations

import shutil
from pathlib import Path
from typing import Literal

from lab.cache import LAB, built, fingerprint, run
from lab.debian import CODENAMES

USER = "debian"
"""The account that receives the server's SSH key."""
_ROOT_OFFSET = 17 << 20  # as in linux/pack
BOOTSTRAP = LAB / "linux/bootstrap"


def debian_root() -> Path:
    """Return the folder from which the images are packed."""

    def install(folder: Path) -> None:
        run(["unshare", "--mount", BOOTSTRAP, folder / "root"])

    return built("debian-root", fingerprint([BOOTSTRAP]), install) / "root"


def cloud_image(kernel: Literal["cloud", "generic"] = "cloud", firmware: Literal["bios", "uefi"] = "bios") -> Path:
    """Return a qcow2 image. A UEFI image has no BIOS boot code, and the cloud kernel has no SATA driver."""
    pack = LAB / "linux/pack"

    def build(folder: Path) -> None:
        run([pack, debian_root(), kernel, firmware], cwd=folder)

    return built(f"debian-{kernel}-{firmware}", fingerprint([BOOTSTRAP, pack]), build) / "debian.qcow2"


def debian_13_image() -> Path:
    """Return a qcow2 image of Debian 13, whichever release this machine runs."""
    pack = LAB / "linux/pack"

    def build(folder: Path) -> None:
        run(["unshare", "--mount", BOOTSTRAP, folder / "source", CODENAMES[13]])
        run([pack, folder / "source", "cloud", "bios"], cwd=folder)
        shutil.rmtree(folder / "source")

    return built("debian-13", fingerprint([BOOTSTRAP, pack]), build) / "debian.qcow2"


def snapshot_image(folder: Path, hostname: str) -> Path:
    """Return an image like the snapshot of a server from Debian's own cloud image, which manages /etc/hosts."""
    raw, image = folder / "snapshot.raw", folder / "snapshot.qcow2"
    files = {
        "/etc/cloud/cloud.cfg.d/01_debian_cloud.cfg": "manage_etc_hosts: true\n",
        "/etc/hosts": f"127.0.1.1 {hostname} {hostname}\n127.0.0.1 localhost\n",
    }
    run(["qemu-img", "convert", cloud_image(), raw])
    for path, text in files.items():
        (folder / "content").write_text(text)
        for request in (f"rm {path}", f"write {folder / 'content'} {path}"):
            run(["debugfs", "-w", "-R", request, f"{raw}?offset={_ROOT_OFFSET}"])
    run(["qemu-img", "convert", "-O", "qcow2", raw, image])
    raw.unlink()
    return image
