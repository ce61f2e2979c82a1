"""/jetbridge/v1/shares: the dataset shares that the caller's project may use, and those of one server."""

from __future__ import annotations

from typing import Any

from fastapi import APIRouter

from jetbridge.api.call import ComputeCall
from jetbridge.api.jetbridge.access import PREFIX, find_server
from jetbridge.api.policy import needs
from jetbridge.db import compute_nodes, request_specs, shares
from jetbridge.model.share import Share, mount_point, requested_shares, usable

router = APIRouter(prefix=PREFIX, include_in_schema=False)


@router.get("/shares", dependencies=[needs("jetbridge:shares:list")])
def index(call: ComputeCall) -> Any:
    with call.services.database.read() as conn:
        return {"shares": [_view(share) for share in shares.of_project(conn, call.context.project).values()]}


@router.get("/servers/{key}/shares", dependencies=[needs("jetbridge:servers:show")])
def of_server(key: str, call: ComputeCall) -> Any:
    server = find_server(call.services, call.context, key)
    call.require_owner(server.project_id, server.user_id)
    with call.services.database.read() as conn:
        names = requested_shares(request_specs.get(conn, server.uuid).hints)
        if server.compute_node_id is None:
            offered = shares.of_project(conn, server.project_id)
        else:
            offered = usable(compute_nodes.get(conn, server.compute_node_id).shares, server.project_id)
    return {"shares": [{**_view(offered.get(name, Share(name, ()))), "available": name in offered} for name in names]}


def _view(share: Share) -> dict[str, Any]:
    return {
        "name": share.name,
        "writable": share.writable,
        "description": share.description,
        "mount_point": mount_point(share.name),
    }
