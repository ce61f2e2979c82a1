"""Issues console URLs: ``POST /servers/{id}/remote-consoles``, and the actions of microversions before 2.6."""

from __future__ import annotations

from typing import Any
from urllib.parse import urlencode, urlsplit

from fastapi import APIRouter, Response
from fastapi.responses import JSONResponse

from jetbridge.api.agents import call_agent
from jetbridge.api.call import Call, ComputeCall, at_version
from jetbridge.api.compute.servers import find
from jetbridge.api.console_proxy import NOVNC, NOVNC_PAGE, RULE, SOCKET, has_novnc
from jetbridge.api.fields import Body, Line
from jetbridge.api.microversions import check_route
from jetbridge.api.policy import needs
from jetbridge.db import console_tickets
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, HypervisorError, Invalid, ServiceUnavailable
from jetbridge.model.console import ConsoleKind
from jetbridge.model.server import PowerState, Server
from jetbridge.quota import objects

router = APIRouter(tags=["servers"])

_TYPES = (("serial", "serial"), ("vnc", "novnc"))


class RemoteConsole(Body):
    protocol: Line
    type: Line


class CreateRemoteConsole(Body):
    remote_console: RemoteConsole


@router.post("/servers/{server_id}/remote-consoles", dependencies=[needs(RULE), at_version("remote-consoles")])
def create(server_id: str, body: CreateRemoteConsole, call: ComputeCall) -> dict[str, Any]:
    wanted = body.remote_console
    return {"remote_console": {**wanted.model_dump(), "url": _issue_url(call, server_id, wanted.protocol, wanted.type)}}


def action(protocol: str, call: Call, server_id: str, argument: Any) -> Response:
    check_route("console-actions", call.version)
    console_type = argument.get("type") if isinstance(argument, dict) else None
    return JSONResponse({"console": {"type": console_type, "url": _issue_url(call, server_id, protocol, console_type)}})


def _issue_url(call: Call, server_id: str, protocol: str, console_type: object) -> str:
    server = find(call, server_id)
    if (protocol, console_type) not in _TYPES:
        raise Invalid(
            f"Unavailable console type {console_type!r} of protocol {protocol!r}. Use serial, or novnc of vnc."
        )
    kind = ConsoleKind(protocol)
    _require_console(call, server, kind)
    base, socket = call.url.rpartition("/compute/")[0], issue_ticket(call, server, kind)
    if kind is ConsoleKind.SERIAL:
        return f"ws{base.removeprefix('http')}{socket}"
    return f"{base}{NOVNC}/{NOVNC_PAGE}?{urlencode({'path': (urlsplit(base).path + socket).lstrip('/')})}"


def issue_ticket(call: Call, server: Server, kind: ConsoleKind, port: int | None = None) -> str:
    """Return the path of the WebSocket, with a new ticket."""
    credential = call.authenticator.credential(call.context)
    ticket = console_tickets.Ticket(server.uuid, kind, call.context.user, credential, port)
    settings = call.services.settings

    def write(conn: Connection) -> str:
        console_tickets.delete_expired(conn, utcnow())
        objects.TICKETS.admit(conn, settings, ticket.user_id)
        return console_tickets.issue(conn, ticket, utcnow(), settings.console_ticket_seconds)

    return f"{SOCKET}?token={call.services.database.write(write)}"


def _require_console(call: Call, server: Server, kind: ConsoleKind) -> None:
    if server.host is None or server.power_state not in (PowerState.RUNNING, PowerState.PAUSED):
        raise Conflict(
            f"Instance {server.uuid} is not ready: it is {server.vm_state}. A console needs a running server."
        )
    request = {"server_uuid": server.uuid}
    try:
        offered = call_agent(call, server, "list_consoles", request)
    except HypervisorError as error:
        raise ServiceUnavailable(reason=error.message) from error
    if kind not in offered["kinds"]:
        raise Invalid(
            f"Unavailable console type {kind}: server {server.uuid} has no display. Use the serial console (--serial)."
            " A guest that is not simulated gets a display at its next hard reboot if [vnc]enabled is true."
        )
    if kind is ConsoleKind.VNC and not has_novnc(call.services):
        raise Invalid(
            "Unavailable console type novnc. Install the package novnc on the API host, or set [vnc]novnc_dir."
        )
