"""Queries for the queue policy: time limits, running operations and recent device use.

These change without a new host generation, so the scheduler cannot cache them. A holding is one period in which a
server held a device.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import datetime
from typing import Any, NamedTuple

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db.batches import LookupQuery
from jetbridge.db.tables import (
    NOT_DELETED,
    device_holdings,
    flavor_extra_specs,
    instances,
    operations,
    time_limits,
    unused_reservations,
)
from jetbridge.model.device_category import Category
from jetbridge.model.operation import IN_PROGRESS
from jetbridge.model.time_limit import Timer
from jetbridge.model.waiting import PREEMPTIBLE_KEY

_t, _b, _h, _i = time_limits.c, operations.c, device_holdings.c, instances.c
_TIMERS = sa.select(
    _t.instance_uuid, _t.started_at, _t.extended_seconds, _t.extended_for, _i.time_limit_seconds, _i.stated_seconds
).where(_i.uuid == _t.instance_uuid, NOT_DELETED, _i.host.is_not(None))
_LIMITS = LookupQuery(
    sa.select(_i.uuid, _i.time_limit_seconds, _i.stated_seconds).where(
        _i.time_limit_seconds.is_not(None) | _i.stated_seconds.is_not(None)
    ),
    _i.uuid,
)
_TIMERS_CHECKSUM = _TIMERS.with_only_columns(
    sa.func.count(),
    sa.func.max(_t.started_at),
    sa.func.sum(_t.extended_seconds),
    sa.func.sum(_i.time_limit_seconds),
    sa.func.sum(_i.stated_seconds),
)
_ANY_LOAN = sa.exists().where(_i.loan_asked_at.is_not(None), NOT_DELETED)
_ANY_PREEMPTIBLE = sa.select(sa.exists().where(flavor_extra_specs.c.key == PREEMPTIBLE_KEY) | _ANY_LOAN)
_u = unused_reservations.c
_ONE_DEVICE = sa.literal_column("1", sa.Integer)
_USES = (
    sa.select(_h.project_id, _h.user_id, _h.category, _ONE_DEVICE, _h.started_at, _h.ended_at).where(
        _h.category != Category.COMPANION.value
    ),
    sa.select(_u.project_id, _u.user_id, _u.category, _u.counted_devices, _u.started_at, _u.ended_at),
)
_USED_SINCE = sa.union_all(
    *(use.where(use.selected_columns.ended_at >= sa.bindparam("start")) for use in _USES),
    *(use.where(use.selected_columns.ended_at.is_(None)) for use in _USES),
)


class Limits(NamedTuple):
    """The seconds of a server's own time limit, and of the duration that a member has stated for its turn."""

    own: int | None = None
    stated: int | None = None


def limits(conn: Connection, server_uuids: Sequence[str]) -> dict[str, Limits]:
    """Return the limits besides the flavor's, for those of the servers that have any."""
    return {row.uuid: Limits(row.time_limit_seconds, row.stated_seconds) for row in _LIMITS.among(conn, server_uuids)}


def timers(conn: Connection) -> dict[str, Timer]:
    """Return the running time limits by server."""
    return {uuid: Timer(*rest) for uuid, *rest in conn.execute(_TIMERS)}


def timers_checksum(conn: Connection) -> tuple[Any, ...]:
    """Return a value that changes when a time limit begins, ends, is extended or is replaced."""
    return tuple(conn.execute(_TIMERS_CHECKSUM).one())


def in_operation(conn: Connection, kinds: Collection[str]) -> dict[str, tuple[str, datetime]]:
    """Return the servers that have an operation of these kinds in progress, with its kind and when it began."""
    query = sa.select(_b.instance_uuid, _b.kind, _b.created_at).where(_b.state.in_(IN_PROGRESS), _b.kind.in_(kinds))
    return {row.instance_uuid: (row.kind, row.created_at) for row in conn.execute(query)}


def last_release(conn: Connection, server_uuids: Collection[str]) -> dict[str, datetime]:
    """Return when each of these servers last gave back a device."""
    query = sa.select(_h.instance_uuid, sa.func.max(_h.ended_at)).where(_h.instance_uuid.in_(server_uuids))
    return {uuid: time for uuid, time in conn.execute(query.group_by(_h.instance_uuid)) if time is not None}


def any_preemptible(conn: Connection) -> bool:
    """Return whether a flavor is preemptible, or a server borrows."""
    return bool(conn.execute(_ANY_PREEMPTIBLE).scalar())


def used_between(conn: Connection, start: datetime, end: datetime) -> Sequence[Any]:
    """Return the project, user, category, number of devices, start and end of the uses that ended in this period.

    A use is a holding, or an unused period of a reservation.
    """
    ended = (use.where(use.selected_columns.ended_at >= start, use.selected_columns.ended_at < end) for use in _USES)
    return conn.execute(sa.union_all(*ended)).all()


def used_since(conn: Connection, start: datetime) -> Sequence[Any]:
    """Like ``used_between``, for the uses that ended at or after ``start``, or have not ended."""
    return conn.execute(_USED_SINCE, {"start": start}).all()
