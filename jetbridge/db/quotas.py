"""Stored limits: the defaults, those of a project, and those of one user in a project."""

from __future__ import annotations

from collections.abc import Mapping

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db import locks
from jetbridge.db.tables import quota_classes, quotas

DEFAULT_CLASS = "default"

Changes = Mapping[str, int | None]
"""New limits by resource. None removes the limit's row."""

_q, _c = quotas.c, quota_classes.c
_LIMITS = sa.select(_q.resource, _q.hard_limit).where(
    _q.project_id == sa.bindparam("project"), _q.user_id == sa.bindparam("user")
)
_DEFAULTS = sa.select(_c.resource, _c.hard_limit).where(_c.class_name == DEFAULT_CLASS)


def lock(conn: Connection, project_id: str) -> None:
    """Serialise the project's quota checks and changes."""
    locks.acquire(conn, f"project {project_id}")


def lock_defaults(conn: Connection) -> None:
    locks.acquire(conn, "default quotas")


def limits(conn: Connection, project_id: str, user_id: str | None = None) -> dict[str, int]:
    return {
        row.resource: row.hard_limit for row in conn.execute(_LIMITS, {"project": project_id, "user": user_id or ""})
    }


def defaults(conn: Connection) -> dict[str, int]:
    return {row.resource: row.hard_limit for row in conn.execute(_DEFAULTS)}


def set_limits(conn: Connection, project_id: str, changes: Changes, user_id: str | None = None) -> None:
    lock(conn, project_id)
    _apply(conn, quotas, changes, project_id=project_id, user_id=user_id or "")


def set_defaults(conn: Connection, changes: Changes) -> None:
    lock_defaults(conn)
    _apply(conn, quota_classes, changes, class_name=DEFAULT_CLASS)


def reset(conn: Connection, project_id: str, resources: tuple[str, ...], user_id: str | None = None) -> None:
    """Remove limits of one user, or of the project and all its users."""
    query = quotas.delete().where(_q.project_id == project_id, _q.resource.in_(resources))
    conn.execute(query.where(_q.user_id == user_id) if user_id else query)


def _apply(conn: Connection, table: sa.Table, changes: Changes, **owner: str) -> None:
    for resource, limit in changes.items():
        conn.execute(table.delete().filter_by(resource=resource, **owner))
        if limit is not None:
            conn.execute(table.insert().values(resource=resource, hard_limit=limit, **owner))
