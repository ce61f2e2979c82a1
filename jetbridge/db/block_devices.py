"""Stores the volumes that are attached to servers. Lock the server before changing its rows."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import asdict
from typing import Any

import sqlalchemy as sa
from sqlalchemy.engine import Row

from jetbridge.db.batches import LookupQuery
from jetbridge.db.codec import canonical, decoded, from_row, to_row
from jetbridge.db.connection import Connection
from jetbridge.db.tables import block_devices, compute_nodes, instances
from jetbridge.errors import Invalid
from jetbridge.model.block_device import BlockDevice, BlockDeviceState, HostAttachment
from jetbridge.model.volume import NewVolume, VolumeConnection

_t = block_devices.c
_OF_SERVERS = LookupQuery(sa.select(block_devices).order_by(_t.id), _t.instance_uuid)


def add(conn: Connection, server_uuid: str, devices: Iterable[BlockDevice]) -> None:
    """Raises ``Invalid`` if one of the volumes is already attached to a server."""
    for device in devices:
        taken = f"Invalid volume: volume {device.volume_id} is attached to a server, or is still being detached."
        if device.volume_id and conn.execute(sa.select(_t.id).where(_t.volume_id == device.volume_id)).first():
            raise Invalid(taken)
        try:
            conn.execute(block_devices.insert(), {"instance_uuid": server_uuid, **_columns(device)})
        except sa.exc.IntegrityError:  # a concurrent request for another server
            raise Invalid(taken) from None


def save(conn: Connection, device: BlockDevice, *fields: str) -> None:
    """Store only the named fields. The API and workflow steps change different ones at the same time."""
    columns = _columns(device)
    conn.execute(block_devices.update().where(_t.uuid == device.uuid).values({name: columns[name] for name in fields}))


def delete(conn: Connection, uuid: str) -> None:
    conn.execute(block_devices.delete().where(_t.uuid == uuid))


def has_any(server_uuid: sa.ColumnElement[str]) -> sa.Exists:
    return sa.exists().where(_t.instance_uuid == server_uuid)


def of_servers(conn: Connection, server_uuids: Sequence[str]) -> dict[str, tuple[BlockDevice, ...]]:
    found: dict[str, tuple[BlockDevice, ...]] = {}
    for row in _OF_SERVERS.among(conn, server_uuids):
        found[row.instance_uuid] = (*found.get(row.instance_uuid, ()), _device(row))
    return found


def record_host(conn: Connection, volume_id: str, host: str) -> None:
    """Store the new host of a local volume, if a server has it."""
    node = sa.select(compute_nodes.c.id).where(compute_nodes.c.host == host, compute_nodes.c.deleted == 0)
    conn.execute(block_devices.update().where(_t.volume_id == volume_id).values(compute_node_id=node.scalar_subquery()))


def server_of(conn: Connection, volume_id: str) -> str | None:
    """Return the server that has the volume, or is about to get it."""
    server: str | None = conn.scalar(sa.select(_t.instance_uuid).where(_t.volume_id == volume_id))
    return server


def servers_to_reconcile(conn: Connection) -> list[str]:
    """Return the servers whose attachments may have to be changed: deleted ones, and those with a pending row."""
    query = sa.select(_t.instance_uuid).join_from(block_devices, instances, instances.c.uuid == _t.instance_uuid)
    return list(conn.scalars(query.where(sa.or_(_t.pending, instances.c.deleted != 0)).distinct()))


def _columns(device: BlockDevice) -> dict[str, Any]:
    return to_row(
        block_devices,
        device,
        state=device.state.value,
        source=canonical(asdict(device.source)) if device.source else None,
        attachments=canonical([{"node": node, **asdict(each)} for node, each in device.attachments.items()]),
    )


def _device(row: Row[Any]) -> BlockDevice:
    return from_row(
        BlockDevice,
        row,
        state=BlockDeviceState(row.state),
        source=NewVolume(**decoded(row.source)) if row.source else None,
        attachments={
            each["node"]: HostAttachment(each["id"], _connection(each["connection"]))
            for each in decoded(row.attachments)
        },
    )


def _connection(stored: dict[str, Any] | None) -> VolumeConnection | None:
    if stored is None:
        return None
    pairs: dict[str, Any] = {name: tuple(map(tuple, stored.get(name, ()))) for name in ("monitors", "limits")}
    return VolumeConnection(**(stored | pairs))
