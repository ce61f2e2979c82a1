"""Stores operations. The table keeps its original name, ``builds``, because operators query it."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

import sqlalchemy as sa
from sqlalchemy.engine import Connection, Row

from jetbridge.db.clock import utcnow
from jetbridge.db.codec import canonical, decoded
from jetbridge.db.tables import builds, instances
from jetbridge.errors import NotFound
from jetbridge.model.operation import IN_PROGRESS, UNFINISHED, Operation
from jetbridge.model.server import TaskState, VmState
from jetbridge.model.verdict import Selection
from jetbridge.model.workflow import MIGRATION_KINDS

_t = builds.c

_AT: sa.BindParameter[Any] = sa.bindparam("at")
_SET_STEP = (
    builds.update()
    .where(_t.id == sa.bindparam("build"), _t.state == "running")
    .values(step=sa.bindparam("to"), heartbeat=_AT, updated_at=_AT)
)
_ADVANCE = _SET_STEP.where(
    sa.exists().where(
        instances.c.uuid == _t.instance_uuid,
        instances.c.deleted == 0,
        sa.func.coalesce(instances.c.task_state, "") != TaskState.DELETING.value,
        instances.c.vm_state != VmState.ERROR.value,
    )
)
_ALL_RUNNING = sa.select(builds).where(_t.state == "running").order_by(_t.id)
_BUSY = sa.select(_t.instance_uuid).where(_t.state.in_(IN_PROGRESS))
_START = builds.insert()
_ONE = sa.select(builds).where(_t.id == sa.bindparam("build"))
_OF_SERVER = sa.select(builds).where(_t.instance_uuid == sa.bindparam("server")).order_by(_t.id)
_ANY_OF_SERVER = sa.select(_t.id).where(_t.instance_uuid == sa.bindparam("server")).limit(1)
_RUNNING = builds.update().where(_t.id == sa.bindparam("build"), _t.state == "running")
_RUNNING_AT = _RUNNING.where(_t.host == sa.bindparam("at"))
_UNSTARTED_AT = _RUNNING_AT.where(_t.step.is_(None))


RETURNED = "returned"
"""The step of a build that its host has rolled back and returned to the conductor."""


def start(
    conn: Connection,
    instance_uuid: str,
    owner: str,
    *,
    kind: str = "build",
    host: str | None = None,
    step: str | None = None,
    attempts: int = 0,
    tried_hosts: Sequence[str] = (),
    alternates: Sequence[Selection] = (),
    now: datetime | None = None,
) -> Operation:
    at = now or utcnow()
    row = {
        "instance_uuid": instance_uuid,
        "kind": kind,
        "host": host,
        "step": step,
        "state": "running",
        "owner": owner,
        "heartbeat": at,
        "attempts": attempts,
        "tried_hosts": canonical(list(tried_hosts)),
        "alternates": _selections(alternates),
        "created_at": at,
    }
    result = conn.execute(_START, row)
    key = result.inserted_primary_key
    assert key is not None
    return Operation(
        id=key[0],
        instance_uuid=instance_uuid,
        kind=kind,
        host=host,
        step=step,
        state="running",
        owner=owner,
        heartbeat=at,
        attempts=attempts,
        tried_hosts=tuple(tried_hosts),
        alternates=tuple(alternates),
        reason=None,
        created_at=at,
        updated_at=None,
    )


def get(conn: Connection, operation_id: int) -> Operation:
    """Raises ``NotFound``."""
    row = conn.execute(_ONE, {"build": operation_id}).first()
    if row is None:
        raise NotFound(noun="Operation", key=operation_id)
    return _operation(row)


def of_server(conn: Connection, instance_uuid: str) -> tuple[Operation, ...]:
    """Return all operations of a server, oldest first."""
    return tuple(_operation(row) for row in conn.execute(_OF_SERVER, {"server": instance_uuid}))


def has_any(conn: Connection, instance_uuid: str) -> bool:
    return conn.execute(_ANY_OF_SERVER, {"server": instance_uuid}).first() is not None


def running(conn: Connection, *, instance_uuid: str | None = None, host: str | None = None) -> tuple[Operation, ...]:
    """Return the running operations, oldest first."""
    query = _ALL_RUNNING
    if instance_uuid is not None:
        query = query.where(_t.instance_uuid == instance_uuid)
    if host is not None:
        query = query.where(_t.host == host)
    return tuple(_operation(row) for row in conn.execute(query))


def busy_servers(conn: Connection) -> frozenset[str]:
    """Return the servers that have an operation in progress. Reconciliation leaves them alone."""
    return frozenset(conn.execute(_BUSY).scalars())


def unfinished(conn: Connection, *, instance_uuid: str | None = None) -> tuple[Operation, ...]:
    query = sa.select(builds).where(_t.state.in_(UNFINISHED)).order_by(_t.id)
    if instance_uuid is not None:
        query = query.where(_t.instance_uuid == instance_uuid)
    return tuple(_operation(row) for row in conn.execute(query))


def migrations(conn: Connection) -> tuple[Operation, ...]:
    """Return the resizes, migrations and evacuations, newest first."""
    query = sa.select(builds).where(_t.kind.in_(MIGRATION_KINDS)).order_by(_t.id.desc())
    return tuple(_operation(row) for row in conn.execute(query))


def save(conn: Connection, operation: Operation) -> Operation:
    """Store a workflow's position and details. Lock its server's row first."""
    values = {name: getattr(operation, name) for name in ("host", "step", "state", "owner", "reason")}
    if operation.state not in UNFINISHED and operation.details.get("changes"):  # a rebuild's user data and password
        operation = replace(operation, details={**operation.details, "changes": {}})
    query = builds.update().where(_t.id == operation.id)
    conn.execute(query.values(details=canonical(operation.details), heartbeat=utcnow(), updated_at=utcnow(), **values))
    return operation


def set_step(conn: Connection, operation_id: int, step: str, *, now: datetime | None = None) -> bool:
    """Record an operation's step and refresh its heartbeat. Return False if it is no longer running."""
    return conn.execute(_SET_STEP, {"build": operation_id, "to": step, "at": now or utcnow()}).rowcount == 1


def advance(conn: Connection, operation_id: int, step: str, *, now: datetime | None = None) -> bool:
    """Like ``set_step``, but also return False if the server is being deleted or its build was abandoned."""
    return conn.execute(_ADVANCE, {"build": operation_id, "to": step, "at": now or utcnow()}).rowcount == 1


def begin(
    conn: Connection, operation_id: int, host: str, owner: str, step: str, *, now: datetime | None = None
) -> bool:
    """Start a build on ``host`` at ``step``. Return False if it has ended, moved or already started.

    Of concurrent calls to this function and ``withdraw_unstarted``, only one succeeds.
    """
    return _while_running(conn, operation_id, now, _UNSTARTED_AT, at=host, owner=owner, step=step)


def move(
    conn: Connection,
    operation_id: int,
    *,
    host: str | None,
    alternates: Sequence[Selection],
    attempts: int,
    tried_hosts: Sequence[str],
    owner: str | None = None,
    now: datetime | None = None,
) -> bool:
    """Assign a running build to another host. Return False if it is no longer running."""
    values: dict[str, Any] = {
        "host": host,
        "step": None,
        "alternates": _selections(alternates),
        "attempts": attempts,
        "tried_hosts": canonical(list(tried_hosts)),
    }
    if owner is not None:
        values["owner"] = owner
    return _while_running(conn, operation_id, now, **values)


def return_build(conn: Connection, operation_id: int, host: str, *, now: datetime | None = None) -> bool:
    """Record that ``host`` has rolled back the build. Return False if it is no longer running there."""
    return _while_running(conn, operation_id, now, _RUNNING_AT, at=host, step=RETURNED)


def accept_returned_build(
    conn: Connection, operation_id: int, host: str, owner: str, *, now: datetime | None = None
) -> Operation | None:
    """Take over a build that ``host`` returned, and clear its host.

    Return the operation as it was before, or None if it has ended, moved or already been taken over. Of concurrent
    calls, only one succeeds.
    """
    at = now or utcnow()
    row = conn.execute(sa.select(builds).where(_t.id == operation_id)).first()
    query = builds.update().where(_t.id == operation_id, _t.state == "running", _t.host == host, _t.step == RETURNED)
    taken = conn.execute(query.values(host=None, step=None, owner=owner, heartbeat=at, updated_at=at)).rowcount == 1
    return _operation(row) if row is not None and taken else None


def withdraw_unstarted(
    conn: Connection, operation_id: int, owner: str, *, quiet_since: datetime, now: datetime | None = None
) -> Operation | None:
    """Withdraw a build of ``owner`` from a host that has not started it since ``quiet_since``.

    The host can then no longer start it. Return the operation as it was before, or None if it has started or ended.
    """
    at = now or utcnow()
    row = conn.execute(sa.select(builds).where(_t.id == operation_id)).first()
    query = builds.update().where(
        _t.id == operation_id,
        _t.state == "running",
        _t.owner == owner,
        _t.step.is_(None),
        sa.func.coalesce(_t.updated_at, _t.created_at) < quiet_since,
    )
    taken = conn.execute(query.values(host=None, heartbeat=at, updated_at=at)).rowcount == 1
    return _operation(row) if row is not None and taken else None


def stalled(conn: Connection, owner: str, since: datetime) -> tuple[Operation, ...]:
    """Return the running operations of the process ``owner`` that have not been updated since that time."""
    moved = sa.func.coalesce(_t.updated_at, _t.created_at)
    query = sa.select(builds).where(_t.state == "running", _t.owner == owner, moved < since).order_by(_t.id)
    return tuple(_operation(row) for row in conn.execute(query))


def finish(conn: Connection, operation_id: int, *, now: datetime | None = None) -> bool:
    """Mark an operation as done. Return False if it was no longer running."""
    return _while_running(conn, operation_id, now, state="done")


def fail(conn: Connection, operation_id: int, reason: str, *, now: datetime | None = None) -> bool:
    """Mark an operation as failed. Return False if it was no longer running, so only one caller gets True."""
    return _while_running(conn, operation_id, now, state="failed", reason=reason)


def heartbeat(conn: Connection, owner: str, *, now: datetime | None = None) -> int:
    """Refresh the heartbeat of all running operations of the process ``owner``, and return their number."""
    query = builds.update().where(_t.owner == owner, _t.state == "running")
    return conn.execute(query.values(heartbeat=now or utcnow())).rowcount


def dead(
    conn: Connection, *, now: datetime, service_down_time: int, dead_owners: Collection[str] = ()
) -> tuple[Operation, ...]:
    """Return the running operations whose heartbeat timed out or whose process is in ``dead_owners``."""
    timed_out = _t.heartbeat < now - timedelta(seconds=service_down_time)
    condition = sa.or_(timed_out, _t.owner.in_(sorted(dead_owners))) if dead_owners else timed_out
    query = sa.select(builds).where(_t.state == "running", condition).order_by(_t.id)
    return tuple(_operation(row) for row in conn.execute(query))


def purge(conn: Connection, older_than: datetime) -> int:
    """Delete the operations that ended earlier, except the migration history. Return their number."""
    ended = sa.func.coalesce(_t.updated_at, _t.created_at)
    return conn.execute(
        builds.delete().where(_t.state.not_in(UNFINISHED), _t.kind.not_in(MIGRATION_KINDS), ended < older_than)
    ).rowcount


def _while_running(
    conn: Connection, operation_id: int, now: datetime | None, query: sa.Update = _RUNNING, **values: Any
) -> bool:
    moment = now or utcnow()
    changed = conn.execute(query, {"build": operation_id, "heartbeat": moment, "updated_at": moment, **values})
    return changed.rowcount == 1


def _selections(selections: Sequence[Selection]) -> str:
    return canonical([selection.to_message() for selection in selections])


def _operation(row: Row[Any]) -> Operation:
    alternates: list[Mapping[str, Any]] = decoded(row.alternates)
    return Operation(
        id=row.id,
        instance_uuid=row.instance_uuid,
        kind=row.kind,
        host=row.host,
        step=row.step,
        state=row.state,
        owner=row.owner,
        heartbeat=row.heartbeat,
        attempts=row.attempts,
        tried_hosts=tuple(decoded(row.tried_hosts)),
        alternates=tuple(Selection.from_message(selection) for selection in alternates),
        reason=row.reason,
        created_at=row.created_at,
        updated_at=row.updated_at,
        details=decoded(row.details) or {},
    )
