"""The files of a rescue system, in a subfolder of the guest folder.

Moves, snapshots and exports take only the files of the guest folder itself, so none of them can take these.
"""

from __future__ import annotations

import shutil
from abc import ABC, abstractmethod
from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path, PosixPath
from typing import Protocol

from jetbridge.virt.disks import Disks
from jetbridge.virt.storage import NVRAM, GuestFiles, ImageFile

FOLDER = "rescue"


class Rescues(Protocol):
    """``RescueFolders`` implements and documents the methods."""

    def create(self, folder: str, image: ImageFile | None, size_gb: int, drive: Mapping[str, bytes]) -> None: ...
    def paths(self, folder: str) -> GuestFiles: ...
    def folders(self) -> list[str]: ...
    def remove(self, folder: str) -> None: ...
    def plug(self, domain: str, disks: Sequence[str]) -> None: ...


class RescueFolders(ABC):
    """Every method raises ``HypervisorError``."""

    def __init__(self, disks: Disks) -> None:
        self._disks, self._folders = disks, disks.folders

    def _path(self, folder: str) -> PosixPath:
        return self._folders.path(folder) / FOLDER

    def create(self, folder: str, image: ImageFile | None, size_gb: int, drive: Mapping[str, bytes]) -> None:
        """Write the config drive with the files ``drive``, and an overlay on ``image``. Earlier files are deleted."""
        path = self._path(folder)
        self.remove(folder)
        with self._folders.errors(f"creating {path}"):
            path.mkdir()
            self._write_config_drive(path / self._disks.config_drive_name, drive)
            if image is not None:
                self._write_overlay(path / self._disks.disk_name, image, size_gb)

    def paths(self, folder: str) -> GuestFiles:
        """Return the rescue system's files. It shares only the console log with the server."""
        path = self._path(folder)
        disk = path / self._disks.disk_name
        return GuestFiles(
            console_log=self._disks.paths(folder).console_log,
            root_disk=disk if disk.exists() else None,
            config_drive=path / self._disks.config_drive_name,
            nvram=path / NVRAM,
        )

    def folders(self) -> list[str]:
        """Return the guest folders that hold files of a rescue system."""
        with self._folders.errors(f"listing {self._folders.root}"):
            found = self._folders.root.glob(f"*/{FOLDER}/{self._disks.config_drive_name}")
            return sorted(drive.parent.parent.name for drive in found)

    def remove(self, folder: str) -> None:
        """Delete the files, if there are any. The rescue system must be off."""
        with self._folders.errors(f"deleting {self._path(folder)}"), suppress(FileNotFoundError):
            shutil.rmtree(self._path(folder))

    @abstractmethod
    def plug(self, domain: str, disks: Sequence[str]) -> None:
        """Add disks to a running rescue system, but not to the domain's definition.

        From then on a reboot powers it off, because it might come up on one of these disks.
        """

    @abstractmethod
    def _write_config_drive(self, path: Path, files: Mapping[str, bytes]) -> None: ...

    @abstractmethod
    def _write_overlay(self, path: Path, image: ImageFile, size_gb: int) -> None: ...
