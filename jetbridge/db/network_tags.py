"""The tags of networks, subnets, ports, security groups and floating IPs."""

from __future__ import annotations

from collections.abc import Collection, Sequence

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db.batches import LookupQuery
from jetbridge.db.tables import network_tags

_t = network_tags.c
_OF = LookupQuery(sa.select(_t.resource_id, _t.tag).order_by(_t.tag), _t.resource_id)


def of(conn: Connection, resource_ids: Sequence[str]) -> dict[str, list[str]]:
    """Return the sorted tags of each resource."""
    found: dict[str, list[str]] = {each: [] for each in resource_ids}
    for row in _OF.among(conn, resource_ids):
        found[row.resource_id].append(row.tag)
    return found


def replace(conn: Connection, resource_id: str, tags: Collection[str]) -> None:
    conn.execute(network_tags.delete().where(_t.resource_id == resource_id))
    if tags:
        conn.execute(network_tags.insert(), [{"resource_id": resource_id, "tag": tag} for tag in set(tags)])
