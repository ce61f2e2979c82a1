"""Sends a user's request to the agent on a server's host. Errors name the host only if the user may see it."""

from __future__ import annotations

from jetbridge.api.call import Call
from jetbridge.api.host_names import hiding
from jetbridge.model.server import Server
from jetbridge.rpc.bus import Payload


def call_agent(call: Call, server: Server, method: str, payload: Payload, timeout: float = 60.0) -> Payload:
    with hiding(call.context, server.host):
        return call.services.bus.call(
            call.context, "compute", method, payload, source="api", server=server.host, timeout=timeout
        )


def cast_agent(call: Call, server: Server, method: str, payload: Payload) -> None:
    with hiding(call.context, server.host):
        call.services.bus.cast(call.context, "compute", method, payload, source="api", server=server.host)
