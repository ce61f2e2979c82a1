"""Writes fetched entries into one folder. It follows no link below that folder, and leaves no partial file.

Names have passed ``names.name_problem``. Each method raises ``OSError``.
"""

from __future__ import annotations

import errno
import hashlib
import os
import secrets
import shutil
import stat
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

_NAME_SURROGATE = 0x20000000  # set in the reparse tag of a link or a junction on Windows


class Destination:
    def __init__(self, folder: Path) -> None:
        self._folder = folder

    def free_bytes(self) -> int:
        return shutil.disk_usage(self._folder).free

    def status(self, name: str) -> os.stat_result | None:
        """Return the status of the file or link of this name, or None."""
        *folders, _ = name.split("/")
        try:
            self._enter(folders, create=False)
            status = os.lstat(self._folder / name)
        except FileNotFoundError:
            return None
        if stat.S_ISDIR(status.st_mode):
            raise OSError(errno.EISDIR, "A folder has that name here")
        return status

    def digest(self, name: str) -> str:
        with (self._folder / name).open("rb") as file:
            return hashlib.file_digest(file, "sha256").hexdigest()

    def link_target(self, name: str) -> str:
        return os.readlink(self._folder / name)

    def add_folder(self, name: str) -> None:
        self._enter(name.split("/"), create=True)

    def add_file(self, name: str, chunks: Iterable[bytes], mode: int, modified_ns: int, *, replaces: bool) -> None:
        def opener(path: str, flags: int) -> int:
            return os.open(path, flags, mode & 0o755 | 0o600)

        with self._staged(name, replaces=replaces) as staged:
            with open(staged, "xb", opener=opener) as file:
                file.writelines(chunks)
                if replaces:  # or a power cut could lose both versions
                    file.flush()
                    os.fsync(file.fileno())
            with suppress(OverflowError, OSError):  # the file system may lack that date
                os.utime(staged, ns=(modified_ns, modified_ns))

    def add_link(self, name: str, target: str, *, replaces: bool) -> None:
        with self._staged(name, replaces=replaces) as staged:
            os.symlink(target, staged)

    @contextmanager
    def _staged(self, name: str, *, replaces: bool) -> Iterator[Path]:
        """Yield a free path, whose entry gets the name once it is complete."""
        *folders, _ = name.split("/")
        staged = self._enter(folders, create=True) / f".jetbridge-fetch-{secrets.token_hex(8)}"
        try:
            yield staged
            # It may have appeared meanwhile, or differ from an earlier name only in its case.
            if not replaces and os.path.lexists(self._folder / name):
                raise OSError(errno.EEXIST, "Another file has that name here")
            os.replace(staged, self._folder / name)
        finally:
            staged.unlink(missing_ok=True)

    def _enter(self, folders: Iterable[str], *, create: bool) -> Path:
        path = self._folder
        for part in folders:
            path /= part
            if create and not os.path.lexists(path):
                path.mkdir()
            status = os.lstat(path)
            if stat.S_ISLNK(status.st_mode) or getattr(status, "st_reparse_tag", 0) & _NAME_SURROGATE:
                raise OSError(errno.ELOOP, f"{part} is a link here, which a fetch does not follow. Use --to")
            if not stat.S_ISDIR(status.st_mode):
                raise OSError(errno.ENOTDIR, f"{part} is no folder here")
        return path
