"""Finds the users of device files. Only root sees all of them, so the agent asks its helper."""

from __future__ import annotations

import errno
import os
import re
import stat
import threading
from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any, NamedTuple

DEVICE_FILE = re.compile(r"/dev(/[\w-][\w.!-]*)+")
_EXCLUSIVE_OPEN = threading.Lock()  # concurrent checks would see each other


class OpenDevice(NamedTuple):
    path: str
    pid: int
    command: str


class DeviceUsers(NamedTuple):
    opened: Sequence[OpenDevice] = ()
    claimed: Sequence[str] = ()  # block devices that the kernel or a process holds exclusively
    hidden: int = 0  # processes that could not be inspected

    @classmethod
    def from_replies(cls, replies: Sequence[Sequence[Any]]) -> DeviceUsers:
        """Merge results that were sent as JSON."""
        return cls(
            [OpenDevice(*each) for opened, _, _ in replies for each in opened],
            [path for _, claimed, _ in replies for path in claimed],
            max((hidden for _, _, hidden in replies), default=0),
        )


def device_users(paths: Collection[str], root: Path) -> DeviceUsers:
    """Inspect the processes and block devices below ``root``, with this process's privileges."""
    wanted, opened, hidden = set(paths), [], 0
    for process in sorted(root.glob("proc/[0-9]*")):
        if process.name == str(os.getpid()):  # another thread may be in ``_is_claimed``
            continue
        try:
            if found := wanted.intersection(_open_files(process)):
                name = (process / "comm").read_text(errors="replace").strip()
                command = "".join(character if character.isprintable() else "?" for character in name)
                opened += [OpenDevice(path, int(process.name), command) for path in sorted(found)]
        except PermissionError:
            hidden += 1
        except OSError:  # it has exited
            continue
    return DeviceUsers(opened, [path for path in paths if _is_claimed(root / path.lstrip("/"))], hidden)


def _open_files(process: Path) -> Iterator[str]:
    for descriptor in (process / "fd").iterdir():
        with suppress(FileNotFoundError):
            yield str(descriptor.readlink())


def _is_claimed(path: Path) -> bool:
    """Return whether a block device is in use: an exclusive open then fails with EBUSY (open(2)). Nothing is read."""
    try:
        if stat.S_ISBLK(path.stat().st_mode):
            with _EXCLUSIVE_OPEN:
                os.close(os.open(path, os.O_RDONLY | os.O_EXCL | os.O_NONBLOCK))
    except OSError as error:
        return error.errno == errno.EBUSY
    return False
