"""Caches build products under ``.lab/`` until their inputs change."""

from __future__ import annotations

import fcntl
import hashlib
import shutil
import subprocess
from collections.abc import Callable, Sequence
from pathlib import Path

PROJECT = Path(__file__).resolve().parent.parent
LAB = PROJECT / "lab"
CACHE = PROJECT / ".lab"


class LabError(Exception):
    """A lab command or build failed. The message includes the tool's output."""


def run(command: Sequence[str | Path], *, cwd: Path | None = None, input: bytes | None = None) -> bytes:
    """Run a command and return its standard output. On failure, raise ``LabError`` with its standard error."""
    done = subprocess.run([str(word) for word in command], cwd=cwd, input=input, capture_output=True, check=False)
    if done.returncode:
        text = (done.stderr or done.stdout).decode(errors="replace").strip()
        raise LabError(f"{' '.join(map(str, command))} failed ({done.returncode}): {text}")
    return done.stdout


def fingerprint(files: Sequence[Path], *facts: str) -> str:
    digest = hashlib.sha256()
    for fact in facts:
        digest.update(f"{fact}\0".encode())
    for file in sorted(files):
        digest.update(f"{file.name}\0".encode())
        digest.update(hashlib.sha256(file.read_bytes()).digest())
    return digest.hexdigest()


def built(name: str, inputs: str, build: Callable[[Path], None]) -> Path:
    """Return the folder ``.lab/NAME``, after running ``build(folder)`` if ``inputs`` changed since the last build.

    A failed build is never mistaken for a complete one.
    """
    CACHE.mkdir(exist_ok=True)
    with (CACHE / f"{name}.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        return _build_if_stale(name, inputs, build)


def _build_if_stale(name: str, inputs: str, build: Callable[[Path], None]) -> Path:
    folder = CACHE / name
    stamp = folder / ".inputs"
    if stamp.is_file() and stamp.read_text() == inputs:
        return folder
    print(f"lab: building {name}", flush=True)
    fresh = CACHE / f"{name}.new"
    shutil.rmtree(fresh, ignore_errors=True)
    fresh.mkdir(parents=True)
    build(fresh)
    shutil.rmtree(folder, ignore_errors=True)
    fresh.rename(folder)
    stamp.write_text(inputs)
    return folder
