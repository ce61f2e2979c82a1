"""Copies a file locally or through another host's relay, and verifies the copy."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from jetbridge.virt import disk_stream
from jetbridge.virt.storage import Progress, Remote


@contextmanager
def copier(remote: Remote | None) -> Iterator[Callable[[str, Path, Progress], None]]:
    """Yield a function like ``copy_verified``. Through a relay, the source decides which files come, and in which order."""
    if remote is None or remote.relay is None:
        yield copy_verified
        return
    with disk_stream.opened(remote.relay) as stream:
        yield lambda path, target, progress: disk_stream.receive(stream, target, remote.min_free_mb, progress)


def copy_verified(path: str, target: Path, progress: Progress) -> None:
    """Copy a local file, keeping its holes, then read both files again and compare them. Raises ``OSError``."""
    with open(path, "rb") as source_file, target.open("x+b") as target_file:
        source, copy = source_file.fileno(), target_file.fileno()
        size = os.fstat(source).st_size
        for offset, length in disk_stream.allocated_chunks(source, size):
            if (data := os.pread(source, length, offset)) != bytes(length):
                target_file.seek(offset)
                target_file.write(data)
            progress(100 * (offset + length) // size)
        target_file.truncate(size)
        progress(100)
        for offset, length in disk_stream.allocated_chunks(source, os.fstat(source).st_size):
            if os.pread(source, length, offset) != os.pread(copy, length, offset):
                raise OSError(f"the copy of {path} differs from it. The source changed or the storage is faulty")
