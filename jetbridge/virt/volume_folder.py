"""The parts of a volume folder that both hypervisors share."""

from __future__ import annotations

import os
import pwd
import re
import shlex
import shutil
import tempfile
import time
import uuid
from abc import ABC, abstractmethod
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from itertools import islice
from pathlib import Path, PosixPath

from jetbridge.errors import HypervisorError
from jetbridge.files.durable import sync
from jetbridge.files.space import measure
from jetbridge.model.firmware import BootLoaders
from jetbridge.model.space import GIB, Space
from jetbridge.tls.pinned import KeyPair
from jetbridge.virt import disk_stream
from jetbridge.virt.disks import publish
from jetbridge.virt.folders import GuestFolders
from jetbridge.virt.storage import ImageFile, Progress, Remote
from jetbridge.virt.volumes import PAGE_ENTRIES, InactiveFile, VolumeEntry, VolumeExport, VolumeFolderFacts, digest_of

DEFAULT_FOLDER = "volumes"
_FOLDER_ID = ".folder-id"
_CLOCK_TICK_SECONDS = 2
"""The coarsest resolution of a file system's modification times."""
_UUID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
_INACTIVE = re.compile(rf"(\.staging-)?(?P<id>{_UUID.pattern})\.(?P<key>{_UUID.pattern})(?(1)|\.copy)")


class VolumeFolder(ABC):
    """Holds ``ID.raw`` and its description ``ID.json`` for each volume. Every method raises ``HypervisorError``.

    A file gets its name only when it is complete, and is never replaced. A ``configured`` folder is never created:
    it is missing while its disk is not mounted.

    Guests use only ``ID.raw``. A copy that is arriving, or that a move has left behind, is inactive: ``ID.KEY.copy``.
    """

    def __init__(self, folders: GuestFolders, configured: Path | None) -> None:
        self._configured = configured is not None
        self._host, self._errors = folders.host, folders.errors
        self.root = PosixPath(configured or folders.root.with_name(DEFAULT_FOLDER)).absolute()
        self._digests: dict[str, tuple[object, str]] = {}  # each with the version of the file that it was read from

    def facts(self) -> VolumeFolderFacts:
        folder_id = None
        with suppress(OSError):
            folder_id = (self.root / _FOLDER_ID).read_text(errors="replace").strip() or None
        return VolumeFolderFacts(self.root, folder_id, self._problem())

    def _problem(self) -> str | None:
        if os.access(self.root, os.W_OK | os.X_OK) or not (self._configured or os.path.exists(self.root)):
            return None
        user = str(os.geteuid())
        with suppress(KeyError):
            user = pwd.getpwuid(os.geteuid()).pw_name
        fix = (
            f"Mount its disk. For a new folder, run `install -d -o {user} -m 711 {shlex.quote(str(self.root))}` as root"
        )
        if "INVOCATION_ID" in os.environ and self.root.is_relative_to("/home"):
            fix = "The service's unit hides /home. Mount the disk elsewhere, such as under /srv"
        state = "is not writable" if os.path.exists(self.root) else "does not exist"
        return f"the volume folder {self.root} ([jetbridge]volume_dir) {state}. {fix}"

    def initialise(self) -> str:
        """Give the folder an ID, unless it has one, and return the ID."""
        with self._errors(f"preparing {self.root}"):
            if not self._configured and not self.root.exists():
                self.root.mkdir(parents=True, exist_ok=True)
                self.root.chmod(0o711)  # QEMU's user must enter it
            if not (self.root / _FOLDER_ID).exists():
                with tempfile.NamedTemporaryFile("w", dir=self.root, prefix=_FOLDER_ID) as new:
                    print(uuid.uuid4(), file=new, flush=True)
                    with suppress(FileExistsError):  # another thread was first
                        publish(Path(new.name), self.root / _FOLDER_ID)
            return (self.root / _FOLDER_ID).read_text().strip()

    def space(self, min_free_mb: int | None) -> Space:
        with self._errors(f"measuring {self.root}"):
            return measure(self.root, min_free_mb)

    def path(self, volume_id: str) -> PosixPath:
        if not _UUID.fullmatch(volume_id):
            raise self._error(f"finding the volume {volume_id!r}", "not a volume's ID")
        return self.root / f"{volume_id}.raw"

    def size_gb(self, volume_id: str) -> int | None:
        """Return the size that a guest sees, or None if there is no file."""
        with self._errors(f"reading volume {volume_id}"), suppress(FileNotFoundError):
            return -(-self._size(self.path(volume_id)) // GIB)
        return None

    def allocated(self, volume_id: str) -> int:
        """Return the bytes that a copy takes."""
        with self._errors(f"reading volume {volume_id}"):
            return self.path(volume_id).stat().st_blocks * 512

    def entries(self, after: str = "") -> list[VolumeEntry]:
        """Return a page of the volumes that have a file, by ascending ID. The last page is not full."""
        sizes = ((each, self.size_gb(each)) for each in self._ids() if each > after)
        found = (VolumeEntry(each, size, self._digest(each)) for each, size in sizes if size is not None)
        return list(islice(found, PAGE_ENTRIES))

    def note(self, volume_id: str) -> str:
        """Return a volume's description, or an empty text if it has none."""
        with suppress(OSError):
            return self.path(volume_id).with_suffix(".json").read_text(encoding="utf-8", errors="replace")
        return ""

    def _digest(self, volume_id: str) -> str:
        """Read a description only if its file has changed, because it can take megabytes."""
        try:
            status = self.path(volume_id).with_suffix(".json").stat()
        except OSError:
            return digest_of("")
        version, known = (status.st_ino, status.st_size, status.st_ctime_ns), self._digests.get(volume_id)
        if known is None or known[0] != version:
            known = self._digests[volume_id] = version, digest_of(self.note(volume_id))
        return known[1]

    def _ids(self) -> list[str]:
        with self._errors(f"listing {self.root}"):
            return sorted(file.stem for file in self.root.glob("*.raw") if _UUID.fullmatch(file.stem))

    def store_note(self, volume_id: str, text: str) -> None:
        """Store the description of a volume, for a recovery without the database."""
        with self._errors(f"describing volume {volume_id}"):
            new = self.path(volume_id).with_suffix(".new")
            new.touch(0o600)
            new.write_text(text, encoding="utf-8")
            publish(new, new.with_suffix(".json"), replace=True)

    def create(self, volume_id: str, size_gb: int, image: ImageFile | None) -> None:
        """Create a volume that reads as zeros, or as the image."""
        with self._staged(volume_id) as file:
            self._create(file, size_gb, image)

    def take(self, volume_id: str, source: Path, size_gb: int) -> None:
        """Create a volume by renaming a file on this file system. The file is not lost if that fails."""
        with self._errors(f"creating volume {volume_id}"):
            if self._size(source) < size_gb * GIB:
                self._grow(source, size_gb)
                sync(source)
        self._rename(source, self.path(volume_id))

    def copy(
        self,
        volume_id: str,
        size_gb: int,
        source_id: str,
        domain: str | None,
        progress: Progress = lambda percent: None,
    ) -> None:
        """Create a copy of a volume as of one instant. ``domain`` is the running guest that has the source open."""
        with self._staged(volume_id) as file:
            self._copy(self.path(source_id), file, domain, progress)
            if self._size(file) < size_gb * GIB:
                self._grow(file, size_gb)

    def as_image(self, volume_id: str, disk_format: str) -> ImageFile:
        """Return a file with the content of a volume that no guest has open. Call ``clear_staging`` after its use."""
        self.clear_staging(volume_id)
        with self._errors(f"making an image of volume {volume_id}"):
            self._staging(volume_id).mkdir(0o700)
            file, disk_format = self._as_image(self.path(volume_id), self._staging(volume_id) / "image", disk_format)
            return ImageFile(PosixPath(file), disk_format, file.stat().st_size)

    @contextmanager
    def scratch_folder(self, volume_id: str) -> Iterator[Path]:
        """Provide a temporary folder beside a volume that a running guest has. ``clear_staging`` also removes it."""
        self.clear_staging(volume_id)
        self._staging(volume_id).mkdir(0o700)
        try:
            yield self._staging(volume_id)
        finally:
            self.clear_staging(volume_id)

    def clear_staging(self, volume_id: str) -> None:
        shutil.rmtree(self._staging(volume_id), ignore_errors=True)

    def grow(self, volume_id: str, size_gb: int) -> None:
        """Enlarge a volume that no guest has open, unless it has this size."""
        with self._errors(f"extending volume {volume_id}"):
            if self._size(self.path(volume_id)) < size_gb * GIB:
                self._grow(self.path(volume_id), size_gb)
                sync(self.path(volume_id))

    def delete(self, volume_id: str) -> None:
        """Delete whatever exists of a volume. The file system hands out its blocks again only as zeros."""
        file = self.path(volume_id)
        with self._errors(f"deleting volume {volume_id}"):
            shutil.rmtree(self._staging(volume_id), ignore_errors=True)
            for suffix in (".raw", ".new", ".json"):
                file.with_suffix(suffix).unlink(missing_ok=True)
            self._digests.pop(volume_id, None)
            if self.root.exists():
                sync(self.root)

    def version(self, volume_id: str, key: str | None = None) -> str | None:
        """Return a text that any write to the volume, or to its inactive file, changes. Return None without that file."""
        file = self._file(volume_id, key)
        with self._errors(f"reading volume {volume_id}"), suppress(FileNotFoundError):
            with suppress(PermissionError):  # NFS refreshes a file's attributes when it is opened
                file.open("rb").close()
            status = file.stat()
            return f"{status.st_size}:{status.st_mtime_ns}"
        return None

    def export(self, volume_id: str) -> VolumeExport:
        """Describe a volume that no guest has open."""
        with self._errors(f"reading volume {volume_id}"):
            self._regain_access(self.path(volume_id))
        return VolumeExport(self.allocated(volume_id), str(self.version(volume_id)))

    def relay(self, volume_id: str, address: str, tls: KeyPair | None) -> tuple[int, str]:
        """Serve an exported volume on a one-time port. Return port and secret."""
        with self._errors(f"reading volume {volume_id}"):
            return disk_stream.offer([self.path(volume_id)], address, tls=tls)

    def fetch(self, volume_id: str, key: str | None, size_gb: int, remote: Remote, progress: Progress) -> None:
        """Store another host's volume as the inactive file ``key``, or else as a new volume. It is verified and durable."""
        assert remote.relay is not None
        with self._staged(volume_id, key) as file:
            with disk_stream.opened(remote.relay) as stream:
                disk_stream.receive(stream, file, remote.min_free_mb, progress, size_gb * GIB)
            if self._size(file) < size_gb * GIB:
                self._grow(file, size_gb)
            os.utime(file, (time.time() - _CLOCK_TICK_SECONDS,) * 2)  # so that even an immediate write shows

    def inactive_files(self) -> list[InactiveFile]:
        found = []
        with self._errors(f"listing {self.root}"):
            for name in sorted(file.name for file in self.root.glob("*")):
                if match := _INACTIVE.fullmatch(name):
                    with suppress(FileNotFoundError):
                        size = (self.root / name).stat().st_blocks * 512
                        found.append(InactiveFile(match["id"], match["key"], size, partial=bool(match[1])))
        return found

    def deactivate(self, volume_id: str, key: str) -> None:
        """Turn the volume's file into the inactive file ``key``, unless that exists."""
        if not self._file(volume_id, key).exists():
            self._rename(self.path(volume_id), self._file(volume_id, key))

    def activate(self, volume_id: str, key: str) -> None:
        """Turn the inactive file ``key``, if it exists, into the volume's file."""
        if self._file(volume_id, key).exists():
            self._rename(self._file(volume_id, key), self.path(volume_id))

    def discard(self, volume_id: str, key: str) -> None:
        """Delete whatever exists of an inactive file. The description goes with the volume's last file."""
        with self._errors(f"deleting a copy of volume {volume_id}"):
            shutil.rmtree(self._staging(volume_id, key), ignore_errors=True)
            self._file(volume_id, key).unlink(missing_ok=True)
            if not self.path(volume_id).exists() and all(each.volume_id != volume_id for each in self.inactive_files()):
                self.path(volume_id).with_suffix(".json").unlink(missing_ok=True)
            if self.root.exists():
                sync(self.root)

    def _rename(self, old: Path, new: Path) -> None:
        with self._errors(f"renaming {old}"):
            if new.exists():
                raise self._error(f"renaming {old}", f"{new} already exists and is never overwritten")
            old.rename(new)
            sync(self.root)

    def _file(self, volume_id: str, key: str | None) -> Path:
        return self.path(volume_id).with_suffix(f".{self.path(key).stem}.copy" if key else ".raw")

    def _staging(self, volume_id: str, key: str | None = None) -> Path:
        return self.root / f".staging-{self._file(volume_id, key).stem}"

    @contextmanager
    def _staged(self, volume_id: str, key: str | None = None) -> Iterator[Path]:
        """Yield the path of a new file, which becomes the volume. A repeated call removes what a crash left."""
        target, folder = self._file(volume_id, key), self._staging(volume_id, key)
        with self._errors(f"creating volume {volume_id}"):
            if target.exists():
                raise self._error(f"creating volume {volume_id}", f"{target} already exists and is never overwritten")
            shutil.rmtree(folder, ignore_errors=True)
            folder.mkdir(0o700)
            try:
                yield folder / "volume"
                publish(folder / "volume", target, replace=True)
            finally:
                shutil.rmtree(folder, ignore_errors=True)

    @abstractmethod
    def boot_loaders(self, volume_id: str) -> BootLoaders:
        """Inspect a volume that no running guest has."""

    @abstractmethod
    def _size(self, file: Path) -> int:
        """Return the size that a guest sees, in bytes."""

    @abstractmethod
    def _regain_access(self, file: Path) -> None:
        """Make a file readable again after a guest has used it."""

    @abstractmethod
    def _create(self, file: Path, size_gb: int, image: ImageFile | None) -> None: ...

    @abstractmethod
    def _copy(self, source: Path, file: Path, domain: str | None, progress: Progress) -> None: ...

    @abstractmethod
    def _as_image(self, source: Path, spare: Path, disk_format: str) -> tuple[Path, str]:
        """Return the image's file and format. A conversion goes to ``spare``."""

    @abstractmethod
    def _grow(self, file: Path, size_gb: int) -> None: ...

    def _error(self, operation: str, reason: str) -> HypervisorError:
        return HypervisorError(operation=operation, host=self._host, reason=reason)
