"""Measures free space."""

from __future__ import annotations

import shutil
from pathlib import Path

from jetbridge.model.space import Space, reserve_for


def measure(folder: Path, min_free_mb: int | None) -> Space:
    """Measure the file system that holds ``folder``, or will hold it. Blocks reserved for root do not count as free."""
    usage = shutil.disk_usage(_nearest_existing(folder))
    return Space(str(folder), usage.total, usage.free, reserve_for(usage.total, min_free_mb))


def same_file_system(first: Path, second: Path) -> bool:
    return _nearest_existing(first).stat().st_dev == _nearest_existing(second).stat().st_dev


def _nearest_existing(folder: Path) -> Path:
    return next(path for path in (folder.absolute(), *folder.absolute().parents) if path.exists())
