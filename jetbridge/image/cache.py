"""A compute host's cache of downloaded images.

An entry is the file ``ID.DIGEST.FORMAT``. It gets that name only after its checksum (or, without one, its size) and format are verified, and never changes.
Its ``.lock`` file serialises download and removal, also between hosts on shared storage. The lock's mtime is the last use.
"""

from __future__ import annotations

import fcntl
import hashlib
import logging
import os
import re
import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path, PosixPath
from typing import Any

from jetbridge.errors import Invalid, NotFound, ServiceUnavailable
from jetbridge.files.durable import sync
from jetbridge.files.space import measure
from jetbridge.image.formats import CONVERTED_FORMATS, DISK_FORMATS, inspect, refuse_packed
from jetbridge.image.permissions import restrict
from jetbridge.virt.image_conversion import convert_to_qcow2
from jetbridge.virt.storage import ImageFile

logger = logging.getLogger(__name__)

_ENTRY = re.compile(r"[0-9a-fA-F-]{32,36}\.[0-9a-f]{16}\.\w+")


@dataclass(frozen=True)
class CacheFolder:
    folder: Path
    keep_seconds: int
    min_free_mb: int | None = None

    def provide(self, image: Mapping[str, Any], download: Callable[[], Iterable[bytes]]) -> ImageFile:
        """Return the file of an image that the Image API has described, after downloading it if it is missing."""
        image_id = image["id"]
        if image["status"] != "active":
            raise NotFound(f"Image {image_id} is {image['status']}. Only an active image can be used.")
        disk_format = "qcow2" if image["disk_format"] in CONVERTED_FORMATS else image["disk_format"]
        if disk_format not in DISK_FORMATS:
            raise Invalid(
                reason=f"image {image_id} has the unsupported disk_format {image['disk_format']}. Convert it to qcow2 or raw"
            )
        name = f"{image_id}.{_fingerprint(image)[:16]}.{disk_format}"
        if not _ENTRY.fullmatch(name):
            raise Invalid(reason=f"the Image service returned a malformed ID or checksum for image {image_id}")
        entry = PosixPath(self.folder, name)
        try:
            self.folder.mkdir(parents=True, exist_ok=True)
            with _locked(entry) as lock:
                if not entry.exists():
                    self._download(image, download, entry)
                lock.touch()
                return ImageFile(entry, disk_format, entry.stat().st_size)
        except OSError as error:
            raise ServiceUnavailable(reason=f"Could not cache image {image_id} in {self.folder}: {error}") from error

    def must_download(self, name: str) -> bool:
        return not (self.folder / name).exists()

    def cached(self) -> list[str]:
        return [lock.stem for lock in self.folder.glob("*.lock") if _ENTRY.fullmatch(lock.stem)]

    def prune(self, cached: Sequence[str], in_use: Sequence[str]) -> None:
        for entry in (self.folder / name for name in cached if _ENTRY.fullmatch(name)):
            with suppress(BlockingIOError), _locked(entry, fcntl.LOCK_NB) as lock:
                _discard_partials(entry)
                if entry.name in in_use:
                    lock.touch()
                elif time.time() - lock.stat().st_mtime > self.keep_seconds:
                    logger.info("Removing the unused cached image %s", entry)
                    entry.unlink(missing_ok=True)
                    lock.unlink()

    def _require_space(self, size: int) -> None:
        if refusal := measure(self.folder, self.min_free_mb).refusal(size):
            raise OSError(refusal)

    def _download(self, image: Mapping[str, Any], download: Callable[[], Iterable[bytes]], entry: Path) -> None:
        self._require_space(image["size"] or 0)
        logger.info("Downloading image %s (%s bytes) to %s", image["id"], image["size"], entry)
        algorithm, expected = checksum_of(image) or ("md5", None)
        digest = hashlib.new(algorithm)
        partial = _partial(entry)
        try:
            with open(partial, "wb", opener=lambda path, flags: os.open(path, flags, 0o600)) as file:
                for chunk in download():
                    digest.update(chunk)
                    self._require_space(len(chunk))
                    file.write(chunk)
                file.flush()
                os.fsync(file.fileno())
            if image["size"] not in (None, received := partial.stat().st_size) and expected is None:
                raise ServiceUnavailable(
                    reason=f"The Image service sent {received} of the {image['size']} bytes of image {image['id']}. Try again"
                )
            if expected not in (None, digest.hexdigest()):
                raise ServiceUnavailable(
                    reason=f"The data of image {image['id']} does not match its {algorithm} checksum. Upload the image again"
                )
            refuse_packed(partial, image["disk_format"])
            inspect(partial, image["disk_format"])
            if image["disk_format"] in CONVERTED_FORMATS:
                convert_to_qcow2(partial, image["disk_format"], _converted(entry), self._require_space)
                _converted(entry).replace(partial)
                sync(partial)
            restrict(partial)
            partial.replace(entry)
            sync(entry.parent)
        finally:
            _discard_partials(entry)


def checksum_of(image: Mapping[str, Any]) -> tuple[str, str] | None:
    """Return the algorithm and value of the image's strongest checksum. An image added by location has none."""
    if image.get("os_hash_value") and image["os_hash_algo"] in hashlib.algorithms_available:
        return image["os_hash_algo"], image["os_hash_value"]
    if image.get("checksum"):
        return "md5", image["checksum"]
    return None


def _fingerprint(image: Mapping[str, Any]) -> str:
    """Return hexadecimal digits that tell the image from an earlier one with the same ID."""
    if checksum := checksum_of(image):
        return checksum[1]
    return hashlib.sha256(f"{image['created_at']} {image['size']}".encode()).hexdigest()


def _partial(entry: Path) -> Path:
    return entry.with_name(f"{entry.name}.partial")


def _converted(entry: Path) -> Path:
    return entry.with_name(f"{entry.name}.converted")


def _discard_partials(entry: Path) -> None:
    for path in (_partial(entry), _converted(entry)):
        path.unlink(missing_ok=True)


@contextmanager
def _locked(entry: Path, flags: int = 0) -> Iterator[Path]:
    path = entry.with_name(f"{entry.name}.lock")
    while True:
        with path.open("a") as file:
            fcntl.flock(file, fcntl.LOCK_EX | flags)
            if os.fstat(file.fileno()).st_nlink:  # otherwise it was pruned while we waited
                yield path
                return
