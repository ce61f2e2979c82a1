"""Opens guest consoles through libvirt, which needs neither root nor a listening port of QEMU."""

from __future__ import annotations

import selectors
import socket
from collections.abc import Sequence
from contextlib import suppress
from functools import partial
from typing import Any

from jetbridge.model.console import ConsoleKind
from jetbridge.virt.consoles import CHUNK, Consoles, socket_served_by
from jetbridge.virt.libvirt.session import Session
from jetbridge.virt.xml import parse_xml

_DEVICES = {ConsoleKind.SERIAL: "devices/serial[@type='pty']", ConsoleKind.VNC: "devices/graphics[@type='vnc']"}
_WOULD_BLOCK = -2
_POLL_SECONDS = 0.02


class LibvirtConsoles(Consoles):
    def __init__(self, session: Session) -> None:
        self._session = session
        self._libvirt = session.libvirt

    def kinds(self, domain: str) -> Sequence[ConsoleKind]:
        xml = self._session.call("domain_xml", lambda virt: virt.lookupByName(domain).XMLDesc(0), subject=domain)
        root = parse_xml(xml)
        return [kind for kind, path in _DEVICES.items() if root.find(path) is not None]

    def _open(self, domain: str, kind: ConsoleKind) -> socket.socket:
        def connect(virt: Any) -> socket.socket:
            guest = virt.lookupByName(domain)
            if kind is ConsoleKind.VNC:
                return socket.socket(fileno=guest.openGraphicsFD(0, self._libvirt.VIR_DOMAIN_OPEN_GRAPHICS_SKIPAUTH))
            stream = virt.newStream(self._libvirt.VIR_STREAM_NONBLOCK)
            guest.openConsole(None, stream, self._libvirt.VIR_DOMAIN_CONSOLE_FORCE)
            return socket_served_by(partial(self._serve, stream))

        return self._session.call("open_console", connect, subject=domain)

    def _serve(self, stream: Any, client: socket.socket) -> None:
        with suppress(self._libvirt.libvirtError):
            try:
                _copy(stream, client)
            finally:
                stream.abort()


def _copy(stream: Any, client: socket.socket) -> None:
    """Copy both ways until one side closes. A libvirt stream has no file descriptor, so it is polled."""
    unsent = b""
    with selectors.DefaultSelector() as selector:
        selector.register(client, selectors.EVENT_READ)
        while output := stream.recv(CHUNK):
            if output != _WOULD_BLOCK:
                client.sendall(output)
            typed = selector.select(_POLL_SECONDS if output == _WOULD_BLOCK else 0)
            if typed and not unsent and not (unsent := client.recv(CHUNK)):
                return
            if unsent:
                unsent = unsent[max(stream.send(unsent), 0) :]
