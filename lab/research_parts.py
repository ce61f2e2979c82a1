"""The real packages that the shipped script of `image prepare` installs, for guests that have no route out."""

from __future__ import annotations

import platform
import shutil
import sys
import time
from pathlib import Path

from lab.cache import LAB, PROJECT, built, fingerprint, run
from lab.cloud_image import BOOTSTRAP, debian_root
from lab.debian import download_for
from lab.driver_parts import guest_root
from scripts.client_wheels import resolve

_TOOLS = ("git", "tmux", "rsync", "docker.io", "apparmor", "ca-certificates", "xz-utils")
_SPLIT_OFF_IN_13 = ("docker-cli", "docker-buildx")
_WHEELS = ("jupyterlab", "numpy", "ninja", "torch", "cuda-toolkit[nvcc,cccl,cudart]")
_SCRIPT = PROJECT / "jetbridge/virt/in_guest/research.sh"
_RUN_SCRIPT = """cd "$1"; mount --bind "$2" mnt; mount -t proc proc proc
echo 'deb [trusted=yes] file:/mnt ./' >etc/apt/sources.list
printf '#!/bin/sh\\nexit 101\\n' >usr/sbin/policy-rc.d; chmod +x usr/sbin/policy-rc.d
chroot . env -i PATH=/usr/sbin:/usr/bin DEBIAN_FRONTEND=noninteractive JETBRIDGE_CARD=8086:56c0 sh /mnt/research.sh
rm usr/sbin/policy-rc.d
"""


def debian_13_packages() -> Path:
    """Return a folder with what the recipes and the script need from Debian, beyond the driver's root."""
    names = (*_TOOLS, *_SPLIT_OFF_IN_13, "g++", "python3-dev", "python3-venv")
    return built("research-debs", " ".join(names), lambda folder: download_for(guest_root(13), "trixie", names, folder))


def debian_13_wheels() -> Path:
    """Return a folder with 6 GB of wheels: this month's PyTorch, and the newest one for CUDA 13.0, which driver 580 has."""
    pip = ["env", "PIP_CONSTRAINT=/dev/null", sys.executable, "-m", "pip"]  # a guest lacks this machine's constraints
    target = ["--only-binary=:all:", "--python-version=3.13"]

    def build(folder: Path) -> None:
        for limit in ([], ["cuda-toolkit<13.1"]):
            pins = resolve("\n".join([*_WHEELS, *limit]), "x86_64-manylinux_2_36", "3.13")
            run([*pip, "download", "--no-cache-dir", "--no-deps", *target, f"--dest={folder}", *pins])

    return built("research-wheels", fingerprint([Path(__file__)], time.strftime("%Y-%m")), build)


def image_with_docker() -> Path:
    """Return a cloud image in which the shipped script has run, for a card that gets no PyTorch.

    The script runs in a chroot, because an emulated guest would need ten CPU-minutes for it.
    """
    pack = LAB / "linux/pack"

    def build(folder: Path) -> None:
        root, packages = folder / "source", folder / "packages"
        run(["cp", "-a", debian_root(), root])
        codename = platform.freedesktop_os_release()["VERSION_CODENAME"]
        download_for(root, codename, _TOOLS if codename == "bookworm" else _TOOLS + _SPLIT_OFF_IN_13, packages)
        (packages / "Packages").write_bytes(run(["dpkg-scanpackages", "."], cwd=packages))
        shutil.copy(_SCRIPT, packages)
        run(["unshare", "--mount", "--net", "--pid", "--fork", "sh", "-ec", _RUN_SCRIPT, "-", root, packages])
        run([pack, root, "cloud", "bios"], cwd=folder)
        shutil.rmtree(root)
        shutil.rmtree(packages)

    return built("debian-docker", fingerprint([Path(__file__), _SCRIPT, BOOTSTRAP, pack]), build) / "debian.qcow2"
