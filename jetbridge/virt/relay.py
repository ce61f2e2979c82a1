"""Serves one TCP connection from the API. Streams leave a host this way, because they do not fit into messages."""

from __future__ import annotations

import hmac
import secrets
import select
import socket
import threading
import time
from collections.abc import Callable
from contextlib import suppress

from jetbridge.errors import InvalidConfiguration

ALL_ADDRESSES = ""
CONNECT_SECONDS = 30.0
SECRET_SECONDS = 5.0
DRAIN_SECONDS = 60.0
"""How long data from a closed socket waits for its receiver."""
_CHUNK = 256 * 1024


def serve_once(address: str, serve: Callable[[socket.socket], None], close: Callable[[], None]) -> tuple[int, str]:
    """Listen on a new port, and pass the first connection that sends the secret to ``serve``. Return port and secret.

    ``close`` runs at the end, also if nobody connects.
    """
    secret = secrets.token_hex()
    both_families = address == ALL_ADDRESSES and socket.has_dualstack_ipv6()
    family = socket.AF_INET6 if both_families or ":" in address else socket.AF_INET
    try:
        listener = socket.create_server((address, 0), family=family, dualstack_ipv6=both_families)
    except OSError as error:
        close()
        reason = f"[vnc]server_proxyclient_address={address}: {error}. Use an address of the server's host"
        raise InvalidConfiguration(reason=reason) from error

    def run() -> None:
        try:
            with suppress(OSError), _accept(listener, secret.encode()) as api:
                serve(api)
        finally:
            close()

    port = listener.getsockname()[1]
    threading.Thread(target=run, name="relay", daemon=True).start()
    return port, secret


def connect_to(address: str, port: int, secret: str) -> socket.socket:
    """Connect to a port of ``serve_once``. Raises ``OSError``."""
    try:
        peer = socket.create_connection((address, port), SECRET_SECONDS)
    except OSError as error:
        raise OSError(
            f"cannot reach {address}, port {port}: {error}. Check its firewall, and [libvirt]migration_inbound_addr on"
            " a host that uses the database, or [vnc]server_proxyclient_address on a joined host's controller"
        ) from error
    peer.sendall(secret.encode())
    peer.settimeout(None)
    return peer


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
                    keep_alive(client)
                    return client
            client.close()
    raise TimeoutError


def keep_alive(connection: socket.socket) -> None:
    """Make a connection fail within about two minutes if its peer vanishes."""
    connection.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
    if connection.family != socket.AF_UNIX:
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPIDLE, 30)
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPINTVL, 10)


def copy_both_ways(one: socket.socket, other: socket.socket) -> None:
    """Copy until both directions have ended, or a socket fails. The end of one direction is passed on."""
    peer = {one: other, other: one}
    reading, closed = set(peer), set[socket.socket]()
    unsent = dict.fromkeys(peer, memoryview(b""))
    for end in peer:
        end.setblocking(False)
    while reading:
        poll = select.poll()
        for end in peer:
            event_mask = select.POLLIN * (end in reading and not unsent[peer[end]]) | select.POLLOUT * bool(unsent[end])
            if event_mask or end not in closed:  # an idle socket is watched for a reset
                poll.register(end, event_mask)
        events = dict(poll.poll(DRAIN_SECONDS * 1000 if closed else None))
        if not events or any(event & select.POLLERR for event in events.values()):
            return
        for source, target in peer.items():
            event = events.get(source.fileno(), 0)
            if event & select.POLLHUP:
                closed.add(source)
            with suppress(BlockingIOError):
                if event & (select.POLLIN | select.POLLHUP) and source in reading and not unsent[target]:
                    unsent[target] = memoryview(source.recv(_CHUNK))
                    if not unsent[target]:
                        reading.remove(source)
                        target.shutdown(socket.SHUT_WR)
                if unsent[target]:
                    unsent[target] = unsent[target][target.send(unsent[target]) :]
