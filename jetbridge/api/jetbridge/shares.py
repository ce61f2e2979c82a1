"""/jetbridge/v1/shares: the dataset shares that the caller's project may use. A server's own can be listed and changed."""

from __future__ import annotations

from collections.abc import Callable, Collection
from dataclasses import replace

from fastapi import APIRouter

from jetbridge import limits
from jetbridge.api.agents import run_and_wait
from jetbridge.api.call import Call, ComputeCall
from jetbridge.api.compute.servers import admit
from jetbridge.api.fields import Line
from jetbridge.api.jetbridge.access import PREFIX, find_server
from jetbridge.api.policy import needs
from jetbridge.api.results import returns
from jetbridge.api.validation import shorten
from jetbridge.db import compute_nodes, request_specs, shares
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, Invalid, NotFound
from jetbridge.extra_specs.resolve import stored_settings
from jetbridge.model.operation import Operation
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Server
from jetbridge.model.share import SHARE_HINT, Share, mount_point, requested_shares, usable
from jetbridge.model.workflow import CHANGE_SHARES
from jetbridge.reasons import some
from jetbridge.steps import workflows
from jetbridge.steps.shares import provide_config_drive, runs_cloud_init
from jetbridge.views.shares import ShareList, ShareView

router = APIRouter(prefix=PREFIX)

_RULE = "jetbridge:servers:shares"


@router.get("/shares", dependencies=[needs("jetbridge:shares:list")], **returns(ShareList))
def index(call: ComputeCall) -> ShareList:
    """List the ``shares`` that the caller's project may mount."""
    with call.services.database.read() as conn:
        offered, tying = shares.of_project(conn, call.context.project), shares.tying(conn)
    return {"shares": [_view(share, tying) for share in offered.values()]}


@router.get("/servers/{key}/shares", dependencies=[needs("jetbridge:servers:show")], **returns(ShareList))
def of_server(key: str, call: ComputeCall) -> ShareList:
    """List a server's ``shares``.

    One that the guest does not mount by itself has ``mount_advice`` in place of a ``mount_point``.
    """
    server = find_server(call.services, call.context, key)
    call.require_owner(server.project_id, server.user_id)
    with call.services.database.read() as conn:
        spec, offered = request_specs.get(conn, server.uuid), _offered(conn, server)
        tying = shares.tying(conn)
    listed = []
    for name in requested_shares(spec.hints):
        view = _view(offered.get(name, Share(name, ())), tying)
        view["available"] = name in offered
        if advice := _mount_advice(server, spec, name):
            view["mount_point"] = None
            view["mount_advice"] = advice
        listed.append(view)
    return {"shares": listed}


@router.put("/servers/{key}/shares/{name}", dependencies=[needs(_RULE)], **returns(ShareList))
def add(key: str, name: Line, call: ComputeCall) -> ShareList:
    """Add a share to a server. The guest gets it at its next start."""

    def change(conn: Connection, server: Server, spec: RequestSpec) -> RequestSpec:
        if name in (names := requested_shares(spec.hints)):
            return spec
        _require_offered(conn, server, name)
        hints = {**spec.hints, SHARE_HINT: limits.SHARES.check((*names, name))}
        changed = replace(spec, hints=hints, added_shares=(*spec.added_shares, name))
        provide_config_drive(conn, server, changed)
        return changed

    return _change(call, key, change)


@router.delete("/servers/{key}/shares/{name}", dependencies=[needs(_RULE)], **returns(ShareList))
def remove(key: str, name: Line, call: ComputeCall) -> ShareList:
    """Remove a share from a server. A running guest keeps it until it stops."""

    def change(conn: Connection, server: Server, spec: RequestSpec) -> RequestSpec:
        if name not in (names := requested_shares(spec.hints)):
            raise NotFound(f"Server {server.uuid} has no share {shorten(name)}. See `jetbridge shares {server.uuid}`.")
        hints = {**spec.hints, SHARE_HINT: tuple(each for each in names if each != name)}
        return replace(spec, hints=hints, added_shares=tuple(each for each in spec.added_shares if each != name))

    return _change(call, key, change)


def _change(call: Call, key: str, change: Callable[[Connection, Server, RequestSpec], RequestSpec]) -> ShareList:
    uuid = find_server(call.services, call.context, key).uuid

    def write(conn: Connection) -> Operation:
        server, *_ = admit(call, conn, uuid, CHANGE_SHARES)
        request_specs.save(conn, change(conn, server, request_specs.get(conn, uuid)))
        return workflows.begin(conn, call.context, server, CHANGE_SHARES)

    run_and_wait(call, call.services.database.write(write), may_fail=True)  # only the disk's note would be outdated
    return of_server(uuid, call)


def _offered(conn: Connection, server: Server) -> dict[str, Share]:
    if server.compute_node_id is None:
        return shares.of_project(conn, server.project_id)
    return usable(compute_nodes.get(conn, server.compute_node_id).shares, server.project_id)


def _require_offered(conn: Connection, server: Server, name: str) -> None:
    """Another project's share is reported as unknown."""
    if name in (offered := _offered(conn, server)):
        return
    if name in shares.of_project(conn, server.project_id):
        raise Conflict(
            f"The host of server {server.uuid} does not offer the share {name}. Ask an admin to declare it there, or"
            " add it while the server is shelved."
        )
    fix = f"Use one of: {some(offered, 10)}" if offered else "An admin declares shares in the host's configuration"
    raise Invalid(f"The server's project has no share {shorten(name)}. {fix}.")


def _mount_advice(server: Server, spec: RequestSpec, name: str) -> str | None:
    if stored_settings(server.flavor, spec.image_properties).windows:
        return f"Windows needs WinFsp and the virtio-fs service of the driver CD, which gives the tag {name} a drive letter"
    has_old_hook = server.lacks_login_hook and name in spec.added_shares  # it names the shares of its first boot
    if has_old_hook or not runs_cloud_init(server, spec):
        return f"mount it in the guest: mount -t virtiofs {name} FOLDER"
    return None


def _view(share: Share, tying: Collection[str]) -> ShareView:
    return {
        "name": share.name,
        "writable": share.writable,
        "description": share.description,
        "mount_point": mount_point(share.name),
        "ties_server": share.writable and share.name in tying,
    }
