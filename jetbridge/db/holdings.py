"""Record which server held which device, and when.

Each statement that changes a device's owner is followed by a ``sync_*`` call in the same transaction. The call compares
the open history rows with the current owners, so it is idempotent.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, fields
from datetime import datetime
from typing import Any, NamedTuple

import sqlalchemy as sa
from sqlalchemy.engine import Connection, Row

from jetbridge.db import request_specs, vgpu_cards
from jetbridge.db.codec import decoded
from jetbridge.db.tables import (
    attach_handles,
    claims,
    compute_nodes,
    device_holdings,
    instances,
    pci_devices,
    server_arqs,
    vgpus,
    virtual_interfaces,
)
from jetbridge.mdev.values import address_of
from jetbridge.pci.resource_class import resource_class_name
from jetbridge.products import product_name

PCI, PORT, VGPU, ACCELERATOR = "pci", "port", "vgpu", "accelerator"


@dataclass(frozen=True)
class Holding:
    """A row of ``device_holdings``."""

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


class _Device(NamedTuple):
    kind: str
    address: str
    model: str
    resource_class: str


_h, _d, _v, _a = device_holdings.c, pci_devices.c, vgpus.c, server_arqs.c
_NODE: Any = sa.bindparam("node")
_SERVER: Any = sa.bindparam("server")
_HOST = sa.select(compute_nodes.c.host).where(compute_nodes.c.id == _NODE).scalar_subquery()
_IDS = re.compile(r"\[(\w{4}):(\w{4})\]")


def _with_owner(table: sa.Table, host: Any, key: Any, *columns: Any) -> sa.Select[Any]:
    owner = instances.c.display_name, instances.c.project_id, instances.c.user_id
    query = sa.select(table.c.instance_uuid, host.label("host"), key.label("device_key"), *owner, *columns)
    return query.join_from(table, instances, instances.c.uuid == table.c.instance_uuid)


_FOR_PORT = sa.exists().where(
    virtual_interfaces.c.instance_uuid == _d.instance_uuid, virtual_interfaces.c.request_id == _d.request_id
)
_OWNED_PCI = _with_owner(
    pci_devices, _HOST, _d.address, _d.vendor_id, _d.product_id, _d.resource_class, _FOR_PORT.label("for_port")
).where(_d.compute_node_id == _NODE, _d.deleted == 0)
_OWNED_VGPUS = _with_owner(vgpus, _HOST, _v.uuid, _v.card, _v.type, _v.resource_class).where(
    _v.compute_node_id == _NODE
)
# The identity of a PCI function starts with its address. A mediated device has none.
_ARQ_KEY = sa.func.coalesce(sa.func.substr(_a.identity, 1, 12), _a.handle_uuid, _a.arq_uuid)
_OWNED_ARQS = (
    _with_owner(server_arqs, _a.hostname, _ARQ_KEY, _a.identity, _a.attach_info, _a.requester_id, _a.profile)
    .add_columns(attach_handles.c.address)
    .outerjoin(attach_handles, attach_handles.c.uuid == _a.handle_uuid)
    .where(_a.instance_uuid == _SERVER, _a.attach_type.is_not(None), _a.hostname.is_not(None))
)

_OPEN = sa.select(_h.id, _h.instance_uuid, _h.host, _h.device_key).where(_h.ended_at.is_(None))
_OPEN_PCI = _OPEN.where(_h.host == _HOST, sa.or_(_h.kind == PCI, _h.kind == PORT))
_OPEN_VGPUS = _OPEN.where(_h.host == _HOST, _h.kind == VGPU)
_OPEN_ARQS = _OPEN.where(_h.instance_uuid == _SERVER, _h.kind == ACCELERATOR)
_START = device_holdings.insert()
_END = device_holdings.update().where(_h.id == sa.bindparam("row_id"))
_HOLDINGS = sa.select(*(_h[field.name] for field in fields(Holding)))


def last_accelerator_holders(conn: Connection, host: str) -> dict[str, str]:
    """Return, by address or mdev UUID, the last holder of each accelerator function, if it still has a claim on the host."""
    last = sa.select(sa.func.max(_h.id)).where(_h.host == host, _h.kind == ACCELERATOR).group_by(_h.device_key)
    present = sa.select(claims.c.instance_uuid).where(claims.c.host == host)
    query = sa.select(_h.device_key, _h.instance_uuid).where(_h.id.in_(last), _h.instance_uuid.in_(present))
    return {row.device_key: row.instance_uuid for row in conn.execute(query)}


def sync_pci(conn: Connection, compute_node_id: int, now: datetime) -> None:
    """Record changes of ownership among a host's PCI devices, including those of SR-IOV ports."""

    def describe(row: Row[*tuple[Any, ...]]) -> _Device:
        ids = row.vendor_id, row.product_id
        kind = PORT if row.for_port else PCI
        return _Device(kind, row.device_key, product_name(*ids), resource_class_name(row.resource_class, *ids))

    node = {"node": compute_node_id}
    _sync(conn, conn.execute(_OPEN_PCI, node).all(), conn.execute(_OWNED_PCI, node).all(), describe, now)


def sync_vgpus(conn: Connection, compute_node_id: int, now: datetime) -> None:
    """Record changes of ownership among a host's vGPUs."""

    def describe(row: Row[*tuple[Any, ...]]) -> _Device:
        names = {kind.type: kind.name for card in vgpu_cards.of_node(conn, compute_node_id) for kind in card.types}
        return _Device(VGPU, address_of(row.card) or row.card, names.get(row.type) or row.type, row.resource_class)

    node = {"node": compute_node_id}
    _sync(conn, conn.execute(_OPEN_VGPUS, node).all(), conn.execute(_OWNED_VGPUS, node).all(), describe, now)


def sync_accelerators(conn: Connection, server_uuid: str, now: datetime) -> None:
    """Record changes among the devices that a server has from an accelerator service."""

    def describe(row: Row[*tuple[Any, ...]]) -> _Device:
        ids = _IDS.search(row.identity or "")
        model = product_name(ids[1], ids[2]) if ids else decoded(row.attach_info).get("asked_type") or row.profile
        groups = [group for spec in request_specs.get_many(conn, [server_uuid]).values() for group in spec.groups]
        classes = (name for group in groups if group.requester_id == row.requester_id for name in group.resources)
        return _Device(ACCELERATOR, row.address or row.device_key, model, next(classes, ""))

    server = {"server": server_uuid}
    _sync(conn, conn.execute(_OPEN_ARQS, server).all(), conn.execute(_OWNED_ARQS, server).all(), describe, now)


def _sync(
    conn: Connection,
    recorded: Iterable[Row[*tuple[Any, ...]]],
    owned: Iterable[Row[*tuple[Any, ...]]],
    describe: Callable[[Row[*tuple[Any, ...]]], _Device],
    now: datetime,
) -> None:
    before = {(row.instance_uuid, row.host, row.device_key): row.id for row in recorded}
    after = {(row.instance_uuid, row.host, row.device_key): row for row in owned}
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
            **describe(row)._asdict(),
        }
        for key, row in after.items()
        if key not in before
    ]
    if ended:
        conn.execute(_END, ended)
    if started:
        conn.execute(_START, started)


def of_device(conn: Connection, host: str, address: str, *, limit: int, offset: int = 0) -> list[Holding]:
    """Return the holders of a PCI function or of a card's vGPUs, newest first."""
    query = _HOLDINGS.where(_h.host == host, _h.address == address).order_by(_h.id.desc())
    return [Holding(*row) for row in conn.execute(query.limit(limit).offset(offset))]


def of_server(conn: Connection, server_uuid: str) -> list[Holding]:
    """Return every device that a server has held, oldest first."""
    return [Holding(*row) for row in conn.execute(_HOLDINGS.where(_h.instance_uuid == server_uuid).order_by(_h.id))]


def current_on_host(conn: Connection, host: str) -> list[Holding]:
    """Return the holdings of a host that have not ended."""
    query = _HOLDINGS.where(_h.host == host, _h.ended_at.is_(None)).order_by(_h.id)
    return [Holding(*row) for row in conn.execute(query)]


def in_period(conn: Connection, start: datetime, end: datetime, project_id: str | None = None) -> Iterator[Holding]:
    """Yield the holdings that overlap the period, without loading them all at once."""
    query = _HOLDINGS.where(_h.started_at < end, sa.or_(_h.ended_at.is_(None), _h.ended_at > start))
    if project_id is not None:
        query = query.where(_h.project_id == project_id)
    return (Holding(*row) for row in conn.execute(query.execution_options(yield_per=1000)))


def current_of_servers(conn: Connection, server_uuids: Iterable[str]) -> list[Holding]:
    """Return the devices that the servers hold now."""
    query = _HOLDINGS.where(_h.instance_uuid.in_(list(server_uuids)), _h.ended_at.is_(None)).order_by(_h.id)
    return [Holding(*row) for row in conn.execute(query)]
