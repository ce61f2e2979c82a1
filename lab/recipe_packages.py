"""Packages for the recipes of a guest that has no route out, and a cloud image that has them in a folder.

JupyterLab and Python's venv are real. Debian's driver packages and compiler are stand-ins, because an emulated guest
would take hours to build the module, and has no card for it.
"""

from __future__ import annotations

import shutil
import sys
from pathlib import Path

from lab.cache import LAB, built, fingerprint, run
from lab.cloud_image import BOOTSTRAP, debian_root
from lab.stand_in_driver import LIBCUDA, libraries, module, package, write

FOLDER = "/srv/packages"
_CARD = "/run/stand-in/0000:05:00.0"

NVIDIA_CARD = f"""#cloud-boothook
#!/bin/sh
[ ! -e {_CARD} ] || exit 0
mkdir -p {_CARD}/power; cd {_CARD}
echo 0x10de >vendor; echo 0x20b0 >device; echo 0x030200 >class; echo active >power/runtime_status
head -c 64 /dev/zero >config; for bar in 0 1 2 3 4 5; do echo 0xc0000000 0xc0ffffff 0x40200; done >resource
mount --bind /run/stand-in /sys/bus/pci/devices
"""
"""User data that replaces the guest's list of PCI devices with an A100 without a driver."""

_VERSION = "550.163.01"


def package_folder() -> Path:
    """Return a folder that is both a flat apt repository and a source of wheels, for the lab's cloud images."""

    def build(folder: Path) -> None:
        root = debian_root()
        (kernel,) = (root / "lib/modules").glob("*-cloud-*")
        package(folder, "nvidia-kernel-dkms", _VERSION, module(_VERSION, kernel.name))
        package(folder, "libcuda1", _VERSION, libraries(_VERSION))
        for name in ("nvidia-smi", "linux-headers-cloud-amd64", f"linux-headers-{kernel.name}", "g++", "python3-dev"):
            package(folder, name, _VERSION)
        _download_debs(folder, root, "python3-venv")
        (folder / "Packages").write_bytes(run(["dpkg-scanpackages", "."], cwd=folder))
        # pip chooses dependencies for the Python that runs it. The root has this machine's Debian release.
        wheels = ["--only-binary=:all:", f"--dest={folder}", "jupyterlab", "pip"]
        run([sys.executable, "-m", "pip", "--python=/usr/bin/python3", "download", *wheels])

    return built("recipe-packages", _inputs(), build)


def image_with_packages(*, has_jupyter: bool = False) -> Path:
    """Return a cloud image whose apt and pip use only the package folder. Its servers need 3 GB of disk.

    With ``has_jupyter``, it is like the snapshot of a server that has run that recipe, which then only starts it.
    """
    pack = LAB / "linux/pack"

    def build(folder: Path) -> None:
        root = folder / "source"
        run(["cp", "-al", debian_root(), root])  # hard links, so files are only added or replaced
        shutil.copytree(package_folder(), root / FOLDER[1:])
        (root / "etc/apt/sources.list").unlink()
        write(root / "etc/apt/sources.list", f"deb [trusted=yes] file:{FOLDER} ./\n")
        # Compiling every module would double the time.
        write(root / "etc/pip.conf", f"[install]\nno-index = true\nfind-links = {FOLDER}\ncompile = false\n")
        if has_jupyter:
            (wheel,) = package_folder().glob("pip-*.whl")
            environment, inside = "/opt/jetbridge-jupyter", ["chroot", root, "env", "-i", "PATH=/usr/bin"]
            run([*inside, "python3", "-m", "venv", "--without-pip", environment])
            pip = [f"{environment}/bin/python", f"{FOLDER}/{wheel.name}/pip"]
            run([*inside, *pip, "install", "--compile", "jupyterlab"])
        run([pack, root, "cloud", "bios"], cwd=folder)
        shutil.rmtree(root)

    return built("debian-jupyter" if has_jupyter else "debian-packages", _inputs(pack), build) / "debian.qcow2"


def _inputs(*files: Path) -> str:
    return fingerprint([Path(__file__), LAB / "stand_in_driver.py", LIBCUDA, BOOTSTRAP, *files])


def _download_debs(folder: Path, root: Path, package: str) -> None:
    """Download a package and the dependencies that the root lacks. The root has this machine's Debian release."""
    (folder / "partial").mkdir()
    options = [f"-oDir::State::Status={root}/var/lib/dpkg/status", f"-oDir::Cache::Archives={folder}"]
    options += ["-oDir::Cache::pkgcache=", "-oDir::Cache::srcpkgcache=", "-oDebug::NoLocking=true"]
    run(["apt-get", *options, "install", "--yes", "--download-only", "--no-install-recommends", package])
    shutil.rmtree(folder / "partial")
