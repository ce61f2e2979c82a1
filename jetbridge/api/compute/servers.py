"""Routes that create, list, show, update and delete servers."""

from __future__ import annotations

import logging
from collections.abc import Callable, Sequence
from typing import Any

from fastapi import APIRouter, Request, Response
from fastapi.responses import JSONResponse
from pydantic import Field

from jetbridge.api.agents import SOURCE, send_operations
from jetbridge.api.call import Call, ComputeCall
from jetbridge.api.compute import server_create, server_deletes, server_views
from jetbridge.api.compute.job_folders import BodyBytes, require_usual_size
from jetbridge.api.compute.server_queries import Filters, server_filter, server_page
from jetbridge.api.compute.server_requests import AccessFields, CreateServer
from jetbridge.api.fields import Body, Description, Hostname, Name
from jetbridge.api.microversions import check_request
from jetbridge.api.paging import next_link, split_page
from jetbridge.api.policy import needs
from jetbridge.db import actions, kept_disks
from jetbridge.db import servers as db
from jetbridge.db.connection import Connection
from jetbridge.errors import Invalid
from jetbridge.extra_specs.server_properties import refuse_flavor_keys
from jetbridge.model.admission import Facts, under_way
from jetbridge.model.operation import Operation
from jetbridge.model.server import Server
from jetbridge.model.workflow import Action
from jetbridge.steps import admission, notice_events, workflows

logger = logging.getLogger(__name__)
router = APIRouter(tags=["servers"])


class ServerChange(AccessFields):
    name: Name | None = None
    description: Description | None = None
    hostname: Hostname | None = None


class UpdateServer(Body):
    server: ServerChange = Field(...)


def find(call: Call, server_id: str, conn: Connection | None = None) -> Server:
    """Return a server. Raises ``ServerNotFound`` if it is missing, deleted, or in a project hidden from the caller."""
    if conn is None:
        with call.services.database.read() as reading:
            return find(call, server_id, reading)
    server = db.get(conn, server_id, project_id=call.context.project_scope)
    call.require_owner(server.project_id, server.user_id)
    return server


def admit(
    call: Call, conn: Connection, server_id: str, name: str, *, other_host: str | None = None
) -> tuple[Server, Action, Facts]:
    """Return a server, what the named action means for it, and the facts that admit it. Raises the refusal."""
    server, down_time = find(call, server_id, conn), call.services.settings.service_down_time
    caller = admission.caller_of(call.context, server)
    return server, *admission.require(conn, caller, server, name, down_time, other_host=other_host)


@router.post(
    "/servers", status_code=202, response_model=dict[str, Any], dependencies=[needs("os_compute_api:servers:create")]
)
def create(body: CreateServer, call: ComputeCall, body_bytes: BodyBytes) -> Response:
    require_usual_size(body_bytes, body.job.folder if body.job else None)
    planned = server_create.plan(call, body)
    refuse_flavor_keys(planned.new.metadata)
    created, builds = server_create.create(call, planned)
    for server in created:
        logger.info(
            "[%s] server %s (%s) accepted: flavor %s, image %s",
            call.context.request_id,
            server.uuid,
            server.display_name,
            planned.flavor.name,
            planned.image.id,
        )
    send_operations(call, builds)
    if planned.new.return_reservation_id:
        return JSONResponse({"reservation_id": planned.reservation_id}, 202)
    response = JSONResponse({"server": server_views.created(call, created[0])}, 202)
    response.headers["Location"] = f"{call.url}/servers/{created[0].uuid}"
    return response


@router.get("/servers", dependencies=[needs("os_compute_api:servers:index")])
def index(request: Request, call: ComputeCall) -> dict[str, Any]:
    return _list(request, call, "/servers", lambda conn, rows: [server_views.brief(call, row) for row in rows])


@router.get("/servers/detail", dependencies=[needs("os_compute_api:servers:detail")])
def detail(request: Request, call: ComputeCall) -> dict[str, Any]:
    def views(conn: Connection, rows: Sequence[Server]) -> list[dict[str, Any]]:
        related = server_views.related_data(call, conn, rows)
        return [server_views.listed(call, row, related) for row in rows]

    return _list(request, call, "/servers/detail", views)


def _list(
    request: Request,
    call: Call,
    path: str,
    views: Callable[[Connection, Sequence[Server]], list[dict[str, Any]]],
) -> dict[str, Any]:
    filters = Filters(call, request)
    criteria, page = server_filter(filters), server_page(filters)
    if criteria is None:
        return {"servers": []}
    with call.services.database.read() as conn:
        rows, more = split_page(db.find(conn, criteria, page), page)
        content: dict[str, Any] = {"servers": views(conn, rows)}
    if more:
        content["servers_links"] = next_link(request, call, path, rows[-1].uuid)
    return content


@router.get("/servers/{server_id}", response_model=dict[str, Any], dependencies=[needs("os_compute_api:servers:show")])
def show(server_id: str, call: ComputeCall) -> Response:
    """Show the details of a server."""
    # Clients poll this route, so it bypasses FastAPI's response validation.
    return JSONResponse({"server": _server_response(call, server_id, server_views.detailed)})


def _server_response(call: Call, server_id: str, view: Callable[..., dict[str, Any]]) -> dict[str, Any]:
    with call.services.database.read() as conn:
        server = find(call, server_id, conn)
        related = server_views.related_data(call, conn, [server])
    return view(call, server, server_views.advised(call, server, related))


@router.put("/servers/{server_id}", dependencies=[needs("os_compute_api:servers:update")])
def update(server_id: str, body: UpdateServer, call: ComputeCall) -> dict[str, Any]:
    change = body.server
    fields_set = change.model_fields_set
    check_request("server", fields_set, call.version)
    if "name" in fields_set and change.name is None:
        raise Invalid("Invalid input for field/attribute name. Value: None. The name must be a string.")
    if change.hostname is not None and "." in change.hostname and not call.at_least(94):
        raise Invalid(f"Invalid hostname={change.hostname!r}: a name with dots needs microversion 2.94; use one label.")
    changes = change.access_changes()
    if change.name is not None:
        changes["display_name"] = change.name
    if "description" in fields_set:
        changes["display_description"] = change.description
    if change.hostname is not None:
        changes["hostname"] = change.hostname

    def write(conn: Connection) -> None:
        server = find(call, server_id, conn)
        if changes:
            db.update(conn, server.uuid, **changes)
        if change.name is not None and change.name != server.display_name:
            notice_events.server_changed(conn, call.context, server, "rename", new_name=change.name)

    call.services.database.write(write)
    return {"server": _server_response(call, server_id, server_views.updated)}


@router.delete("/servers/{server_id}", status_code=204, dependencies=[needs("os_compute_api:servers:delete")])
def delete(server_id: str, call: ComputeCall) -> Response:
    """Delete a server. Repeating the request sends the unfinished delete again."""
    begin_delete(call, server_id, "delete", forever=False)
    return Response(status_code=204)


def begin_delete(call: Call, server_id: str, name: str, *, forever: bool = True) -> None:
    database, context = call.services.database, call.context
    groups = {} if forever else server_deletes.groups_in_neutron(call, server_id)

    def write(conn: Connection) -> list[Operation]:
        server, action, facts = admit(call, conn, server_id, name)
        earlier = [*facts.unfinished, *filter(None, [facts.visit])]
        unfinished = under_way(action, facts)
        if forever or not unfinished:  # a delete that has failed leaves its mark
            kept_disks.end(conn, server.uuid)
        if not (forever or unfinished):
            server_deletes.keep_disk(call, conn, server, groups)
        if unfinished:
            actions.start(
                conn, server.uuid, "delete", context.request_id, user_id=context.user, project_id=context.project
            )
            actions.finish(conn, server.uuid, context.request_id)
            return [unfinished]
        operation = workflows.begin(conn, context, server, "delete")
        return [
            *(workflows.skip_blocked_steps(conn, each, call.services.settings.service_down_time) for each in earlier),
            operation,
        ]

    *earlier, operation = database.write(write)
    logger.info("[%s] server %s: delete accepted", context.request_id, operation.instance_uuid)
    for each in earlier:
        workflows.announce(call.services.bus, context, each, SOURCE)
    workflows.send(database, call.services.bus, context, operation, SOURCE, call.services.settings.service_down_time)
