"""Replaces a user's file in one step, on Linux, macOS and Windows."""

from __future__ import annotations

import os
import tempfile
from pathlib import Path


def replace_file(path: Path, data: bytes, mode: int = 0o600) -> None:
    """Create or replace a file. A symbolic link stays, and its target is replaced."""
    path = Path(os.path.realpath(path))
    descriptor, name = tempfile.mkstemp(prefix=".jetbridge-", dir=path.parent)
    draft = Path(name)
    try:
        with open(descriptor, "wb") as stream:
            stream.write(data)
            stream.flush()
            os.fsync(descriptor)
        draft.chmod(mode)
        draft.replace(path)  # only now, because Windows renames no open file
    finally:
        draft.unlink(missing_ok=True)
