"""Reports readiness to systemd, as sd_notify(3) describes."""

from __future__ import annotations

import os
import socket
from contextlib import suppress


def notify_ready() -> None:
    if address := os.environ.get("NOTIFY_SOCKET"):
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager, suppress(OSError):
            manager.sendto(b"READY=1", "\0" + address[1:] if address.startswith("@") else address)
