"""Stores server NICs and their attachment state."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, replace
from datetime import datetime
from typing import Any, Literal, TypedDict, Unpack

import sqlalchemy as sa
from sqlalchemy.engine import Connection, Row

from jetbridge.db.batches import LookupQuery
from jetbridge.db.clock import utcnow
from jetbridge.db.codec import canonical, decoded, from_row
from jetbridge.db.tables import virtual_interfaces
from jetbridge.model.networks.network import Plug
from jetbridge.model.server import NetworkRequest
from jetbridge.pci.port import VnicType

_t = virtual_interfaces.c

UNBOUND = ""
"""The ``host`` of a NIC whose port belongs to the server but is bound to no host."""

_OF_SERVERS = LookupQuery(sa.select(virtual_interfaces).order_by(_t.id), _t.instance_uuid)
_OF_HOST = sa.select(virtual_interfaces).where(_t.host == sa.bindparam("at")).order_by(_t.id)
_DELETE_RELEASED = virtual_interfaces.delete().where(_t.instance_uuid == sa.bindparam("server"), _t.host.is_(None))
_WITH_PENDING_TASK = sa.select(_t.instance_uuid).where(_t.task.in_(("attach", "detach")))


class Changes(TypedDict, total=False):
    """The fields that ``update`` accepts."""

    port_id: str | None
    mac: str
    host: str | None
    task: Literal["attach", "detach"] | None
    claim_uuid: str | None


_COLUMNS = {"port_id": "uuid", "mac": "address"}


def add(
    conn: Connection, server_uuid: str, nics: Iterable[NetworkRequest], *, now: datetime | None = None
) -> tuple[NetworkRequest, ...]:
    """Append NICs to a server, and return them with their ids."""
    at = now or utcnow()
    added = []
    for nic in nics:
        key = conn.execute(
            virtual_interfaces.insert().values(
                instance_uuid=server_uuid,
                address=nic.mac,
                network=nic.network,
                network_id=nic.network_id,
                uuid=nic.port_id,
                tag=nic.tag,
                vnic_type=nic.vnic_type.value,
                request_id=nic.request_id,
                made=nic.made,
                fixed_ips=canonical(list(nic.fixed_ips)),
                host=nic.host,
                security_groups=canonical(nic.security_groups),
                task=nic.task,
                created_at=at,
            )
        ).inserted_primary_key
        assert key is not None
        added.append(replace(nic, id=key[0]))
    return tuple(added)


def has_any(uuid: sa.Column[Any]) -> sa.ColumnElement[bool]:
    """Return an SQL expression for whether the server in the column ``uuid`` has a NIC."""
    return sa.exists().where(_t.instance_uuid == uuid)


def of_servers(conn: Connection, uuids: Sequence[str]) -> dict[str, tuple[NetworkRequest, ...]]:
    """Return each server's NICs in order, except those still being attached. Servers without any are omitted."""
    found: dict[str, list[NetworkRequest]] = {}
    for row in _OF_SERVERS.among(conn, uuids):
        if row.task != "attach":
            found.setdefault(row.instance_uuid, []).append(_nic(row))
    return {uuid: tuple(nics) for uuid, nics in found.items()}


def of_server(conn: Connection, uuid: str) -> tuple[NetworkRequest, ...]:
    """Return the server's NICs in order, including those being attached."""
    return tuple(_nic(row) for row in _OF_SERVERS.among(conn, [uuid]))


def of_host(conn: Connection, host: str) -> Mapping[str, tuple[NetworkRequest, ...]]:
    """Return the NICs that the host has bound or was about to bind, by server. Deleted servers are included."""
    found: dict[str, list[NetworkRequest]] = {}
    for row in conn.execute(_OF_HOST, {"at": host}):
        found.setdefault(row.instance_uuid, []).append(_nic(row))
    return {uuid: tuple(nics) for uuid, nics in found.items()}


def servers_with_pending_nics(conn: Connection) -> frozenset[str]:
    """Return the servers that have a NIC being attached or detached."""
    return frozenset(conn.execute(_WITH_PENDING_TASK).scalars())


def holder(conn: Connection, port_id: str) -> str | None:
    """Return the server that has the port or is attaching it."""
    return conn.execute(sa.select(_t.instance_uuid).where(_t.uuid == port_id)).scalar()


def update(conn: Connection, nic_id: int, *, now: datetime | None = None, **changes: Unpack[Changes]) -> bool:
    """Update a NIC and return whether it exists."""
    values: dict[str, Any] = {_COLUMNS.get(name, name): value for name, value in changes.items()}
    query = virtual_interfaces.update().where(_t.id == nic_id)
    return conn.execute(query.values(updated_at=now or utcnow(), **values)).rowcount == 1


def set_automatic_ips(conn: Connection, nic_id: int, addresses: Sequence[str]) -> None:
    query = virtual_interfaces.update().where(_t.id == nic_id)
    conn.execute(query.values(fixed_ips=canonical(list(addresses)), automatic_ips=bool(addresses)))


def request_ips(conn: Connection, nic_id: int, addresses: Sequence[str]) -> None:
    query = virtual_interfaces.update().where(_t.id == nic_id)
    conn.execute(query.values(fixed_ips=canonical(list(addresses)), automatic_ips=False))


def set_groups(conn: Connection, nic_id: int, group_ids: Sequence[str]) -> None:
    conn.execute(virtual_interfaces.update().where(_t.id == nic_id).values(security_groups=canonical(list(group_ids))))


def set_plug(conn: Connection, nic_id: int, plug: Plug | None) -> None:
    conn.execute(virtual_interfaces.update().where(_t.id == nic_id).values(plug=plug and canonical(asdict(plug))))


def delete(conn: Connection, nic_id: int) -> bool:
    """Delete a NIC and return whether it existed."""
    return conn.execute(virtual_interfaces.delete().where(_t.id == nic_id)).rowcount == 1


def forget(conn: Connection, server_uuid: str) -> None:
    """Delete a deleted server's NICs, except those that a host has yet to release."""
    conn.execute(_DELETE_RELEASED, {"server": server_uuid})


def _nic(row: Row[Any]) -> NetworkRequest:
    return from_row(
        NetworkRequest,
        row,
        mac=row.address,
        port_id=row.uuid,
        vnic_type=VnicType(row.vnic_type),
        fixed_ips=tuple(decoded(row.fixed_ips)),
        automatic_ips=bool(row.automatic_ips),
        security_groups=tuple(decoded(row.security_groups) or ()),
        plug=Plug(**decoded(row.plug)) if row.plug else None,
    )
