"""Records the images that hold an import's disks, from before they are created until they are deleted.

An upload that goes straight to a host has a row too, under its key.
"""

from __future__ import annotations

from collections.abc import Collection
from datetime import datetime

import sqlalchemy as sa

from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.tables import imported_images, instances
from jetbridge.errors import Conflict
from jetbridge.model.server import VmState

_t, _i = imported_images.c, instances.c


def add(conn: Connection, image_id: str) -> None:
    conn.execute(imported_images.insert(), {"image_id": image_id, "heartbeat": utcnow()})


def renew(conn: Connection, image_ids: Collection[str], server_uuid: str | None = None) -> None:
    """Record the import's heartbeat, or its new server.

    Raises ``Conflict`` if the conductor has abandoned the import.
    """
    update = imported_images.update().where(_t.image_id.in_(image_ids))
    if conn.execute(update.values(heartbeat=utcnow(), instance_uuid=server_uuid)).rowcount != len(image_ids):
        raise Conflict("The import stalled for too long, and its data was deleted. Import the file again.")


def recorded(conn: Connection, image_ids: Collection[str]) -> set[str]:
    return set(conn.scalars(sa.select(_t.image_id))).intersection(image_ids)


def unneeded(conn: Connection, heartbeat_cutoff: datetime | None) -> list[str]:
    """Return the images of imports without a recent heartbeat, and those that a server no longer reads."""
    copied = sa.and_(_i.vm_state != VmState.BUILDING.value, sa.or_(_i.image_ref.is_(None), _i.image_ref != _t.image_id))
    abandoned = sa.and_(_t.instance_uuid.is_(None), _t.heartbeat < heartbeat_cutoff) if heartbeat_cutoff else sa.false()
    purged = sa.and_(_t.instance_uuid.is_not(None), _i.uuid.is_(None))
    query = sa.select(_t.image_id).outerjoin(instances, _i.uuid == _t.instance_uuid)
    return list(conn.scalars(query.where(sa.or_(_i.deleted != 0, copied, abandoned, purged))))


def forget(conn: Connection, image_id: str) -> None:
    conn.execute(imported_images.delete().where(_t.image_id == image_id))
