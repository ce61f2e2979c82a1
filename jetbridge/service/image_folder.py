"""Checks at start that this service can store images."""

from __future__ import annotations

import errno
import os
import pwd
import shlex
import tempfile
from contextlib import suppress
from pathlib import Path

from jetbridge.errors import JetbridgeError


def require_writable(folder: Path | None) -> None:
    """Create the configured folder if it is missing. Raises ``JetbridgeError`` with the fix."""
    if folder is None:
        return
    try:
        folder.mkdir(parents=True, exist_ok=True)
        if not os.access(folder, os.W_OK):
            tempfile.TemporaryFile(dir=folder).close()  # tells a read-only mount from missing permission
    except OSError as error:
        raise JetbridgeError(
            f"[jetbridge]image_dir {folder} is not writable: {error.strerror}. {_advice(folder, error)}"
        ) from None


def _advice(folder: Path, error: OSError) -> str:
    edit = "run `systemctl edit` on the unit and add to [Service]:"
    if "INVOCATION_ID" in os.environ and folder.is_relative_to("/home"):
        return f'The unit hides /home. Create the folder, {edit} ProtectHome=tmpfs and BindPaths="{folder}"'
    if error.errno == errno.EROFS:
        return f'If its disk is mounted read-write, {edit} ReadWritePaths="{folder}"'
    user = str(os.geteuid())
    with suppress(KeyError):
        user = pwd.getpwuid(os.geteuid()).pw_name
    return f"Use a folder only for images, and run `install -d -o {user} -m 711 {shlex.quote(str(folder))}` as root"
