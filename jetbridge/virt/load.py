"""The interface to the load of a host's guests, and the file into which the hypervisor puts a guest's GPU reports."""

from __future__ import annotations

import os
from abc import ABC, abstractmethod
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

from jetbridge.errors import HypervisorError
from jetbridge.model.guests.load import TAIL_BYTES, Counters
from jetbridge.virt.folders import GuestFolders
from jetbridge.virt.storage import LOAD_REPORTS


class GuestLoad(ABC):
    """All methods raise ``HypervisorError``."""

    def __init__(self, folders: GuestFolders) -> None:
        self._folders = folders

    def counters(self, folders: Mapping[str, str]) -> dict[str, Counters]:
        """Return the counters of all running guests by UUID. ``folders`` has the folder of each that has a reporter."""
        running = self._running()
        return running | {uuid: self._with_reports(running[uuid], folders[uuid]) for uuid in running.keys() & folders}

    def reset_reports(self, folder: str) -> None:
        """Start an empty file that this user can read. One that virtlogd creates is readable only by root."""
        with suppress(OSError):  # the guest can start without it
            for old in self._folders.path(folder).glob(f"{LOAD_REPORTS}*"):
                old.unlink()
            (self._folders.path(folder) / LOAD_REPORTS).touch(mode=0o600)

    @abstractmethod
    def _running(self) -> dict[str, Counters]:
        """Ask the hypervisor once about all running guests."""

    @abstractmethod
    def _make_readable(self, path: Path) -> None: ...

    def _with_reports(self, counters: Counters, folder: str) -> Counters:
        """An unreadable file counts as empty, so that one guest cannot hide the load of the others."""
        path = self._folders.path(folder) / LOAD_REPORTS
        with suppress(OSError, HypervisorError):
            self._make_readable(path)
            with path.open("rb") as file:
                start = file.seek(max(os.fstat(file.fileno()).st_size - TAIL_BYTES, 0))
                tail = file.read(TAIL_BYTES)
            return replace(counters, report_bytes=start + len(tail), reports=tail)
        return counters
