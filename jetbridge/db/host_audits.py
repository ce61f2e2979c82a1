"""Stores the result of each host's last periodic audit."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import NamedTuple

import sqlalchemy as sa

from jetbridge.db.codec import canonical, decoded
from jetbridge.db.connection import Connection
from jetbridge.db.tables import compute_nodes, host_audits

_t, _nodes = host_audits.c, compute_nodes.c
_ALL = (
    sa.select(_nodes.host, _t.ended_at, _t.findings)
    .join_from(host_audits, compute_nodes, _nodes.id == _t.compute_node_id)
    .where(_nodes.deleted == 0)
)


class HostAudit(NamedTuple):
    """``findings`` counts the differences by kind."""

    ended_at: datetime
    findings: Mapping[str, int]


def by_host(conn: Connection) -> dict[str, HostAudit]:
    return {row.host: HostAudit(row.ended_at, decoded(row.findings)) for row in conn.execute(_ALL)}


def save(conn: Connection, node_id: int, audit: HostAudit) -> None:
    """Store a host's result. Only its agent writes the row, so no lock is needed."""
    values = {"ended_at": audit.ended_at, "findings": canonical(dict(audit.findings))}
    if not conn.execute(host_audits.update().where(_t.compute_node_id == node_id).values(values)).rowcount:
        conn.execute(host_audits.insert().values(compute_node_id=node_id, **values))
