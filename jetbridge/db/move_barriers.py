"""Finds the hosts to which a start cannot copy a server's disks."""

from __future__ import annotations

from datetime import datetime

from jetbridge.db import services, volume_space
from jetbridge.db.connection import Connection
from jetbridge.model.constraints import MoveBarriers
from jetbridge.model.network import is_loopback


def from_host(conn: Connection, home: str, now: datetime, down_time: int, relay_address: str) -> MoveBarriers:
    """Return the barriers for disks on the host ``home``. ``relay_address`` is ``[vnc]server_proxyclient_address``.

    A relay to or from a joined agent of an earlier release has no TLS, so it must stay on one machine's loopback.
    """
    agent = services.computes(conn, [home]).get(home)
    if agent is None or not agent.is_alive(now, down_time):
        return MoveBarriers(home_is_down=True)
    old = [host for host, folder in volume_space.special_folders(conn).items() if folder.old_agent]
    if not old:
        return MoveBarriers()
    peers = services.computes(conn, None if home in old else old)
    unencrypted = frozenset(
        host
        for host, peer in peers.items()
        if host != home and not (is_loopback(relay_address) and _machine(peer.owner) == _machine(agent.owner))
    )
    return MoveBarriers(home_is_old=home in old, unencrypted=unencrypted)


def _machine(owner: str | None) -> str:
    """Return the machine of the process that runs an agent."""
    return (owner or "").partition(":")[0]
