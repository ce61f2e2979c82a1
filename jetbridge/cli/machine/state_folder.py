"""Finds the state folder for the commands that work on the service's own files."""

from __future__ import annotations

import os
from pathlib import Path

from jetbridge.client import locations


def state_dir_to_administer(state_dir: Path | None) -> Path:
    """Like ``state_dir_to_query``. If the user's own folder has no service, return the machine's, if they can write it."""
    from jetbridge.install.layout import installed_state
    from jetbridge.service.statedir import DATABASE_NOTE

    folder = locations.state_dir_to_query(state_dir)
    if state_dir or any((folder / name).exists() for name in ("jetbridge.sqlite3", DATABASE_NOTE)):
        return folder
    installed = (named := installed_state(locations.SYSTEM)) and locations.SYSTEM / named.relative_to("/")
    return installed if installed and os.access(installed, os.W_OK) else folder
