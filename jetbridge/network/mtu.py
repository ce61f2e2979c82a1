"""Changes the MTU of the routed network."""

from __future__ import annotations

from jetbridge.db import routed, wireguard_peers
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, Invalid
from jetbridge.model.routed import DEFAULT_MTU
from jetbridge.reasons import some

MAX_MTU = 9000


def change(conn: Connection, mtu: int) -> None:
    """Raises ``Invalid`` or ``Conflict``."""
    if not DEFAULT_MTU <= mtu <= MAX_MTU:
        raise Invalid(f"Invalid input for field/attribute mtu. Value: {mtu}. Give {DEFAULT_MTU} to {MAX_MTU}.")
    routed.lock(conn)
    if outdated := wireguard_peers.outdated(conn):
        raise Conflict(f"The agents on {some(outdated)} are of an earlier release, and keep their MTU. Upgrade them.")
    routed.set_mtu(conn, mtu)
