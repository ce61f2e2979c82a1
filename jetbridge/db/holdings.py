"""Record which server held which device, and when.

Each statement that changes a device's owner is followed by ``History.sync`` in the same transaction. The call compares
the open history rows with the current owners, so it is idempotent.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, fields
from datetime import datetime
from typing import Any, NamedTuple

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db.tables import claims, compute_nodes, device_holdings, instances
from jetbridge.model.device_category import Category

PCI, PORT, VGPU, ACCELERATOR = "pci", "port", "vgpu", "accelerator"
MAX_RECENT = 500


@dataclass(frozen=True)
class Holding:
    """One period in which a server held a device: a row of ``device_holdings``."""

    instance_uuid: str
    server_name: str
    project_id: str
    user_id: str
    host: str
    kind: str
    address: str
    device_key: str
    model: str
    resource_class: str
    started_at: datetime
    ended_at: datetime | None
    id: int = 0


class Device(NamedTuple):
    """The columns of a holding that describe its device."""

    kind: str
    address: str
    model: str
    resource_class: str
    category: str


_h = device_holdings.c
NODE: Any = sa.bindparam("node")
"""The query parameter for a compute node id. ``HOST`` selects the name of that host."""
HOST = sa.select(compute_nodes.c.host).where(compute_nodes.c.id == NODE).scalar_subquery()
_OPEN = sa.select(_h.id, _h.instance_uuid, _h.host, _h.device_key).where(_h.ended_at.is_(None))
_START = device_holdings.insert()
_END = device_holdings.update().where(_h.id == sa.bindparam("row_id"))
_HOLDINGS = sa.select(*(_h[field.name] for field in fields(Holding)))


def with_owner(table: sa.Table, host: Any, key: Any, *columns: Any) -> sa.Select[Any]:
    """Select the table's rows that a server owns, for ``History``. ``key`` identifies a device on its host."""
    owner = instances.c.display_name, instances.c.project_id, instances.c.user_id
    query = sa.select(table.c.instance_uuid, host.label("host"), key.label("device_key"), *owner, *columns)
    return query.join_from(table, instances, instances.c.uuid == table.c.instance_uuid)


class History:
    """Keeps the holdings of one table. ``owned`` selects its devices, and ``scope`` the matching holdings."""

    def __init__(
        self, owned: sa.Select[Any], describe: Callable[[Connection, Any], Device], *scope: sa.ColumnElement[bool]
    ) -> None:
        self._owned, self._describe, self._open = owned, describe, _OPEN.where(*scope)

    def sync(self, conn: Connection, now: datetime, **parameters: object) -> None:
        """Record the changes of ownership. ``parameters`` are those of the two queries."""
        before = {(row.instance_uuid, row.host, row.device_key): row.id for row in conn.execute(self._open, parameters)}
        after = {(row.instance_uuid, row.host, row.device_key): row for row in conn.execute(self._owned, parameters)}
        ended = [{"row_id": row_id, "ended_at": now} for key, row_id in before.items() if key not in after]
        started = [
            {
                "instance_uuid": row.instance_uuid,
                "server_name": row.display_name,
                "project_id": row.project_id,
                "user_id": row.user_id,
                "host": row.host,
                "device_key": row.device_key,
                "started_at": now,
                **self._describe(conn, row)._asdict(),
            }
            for key, row in after.items()
            if key not in before
        ]
        if ended:
            conn.execute(_END, ended)
        if started:
            conn.execute(_START, started)


def pass_on(conn: Connection, server_uuid: str, user_id: str, project_id: str, now: datetime) -> None:
    """End a server's holdings, and continue them as those of another user or project."""
    query = device_holdings.select().where(_h.instance_uuid == server_uuid, _h.ended_at.is_(None)).order_by(_h.id)
    for row in map(dict, conn.execute(query).mappings().all()):
        conn.execute(_END, {"row_id": row.pop("id"), "ended_at": now})
        conn.execute(_START, {**row, "user_id": user_id, "project_id": project_id, "started_at": now})


def last_accelerator_holders(conn: Connection, host: str) -> dict[str, str]:
    """Return, by address or mdev UUID, the last holder of each free accelerator function, if it still has a claim there.

    Only the host's last ``MAX_RECENT`` holdings are read, so that a start costs the same after years.
    """
    ended = sa.select(_h.device_key, _h.instance_uuid, _h.kind).where(_h.host == host, _h.ended_at.is_not(None))
    recent = conn.execute(ended.order_by(_h.ended_at.desc(), _h.id.desc()).limit(MAX_RECENT)).all()
    last = {row.device_key: row.instance_uuid for row in reversed(recent) if row.kind == ACCELERATOR}
    present = set(conn.scalars(sa.select(claims.c.instance_uuid).where(claims.c.host == host)))
    return {key: server for key, server in last.items() if server in present}


def of_device(conn: Connection, host: str, address: str, *, limit: int, offset: int = 0) -> list[Holding]:
    """Return the holders of a PCI function or of a card's vGPUs, newest first."""
    query = _HOLDINGS.where(_h.host == host, _h.address == address).order_by(_h.id.desc())
    return [Holding(*row) for row in conn.execute(query.limit(limit).offset(offset))]


def of_server(conn: Connection, server_uuid: str) -> list[Holding]:
    """Return every device that a server has held, oldest first."""
    return [Holding(*row) for row in conn.execute(_HOLDINGS.where(_h.instance_uuid == server_uuid).order_by(_h.id))]


def current(conn: Connection) -> list[Holding]:
    """Return the holdings that have not ended."""
    return [Holding(*row) for row in conn.execute(_HOLDINGS.where(_h.ended_at.is_(None)).order_by(_h.id))]


def current_on_host(conn: Connection, host: str) -> list[Holding]:
    """Return the holdings of a host that have not ended."""
    query = _HOLDINGS.where(_h.host == host, _h.ended_at.is_(None)).order_by(_h.id)
    return [Holding(*row) for row in conn.execute(query)]


def ended_since(conn: Connection, time: datetime) -> set[tuple[str, str]]:
    """Return the host and address of each device that a server has given back after this time."""
    return {(host, address) for host, address in conn.execute(sa.select(_h.host, _h.address).where(_h.ended_at > time))}


def in_period(
    conn: Connection, start: datetime, end: datetime, category: Category, project_id: str | None = None
) -> Iterator[Holding]:
    """Yield the category's holdings that overlap the period, without loading them all at once."""
    query = _HOLDINGS.where(_h.started_at < end, sa.or_(_h.ended_at.is_(None), _h.ended_at > start))
    query = query.where(_h.category == category.value)
    if project_id is not None:
        query = query.where(_h.project_id == project_id)
    return (Holding(*row) for row in conn.execute(query.execution_options(yield_per=1000)))


def current_of_servers(conn: Connection, server_uuids: Iterable[str]) -> list[Holding]:
    """Return the devices that the servers hold now."""
    query = _HOLDINGS.where(_h.instance_uuid.in_(list(server_uuids)), _h.ended_at.is_(None)).order_by(_h.id)
    return [Holding(*row) for row in conn.execute(query)]
