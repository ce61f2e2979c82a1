"""The interface to the interactive consoles of running guests."""

from __future__ import annotations

import socket
import threading
from collections.abc import Callable, Collection
from contextlib import suppress
from typing import Protocol

from jetbridge.model.console import ConsoleKind

CHUNK = 65536


class Consoles(Protocol):
    """All methods raise ``HypervisorError``."""

    def kinds(self, domain: str) -> Collection[ConsoleKind]: ...

    def open(self, domain: str, kind: ConsoleKind) -> socket.socket:
        """Return a socket that carries the console's bytes. A new serial session replaces the previous one."""
        ...


def served_by(serve: Callable[[socket.socket], None]) -> socket.socket:
    """Return one end of a socket pair, and serve the other end in a thread."""
    client, server = socket.socketpair()

    def run() -> None:
        with server, suppress(OSError):
            serve(server)

    threading.Thread(target=run, name="serial-console", daemon=True).start()
    return client
