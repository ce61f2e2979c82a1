"""A guest's UEFI variables and TPM state, kept with its disks.

The variables are a file in the guest folder. TPM state must be in libvirt's own folder while the domain is defined, because
libvirt before 10.10 and its AppArmor profiles allow no other place. The guest folder then holds ``tpm.copy``, which is used
only if libvirt's state is missing. If it holds ``tpm.saved`` instead, that file takes precedence over libvirt's state.
"""

from __future__ import annotations

import base64
import json
import os
import re
import shutil
import stat
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from uuid import UUID

from jetbridge.errors import HypervisorError
from jetbridge.files.durable import sync
from jetbridge.virt.disks import publish
from jetbridge.virt.folders import GuestFolders
from jetbridge.virt.helper import Helper, regain_access
from jetbridge.virt.storage import EMPTY_TPM_STATE, NVRAM, TPM_SAVED, HostPath

TPM_COPY = "tpm.copy"
LIBVIRT_FOLDER = Path("/var/lib/libvirt")
MAX_FILE_BYTES = 64 * 1024**2  # the size of aarch64's variable store

_TPM_FILE = re.compile(r"(tpm2|tpm1\.2)/tpm2?-00\.(permall|savestate|volatilestate)")
_OLD_NVRAM = re.compile(r"instance-[0-9a-f]+_VARS\.fd")


@dataclass(frozen=True)
class LibvirtFirmware:
    """libvirt's own folders, which usually need root. Methods raise ``OSError`` or ``ValueError``.

    TPM state is passed as a JSON object of swtpm's files in Base64.
    """

    swtpm: Path
    nvram: Path

    @classmethod
    def system(cls, root: Path = LIBVIRT_FOLDER) -> LibvirtFirmware:
        return cls(root / "swtpm", root / "qemu/nvram")

    @classmethod
    def session(cls) -> LibvirtFirmware:
        root = Path(os.environ.get("XDG_CONFIG_HOME") or os.path.expanduser("~/.config")) / "libvirt/qemu"
        return cls(root / "swtpm", root / "nvram")

    def read_tpm(self, uuid: str) -> bytes:
        folder, files = self.swtpm / str(UUID(uuid)), {}
        for version in ("tpm1.2", "tpm2"):
            with suppress(FileNotFoundError):
                for name in sorted(f"{version}/{each}" for each in os.listdir(folder / version)):
                    if _TPM_FILE.fullmatch(name):
                        files[name] = base64.b64encode(_read_regular(folder / name)).decode()
        return json.dumps(files).encode()

    def write_tpm(self, uuid: str, state: bytes) -> None:
        """Replace a stopped domain's state. libvirt gives the files to swtpm's user when the domain starts."""
        folder, files = self.swtpm / str(UUID(uuid)), json.loads(state)
        if not isinstance(files, dict) or not all(map(_TPM_FILE.fullmatch, files)):
            raise ValueError("the file is not TPM state")
        contents = {name: base64.b64decode(text, validate=True) for name, text in files.items()}
        staging = folder.with_name(f".{folder.name}")
        shutil.rmtree(staging, ignore_errors=True)
        for name, content in contents.items():
            for parent, mode in ((self.swtpm, 0o711), (staging, 0o711), ((staging / name).parent, 0o700)):
                if not parent.exists():
                    parent.mkdir(parents=True, exist_ok=True)
                    parent.chmod(mode)
            _write(staging / name, content)
        with suppress(FileNotFoundError):
            shutil.rmtree(folder)
        if contents:
            staging.rename(folder)
            sync(self.swtpm)

    def read_nvram(self, name: str) -> bytes:
        """Return the variables of a guest created by Jetbridge's first release, or nothing if it has not run."""
        if not _OLD_NVRAM.fullmatch(name):
            raise ValueError(f"{name!r} is not the NVRAM file of a server")
        with suppress(FileNotFoundError):
            return _read_regular(self.nvram / name)
        return b""


@dataclass(frozen=True)
class Firmware:
    """Moves firmware state between guest folders and libvirt. Every method is idempotent and raises ``HypervisorError``."""

    folders: GuestFolders
    libvirt: LibvirtFirmware
    helper: Helper | None = None

    def back_up_tpm(self, folder: str) -> None:
        """Refresh the copy of the TPM state. The domain must use this folder, and may be running."""
        path = self.folders.path(folder)
        with self._errors("saving the TPM state of", folder):
            if not (path / TPM_SAVED).exists() and (state := self._read_tpm(folder)) != EMPTY_TPM_STATE:
                _write(path / TPM_COPY, state)

    def seal(self, folder: str) -> None:
        """Make the folder's copy of the TPM state authoritative."""
        path = self.folders.path(folder)
        with self._errors("saving the TPM state of", folder), suppress(FileNotFoundError):
            publish(path / TPM_COPY, path / TPM_SAVED, replace=True)

    def install_tpm(self, folder: str) -> None:
        """Give libvirt the folder's TPM state, unless it has a newer one. The domain must be stopped."""
        saved, copy = (self.folders.path(folder) / name for name in (TPM_SAVED, TPM_COPY))
        with self._errors("restoring the TPM state of", folder):
            if saved.exists():
                self._write_tpm(folder, saved)
                publish(saved, copy, replace=True)
            elif copy.exists() and self._read_tpm(folder) == EMPTY_TPM_STATE:
                self._write_tpm(folder, copy)

    def uninstall_tpm(self, folder: str) -> None:
        """Remove libvirt's state of a domain that has no TPM any more, if the folder's state replaces it."""
        with self._errors("removing the TPM state of", folder):
            if (self.folders.path(folder) / TPM_SAVED).exists():
                self._write_tpm(folder, None)

    def collect_nvram(self, folder: str, nvram: HostPath) -> None:
        """Copy the variables into the folder if libvirt keeps them, as it does for guests of the first release."""
        if not _OLD_NVRAM.fullmatch(nvram.name):
            return
        with self._errors("saving the UEFI variables of", folder):
            if self.helper is None:
                content = self.libvirt.read_nvram(nvram.name)
            else:
                content = base64.b64decode(self.helper.call("read_nvram", name=nvram.name))
            if content:
                self.put(folder, {NVRAM: content})

    def files(self, folder: str) -> dict[str, bytes]:
        """Return the folder's firmware state by file name. It includes the TPM state only after ``seal``."""
        paths = [self.folders.path(folder) / name for name in (NVRAM, TPM_SAVED)]
        with self._errors("reading the firmware state of", folder):
            for path in paths:
                regain_access(self.helper, path)
            return {path.name: path.read_bytes() for path in paths if path.exists()}

    def current(self, folder: str, *, tpm: bool) -> dict[str, bytes]:
        """Like ``files``, for a folder whose TPM state may be in libvirt. The guest may be running."""
        files, copy = self.files(folder), self.folders.path(folder) / TPM_COPY
        if not tpm:
            files.pop(TPM_SAVED, None)
        elif TPM_SAVED not in files:
            self.back_up_tpm(folder)
            with self._errors("reading the TPM state of", folder), suppress(FileNotFoundError):
                files[TPM_SAVED] = copy.read_bytes()
        return files

    def put(self, folder: str, files: Mapping[str, bytes]) -> None:
        with self._errors("writing the firmware state of", folder):
            for name in files.keys() & {NVRAM, TPM_SAVED}:
                _write(self.folders.path(folder) / name, files[name])

    def _read_tpm(self, folder: str) -> bytes:
        uuid = str(self.folders.owner(folder))
        if self.helper is None:
            return self.libvirt.read_tpm(uuid)
        return str(self.helper.call("read_tpm", folder=folder)).encode()

    def _write_tpm(self, folder: str, source: Path | None) -> None:
        if self.helper is None:
            self.libvirt.write_tpm(str(self.folders.owner(folder)), source.read_bytes() if source else EMPTY_TPM_STATE)
        else:  # by name, because the helper logs its requests
            self.helper.call("write_tpm", folder=folder, name=source.name if source else "")

    @contextmanager
    def _errors(self, action: str, folder: str) -> Iterator[None]:
        try:
            yield
        except (OSError, ValueError) as error:
            needs_root = isinstance(error, PermissionError) and self.helper is None
            reason = f"{error}. Run the unit jetbridge-helper" if needs_root else str(error)
            raise HypervisorError(operation=f"{action} {folder}", host=self.folders.host, reason=reason) from error


def _read_regular(path: Path) -> bytes:
    """Read a file that swtpm or QEMU could have replaced with a link."""
    with open(os.open(path, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK), "rb") as file:
        status = os.fstat(file.fileno())
        if not stat.S_ISREG(status.st_mode) or status.st_size > MAX_FILE_BYTES:
            raise ValueError(f"{path} is not a regular file of at most {MAX_FILE_BYTES} bytes")
        return file.read()


def _write(path: Path, content: bytes) -> None:
    with suppress(OSError):
        if path.read_bytes() == content:
            return
    staged = path.with_name(f".{path.name}")
    staged.touch(0o600)
    staged.write_bytes(content)
    publish(staged, path, replace=True)
