"""The database's side of a local volume's move. ``model/volume_copy.py`` has the order of events.

Each function runs in a write transaction, and locks the volume.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from uuid import uuid4

from jetbridge.db import block_devices, volume_copies, volume_places, volumes
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict
from jetbridge.model.context import RequestContext
from jetbridge.model.local_volume import LocalVolume
from jetbridge.model.operation import Operation
from jetbridge.model.volume import VolumeStatus
from jetbridge.model.volume_copy import CopyRole, VolumeCopy
from jetbridge.model.workflow import storing
from jetbridge.steps import workflows
from jetbridge.volume import hosts

_IS_MOVING = "{} is being moved to another host. Retry when that has ended."


@dataclass(frozen=True)
class Arrival:
    """A finished copy. ``file`` is the inactive file that has the data, which may be a kept one, with its ``version``.

    ``folder_id`` is None for a volume that has no data yet.
    """

    incoming: VolumeCopy
    folder_id: str | None = None
    file: str | None = None
    version: str | None = None


def begin(
    conn: Connection, context: RequestContext, volume: LocalVolume, host: str, parent: int, down_time: int
) -> Operation:
    """Queue the move of a volume or snapshot that no guest has. Its end wakes ``parent``.

    Call it within the gate. Raises like ``reserve``, and ``Promised``.
    """
    # The operation is stored first, because its copy refers to it. A refusal must leave no trace of it.
    with hosts.admitting(conn, host, _check(conn, volume, host, down_time), block_devices.server_of(conn, volume.id)):
        operation = workflows.begin_on_host(
            conn, context, volume.id, "volume-move", str(volume.host), storing(target_host=host, parent=parent)
        )
    reserve(conn, volume.id, host, operation.id, down_time)
    return operation


def reserve(conn: Connection, volume_id: str, host: str, operation_id: int, down_time: int) -> VolumeCopy | None:
    """Reserve space for the volume on ``host``, and keep it from changing. Return None if it need not move.

    It can be repeated. Raises ``Conflict`` if the volume cannot move there.
    """
    volume, arriving = volumes.find(conn, volume_id), volume_copies.arriving(conn, volume_id)
    if volume is None:
        raise Conflict(f"Volume {volume_id} was deleted.")
    if arriving is not None:
        if arriving.operation_id != operation_id:
            raise Conflict(_IS_MOVING.format(volume))
        if arriving.host == host:
            return arriving
        volume_copies.save(conn, replace(arriving, role=CopyRole.RELEASED))
    if volume.host in (None, host):
        return None
    with hosts.reserving(conn, host, _check(conn, volume, host, down_time)):
        incoming = VolumeCopy(str(uuid4()), host, volume_id, CopyRole.INCOMING, operation_id, volume.size_gb)
        return volume_copies.save(conn, incoming)


def _check(conn: Connection, volume: LocalVolume, host: str, down_time: int) -> int:
    """Return the GiB that the volume needs on ``host``. Raises ``Conflict`` if it cannot move there now."""
    require_movable(conn, volume, down_time)
    # A returning volume takes the place of its kept copy.
    return max(volume.size_gb - sum(each.size_gb for each in kept_on(conn, volume.id, host)), 0)


def require_movable(conn: Connection, volume: LocalVolume, down_time: int) -> None:
    """Raise ``Conflict`` if the volume cannot leave its host now."""
    if volume_copies.arriving(conn, volume.id):
        raise Conflict(_IS_MOVING.format(volume))
    if reason := volume_places.obstacle(conn, volume, down_time):
        raise Conflict(f"{volume} cannot move: it {reason}.")


def kept_on(conn: Connection, volume_id: str, host: str) -> list[VolumeCopy]:
    return volume_copies.listing(conn, volume_id=volume_id, host=host, role=CopyRole.KEPT.value)


def abandon(conn: Connection, operation_id: int) -> None:
    """Give up the operation's unfinished moves. Their volumes stay valid where they are."""
    for each in volume_copies.listing(conn, operation_id=operation_id, role=CopyRole.INCOMING.value):
        volumes.find(conn, each.volume_id)
        volume_copies.save(conn, replace(each, role=CopyRole.RELEASED))


def require_arriving(conn: Connection, volume_id: str, copy_uuid: str) -> tuple[LocalVolume, VolumeCopy]:
    """Return the volume and the destination of this move. Raises ``Conflict`` if the move may no longer go on."""
    volume, arriving = volumes.find(conn, volume_id), volume_copies.arriving(conn, volume_id)
    if volume is None or volume.status != VolumeStatus.AVAILABLE:
        raise Conflict(f"Volume {volume_id} was deleted during its move.")
    if arriving is None or arriving.uuid != copy_uuid:
        raise Conflict(f"The move of volume {volume_id} was cancelled.")
    return volume, arriving


def switch(conn: Connection, arrival: Arrival, keep_on: str | None) -> None:
    """Make the new copy the valid one. The source's copy is released, unless it is on the host ``keep_on``."""
    volume, incoming = require_arriving(conn, arrival.incoming.volume_id, arrival.incoming.uuid)
    if (volume.folder_id is None) != (arrival.folder_id is None):
        raise Conflict(f"{volume} was used during its move. Retry.")
    for each in (incoming, *kept_on(conn, volume.id, incoming.host)):
        role = CopyRole.CURRENT if each.uuid == arrival.file else CopyRole.RELEASED
        volume_copies.save(conn, replace(each, role=role))
    if volume.folder_id is not None:
        role = CopyRole.KEPT if volume.host == keep_on else CopyRole.RELEASED
        volume_copies.save(conn, replace(incoming, host=str(volume.host), role=role, version=arrival.version))
    place(conn, volume, incoming.host, arrival.folder_id)


def fall_back(conn: Connection, kept: VolumeCopy, folder_id: str) -> None:
    """Make a kept or forgotten copy the valid one, without the volume's host. What was written there since is lost."""
    volume = volumes.find(conn, kept.volume_id)
    if volume is None or volume.status != VolumeStatus.AVAILABLE or volume.host in (None, kept.host):
        raise Conflict(f"Volume {kept.volume_id} has changed, or is being extended or deleted.")
    for each in volume_copies.listing(conn, volume_id=volume.id):
        if each.role is CopyRole.CURRENT or (each.role, each.host) == (CopyRole.SUPERSEDED, kept.host):
            volume_copies.delete(conn, each)
        elif each.role is CopyRole.INCOMING:
            volume_copies.save(conn, replace(each, role=CopyRole.RELEASED))
    volume_copies.save(conn, replace(kept, role=CopyRole.CURRENT))
    volume_copies.save(conn, replace(kept, uuid=str(uuid4()), host=str(volume.host), role=CopyRole.SUPERSEDED))
    place(conn, replace(volume, size_gb=kept.size_gb), kept.host, folder_id)


def place(conn: Connection, volume: LocalVolume, host: str, folder_id: str | None) -> LocalVolume:
    """Record the host that has the volume's valid copy."""
    block_devices.record_host(conn, volume.id, host)
    return volumes.save(conn, replace(volume, host=host, folder_id=folder_id))
