"""The embedded image store: data in files named by image id, and metadata in the table ``images``.

A file with an image's id is complete, inspected and immutable, because uploads use a temporary name until they end.
It is removed only after the database has recorded the delete. Any process that can open the folder may therefore use
``path``. Each file has a note: a JSON copy of its record, for recovery (see ``notes``).
"""

from __future__ import annotations

import contextlib
import errno
import fcntl
import hashlib
import logging
import os
import tempfile
import uuid
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from functools import lru_cache, partial
from pathlib import Path
from typing import Any

from jetbridge import limits
from jetbridge.config.settings import Settings
from jetbridge.db import image_users, kept_disks
from jetbridge.db import images as rows
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.errors import Conflict, Invalid, NotFound, ServiceUnavailable, TooLarge
from jetbridge.files.durable import sync
from jetbridge.files.space import measure
from jetbridge.formats.boot_loaders import boot_loaders
from jetbridge.image import notes, tiny
from jetbridge.image.formats import inspect, refuse_packed
from jetbridge.image.permissions import restrict
from jetbridge.model import image_use
from jetbridge.model.context import ADMIN_ID
from jetbridge.model.firmware import BootLoaders
from jetbridge.model.image import Image, ImageStatus, Visibility
from jetbridge.model.image_use import ImageUser, Use
from jetbridge.model.space import Space
from jetbridge.quota.images import admit_image, image_allowance, require_space
from jetbridge.quota.resources import Allowance

logger = logging.getLogger(__name__)

MAX_BYTES = limits.IMAGE_BYTES.maximum
"""No uploaded image is larger than this (1 TiB), as a file or as a disk. A server's own disk is limited by its flavor."""

TINY_ID = str(uuid.uuid5(uuid.NAMESPACE_DNS, "tiny.images.jetbridge"))
"""The built-in image has the same id everywhere."""

_CHUNK_BYTES = 1024 * 1024
_UPLOAD_SUFFIX = ".uploading"
BUILTIN_MARKER = ".builtin-installed"


class ImageDirectory:
    """The stored images. ``folder`` is created if it is missing, and several processes can share it.

    A ``project`` argument is the caller's project: error messages name only that project's servers, or all with None.
    """

    def __init__(
        self,
        database: Database,
        folder: Path,
        *,
        max_bytes: int = MAX_BYTES,
        min_free_mb: int | None = None,
        clock: Callable[[], datetime] = utcnow,
        settings: Settings = Settings(),
        make_room: Callable[[Space, int], None] = lambda space, size: None,
    ) -> None:
        self.database = database
        self.folder = folder
        self.max_bytes = max_bytes
        self.min_free_mb = min_free_mb
        self.clock = clock
        self._settings = settings
        self._make_room = make_room
        self._format_of_file = lru_cache(maxsize=1024)(self._read_format)
        self._loaders_of_file = lru_cache(maxsize=1024)(self._read_loaders)
        folder.mkdir(parents=True, exist_ok=True)

    # --- queries ---
    def list(self) -> tuple[Image, ...]:
        """Return the images of all projects."""
        with self.database.read() as conn:
            return tuple(rows.listing(conn))

    def get(self, image_id: str) -> Image:
        """Raises ``NotFound``."""
        with self.database.read() as conn:
            return rows.get(conn, image_id)

    def path(self, image_id: str) -> Path:
        """Return the image's data file. Raises ``NotFound`` if the image does not exist or has no data yet."""
        path = self.folder / image_id
        if not _is_uuid(image_id) or not path.is_file():
            raise NotFound(
                f"The data of image {image_id} could not be found. Restore its file, or upload the image again.",
                noun="The data of image",
                key=image_id,
            )
        return path

    def disk_format(self, image_id: str) -> str | None:
        """Return the format of the image's data. Raises ``NotFound`` like ``path``.

        It is cached, because it never changes and every boot reads it.
        """
        return self._format_of_file(self.path(image_id).name)

    def _read_format(self, image_id: str) -> str | None:
        return self.get(image_id).disk_format

    def boot_loaders(self, image_id: str) -> BootLoaders:
        """Inspect the image's data once. Raises ``NotFound`` like ``path``."""
        return self._loaders_of_file(self.path(image_id).name)

    def _read_loaders(self, image_id: str) -> BootLoaders:
        return boot_loaders((self.path(image_id), self.disk_format(image_id) or "raw"))

    def space(self) -> Space:
        return measure(self.folder, self.min_free_mb)

    def refusal(self, size: int) -> str | None:
        """Say why a file does not fit, although the disks of deleted servers have yielded. Or return None."""
        self._make_room(self.space(), size)
        return self.space().refusal(size)

    def unrecorded_files(self) -> Sequence[Path]:
        """Return the image files that have no database record, as after a restore."""
        files = [path for path in sorted(self.folder.iterdir()) if _is_uuid(path.name)]
        with self.database.read() as conn:
            known = rows.properties(conn, [path.name for path in files])
            return [path for path in files if path.name not in known and not rows.was_deleted(conn, path.name)]

    # --- metadata ---
    def create(self, image: Image) -> Image:
        """Create a queued image, which gets its data later. Raises ``Conflict`` if its id is taken."""
        if (
            image.id != TINY_ID and (self.folder / image.id).exists()
        ):  # it may back a guest that a restored database lacks
            raise Conflict(f"Image ID {image.id} already exists!")
        image = replace(image, status=ImageStatus.QUEUED, created_at=self.clock(), updated_at=self.clock())

        def write(conn: Connection) -> None:
            if image.id != TINY_ID:
                admit_image(conn, self._settings, image.owner, image.id)
            rows.insert(conn, image)

        self.database.write(write)
        logger.info("image %s (%s) of project %s created", image.id, image.name, image.owner)
        return image

    def update(
        self, image_id: str, change: Callable[[Image], Image], *, project: str | None = None, added_bytes: int = 0
    ) -> Image:
        """Replace the image with ``change(image)``, which may raise. A row lock prevents lost updates."""

        def write(conn: Connection) -> Image:
            before = rows.get(conn, image_id, lock=True)
            if added_bytes:
                require_space(image_allowance(conn, before.owner, image_id), added_bytes)
            after = change(before)
            if after.disk_format != before.disk_format and before.status is not ImageStatus.QUEUED:
                raise Invalid(reason="disk_format can't change once an image has data: upload it as a new image")
            image_use.check_change(before, after, self._disk_owners(conn, before), project)
            after = replace(after, updated_at=self.clock())
            rows.update(conn, after)
            return after

        return self.database.write(write)

    def _disk_owners(self, conn: Connection, image: Image) -> Sequence[ImageUser]:
        """A restore cancels a shelve that may have ended since. Only the note then says whose disk the image is."""
        owners = image_users.disk_owners(conn, image.id)
        note = notes.read(self.folder / image.id) if image.protected else None
        if note is not None and note.shelved is not None:
            owners += image_users.unlinked_owners(conn, image.id, note.shelved.uuid)
        return owners

    def delete(self, image_id: str, *, project: str | None = None) -> None:
        """Raises ``Conflict`` while a server needs the image or it is protected, and ``NotFound``."""

        def forget(conn: Connection) -> None:
            image = rows.get(conn, image_id, lock=True)
            kept_disks.end_for_image(conn, image_id)  # first, so that the check sees a concurrent undelete
            image_use.check_delete(image_id, image_users.find(conn, image_id), project)
            if image.protected:
                raise Conflict(f"Image {image_id} is protected: unset that first (openstack image set --unprotected)")
            rows.delete(conn, image_id)

        self.database.write(forget)
        self._remove_file(image_id)

    def release(self, image_id: str) -> None:
        """Delete the image of a disk that its server no longer needs. Raises ``NotFound``.

        If other servers were booted from it, it stays as an ordinary image.
        """

        def forget(conn: Connection) -> bool:
            image = rows.get(conn, image_id, lock=True)
            is_base = any(
                user.use in (Use.BASE, Use.LOST_BASE, Use.RESCUE) for user in image_users.find(conn, image_id)
            )
            if is_base or kept_disks.based_on(conn, image_id):
                rows.update(conn, replace(image, protected=False))
                return False
            rows.delete(conn, image_id)
            return True

        if self.database.write(forget):
            self._remove_file(image_id)

    def _remove_file(self, image_id: str) -> None:
        """Call after the delete is recorded. The next start repeats it after a crash."""
        notes.path_of(self.folder / image_id).unlink(missing_ok=True)
        (self.folder / image_id).unlink(missing_ok=True)
        logger.info("image %s deleted", image_id)

    # --- files without a record ---
    def adopt(self, image_id: str, owner: str) -> Image:
        """Record an unrecorded file as an active image. ``owner`` counts only if the file has no note.

        Raises ``NotFound``, ``Conflict``, and ``Invalid`` for a file that is not safe to open.
        """
        path = self.path(image_id)
        note = notes.read(path)
        placeholder = Image(
            image_id, owner, ImageStatus.QUEUED, self.clock(), f"recovered-{image_id}", Visibility.PRIVATE
        )
        image = _with_data(note.image if note else placeholder, path)

        def record(conn: Connection) -> None:
            rows.insert(conn, replace(image, updated_at=self.clock()))
            if note is not None:
                notes.restore_firmware(conn, note)

        self.database.write(record)
        return image

    def discard(self, image_id: str) -> None:
        """Delete an unrecorded file. Raises ``Conflict`` while a disk needs it."""

        def record(conn: Connection) -> None:
            image_use.check_delete(image_id, image_users.find(conn, image_id), None)
            rows.insert(conn, Image(image_id, ADMIN_ID, ImageStatus.QUEUED, self.clock()))
            rows.delete(conn, image_id)

        self.path(image_id)
        self.database.write(record)
        self._remove_file(image_id)

    # --- data ---
    def begin_upload(
        self, image_id: str, expected_bytes: int | None = None, *, project: str | None = None, claim: str | None = None
    ) -> Upload:
        """Start an upload. A host that uploads a server's disk passes the UUID of the server's resource ``claim``.

        Raises ``Conflict`` unless the image waits for this data, ``TooLarge``, ``OverQuota``, ``Invalid`` without formats.
        """
        with self.database.read() as conn:
            record = rows.get(conn, image_id)
            allowance = image_allowance(conn, record.owner, image_id)
            disk_owners = image_users.disk_owners(conn, image_id)
            image_use.check_upload(image_id, disk_owners, project, claim)
            note = notes.describe(
                conn, record, next((each.server for each in disk_owners if each.use is Use.DISK), None)
            )
        max_bytes = None if disk_owners else self.max_bytes
        _check_size(expected_bytes or 0, max_bytes)
        require_space(allowance, expected_bytes or 0)
        if expected_bytes and image_id != TINY_ID:  # guests may need the space even if the image fits
            self._make_room(self.space(), expected_bytes)
        self._require_space(image_id, expected_bytes or 0)

        def reserve(image: Image) -> Image:
            if image.status is not ImageStatus.QUEUED:
                raise Conflict(f"Image {image_id} is {image.status}: only a queued image takes data")
            if image.disk_format is None or image.container_format is None:
                raise Invalid(reason=f"image {image_id} needs disk_format and container_format before its data")
            return replace(image, status=ImageStatus.SAVING)

        return Upload(self, image_id, reserve, allowance, max_bytes, note)

    def upload(
        self, image_id: str, chunks: Iterable[bytes], expected_bytes: int | None = None, *, claim: str | None = None
    ) -> Image:
        """Store and inspect the data, and make the image active. A failure leaves the image queued, without a file.

        Raises ``Invalid`` if the content does not match ``disk_format`` or is unsafe to open.
        """
        with self.begin_upload(image_id, expected_bytes, claim=claim) as upload:
            for chunk in chunks:
                upload.write(chunk)
            return upload.finish()

    def _require_space(self, image_id: str, size: int) -> None:
        # The built-in image is exempt, because the service must start on a nearly full disk.
        if image_id != TINY_ID and self.space().refusal(size) and (refusal := self.refusal(size)):
            raise TooLarge(f"Image {image_id} does not fit: {refusal}.")

    # --- start ---
    def install_builtin(self) -> None:
        """Clean up after a crash, and install ``tiny`` on the first start. Call this on every start, before serving.

        If an operator deletes ``tiny``, it is not installed again.
        """
        self._recover()
        marker = self.folder / BUILTIN_MARKER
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
        self._finish_stale_upload(TINY_ID)
        if self.get(TINY_ID).status is ImageStatus.QUEUED:
            self.upload(TINY_ID, [tiny.tiny_disk()])
        marker.touch()

    def _recover(self) -> None:
        """Remove what interrupted uploads and deletes left. A file that the database does not know is kept."""
        for path in self.folder.iterdir():
            if path.name.endswith(_UPLOAD_SUFFIX):
                _remove_if_abandoned(path)
            elif _is_uuid(path.name):
                self._recover_file(path)
        for image in self.list():
            if image.status is not ImageStatus.ACTIVE:
                self._finish_stale_upload(image.id)

    def _recover_file(self, path: Path) -> None:
        with self.database.read() as conn:
            deleted = rows.was_deleted(conn, path.name)
        try:
            if deleted:
                self._remove_file(path.name)
            elif path.stat().st_mode & 0o004:
                restrict(path)
        except OSError as error:
            logger.warning("Could not %s image file %s: %s", "remove" if deleted else "restrict access to", path, error)

    def _finish_stale_upload(self, image_id: str) -> None:
        """End an upload that is not running. The image becomes active if its file was published, and otherwise queued."""
        path = self.folder / image_id

        def write(conn: Connection, published: Image | None) -> None:
            image = rows.get(conn, image_id, lock=True)
            if image.status is ImageStatus.ACTIVE or any(self.folder.glob(f"{image_id}.*{_UPLOAD_SUFFIX}")):
                return
            if published is None and image.status is ImageStatus.SAVING:
                logger.warning("The upload of image %s did not finish. The image is queued again", image_id)
            rows.update(conn, replace(published or replace(image, status=ImageStatus.QUEUED), updated_at=self.clock()))

        with contextlib.suppress(NotFound):
            image, published = self.get(image_id), None
            if image.status is not ImageStatus.ACTIVE and path.exists():
                try:
                    published = _with_data(image, path)
                except (Invalid, OSError) as error:
                    logger.error("Image %s stays queued, because its file %s is unusable: %s", image_id, path, error)
            if published is not None or image.status is ImageStatus.SAVING:
                self.database.write(partial(write, published=published))


def _check_size(size: int, max_bytes: int | None, noun: str = "The image") -> None:
    if max_bytes is not None and size > max_bytes:
        raise TooLarge(noun=noun, limit=max_bytes)


class _Digest:
    """The size and checksums of an image's data."""

    def __init__(self) -> None:
        self.size = 0
        self._md5 = hashlib.md5(usedforsecurity=False)
        self._sha512 = hashlib.sha512()

    def update(self, chunk: bytes) -> None:
        self.size += len(chunk)
        self._md5.update(chunk)
        self._sha512.update(chunk)

    def facts(self, virtual_size: int) -> Mapping[str, Any]:
        """Return the fields of an active image that has this data."""
        return {
            "status": ImageStatus.ACTIVE,
            "size": self.size,
            "virtual_size": virtual_size,
            "checksum": self._md5.hexdigest(),
            "os_hash_algo": "sha512",
            "os_hash_value": self._sha512.hexdigest(),
        }


def _detect_format(path: Path) -> str:
    for name in ("raw", "iso"):
        with contextlib.suppress(Invalid):
            inspect(path, name)
            return name
    return "qcow2"


def _with_data(image: Image, path: Path) -> Image:
    """Return the image as active, with the facts of its published file. Raises ``Invalid``."""
    note = notes.read(path)
    disk_format = (note.image.disk_format if note else None) or _detect_format(path)
    inspected, digest = inspect(path, disk_format), _Digest()
    with path.open("rb") as file:
        while chunk := file.read(_CHUNK_BYTES):
            digest.update(chunk)
    formats = {"disk_format": disk_format, "container_format": image.container_format or "bare"}
    return replace(image, **{**formats, **digest.facts(inspected.virtual_size)})


def _remove_if_abandoned(path: Path) -> None:
    with contextlib.suppress(BlockingIOError, FileNotFoundError), path.open("r+b") as file:
        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        path.unlink()


class Upload:
    """One upload into its own temporary file, which stays locked while it runs. ``close`` without ``finish`` undoes it."""

    def __init__(
        self,
        directory: ImageDirectory,
        image_id: str,
        reserve: Callable[[Image], Image],
        allowance: Allowance | None,
        max_bytes: int | None,
        note: notes.ImageNote,
    ) -> None:
        self._max_bytes = max_bytes
        self._note = note
        self._allowance = allowance
        self._directory = directory
        descriptor, name = tempfile.mkstemp(_UPLOAD_SUFFIX, f"{image_id}.", directory.folder)
        self._path = Path(name)
        self._file = os.fdopen(descriptor, "wb")
        try:
            fcntl.flock(self._file, fcntl.LOCK_EX)
            self.image = directory.update(image_id, reserve)
        except BaseException:
            self._path.unlink(missing_ok=True)
            self._file.close()
            raise
        self._digest = _Digest()
        self._finished = False

    def __enter__(self) -> Upload:
        return self

    def __exit__(self, *exc: object) -> None:
        self.close()

    def write(self, chunk: bytes) -> None:
        """Raises ``TooLarge``, also when other writers have used up the free space, and ``OverQuota``."""
        size = self._digest.size + len(chunk)
        _check_size(size, self._max_bytes)
        require_space(self._allowance, size)
        self._directory._require_space(self.image.id, len(chunk))
        with self._disk_errors():
            self._file.write(chunk)
        self._digest.update(chunk)

    def finish(self) -> Image:
        """Inspect the uploaded data and make the image active. Raises ``Invalid``."""
        assert self.image.disk_format is not None
        with self._disk_errors():
            self._file.flush()
            os.fsync(self._file.fileno())
        refuse_packed(self._path, self.image.disk_format)
        inspected = inspect(self._path, self.image.disk_format)
        _check_size(inspected.virtual_size, self._max_bytes, "The image's disk")
        restrict(self._path)
        publish = partial(self._publish, self._digest.facts(inspected.virtual_size))
        image = self._directory.update(self.image.id, publish, added_bytes=self._digest.size)
        self._finished = True
        logger.info("image %s (%s) is active: %d bytes of %s", image.id, image.name, image.size, image.disk_format)
        return image

    def _publish(self, facts: Mapping[str, Any], image: Image) -> Image:
        """Rename the file while the image's row is locked, so that an active image's data is never replaced."""
        if (image.status, image.disk_format) != (ImageStatus.SAVING, self.image.disk_format):
            raise Conflict(f"Image {image.id} changed during the upload and is now {image.status}.")
        target = self._directory.folder / image.id
        if not target.exists():
            if image.id != TINY_ID:
                with self._disk_errors():
                    notes.write(target, replace(self._note, image=image))
            self._path.replace(target)
            sync(target.parent)
        elif not os.path.samestat(target.stat(), os.fstat(self._file.fileno())):  # unless the transaction is repeated
            raise Conflict(f"Image {image.id} already has a file, which is never replaced. Create a new image.")
        return replace(image, **facts)

    def close(self) -> None:
        self._path.unlink(missing_ok=True)
        with contextlib.suppress(OSError):  # a full disk refuses the buffered rest of a failed upload
            self._file.close()
        if not self._finished:
            self._directory._finish_stale_upload(self.image.id)

    @contextlib.contextmanager
    def _disk_errors(self) -> Any:
        try:
            yield
        except OSError as error:
            if error.errno not in (errno.ENOSPC, errno.EDQUOT, errno.EFBIG):
                raise
            free = self._directory.space().free
            raise ServiceUnavailable(
                reason=f"the image does not fit: {self._directory.folder} has {free} bytes left ({error.strerror})"
            ) from None


def _is_uuid(text: str) -> bool:
    try:
        return str(uuid.UUID(text)) == text
    except ValueError:
        return False
