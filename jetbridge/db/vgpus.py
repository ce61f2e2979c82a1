"""Stores Jetbridge's vGPUs. These rows are the only record of ownership."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import datetime
from typing import Any

import sqlalchemy as sa
from sqlalchemy.engine import Connection, Row

from jetbridge.db import holdings
from jetbridge.db.clock import utcnow
from jetbridge.db.codec import from_row, to_row
from jetbridge.db.tables import compute_nodes, instances, vgpus
from jetbridge.mdev.values import Kind, State, Vgpu
from jetbridge.model.claim import Claim

_t = vgpus.c

_OF_NODE = sa.select(vgpus).where(_t.compute_node_id == sa.bindparam("node")).order_by(_t.parent, _t.uuid)
_OF_SERVER = sa.select(vgpus).where(_t.instance_uuid == sa.bindparam("server")).order_by(_t.id)


_GONE = (instances.c.deleted != 0).label("server_deleted")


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


def of_servers(conn: Connection, server_uuids: Collection[str]) -> dict[str, list[Vgpu]]:
    """Return the vGPUs of each server that has any, in its guest's order."""
    found: dict[str, list[Vgpu]] = {}
    query = sa.select(vgpus).where(_t.instance_uuid.in_(list(server_uuids))).order_by(_t.id)
    for row in conn.execute(query):
        found.setdefault(row.instance_uuid, []).append(_vgpu(row))
    return found


def listing(conn: Connection, host: str | None = None) -> list[ListedVgpu]:
    """Return the vGPUs of one host or of all, by host, parent and UUID."""
    query = (
        sa.select(vgpus, compute_nodes.c.host, instances.c.display_name, _GONE)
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
    holdings.sync_vgpus(conn, compute_node_id, at)


def set_state(
    conn: Connection, uuids: Collection[str], state: State, *, before: Collection[State], now: datetime
) -> None:
    """Set the state of those of the vGPUs that are in one of the states ``before``."""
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
    holdings.sync_vgpus(conn, compute_node_id, now or utcnow())
    return held


def delete(conn: Connection, uuids: Collection[str]) -> None:
    if uuids:
        conn.execute(vgpus.delete().where(_t.uuid.in_(list(uuids))))


def forget_node(conn: Connection, compute_node_id: int) -> None:
    """Delete the vGPUs of a removed host."""
    conn.execute(vgpus.delete().where(_t.compute_node_id == compute_node_id))
    holdings.sync_vgpus(conn, compute_node_id, utcnow())


def _columns(vgpu: Vgpu) -> dict[str, Any]:
    return to_row(vgpus, vgpu, kind=vgpu.kind.value, instance_uuid=vgpu.server, state=vgpu.state.value)


def _vgpu(row: Row[Any]) -> Vgpu:
    return from_row(Vgpu, row, kind=Kind(row.kind), server=row.instance_uuid, state=State(row.state))
