"""The TCP ports of a simulated guest. It runs only the echo service (RFC 862)."""

from __future__ import annotations

import socket

from jetbridge.errors import Conflict
from jetbridge.virt.consoles import CHUNK, socket_served_by
from jetbridge.virt.tunnels import Connect, Tunnels

ECHO_PORT = 7


class SimulatedTunnels(Tunnels):
    def find_address(self, domain: str, mac: str, last: str | None) -> str | None:
        return None

    def _connector(self, domain: str, mac: str) -> Connect:
        return _connect


def _connect(address: str, port: int) -> socket.socket:
    if port != ECHO_PORT:
        raise Conflict(
            f"Nothing listens on port {port} at {address}. A simulated guest only echoes on port {ECHO_PORT}."
        )
    return socket_served_by(_echo)


def _echo(client: socket.socket) -> None:
    while data := client.recv(CHUNK):
        client.sendall(data)
