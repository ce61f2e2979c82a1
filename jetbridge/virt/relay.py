"""Serves one TCP connection from the API. Streams leave a host this way, because they do not fit into messages."""

from __future__ import annotations

import hmac
import secrets
import socket
import threading
import time
from collections.abc import Callable
from contextlib import suppress

from jetbridge.errors import InvalidConfiguration

CONNECT_SECONDS = 30.0
SECRET_SECONDS = 5.0


def serve_once(address: str, serve: Callable[[socket.socket], None], close: Callable[[], None]) -> tuple[int, str]:
    """Listen on a new port, and pass the first connection that sends the secret to ``serve``. Return port and secret.

    ``close`` runs at the end, also if nobody connects.
    """
    secret = secrets.token_hex()
    try:
        listener = socket.create_server((address, 0), family=socket.AF_INET6 if ":" in address else socket.AF_INET)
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
