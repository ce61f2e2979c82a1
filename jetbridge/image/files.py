"""A compute host's access to the API's own image folder."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import partial
from pathlib import PosixPath

from jetbridge.errors import ServiceUnavailable
from jetbridge.image.client import CHUNK_BYTES
from jetbridge.image.store import ImageDirectory
from jetbridge.model.context import RequestContext
from jetbridge.model.image import Image, ImageStatus
from jetbridge.virt.storage import HostPath, ImageFile


@dataclass(frozen=True)
class FolderImages:
    """``ImageFiles`` for a host that sees the API's image folder."""

    directory: ImageDirectory

    def fetch(self, context: RequestContext | None, image_id: str) -> ImageFile:
        path = PosixPath(self.directory.path(image_id))
        return ImageFile(path, self.directory.disk_format(image_id) or "raw", path.stat().st_size)

    def must_download(self, name: str) -> bool:
        return False

    def upload(self, context: RequestContext | None, image_id: str, file: ImageFile, claim: str | None = None) -> None:
        def prepare(image: Image) -> Image:
            # SAVING is left over from an agent that died during this upload.
            status = ImageStatus.QUEUED if image.status is ImageStatus.SAVING else image.status
            return replace(image, status=status, disk_format=file.disk_format, container_format="bare")

        self.directory.update(image_id, prepare)
        try:
            with open(file.path, "rb") as data:
                self.directory.upload(image_id, iter(partial(data.read, CHUNK_BYTES), b""), file.size, claim=claim)
        except OSError as error:
            raise ServiceUnavailable(reason=f"Could not store image {image_id}: {error}") from error

    def upload_folder(self) -> HostPath | None:
        return HostPath(self.directory.folder)

    def has_data(self, context: RequestContext | None, image_id: str) -> bool:
        return self.directory.get(image_id).status is ImageStatus.ACTIVE

    def delete(self, context: RequestContext | None, image_id: str) -> None:
        self.directory.delete(image_id)

    def cached(self) -> list[str]:
        return []

    def prune(self, cached: Sequence[str], in_use: Sequence[str]) -> None:
        """Do nothing: the folder holds the originals."""
