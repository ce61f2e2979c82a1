"""The console of a simulated guest: a serial terminal that echoes its input at a login prompt. There is no display."""

from __future__ import annotations

import socket
from collections.abc import Sequence
from contextlib import suppress

from jetbridge.model.console import ConsoleKind
from jetbridge.virt.consoles import CHUNK, Consoles, socket_served_by
from jetbridge.virt.simulated.machine import SimulatedMachine

_POLL_SECONDS = 0.5


class SimulatedConsoles(Consoles):
    def __init__(self, machine: SimulatedMachine) -> None:
        self._machine = machine

    def kinds(self, domain: str) -> Sequence[ConsoleKind]:
        return (ConsoleKind.SERIAL,)

    def _open(self, domain: str, kind: ConsoleKind) -> socket.socket:
        prompt = f"\r\nSimulated guest: it has no accounts.\r\n{domain} login: ".encode()

        def serve(client: socket.socket) -> None:
            client.settimeout(_POLL_SECONDS)
            while self._is_running(domain):
                with suppress(TimeoutError):
                    if not (typed := client.recv(CHUNK)):
                        return
                    client.sendall(typed.replace(b"\n", b"\r").replace(b"\r", prompt))

        return socket_served_by(serve)

    def _is_running(self, name: str) -> bool:
        with self._machine.lock:
            domain = self._machine.state.domains.get(name)
            return domain is not None and domain.running
