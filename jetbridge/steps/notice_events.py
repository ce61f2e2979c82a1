"""Records what has happened to a server, in the transaction that does it. ``model/server_changes.py`` decides what is news."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from datetime import datetime, timedelta

from jetbridge.db import actions, notices, restore_holds, servers
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.errors import NotFound
from jetbridge.model import server_changes, states
from jetbridge.model.context import RequestContext
from jetbridge.model.failure import RESTORED, failure_code
from jetbridge.model.jobs.job import JobState
from jetbridge.model.new_values import new_value
from jetbridge.model.notice import MIN_LEAD, NEVER_SEEN, Kind, for_owner
from jetbridge.model.operation import Operation
from jetbridge.model.server import Server, VmState
from jetbridge.model.time_limit import admins_limit, has_limit
from jetbridge.model.workflow import WAIT_EVENT, WORKFLOWS, Details, Workflow, is_deleting
from jetbridge.sentences import Sentence
from jetbridge.steps import joint_notices, stop_warnings

LOCK = "notices"
"""Taken for notices whose subject has no row to lock."""

REQUEUE = "requeue"
"""The step that returns a preempted server to the queue, so that its turn goes on."""

_CHANGE_THE_DEADLINE = ("extend_deadline", "set_time_limit", "set_duration")
_ONE_STOP_WITHIN = timedelta(minutes=1)
"""``jetbridge stop`` may send a stop and then a release."""


def action_ended(conn: Connection, server: Server, operation: Operation, details: Details) -> None:
    """Record the news of an action that ends. An owner's ordinary request costs no statement."""
    workflow, now = WORKFLOWS[operation.kind], utcnow()
    if is_deleting(server) and not workflow.deletes:
        return
    if details.action in server_changes.STARTS and _has_waited(conn, server, details):
        if details.error is None:
            _started(conn, server, details, now)
        elif not details.cancelled and operation.step != REQUEUE:
            _did_not_start(conn, server, workflow, details, now)
    elif server.asker_id or details.resumed or details.context["user"] != server.user_id:
        _report(conn, servers.get(conn, server.uuid), details, now)
    if workflow.frees_devices:
        return
    if details.error is None and has_limit(server) and not (workflow.creates and _has_long_limit(server)):
        stop_warnings.warn_of_time_limit(conn, server, now)


def record_action(conn: Connection, caller: RequestContext, server: Server, name: str, **fields: str) -> None:
    """Record an action that is complete with this transaction, in the server's history and as a notice."""
    actions.start(conn, server.uuid, name, caller.request_id, user_id=caller.user, project_id=caller.project)
    actions.finish(conn, server.uuid, caller.request_id)
    server_changed(conn, caller, server, name, **fields)


def server_changed(conn: Connection, caller: RequestContext, server: Server, action: str, **fields: str) -> None:
    """Report a change that has no place in the server's history."""
    now = utcnow()
    until = stop_warnings.end_of_turn(conn, server, now) if action in _CHANGE_THE_DEADLINE else None
    said = Sentence.of("changed.server", action=action, value=new_value(server, action), at=now, until=until, **fields)
    joint_notices.add(
        conn, for_owner(server, Kind.CHANGED, server_changes.caused_by(caller, said), now, caller.request_id)
    )


def server_imported(conn: Connection, caller: RequestContext, uuid: str, saved_at: str) -> None:
    """Report a server that was made for its owner from a backup or an export. ``saved_at`` is that file's own text."""
    server, now = servers.get(conn, uuid, deleted_too=True), utcnow()
    sentence = server_changes.caused_by(caller, Sentence.of("changed.imported", at=now))
    with suppress(ValueError):
        if datetime(1970, 1, 1) < (saved := datetime.strptime(saved_at, "%Y-%m-%dT%H:%M:%SZ")) <= now:
            sentence = sentence.with_fields(saved=saved)
    joint_notices.add(conn, for_owner(server, Kind.CHANGED, sentence, now, caller.request_id, sentence.code))


def server_deleted(conn: Connection, server: Server, caller: RequestContext) -> None:
    now = utcnow()
    sentence = server_changes.caused_by(caller, Sentence.of("changed.server", action=states.DELETE.name, at=now))
    notices.add(conn, for_owner(server, Kind.DELETED, sentence, now, caller.request_id))


def state_observed(conn: Connection, before: Server, *, powered_off: bool) -> None:
    """Report the state in which a host has found a guest. A restored record differs without anything having happened."""
    server, now = servers.get(conn, before.uuid), utcnow()
    if server.has_open_job and not server_changes.is_on(server):  # the job's notice follows
        return
    news = server_changes.of_guest(before, server, powered_off=powered_off)
    ends_job = server.has_open_job and server.vm_state is VmState.STOPPED  # the job's notice follows
    if news and not ends_job and restore_holds.of_server(conn, server) is None:
        may_flap = before.paused_on_full_disk or server.paused_on_full_disk
        occasion = news.sentence.code, f"{now:%F %H}" if may_flap else now
        notices.add(conn, for_owner(server, news.kind, news.sentence.with_fields(at=now), now, *occasion))
    end_turn_if_off(conn, server)


def guest_panicked(conn: Connection, uuid: str) -> None:
    server, now = servers.get(conn, uuid), utcnow()
    job = server.job
    awaits_ssh = job is not None and job.through_ssh and job.state is JobState.STARTING  # its end stops nothing
    if awaits_ssh or not server.has_open_job:  # otherwise the server is stopped, and the job's notice follows
        notices.add(conn, for_owner(server, Kind.CRASHED, Sentence("crashed.panic"), now, now))


def end_turn_if_off(conn: Connection, server: Server) -> None:
    """Forget who asked for the server's turn, after its last notice."""
    if server.asker_id and server.task_state is None and not (server_changes.is_on(server) or server.has_open_job):
        servers.update(conn, server.uuid, asker_id=None)


def not_requeued(conn: Connection, server: Server, request_id: str) -> None:
    """Tell the owner that a preempted server will not start again by itself."""
    notices.add(conn, for_owner(server, Kind.WAIT_FAILED, Sentence("failed.requeue"), utcnow(), request_id))
    end_turn_if_off(conn, server)


def wait_cancelled(conn: Connection, server: Server, operation: Operation, caller: RequestContext) -> None:
    details = replace(operation.fields, cancelled=True)
    _did_not_start(conn, server, WORKFLOWS[operation.kind], details, utcnow(), caller)


def before_restore(conn: Connection) -> None:
    """Keep a restored database from sending again what may have been sent since its backup."""
    notices.mark_dispatched(conn)
    notices.mark_seen(conn, [each.id for each in notices.open_faults(conn)], NEVER_SEEN)


def _report(conn: Connection, server: Server, details: Details, now: datetime) -> None:
    news = server_changes.of_action(server, details)
    if news and not _completes_stop(conn, server, details):
        until = stop_warnings.end_of_turn(conn, server, now) if news.kind is Kind.STARTED else None
        value = None if details.error else new_value(server, details.action)
        sentence = news.sentence.with_fields(at=now, until=until, value=value)
        joint_notices.add(conn, for_owner(server, news.kind, sentence, now, details.request_id))


def _completes_stop(conn: Connection, server: Server, details: Details) -> bool:
    """Return whether this release follows the same user's stop, which has its notice."""
    if details.action != states.STOP_AND_RELEASE.name:
        return False
    release, *earlier = actions.of_server(conn, server.uuid, limit=2)
    stops = (each for each in earlier if each.action == states.STOP.name and each.user_id == release.user_id)
    return any(each.finish_time and release.start_time - each.finish_time < _ONE_STOP_WITHIN for each in stops)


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
    seconds = server.stated_seconds or admins_limit(server.flavor, server.time_limit_seconds) or 0
    return seconds > MIN_LEAD.total_seconds()


def _started(conn: Connection, server: Server, details: Details, now: datetime) -> None:
    sentence = Sentence.of("started.after_wait", at=now, until=stop_warnings.end_of_turn(conn, server, now))
    if details.caller.user == server.asker_id:
        sentence = server_changes.caused_by(details.caller, sentence.with_fields(asked=True))
    notices.add(conn, for_owner(server, Kind.STARTED, sentence, now, details.request_id))


def _did_not_start(
    conn: Connection,
    server: Server,
    workflow: Workflow,
    details: Details,
    now: datetime,
    by: RequestContext | None = None,
) -> None:
    sentence = Sentence.of(failure_code(workflow, details), action=details.action, at=now)
    if by is not None:
        sentence = server_changes.caused_by(by, sentence)
    if details.error_code == RESTORED:  # it may have started since the backup, and have newer data
        sentence = sentence.with_fields(remedy="ask_admin")
    elif workflow.creates:
        sentence = sentence.with_fields(remedy="recreate")
    elif sentence.remedy is None:
        sentence = sentence.with_fields(remedy="start")
    notices.add(conn, for_owner(server, Kind.WAIT_FAILED, sentence, now, details.request_id))
