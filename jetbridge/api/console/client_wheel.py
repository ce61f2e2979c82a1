"""Packs the installed package as a wheel, so that a member installs the service's own version without a clone."""

from __future__ import annotations

import base64
import csv
import hashlib
import io
import os
import zipfile
from collections.abc import Iterator
from functools import cache
from importlib.metadata import Distribution, distributions
from pathlib import Path

PACKAGE = Path(__file__).parents[2]
_METADATA = ("METADATA", "WHEEL", "entry_points.txt", "licenses/LICENSE")


def file_name() -> str:
    return f"{_stem()}-py3-none-any.whl"


@cache
def content() -> bytes:
    files = dict(_package_files())
    installed, folder = _installed(), f"{_stem()}.dist-info"
    for name in _METADATA:
        if (text := installed.read_text(name)) is not None:
            files[f"{folder}/{name}"] = text.encode()
    record = io.StringIO()
    rows = [(name, _digest(data), len(data)) for name, data in files.items()]
    csv.writer(record).writerows([*rows, (f"{folder}/RECORD", "", "")])
    files[f"{folder}/RECORD"] = record.getvalue().encode()
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as wheel:
        for name, data in files.items():
            wheel.writestr(name, data)
    return packed.getvalue()


def _installed() -> Distribution:
    """Pass over the egg-info that a build leaves in a clone. It lacks the files that a wheel needs."""
    return next(each for each in distributions(name="jetbridge") if each.read_text("WHEEL"))


def _stem() -> str:
    return f"jetbridge-{_installed().version}"


def _package_files() -> Iterator[tuple[str, bytes]]:
    for folder, subfolders, names in os.walk(PACKAGE, followlinks=True):  # in a clone, the manual is a link
        subfolders[:] = sorted(filter(_is_shipped, subfolders))
        for name in sorted(filter(_is_shipped, names)):
            path = Path(folder, name)
            yield path.relative_to(PACKAGE.parent).as_posix(), path.read_bytes()


def _is_shipped(name: str) -> bool:
    return name != "__pycache__" and not name.startswith(".")


def _digest(data: bytes) -> str:
    return "sha256=" + base64.urlsafe_b64encode(hashlib.sha256(data).digest()).decode().rstrip("=")
