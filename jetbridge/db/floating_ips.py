"""Floating IPs, and the subnets that offer them. Writers hold ``routed.lock``."""

from __future__ import annotations

from collections.abc import Sequence

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db import freed_addresses, network_tags, routed
from jetbridge.db.batches import LookupQuery
from jetbridge.db.clock import utcnow
from jetbridge.db.codec import canonical, decoded, from_row, to_row
from jetbridge.db.tables import floating_ips, floating_subnets
from jetbridge.model.networks.network import Subnet
from jetbridge.model.networks.routed import FloatingIp

_t, _s = floating_ips.c, floating_subnets.c
_ALL = sa.select(floating_ips).order_by(_t.created_at, _t.id)
_OF_PORTS = LookupQuery(_ALL, _t.port_id)
_SUBNETS = sa.select(floating_subnets).order_by(_s.created_at, _s.id)


def create(conn: Connection, floating: FloatingIp) -> None:
    now = utcnow()
    conn.execute(floating_ips.insert().values(to_row(floating_ips, floating, created_at=now, updated_at=now)))
    _announce(conn, floating.port_id)


def find(conn: Connection, floating_id: str) -> FloatingIp | None:
    row = conn.execute(_ALL.where(_t.id == floating_id)).first()
    return None if row is None else from_row(FloatingIp, row)


def listing(conn: Connection, project_id: str | None = None) -> list[FloatingIp]:
    """Return the floating IPs of one project, or of all, oldest first."""
    query = _ALL if project_id is None else _ALL.where(_t.project_id == project_id)
    return [from_row(FloatingIp, row) for row in conn.execute(query)]


def addresses(conn: Connection) -> frozenset[str]:
    return frozenset(conn.scalars(sa.select(_t.address)))


def of_ports(conn: Connection, port_ids: Sequence[str]) -> dict[str, FloatingIp]:
    """Return the floating IP of each port that has one."""
    return {row.port_id: from_row(FloatingIp, row) for row in _OF_PORTS.among(conn, port_ids)}


def save(conn: Connection, floating: FloatingIp, *, before: FloatingIp) -> None:
    query = floating_ips.update().where(_t.id == floating.id)
    conn.execute(query.values(port_id=floating.port_id, description=floating.description, updated_at=utcnow()))
    if floating.port_id != before.port_id:
        _announce(conn, before.port_id, floating.port_id)


def disassociate(conn: Connection, port_id: str) -> None:
    """Take the floating IP from a port that is being deleted."""
    conn.execute(floating_ips.update().where(_t.port_id == port_id).values(port_id=None, updated_at=utcnow()))


def delete(conn: Connection, floating: FloatingIp) -> None:
    conn.execute(floating_ips.delete().where(_t.id == floating.id))
    freed_addresses.record(conn, floating.address, floating.project_id)
    network_tags.replace(conn, floating.id, ())
    _announce(conn, floating.port_id)


def subnets(conn: Connection) -> dict[str, tuple[Subnet, ...]]:
    """Return the subnets of each external network that has any, oldest first."""
    found: dict[str, tuple[Subnet, ...]] = {}
    for row in conn.execute(_SUBNETS):
        pools = tuple((first, last) for first, last in decoded(row.pools))
        subnet = Subnet(row.id, row.cidr, row.gateway, False, name=row.name, description=row.description, pools=pools)
        found[row.network_id] = (*found.get(row.network_id, ()), subnet)
    return found


def save_subnet(conn: Connection, network_id: str, subnet: Subnet) -> None:
    """Add or replace a subnet."""
    row = to_row(floating_subnets, subnet, network_id=network_id, pools=canonical(subnet.pools))
    if conn.execute(floating_subnets.update().where(_s.id == subnet.id).values(row)).rowcount == 0:
        conn.execute(floating_subnets.insert().values(row | {"created_at": utcnow()}))


def delete_subnet(conn: Connection, subnet_id: str) -> None:
    conn.execute(floating_subnets.delete().where(_s.id == subnet_id))
    network_tags.replace(conn, subnet_id, ())


def _announce(conn: Connection, *port_ids: str | None) -> None:
    for port_id in filter(None, port_ids):
        routed.touch(conn, "port", port_id)
