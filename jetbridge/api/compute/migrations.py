"""``os-migrations``: the resizes, cold migrations and evacuations, newest first."""

from __future__ import annotations

from datetime import datetime
from itertools import islice
from typing import Annotated, Any

from fastapi import APIRouter, Query, Request

from jetbridge.api.call import ComputeCall
from jetbridge.api.compute.server_views import microseconds
from jetbridge.api.paging import Listing, next_link, page_of, refuse_unknown, split_page
from jetbridge.api.policy import needs
from jetbridge.api.times import parse_time
from jetbridge.db import operations
from jetbridge.model import states
from jetbridge.model.operation import Operation
from jetbridge.model.workflow import WAIT, Details
from jetbridge.model.workflow.common import FIND_HOST

router = APIRouter(tags=["servers"])

RULE = "os_compute_api:os-migrations:index"
_FILTERS = ("instance_uuid", "status", "migration_type", "source_compute", "user_id", "project_id")
_HOST_FIELDS = ("source_compute", "source_node", "dest_compute", "dest_node", "dest_host")


@router.get("/os-migrations", dependencies=[needs(RULE)])
def index(listing: Annotated[Listing, Query()], request: Request, call: ComputeCall) -> dict[str, Any]:
    query = request.query_params
    refuse_unknown(call, query, {*_FILTERS, "host", "hidden", "limit", "marker", "changes-since", "changes-before"})
    since, before = (parse_time(name, query.get(name)) for name in ("changes-since", "changes-before"))
    project = None if call.allowed(f"{RULE}:all_projects") else call.context.project
    hidden, page = {} if call.allowed(f"{RULE}:host") else dict.fromkeys(_HOST_FIELDS), page_of(listing, {})
    with call.services.database.read() as conn:
        views = (
            _view(each) | hidden
            for each in operations.migrations(conn, project, page)
            if (since or datetime.min) <= (each.updated_at or each.created_at) <= (before or datetime.max)
        )
        matching = (
            view
            for view in views
            if all(view[name] == query[name] for name in _FILTERS if name in query)
            and query.get("host") in (None, view["source_compute"], view["dest_compute"])
        )
        items, more = split_page(list(islice(matching, page.limit)), page)
    content: dict[str, Any] = {"migrations": [call.shape("migration", view) for view in items]}
    if more:
        content["migrations_links"] = next_link(request, call, "/os-migrations", items[-1]["uuid"])
    return content


def _view(operation: Operation) -> dict[str, Any]:
    details = operation.fields
    return {
        "id": operation.id,
        "uuid": details.uuid,
        "instance_uuid": operation.instance_uuid,
        "migration_type": operation.kind,
        "status": _status(operation, details),
        **dict.fromkeys(_HOST_FIELDS[:2], details.source_host),
        **dict.fromkeys(_HOST_FIELDS[2:], details.target_host),
        "old_instance_type_id": details.old_flavor_id,
        "new_instance_type_id": details.spec["flavor"]["id"],
        "user_id": details.caller.user,
        "project_id": details.project_id,
        "created_at": microseconds(operation.created_at),
        "updated_at": microseconds(operation.updated_at),
    }


def _status(operation: Operation, details: Details) -> str:
    """Return Nova's name for the migration's state."""
    if operation.state == "failed":
        return "error"
    if operation.state == "waiting" and operation.step != WAIT:
        return "finished"
    if verb := {states.CONFIRM.name: "confirm", states.REVERT.name: "revert"}.get(details.action):
        return f"{verb}ed" if operation.state == "done" else f"{verb}ing"
    if operation.state == "done":
        return "done"
    return "pre-migrating" if operation.step in (FIND_HOST, "schedule", WAIT, "reserve") else "migrating"
