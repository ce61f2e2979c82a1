"""Stores the disks of an uploaded archive as private images, so that the image service inspects and counts them.

The images are recorded first, so that the conductor deletes them if this process dies.
"""

from __future__ import annotations

import logging
import time
from collections.abc import AsyncIterator, Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from functools import partial
from typing import TypeVar

import anyio
from fastapi import Request
from starlette.requests import ClientDisconnect

from jetbridge import archive, limits
from jetbridge.api.call import Call
from jetbridge.api.image.routes import merged_chunks
from jetbridge.db import imported_images
from jetbridge.errors import Invalid, JetbridgeError, ServiceUnavailable
from jetbridge.image import fields
from jetbridge.image.snapshots import Snapshots
from jetbridge.model.image import Image

logger = logging.getLogger(__name__)

T = TypeVar("T")

IDLE_SECONDS = 120.0
"""An upload fails if no piece of it arrives for this long."""
_HEARTBEAT_SECONDS = 30.0


async def in_thread(call: Call, request: Request, work: Callable[[Iterable[bytes]], T]) -> T:
    """Pass the request's body to ``work``, on one of the threads for imports."""
    threads = call.services.import_threads
    if not threads.available_tokens:
        raise ServiceUnavailable(reason=f"{limits.IMPORTS.maximum} imports are running. Retry when one has ended")
    return await anyio.to_thread.run_sync(work, _read_from_thread(merged_chunks(request.stream())), limiter=threads)


def _read_from_thread(stream: AsyncIterator[bytes]) -> Iterator[bytes]:
    """Read a request's body from a worker thread. A lost client ends it early."""

    async def receive() -> bytes:
        with anyio.move_on_after(IDLE_SECONDS), suppress(ClientDisconnect):
            return await anext(stream, b"")
        return b""

    while piece := anyio.from_thread.run(receive):
        yield piece


class UploadedDisks:
    """``firmware`` has the archive's firmware files by name, once ``receive`` has returned."""

    def __init__(self, call: Call) -> None:
        self._call, self._store = call, Snapshots(call.services.settings, call.services.images)
        self._renewed_at = time.monotonic()
        self.image_ids: list[str] = []
        self.firmware: dict[str, bytes] = {}

    def describe(self, disk: archive.Member) -> Image:
        """Return the record of an image that exists only until a host has copied it."""
        body = {
            "name": f"restore-imported-{disk.name}",
            "description": "Part of a restore. Jetbridge deletes it when the restore ends.",
            "visibility": "private",
            "container_format": "bare",
            "disk_format": disk.disk_format,
        }
        return fields.new_image(self._call.context, body, self._call.services.new_id())

    def receive(self, reader: archive.Reader, images: Mapping[str, Image]) -> None:
        """Verify the whole archive, and store the files that ``images`` names. Call ``discard`` after a failure."""
        for member, data in reader.members():
            data = self._with_heartbeat(data)
            if member.role in archive.FIRMWARE_FILES:
                self.firmware[archive.FIRMWARE_FILES[member.role]] = b"".join(data)
            elif member.name in images:
                is_overlay = member.role == "root" and reader.manifest.file("base")
                self._add(images[member.name], member, archive.with_backing(data, "") if is_overlay else data)
            else:
                for _ in data:
                    pass
        self._call.check_login()  # storing the last disk may have taken long

    def wait(self, is_done: Callable[[], bool]) -> None:
        """Keep the images until ``is_done`` says that the hosts have read them."""
        start = time.monotonic()
        while not is_done():
            time.sleep(min(0.02 + (time.monotonic() - start) / 4, 1))
            self._renew()

    def discard(self) -> None:
        for image_id in self.image_ids:
            try:
                self._store.delete(self._call.context, image_id)
                self._call.services.database.write(partial(imported_images.forget, image_id=image_id))
            except JetbridgeError as error:
                logger.warning("Could not delete image %s of an import; the conductor will: %s", image_id, error)

    def _add(self, image: Image, member: archive.Member, data: Iterable[bytes]) -> None:
        self._call.services.database.write(partial(imported_images.add, image_id=image.id))
        self.image_ids.append(image.id)
        try:
            self._store.store(self._call.context, image, data, member.size)
        except archive.BadExport:
            raise
        except Invalid as error:
            raise Invalid(f"The file {member.name} of the export is damaged or unsafe: {error.message}") from None

    def _with_heartbeat(self, data: Iterable[bytes]) -> Iterator[bytes]:
        for piece in data:
            self._renew()
            yield piece

    def _renew(self) -> None:
        if time.monotonic() - self._renewed_at > _HEARTBEAT_SECONDS:
            self._renewed_at = time.monotonic()
            self._call.services.database.write(partial(imported_images.renew, image_ids=self.image_ids))
