"""Ports of the embedded Network API."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import datetime
from typing import Any

import sqlalchemy as sa
from sqlalchemy.engine import Connection, Row

from jetbridge.db import floating_ips, freed_addresses, network_tags, routed, security_groups
from jetbridge.db.batches import LookupQuery
from jetbridge.db.clock import utcnow
from jetbridge.db.codec import canonical, decoded, to_row
from jetbridge.db.connection import is_writer
from jetbridge.db.paging import Page, scan
from jetbridge.db.tables import ports
from jetbridge.errors import Conflict, NotFound
from jetbridge.model.networks.network import Port
from jetbridge.model.networks.routed import NETWORK_ID
from jetbridge.pci.port import VnicType
from jetbridge.pci.request import NumaPolicy

_t = ports.c
_BY_ID = LookupQuery(sa.select(ports), _t.id)

LIST_COLUMNS = ("id", "name", "network_id", "project_id", "mac_address", "device_id", "device_owner")
"""The columns by which ``matching`` filters and sorts."""


def create(conn: Connection, port: Port, *, now: datetime | None = None) -> None:
    """Raises ``Conflict`` when the network has the MAC address already."""
    _check_mac(conn, port)
    conn.execute(ports.insert().values(_columns(port) | {"created_at": now or utcnow()}))
    _announce(conn, port)


def save(conn: Connection, port: Port, *, now: datetime | None = None) -> None:
    """Replace a stored port. Raises ``NotFound``, and ``Conflict`` as ``create``."""
    _check_mac(conn, port)
    query = ports.update().where(_t.id == port.id).values(**_columns(port), updated_at=now or utcnow())
    if conn.execute(query).rowcount == 0:
        raise NotFound(noun="Port", key=port.id)
    _announce(conn, port)


def get(conn: Connection, port_id: str) -> Port:
    """Return a port. A writer holds its row lock until the transaction ends. Raises ``NotFound``."""
    query = sa.select(ports).where(_t.id == port_id)
    row = conn.execute(query.with_for_update() if is_writer(conn) else query).first()
    if row is None:
        raise NotFound(noun="Port", key=port_id)
    return _port(row)


def find(conn: Connection, port_ids: Sequence[str]) -> dict[str, Port]:
    """Return those of the ports that exist, by id."""
    return {row.id: _port(row) for row in _BY_ID.among(conn, port_ids)}


def listing(
    conn: Connection, *, project_id: str | None = None, device_id: str | None = None, host: str | None = None
) -> tuple[Port, ...]:
    """Return the ports that match every given filter, oldest first."""
    query = sa.select(ports)
    if project_id is not None:
        query = query.where(_t.project_id == project_id)
    if device_id is not None:
        query = query.where(_t.device_id == device_id)
    if host is not None:
        query = query.where(_t.host == host)
    return tuple(_port(row) for row in conn.execute(query.order_by(_t.created_at, _t.id)))


def matching(conn: Connection, page: Page, **equal: str) -> Iterator[Port]:
    """Yield the ports after the page's marker that have these column values, oldest first. Raises ``Invalid``."""
    query, keys = sa.select(ports).filter_by(**equal), {name: _t[name] for name in (*LIST_COLUMNS, "created_at")}
    return map(_port, scan(conn, query, page, keys=keys, default=(("created_at", "asc"),), unique=_t.id))


def of_network(conn: Connection, network_id: str) -> int:
    """Count a network's ports."""
    return conn.execute(sa.select(sa.func.count()).select_from(ports).where(_t.network_id == network_id)).scalar_one()


def addresses(conn: Connection, network_id: str, limit: int = 1024) -> frozenset[str]:
    """Return the IP addresses of up to ``limit`` ports of a network."""
    found = conn.execute(sa.select(_t.fixed_ips).where(_t.network_id == network_id).limit(limit)).scalars()
    return frozenset(address for text in found for address in decoded(text))


def set_addresses(conn: Connection, port_id: str, fixed_ips: tuple[str, ...]) -> None:
    """Record the addresses that a host has found. A port of the routed network keeps the one that it was given."""
    query = ports.update().where(_t.id == port_id, _t.routed_address.is_(None))
    conn.execute(query.values(fixed_ips=canonical(list(fixed_ips))))


def has_routed_address(conn: Connection, address: str) -> bool:
    return conn.execute(sa.select(_t.id).where(_t.routed_address == address)).first() is not None


def routed_addresses(conn: Connection) -> frozenset[str]:
    return frozenset(conn.scalars(sa.select(_t.routed_address).where(_t.routed_address.is_not(None))))


def delete(conn: Connection, port_id: str) -> bool:
    """Delete a port and return whether it existed. Its project keeps its floating IP."""
    row = conn.execute(sa.select(_t.routed_address, _t.project_id).where(_t.id == port_id)).first()
    if row is not None and row.routed_address is not None:
        routed.touch(conn, "port", port_id)
        freed_addresses.record(conn, row.routed_address, row.project_id)
        floating_ips.disassociate(conn, port_id)
    security_groups.forget_port(conn, port_id)
    network_tags.replace(conn, port_id, ())
    return conn.execute(ports.delete().where(_t.id == port_id)).rowcount == 1


def announce_server(conn: Connection, server_uuid: str) -> None:
    """Have hosts read a server's ports of the routed network again, which carry its names."""
    query = sa.select(_t.id).where(_t.device_id == server_uuid, _t.routed_address.is_not(None))
    for port_id in conn.scalars(query).all():
        routed.touch(conn, "port", port_id)


def _announce(conn: Connection, port: Port) -> None:
    if port.network_id == NETWORK_ID:
        routed.touch(conn, "port", port.id)


def _check_mac(conn: Connection, port: Port) -> None:
    query = sa.select(_t.id).where(_t.network_id == port.network_id, _t.mac_address == port.mac, _t.id != port.id)
    if (other := conn.execute(query).scalar()) is not None:
        raise Conflict(f"Port {other} of network {port.network_id} has the MAC address {port.mac} already.")


def _columns(port: Port) -> dict[str, Any]:
    row = to_row(
        ports,
        port,
        mac_address=port.mac,
        fixed_ips=canonical(list(port.fixed_ips)),
        vnic_type=port.vnic_type.value,
        profile=canonical(dict(port.profile)),
        vif_details=canonical(dict(port.vif_details)),
        numa_affinity_policy=port.numa_policy.value if port.numa_policy else None,
        routed_address=next(iter(port.fixed_ips), None) if port.network_id == NETWORK_ID else None,
    )
    return {name: value for name, value in row.items() if name not in ("created_at", "updated_at")}


def _port(row: Row[Any]) -> Port:
    return Port(
        id=row.id,
        network_id=row.network_id,
        project_id=row.project_id,
        mac=row.mac_address,
        name=row.name,
        vnic_type=VnicType(row.vnic_type),
        profile=decoded(row.profile),
        host=row.host,
        device_id=row.device_id,
        device_owner=row.device_owner,
        vif_type=row.vif_type,
        vif_details=decoded(row.vif_details),
        fixed_ips=tuple(decoded(row.fixed_ips)),
        numa_policy=NumaPolicy(row.numa_affinity_policy) if row.numa_affinity_policy else None,
        device_profile=row.device_profile,
        description=row.description,
        admin_state_up=row.admin_state_up,
        port_security=row.port_security,
        created_at=row.created_at,
        updated_at=row.updated_at,
    )
