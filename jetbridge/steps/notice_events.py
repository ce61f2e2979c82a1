"""Records the notices of events: the end of a wait, a forced stop, and a reservation's start or risk."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial

from jetbridge.db import actions, locks, notices, reservation_members, reservations, time_limits
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.errors import NotFound
from jetbridge.model import states
from jetbridge.model.eviction import Eviction
from jetbridge.model.failure import RESTORED, failure_code
from jetbridge.model.notice import MIN_LEAD, NEVER_SEEN, Kind, Notice, event_of, for_owner
from jetbridge.model.operation import Operation
from jetbridge.model.reservation import Reservation
from jetbridge.model.server import Server
from jetbridge.model.time_limit import has_limit, limit_seconds
from jetbridge.model.workflow import WAIT_EVENT, WORKFLOWS, Details, Workflow, is_deleting
from jetbridge.sentences import Sentence
from jetbridge.steps import stop_warnings

LOCK = "notices"
"""Taken for notices whose subject has no row to lock."""

_STARTS = (states.CREATE.name, states.START.name, states.UNSHELVE.name)
_EVICTIONS = {each.value: each for each in Eviction}
_BEGUN_WITHIN = timedelta(days=1)
"""An earlier start of a reservation is no news, and its notice may have been purged."""


def action_ended(conn: Connection, server: Server, operation: Operation, details: Details) -> None:
    """Record what the owner must know of an action that ends. An ordinary boot or delete costs no statement."""
    workflow, now = WORKFLOWS[operation.kind], utcnow()
    if is_deleting(server):
        return
    if workflow.frees_devices:
        cause = _EVICTIONS.get(details.caller.user)
        if cause and (server.is_released or server.host is None):
            _stopped(conn, server, details, cause, now)
        return
    if details.action in _STARTS and _has_waited(conn, server, details):
        if details.error is None:
            _started(conn, server, details, now)
        elif not details.cancelled and operation.step != "requeue":  # that step returns the server to the queue
            _did_not_start(conn, server, workflow, details, now)
    if details.error is None and has_limit(server) and not (workflow.creates and _has_long_limit(server)):
        stop_warnings.warn_of_time_limit(conn, server, now)


def not_requeued(conn: Connection, server: Server, request_id: str) -> None:
    """Tell the owner that a preempted server will not start again by itself."""
    notices.add(conn, for_owner(server, Kind.WAIT_FAILED, Sentence("failed.requeue"), utcnow(), request_id))


def wait_cancelled(conn: Connection, server: Server, operation: Operation, user_id: str) -> None:
    """Tell the owner that another user has ended the server's wait."""
    if user_id != server.user_id:
        details = replace(operation.fields, cancelled=True)
        _did_not_start(conn, server, WORKFLOWS[operation.kind], details, utcnow())


def announce_reservations(database: Database) -> None:
    """Tell the owners of the reservations that have begun."""
    now = utcnow()
    with database.read() as conn:
        is_due = bool(_newly_begun(conn, now))
    if is_due:
        database.write(partial(_announce_reservations, now))


def reservation_at_risk(conn: Connection, uuid: str, now: datetime) -> None:
    """Call this before storing that places are missing. A risk that comes and goes gives at most one notice an hour."""
    for each in reservations.matching(conn, uuid):
        if each.id == uuid and not each.missing:
            notices.add(conn, _about(each, Kind.RESERVATION_AT_RISK, "reservation.at_risk", now, f"{now:%F %H}"))


def before_restore(conn: Connection) -> None:
    """Keep a restored database from sending again what may have been sent since its backup."""
    _announce_reservations(utcnow(), conn)
    notices.mark_dispatched(conn)
    notices.mark_seen(conn, [each.id for each in notices.open_faults(conn)], NEVER_SEEN)


def _has_waited(conn: Connection, server: Server, details: Details) -> bool:
    if details.waited or details.preempted:
        return True
    if details.search is None:
        return False
    try:  # a move or another attempt has reset ``waited``
        _, events = actions.get(conn, server.uuid, details.request_id)
    except NotFound:
        return False
    return any(each.event == WAIT_EVENT for each in events)


def _has_long_limit(server: Server) -> bool:
    return (limit_seconds(server.flavor) or 0) > MIN_LEAD.total_seconds()


def _started(conn: Connection, server: Server, details: Details, now: datetime) -> None:
    timer = time_limits.of_server(conn, server)
    deadline = timer.deadline(server.flavor) if timer else None
    ends = (deadline, reservation_members.end_times(conn, now, server.uuid).get(server.uuid))
    until = min((each for each in ends if each and each > now), default=None)
    sentence = Sentence.of("started.after_wait", at=now, until=until)
    notices.add(conn, for_owner(server, Kind.STARTED, sentence, now, details.request_id))


def _did_not_start(conn: Connection, server: Server, workflow: Workflow, details: Details, now: datetime) -> None:
    sentence = Sentence.of(failure_code(workflow, details), action=details.action, at=now)
    if details.error_code == RESTORED:  # it may have started since the backup, and have newer data
        sentence = sentence.with_fields(remedy="ask_admin")
    elif workflow.creates:
        sentence = sentence.with_fields(remedy="recreate")
    elif sentence.remedy is None:
        sentence = sentence.with_fields(remedy="start")
    notices.add(conn, for_owner(server, Kind.WAIT_FAILED, sentence, now, details.request_id))


def _stopped(conn: Connection, server: Server, details: Details, cause: Eviction, now: datetime) -> None:
    sentence = Sentence.of(cause.code, at=now, remedy="wait" if details.preempted else "start")
    notices.add(conn, for_owner(server, Kind.STOPPED, sentence, now, details.request_id))


def _announce_reservations(now: datetime, conn: Connection) -> None:
    locks.acquire(conn, LOCK)
    for notice in _newly_begun(conn, now):
        notices.add(conn, notice)


def _newly_begun(conn: Connection, now: datetime) -> list[Notice]:
    begun = (each for each in reservations.current(conn, now) if now - _BEGUN_WITHIN < each.ready <= now)
    found = [_about(each, Kind.RESERVATION_BEGUN, "reservation.begins", now) for each in begun]
    recorded = notices.recorded(conn, [each.event for each in found])
    return [each for each in found if each.event not in recorded]


def _about(reservation: Reservation, kind: Kind, code: str, now: datetime, *occasion: object) -> Notice:
    name = reservation.name or reservation.id
    fields = Sentence.of(code, reservation=name, at=reservation.ready, until=reservation.stop).fields
    event = event_of(kind, reservation.id, *occasion)
    return Notice(event, kind, reservation.id, name, code, fields, now, reservation.project, reservation.user)
