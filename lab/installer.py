"""Two CDs that install the small Linux under UEFI. The first boots, and copies the system from the second to the disk."""

from __future__ import annotations

import shutil
from dataclasses import dataclass
from pathlib import Path

import pycdlib

from lab.cache import LAB, built, fingerprint, run
from lab.packages import kernel_package, unpack_kernel
from lab.small_linux import COMMAND_LINE, small_linux

_INIT = LAB / "linux/installer"
_SATA_MODULES = ("libata", "libahci", "ahci")
_FAT_KIB = 30 * 1024  # El Torito counts its boot image in 16 bits of sectors


@dataclass(frozen=True)
class InstallerCds:
    boot: Path
    packages: Path


def installer_cds() -> InstallerCds:
    folder = built("installer", fingerprint([Path(__file__), _INIT, small_linux().initrd]), _build)
    return InstallerCds(folder / "boot.iso", folder / "packages.iso")


def _build(folder: Path) -> None:
    work, linux = folder / "work", small_linux()
    (esp := work / "esp").mkdir(parents=True)
    run(["apt-get", "download", "systemd-boot-efi"], cwd=work)
    run(["dpkg-deb", "-x", *work.glob("*.deb"), work / "loader"])
    for name in ("EFI/BOOT", "loader/entries"):
        (esp / name).mkdir(parents=True)
    shutil.copy(next(work.rglob("systemd-bootx64.efi")), esp / "EFI/BOOT/BOOTX64.EFI")
    shutil.copy(linux.efi_kernel, esp / "linux")
    shutil.copy(linux.initrd, esp / "initrd")
    (esp / "more").write_bytes(_second_initrd(work))
    for name, role in (("boot", "installer"), ("packages", "system")):
        entry = f"linux /linux\ninitrd /initrd\ninitrd /more\noptions {COMMAND_LINE} rdinit=/installer role={role}\n"
        (esp / "loader/entries/linux.conf").write_text(entry)
        run(["/sbin/mkfs.vfat", "-C", fat := work / f"{name}.img", str(_FAT_KIB)])
        run(["mcopy", "-s", "-i", fat, *esp.iterdir(), "::"])
        iso = pycdlib.PyCdlib()
        iso.new()
        iso.add_file(str(fat), f"/{role[:6].upper()}.IMG;1")
        if role == "installer":
            iso.add_eltorito("/INSTAL.IMG;1", platform_id=0xEF, efi=True)
        iso.write(str(folder / f"{name}.iso"))
    shutil.rmtree(work)


def _second_initrd(work: Path) -> bytes:
    """The small Linux has no SATA driver, whose probing would slow down every other guest."""
    (root := work / "root").mkdir()
    unpack_kernel(kernel_package(), work / "kernel")
    for name in _SATA_MODULES:
        shutil.copy(next((work / "kernel/lib/modules").rglob(f"{name}.ko*")), root)
    shutil.copy(_INIT, root)
    names = "\n".join(each.name for each in root.iterdir())
    return run(["cpio", "--quiet", "-o", "-H", "newc"], cwd=root, input=names.encode())
