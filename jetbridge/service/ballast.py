"""Holds disk space in a file, and frees it when the disk is full, so that SQLite can still record a delete."""

from __future__ import annotations

import logging
import os
from pathlib import Path

from jetbridge.files.space import measure
from jetbridge.model.space import MIB, size_text

logger = logging.getLogger(__name__)

FILE = "ballast"
BYTES = 16 * MIB
CHECK_SECONDS = 1.0
_FULL_BELOW_BYTES = MIB
_RECREATE_ABOVE_BYTES = 8 * BYTES


def adjust(folder: Path) -> None:
    """Delete the file if the disk is full. Create it once there is plenty of free space."""
    path = folder / FILE
    try:
        free = measure(folder, 0).free
        if free < _FULL_BELOW_BYTES and path.exists():
            path.unlink()
            logger.error("The disk of %s is full; freed %s for the database. Make room now", folder, size_text(BYTES))
        elif free > _RECREATE_ABOVE_BYTES and not path.exists():
            with path.open("wb") as file:
                os.posix_fallocate(file.fileno(), 0, BYTES)
    except OSError as error:
        logger.debug("Could not adjust %s: %s", path, error)
