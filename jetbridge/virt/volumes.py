"""The interface to a host's volume folder."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Protocol

import xxhash

from jetbridge.model.firmware import BootLoaders
from jetbridge.model.space import Space
from jetbridge.tls.pinned import KeyPair
from jetbridge.virt.storage import HostPath, ImageFile, Progress, Remote

PAGE_ENTRIES = 200


@dataclass(frozen=True)
class VolumeFolderFacts:
    """``folder_id`` is None until the first volume is stored. ``problem`` says why no volume can be stored."""

    path: HostPath
    folder_id: str | None
    problem: str | None


@dataclass(frozen=True)
class VolumeEntry:
    """A volume's file. ``note_digest`` is the ``digest_of`` its description."""

    id: str
    size_gb: int
    note_digest: str


@dataclass(frozen=True)
class VolumeExport:
    """Describes a volume's file to the host that copies it. ``size`` leaves out holes. Any write changes ``version``."""

    size: int
    version: str


@dataclass(frozen=True)
class InactiveFile:
    """A copy of a volume that no guest can use. It is ``partial`` until all its data has arrived. ``size`` leaves out holes."""

    volume_id: str
    key: str
    size: int
    partial: bool


def digest_of(note: str) -> str:
    """Return a checksum that shows whether a description has changed. It does not authenticate it."""
    return xxhash.xxh3_128_hexdigest(note.encode(errors="replace"))


class VolumeFiles(Protocol):
    """The raw files of the host's volumes and snapshots, by ID. ``VolumeFolder`` implements and documents the methods."""

    def facts(self) -> VolumeFolderFacts: ...
    def initialise(self) -> str: ...
    def space(self, min_free_mb: int | None) -> Space: ...
    def path(self, volume_id: str) -> HostPath: ...
    def size_gb(self, volume_id: str) -> int | None: ...
    def allocated(self, volume_id: str) -> int: ...
    def boot_loaders(self, volume_id: str) -> BootLoaders: ...
    def entries(self, after: str = "") -> list[VolumeEntry]: ...
    def note(self, volume_id: str) -> str: ...
    def store_note(self, volume_id: str, text: str) -> None: ...
    def create(self, volume_id: str, size_gb: int, image: ImageFile | None) -> None: ...
    def copy(
        self,
        volume_id: str,
        size_gb: int,
        source_id: str,
        domain: str | None,
        progress: Progress = lambda percent: None,
    ) -> None: ...
    def as_image(self, volume_id: str, disk_format: str) -> ImageFile: ...
    def clear_staging(self, volume_id: str) -> None: ...
    def grow(self, volume_id: str, size_gb: int) -> None: ...
    def delete(self, volume_id: str) -> None: ...
    def version(self, volume_id: str, key: str | None = None) -> str | None: ...
    def export(self, volume_id: str) -> VolumeExport: ...
    def relay(self, volume_id: str, address: str, tls: KeyPair | None) -> tuple[int, str]: ...
    def fetch(self, volume_id: str, key: str | None, size_gb: int, remote: Remote, progress: Progress) -> None: ...
    def inactive_files(self) -> list[InactiveFile]: ...
    def deactivate(self, volume_id: str, key: str) -> None: ...
    def activate(self, volume_id: str, key: str) -> None: ...
    def discard(self, volume_id: str, key: str) -> None: ...
