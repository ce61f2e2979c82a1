"""The routes of attachments. They only read: the Compute API attaches and detaches."""

from __future__ import annotations

from typing import Any

from fastapi import APIRouter, Request

from jetbridge.api.call import ContextOf, ServicesOf
from jetbridge.api.policy import needs
from jetbridge.api.volume import views
from jetbridge.db import volume_lists, volumes
from jetbridge.errors import Conflict, Invalid, NotFound

_FILTERS = {"volume_id": "volume_id", "instance_id": "instance", "status": "status", "attach_status": "status"}

router = APIRouter()


@router.get("/v3/attachments", dependencies=[needs("volume:get_all")])
def index(services: ServicesOf, request: Request) -> Any:
    found = detail(services, request)
    brief = [{key: each[key] for key in ("id", "status", "instance", "volume_id")} for each in found["attachments"]]
    return {**found, "attachments": brief}


@router.get("/v3/attachments/detail", dependencies=[needs("volume:get_all")])
def detail(services: ServicesOf, request: Request) -> Any:
    query = request.query_params
    views.check_filters(request, tuple(_FILTERS))
    if query.keys() & {"sort", "sort_key", "sort_dir"}:
        raise Invalid("Attachments are listed in the order of their IDs. Leave out the sort parameters.")
    offset, limit = views.window(query)
    with services.database.read() as conn:
        visible = map(views.attachment_view, volume_lists.attachments_of(conn, **views.scope(request)))
    wanted = [(field, query[name]) for name, field in _FILTERS.items() if name in query]
    after_marker = (each for each in visible if each["id"] > query.get("marker", ""))
    found = [each for each in after_marker if all(each[field] == value for field, value in wanted)][offset:]
    links = {"attachments_links": views.next_link(request, found[limit - 1]["id"])} if len(found) > limit else {}
    return {"attachments": found[:limit], **links}


@router.get("/v3/attachments/{key}", dependencies=[needs("volume:get")])
def show(services: ServicesOf, key: str, context: ContextOf) -> Any:
    with services.database.read() as conn:
        for attachment in volumes.attachments(conn, id=key):
            if (volume := volumes.peek(conn, attachment.volume_id)) and context.sees(volume.project_id):
                return {"attachment": views.attachment_view(attachment)}
    raise NotFound(noun="Attachment", key=key)


@router.post("/v3/attachments", dependencies=[needs("volume:update")])
@router.put("/v3/attachments/{key}", dependencies=[needs("volume:update")])
@router.delete("/v3/attachments/{key}", dependencies=[needs("volume:update")])
def change() -> Any:
    raise Conflict(
        "Only the Compute API changes attachments. Use `openstack server add volume` or `server remove volume`."
    )
