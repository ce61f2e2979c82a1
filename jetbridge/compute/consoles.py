"""Connects an API process to a guest's console.

Each session gets its own TCP port, which accepts the first connection that sends the session's secret.
"""

from __future__ import annotations

import hmac
import secrets
import socket
import threading
import time
from contextlib import suppress

from jetbridge.compute import ownership, store
from jetbridge.compute.host import AgentHost
from jetbridge.errors import InvalidConfiguration
from jetbridge.model.console import ConsoleKind
from jetbridge.model.context import RequestContext
from jetbridge.rpc import payloads, replies
from jetbridge.virt.consoles import CHUNK

CONNECT_SECONDS = 30.0
SECRET_SECONDS = 5.0


def list_consoles(host: AgentHost, context: RequestContext, payload: payloads.OneServer) -> replies.ConsoleKinds:
    return {"kinds": [kind.value for kind in host.connection.consoles.kinds(_domain(host, payload))]}


def open_console(host: AgentHost, context: RequestContext, payload: payloads.OpenConsole) -> replies.ConsoleEndpoint:
    with host.hypervisor_span(context, "open_console", payload["server_uuid"]):
        console = host.connection.consoles.open(_domain(host, payload), ConsoleKind(payload["kind"]))
    address, secret = host.settings.console_relay_address, secrets.token_hex()
    try:
        listener = socket.create_server((address, 0), family=socket.AF_INET6 if ":" in address else socket.AF_INET)
    except OSError as error:
        console.close()
        reason = f"[vnc]server_proxyclient_address={address}: {error}. Use an address of host {host.name}"
        raise InvalidConfiguration(reason=reason) from error
    port = listener.getsockname()[1]
    threading.Thread(target=_relay, args=(listener, secret.encode(), console), name="console", daemon=True).start()
    return {"address": address, "port": port, "secret": secret}


def _domain(host: AgentHost, payload: payloads.OneServer) -> str:
    return ownership.own_domain(host, store.current_claim(host, payload["server_uuid"]).server)


def _relay(listener: socket.socket, secret: bytes, console: socket.socket) -> None:
    with console, suppress(OSError), _accept(listener, secret) as api:
        keyboard = threading.Thread(target=_copy, args=(api, console), name="console-input", daemon=True)
        keyboard.start()
        _copy(console, api)
        keyboard.join()


def _accept(listener: socket.socket, secret: bytes) -> socket.socket:
    deadline = time.monotonic() + CONNECT_SECONDS
    with listener:
        while (remaining := deadline - time.monotonic()) > 0:
            listener.settimeout(remaining)
            client, _ = listener.accept()
            client.settimeout(SECRET_SECONDS)
            with suppress(OSError):
                if hmac.compare_digest(client.recv(len(secret)), secret):
                    client.settimeout(None)
                    client.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                    client.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
                    return client
            client.close()
    raise TimeoutError


def _copy(source: socket.socket, target: socket.socket) -> None:
    with suppress(OSError):
        while data := source.recv(CHUNK):
            target.sendall(data)
    for end in (source, target):
        with suppress(OSError):
            end.shutdown(socket.SHUT_RDWR)
