"""/jetbridge/v1/restores: gives servers and volumes whose files are gone the data of an archive."""

from __future__ import annotations

from functools import partial
from typing import Annotated

from fastapi import APIRouter, Query, Request, Response

from jetbridge import limits
from jetbridge.api.call import ComputeCall
from jetbridge.api.fields import Name, Uuid
from jetbridge.api.jetbridge.access import PREFIX, find_server
from jetbridge.api.jetbridge.names import NamesOf
from jetbridge.api.jetbridge.recovery.from_archive import handover, in_place, missing_data
from jetbridge.api.jetbridge.recovery.from_archive.upload import in_thread
from jetbridge.api.jetbridge.recovery.rules.restore_checks import Wanted
from jetbridge.api.policy import needs
from jetbridge.api.results import returns, returns_nothing
from jetbridge.db import block_devices, operations, servers, volumes
from jetbridge.db.connection import Connection
from jetbridge.db.restores import forget_block_device
from jetbridge.errors import Conflict, Invalid, NotFound
from jetbridge.model.operation import IN_PROGRESS
from jetbridge.views.restores import PresentOwner, RestoredStart, RestoreInventory, RestoreWarnings

router = APIRouter(prefix=f"{PREFIX}/restores", dependencies=[needs("jetbridge:backups:restore")])

VolumeIds = Annotated[list[Uuid], Query(max_length=limits.EXPORT_FILES.maximum)]


@router.get("", **returns(RestoreInventory))
def index(call: ComputeCall) -> RestoreInventory:
    """List the images, servers and volumes whose data is ``missing``.

    ``records`` has every server and volume with the ``state`` of its data, and ``deleted`` the IDs of deleted ones.
    ``saved_at`` has the time of the last backup that the database knows of, by ID.
    """
    return missing_data.inventory(call)


@router.post("", **returns(RestoreWarnings, or_nothing=True))
async def create(
    request: Request,
    call: ComputeCall,
    server: Uuid | None = None,
    volume: VolumeIds = [],  # noqa: B006
    attach: VolumeIds = [],  # noqa: B006
    newer: bool = False,
    project_id: Name | None = None,
    user_id: Name | None = None,
) -> RestoreWarnings | Response:
    """Restore the server and the volumes from the archive in the body. Respond when that has ended.

    ``newer`` says that the archive is newer than the database. The server then gets its flavor, and those of its volumes
    that ``attach`` names. What the database lacks is recorded for ``project_id`` and ``user_id``. If the server cannot
    get all that, the response is a 200 with ``warnings``.
    """
    if (attach or project_id or user_id) and not newer:
        raise Invalid("attach, project_id and user_id are only for a newer archive. Leave them out, or add newer=true.")
    if bool(project_id) != bool(user_id) or (attach and not server):
        raise Invalid("Give project_id together with user_id, and attach together with server.")
    wanted = Wanted(server, volume, attach, newer, (project_id, user_id) if project_id and user_id else None)
    warnings = await in_thread(call, request, partial(in_place.restore, call, wanted))
    if warnings and newer:
        return {"warnings": list(warnings)}
    return Response(status_code=204)


@router.delete("/attachments/{volume_id}", **returns_nothing())
def detach(call: ComputeCall, volume_id: Uuid) -> None:
    """Take a volume from its server in any state, if that is shelved or has lost its disks. The volume is kept."""
    with call.services.database.read() as conn:
        if volumes.peek(conn, volume_id) is None:
            raise NotFound(noun="Volume", key=volume_id)
        if (uuid := block_devices.server_of(conn, volume_id)) is None:
            return
        seen = servers.get(conn, uuid)
    if seen.host is not None and not missing_data.survey(call, [seen], []).lacks_data(uuid):
        raise Conflict(f"Server {uuid} may have a guest. Run: openstack server remove volume {uuid} {volume_id}")

    def write(conn: Connection) -> None:
        server, unfinished = servers.get(conn, uuid), operations.unfinished(conn, instance_uuid=uuid)
        if (server.host, server.folder) != (seen.host, seen.folder) or any(
            each.state in IN_PROGRESS for each in unfinished
        ):
            raise Conflict(f"Server {uuid} has an unfinished operation. Retry when it has ended.")
        for device in (each for each in server.volumes if each.volume_id == volume_id):
            forget_block_device(conn, uuid, device)

    call.services.database.write(write)


@router.get("/servers/{key}", **returns(RestoredStart))
def start_refusal(call: ComputeCall, key: str) -> RestoredStart:
    """Return why a restored server would not start now, as ``refusal``. That is null if it would start or wait."""
    return {"refusal": handover.start_refusal(call, find_server(call.services, call.context, key).uuid)}


@router.get("/owners/{key}", **returns(PresentOwner))
def present_owner(call: ComputeCall, names: NamesOf, key: Uuid) -> PresentOwner:
    """Return who owns a server or a volume now, or who last owned a deleted server. A backup may name an earlier owner."""
    with call.services.database.read() as conn:
        owned = volumes.peek(conn, key) or servers.get(conn, key, deleted_too=True)
    project = names.projects.get(owned.project_id, owned.project_id)
    return {"user_id": owned.user_id, "project_id": owned.project_id, "project": project}
