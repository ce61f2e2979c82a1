"""Queries over recent requests, for the console's journeys (request traces) and for metrics."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db.tables import instance_actions, instance_actions_events, instance_faults, instances, spans
from jetbridge.model import failure
from jetbridge.model.workflow import WAIT_EVENT
from jetbridge.views.states import RequestOutcome

RUNNING, SUCCEEDED, FAILED, CANCELLED = "running", "succeeded", "failed", "cancelled"

_a, _i, _s = instance_actions.c, instances.c, spans.c
_OUTCOME = sa.case(
    (_a.finish_time.is_(None), RUNNING),
    (sa.and_(_a.action == "create", _i.launched_at.is_not(None)), SUCCEEDED),  # possibly on a second host
    (_a.failure == failure.CANCELLED, CANCELLED),
    (sa.and_(_a.action == "create", _a.failure.is_(None), _a.message.is_(None)), CANCELLED),  # by a delete
    (sa.or_(_a.action == "create", _a.failure.is_not(None)), FAILED),
    else_=SUCCEEDED,
)
_REQUESTS = sa.select(
    _a.request_id, _a.action, _a.instance_uuid, _i.display_name, _a.start_time, _a.finish_time, _OUTCOME
).join_from(instance_actions, instances, _i.uuid == _a.instance_uuid)


@dataclass(frozen=True)
class ServerRequest:
    request_id: str
    action: str
    server: str
    server_name: str
    started_at: datetime
    finished_at: datetime | None
    outcome: RequestOutcome


def requests(
    conn: Connection,
    *,
    project_id: str | None = None,
    server: str | None = None,
    outcome: str | None = None,
    limit: int | None = None,
    offset: int = 0,
) -> list[ServerRequest]:
    """Return requests that changed servers, newest first."""
    filters = (_i.project_id, project_id), (_a.instance_uuid, server), (_OUTCOME, outcome)
    query = _REQUESTS.where(*(column == value for column, value in filters if value is not None))
    return [ServerRequest(*row) for row in conn.execute(query.order_by(_a.id.desc()).limit(limit).offset(offset))]


def boots_since(conn: Connection, since: datetime) -> list[ServerRequest]:
    """Return the boots that ended with a running guest or a fault. Boots cancelled by a delete are left out."""
    has_fault = sa.exists().where(instance_faults.c.instance_uuid == _i.uuid)
    ended = _a.action == "create", _a.finish_time >= since, sa.or_(_i.launched_at.is_not(None), has_fault)
    return [ServerRequest(*row) for row in conn.execute(_REQUESTS.where(*ended))]


def waits_since(conn: Connection, since: datetime) -> list[tuple[int, bool, float]]:
    """Return the id, success and seconds of each wait in the queue whose action has ended since that time."""
    _e = instance_actions_events.c
    query = sa.select(_e.id, _e.result, _e.start_time, _e.finish_time).where(
        _a.action.in_(("create", "start", "unshelve")),
        _a.finish_time >= since,
        _e.action_id == _a.id,
        _e.event == WAIT_EVENT,
        _e.finish_time.is_not(None),
    )
    return [
        (key, result == "Success", (end - start).total_seconds()) for key, result, start, end in conn.execute(query)
    ]


def durations(conn: Connection, since: datetime, after_id: int, limit: int) -> list[tuple[int, str, str, float]]:
    """Return the id, target, operation and seconds of the calls made for servers, in the order they were stored.

    A span's ``what`` is its operation name, and ``seam`` is its kind of call. Casts are left out.
    """
    query = sa.select(_s.id, _s.target, _s.what, _s.duration).where(
        _s.id > after_id, _s.started_at >= since, _s.server.is_not(None), _s.seam != "CAST"
    )
    return [(row.id, row.target, row.what, row.duration) for row in conn.execute(query.order_by(_s.id).limit(limit))]
