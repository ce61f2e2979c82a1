"""Writes a backup: a tar file with a manifest, followed by the files that the manifest lists."""

from __future__ import annotations

import hashlib
import os
import tarfile
import tempfile
import time
from collections.abc import Callable, Mapping
from contextlib import ExitStack
from datetime import UTC, datetime
from pathlib import Path
from typing import Literal

from pydantic import BaseModel

from jetbridge import __version__
from jetbridge.db.snapshot import frozen, snapshot, unfinished_operations
from jetbridge.errors import Conflict, JetbridgeError, NotFound
from jetbridge.files.space import measure, same_file_system
from jetbridge.image import notes
from jetbridge.service.operator_files import settings_in
from jetbridge.service.statedir import DATABASE_NOTE

MANIFEST = "manifest.json"
DATABASE, IMAGE, IMAGE_NOTE = "database", "image", "image note"
MAIN_DATABASE = "jetbridge.sqlite3"
RETRY_SECONDS = 2.0
DATABASES = {MAIN_DATABASE: "Jetbridge's database", "placement.sqlite3": "Placement's database"}


class Entry(BaseModel):
    """``path`` is relative to the state folder for a file inside it."""

    path: Path
    purpose: str
    sha256: str


class Manifest(BaseModel):
    format: Literal[1] = 1
    version: str
    created: str
    revision: str | None = None
    files: list[Entry] = []
    left_out: list[str]
    unfinished: list[str] = []  # the operations that a restore cancels


def write_backup(
    target: Path,
    state: Path,
    files: Mapping[Path, str],
    images: Path | None,
    progress: Callable[[str], None],
    timeout: float | None,
) -> Manifest:
    """Back up a running or stopped service. ``files`` maps the operator's files to their purposes.

    ``timeout`` is the longest wait for a moment in which no operation runs. With None, there is no wait.
    """
    if target.exists():
        raise Conflict(f"{target} already exists. Give another file name.")
    min_free_mb = settings_in(files).min_free_disk_mb
    try:
        shares_disk = images is not None and any(same_file_system(target.parent, each) for each in (state, images))
        with tempfile.TemporaryDirectory(prefix=".backup-", dir=target.parent) as folder:
            manifest, sources = _collect(state, files, images, Path(folder), progress, timeout)
            archive = Path(folder) / "archive"
            archive.touch(0o600)
            (Path(folder) / MANIFEST).write_text(manifest.model_dump_json(indent=1), encoding="utf-8")
            with archive.open("wb") as file:
                with tarfile.open(fileobj=file, mode="w:gz", compresslevel=1, dereference=True) as tar:
                    tar.add(Path(folder) / MANIFEST, MANIFEST)
                    for entry, source in zip(manifest.files, sources, strict=True):
                        if shares_disk and entry.purpose == IMAGE:
                            _require_space(target, source, min_free_mb)
                        progress(f"writing {entry.purpose} {entry.path}")
                        tar.add(source, str(entry.path))
                file.flush()
                os.fsync(file.fileno())
            archive.rename(target)
    except OSError as error:
        raise JetbridgeError(f"Cannot write the backup {target}: {error}") from None
    return manifest


def _require_space(target: Path, image: Path, min_free_mb: int | None) -> None:
    """Check each image on its own, because the compressed size of all of them is not known beforehand."""
    if refusal := measure(target.parent, min_free_mb).refusal(image.stat().st_size):
        raise Conflict(
            f"No backup was written. Image {image.name} does not fit: {refusal}, or back up to another file system."
        )


def _snapshot_databases(
    manifest: Manifest, sources: list[Path], scratch: Path, progress: Callable[[str], None], timeout: float | None
) -> None:
    """Copy all databases as of one moment, if possible between operations. A request in the queue may wait for ever."""
    deadline, last_reported = time.monotonic() + (timeout or 0), None
    while True:
        with ExitStack() as stack:
            originals = {path.name: stack.enter_context(frozen(path)) for path in sources}
            unfinished = unfinished_operations(originals[MAIN_DATABASE]) if MAIN_DATABASE in originals else []
            running = next((text for text, waits in unfinished if not waits), None)
            if timeout and running not in (None, last_reported):
                last_reported = running
                progress(f"waiting for the {running}; it can end only while the service runs")
            if running is None or time.monotonic() >= deadline:
                revisions = {path.name: snapshot(path, scratch / path.name, originals[path.name]) for path in sources}
                manifest.revision, manifest.unfinished = revisions.get(MAIN_DATABASE), [text for text, _ in unfinished]
                return
        time.sleep(max(min(RETRY_SECONDS, deadline - time.monotonic()), 0))


def _collect(
    state: Path,
    files: Mapping[Path, str],
    images: Path | None,
    scratch: Path,
    progress: Callable[[str], None],
    timeout: float | None,
) -> tuple[Manifest, list[Path]]:
    manifest = Manifest(
        version=__version__,
        created=datetime.now(UTC).isoformat(timespec="seconds"),
        left_out=[
            "guest disks, NVRAM, TPM state and libvirt definitions",
            "the data of volumes and their snapshots",
            "tokens, invitations, logs, clouds.yaml and systemd units",
        ],
    )
    sources = []

    def add(path: Path, purpose: str, source: Path) -> None:
        stored = path.relative_to(state) if path.is_relative_to(state) else path
        manifest.files.append(Entry(path=stored, purpose=purpose, sha256=checksum(source)))
        sources.append(source)

    external, databases = (state / DATABASE_NOTE).exists(), []
    for name, title in DATABASES.items():
        if not (state / name).is_file() or not (state / name).stat().st_size or (external and name == MAIN_DATABASE):
            manifest.left_out.append(f"{title}, which is not in the state folder (dump it with its own tools)")
        else:
            databases.append(state / name)
    _snapshot_databases(manifest, databases, scratch, progress, timeout)
    for path in databases:
        add(path, DATABASE, scratch / path.name)
    if not sources and not external:
        raise NotFound(f"There is no database in {state}. Give the service's --state-dir.")
    for path, purpose in files.items():
        if path.exists():
            add(path, purpose, path)
        else:
            manifest.left_out.append(f"{purpose} {path}, which no longer exists")
    if not files:
        manifest.left_out.append("configuration, users and keys (none are known; give --config-file)")
    if images is None:
        manifest.left_out.append("image data (add --with-images)")
    if images:
        for path in sorted(images.glob("????????-????-????-????-????????????")):
            progress(f"reading image {path.name}")
            add(path, IMAGE, path)
            if (note := notes.path_of(path)).exists():
                add(note, IMAGE_NOTE, note)
    return manifest, sources


def checksum(path: Path) -> str:
    with path.open("rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()
