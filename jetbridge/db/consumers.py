"""Tracks Placement consumers from before their allocation is written until after it is deleted."""

from __future__ import annotations

from collections.abc import Collection
from datetime import datetime
from typing import Any

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db.batches import LookupQuery, one_of
from jetbridge.db.clock import utcnow
from jetbridge.db.operations import IS_BUILD
from jetbridge.db.tables import NOT_DELETED, claims, instances, operations, placement_consumers
from jetbridge.model.claim import Role
from jetbridge.model.operation import UNFINISHED
from jetbridge.model.server import TaskState

_c = placement_consumers.c


def record(conn: Connection, instance_uuid: str, *, now: datetime | None = None) -> None:
    """Record that the server may have an allocation. Idempotent."""
    conn.execute(_INSERT_IF_MISSING, {"server": instance_uuid, "at": now or utcnow()})


def forget(conn: Connection, instance_uuid: str) -> None:
    conn.execute(_DELETE, {"server": instance_uuid})


def among(conn: Connection, uuids: Collection[str]) -> frozenset[str]:
    """Return those of the consumers that are recorded."""
    query = sa.select(_c.instance_uuid).where(_c.instance_uuid.in_(list(uuids)))
    return frozenset(conn.execute(query).scalars() if uuids else ())


def forget_unless_building(conn: Connection, instance_uuid: str) -> None:
    """Delete the consumer's record unless the server is being built: a scheduler may still write its allocation."""
    conn.execute(_DELETE_UNLESS_BUILDING, {"server": instance_uuid})


def may_keep_allocation(conn: Connection, instance_uuids: Collection[str]) -> frozenset[str]:
    """Return those of the servers that may keep an allocation: not deleted, and on a host or being built."""
    return frozenset(row.uuid for row in _MAY_KEEP_ALLOCATION.among(conn, list(instance_uuids)))


def abandoned(conn: Connection) -> tuple[str, ...]:
    """Return the recorded consumers whose allocation, if any, is orphaned, oldest first."""
    query = (
        sa.select(_c.instance_uuid)
        .where(
            _c.instance_uuid.not_in(_placed_or_building().where(NOT_DELETED)), _c.instance_uuid.not_in(_MOVING_CLAIMS)
        )
        .order_by(_c.created_at)
    )
    return tuple(conn.execute(query).scalars())


def being_deleted(conn: Connection, since: datetime) -> dict[str, int]:
    """Return the compute node id of each server whose deletion began after ``since`` and is still running."""
    return {row.uuid: row.compute_node_id for row in conn.execute(_BEING_DELETED, {"since": since})}


def deleted_since(conn: Connection, since: datetime) -> dict[str, int]:
    """Return the former compute node id of each server that was deleted after ``since``."""
    return {row.uuid: row.compute_node_id for row in conn.execute(_RECENTLY_DELETED, {"since": since})}


def _placed_or_building() -> sa.Select[Any]:
    on_a_host_or_soon = sa.or_(instances.c.compute_node_id.is_not(None), instances.c.uuid.in_(_building()))
    return sa.select(instances.c.uuid).where(instances.c.deleted == 0, on_a_host_or_soon)


def _building() -> sa.Select[Any]:
    return sa.select(operations.c.instance_uuid).where(one_of(operations.c.state, UNFINISHED), IS_BUILD)


_known = placement_consumers.alias("known").c
_SERVER: sa.BindParameter[str] = sa.bindparam("server", type_=_c.instance_uuid.type)
_INSERT_IF_MISSING = placement_consumers.insert().from_select(
    ["instance_uuid", "created_at"],
    sa.select(_SERVER, sa.bindparam("at", type_=_c.created_at.type)).where(
        ~sa.exists().where(_known.instance_uuid == _SERVER)
    ),
)
_DELETE = placement_consumers.delete().where(_c.instance_uuid == sa.bindparam("server"))
_DELETE_UNLESS_BUILDING = _DELETE.where(_c.instance_uuid.not_in(_building()))
_SINCE = sa.bindparam("since", type_=instances.c.updated_at.type)
_BEING_DELETED = sa.select(instances.c.uuid, instances.c.compute_node_id).where(
    NOT_DELETED,
    instances.c.compute_node_id.is_not(None),
    instances.c.task_state == TaskState.DELETING.value,
    instances.c.updated_at >= _SINCE,
)
_RECENTLY_DELETED = sa.select(instances.c.uuid, instances.c.compute_node_id).where(
    instances.c.deleted_at >= _SINCE, instances.c.compute_node_id.is_not(None)
)
_MOVING_CLAIMS = sa.select(claims.c.uuid).where(claims.c.role.in_((Role.INCOMING, Role.OUTGOING)))
_MAY_KEEP_ALLOCATION = LookupQuery(_placed_or_building(), instances.c.uuid)
