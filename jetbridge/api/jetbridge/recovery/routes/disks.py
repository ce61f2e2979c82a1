"""/jetbridge/v1/disks: list, recover and discard the disks that no server uses."""

from __future__ import annotations

from typing import Annotated

from fastapi import APIRouter
from pydantic import Field

from jetbridge.api import fields
from jetbridge.api.call import ComputeCall
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.jetbridge.recovery.from_disk import disk_recovery, other_copies, unused_disks
from jetbridge.api.policy import needs
from jetbridge.api.results import returns
from jetbridge.db import compute_nodes, restore_holds, servers
from jetbridge.image.snapshots import Snapshots
from jetbridge.model.disk import DiskKind, UnusedDisk
from jetbridge.model.server import Server
from jetbridge.views.disks import DiscardedDisk, DiskRecovery, UnusedDiskList, UnusedDiskView

MAX_RISKS = 1000


class Recover(fields.Body):
    host: fields.HostName | None = None
    server: fields.Line | None = None
    flavor: fields.Line | None = None
    to_host: fields.HostName | None = None
    dry_run: bool = False
    released: bool = False
    accept: Annotated[tuple[fields.LongDescription, ...], Field(max_length=MAX_RISKS)] = ()


router = APIRouter(prefix=PREFIX)


@router.get("/disks", dependencies=[needs("jetbridge:disks:list")], **returns(UnusedDiskList))
def index(call: ComputeCall, host: str | None = None) -> UnusedDiskList:
    """List the ``disks`` that no server uses. The disks of ``down_hosts`` are not known.

    ``unreported_hosts`` have not compared their guests with the database since its restore.
    """
    found = unused_disks.listing(call.services, call.context, host)
    everywhere = (
        unused_disks.listing(call.services, call.context) if host else found
    )  # another host may have a newer one
    with call.services.database.read() as conn:
        if host is not None:
            compute_nodes.of_host(conn, host)
        owners = servers.get_many(conn, [disk.server for disk in found if disk.server])
        down = unused_disks.down_hosts(conn, call.services.settings.service_down_time)
        unreported = restore_holds.awaited_hosts(conn)
    latest = {(disk.host, disk.id) for disk in unused_disks.latest(call.services, call.context, everywhere)}
    views = (_view(disk, owners.get(str(disk.server)), is_latest=(disk.host, disk.id) in latest) for disk in found)
    return {
        "disks": list(views),
        "down_hosts": [each for each in down if host in (None, each)],
        "unreported_hosts": [each for each in unreported if host in (None, each)],
    }


@router.post("/disks/{disk_id}/recover", dependencies=[needs("jetbridge:disks:recover")], **returns(DiskRecovery, 202))
def recover(call: ComputeCall, disk_id: str, body: Recover | None = None) -> DiskRecovery:
    """Give an unused disk back to a server, or record it as a volume again.

    With ``dry_run``, only return the ``risks``. Repeat them in ``accept``, or the request gets 409.
    """
    body = body or Recover()
    disk = unused_disks.find(call.services, call.context, disk_id, body.host)
    outcome = disk_recovery.recover(call, disk, disk_recovery.Choices(**body.model_dump(exclude={"host"})))
    return {
        "disk": disk.id,
        "kind": disk.kind.value,
        "host": disk.host,
        "server": outcome.server,
        "unverified": list(outcome.review.unverified),
        "risks": list(outcome.review.risks),
        "warnings": list(outcome.warnings),
    }


@router.delete("/disks/{disk_id}", dependencies=[needs("jetbridge:disks:discard")], **returns(DiscardedDisk))
def discard(call: ComputeCall, disk_id: str, host: str | None = None, force: bool = False) -> DiscardedDisk:
    """Delete an unused disk for good."""
    disk = unused_disks.find(call.services, call.context, disk_id, host)
    if disk.volume is not None:
        other_copies.discard(call.services, call.context, disk)
        return {"disk": disk.id}
    with call.services.database.read() as conn:
        disk_recovery.require_idle(conn, disk)
    if disk.host is not None:
        payload = {"server_uuid": disk.server, "folder": disk.id, "force": force}
        call.services.bus.call(
            call.context,
            "compute",
            "discard_disk",
            payload,
            source="api",
            server=disk.host,
            timeout=other_copies.DISCARD_SECONDS,
        )
    elif disk.path is not None:
        call.services.images.discard(disk.id)
    else:
        Snapshots(call.services.settings, call.services.images).delete(call.context, disk.id)
    if disk.kind is DiskKind.SHELVED:
        unused_disks.update_holds(call.services, unused_disks.images(call.services, call.context))
    return {"disk": disk.id}


def _view(disk: UnusedDisk, owner: Server | None, *, is_latest: bool) -> UnusedDiskView:
    note = disk.note or disk.volume
    name, project = (note.name, note.project_id) if note else (disk.image_name, None)
    return {
        "id": disk.id,
        "kind": disk.kind.value,
        "host": disk.host,
        "server": disk.server,
        "server_known": owner is not None,
        "name": owner.display_name if owner else name,
        "project_id": owner.project_id if owner else project,
        "path": disk.path,
        "size": disk.size,
        "modified": disk.modified,
        "guest": disk.guest,
        "snapshot_of": disk.volume.snapshot_of if disk.volume else None,
        "verified": disk.verified,
        "latest": is_latest,
    }
