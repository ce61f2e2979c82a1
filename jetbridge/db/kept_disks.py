"""Stores which claims keep the disk of a deleted server, and until when.

A delete marks the server's current claim when it begins. Once the guest is gone, that claim is retained. Its disk is
erased only after ``end`` has removed the mark, and an undelete succeeds only if it removes the mark itself.
"""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime

import sqlalchemy as sa
from pydantic import TypeAdapter

from jetbridge.db import request_specs, tables
from jetbridge.db.codec import decoded, from_row
from jetbridge.db.connection import Connection
from jetbridge.model.claim import Role
from jetbridge.model.image_use import images_of
from jetbridge.model.kept_disk import Remains

_c, _i, _s = tables.claims.c, tables.instances.c, tables.request_specs.c
_REMAINS = TypeAdapter(Remains)
_IS_MARKED = _c.kept_until.is_not(None)
_KEPT = (
    sa.select(_c.instance_uuid.label("server_uuid"), _c.host, _c.kept_until, _i.deleted_at)
    .join_from(tables.claims, tables.instances, _i.uuid == _c.instance_uuid)
    .where(_IS_MARKED, _i.deleted != 0)
    .order_by(_i.deleted_at, _c.id)
)
_ANY_ON_HOST = sa.select(_c.id).where(_IS_MARKED, _c.host == sa.bindparam("host")).limit(1)
_MARK_OF_SERVER = sa.select(_c.id).where(_IS_MARKED, _c.instance_uuid == sa.bindparam("server"))
_MARK = tables.claims.update().where(_c.instance_uuid == sa.bindparam("server"), _c.role == Role.CURRENT.value)
_v = tables.volumes.c
_OTHERS_FULL_GB = sa.select(
    sa.select(sa.func.sum(_c.disk_gb))
    .join_from(tables.claims, tables.compute_nodes, tables.compute_nodes.c.id == _c.compute_node_id)
    .where(tables.compute_nodes.c.host == sa.bindparam("host"), _c.role != Role.RETAINED.value)
    .scalar_subquery(),
    sa.select(sa.func.sum(_v.size_gb + _v.growth_gb)).where(_v.host == sa.bindparam("host")).scalar_subquery(),
)
_UNMARK = tables.claims.update().where(_IS_MARKED).values(kept_until=None, remains=None, keep_disk=False)
_UNMARK_SERVER = _UNMARK.where(_c.instance_uuid == sa.bindparam("server"))


@dataclass(frozen=True)
class KeptDisk:
    server_uuid: str
    host: str
    kept_until: datetime
    deleted_at: datetime


def mark(conn: Connection, server_uuid: str, until: datetime, remains: Remains) -> None:
    """Record that the delete that now begins keeps the disk of the server's current claim."""
    conn.execute(_MARK, {"server": server_uuid, "kept_until": until, "remains": _REMAINS.dump_json(remains).decode()})


def end(conn: Connection, server_uuid: str) -> bool:
    """Remove the server's mark, and return whether it had one. Its host then erases a deleted server's disk."""
    return conn.execute(_UNMARK_SERVER, {"server": server_uuid}).rowcount > 0


def end_if_deleted(conn: Connection, server_uuid: str) -> None:
    """Like ``end``, for a caller that has not locked the server. It may be undeleted, and in a new delete by now."""
    conn.execute(_UNMARK.where(_c.instance_uuid == server_uuid, _c.role != Role.CURRENT.value))


def end_for_image(conn: Connection, image_id: str) -> None:
    for server_uuid in based_on(conn, image_id):
        end_if_deleted(conn, server_uuid)


def based_on(conn: Connection, image_id: str) -> list[str]:
    """Return the servers whose kept disks cannot be read or booted without this image."""
    query = _KEPT.join(tables.request_specs, _s.instance_uuid == _i.uuid).add_columns(_s.spec)
    rows = conn.execute(query.where(_s.spec.contains(image_id, autoescape=True)))
    specs = [request_specs.from_json(decoded(row.spec)) for row in rows]
    return [
        spec.instance_uuid
        for spec in specs
        if image_id in images_of(None if spec.cds.installer else spec.image_ref, spec.image_properties)
    ]


def listing(conn: Connection, project_id: str | None = None) -> list[KeptDisk]:
    """Return the kept disks of one project or of all, oldest first. Some may have expired."""
    query = _KEPT if project_id is None else _KEPT.where(_i.project_id == project_id)
    return [from_row(KeptDisk, row) for row in conn.execute(query)]


def any_on_host(conn: Connection, host: str) -> bool:
    return conn.execute(_ANY_ON_HOST, {"host": host}).first() is not None


def others_full_gb(conn: Connection, host: str) -> int:
    """Return the total size of the disks and volumes on the host that a guest can write to, now or after a start."""
    return sum(int(size or 0) for size in conn.execute(_OTHERS_FULL_GB, {"host": host}).one())


def of_server(conn: Connection, server_uuid: str) -> KeptDisk | None:
    row = conn.execute(_KEPT.where(_c.instance_uuid == server_uuid)).first()
    return None if row is None else from_row(KeptDisk, row)


def is_marked(conn: Connection, server_uuid: str) -> bool:
    return conn.execute(_MARK_OF_SERVER, {"server": server_uuid}).first() is not None


def remains(conn: Connection, server_uuid: str, now: datetime) -> Remains | None:
    """Return None unless the server's disk is still kept."""
    text = conn.scalar(sa.select(_c.remains).where(_c.instance_uuid == server_uuid, _c.kept_until > now))
    return None if text is None else _REMAINS.validate_json(text)
