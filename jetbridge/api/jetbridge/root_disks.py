"""/jetbridge/v1/servers/ID/root-disk: grows a root disk.

The size is part of the server's copy of its flavor, which claims, moves and the disk's note already carry. The request's
transaction stores it, so the host's capacity is taken before the disk grows.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Annotated

from fastapi import APIRouter
from pydantic import Field

from jetbridge import limits
from jetbridge.api import fields
from jetbridge.api.agents import run_and_wait
from jetbridge.api.call import ComputeCall
from jetbridge.api.compute import disk_space
from jetbridge.api.compute.server_workflows import load_for_workflow, next_spec, require_unchanged
from jetbridge.api.compute.servers import admit
from jetbridge.api.jetbridge.access import PREFIX, find_server
from jetbridge.api.policy import needs
from jetbridge.api.results import returns
from jetbridge.db import claims, compute_nodes, request_specs, servers
from jetbridge.db.connection import Connection
from jetbridge.errors import Invalid
from jetbridge.model.flavor import Flavor
from jetbridge.model.footprint import with_root_disk
from jetbridge.model.operation import IN_PROGRESS, Operation
from jetbridge.model.workflow import GROW_DISK, storing
from jetbridge.quota import disk_growth
from jetbridge.steps import gate, workflows
from jetbridge.views.servers import RootDiskGrowth, RootDiskResult, RootDiskView

router = APIRouter(prefix=f"{PREFIX}/servers/{{key}}/root-disk")


class NewSize(fields.Body):
    size_gb: Annotated[fields.Positive, Field(le=limits.ROOT_DISK_GB.maximum)]


@router.get("", dependencies=[needs("jetbridge:servers:show")], **returns(RootDiskResult))
def show(key: str, call: ComputeCall) -> RootDiskResult:
    """Show the size of a server's root disk."""
    server = find_server(call.services, call.context, key)
    call.require_owner(server.project_id, server.user_id)
    return {"root_disk": _view(server.flavor)}


@router.put("", dependencies=[needs("jetbridge:servers:grow_disk")], **returns(RootDiskGrowth))
def grow(key: str, body: NewSize, call: ComputeCall) -> RootDiskGrowth:
    """Grow a server's root disk.

    The present size is accepted too, so that a request that failed on the host can be repeated. A released server
    moves to another host if its own has no space.
    """
    services = call.services
    loaded, held = load_for_workflow(call, find_server(services, call.context, key).uuid, GROW_DISK)
    added_gb, flavor = body.size_gb - loaded.flavor.root_disk_gb, loaded.flavor.grown_to(body.size_gb)
    if added_gb < 0:
        raise Invalid(
            f"Invalid size_gb={body.size_gb}: the root disk has {loaded.flavor.root_disk_gb} GiB, and cannot shrink."
            " Give a larger size."
        )

    def check_quota(conn: Connection) -> None:
        disk_growth.admit(conn, call.context, loaded.project_id, added_gb)

    def write(conn: Connection) -> Operation:
        if loaded.compute_node_id is not None:
            compute_nodes.lock(conn, loaded.compute_node_id)
        server, *_ = admit(call, conn, loaded.uuid, GROW_DISK)
        require_unchanged(server, loaded)
        check_quota(conn)
        spec = with_root_disk(request_specs.get(conn, server.uuid), body.size_gb)
        if (claim := claims.current(conn, server)) is not None:
            disk_space.require_space(conn, claim, spec.flavor, f"a root disk of {body.size_gb} GiB")
            claims.save(conn, replace(claim, spec=spec))
        gate.require_request(conn, services.quotas, server, spec)
        request_specs.save(conn, spec)
        servers.set_flavor(conn, server.uuid, flavor)
        return workflows.begin(conn, call.context, server, GROW_DISK, storing(root_gb=body.size_gb))

    moved = with_root_disk(next_spec(call, loaded, held), body.size_gb) if loaded.is_released else held
    queued = disk_space.in_place_or_elsewhere(
        call,
        loaded,
        GROW_DISK,
        moved,
        write,
        may_move=loaded.is_released,
        check_quota=check_quota,
        update=storing(root_gb=body.size_gb),
    )
    operation = run_and_wait(call, queued)
    return {"root_disk": _view(flavor), "finished": operation.state not in IN_PROGRESS}


def _view(flavor: Flavor) -> RootDiskView:
    return {"size_gb": flavor.root_disk_gb, "grown_gb": flavor.grown_gb, "on_volume": flavor.volume_backed}
