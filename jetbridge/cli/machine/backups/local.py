"""The two things that restic cannot do for a repository in a folder: keep space in reserve, and move a file out."""

from __future__ import annotations

import os
import re
import shutil
import threading
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import Future
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

from jetbridge.cli.machine.backups.process import Stalled

RESERVE = "jetbridge-reserve"
DAMAGED = "jetbridge-damaged"
_MAX_RESERVE_BYTES = 64 << 20


def local_path(location: str) -> Path | None:
    """Return the folder of a local repository. restic's other locations begin with a scheme, such as ``sftp:``."""
    location = location.removeprefix("local:")
    return None if re.match(r"[a-z0-9]+:", location) else Path(location).absolute()


@dataclass(frozen=True)
class LocalRepository:
    folder: Path
    timeout: float

    @contextmanager
    def using_reserve(self) -> Iterator[None]:
        """Free the reserve for the block. To delete anything, restic must first write a lock and an index."""
        with suppress(OSError):
            self._timed((self.folder / RESERVE).unlink)
        try:
            yield
        finally:
            self.keep_reserve()

    def keep_reserve(self) -> None:
        with suppress(OSError):  # the next retention tries again
            self._timed(self._allocate)

    def _allocate(self) -> None:
        usage = shutil.disk_usage(self.folder)
        if size := min(_MAX_RESERVE_BYTES, usage.total // 100, usage.free // 2):
            descriptor = os.open(self.folder / RESERVE, os.O_WRONLY | os.O_CREAT | os.O_NOFOLLOW, 0o600)
            with open(descriptor, "wb"):
                os.posix_fallocate(descriptor, 0, size)

    def set_aside(self, patterns: Iterable[str]) -> None:
        """Move files to a folder that restic ignores."""

        def move() -> None:
            (self.folder / DAMAGED).mkdir(0o700, exist_ok=True)
            for pattern in patterns:
                for file in self.folder.glob(pattern):
                    file.rename(self.folder / DAMAGED / file.name)

        self._timed(move)

    def _timed(self, work: Callable[[], object]) -> None:
        """Work in a thread that can be left behind, because a call on a hung mount never returns."""
        done: Future[object] = Future()

        def run() -> None:
            try:
                done.set_result(work())
            except OSError as error:
                done.set_exception(error)

        threading.Thread(target=run, daemon=True).start()
        try:
            done.result(self.timeout)
        except TimeoutError:
            raise Stalled(f"a change to {self.folder}", self.timeout) from None
