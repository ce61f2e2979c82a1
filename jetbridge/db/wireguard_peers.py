"""The public WireGuard key and the endpoint of each host on the routed network."""

from __future__ import annotations

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db import routed
from jetbridge.db.tables import wireguard_peers
from jetbridge.errors import Conflict
from jetbridge.model.networks.host_network import Peer

_t = wireguard_peers.c
_ALL = sa.select(_t.host, _t.public_key, _t.address, _t.port)


def by_host(conn: Connection) -> dict[str, Peer]:
    return {host: Peer(*fields) for host, *fields in conn.execute(_ALL.order_by(_t.host))}


def find(conn: Connection, host: str) -> Peer | None:
    row = conn.execute(_ALL.where(_t.host == host)).first()
    return None if row is None else Peer(row.public_key, row.address, row.port)


def save(conn: Connection, host: str, peer: Peer) -> None:
    """Raises ``Conflict`` if another host has the key. WireGuard would give both hosts' addresses to its holder."""
    routed.touch(conn)
    if other := conn.scalar(sa.select(_t.host).where(_t.public_key == peer.key, _t.host != host)):
        raise Conflict(
            f"Host {host} has the WireGuard key of host {other}. If it is a copy of that machine, delete its"
            " /var/lib/jetbridge-network/wireguard.key"
        )
    conn.execute(wireguard_peers.delete().where(_t.host == host))
    row = {"host": host, "public_key": peer.key, "address": peer.address, "port": peer.port}
    conn.execute(wireguard_peers.insert().values(row))


def forget(conn: Connection, host: str) -> None:
    """Make the other hosts stop accepting this host's packets."""
    routed.touch(conn)
    conn.execute(wireguard_peers.delete().where(_t.host == host))
