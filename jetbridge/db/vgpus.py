"""Stores Jetbridge's vGPUs. These rows are the only record of ownership."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import datetime
from typing import Any

import sqlalchemy as sa
from sqlalchemy.engine import Connection, Row

from jetbridge.db import vgpu_cards
from jetbridge.db.clock import utcnow
from jetbridge.db.codec import from_row, to_row
from jetbridge.db.holdings import HOST, NODE, VGPU, Device, History, with_owner
from jetbridge.db.tables import compute_nodes, device_holdings, instances, vgpus
from jetbridge.mdev.values import Kind, State, Vgpu, address_of
from jetbridge.model.claim import Claim
from jetbridge.model.device_category import Category

_t = vgpus.c

_OF_NODE = sa.select(vgpus).where(_t.compute_node_id == sa.bindparam("node")).order_by(_t.parent, _t.uuid)
_OF_SERVER = sa.select(vgpus).where(_t.instance_uuid == sa.bindparam("server")).order_by(_t.id)


_SERVER_DELETED = (instances.c.deleted != 0).label("server_deleted")


@dataclass(frozen=True)
class ListedVgpu:
    """A vGPU with the names of its host and its server. For ``server_deleted``, see ``pci_devices.ListedDevice``."""

    vgpu: Vgpu
    host: str
    server_name: str | None
    server_deleted: bool


def of_node(conn: Connection, compute_node_id: int) -> tuple[Vgpu, ...]:
    """Return the host's vGPUs, by parent and UUID."""
    return tuple(_vgpu(row) for row in conn.execute(_OF_NODE, {"node": compute_node_id}))


def of_server(conn: Connection, server_uuid: str) -> tuple[Vgpu, ...]:
    """Return the server's vGPUs in the order in which its guest sees them."""
    return tuple(_vgpu(row) for row in conn.execute(_OF_SERVER, {"server": server_uuid}))


def of_claim(conn: Connection, claim: Claim) -> tuple[Vgpu, ...]:
    """Return the claim's vGPUs in the guest's order."""
    return tuple(vgpu for vgpu in of_server(conn, claim.server.uuid) if vgpu.claim_uuid == claim.uuid)


def find(conn: Connection, condition: sa.ColumnElement[bool]) -> list[tuple[int, Vgpu]]:
    """Return the matching vGPUs with their compute nodes, in the order of their guests."""
    return [
        (row.compute_node_id, _vgpu(row)) for row in conn.execute(sa.select(vgpus).where(condition).order_by(_t.id))
    ]


def listing(conn: Connection, host: str | None = None) -> list[ListedVgpu]:
    """Return the vGPUs of one host or of all, by host, parent and UUID."""
    query = (
        sa.select(vgpus, compute_nodes.c.host, instances.c.display_name, _SERVER_DELETED)
        .join(compute_nodes, compute_nodes.c.id == _t.compute_node_id)
        .outerjoin(instances, instances.c.uuid == _t.instance_uuid)
        .where(compute_nodes.c.deleted == 0)
        .order_by(compute_nodes.c.host, _t.parent, _t.uuid)
    )
    if host is not None:
        query = query.where(compute_nodes.c.host == host)
    return [ListedVgpu(_vgpu(row), row.host, row.display_name, bool(row.server_deleted)) for row in conn.execute(query)]


def save(conn: Connection, compute_node_id: int, changed: Iterable[Vgpu], *, now: datetime | None = None) -> None:
    """Insert or update vGPUs, by ``uuid``. Lock the host first (``compute_nodes.lock``)."""
    at = now or utcnow()
    for vgpu in changed:
        values = _columns(vgpu)
        updated = conn.execute(vgpus.update().where(_t.uuid == vgpu.uuid).values(updated_at=at, **values))
        if updated.rowcount == 0:
            conn.execute(vgpus.insert().values(compute_node_id=compute_node_id, created_at=at, **values))
    _HISTORY.sync(conn, at, node=compute_node_id)


def set_state(
    conn: Connection, uuids: Collection[str], state: State, *, before: Collection[State], now: datetime
) -> None:
    """Set the state of the given vGPUs. Skip those whose present state is not in ``before``."""
    if uuids:
        query = vgpus.update().where(_t.uuid.in_(list(uuids)), _t.state.in_([one.value for one in before]))
        conn.execute(query.values(state=state.value, updated_at=now))


def release(
    conn: Connection,
    compute_node_id: int,
    server_uuid: str,
    *,
    now: datetime | None = None,
    claim_uuid: str | None = None,
) -> tuple[Vgpu, ...]:
    """Free and return the vGPUs that the server holds under this claim. Rows of removed vGPUs are deleted. Lock the host first."""
    held = tuple(vgpu for vgpu in of_server(conn, server_uuid) if vgpu.claim_uuid == claim_uuid)
    if not held:
        return ()
    delete(conn, [vgpu.uuid for vgpu in held if vgpu.state is State.REMOVED])
    query = vgpus.update().where(_t.uuid.in_([vgpu.uuid for vgpu in held]), _t.compute_node_id == compute_node_id)
    conn.execute(query.values(instance_uuid=None, claim_uuid=None, updated_at=now or utcnow()))
    _HISTORY.sync(conn, now or utcnow(), node=compute_node_id)
    return held


def delete(conn: Connection, uuids: Collection[str]) -> None:
    if uuids:
        conn.execute(vgpus.delete().where(_t.uuid.in_(list(uuids))))


def forget_node(conn: Connection, compute_node_id: int) -> None:
    """Delete the vGPUs of a removed host."""
    conn.execute(vgpus.delete().where(_t.compute_node_id == compute_node_id))
    _HISTORY.sync(conn, utcnow(), node=compute_node_id)


def _columns(vgpu: Vgpu) -> dict[str, Any]:
    return to_row(vgpus, vgpu, kind=vgpu.kind.value, instance_uuid=vgpu.server, state=vgpu.state.value)


def _vgpu(row: Row[Any]) -> Vgpu:
    return from_row(Vgpu, row, kind=Kind(row.kind), server=row.instance_uuid, state=State(row.state))


def _describe(conn: Connection, row: Any) -> Device:
    names = {kind.type: kind.name for card in vgpu_cards.of_node(conn, row.compute_node_id) for kind in card.types}
    model = names.get(row.type) or row.type
    return Device(VGPU, address_of(row.card) or row.card, model, row.resource_class, Category.GPU.value)


_OWNED = with_owner(vgpus, HOST, _t.uuid, _t.compute_node_id, _t.card, _t.type, _t.resource_class)
_HISTORY = History(
    _OWNED.where(_t.compute_node_id == NODE), _describe, device_holdings.c.host == HOST, device_holdings.c.kind == VGPU
)
