"""The file in which a machine remembers its host's name."""

from __future__ import annotations

import hashlib
import logging
from contextlib import suppress
from pathlib import Path

from jetbridge.service.statedir import writing

logger = logging.getLogger(__name__)


def store_host_name(folder: Path, name: str) -> None:
    if (before := stored_host_name(folder)) == name:
        return
    path = _path(folder)
    with writing(path):
        folder.mkdir(parents=True, exist_ok=True)
        path.with_name(f".{path.name}").write_text(f"{name}\n", encoding="utf-8")
        path.with_name(f".{path.name}").chmod(0o644)  # `jetbridge join` writes it as root
        path.with_name(f".{path.name}").replace(path)
    if before is not None:
        logger.info("This machine was host %s, which is not in the database. It is now host %s", before, name)


def stored_host_name(folder: Path) -> str | None:
    with suppress(FileNotFoundError, UnicodeError):
        return _path(folder).read_text(encoding="utf-8").strip() or None
    return None


def _path(folder: Path) -> Path:
    """Return this machine's file. Each machine has its own, so that a clone cannot take over another host."""
    machine = b""
    with suppress(OSError):
        machine = Path("/etc/machine-id").read_bytes()
    return folder / f"host-name.{hashlib.sha256(machine).hexdigest()[:8]}"
