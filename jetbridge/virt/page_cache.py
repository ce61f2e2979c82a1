"""Keeps guests' files out of the host's page cache."""

from __future__ import annotations

import os
import re
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

from jetbridge.virt.connection import HostFiles

_BUFFERED_FILE_SYSTEMS = ("zfs", "btrfs", "ceph", "tmpfs")
"""They accept O_DIRECT, but gain nothing from it, or lose their compression and their checksums' consistency.
The choice for ZFS and btrfs follows Incus, and was not measured here.
"""


def suits_direct_io(path: Path) -> bool:
    """Return whether the file opens with O_DIRECT, on a file system that benefits. In doubt, it does not."""
    try:
        descriptor = os.open(path, os.O_RDONLY | os.O_DIRECT | os.O_NONBLOCK)
        try:
            return _file_system_of(descriptor) not in (None, *_BUFFERED_FILE_SYSTEMS)
        finally:
            os.close(descriptor)
    except OSError:
        return False


def _file_system_of(descriptor: int) -> str | None:
    mount = re.findall(r"^mnt_id:\s+(\d+)", Path(f"/proc/self/fdinfo/{descriptor}").read_text(), re.MULTILINE)
    mounts = Path("/proc/self/mountinfo").read_text(errors="replace").split("\n")
    return next((line.partition(" - ")[2].split()[0] for line in mounts if [line.partition(" ")[0]] == mount), None)


def make_room(files: HostFiles, node: int, memory_mb: int, folders: Iterable[Path]) -> None:
    """Drop the cached pages of the files in ``folders`` until the NUMA node has this much free memory.

    For a process that only prefers a node, the kernel takes memory from another node before it reclaims any cache.
    """
    for path in (Path(parent, name) for folder in folders for parent, _, names in os.walk(folder) for name in names):
        free = re.search(r"MemFree:\s+(\d+) kB", files.read_text(f"/sys/devices/system/node/node{node}/meminfo") or "")
        if free is None or int(free[1]) >= memory_mb * 1024:
            return
        with suppress(OSError), open(os.open(path, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK), "rb") as file:
            os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
