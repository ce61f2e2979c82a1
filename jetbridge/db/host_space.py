"""Stores the free space that each host last reported."""

from __future__ import annotations

import sqlalchemy as sa

from jetbridge.db.connection import Connection
from jetbridge.db.tables import compute_nodes, host_space
from jetbridge.model.space import Space

_t, _nodes = host_space.c, compute_nodes.c
_ALL = (
    sa.select(_nodes.host, host_space)
    .join_from(host_space, compute_nodes, _nodes.id == _t.compute_node_id)
    .where(_nodes.deleted == 0)
)
_OF_HOST = _ALL.where(_nodes.host == sa.bindparam("host"))


def by_host(conn: Connection, host: str | None = None) -> dict[str, Space]:
    rows = conn.execute(_ALL) if host is None else conn.execute(_OF_HOST, {"host": host})
    return {row.host: Space(row.path, row.total_bytes, row.free_bytes, row.reserve_bytes) for row in rows}


def save(conn: Connection, node_id: int, space: Space) -> None:
    """Store a host's report. Only its agent writes the row, so no lock is needed."""
    values = {"path": space.path, "total_bytes": space.total, "free_bytes": space.free, "reserve_bytes": space.reserve}
    if not conn.execute(host_space.update().where(_t.compute_node_id == node_id).values(values)).rowcount:
        conn.execute(host_space.insert().values(compute_node_id=node_id, **values))
