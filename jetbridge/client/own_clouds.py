"""Changes the user's own clouds.yaml. Its other entries and its comments stay as they are."""

from __future__ import annotations

import os
import tempfile
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from jetbridge.client.clouds import config_folder
from jetbridge.client.errors import ClientError


class OwnClouds:
    def __init__(self, path: Path) -> None:
        self.path = path

    @classmethod
    def find(cls) -> OwnClouds:
        named = os.environ.get("OS_CLIENT_CONFIG_FILE")
        # Skip a file in a service's state folder, because the service rewrites it at each start.
        if named and not Path(named).with_name("jetbridge.sqlite3").exists():
            return cls(Path(named).absolute())
        usual, other = (config_folder() / name for name in ("clouds.yaml", "clouds.yml"))
        return cls(other if other.exists() and not usual.exists() else usual)

    def entries(self) -> Mapping[str, Any]:
        """Return the clouds. Raises ``ClientError`` if no cloud could be added to the file."""
        import yaml

        # Try an edit and a write without keeping them, so that a failure shows before the caller changes anything.
        self._edited("\0probe", {"auth_type": "password"})
        self.write_beside(".jetbridge-probe", "").unlink()
        return (yaml.safe_load(self._text()) or {}).get("clouds") or {}

    def update(self, name: str, values: Mapping[str, Any]) -> None:
        self._write(self.path, self._edited(name, values))

    def write_beside(self, name: str, text: str) -> Path:
        self._write(path := self.path.with_name(name), text)
        return path

    def _text(self) -> str:
        return self.path.read_bytes().decode() if self.path.exists() else ""

    def _edited(self, name: str, values: Mapping[str, Any]) -> str:
        from jetbridge.formats.yaml_edit import with_values

        try:
            return with_values(self._text(), {"clouds": {name: values}})
        except (OSError, ValueError) as error:
            raise self._error(error) from None

    def _write(self, path: Path, text: str) -> None:
        """Replace the file atomically. Only its owner can read it, because it holds a password."""
        path = path.resolve()
        try:
            path.parent.mkdir(parents=True, exist_ok=True)
            with tempfile.TemporaryDirectory(dir=path.parent) as folder, Path(folder, "new").open("wb") as new:
                os.fchmod(new.fileno(), 0o600)
                new.write(text.encode())
                new.flush()
                os.fsync(new.fileno())
                Path(new.name).replace(path)
        except OSError as error:
            raise self._error(error) from None

    def _error(self, error: Exception) -> ClientError:
        return ClientError(
            f"cannot change {self.path}: {error}. Correct it, or name another file in OS_CLIENT_CONFIG_FILE"
        )
