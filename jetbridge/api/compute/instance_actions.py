"""``os-instance-actions``: a server's actions and their results. Includes deleted servers from 2.21."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from itertools import islice
from typing import Annotated, Any

from fastapi import APIRouter, Query, Request

from jetbridge.api import server_sentences
from jetbridge.api.call import Call, ComputeCall
from jetbridge.api.compute.server_views import host_id, microseconds
from jetbridge.api.paging import Listing, next_link, page_of, refuse_unknown, split_page
from jetbridge.api.policy import needs
from jetbridge.api.readers import reader_of
from jetbridge.api.times import parse_time
from jetbridge.db import actions as db
from jetbridge.db import servers
from jetbridge.db.actions import Action, ActionEvent
from jetbridge.db.connection import Connection
from jetbridge.errors import NotFound
from jetbridge.model.server import Server

router = APIRouter(tags=["servers"])

DELETED_SINCE = 21
EVENTS_FOR_ALL_SINCE = 51
PAGES_SINCE = 58


class ActionListing(Listing):
    changes_since: Annotated[str | None, Query(alias="changes-since")] = None
    changes_before: Annotated[str | None, Query(alias="changes-before")] = None


def _server(call: Call, conn: Connection, server_id: str) -> Server:
    server = servers.get(
        conn, server_id, project_id=call.context.project_scope, deleted_too=call.at_least(DELETED_SINCE)
    )
    call.require_owner(server.project_id, server.user_id)
    return server


@router.get("/servers/{server_id}/os-instance-actions", dependencies=[needs("os_compute_api:os-instance-actions:list")])
def index(
    server_id: str, listing: Annotated[ActionListing, Query()], request: Request, call: ComputeCall
) -> dict[str, Any]:
    refuse_unknown(call, request.query_params, {"limit", "marker", "changes-since", "changes-before"})
    with call.services.database.read() as conn:
        server = _server(call, conn, server_id)
        uuid = server.uuid
        if not call.at_least(PAGES_SINCE):
            return {
                "instanceActions": [
                    _action(call, server, each) for each in _worded(call, conn, db.of_server(conn, uuid))
                ]
            }
        since = parse_time("changes-since", listing.changes_since)
        before = parse_time("changes-before", listing.changes_before)
        page = page_of(listing, {})
        found = (each for each in db.after_marker(conn, uuid, page) if _touched_within(each, since, before))
        items, more = split_page(_worded(call, conn, list(islice(found, page.limit))), page)
    content: dict[str, Any] = {"instanceActions": [_action(call, server, action) for action in items]}
    if more:
        path = f"/servers/{server_id}/os-instance-actions"
        content["links"] = next_link(request, call, path, items[-1].request_id)
    return content


def _worded(call: Call, conn: Connection, actions: Sequence[Action]) -> list[Action]:
    read = reader_of(conn, call.context).read
    return [
        replace(action, message=action.message and db.shortened(read(action.message)), cause=read(action.cause))
        for action in actions
    ]


def _touched_within(action: Action, since: datetime | None, before: datetime | None) -> bool:
    touched = action.updated_at or action.start_time
    return (since is None or touched >= since) and (before is None or touched <= before)


@router.get(
    "/servers/{server_id}/os-instance-actions/{request_id}",
    dependencies=[needs("os_compute_api:os-instance-actions:show")],
)
def show(server_id: str, request_id: str, call: ComputeCall) -> dict[str, Any]:
    with call.services.database.read() as conn:
        server = _server(call, conn, server_id)
        try:
            action, events = db.get(conn, server.uuid, request_id)
        except NotFound:
            raise NotFound(f"Action {request_id} not found on server {server_id}.") from None
        (action,) = _worded(call, conn, [action])
    view = _action(call, server, action)
    if call.allowed("os_compute_api:os-instance-actions:events") or call.at_least(EVENTS_FOR_ALL_SINCE):
        view["events"] = [_event(call, server, event) for event in events]
    return {"instanceAction": view}


def _action(call: Call, server: Server, action: Action) -> dict[str, Any]:
    view = call.shape(
        "action",
        {
            "action": action.action,
            "instance_uuid": action.instance_uuid,
            "request_id": action.request_id,
            "user_id": action.user_id,
            "project_id": action.project_id,
            "start_time": microseconds(action.start_time),
            "message": action.message,
            "updated_at": microseconds(action.updated_at),
        },
    )
    if sentence := server_sentences.of_action(action, server):  # strict clients see no new field on other actions
        view["jetbridge:sentence"] = sentence.with_fields(remedy="").view()  # advice is about the present state
    if action.failure is not None:
        view |= {"jetbridge:failed": True, "jetbridge:cause": action.cause}
    return view


def _event(call: Call, server: Server, event: ActionEvent) -> dict[str, Any]:
    on_its_host = server.host is not None and server.host == event.host
    return call.shape(
        "event",
        {
            "event": event.event,
            "start_time": microseconds(event.start_time),
            "finish_time": microseconds(event.finish_time),
            "result": event.result,
            "traceback": None,
            "host": event.host,
            "hostId": host_id(server) if on_its_host else "",
            "details": event.details,
        },
    )
