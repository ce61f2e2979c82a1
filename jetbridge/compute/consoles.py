"""Connects an API process to a guest's console."""

from __future__ import annotations

from jetbridge.compute import ownership, store
from jetbridge.compute.host import AgentHost
from jetbridge.model.console import ConsoleKind
from jetbridge.model.context import RequestContext
from jetbridge.rpc import payloads, replies


def list_consoles(host: AgentHost, context: RequestContext, payload: payloads.OneServer) -> replies.ConsoleKinds:
    return {"kinds": [kind.value for kind in host.connection.consoles.kinds(_domain(host, payload))]}


def open_console(host: AgentHost, context: RequestContext, payload: payloads.OpenConsole) -> replies.ConsoleEndpoint:
    address, kind = host.settings.console_relay_address, ConsoleKind(payload["kind"])
    with host.hypervisor_span(context, "open_console", payload["server_uuid"]):
        port, secret = host.connection.consoles.relay(_domain(host, payload), kind, address)
    return {"address": address, "port": port, "secret": secret}


def _domain(host: AgentHost, payload: payloads.OneServer) -> str:
    return ownership.own_domain(host, store.current_claim(host, payload["server_uuid"]).server)
