"""Decides which notices are still true, and which of those need attention now."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta

from jetbridge.db import load, notices, reservations, servers
from jetbridge.db.connection import Connection
from jetbridge.model.notice import FAULT_CHECK_SECONDS, LASTING, NEWS_FOR, OF_RESERVATIONS, OF_SERVERS, Kind, Notice
from jetbridge.model.server import TaskState
from jetbridge.steps import idle_servers, stop_warnings

_MISSED_CHECKS = 2.5
"""After this many intervals without a sighting, a fault is no longer shown, though its end is not announced yet."""


def still_true(conn: Connection, found: Sequence[Notice], now: datetime) -> list[Notice]:
    """Return the notices that hold now. A past event holds until its server is deleted or its reservation ends."""
    holding = _of_servers(conn, [each for each in found if each.kind in OF_SERVERS], now)
    holding += _of_reservations(conn, [each for each in found if each.kind in OF_RESERVATIONS], now)
    holding += [each for each in found if each.project_id is None and each.ended_at is None]
    ids = {each.id for each in holding}
    return [each for each in found if each.id in ids]


def current(conn: Connection, newest_first: Sequence[Notice], now: datetime) -> list[Notice]:
    """Return the true notices that are not dismissed, old or superseded.

    A server's event is old news once a user has acted on the server.
    """
    latest: dict[tuple[str, str | None], Notice] = {}
    for each in newest_first:
        latest.setdefault((each.subject, each.code if each.kind in LASTING else None), each)
    shown = still_true(conn, [each for each in latest.values() if not each.dismissed and _is_fresh(each, now)], now)
    events = [each for each in shown if each.kind in OF_SERVERS and each.kind not in LASTING]
    requested = notices.last_requests(conn, [each.subject for each in events])
    outdated = {each.id for each in events if requested.get(each.subject, datetime.min) > each.created_at}
    return [each for each in shown if each.id not in outdated]


def _is_fresh(notice: Notice, now: datetime) -> bool:
    if notice.seen_at is not None:
        return now - notice.seen_at <= _MISSED_CHECKS * timedelta(seconds=FAULT_CHECK_SECONDS[notice.kind])
    return notice.kind in LASTING or now - notice.created_at <= NEWS_FOR


def _of_servers(conn: Connection, found: Sequence[Notice], now: datetime) -> list[Notice]:
    existing = servers.get_many(conn, [each.subject for each in found])
    found = [each for each in found if each.subject in existing]
    idle = _idle_warnings(conn, [each.subject for each in found if each.code == stop_warnings.IDLE], now)

    def holds(notice: Notice) -> bool:
        server = existing[notice.subject]
        if server.task_state is TaskState.DELETING:
            return False
        if notice.code == stop_warnings.IDLE:
            return idle.get(server.uuid) == notice.due_at
        return not notice.is_warning or stop_warnings.stands(conn, notice, server, now)

    return list(filter(holds, found))


def _idle_warnings(conn: Connection, server_uuids: Sequence[str], now: datetime) -> dict[str, datetime | None]:
    """Return the release time with which each server was warned, if that warning stands."""
    standing = idle_servers.release_times(conn, now) if server_uuids else {}
    stored = load.stored(conn, [uuid for uuid in server_uuids if uuid in standing])
    return {uuid: each.idleness.release_at for uuid, each in stored.items()}


def _of_reservations(conn: Connection, found: Sequence[Notice], now: datetime) -> list[Notice]:
    existing = {each.id: each for each in reservations.current(conn, now)} if found else {}

    def holds(notice: Notice) -> bool:
        reservation = existing[notice.subject]
        if notice.kind is Kind.RESERVATION_BEGUN:  # its sentence names the end, which may have been changed
            return notice.sentence.with_fields(until=reservation.stop).fields == notice.fields
        return bool(reservation.missing)

    return [each for each in found if each.subject in existing and holds(each)]
