"""Finds the mounts of /etc/fstab that a folder lacks (fstab(5), proc_pid_mountinfo(5))."""

from __future__ import annotations

import os
import re
from collections.abc import Collection, Mapping
from pathlib import Path


def lacks_mount(folder: Path, root: Path) -> bool:
    """Return whether files in the folder would go to the disk beneath a mount point. ``root`` has /etc and /proc."""
    # libvirt sees the mounts of init. Our own units hide some, so without init's list only visible targets count.
    of_init = _mount_points(root / "proc/1/mountinfo")
    mounted = of_init or _mount_points(root / "proc/self/mountinfo")
    unmounted = {
        Path(os.path.realpath(target)): is_automatic
        for target, is_automatic in _targets(root / "etc/fstab").items()
        if target not in mounted and (of_init or os.path.exists(target))  # a look at a dead NFS mount would hang
    }
    return bool(mounted) and _lacks_mount(Path(os.path.realpath(folder)), unmounted, mounted)


def _lacks_mount(folder: Path, targets: Mapping[Path, bool], mounted: Collection[Path]) -> bool:
    """The nearest mount point at or above the folder must be mounted, and so must the automatic ones below it."""
    nearest = next((each for each in (folder, *folder.parents) if each in mounted or each in targets), None)
    below = (each for each, is_automatic in targets.items() if is_automatic and each.is_relative_to(folder))
    return any(each is not None and each not in mounted for each in (nearest, *below))


def _targets(fstab: Path) -> dict[Path, bool]:
    """Return for each mount point whether a boot mounts it."""
    entries = re.findall(r"^[ \t]*[^#\s]\S*[ \t]+(/\S*)(?:[ \t]+\S+[ \t]+(\S+))?", _read(fstab), re.MULTILINE)
    return {_unescaped(target): "noauto" not in options.split(",") for target, options in entries}


def _mount_points(mountinfo: Path) -> set[Path]:
    return set(map(_unescaped, re.findall(r"^\d+ \d+ [^ ]+ [^ ]+ ([^ ]+) ", _read(mountinfo), re.MULTILINE)))


def _unescaped(path: str) -> Path:
    return Path(re.sub(r"\\(0[0-7]{2}|134)", lambda code: chr(int(code[1], 8)), path))


def _read(path: Path) -> str:
    try:
        return os.fsdecode(path.read_bytes())
    except OSError:
        return ""
