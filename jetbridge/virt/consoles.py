"""The interface to the interactive consoles of running guests."""

from __future__ import annotations

import hmac
import secrets
import socket
import threading
import time
from abc import ABC, abstractmethod
from collections.abc import Callable, Sequence
from contextlib import suppress

from jetbridge.errors import InvalidConfiguration
from jetbridge.model.console import ConsoleKind

CHUNK = 65536
CONNECT_SECONDS = 30.0
SECRET_SECONDS = 5.0


class Consoles(ABC):
    """All methods raise ``HypervisorError``."""

    @abstractmethod
    def kinds(self, domain: str) -> Sequence[ConsoleKind]: ...

    def relay(self, domain: str, kind: ConsoleKind, address: str) -> tuple[int, str]:
        """Serve the console on a new TCP port, to the first connection that sends the secret. Return port and secret."""
        console, secret = self._open(domain, kind), secrets.token_hex()
        try:
            listener = socket.create_server((address, 0), family=socket.AF_INET6 if ":" in address else socket.AF_INET)
        except OSError as error:
            console.close()
            reason = f"[vnc]server_proxyclient_address={address}: {error}. Use an address of the server's host"
            raise InvalidConfiguration(reason=reason) from error
        port = listener.getsockname()[1]
        threading.Thread(target=_relay, args=(listener, secret.encode(), console), name="console", daemon=True).start()
        return port, secret

    @abstractmethod
    def _open(self, domain: str, kind: ConsoleKind) -> socket.socket:
        """Return a socket that carries the console's bytes. A new serial session replaces the previous one."""


def served_by(serve: Callable[[socket.socket], None]) -> socket.socket:
    """Return one end of a socket pair, and serve the other end in a thread."""
    client, server = socket.socketpair()

    def run() -> None:
        with server, suppress(OSError):
            serve(server)

    threading.Thread(target=run, name="serial-console", daemon=True).start()
    return client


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
