"""The embedded image directory: data in files named by the image's id, all else in the table ``images``.

A file under its image's id is whole, inspected and never changes: uploads go to a temporary name beside it and are
renamed at the end. Whoever may open the folder may therefore use ``path`` without asking.
"""

from __future__ import annotations

import contextlib
import errno
import fcntl
import hashlib
import logging
import os
import shutil
import tempfile
import uuid
from collections.abc import Callable, Iterable, Mapping
from dataclasses import replace
from datetime import UTC, datetime
from functools import lru_cache, partial
from pathlib import Path
from typing import Any

from jetbridge import limits
from jetbridge.db import images as rows
from jetbridge.db.engine import Database
from jetbridge.errors import Conflict, Invalid, NotFound, ServiceUnavailable, TooLarge
from jetbridge.image import tiny
from jetbridge.image.formats import inspect
from jetbridge.image.permissions import restrict
from jetbridge.model.context import ADMIN_ID
from jetbridge.model.image import Image, ImageStatus, Visibility
from jetbridge.quota.images import image_allowance, require_space
from jetbridge.quota.resources import Allowance

logger = logging.getLogger(__name__)

MAX_BYTES = limits.IMAGE_BYTES.maximum
"""No image is larger than this (1 TiB): of the upload, and of the disk a guest sees."""

TINY_ID = str(uuid.uuid5(uuid.NAMESPACE_DNS, "tiny.images.jetbridge"))
"""The built-in image has the same id everywhere."""

_UPLOADING = ".uploading"
_INSTALLED = ".builtin-installed"


def utc_now() -> datetime:
    return datetime.now(UTC).replace(tzinfo=None)


class ImageDirectory:
    """``folder`` is made when it doesn't exist. Several processes can share it."""

    def __init__(
        self,
        database: Database,
        folder: Path,
        *,
        max_bytes: int = MAX_BYTES,
        clock: Callable[[], datetime] = utc_now,
    ) -> None:
        self.database = database
        self.folder = folder
        self.max_bytes = max_bytes
        self.clock = clock
        self._format_of_file = lru_cache(maxsize=1024)(self._read_format)
        folder.mkdir(parents=True, exist_ok=True)

    # --- what there is ---
    def list(self) -> tuple[Image, ...]:
        """Every image of every project."""
        with self.database.read() as conn:
            return tuple(rows.listing(conn))

    def get(self, image_id: str) -> Image:
        """Raises ``NotFound``."""
        with self.database.read() as conn:
            return rows.get(conn, image_id)

    def path(self, image_id: str) -> Path:
        """The file that holds the image's data. Raises ``NotFound`` when there is no such image, or no data yet."""
        path = self.folder / image_id
        if not _is_uuid(image_id) or not path.is_file():
            raise NotFound(
                f"The data of image {image_id} could not be found. Restore its file, or upload the image again.",
                noun="The data of image",
                key=image_id,
            )
        return path

    def disk_format(self, image_id: str) -> str | None:
        """Of the image's data, with which it never changes: asked for every server that boots from it. Raises ``NotFound`` as ``path``."""
        return self._format_of_file(self.path(image_id).name)

    def _read_format(self, image_id: str) -> str | None:
        return self.get(image_id).disk_format

    # --- descriptions ---
    def create(self, image: Image) -> Image:
        """Describe an image that gets its data later. Raises ``Conflict`` when its id is taken."""
        if image.id != TINY_ID and (self.folder / image.id).exists():  # it may back a guest that a restore forgot
            raise Conflict(f"Image ID {image.id} already exists!")
        image = replace(image, status=ImageStatus.QUEUED, created_at=self.clock(), updated_at=self.clock())
        self.database.write(lambda conn: rows.insert(conn, image))
        logger.info("image %s (%s) of project %s created", image.id, image.name, image.owner)
        return image

    def update(self, image_id: str, change: Callable[[Image], Image], *, added_bytes: int = 0) -> Image:
        """Replace the image by ``change(image)``, which may raise; nobody else's change is lost."""

        def write(conn: Any) -> Image:
            before = rows.get(conn, image_id, lock=True)
            if added_bytes:
                require_space(image_allowance(conn, before.owner, image_id), added_bytes)
            after = change(before)
            if after.disk_format != before.disk_format and before.status is not ImageStatus.QUEUED:
                raise Invalid(reason="disk_format can't change once an image has data: upload it as a new image")
            after = replace(after, updated_at=self.clock())
            rows.update(conn, after)
            return after

        return self.database.write(write)

    def delete(self, image_id: str) -> None:
        """Raises ``Conflict`` while the image is protected or servers stand on its disk, ``NotFound``."""

        def forget(conn: Any) -> None:
            image = rows.get(conn, image_id)
            if image.protected:
                raise Conflict(f"Image {image_id} is protected: unset that first (openstack image set --unprotected)")
            users = rows.servers_using(conn, image_id)
            if users:
                count = "1 server" if len(users) == 1 else f"{len(users)} servers"
                raise Conflict(
                    f"Image {image_id} is the base of the disks of {count} ({', '.join(users[:3])}"
                    f"{', ...' if len(users) > 3 else ''}): delete them first"
                )
            rows.delete(conn, image_id)

        self.database.write(forget)
        # The row goes first: a file without row is cleaned up at the next start, a row without file would be a lie.
        (self.folder / image_id).unlink(missing_ok=True)
        logger.info("image %s deleted", image_id)

    # --- data ---
    def begin_upload(self, image_id: str, expected_bytes: int | None = None) -> Upload:
        """Raises ``Conflict`` unless the image waits for its data, ``TooLarge``, ``Invalid`` without formats."""
        if expected_bytes is not None:
            self._check_size(expected_bytes)
        with self.database.read() as conn:
            allowance = image_allowance(conn, rows.get(conn, image_id).owner, image_id)
        require_space(allowance, expected_bytes or 0)

        def reserve(image: Image) -> Image:
            if image.status is not ImageStatus.QUEUED:
                raise Conflict(f"Image {image_id} is {image.status}: only a queued image takes data")
            if image.disk_format is None or image.container_format is None:
                raise Invalid(reason=f"image {image_id} needs disk_format and container_format before its data")
            return replace(image, status=ImageStatus.SAVING)

        return Upload(self, image_id, reserve, allowance)

    def upload(self, image_id: str, chunks: Iterable[bytes]) -> Image:
        """Take the data, inspect it, make the image active. What fails leaves the image queued and nothing behind.

        Raises ``Invalid`` when the content is not what ``disk_format`` says or isn't safe to open.
        """
        with self.begin_upload(image_id) as upload:
            for chunk in chunks:
                upload.write(chunk)
            return upload.finish()

    def _check_size(self, size: int) -> None:
        if size > self.max_bytes:
            raise TooLarge(noun="The image", limit=self.max_bytes)

    # --- start ---
    def install_builtin(self) -> None:
        """Call once at every start, before serving: clean up after a crash, and put ``tiny`` there the first time.

        An operator who deletes ``tiny`` doesn't get it back.
        """
        self._recover()
        marker = self.folder / _INSTALLED
        with self.database.read() as conn:
            deleted = rows.was_deleted(conn, TINY_ID)
        known = {image.id: image for image in self.list()}
        if deleted or (marker.exists() and TINY_ID not in known):
            return
        active = TINY_ID in known and known[TINY_ID].status is ImageStatus.ACTIVE
        if active and not (self.folder / TINY_ID).exists():  # restored from a backup without images
            known[TINY_ID] = self.update(TINY_ID, lambda image: replace(image, status=ImageStatus.QUEUED))
        if TINY_ID not in known:
            self.create(
                Image(
                    id=TINY_ID,
                    owner=ADMIN_ID,
                    status=ImageStatus.QUEUED,
                    created_at=self.clock(),
                    name="tiny",
                    visibility=Visibility.PUBLIC,
                    container_format="bare",
                    disk_format="raw",
                    properties={"description": "Boots, writes one line on the serial console, halts"},
                )
            )
        if TINY_ID not in known or known[TINY_ID].status is ImageStatus.QUEUED:
            self.upload(TINY_ID, [tiny.tiny_disk()])
        marker.touch()

    def _recover(self) -> None:
        """Remove what interrupted uploads and deletes left. A file that the database does not know is kept."""
        for path in self.folder.iterdir():
            if path.name.endswith(_UPLOADING):
                _remove_if_abandoned(path)
            elif _is_uuid(path.name):
                self._recover_file(path)
        for image in self.list():
            if image.status is ImageStatus.SAVING:
                with contextlib.suppress(NotFound):
                    self.update(image.id, self._requeue)

    def _recover_file(self, path: Path) -> None:
        with self.database.read() as conn:
            deleted = rows.was_deleted(conn, path.name)
        try:
            if deleted:
                path.unlink(missing_ok=True)
            elif path.stat().st_mode & 0o004:
                restrict(path)
        except OSError as error:
            logger.warning("Could not %s image file %s: %s", "remove" if deleted else "restrict access to", path, error)

    def _requeue(self, image: Image) -> Image:
        """Let the image take data again, unless an upload is running or has finished."""
        if image.status is not ImageStatus.SAVING or any(self.folder.glob(f"{image.id}.*{_UPLOADING}")):
            return image
        logger.warning("The upload of image %s did not finish. The image is queued again", image.id)
        (self.folder / image.id).unlink(missing_ok=True)
        return replace(image, status=ImageStatus.QUEUED)


def _remove_if_abandoned(path: Path) -> None:
    with contextlib.suppress(BlockingIOError, FileNotFoundError), path.open("r+b") as file:
        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        path.unlink()


class Upload:
    """One upload into its own temporary file, which stays locked while it runs. ``close`` without ``finish`` undoes it."""

    def __init__(
        self, directory: ImageDirectory, image_id: str, reserve: Callable[[Image], Image], allowance: Allowance | None
    ) -> None:
        self._allowance = allowance
        self._directory = directory
        descriptor, name = tempfile.mkstemp(_UPLOADING, f"{image_id}.", directory.folder)
        self._path = Path(name)
        self._file = os.fdopen(descriptor, "wb")
        try:
            fcntl.flock(self._file, fcntl.LOCK_EX)
            self.image = directory.update(image_id, reserve)
        except BaseException:
            self._path.unlink(missing_ok=True)
            self._file.close()
            raise
        self._size = 0
        self._md5 = hashlib.md5(usedforsecurity=False)
        self._sha512 = hashlib.sha512()
        self._finished = False

    def __enter__(self) -> Upload:
        return self

    def __exit__(self, *exc: object) -> None:
        self.close()

    def write(self, chunk: bytes) -> None:
        """Raises ``TooLarge``, ``ServiceUnavailable`` when the disk is full."""
        self._size += len(chunk)
        self._directory._check_size(self._size)
        require_space(self._allowance, self._size)
        with self._disk_errors():
            self._file.write(chunk)
        self._md5.update(chunk)
        self._sha512.update(chunk)

    def finish(self) -> Image:
        """Inspect what came and make the image active. Raises ``Invalid``."""
        assert self.image.disk_format is not None
        with self._disk_errors():
            self._file.flush()
            os.fsync(self._file.fileno())
        inspected = inspect(self._path, self.image.disk_format)
        if inspected.virtual_size > self._directory.max_bytes:
            raise TooLarge(noun="The image's disk", limit=self._directory.max_bytes)
        restrict(self._path)
        facts: Mapping[str, Any] = {
            "status": ImageStatus.ACTIVE,
            "size": self._size,
            "virtual_size": inspected.virtual_size,
            "checksum": self._md5.hexdigest(),
            "os_hash_algo": "sha512",
            "os_hash_value": self._sha512.hexdigest(),
        }
        image = self._directory.update(self.image.id, partial(self._publish, facts), added_bytes=self._size)
        self._finished = True
        logger.info("image %s (%s) is active: %d bytes of %s", image.id, image.name, self._size, image.disk_format)
        return image

    def _publish(self, facts: Mapping[str, Any], image: Image) -> Image:
        """Rename the file while the image's row is locked, so that an active image's data is never replaced."""
        if (image.status, image.disk_format) != (ImageStatus.SAVING, self.image.disk_format):
            raise Conflict(f"Image {image.id} changed during the upload and is now {image.status}.")
        target = self._directory.folder / image.id
        # A repeated transaction finds the file renamed already.
        if not (target.exists() and os.path.samestat(target.stat(), os.fstat(self._file.fileno()))):
            self._path.replace(target)
        return replace(image, **facts)

    def close(self) -> None:
        self._path.unlink(missing_ok=True)
        with contextlib.suppress(OSError):  # a full disk refuses the buffered rest of a failed upload
            self._file.close()
        if not self._finished:
            with contextlib.suppress(NotFound):  # deleted meanwhile
                self._directory.update(self.image.id, self._directory._requeue)

    @contextlib.contextmanager
    def _disk_errors(self) -> Any:
        try:
            yield
        except OSError as error:
            if error.errno not in (errno.ENOSPC, errno.EDQUOT, errno.EFBIG):
                raise
            free = shutil.disk_usage(self._directory.folder).free
            raise ServiceUnavailable(
                reason=f"the image does not fit: {self._directory.folder} has {free} bytes left ({error.strerror})"
            ) from None


def _is_uuid(text: str) -> bool:
    try:
        return str(uuid.UUID(text)) == text
    except ValueError:
        return False
