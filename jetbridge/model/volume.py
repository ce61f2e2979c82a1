"""Volumes, their snapshots and their attachments, with Cinder's states."""

from __future__ import annotations

import enum
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import TypedDict

from jetbridge.errors import Invalid
from jetbridge.model.image import Image, ImageStatus
from jetbridge.model.space import GIB, size_text


class UploadLocation(TypedDict):
    """Where uploaded disks wait on a host."""

    key: str
    host: str


class VolumeStatus(enum.StrEnum):
    CREATING = "creating"
    AVAILABLE = "available"
    RESERVED = "reserved"
    ATTACHING = "attaching"
    IN_USE = "in-use"
    EXTENDING = "extending"
    UPLOADING = "uploading"
    DELETING = "deleting"
    ERROR = "error"


class AttachmentStatus(enum.StrEnum):
    RESERVED = "reserved"
    ATTACHING = "attaching"
    ATTACHED = "attached"


@dataclass(frozen=True)
class Attachment:
    """A server's attachment of a volume on one host. Cinder may report states that ``AttachmentStatus`` lacks."""

    id: str
    volume_id: str
    server_uuid: str
    status: str = AttachmentStatus.RESERVED
    host: str | None = None
    device: str | None = None
    attached_at: datetime | None = None


@dataclass(frozen=True)
class Volume:
    """A volume. Cinder may report states that ``VolumeStatus`` lacks.

    ``host`` holds a local volume's file, which moves to the host of its server. It is None for a volume in Cinder, and
    for a blank local volume that takes the host of its first server. ``attachments`` may leave out unfinished ones.
    ``image_metadata`` has the properties of the image that it was made from. ``fault`` explains the last failure.
    ``has_new_efi_loader`` is set for a local volume whose image had one, until a server boots it.
    """

    id: str
    project_id: str
    user_id: str
    size_gb: int
    status: str
    name: str | None = None
    description: str | None = None
    bootable: bool = False
    host: str | None = None
    attachments: tuple[Attachment, ...] = ()
    metadata: Mapping[str, str] = field(default_factory=dict)
    image_metadata: Mapping[str, str] = field(default_factory=dict)
    snapshot_id: str | None = None
    source_volume_id: str | None = None
    multiattach: bool = False
    encrypted: bool = False
    fault: str | None = None
    created_at: datetime | None = None
    updated_at: datetime | None = None
    has_new_efi_loader: bool = False


@dataclass(frozen=True)
class VolumeSnapshot:
    """A copy of a volume at one instant. ``host`` is as for ``Volume``."""

    id: str
    volume_id: str
    project_id: str
    user_id: str
    size_gb: int
    status: str
    name: str | None = None
    description: str | None = None
    host: str | None = None
    metadata: Mapping[str, str] = field(default_factory=dict)
    image_metadata: Mapping[str, str] = field(default_factory=dict)
    bootable: bool = False
    fault: str | None = None
    created_at: datetime | None = None
    updated_at: datetime | None = None
    has_new_efi_loader: bool = False


@dataclass(frozen=True)
class NewVolume:
    """A volume to create, from at most one source. ``key`` is a UUID that makes the request repeatable.

    Only the embedded service uses ``host`` and ``image_metadata``. Without a host, a copy is made on that of its source.
    """

    key: str
    size_gb: int
    name: str | None = None
    description: str | None = None
    image_id: str | None = None
    snapshot_id: str | None = None
    source_volume_id: str | None = None
    host: str | None = None
    image_metadata: Mapping[str, str] = field(default_factory=dict)
    metadata: Mapping[str, str] = field(default_factory=dict)
    volume_type: str | None = None
    bootable: bool = False
    has_new_efi_loader: bool = False
    upload: UploadLocation | None = None  # as in an operation's details. It is on ``host``


@dataclass(frozen=True)
class Connector:
    """The host that connects to a volume. ``device`` is the disk's name in the guest, such as /dev/vdb."""

    host: str
    device: str | None = None


@dataclass(frozen=True)
class VolumeConnection:
    """How a host reaches a volume. The data is always raw.

    ``kind`` is ``local`` or ``rbd``. The host finds a local volume's file by ``volume_id``, and the other fields are for
    RBD: ``name`` is POOL/IMAGE, and ``monitors`` has (host, port) pairs. ``limits`` has (name, value) pairs from
    ``IO_LIMITS``. The block sizes are in bytes.
    """

    kind: str
    volume_id: str
    name: str | None = None
    monitors: tuple[tuple[str, str], ...] = ()
    auth_username: str | None = None
    secret_uuid: str | None = None
    read_only: bool = False
    discard: bool = True
    limits: tuple[tuple[str, int], ...] = ()
    logical_block_size: int | None = None
    physical_block_size: int | None = None

    def with_block_sizes_of(self, earlier: VolumeConnection) -> VolumeConnection:
        """Keep the block sizes that the guest has seen. With others, it could not read its partition table."""
        return replace(
            self, logical_block_size=earlier.logical_block_size, physical_block_size=earlier.physical_block_size
        )


LOCAL, RBD = "local", "rbd"
IO_LIMITS = (
    *(
        f"{direction}_{unit}_sec{burst}"
        for direction in ("read", "write", "total")
        for unit in ("bytes", "iops")
        for burst in ("", "_max")
    ),
    "size_iops_sec",
)
"""The keys of Cinder's QoS specs that a hypervisor applies. libvirt uses the same names."""


def image_metadata(image: Image) -> dict[str, str]:
    """Return what a volume records of its image, under Cinder's keys."""
    fields = {
        "image_id": image.id,
        "image_name": image.name,
        "checksum": image.checksum,
        "container_format": image.container_format,
        "disk_format": image.disk_format,
        "min_disk": image.min_disk,
        "min_ram": image.min_ram,
        "size": image.size,
    }
    return {**image.properties, **{key: str(value) for key, value in fields.items() if value is not None}}


_IMAGE_FIELDS = ("image_id", "image_name", "checksum", "container_format", "disk_format", "min_disk", "min_ram", "size")


def image_properties(metadata: Mapping[str, str]) -> dict[str, str]:
    """Return the properties among a volume's ``image_metadata``."""
    return {key: value for key, value in metadata.items() if key not in _IMAGE_FIELDS}


def require_fit(image: Image, size_gb: int) -> None:
    """Raise ``Invalid`` unless a volume of this size can be made from the image."""
    if image.status is not ImageStatus.ACTIVE:
        raise Invalid(f"Image {image.id} is {image.status}. Upload its data first.")
    needed = max(image.virtual_size or 0, image.size or 0, image.min_disk * GIB)
    if needed > size_gb * GIB:
        raise Invalid(
            f"Image {image.id} needs {size_text(needed)}, but the volume's size is {size_gb} GiB."
            f" Choose a size of at least {-(-needed // GIB)}."
        )
