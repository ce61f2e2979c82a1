"""Plans and carries out a drain's moves of the volumes and snapshots that no server takes along."""

from __future__ import annotations

from collections import Counter

from jetbridge.config.settings import Settings
from jetbridge.db import block_devices, operations, servers, volume_copies, volumes
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict
from jetbridge.model.context import RequestContext
from jetbridge.model.drain import Move
from jetbridge.model.local_volume import LocalVolume
from jetbridge.model.operation import IN_PROGRESS, Operation
from jetbridge.model.volume import VolumeStatus
from jetbridge.volume import hosts, moves


def plan(conn: Connection, host: str, settings: Settings) -> list[Move]:
    """Return a move for each such volume, and then each snapshot. A destination is chosen again when its move begins."""
    planned_gb, found = Counter[str](), []
    for volume in sorted(volumes.without_metadata(conn, host), key=lambda each: (bool(each.snapshot_of), each.id)):
        if volume.status == VolumeStatus.DELETING or _server_host(conn, volume) == host:
            continue
        try:
            destination, reason = _destination(conn, volume, settings, planned_gb), None
            planned_gb[destination] += volume.size_gb
        except Conflict as error:
            destination, reason = None, error.message
        summary = {
            "name": volume.name or volume.id,
            "project_id": volume.project_id,
            "kind": "snapshot" if volume.snapshot_of else "volume",
            "size": volume.size_gb,
            "destination": destination,
        }
        found.append(
            Move(volume.id, summary, "waiting" if destination else "blocked", reason, None, [], is_volume=True)
        )
    return found


def _server_host(conn: Connection, volume: LocalVolume) -> str | None:
    uuid = block_devices.server_of(conn, volume.id)
    return servers.get(conn, uuid, deleted_too=True).host if uuid else None


def _destination(conn: Connection, volume: LocalVolume, settings: Settings, planned_gb: Counter[str]) -> str:
    if volume.status == VolumeStatus.ERROR:
        raise Conflict("It could not be created, and has no data. Delete it.")
    moves.require_movable(conn, volume, settings.service_down_time)
    return _server_host(conn, volume) or hosts.choose_for_move(conn, volume, settings, planned_gb)


def start(
    conn: Connection, context: RequestContext, move: Move, host: str, drain_id: int, settings: Settings
) -> Operation | None:
    """Queue a planned move, unless the volume has left the host or a server has it there. Raises ``Conflict``."""
    volume = volumes.find(conn, move.server)
    if volume is None or volume.host != host or volume.status == VolumeStatus.DELETING:
        move.state, move.reason = "skipped", f"it has already left {host}"
        return None
    if _server_host(conn, volume) == host:
        raise Conflict("It has been attached to a server of this host since the plan. Repeat the drain.")
    destination = _destination(conn, volume, settings, Counter())
    queued = moves.begin(conn, context, volume, destination, drain_id, settings.service_down_time)
    move.state, move.migration, move.summary = "moving", queued.id, {**move.summary, "destination": destination}
    return queued


def check(conn: Connection, move: Move) -> None:
    """Update a move whose operation has ended. Raises ``Conflict`` if that has failed."""
    assert move.migration is not None
    operation, volume = operations.get(conn, move.migration), volumes.peek(conn, move.server)
    if operation.state in IN_PROGRESS:
        return
    if volume is None or volume.status == VolumeStatus.DELETING:
        move.state, move.reason = "skipped", "it was deleted"
    elif volume.host == operation.fields.source_host:
        raise Conflict(operation.reason or "The move has failed.")
    else:
        move.state = "moved"


def progress(conn: Connection, move: Move) -> int | None:
    arriving = volume_copies.arriving(conn, move.server) if move.state == "moving" else None
    return arriving.progress if arriving else None
