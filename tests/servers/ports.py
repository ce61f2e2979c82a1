"""Free ports for servers whose port must be known before they start."""

from __future__ import annotations

import random
import socket
from pathlib import Path

LOWEST = 13_000
"""Above the fixed ports of the channels in the releases' stored data, on which their tests must listen."""
_EPHEMERAL_RANGE = Path("/proc/sys/net/ipv4/ip_local_port_range")


def free_port() -> int:
    """Return a free port below the ephemeral range, so that the kernel cannot give it to another test's server."""
    highest = int(_EPHEMERAL_RANGE.read_text().split()[0]) - 1
    while True:
        port = random.SystemRandom().randint(LOWEST, highest)
        with socket.socket() as probe:
            try:
                probe.bind(("127.0.0.1", port))
            except OSError:
                continue
            return port
