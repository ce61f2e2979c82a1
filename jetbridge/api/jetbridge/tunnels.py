"""/jetbridge/v1/servers/KEY/tunnels: issues the URL of a WebSocket that leads to one TCP port of the guest."""

from __future__ import annotations

from typing import Annotated

from fastapi import APIRouter
from pydantic import Field

from jetbridge.api.call import ComputeCall
from jetbridge.api.compute.remote_consoles import issue_ticket
from jetbridge.api.console_proxy import TUNNEL_RULE, require_running
from jetbridge.api.fields import Body
from jetbridge.api.jetbridge.access import PREFIX, find_server
from jetbridge.api.policy import needs
from jetbridge.api.results import returns
from jetbridge.errors import Forbidden
from jetbridge.model.console import ConsoleKind
from jetbridge.network.tunnels import tunnel_nics
from jetbridge.views.tunnels import TunnelResult


class NewTunnel(Body):
    port: Annotated[int, Field(strict=True, ge=1, le=65535)]


router = APIRouter(prefix=PREFIX)


@router.post("/servers/{key}/tunnels", dependencies=[needs(TUNNEL_RULE)], **returns(TunnelResult))
def create(key: str, body: NewTunnel, call: ComputeCall) -> TunnelResult:
    """Issue a tunnel to a guest's port.

    Each WebSocket to the returned ``path`` is one TCP connection, until the tunnel expires.

    Binary messages of up to 1 MiB carry its data, and an empty message ends one direction. ``path`` is relative to the
    API, and is as secret as a console URL.
    """
    server = find_server(call.services, call.context, key)
    try:
        call.require_owner(server.project_id, server.user_id)
    except Forbidden as error:
        if server.project_id == call.context.project:
            raise
        raise Forbidden(f"{error.message} The server is in another project: use its console instead.") from None
    tunnel_nics(server, neutron=call.services.neutron is not None)
    require_running(server)
    return {"tunnel": {"server": server.uuid, "path": issue_ticket(call, server, ConsoleKind.TUNNEL, body.port)}}
