"""The disk operations behind snapshots, resizes and moves, and the parts that both hypervisors share."""

from __future__ import annotations

import os
import shutil
import tempfile
import uuid
from abc import ABC, abstractmethod
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Literal

from jetbridge.errors import HypervisorError
from jetbridge.virt.folders import OWNER_FILE
from jetbridge.virt.storage import NVRAM, GuestFiles
from jetbridge.virt.transfer import Progress, Remote

ScratchKind = Literal["ephemeral", "swap"]

GIB = 1024**3
_STORAGE_ID = ".storage-id"
_BASE_LINK = ".base"
_STAGING = ".staging-"
_NOT_MOVED = (".", OWNER_FILE, "console", "config-drive", "disk.config")


@dataclass(frozen=True)
class DiskExport:
    """Describes a disk to the host that copies it. ``base`` is the image file under it. Sizes are bytes; ``size`` leaves out holes."""

    storage_id: str
    path: str
    size: int
    base: str | None
    base_size: int | None


class Disks(ABC):
    """The disks of one host, in the guest folders under ``root``.

    Every method raises ``HypervisorError``. A failed method leaves existing disks unchanged and no partial file.
    """

    disk_name: str
    config_drive_name: str

    def __init__(self, host: str, root: Path) -> None:
        self.host = host
        self.root = root

    def paths(self, folder: str) -> GuestFiles:
        def existing(name: str) -> Path | None:
            return path / name if (path / name).exists() else None

        path = self.root / folder
        return GuestFiles(
            console_log=path / "console.log",
            nvram=path / NVRAM,
            root_disk=existing(self.disk_name),
            config_drive=existing(self.config_drive_name),
            ephemeral_disk=existing("ephemeral.qcow2"),
            swap_disk=existing("swap.qcow2"),
            iso=existing("cdrom.iso"),
        )

    def root_disk(self, folder: str) -> Path:
        """Return the path of a guest folder's root disk, whether or not it exists."""
        return self.root / folder / self.disk_name

    def iso(self, folder: str) -> Path:
        return self.root / folder / "cdrom.iso"

    def insert_iso(self, folder: str, image: Path) -> None:
        """Copy an ISO image into the guest's folder, so that it moves with the guest."""
        with self.staging(self.iso(folder), "copying the ISO image") as staging:
            publish(shutil.copyfile(image, staging / "iso"), self.iso(folder), replace=True)

    def scratch_disk(self, folder: str, kind: ScratchKind) -> Path:
        return self.root / folder / f"{kind}.qcow2"

    def provide_scratch_disk(self, folder: str, kind: ScratchKind, size_mb: int, *, formatted: bool = True) -> None:
        """Create a stopped guest's ephemeral or swap disk, or adapt it to a new size. Ephemeral data is always kept."""
        disk = self.scratch_disk(folder, kind)
        operation = f"creating {disk}"
        with self._file_errors(operation):
            if disk.exists() and kind == "ephemeral":
                self.grow(disk, size_mb // 1024)
            elif not size_mb:
                disk.unlink(missing_ok=True)
            elif not disk.exists() or self.virtual_size(disk) != size_mb * 1024**2:
                with self.staging(disk, operation) as staging:
                    publish(self._create_blank(staging, size_mb, kind if formatted else None), disk, replace=True)

    def storage_id(self) -> str:
        """Return an ID that is equal on all hosts that mount the same ``root``."""
        path = self.root / _STORAGE_ID
        with self._file_errors(f"reading {path}"):
            if not path.exists():
                self.root.mkdir(parents=True, exist_ok=True)
                with tempfile.NamedTemporaryFile("w", dir=self.root, prefix=_STORAGE_ID) as new:
                    print(uuid.uuid4(), file=new, flush=True)
                    with suppress(FileExistsError):  # another host was first
                        publish(Path(new.name), path)
            return path.read_text().strip()

    def export(self, folder: str) -> list[DiskExport]:
        """Describe the files that move with a stopped guest: its disks and firmware variables."""
        with self._file_errors(f"reading {self.root / folder}"):
            files = sorted((self.root / folder).iterdir())
            return [self._export(file) for file in files if file.is_file() and not file.name.startswith(_NOT_MOVED)]

    def measure(self, folder: str) -> dict[str, int]:
        """Return the bytes that a copy of the folder takes, by file name. The guest may be running."""
        with self._file_errors(f"reading {self.root / folder}"):
            return {
                file.name: _allocated(file)
                for file in (self.root / folder).glob("*")
                if file.is_file() and not file.name.startswith(_NOT_MOVED)
            }

    def measure_base(self, folder: str) -> dict[str, int]:
        """Return the name and size of the image file under the root disk, if any. The guest may be running."""
        with suppress(HypervisorError, OSError):  # a running guest of an earlier release has no record of its image
            if base := self.recorded_base(self.root_disk(folder)):
                return {base.name: base.stat().st_size}
        return {}

    def link(self, source: DiskExport, target: Path) -> bool:
        """Give a stopped guest's local file a second name instead of copying it. Return whether that was possible."""
        path = Path(source.path)
        try:
            if path.stat().st_nlink > 1:  # another guest may be using it
                return False
            target.hardlink_to(path)
        except OSError:
            return False
        self.record_base(target)
        with self._file_errors(f"linking {path}"):
            _sync(target.parent)
            _sync(self.root)
        return True

    def _export(self, file: Path) -> DiskExport:
        base = self.base_of(file) if file.name == self.disk_name else None
        return DiskExport(
            storage_id=self.storage_id(),
            path=str(file),
            size=_allocated(file),
            base=str(base) if base else None,
            base_size=base.stat().st_size if base else None,
        )

    def fetch(self, source: DiskExport, remote: Remote, target: Path, base: Path | None, progress: Progress) -> None:
        """Copy a stopped guest's disk to ``target``, which must not exist. On return the copy is verified and durable.

        ``base`` is this host's copy of the disk's image. Without it, the source's image is merged into the copy.
        """
        operation = f"copying the disk from {remote.address}"
        if target.exists():
            raise self._error(operation, f"{target} already exists and is never overwritten")
        with self.staging(target, operation) as folder:
            if base is not None and base.stat().st_size != source.base_size:
                base = None
            publish(self._copy(source, remote, folder, base, progress), target)
            self.record_base(target)

    def grow(self, disk: Path, size_gb: int) -> None:
        """Enlarge a stopped guest's disk. Size 0 keeps the current size."""
        operation = f"resizing {disk}"
        with self._file_errors(operation):
            current = self.virtual_size(disk)
            if 0 < size_gb * GIB < current:
                reason = f"a disk cannot shrink from {current / GIB:g} GiB to {size_gb} GiB. Choose a flavor with a larger disk"
                raise self._error(operation, reason)
            if size_gb * GIB > current:
                self._resize(disk, size_gb)

    def bases_in_use(self) -> set[Path]:
        """Return the image files under all disks on this storage, including other hosts' disks."""
        with self._file_errors("listing the images in use"):
            return set(filter(None, map(self.recorded_base, self.root.glob(f"*/{self.disk_name}"))))

    def recorded_base(self, disk: Path) -> Path | None:
        """Return the image file under a root disk. The guest may be running."""
        link = disk.with_name(_BASE_LINK)
        base = link.readlink() if link.is_symlink() else self.base_of(disk)
        return None if base == Path(disk.name) else base

    def record_base(self, disk: Path) -> None:
        """Link to a root disk's image, or to the disk itself if it has none. Only QEMU can read a running guest's disk."""
        if disk.name == self.disk_name:
            with self._file_errors(f"recording the image of {disk}"):
                disk.with_name(_BASE_LINK).unlink(missing_ok=True)
                disk.with_name(_BASE_LINK).symlink_to(self.base_of(disk) or disk.name)

    def clear_staging(self, disk: Path) -> None:
        """Remove the partial copies that a crash left beside ``disk``, so that their space counts as free."""
        for orphan in disk.parent.glob(f"{_STAGING}*"):
            shutil.rmtree(orphan, ignore_errors=True)

    @contextmanager
    def staging(self, disk: Path, operation: str) -> Iterator[Path]:
        """Provide a temporary folder beside ``disk``, after removing any that a crash left there."""
        with self._file_errors(operation):
            disk.parent.mkdir(parents=True, exist_ok=True)
            self.clear_staging(disk)
            with tempfile.TemporaryDirectory(prefix=_STAGING, dir=disk.parent) as folder:
                yield Path(folder)

    @abstractmethod
    def base_of(self, disk: Path) -> Path | None:
        """Return the image file that the disk is an overlay on."""

    @abstractmethod
    def virtual_size(self, disk: Path) -> int:
        """Return the size that the guest sees, in bytes."""

    @abstractmethod
    def standalone_size(self, disk: Path) -> int:
        """Return the bytes that the disk takes when merged with its image. The guest may be running."""

    @abstractmethod
    def flatten(self, disk: Path) -> None:
        """Make a stopped guest's disk independent of its image."""

    @abstractmethod
    def snapshot(self, domain: str | None, disk: Path, target: Path) -> str:
        """Write a standalone image of the disk into a staging folder and return its format.

        ``domain`` is the running guest that has the disk open, if there is one.
        """

    @abstractmethod
    def _create_blank(self, folder: Path, size_mb: int, content: ScratchKind | None) -> Path:
        """Write an empty disk into ``folder``, formatted for ``content``, and return its path."""

    @abstractmethod
    def _resize(self, disk: Path, size_gb: int) -> None: ...

    @abstractmethod
    def _copy(self, source: DiskExport, remote: Remote, folder: Path, base: Path | None, progress: Progress) -> Path:
        """Write a verified copy into ``folder`` and return its path."""

    def _error(self, operation: str, reason: str) -> HypervisorError:
        return HypervisorError(operation=operation, host=self.host, reason=reason)

    @contextmanager
    def _file_errors(self, operation: str) -> Iterator[None]:
        try:
            yield
        except OSError as error:
            raise self._error(operation, str(error)) from error


def publish(staged: Path, target: Path, *, replace: bool = False) -> None:
    """Give a finished file its name, atomically and durably. Raises ``FileExistsError`` unless ``replace`` is set."""
    staged.chmod(0o600)
    _sync(staged)
    if replace:
        staged.replace(target)
    else:
        target.hardlink_to(staged)
    _sync(target.parent)
    _sync(target.parent.parent)


def _allocated(file: Path) -> int:
    status = file.stat()
    return min(status.st_size, status.st_blocks * 512)


def _sync(path: Path) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)
