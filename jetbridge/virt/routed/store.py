"""Keeps a host's state and its private WireGuard key in a folder of root's. Several processes share it."""

from __future__ import annotations

import base64
import fcntl
import json
import logging
import os
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from jetbridge.files import durable
from jetbridge.jsonform import from_json, to_json
from jetbridge.model.networks.host_network import NetworkState, NetworkUpdate, updated

logger = logging.getLogger(__name__)

FOLDER = Path("/var/lib/jetbridge-network")
RULES_FILE = "rules.nft"
"""The state as a script for ``nft``, for boots without Jetbridge. An uninstall writes it, and an update deletes it."""
MAX_UPDATES = 100
"""After so many appended updates, the file is replaced with one that has their result."""


class Store:
    """The file ``state`` has one update in JSON on each line. Methods raise ``OSError``."""

    def __init__(self, folder: Path = FOLDER) -> None:
        self.folder = folder
        self._file, self._key_file = folder / "state", folder / "wireguard.key"
        self._state: NetworkState | None = None
        self._read_from: tuple[int, ...] | None = None
        self._updates = MAX_UPDATES

    @contextmanager
    def locked(self, name: str = "lock") -> Iterator[None]:
        """Exclude other threads and processes."""
        self.folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        with (self.folder / name).open("w") as file:
            fcntl.flock(file, fcntl.LOCK_EX)
            yield

    def load(self) -> NetworkState | None:
        if (identity := self._identity()) != self._read_from:
            # The next save replaces the file, whose last line a crash may have cut off.
            self._state, self._read_from, self._updates = None, identity, MAX_UPDATES
            try:
                if identity:
                    for line in self._file.read_bytes().splitlines():
                        self._state = updated(self._state, from_json(NetworkUpdate, json.loads(line)))
            except ValueError:
                logger.warning("%s is damaged. Using what precedes the damage until the next update", self._file)
        return self._state

    def save(self, state: NetworkState, update: NetworkUpdate) -> None:
        """Store the state that results from applying the update to the loaded state."""
        count, self._updates = self._updates, MAX_UPDATES  # if this write fails, the next one replaces the file
        (self.folder / RULES_FILE).unlink(missing_ok=True)
        if update.base is None or count >= MAX_UPDATES:
            self._replace(self._file, _line(state.as_update()))
            count = 0
        else:
            with self._file.open("a") as file:
                file.write(_line(update))
            durable.sync(self._file)
        self._state, self._read_from, self._updates = state, self._identity(), count + 1

    def save_rules(self, script: str) -> None:
        self._replace(self.folder / RULES_FILE, script)

    def private_key(self) -> str:
        """Return the key in Base64, after creating it if there is none. Hold the lock."""
        if not self._key_file.exists():
            from cryptography.hazmat.primitives.asymmetric.x25519 import X25519PrivateKey

            self._replace(self._key_file, base64.b64encode(X25519PrivateKey.generate().private_bytes_raw()).decode())
        return self._key_file.read_text()

    def public_key(self) -> str:
        from cryptography.hazmat.primitives.asymmetric.x25519 import (
            X25519PrivateKey,  # loading it costs an agent memory
        )

        private = X25519PrivateKey.from_private_bytes(base64.b64decode(self.private_key()))
        return base64.b64encode(private.public_key().public_bytes_raw()).decode()

    def forget_key(self) -> None:
        self._key_file.unlink(missing_ok=True)

    def remove(self) -> None:
        for name in (self._file.name, self._key_file.name, RULES_FILE, "new", "watcher", "lock"):
            (self.folder / name).unlink(missing_ok=True)
        with suppress(OSError):
            self.folder.rmdir()

    def _identity(self) -> tuple[int, ...] | None:
        with suppress(FileNotFoundError):
            status = self._file.stat()
            return status.st_ino, status.st_size, status.st_mtime_ns
        return None

    def _replace(self, path: Path, text: str) -> None:
        new = self.folder / "new"
        with open(new, "w", opener=lambda name, flags: os.open(name, flags, 0o600)) as file:
            file.write(text)
        durable.sync(new)
        new.replace(path)
        durable.sync(self.folder)


def _line(update: NetworkUpdate) -> str:
    return json.dumps(to_json(update), separators=(",", ":")) + "\n"
