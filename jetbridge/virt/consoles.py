"""The interface to the interactive consoles of running guests."""

from __future__ import annotations

import socket
import threading
from abc import ABC, abstractmethod
from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import partial

from jetbridge.model.console import ConsoleKind
from jetbridge.virt.relay import serve_once

CHUNK = 65536


class Consoles(ABC):
    """All methods raise ``HypervisorError``."""

    @abstractmethod
    def kinds(self, domain: str) -> Sequence[ConsoleKind]: ...

    def relay(self, domain: str, kind: ConsoleKind, address: str) -> tuple[int, str]:
        """Serve the console on a new TCP port, to the first connection that sends the secret. Return port and secret."""
        console = self._open(domain, kind)
        return serve_once(address, partial(_relay, console), console.close)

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


def _relay(console: socket.socket, api: socket.socket) -> None:
    keyboard = threading.Thread(target=_copy, args=(api, console), name="console-input", daemon=True)
    keyboard.start()
    _copy(console, api)
    keyboard.join()


def _copy(source: socket.socket, target: socket.socket) -> None:
    with suppress(OSError):
        while data := source.recv(CHUNK):
            target.sendall(data)
    for end in (source, target):
        with suppress(OSError):
            end.shutdown(socket.SHUT_RDWR)
