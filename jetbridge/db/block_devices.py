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
_HOSTS = (
    sa.select(_t.volume_id, compute_nodes.c.host)
    .join_from(block_devices, compute_nodes, compute_nodes.c.id == _t.compute_node_id)
    .where(_t.instance_uuid == sa.bindparam("server"), _t.state != BlockDeviceState.RELEASED.value)
    .order_by(_t.id)
)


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


def volume_hosts(conn: Connection, server_uuid: str) -> dict[str, str | None]:
    """Return the hosts of the server's local volumes, each with a volume's ID, or None if it is yet to be created."""
    return {row.host: row.volume_id for row in conn.execute(_HOSTS, {"server": server_uuid})}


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
    pairs = {name: tuple(map(tuple, stored.get(name, ()))) for name in ("monitors", "limits")}
    return VolumeConnection(**(stored | pairs))
