"""The disk operations behind snapshots, resizes and moves, and the parts that both hypervisors share."""

from __future__ import annotations

import os
import re
import shutil
import tempfile
import uuid
from abc import ABC, abstractmethod
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from datetime import UTC, datetime
from pathlib import Path, PosixPath

from jetbridge.errors import HypervisorError
from jetbridge.files.durable import sync
from jetbridge.model.firmware import BootLoaders
from jetbridge.model.space import GIB
from jetbridge.tls.pinned import KeyPair
from jetbridge.virt import disk_stream
from jetbridge.virt.folders import CONSOLE_LOG, NOTE_FILE, OWNER_FILE, GuestFolders
from jetbridge.virt.storage import (
    CD_FILE,
    EPHEMERAL_DISK,
    NVRAM,
    OWN_ISO,
    DiskExport,
    FolderFacts,
    GuestFiles,
    HostPath,
    ImageFile,
    Progress,
    Remote,
    ScratchKind,
)

STORAGE_ID = ".storage-id"
_BASE_LINK = ".base"
_SCRATCH_DISKS = {"ephemeral": EPHEMERAL_DISK, "swap": "swap.qcow2"}
_STAGING = ".staging-"
_UNMOVED_PREFIXES = (".", OWNER_FILE, "console", "config-drive", "disk.config")


class Disks(ABC):
    """The disks of one host, in its guest folders.

    Every method raises ``HypervisorError``. A failed method leaves existing disks unchanged and no partial file.
    """

    disk_name: str
    config_drive_name: str

    def __init__(self, folders: GuestFolders) -> None:
        self.folders, self.root = folders, folders.root

    def root_disk(self, folder: str) -> PosixPath:
        """Return the path of a guest folder's root disk, whether or not it exists."""
        return self.folders.path(folder) / self.disk_name

    def paths(self, folder: str) -> GuestFiles:
        path = self.folders.path(folder)
        with self.folders.errors(f"reading {path}"):
            drives = {name: path / name for name in (os.listdir(path) if path.exists() else ())}
        return GuestFiles(
            console_log=path / CONSOLE_LOG,
            nvram=path / NVRAM,
            root_disk=drives.get(self.disk_name),
            config_drive=drives.get(self.config_drive_name),
            ephemeral_disk=drives.get(EPHEMERAL_DISK),
            swap_disk=drives.get(_SCRATCH_DISKS["swap"]),
            iso=drives.get(OWN_ISO),
        )

    def facts(self, folder: str) -> FolderFacts:
        """Return the facts that can be read. A damaged folder must not hide the others."""
        disk = self.root_disk(folder)
        size, modified, note, base, base_known = 0, None, "", None, False
        with suppress(OSError):
            size = sum(file.lstat().st_size for file in disk.parent.iterdir())
            modified = f"{datetime.fromtimestamp(disk.stat().st_mtime, UTC):%Y-%m-%dT%H:%M:%SZ}"
        with suppress(OSError):
            note = disk.with_name(NOTE_FILE).read_text(encoding="utf-8-sig", errors="replace")
        with suppress(OSError, ValueError, LookupError, HypervisorError):
            base, base_known = self.recorded_base(disk), True
        return FolderFacts(size, modified, note, base, base_known)

    def insert_iso(self, folder: str, image: HostPath, name: str = OWN_ISO) -> None:
        """Copy an ISO image into the guest's folder, so that it moves with the guest."""
        iso = self._iso(folder, name)
        with self.staging(iso, "copying the ISO image") as staging:
            publish(shutil.copyfile(image, staging / "iso"), iso, replace=True)

    def remove_iso(self, folder: str, name: str) -> None:
        with self.folders.errors("removing the ISO image"):
            self._iso(folder, name).unlink(missing_ok=True)

    def _iso(self, folder: str, name: str) -> Path:
        if name != OWN_ISO and not re.fullmatch(CD_FILE, name):
            raise self._error("changing a CD", f"{name!a} is not the name of a CD")
        return self.folders.path(folder) / name

    def provide_scratch_disk(self, folder: str, kind: ScratchKind, size_mb: int, *, formatted: bool = True) -> None:
        """Create a stopped guest's ephemeral or swap disk, or adapt it to a new size. Ephemeral data is always kept."""
        disk = self.folders.path(folder) / _SCRATCH_DISKS[kind]
        operation = f"creating {disk}"
        with self.folders.errors(operation):
            if disk.exists() and kind == "ephemeral":
                self._grow(disk, size_mb // 1024)
            elif not size_mb:
                disk.unlink(missing_ok=True)
            elif not disk.exists() or self.virtual_size(disk) != size_mb * 1024**2:
                with self.staging(disk, operation) as staging:
                    publish(self._create_blank(staging, size_mb, kind if formatted else None), disk, replace=True)

    def storage_id(self) -> str:
        """Return an ID that is equal on all hosts that mount the same ``root``."""
        path = self.root / STORAGE_ID
        with self.folders.errors(f"reading {path}"):
            if not path.exists():
                self.root.mkdir(parents=True, exist_ok=True)
                with tempfile.NamedTemporaryFile("w", dir=self.root, prefix=STORAGE_ID) as new:
                    print(uuid.uuid4(), file=new, flush=True)
                    with suppress(FileExistsError):  # another host was first
                        publish(Path(new.name), path)
            return path.read_text().strip()

    def export(self, folder: str) -> list[DiskExport]:
        """Describe the files that move with a stopped guest: its disks and firmware variables."""
        with self.folders.errors(f"reading {self.root / folder}"):
            return [
                self._export(file) for file in sorted(self.folders.path(folder).iterdir()) if _moves_with_guest(file)
            ]

    def measure(self, folder: str) -> dict[str, int]:
        """Return the bytes that a copy of the folder takes, by file name. The guest may be running."""
        with self.folders.errors(f"reading {self.root / folder}"):
            return {
                file.name: _allocated_bytes(file)
                for file in self.folders.path(folder).glob("*")
                if _moves_with_guest(file)
            }

    def virtual_sizes(self, folder: str) -> dict[str, int]:
        """Return the bytes that a stopped guest sees of its ``root`` and ``ephemeral`` disks, if it has them."""
        path = self.folders.path(folder)
        files = {"root": path / self.disk_name, "ephemeral": path / EPHEMERAL_DISK}
        with self.folders.errors(f"reading {path}"):
            return {role: self.virtual_size(file) for role, file in files.items() if file.exists()}

    def measure_base(self, folder: str) -> dict[str, int]:
        """Return the name and size of the image file under the root disk, if any. The guest may be running."""
        with suppress(HypervisorError, OSError):  # a running guest of an earlier release has no record of its image
            if base := self.recorded_base(self.root_disk(folder)):
                return {base.name: base.stat().st_size}
        return {}

    def relay(
        self, folder: str, name: str, with_base: bool, address: str, sparse: bool = False, tls: KeyPair | None = None
    ) -> tuple[int, str]:
        """Serve a file that ``export`` describes on a one-time port. Return port and secret."""
        file = self.folders.path(folder) / name
        with self.folders.errors(f"reading {file}"):
            base = self.base_of(file) if with_base else None
            return disk_stream.offer([file, base] if base else [file], address, tls=tls)

    def link(self, source: DiskExport, folder: str) -> bool:
        """Give a stopped guest's local file a second name instead of copying it. Return whether that was possible."""
        path, target = Path(source.path), self.folders.path(folder) / source.name
        try:
            if path.stat().st_nlink > 1:  # another guest may be using it
                return False
            target.hardlink_to(path)
        except OSError:
            return False
        self.record_base(target)
        with self.folders.errors(f"linking {path}"):
            sync(target.parent, self.root)
        return True

    def _export(self, file: Path) -> DiskExport:
        base = self.base_of(file) if file.name == self.disk_name else None
        return DiskExport(
            storage_id=self.storage_id(),
            path=str(file),
            size=_allocated_bytes(file),
            base=str(base) if base else None,
            base_size=base.stat().st_size if base else None,
        )

    def fetch(self, source: DiskExport, remote: Remote, folder: str, base: HostPath | None, progress: Progress) -> None:
        """Copy a stopped guest's disk into a folder that lacks it. On return the copy is verified and durable.

        ``base`` is this host's copy of the disk's image. Without it, the source's image is merged into the copy.
        """
        target, operation = self.folders.path(folder) / source.name, f"copying the disk from {remote.address}"
        if target.exists():
            raise self._error(operation, f"{target} already exists and is never overwritten")
        with self.staging(target, operation) as staging:
            image = Path(base) if base is not None and os.stat(base).st_size == source.base_size else None
            publish(self._copy(source, remote, staging, image, progress), target)
            self.record_base(target)

    def snapshot(self, folder: str, domain: str | None, progress: Progress = lambda percent: None) -> ImageFile:
        """Write a standalone image of the root disk beside it. Call ``clear_staging`` afterwards, also after a failure.

        ``domain`` is the running guest that has the disk open, if there is one.
        """
        disk = self.root_disk(folder)
        with self.folders.errors(f"snapshot of {disk}"):
            target = PosixPath(tempfile.mkdtemp(prefix=_STAGING, dir=disk.parent), "snapshot")
            return ImageFile(target, self._snapshot(domain, disk, target, progress), target.stat().st_size)

    def grow(self, folder: str, size_gb: int) -> None:
        """Enlarge a stopped guest's root disk. Size 0 keeps the current size."""
        self._grow(self.root_disk(folder), size_gb)

    def _grow(self, disk: Path, size_gb: int) -> None:
        operation = f"resizing {disk}"
        with self.folders.errors(operation):
            current = self.virtual_size(disk)
            if 0 < size_gb * GIB < current:
                reason = f"a disk cannot shrink from {current / GIB:g} GiB to {size_gb} GiB. Choose a flavor with a larger disk"
                raise self._error(operation, reason)
            if size_gb * GIB > current:
                self._resize(disk, size_gb)
                sync(disk)

    def bases_in_use(self) -> set[HostPath]:
        """Return the image files under all disks on this storage, including other hosts' disks."""
        with self.folders.errors("listing the images in use"):
            return set(filter(None, map(self.recorded_base, self.root.glob(f"*/{self.disk_name}"))))

    def recorded_base(self, disk: Path) -> PosixPath | None:
        """Return the image file under a root disk. The guest may be running."""
        link = disk.with_name(_BASE_LINK)
        base = PosixPath(link.readlink()) if link.is_symlink() else self.base_of(disk)
        return None if base == Path(disk.name) else base

    def record_base(self, disk: Path) -> None:
        """Record a root disk's image in a symbolic link, because only QEMU can read a running guest's disk.

        If the disk has no image, the link points to the disk itself.
        """
        if disk.name == self.disk_name:
            with self.folders.errors(f"recording the image of {disk}"):
                disk.with_name(_BASE_LINK).unlink(missing_ok=True)
                disk.with_name(_BASE_LINK).symlink_to(self.base_of(disk) or disk.name)

    def clear_staging(self, folder: str) -> None:
        """Remove the partial copies that a crash left in the folder, so that their space counts as free."""
        for orphan in self.folders.path(folder).glob(f"{_STAGING}*"):
            self._end_copy(folder)
            shutil.rmtree(orphan, ignore_errors=True)

    @abstractmethod
    def _end_copy(self, folder: str) -> None:
        """Stop a copy of the guest's disks that outlived the process that started it. This never fails."""

    @contextmanager
    def staging(self, disk: Path, operation: str) -> Iterator[Path]:
        """Provide a temporary folder beside ``disk``, after removing any that a crash left there."""
        with self.folders.errors(operation):
            disk.parent.mkdir(parents=True, exist_ok=True)
            self.clear_staging(disk.parent.name)
            with tempfile.TemporaryDirectory(prefix=_STAGING, dir=disk.parent) as folder:
                yield Path(folder)

    @abstractmethod
    def base_of(self, disk: Path) -> PosixPath | None:
        """Return the image file that the disk is an overlay on."""

    @abstractmethod
    def virtual_size(self, disk: Path) -> int:
        """Return the size that the guest sees, in bytes."""

    @abstractmethod
    def standalone_size(self, folder: str) -> int:
        """Return the bytes that the root disk takes when merged with its image. The guest may be running."""

    @abstractmethod
    def boot_loaders(self, folder: str) -> BootLoaders:
        """Inspect a stopped guest's root disk."""

    @abstractmethod
    def flatten(self, folder: str) -> None:
        """Make a stopped guest's root disk independent of its image."""

    @abstractmethod
    def _snapshot(self, domain: str | None, disk: Path, target: Path, progress: Progress) -> str:
        """Write the image to ``target`` and return its format."""

    @abstractmethod
    def _create_blank(self, folder: Path, size_mb: int, content: ScratchKind | None) -> Path:
        """Write an empty disk into ``folder``, formatted for ``content``, and return its path."""

    @abstractmethod
    def _resize(self, disk: Path, size_gb: int) -> None: ...

    @abstractmethod
    def _copy(self, source: DiskExport, remote: Remote, folder: Path, base: Path | None, progress: Progress) -> Path:
        """Write a verified copy into ``folder`` and return its path."""

    def _error(self, operation: str, reason: str) -> HypervisorError:
        return HypervisorError(operation=operation, host=self.folders.host, reason=reason)


def publish(staged: Path, target: Path, *, replace: bool = False) -> None:
    """Give a finished file its name, atomically and durably. Raises ``FileExistsError`` unless ``replace`` is set."""
    staged.chmod(0o600)
    sync(staged)
    if replace:
        staged.replace(target)
    else:
        target.hardlink_to(staged)
    sync(target.parent, target.parent.parent)


def _moves_with_guest(file: Path) -> bool:
    return file.is_file() and not file.name.startswith(_UNMOVED_PREFIXES)


def _allocated_bytes(file: Path) -> int:
    status = file.stat()
    return min(status.st_size, status.st_blocks * 512)
