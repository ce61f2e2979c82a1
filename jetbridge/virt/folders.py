"""Guest folders. Each holds a file with the UUID of the server that owns it."""

from __future__ import annotations

import errno
import shutil
import stat
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path, PosixPath

from jetbridge.errors import HypervisorError
from jetbridge.files.durable import sync
from jetbridge.files.space import measure, same_file_system
from jetbridge.model.space import Space
from jetbridge.virt.storage import IMAGE_CACHE, HostPath

OWNER_FILE = "owner"
NOTE_FILE = ".server.json"
CONSOLE_LOG = "console.log"
_IN_SERVICE = ".in-service"
_DEFINITION = ".definition.xml"


@dataclass(frozen=True)
class GuestFolders:
    """The guest folders of one host, named after their domains. All methods raise ``HypervisorError``.

    A folder is built and deleted under the name ``.UUID``, so a crash never leaves one whose owner is unknown.
    """

    root: PosixPath
    host: str

    def path(self, name: str) -> PosixPath:
        if "/" in name or name in ("", ".", ".."):
            raise HypervisorError(
                operation=f"finding the files of {name!r}", host=self.host, reason="not a domain name"
            )
        return self.root / name

    def exists(self, name: str) -> bool:
        with self.errors(f"reading {self.path(name)}"):
            return self.path(name).exists()

    def owner(self, name: str) -> str | None:
        """Return the owner's UUID, or None if the folder is missing or names no owner."""
        path = self.path(name)
        with self.errors(f"reading {path}"):
            if name.startswith("."):
                return name[1:] if path.is_dir() else None
            try:
                return (path / OWNER_FILE).read_text(errors="replace").strip() or None
            except (FileNotFoundError, NotADirectoryError, PermissionError):
                return None

    def owners(self) -> dict[str, str | None]:
        """Return the owner of every folder, by folder name."""
        with self.errors(f"listing {self.root}"), suppress(FileNotFoundError):
            return {
                path.name: self.owner(path.name)
                for path in sorted(self.root.iterdir())
                if path.is_dir() and path.name != IMAGE_CACHE
            }
        return {}

    def create(self, name: str, server_uuid: str) -> bool:
        """Create the folder for a server. Return False if it exists and is not that server's."""
        path, staging = self.path(name), self.path(f".{server_uuid}")
        with self.errors(f"creating {path}"):
            if path.exists():
                return self.owner(name) == server_uuid
            staging.mkdir(parents=True, exist_ok=True)
            (staging / OWNER_FILE).write_text(f"{server_uuid}\n")
            sync(staging / OWNER_FILE, staging)
            try:
                staging.rename(path)
            except OSError as error:
                if error.errno not in (errno.EEXIST, errno.ENOTEMPTY, errno.ENOTDIR):
                    raise
                shutil.rmtree(staging)
                return False
            sync(self.root)
        return True

    def adopt(self, name: str, server_uuid: str) -> None:
        """Record the owner of an existing folder that names none. The caller has proved the ownership."""
        path = self.path(name)
        with self.errors(f"recording the owner of {path}"):
            if path.is_dir() and self.owner(name) is None:
                (path / OWNER_FILE).write_text(f"{server_uuid}\n")

    def mark_in_service(self, name: str) -> None:
        """Record that the folder's disks hold a user's data. Unlike the database, this survives a restore."""
        path = self.path(name) / _IN_SERVICE
        with self.errors(f"writing {path}"):
            if not path.exists():
                path.touch()

    def was_in_service(self, name: str) -> bool:
        path = self.path(name) / _IN_SERVICE
        with self.errors(f"reading {path}"):
            return path.exists()

    def definition(self, name: str) -> str | None:
        """Return the domain XML that ``store_definition`` left in the folder, if there is any."""
        path = self.path(name) / _DEFINITION
        with self.errors(f"reading {path}"), suppress(FileNotFoundError):
            return path.read_text(encoding="utf-8") or None
        return None

    def store_definition(self, name: str, xml: str) -> None:
        self._store(self.path(name) / _DEFINITION, xml)

    def store_note(self, name: str, text: str) -> None:
        """Store the description of the folder's server, for a recovery without the database."""
        self._store(self.path(name) / NOTE_FILE, text)

    def _store(self, path: Path, text: str) -> None:
        new = path.with_suffix(".new")
        with self.errors(f"writing {path}"):
            new.touch(0o600)
            new.write_text(text, encoding="utf-8")
            sync(new)
            new.replace(path)

    def reset_console_log(self, name: str) -> None:
        """Start an empty log that this user can read. A log that virtlogd creates is readable only by root."""
        with suppress(OSError):  # the guest can start without it
            for old in self.path(name).glob(f"{CONSOLE_LOG}*"):
                old.unlink()
            (self.path(name) / CONSOLE_LOG).touch(mode=0o600)

    def console_log_stamps(self, names: Sequence[str]) -> dict[str, str]:
        """Return, by folder, a text that changes whenever its console log does. A missing log has none."""
        stamps = {}
        for name in names:
            with suppress(OSError):
                status = (self.path(name) / CONSOLE_LOG).stat()
                stamps[name] = f"{status.st_size} {status.st_mtime_ns}"
        return stamps

    def space(self, min_free_mb: int | None, path: HostPath | None = None) -> Space:
        """Measure the file system of the guest folders, or that of ``path``."""
        folder = Path(path or self.root)
        with self.errors(f"measuring {folder}"):
            return measure(folder, min_free_mb)

    def shares_file_system(self, path: HostPath) -> bool:
        with self.errors(f"reading {path}"):
            return same_file_system(Path(path), self.root)

    def closed_parent(self) -> HostPath | None:
        """Return the folder above the guest folders that QEMU's user cannot enter, if there is one."""
        return HostPath(closed) if (closed := untraversable_parent(self.root)) else None

    def remove(self, name: str) -> None:
        """Delete the folder, if it exists."""
        path, owner = self.path(name), self.owner(name)
        staging = path if owner is None else self.path(f".{owner}")
        with self.errors(f"deleting {path}"):
            if staging != path:
                shutil.rmtree(staging, ignore_errors=True)
                path.rename(staging)
            with suppress(FileNotFoundError):
                shutil.rmtree(staging)
                sync(self.root)

    @contextmanager
    def errors(self, operation: str) -> Iterator[None]:
        """Raise ``HypervisorError`` in place of ``OSError``."""
        try:
            yield
        except OSError as error:
            raise HypervisorError(operation=operation, host=self.host, reason=str(error)) from error


def untraversable_parent(path: Path) -> Path | None:
    """Return the topmost folder above ``path`` that other users cannot traverse, or None.

    QEMU runs as its own user. libvirt changes the owner of the guest's files (``dynamic_ownership``), but not of the
    folders above them.
    """
    for folder in reversed(path.absolute().parents):
        try:
            if not folder.stat().st_mode & stat.S_IXOTH:
                return folder
        except OSError:
            return None
    return None
