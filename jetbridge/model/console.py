"""The kinds of interactive console."""

from __future__ import annotations

import enum

SSH_PORT = 22


class ConsoleKind(enum.StrEnum):
    """What a ticket opens. The consoles have the Compute API's protocol names."""

    SERIAL = "serial"
    VNC = "vnc"
    TUNNEL = "tunnel"  # a TCP port of the guest
