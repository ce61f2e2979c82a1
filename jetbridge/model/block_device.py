"""A volume as a part of a server."""

from __future__ import annotations

import enum
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from string import ascii_lowercase
from typing import ClassVar

from jetbridge.limits import SATA_VOLUMES
from jetbridge.model.volume import NewVolume, VolumeConnection

SLOTS = {
    "scsi": range(64),
    "sata": range(64, 64 + SATA_VOLUMES.maximum),
}
"""The places of data volumes on each bus. They are stored, and a guest's definition shows them in its disks' names."""


class BlockDeviceState(enum.StrEnum):
    ATTACHING = "attaching"  # a new definition of the guest leaves it out
    ATTACHED = "attached"
    RELEASED = "released"  # no guest has it, and its attachments are to be deleted


@dataclass(frozen=True)
class HostAttachment:
    """An attachment in the Block Storage service. It has a ``connection`` once it has a host."""

    id: str
    connection: VolumeConnection | None = None


@dataclass(frozen=True)
class BlockDevice:
    """A row of ``block_devices``.

    ``volume_id`` is None until the build has created the volume from ``source``. ``slot`` is the disk's place on a
    bus of the guest, or None for the boot volume. ``compute_node_id`` is the host of a local volume.

    ``attachments`` is by compute node ID: a move has two. The key None reserves the volume for a server without a host.
    While ``pending`` is set, the service may have other attachments than these.
    """

    uuid: str
    volume_id: str | None
    device: str
    slot: int | None
    state: BlockDeviceState = BlockDeviceState.ATTACHED
    delete_on_termination: bool = False
    tag: str | None = None
    source: NewVolume | None = None
    compute_node_id: int | None = None
    attachments: Mapping[int | None, HostAttachment] = field(default_factory=dict)
    pending: bool = True

    RELEASE_FIELDS: ClassVar = ("state", "pending", "delete_on_termination")

    def detached(self) -> BlockDevice:
        """Return the row once the volume has left a server that still exists. The volume is kept."""
        return replace(self, state=BlockDeviceState.RELEASED, pending=True, delete_on_termination=False)

    def terminated(self) -> BlockDevice:
        """Return the row once the server's guest is gone. A volume whose attach did not finish is always kept."""
        delete_volume = self.delete_on_termination and self.state is not BlockDeviceState.ATTACHING
        return replace(self.detached(), delete_on_termination=delete_volume)

    @property
    def boots(self) -> bool:
        """Whether this is the boot volume."""
        return self.slot is None

    @property
    def on_sata(self) -> bool:
        """Whether this is a data volume that a running guest can neither get nor give up."""
        return self.slot in SLOTS["sata"]

    def connection_on(self, compute_node_id: int | None) -> VolumeConnection | None:
        attachment = self.attachments.get(compute_node_id)
        return attachment.connection if attachment else None


def drive_letters(index: int) -> str:
    """Count as Linux names its drives: a to z, then aa."""
    before, last = divmod(index, len(ascii_lowercase))
    return (drive_letters(before - 1) if before else "") + ascii_lowercase[last]
