"""The kinds of interactive console."""

from __future__ import annotations

import enum


class ConsoleKind(enum.StrEnum):
    """The values are the Compute API's protocol names."""

    SERIAL = "serial"
    VNC = "vnc"
