"""Finds the tool that builds a host's initramfs, and the commands that rebuild it."""

from __future__ import annotations

import re

from jetbridge.virt.connection import HostFiles

UPDATE_INITRAMFS = ("update-initramfs", "-u", "-k", "all")
_UPDATE_PROGRAM = "/usr/sbin/update-initramfs"
_IMAGE_PREFIX = "initrd.img-"


def has_initramfs_tools(files: HostFiles) -> bool:
    """dracut has a command ``update-initramfs`` too, except on Debian 12 and 13."""
    return "mkinitramfs" in (files.read_text(_UPDATE_PROGRAM) or "")


def has_dracut(files: HostFiles) -> bool:
    """Return whether dracut builds the images. Its program alone can be installed beside initramfs-tools."""
    if has_initramfs_tools(files):
        return False
    if "dracut" in (files.read_text(_UPDATE_PROGRAM) or ""):
        return True
    return "dracut" in files.list_dir("/etc/kernel/postinst.d") and "dracut" in files.list_dir("/usr/lib")


def can_rebuild(files: HostFiles) -> bool:
    """Return whether ``rebuild_commands`` put the boot script into the images."""
    configuration = files.read_text("/etc/initramfs-tools/update-initramfs.conf") or ""
    is_turned_off = re.search(r"""^\s*update_initramfs=["']?no""", configuration, re.MULTILINE)
    if is_turned_off and not _needs_plain_dracut(files):
        return False
    return (has_initramfs_tools(files) or has_dracut(files)) and bool(_versions_with_images(files))


def is_boot_read_only(files: HostFiles) -> bool:
    """``update-initramfs`` then skips its work, and still exits with 0."""
    mounts = re.findall(r"^\S+ /boot \S+ (\S+)", files.read_text("/proc/mounts") or "", re.MULTILINE)
    return any("ro" in options.split(",") for options in mounts)


def rebuild_commands(files: HostFiles) -> list[tuple[str, ...]]:
    """packaging/debian/postrm makes the same choice."""
    if not _needs_plain_dracut(files):
        return [UPDATE_INITRAMFS]
    # --regenerate-all would also build images for the folders that removed kernels have left in /lib/modules.
    kernels = [each for each in _versions_with_images(files) if f"vmlinuz-{each}" in files.list_dir("/boot")]
    return [("dracut", "--quiet", "--force", f"/boot/{_IMAGE_PREFIX}{each}", each) for each in kernels]


def rebuild_advice(files: HostFiles) -> str:
    """Return one command for the owner to type."""
    return "dracut --force --regenerate-all" if _needs_plain_dracut(files) else " ".join(UPDATE_INITRAMFS)


def _needs_plain_dracut(files: HostFiles) -> bool:
    return has_dracut(files) and files.read_text(_UPDATE_PROGRAM) is None


def _versions_with_images(files: HostFiles) -> list[str]:
    return [name.removeprefix(_IMAGE_PREFIX) for name in files.list_dir("/boot") if name.startswith(_IMAGE_PREFIX)]
