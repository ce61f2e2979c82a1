"""Stores notices. Record one in the transaction of the change that causes it."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from datetime import datetime
from typing import Any

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db.batches import batches, one_of
from jetbridge.db.codec import canonical, decoded, from_row, to_row
from jetbridge.db.history import newest_of_servers
from jetbridge.db.tables import instance_actions, notices
from jetbridge.model.notice import KEPT_FOR, KEPT_PER_RECIPIENT, LASTING, Kind, Notice
from jetbridge.model.server import Server

_n, _a = notices.c, instance_actions.c
_FOR_ADMINS = _n.project_id.is_(None)
_IS_OPEN_FAULT = sa.and_(_FOR_ADMINS, _n.seen_at.is_not(None), _n.ended_at.is_(None))
_OPEN_FAULTS = sa.select(notices).where(_IS_OPEN_FAULT).order_by(_n.id)
_UNDISPATCHED = sa.select(notices).where(_n.dispatched == sa.false()).order_by(_n.id).limit(sa.bindparam("count"))
_IS_OPEN_OUTAGE = sa.and_(_n.kind == Kind.UNREACHABLE.value, _n.ended_at.is_(None))


def add(conn: Connection, notice: Notice) -> None:
    """Store the notice, unless its event has one or only its cause would get it. Hold a lock on its subject."""
    if notice.user_id is not None and not notice.recipients():
        return
    if not recorded(conn, [notice.event]):
        row = to_row(notices, notice, kind=notice.kind.value, fields=canonical(notice.fields), dispatched=False)
        del row["id"]
        conn.execute(notices.insert(), row)


def unread_like(conn: Connection, notice: Notice, since: datetime) -> list[Notice]:
    """Return the recent notices with this one's sentence and recipients that nobody has dismissed, the newest first."""
    same = _n.project_id == notice.project_id, _n.user_id == notice.user_id, _n.asker_id == notice.asker_id
    unread = _n.dismissed == sa.false(), _n.dismissed_by_asker == sa.false()
    query = sa.select(notices).where(*same, *unread, _n.code == notice.code, _n.created_at >= since)
    return [_notice(row) for row in conn.execute(query.order_by(_n.id.desc()))]


def remove(conn: Connection, notice: Notice) -> None:
    conn.execute(notices.delete().where(_n.id == notice.id))


def pass_on(conn: Connection, server_uuid: str, user_id: str) -> None:
    """Address the notices of a server's lasting states to its new owner, if they would not be recorded again."""
    lasting = _n.subject == server_uuid, _n.kind.in_([each.value for each in LASTING if each is not Kind.GPU_WANTED])
    conn.execute(notices.update().where(*lasting).values(user_id=user_id, dismissed=False))


def recorded(conn: Connection, events: Collection[str]) -> set[str]:
    """Return those of the events that have a notice."""
    queries = (sa.select(_n.event).where(_n.event.in_(batch)) for batch in batches(list(events)))
    return {event for query in queries for event in conn.scalars(query)}


def get(conn: Connection, ids: Collection[int]) -> list[Notice]:
    """Return those of the notices that are still kept, the oldest first."""
    queries = (sa.select(notices).where(_n.id.in_(batch)).order_by(_n.id) for batch in batches(sorted(ids)))
    return [_notice(row) for query in queries for row in conn.execute(query)]


def newest(
    conn: Connection,
    project_id: str,
    user_id: str,
    limit: int,
    *,
    admins: bool,
    members: Collection[str] | None = None,
    since: datetime | None = None,
) -> list[Notice]:
    """Return the notices that may be for a user: their own, and the project's whose owner is none of ``members``.

    ``admins`` adds the faults, and the user's own in other projects. ``since`` leaves out the earlier notices of events,
    but none whose cause may last.
    """
    own = sa.or_(_n.user_id == user_id, _n.asker_id == user_id)
    has_left = sa.false() if members is None else _n.user_id.not_in(sorted(members))
    chosen = sa.and_(_n.project_id == project_id, sa.or_(own, _n.user_id.is_(None), has_left))
    query = sa.select(notices).where(sa.or_(chosen, own, _FOR_ADMINS) if admins else chosen)
    if since is not None:
        query = query.where(sa.or_(_n.created_at >= since, one_of(_n.kind, LASTING), _IS_OPEN_FAULT))
    return [_notice(row) for row in conn.execute(query.order_by(_n.id.desc()).limit(limit))]


def of_server(conn: Connection, server: Server) -> list[Notice]:
    chosen = _n.project_id == server.project_id, _n.subject == server.uuid
    return [_notice(row) for row in conn.execute(sa.select(notices).where(*chosen).order_by(_n.id))]


def newest_for_admins(conn: Connection, subject: str) -> Notice | None:
    query = sa.select(notices).where(_FOR_ADMINS, _n.subject == subject).order_by(_n.id.desc()).limit(1)
    row = conn.execute(query).first()
    return _notice(row) if row else None


def for_admins(conn: Connection, kind: Kind, since: datetime) -> list[Notice]:
    query = sa.select(notices).where(_FOR_ADMINS, _n.kind == kind.value, _n.created_at >= since).order_by(_n.id)
    return [_notice(row) for row in conn.execute(query)]


def open_outages(conn: Connection, server_uuid: str | None = None) -> list[Notice]:
    """Return the notices that a server's host is down, whose end has not been recorded."""
    query = sa.select(notices).where(_IS_OPEN_OUTAGE).order_by(_n.id)
    return [_notice(row) for row in conn.execute(query.where(_n.subject == server_uuid) if server_uuid else query)]


def last_requests(conn: Connection, server_uuids: Collection[str], user_id: str) -> dict[str, datetime]:
    """Return when the user last asked for an action on each server."""
    rows = newest_of_servers(instance_actions, _a.user_id == user_id).among(conn, list(server_uuids))
    return {row.instance_uuid: row.start_time for row in rows}


def dismiss(conn: Connection, found: Collection[Notice], user_id: str) -> None:
    """The asker dismisses a notice only for themselves, and any other recipient for all the others."""
    _update(conn, [each.id for each in found if each.asker_id == user_id], dismissed_by_asker=True)
    _update(conn, [each.id for each in found if each.asker_id != user_id], dismissed=True)


def undispatched(conn: Connection, limit: int) -> list[Notice]:
    """Return the oldest notices that have not been queued for sending."""
    return [_notice(row) for row in conn.execute(_UNDISPATCHED, {"count": limit})]


def mark_dispatched(conn: Connection, ids: Collection[int] | None = None) -> None:
    """Mark these notices, or all."""
    if ids is None:
        conn.execute(notices.update().where(_n.dispatched == sa.false()).values(dispatched=True))
    else:
        _update(conn, ids, dispatched=True)


def open_faults(conn: Connection) -> list[Notice]:
    """Return the admins' notices about faults whose end has not been announced."""
    return [_notice(row) for row in conn.execute(_OPEN_FAULTS)]


def mark_seen(conn: Connection, ids: Collection[int], time: datetime) -> None:
    _update(conn, ids, seen_at=time)


def set_fields(conn: Connection, notice_id: int, fields: Mapping[str, Any]) -> None:
    _update(conn, [notice_id], fields=canonical(fields))


def mark_ended(conn: Connection, ids: Collection[int], now: datetime) -> None:
    _update(conn, ids, ended_at=now)


def purge(conn: Connection, now: datetime) -> None:
    """Delete old notices, and each recipient's surplus. One whose cause lasts stays, or it would be recorded again."""
    is_over = sa.and_(~_IS_OPEN_FAULT, ~_IS_OPEN_OUTAGE, sa.or_(_n.due_at.is_(None), _n.due_at <= now))
    conn.execute(notices.delete().where(is_over, _n.created_at < now - KEPT_FOR))
    recipients = sa.select(_n.project_id, _n.user_id).group_by(_n.project_id, _n.user_id)
    for project_id, user_id in conn.execute(recipients.having(sa.func.count() > KEPT_PER_RECIPIENT)).all():
        theirs = _n.project_id == project_id, _n.user_id == user_id
        surplus = sa.select(_n.id).where(*theirs).order_by(_n.id.desc()).offset(KEPT_PER_RECIPIENT).limit(1)
        conn.execute(notices.delete().where(*theirs, is_over, _n.id <= (conn.scalar(surplus) or 0)))


def _update(conn: Connection, ids: Collection[int], **values: Any) -> None:
    for batch in batches(sorted(ids)):
        conn.execute(notices.update().where(_n.id.in_(batch)).values(**values))


def _notice(row: Any) -> Notice:
    return from_row(Notice, row, kind=Kind(row.kind), fields=decoded(row.fields))
