"""Counts what is stored under a user's or a project's ID, which a new account with the same name would get."""

from __future__ import annotations

from datetime import datetime

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db.tables import (
    claims,
    device_holdings,
    flavor_projects,
    floating_ips,
    images,
    instances,
    key_pairs,
    quotas,
    reservations,
    volumes,
)


def count(conn: Connection, user_id: str, project_id: str | None, now: datetime) -> dict[str, int]:
    """Count the objects of the user or of the project, by kind. Kinds without objects are left out."""

    def theirs(table: sa.Table) -> sa.ColumnElement[bool]:
        return sa.or_(table.c.user_id == user_id, table.c.project_id == (project_id or ""))

    is_upcoming = sa.and_(reservations.c.end_at > now, reservations.c.closed_at.is_(None))
    with_kept_disk = sa.select(claims.c.instance_uuid).where(claims.c.kept_until > now)
    conditions = {
        "server": sa.and_(theirs(instances), instances.c.deleted == 0),
        "deleted server": sa.and_(theirs(instances), instances.c.deleted != 0, instances.c.uuid.in_(with_kept_disk)),
        "volume": sa.and_(theirs(volumes), volumes.c.snapshot_of.is_(None)),
        "reservation": sa.and_(theirs(reservations), is_upcoming),
        "SSH key": key_pairs.c.user_id == user_id,
    }
    if project_id:
        conditions |= {"image": images.c.owner == project_id, "floating IP": floating_ips.c.project_id == project_id}
    counts = {kind: conn.scalar(sa.select(sa.func.count()).where(each)) for kind, each in conditions.items()}
    return {kind: number for kind, number in counts.items() if number}


def has_usage(conn: Connection, user_id: str) -> bool:
    """Return whether the usage reports have device hours of this user."""
    return conn.scalar(sa.select(device_holdings.c.id).where(device_holdings.c.user_id == user_id).limit(1)) is not None


def has_grants(conn: Connection, project_id: str) -> bool:
    """Return whether an admin has given the project a quota or a private flavor, which may precede its first member."""
    queries = (sa.select(table).where(table.c.project_id == project_id) for table in (quotas, flavor_projects))
    return any(conn.execute(query.limit(1)).first() for query in queries)
