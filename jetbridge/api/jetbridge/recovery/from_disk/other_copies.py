"""Recovers and discards the files of volumes that the database has on another host, and the copies that moves left."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from contextlib import suppress

from jetbridge.api.jetbridge.recovery.rules import disk_checks
from jetbridge.api.services import ApiServices
from jetbridge.db import services as service_rows
from jetbridge.db import volume_copies, volume_places, volumes
from jetbridge.db.connection import Connection
from jetbridge.errors import JetbridgeError
from jetbridge.model.context import RequestContext
from jetbridge.model.disk import DiskKind, UnusedDisk, copy_name, note_of
from jetbridge.model.recovery import Review, VolumeFile, review_other_copy
from jetbridge.model.space import GIB
from jetbridge.model.volume_copy import CopyRole

DISCARD_SECONDS = 120.0


def kept(conn: Connection, host: str | None, down_time: int) -> list[UnusedDisk]:
    """Return the copies that moves have kept, if the valid one is out of reach. Any other is deleted in due course."""
    found = []
    for copy in volume_copies.listing(conn, role=CopyRole.KEPT.value, **({"host": host} if host else {})):
        volume = volumes.peek(conn, copy.volume_id)
        if volume and (
            volume_copies.move_has_ended(conn, copy) or not volume_places.is_up(conn, str(volume.host), down_time)
        ):
            name = copy_name(copy.volume_id, copy.uuid)
            found.append(
                UnusedDisk(name, DiskKind.VOLUME_COPY, copy.host, size=copy.size_gb * GIB, volume=note_of(volume))
            )
    return found


def recorded_files(
    services: ApiServices, context: RequestContext, disks: Iterable[UnusedDisk]
) -> dict[str, VolumeFile]:
    """Ask the hosts that the database names for these files' volumes. The volumes of a host that is down are left out."""
    wanted, down_time = defaultdict(list), services.settings.service_down_time
    with services.database.read() as conn:
        for disk in filter(disk_checks.is_other_copy, disks):
            volume = volumes.peek(conn, disk.volume_id)
            if volume and volume.host and volume_places.is_up(conn, volume.host, down_time):
                wanted[volume.host].append(volume.id)
    found: dict[str, VolumeFile] = {}
    for host, ids in wanted.items():
        try:
            states = services.bus.call(
                context, "compute", "volume_files", {"volume_ids": ids}, source="api", server=host
            )
            found |= {each: VolumeFile(states["states"][each]) for each in ids}
        except JetbridgeError:
            found |= dict.fromkeys(ids, VolumeFile.IN_USE)  # the safe assumption
    return found


def review(services: ApiServices, context: RequestContext, disk: UnusedDisk) -> Review:
    """Raises ``Conflict`` if a guest could go on writing to the volume's recorded file."""
    state = recorded_files(services, context, [disk]).get(disk.volume_id)
    with services.database.read() as conn:
        volume = volumes.peek(conn, disk.volume_id)
        owner = volume.host if volume else None
        agent = service_rows.computes(conn, [owner]).get(owner) if owner else None
    disk_checks.require_no_writer(disk, state, owner, may_return=agent is not None and not agent.forced_down)
    return review_other_copy(disk, state)


def adopt(services: ApiServices, context: RequestContext, disk: UnusedDisk) -> None:
    _send(services, context, disk, "adopt_volume")
    if disk.volume and (owner := disk.volume.recorded_host):
        with services.database.read() as conn:
            is_up = volume_places.is_up(conn, owner, services.settings.service_down_time)
        with suppress(JetbridgeError):  # its periodic pass does the same
            if is_up:
                services.bus.call(context, "compute", "tidy_volumes", {}, source="api", server=owner)


def discard(services: ApiServices, context: RequestContext, disk: UnusedDisk) -> None:
    """Raises ``Conflict`` for a file that may be its volume's only one."""
    state = recorded_files(services, context, [disk]).get(disk.volume_id)
    disk_checks.require_spare(disk, state)
    _send(services, context, disk, "discard_volume_file")


def _send(services: ApiServices, context: RequestContext, disk: UnusedDisk, method: str) -> None:
    payload = {"volume_id": disk.volume_id, "copy_uuid": disk.copy_uuid}
    services.bus.call(context, "compute", method, payload, source="api", server=disk.host, timeout=DISCARD_SECONDS)
