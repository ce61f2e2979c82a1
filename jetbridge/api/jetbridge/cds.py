"""/jetbridge/v1/servers/ID/cds: lists, inserts and ejects a server's CDs. Drives are counted from 1."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from typing import Annotated

from fastapi import APIRouter, Query
from pydantic import Field

from jetbridge import limits
from jetbridge.api import fields
from jetbridge.api.agents import run_and_wait
from jetbridge.api.call import Call, ComputeCall
from jetbridge.api.compute.server_images import cd_image
from jetbridge.api.compute.server_workflows import load_for_workflow, require_unchanged
from jetbridge.api.compute.servers import admit
from jetbridge.api.jetbridge.access import PREFIX, find_server
from jetbridge.api.policy import needs
from jetbridge.api.readers import reader_of
from jetbridge.api.results import returns
from jetbridge.db import operations, request_specs
from jetbridge.db.connection import Connection
from jetbridge.errors import Forbidden, NotFound
from jetbridge.model.cds import Cds
from jetbridge.model.image import Image
from jetbridge.model.operation import IN_PROGRESS, Operation
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.workflow import CHANGE_CD, storing
from jetbridge.steps import workflows
from jetbridge.views.servers import CdChange, CdDrive, CdList

router = APIRouter(prefix=f"{PREFIX}/servers/{{key}}/cds")

_RULE = "jetbridge:servers:cds"


class NewCd(fields.Body):
    """Without ``drive``, the first empty one is used."""

    image: fields.Uuid
    drive: Annotated[fields.Positive, Field(le=limits.CD_DRIVES.maximum)] | None = None


@router.get("", dependencies=[needs("jetbridge:servers:show")], **returns(CdList))
def index(key: str, call: ComputeCall) -> CdList:
    """List a server's CD drives, which are counted from 1, and the ``last_change``."""
    server = find_server(call.services, call.context, key)
    call.require_owner(server.project_id, server.user_id)
    return _view(call, server.uuid)


@router.post("", dependencies=[needs(_RULE)], **returns(CdList))
def insert(key: str, body: NewCd, call: ComputeCall) -> CdList:
    """Insert an ISO image. Without ``drive``, the first empty one is used."""

    def change(cds: Cds) -> Cds:
        return cds.with_image(cd_image(call, body.image, "image").id, body.drive and body.drive - 1)

    return _change(call, key, change)


@router.delete("", dependencies=[needs(_RULE)], **returns(CdList))
def eject(
    key: str, call: ComputeCall, drive: Annotated[int | None, Query(ge=1, le=limits.CD_DRIVES.maximum)] = None
) -> CdList:
    """Empty one CD drive, or all."""
    return _change(call, key, lambda cds: cds.ejected(drive and drive - 1))


def _change(call: Call, key: str, change: Callable[[Cds], Cds]) -> CdList:
    loaded, spec = load_for_workflow(call, find_server(call.services, call.context, key).uuid, CHANGE_CD)
    wanted = change(_cds_of(call, spec))

    def write(conn: Connection) -> Operation:
        server, *_ = admit(call, conn, loaded.uuid, CHANGE_CD)
        require_unchanged(server, loaded)
        if server.host is None:  # the unshelve copies the CDs
            request_specs.save(conn, replace(request_specs.get(conn, server.uuid), cds=wanted))
        return workflows.begin(conn, call.context, server, CHANGE_CD, storing(cds=request_specs.cds_to_json(wanted)))

    run_and_wait(call, call.services.database.write(write))
    return _view(call, loaded.uuid)


def _view(call: Call, uuid: str) -> CdList:
    """``last_change`` describes the latest insert or eject."""
    with call.services.database.read() as conn:
        changes = [each for each in operations.of_server(conn, uuid) if each.kind == CHANGE_CD]
        spec = request_specs.get(conn, uuid)
        last_change = _change_view(call, conn, changes[-1]) if changes else None
    drives: list[CdDrive] = []
    for number, image_id in enumerate(_cds_of(call, spec).images, 1):
        image = _visible_image(call, image_id)
        drives.append({"drive": number, "image": image_id, "name": image.name if image else None})
    return {"cds": drives, "last_change": last_change}


def _change_view(call: Call, conn: Connection, change: Operation) -> CdChange:
    error = change.reason and reader_of(conn, call.context).read(change.reason)
    return {
        "finished": change.state not in IN_PROGRESS,
        "error": error,
        "at_next_start": change.fields.at_next_start,
    }


def _cds_of(call: Call, spec: RequestSpec) -> Cds:
    """An earlier release did not record the drive of a server that it created from an ISO image."""
    image = None if spec.cds.images else _visible_image(call, spec.image_ref)
    return Cds((image.id,), installer=True) if image and image.disk_format == "iso" else spec.cds


def _visible_image(call: Call, image_id: str | None) -> Image | None:
    with suppress(NotFound, Forbidden):
        return call.services.image_catalog.get(call.context, image_id) if image_id else None
    return None
