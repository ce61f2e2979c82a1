"""Stores the queue, and the hosts that are promised to requests that have not claimed them yet.

An entry applies only while its operation is unfinished, so a crash or a delete cannot leave a stale one.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from datetime import datetime
from typing import Any, NamedTuple

import sqlalchemy as sa
from sqlalchemy.engine import Connection, Row

from jetbridge.db import choices, locks, request_specs
from jetbridge.db.batches import LookupQuery, one_of
from jetbridge.db.codec import canonical, decoded
from jetbridge.db.operations import IS_BUILD, whose_workflow
from jetbridge.db.tables import claims, instances, operations, queue_entries, reservations
from jetbridge.model.claim import LIVE_ROLES
from jetbridge.model.operation import UNFINISHED
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.workflow import (
    AWAIT_VISIT,
    CLAIM,
    FOLLOW,
    SELECT_HOST,
    STEPS_BEFORE_DEVICES,
    WAIT,
    WORKFLOWS,
    Details,
)
from jetbridge.model.workflow.common import FIND_HOST

BEFORE_CLAIM = (
    SELECT_HOST,
    FOLLOW,
    WAIT,
    AWAIT_VISIT,
    "bind-arqs",
    CLAIM,
    "roll-back",
    FIND_HOST,
    "schedule",
    "reserve",
    "claim-again",
    *STEPS_BEFORE_DEVICES,
    "schedule-devices",
    "claim-devices",
)
"""The steps in which an operation may still need the host that was promised to it."""


class Entry(NamedTuple):
    """A row of ``queue_entries``.

    - ``shape`` is a key that is equal for requests that fit the same hosts.
    - ``since`` is when the request began to wait, or None if it was admitted without waiting.
    - ``compute_node_id`` is the host that was promised to the request at ``granted_at``.
    - ``protected_at`` is when a smaller request first overtook this one.
    - ``parked`` says that its operation is in the step ``wait``.
    - ``moving`` says that its operation has begun to move the server. If it is parked, the disks have arrived.
    - ``user_id`` is the owner of its server.
    """

    instance_uuid: str
    operation_id: int
    project_id: str
    shape: str
    since: datetime | None = None
    expires_at: datetime | None = None
    compute_node_id: int | None = None
    granted_at: datetime | None = None
    claim_uuid: str | None = None
    protected_at: datetime | None = None
    parked: bool = False
    moving: bool = False
    user_id: str = ""


class QueuedRequest(NamedTuple):
    """A queued request with its server's name and user, for display. It is ``moving_to`` a host while its disks are copied."""

    spec: RequestSpec
    name: str
    user_id: str
    action: str
    preempted: bool
    since: datetime
    expires_at: datetime | None
    moving_to: str | None = None
    cancellable: bool = True
    stated_seconds: int | None = None
    locked: bool = False


_t, _b, _c, _i = queue_entries.c, operations.c, claims.c, instances.c
_STORED_FIELDS = [name for name in Entry._fields if name not in ("parked", "moving", "user_id")]
_IS_MOVING = whose_workflow(lambda each: each.may_wait and each.copies_disks)
_OWNER = sa.select(_i.user_id).where(_i.uuid == _t.instance_uuid).scalar_subquery()
_ENTRIES = sa.select(*(_t[name] for name in _STORED_FIELDS), _b.state == "waiting", _IS_MOVING, _OWNER)
_CLAIMED = sa.exists().where(
    _c.instance_uuid == _t.instance_uuid,
    one_of(_c.role, LIVE_ROLES),
    IS_BUILD | (_c.uuid == _t.claim_uuid),
)
_UNFINISHED = sa.and_(_b.id == _t.operation_id, one_of(_b.state, UNFINISHED))
# The build of a deleted server passes the steps before the claim once more on its way to the end.
_IS_DELETED = sa.exists().where(_i.uuid == _t.instance_uuid, _i.deleted != 0).correlate(queue_entries)
_IS_ACTIVE = sa.and_(_UNFINISHED, one_of(_b.step, BEFORE_CLAIM), _t.compute_node_id.is_(None) | ~_CLAIMED, ~_IS_DELETED)
_ALL = _ENTRIES.where(_IS_ACTIVE)
_ONE = _ENTRIES.where(_UNFINISHED, _t.instance_uuid == sa.bindparam("server"))
_ANY_QUEUED = sa.select(_t.operation_id).where(_IS_ACTIVE, _t.since.is_not(None)).limit(1)
_ANY_PROMISE = _ANY_QUEUED.exists() | sa.exists().where(reservations.c.end_at > sa.bindparam("now"))
_HAS_PROMISES = sa.select(_ANY_PROMISE)
_MAY_HAVE_PROMISES = sa.select(_ANY_PROMISE | choices.exists(choices.Choice.RESERVE))
_CHECKSUM = sa.select(
    sa.func.count(),
    sa.func.sum(_t.operation_id),
    sa.func.max(_t.granted_at),
    sa.func.count(_t.compute_node_id),
    sa.func.sum(sa.case((_b.state == "waiting", 1), else_=0)),
    sa.func.max(sa.case((_b.state == "waiting", _b.updated_at))),
    sa.func.max(sa.case((_b.state == "waiting", _i.updated_at))),  # as with another job
    sa.func.count(_t.protected_at),
    sa.func.sum(_i.time_limit_seconds),
    sa.func.sum(_i.stated_seconds),
).where(_IS_ACTIVE, _i.uuid == _t.instance_uuid)
_LISTING = (
    sa.select(_t.request, _t.since, _t.expires_at, _i.display_name, _i.user_id, _b.details, _b.kind, _b.step)
    .add_columns(_i.stated_seconds, _i.locked)
    .where(_IS_ACTIVE, _t.since.is_not(None), _i.uuid == _t.instance_uuid)
    .order_by(_t.since, _t.operation_id)
)
_LISTING_OF_SERVERS = LookupQuery(_LISTING, _t.instance_uuid)
_MAY_BE_MOVING = _LISTING.where(one_of(_b.step, STEPS_BEFORE_DEVICES))
_HAS_NO_TURN = (_b.state == "waiting") | (_t.since.is_not(None) & _t.compute_node_id.is_(None))
_WAITING = sa.select(_t.instance_uuid).where(_IS_ACTIVE, _HAS_NO_TURN)
_WAITING_AMONG = LookupQuery(_WAITING, _t.instance_uuid)
_REQUEST = sa.select(_t.request).where(_t.instance_uuid == sa.bindparam("server"))
_DELETE = queue_entries.delete().where(_t.instance_uuid == sa.bindparam("server"))
_UPDATE = queue_entries.update().where(_t.instance_uuid == sa.bindparam("server"))


def lock(conn: Connection) -> None:
    """Serialise promises across processes: the queue's grants, admissions and reservations. Take it before row locks."""
    locks.acquire(conn, "promises")


def is_in_use(conn: Connection) -> bool:
    """Return whether a request is waiting, or has left the queue but not yet claimed its host."""
    return conn.execute(_ANY_QUEUED).first() is not None


def has_promises(conn: Connection, now: datetime) -> bool:
    """Return whether the queue is in use or a reservation has yet to end. One query, because every boot runs it."""
    return bool(conn.execute(_HAS_PROMISES, {"now": now}).scalar())


def may_have_promises(conn: Connection, now: datetime, reservations_enabled: bool | None) -> bool:
    """Return whether a promise exists, or a reservation could be granted at any moment. At most one query."""
    if reservations_enabled is None:
        return bool(conn.execute(_MAY_HAVE_PROMISES, {"now": now}).scalar())
    return reservations_enabled or has_promises(conn, now)


def checksum(conn: Connection) -> tuple[Any, ...]:
    """Return a value that changes when a request joins, leaves, is granted, protected or parked anew, or gets a limit."""
    return tuple(conn.execute(_CHECKSUM).one())


def entries(conn: Connection) -> list[Entry]:
    """Return the entries that wait, and those that have a host and no claim on it yet."""
    return list(map(Entry._make, conn.execute(_ALL).all()))


def of_server(conn: Connection, server_uuid: str) -> Entry | None:
    """Return the entry of the server's unfinished operation, even if it has claimed."""
    row = conn.execute(_ONE, {"server": server_uuid}).first()
    return None if row is None else Entry._make(row)


def request(conn: Connection, server_uuid: str) -> tuple[RequestSpec, list[str]]:
    """Return an entry's request spec, and the hosts that it must avoid."""
    stored = decoded(conn.execute(_REQUEST, {"server": server_uuid}).scalar_one())
    return request_specs.from_json(stored["spec"]), stored["excluded"]


def save(conn: Connection, entry: Entry, spec: RequestSpec, excluded: Collection[str]) -> None:
    """Store the entry in place of the server's earlier one."""
    stored = canonical({"spec": request_specs.to_json(spec), "excluded": sorted(excluded)})
    conn.execute(_DELETE, {"server": entry.instance_uuid})
    conn.execute(queue_entries.insert(), {**{name: getattr(entry, name) for name in _STORED_FIELDS}, "request": stored})


def grant(conn: Connection, server_uuid: str, compute_node_id: int | None, now: datetime | None) -> None:
    """Promise a host to a waiting request, or with None withdraw the promise.

    The claim of an earlier move, such as a drain's, does not fulfil this promise.
    """
    promise = {"compute_node_id": compute_node_id, "granted_at": now, "claim_uuid": None}
    conn.execute(_UPDATE, {"server": server_uuid, **promise})


def set_claim(conn: Connection, server_uuid: str, claim_uuid: str) -> None:
    conn.execute(_UPDATE, {"server": server_uuid, "claim_uuid": claim_uuid})


def protect(conn: Connection, server_uuid: str, now: datetime) -> None:
    """Record when a smaller request first overtook this one."""
    conn.execute(_UPDATE, {"server": server_uuid, "protected_at": now})


def extend_wait(conn: Connection, server_uuid: str, expires_at: datetime) -> None:
    conn.execute(_UPDATE, {"server": server_uuid, "expires_at": expires_at})


def purge(conn: Connection) -> None:
    """Delete the entries whose operation has ended."""
    unfinished = sa.exists().where(_b.id == _t.operation_id, _b.state.in_(UNFINISHED))
    conn.execute(queue_entries.delete().where(~unfinished))


def listing(conn: Connection, project_id: str | None = None) -> list[QueuedRequest]:
    """Return the requests in the queue, oldest first."""
    return _listed(conn.execute(_LISTING if project_id is None else _LISTING.where(_t.project_id == project_id)))


def moving(conn: Connection) -> list[QueuedRequest]:
    """Return the requests whose server's disks are being copied to another host."""
    return [request for request in _listed(conn.execute(_MAY_BE_MOVING)) if request.moving_to]


def waiting_among(conn: Connection, server_uuids: Sequence[str]) -> set[str]:
    """Return those of the servers whose request is in the queue, and has not had its turn."""
    return {row.instance_uuid for row in _WAITING_AMONG.among(conn, server_uuids)}


def waiting_by_vm_state(conn: Connection) -> dict[str, int]:
    """Count the servers that ``waiting_among`` would return."""
    is_waiting = instances.c.uuid.in_(_WAITING) & (instances.c.deleted == 0)
    query = sa.select(instances.c.vm_state, sa.func.count()).where(is_waiting).group_by(instances.c.vm_state)
    return dict(conn.execute(query).all())


def requests_of(conn: Connection, server_uuids: Sequence[str]) -> list[QueuedRequest]:
    """Return the requests that these servers have in the queue."""
    return _listed(_LISTING_OF_SERVERS.among(conn, server_uuids))


def _listed(rows: Iterable[Row[Any]]) -> list[QueuedRequest]:
    found = []
    for row in rows:
        spec = request_specs.from_json(decoded(row.request)["spec"])
        details = Details.from_stored(decoded(row.details))
        moves = row.step in STEPS_BEFORE_DEVICES and spec.home not in (None, details.target_host)
        target = details.target_host if moves else None
        cancellable = row.step in WORKFLOWS[row.kind].cancellable
        action = details.action, details.preempted
        times = row.since, row.expires_at
        listed = QueuedRequest(spec, row.display_name, row.user_id, *action, *times, target, cancellable)
        found.append(listed._replace(stated_seconds=row.stated_seconds, locked=bool(row.locked)))
    return found


def count_of_others(conn: Connection, project_id: str) -> int:
    """Return the number of requests in the queue that are not the project's."""
    query = sa.select(sa.func.count()).where(_IS_ACTIVE, _t.since.is_not(None), _t.project_id != project_id)
    return conn.execute(query).scalar_one()


def length(conn: Connection) -> tuple[int, datetime | None]:
    """Return the number of requests that wait for a host, and when the oldest was made."""
    query = sa.select(sa.func.count(), sa.func.min(_t.since)).where(_IS_ACTIVE, _t.compute_node_id.is_(None))
    count, oldest = conn.execute(query).one()
    return count, oldest
