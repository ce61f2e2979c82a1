"""A real Linux guest that boots in seconds: Debian's kernel with a busybox initramfs and ``lspci``."""

from __future__ import annotations

import shutil
from dataclasses import dataclass
from pathlib import Path

from lab.cache import LAB, built, fingerprint, run
from lab.kernel import uncompressed
from lab.packages import kernel_package, unpack_kernel

COMMAND_LINE = "console=ttyS0 quiet mitigations=off nokaslr no_timer_check cryptomgr.notests scsi_mod.scan=sync"
READY = "small-linux: ready"
"""Printed on the console after the server's user data has run as a shell script."""
MODULES = (
    *("virtio_pci", "virtio_blk", "virtio_net", "virtio_scsi", "sd_mod", "sr_mod", "isofs", "button", "evdev"),
    *("ext4", "crc32c_generic", "e1000", "e1000e", "nvme", "efivarfs", "tpm_tis", "virtiofs", "virtio_console"),
)


@dataclass(frozen=True)
class SmallLinux:
    """Files for an image's ``kernel_id`` and ``ramdisk_id``. The guest needs 256 MiB.

    ``kernel`` is uncompressed, which boots faster but only with BIOS. UEFI guests use ``efi_kernel``.
    """

    kernel: Path
    efi_kernel: Path
    initrd: Path


def small_linux() -> SmallLinux:
    folder = built("small-linux", fingerprint([Path(__file__), LAB / "linux/init"]), _build)
    return SmallLinux(folder / "vmlinux", folder / "vmlinuz", folder / "initrd")


def _build(folder: Path) -> None:
    package = kernel_package()
    tree, root = folder / "tree", folder / "root"
    unpack_kernel(package, tree)
    shutil.copy(tree / f"boot/vmlinuz-{package.version}", folder / "vmlinuz")
    (folder / "vmlinux").write_bytes(uncompressed((folder / "vmlinuz").read_bytes()))

    for name in ("proc", "sys", "dev"):
        (root / name).mkdir(parents=True)
    shutil.copy(LAB / "linux/init", root / "init")
    libraries = _paths(run(["ldd", "/usr/bin/lspci"]))
    run(["cp", "--parents", "--dereference", "/bin/busybox", "/usr/bin/lspci", *libraries, root])
    modules = _paths(run(["modprobe", "-d", tree, "-S", package.version, "--show-depends", "--all", *MODULES]))
    run(["cp", "--parents", *(module.relative_to(tree) for module in modules), root], cwd=tree)
    run(["depmod", "-b", root, package.version])
    names = "\n".join(sorted(str(path.relative_to(root)) for path in root.rglob("*")))
    (folder / "initrd").write_bytes(run(["cpio", "--quiet", "-o", "-H", "newc"], cwd=root, input=names.encode()))
    shutil.rmtree(tree)
    shutil.rmtree(root)


def _paths(output: bytes) -> set[Path]:
    return {Path(word) for word in output.decode().split() if word.startswith("/")}
