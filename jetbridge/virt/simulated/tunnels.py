"""The TCP ports of a simulated guest. It runs the echo service (RFC 862), and an SSH server that admits no one."""

from __future__ import annotations

import socket
import struct

from jetbridge.errors import Conflict
from jetbridge.virt.consoles import CHUNK, socket_served_by
from jetbridge.virt.tunnels import Connect, Tunnels

ECHO_PORT, SSH_PORT = 7, 22
_DISCONNECT, _SERVICE_NOT_AVAILABLE = 1, 7


class SimulatedTunnels(Tunnels):
    def find_address(self, domain: str, mac: str, last: str | None) -> str | None:
        return None

    def _connector(self, domain: str, mac: str) -> Connect:
        return _connect


def _connect(address: str, port: int) -> socket.socket:
    if port == SSH_PORT:
        return socket_served_by(_refuse_ssh)
    if port != ECHO_PORT:
        raise Conflict(
            f"Nothing listens on port {port} at {address}. A simulated guest only echoes on port {ECHO_PORT}."
        )
    return socket_served_by(_echo)


def _echo(client: socket.socket) -> None:
    while data := client.recv(CHUNK):
        client.sendall(data)


def _refuse_ssh(client: socket.socket) -> None:
    """Greet the client, and disconnect it with a reason (RFC 4253, sections 4.2, 6 and 11.1)."""
    reason = b"A simulated guest has no shell."
    payload = struct.pack(">BII", _DISCONNECT, _SERVICE_NOT_AVAILABLE, len(reason)) + reason + bytes(4)
    padding = 8 + -(len(payload) + 5) % 8
    packet = struct.pack(">IB", 1 + len(payload) + padding, padding) + payload + bytes(padding)
    client.sendall(b"SSH-2.0-Simulated\r\n" + packet)
    while client.recv(CHUNK):
        pass
