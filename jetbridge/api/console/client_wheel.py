"""Packs the installed package as a wheel, so that a member installs the service's own version without a clone.

The small wheel has the same name, version and files as the full one, and fewer requirements. A second distribution
would share its files with the first, and delete them when it is uninstalled.
"""

from __future__ import annotations

import base64
import csv
import hashlib
import io
import os
import threading
import zipfile
from collections.abc import Iterator
from functools import cache
from importlib.metadata import Distribution, distributions
from pathlib import Path

from jetbridge.client.extras import EXTRA, EXTRA_REQUIREMENTS, REQUIREMENTS

PACKAGE = Path(__file__).parents[2]
_METADATA = ("METADATA", "WHEEL", "entry_points.txt", "licenses/LICENSE")
_PACKING = threading.Lock()


def file_name(*, small: bool = False) -> str:
    return f"{_stem()}-0client-py3-none-any.whl" if small else f"{_stem()}-py3-none-any.whl"


def content(*, small: bool = False) -> bytes:
    with _PACKING:  # simultaneous first requests pack only once
        return _packed(small)


@cache
def installer() -> bytes:
    """Return the program of ``client_installer``, with the small wheel in it."""
    program = Path(__file__).with_name("client_installer.py").read_text(encoding="utf-8")
    wheel = base64.b64encode(content(small=True)).decode()
    return f"{program}\n\nmain({file_name(small=True)!r}, {wheel!r})\n".encode()


@cache
def _packed(small: bool) -> bytes:
    files = dict(_package_files())
    installed, folder = _installed(), f"{_stem()}.dist-info"
    for name in _METADATA:
        if (text := installed.read_text(name)) is not None:
            files[f"{folder}/{name}"] = text.encode()
    if small:
        files[f"{folder}/METADATA"] = _with_client_requirements(files[f"{folder}/METADATA"].decode()).encode()
        files[f"{folder}/WHEEL"] = files[f"{folder}/WHEEL"].rstrip() + b"\nBuild: 0client\n"
    record = io.StringIO()
    rows = [(name, _digest(data), len(data)) for name, data in files.items()]
    csv.writer(record).writerows([*rows, (f"{folder}/RECORD", "", "")])
    files[f"{folder}/RECORD"] = record.getvalue().encode()
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as wheel:
        for name, data in files.items():
            wheel.writestr(name, data)
    return packed.getvalue()


def _with_client_requirements(metadata: str) -> str:
    head, _, description = metadata.partition("\n\n")
    fields = [line for line in head.splitlines() if not line.startswith(("Requires-Dist:", "Provides-Extra:"))]
    fields += [f"Requires-Dist: {each}" for each in REQUIREMENTS]
    fields.append(f"Provides-Extra: {EXTRA}")
    fields += [f'Requires-Dist: {each}; extra == "{EXTRA}"' for each in EXTRA_REQUIREMENTS.values()]
    return "\n".join([*fields, "", description])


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
