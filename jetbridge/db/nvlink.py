"""Records the NVLink partitions that Jetbridge activates. No other partition is ever deactivated."""

from __future__ import annotations

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db.tables import nvlink_activations

_t = nvlink_activations.c


def activations(conn: Connection, node_id: int) -> dict[str, str]:
    """Return the server UUID of each recorded partition id."""
    rows = conn.execute(sa.select(nvlink_activations).where(_t.compute_node_id == node_id))
    return {row.partition_id: row.instance_uuid for row in rows}


def record(conn: Connection, node_id: int, partition_id: str, server_uuid: str) -> None:
    row = {"compute_node_id": node_id, "partition_id": partition_id, "instance_uuid": server_uuid}
    conn.execute(nvlink_activations.insert(), row)


def forget(conn: Connection, node_id: int, partition_id: str | None = None) -> None:
    """Delete one record, or all of the host's."""
    query = nvlink_activations.delete().where(_t.compute_node_id == node_id)
    conn.execute(query if partition_id is None else query.where(_t.partition_id == partition_id))
