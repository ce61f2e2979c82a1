"""Changes the MTU of the routed network."""

from __future__ import annotations

from jetbridge.db import routed
from jetbridge.db.connection import Connection
from jetbridge.errors import Invalid
from jetbridge.model.networks.routed import DEFAULT_MTU

MAX_MTU = 9000


def change(conn: Connection, mtu: int) -> None:
    """Raises ``Invalid``."""
    if not DEFAULT_MTU <= mtu <= MAX_MTU:
        raise Invalid(f"Invalid input for field/attribute mtu. Value: {mtu}. Give {DEFAULT_MTU} to {MAX_MTU}.")
    routed.lock(conn)
    routed.set_mtu(conn, mtu)
