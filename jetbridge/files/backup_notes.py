"""The files that the nightly backup, which runs as root, leaves in the state folder for the API.

None is in the database. The backup writes them while the service is down, and a restore does not set them back.
"""

from __future__ import annotations

import hashlib
import hmac
import os
import tempfile
from dataclasses import dataclass
from pathlib import Path

USER = "jetbridge-backup"
"""The name that goes with the nightly backup's credential."""
_DIGEST, _FAILURE, _OWN_DISK = "backup-credential.sha256", "backup-failure", "backup-on-own-disk"


@dataclass(frozen=True)
class BackupNotes:
    state: Path

    def accepts(self, secret: str) -> bool:
        return hmac.compare_digest(self._read(_DIGEST), _digest(secret))

    def allow(self, secret: str) -> None:
        """Make this random secret the only one that the API accepts."""
        if not self.accepts(secret):
            self._write(_DIGEST, _digest(secret))

    def failure(self) -> str | None:
        """Return why the last night could not begin or end."""
        return self._read(_FAILURE).decode(errors="replace") or None

    def store_failure(self, text: str | None) -> None:
        self._store(_FAILURE, text)

    def folder_on_own_disk(self) -> str | None:
        """Return the repository's folder, if it was last found on the state's file system without consent."""
        return self._read(_OWN_DISK).decode(errors="replace") or None

    def store_folder_on_own_disk(self, folder: str | None) -> None:
        self._store(_OWN_DISK, folder)

    def _store(self, name: str, text: str | None) -> None:
        if text is None:
            (self.state / name).unlink(missing_ok=True)
        else:
            self._write(name, text.encode(errors="replace"))

    def _read(self, name: str) -> bytes:
        try:
            with (self.state / name).open("rb") as file:
                return file.read(2000)
        except OSError:
            return b""

    def _write(self, name: str, data: bytes) -> None:
        """Rename a new file, because the service's user could have replaced the old one with a link."""
        owner = self.state.stat()
        descriptor, new = tempfile.mkstemp(dir=self.state, prefix=f".{name}-")
        try:
            with open(descriptor, "wb") as file:
                os.fchown(descriptor, owner.st_uid, owner.st_gid)
                file.write(data)
            os.replace(new, self.state / name)
        finally:
            Path(new).unlink(missing_ok=True)


def _digest(secret: str) -> bytes:
    return hashlib.sha256(secret.encode(errors="surrogatepass")).hexdigest().encode()
