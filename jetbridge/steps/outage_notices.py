"""Tells the people whose servers run or wait on a host that it is down, and that it is back. No notice names the host."""

from __future__ import annotations

from collections.abc import Collection
from functools import partial

from jetbridge.db import notices, servers, services
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.model import states
from jetbridge.model.notice import Kind, Notice, for_owner
from jetbridge.model.server import Server, TaskState
from jetbridge.model.server_changes import is_on
from jetbridge.sentences import Sentence
from jetbridge.steps.current_notices import still_true

HOST_DOWN = Sentence.of("unavailable.host_down", own_host=True)


def review(database: Database, down_hosts: Collection[str], down_time: int) -> None:
    """Begin and end the notices. Unless one does, this writes nothing."""
    with database.read() as conn:
        known = notices.open_outages(conn)
        lasting = {each.subject for each in still_true(conn, known, utcnow())}
        affected = {each.uuid for host in down_hosts for each in servers.of_host(conn, host) if _is_affected(each)}
    for uuid in sorted(affected.union(each.subject for each in known) - lasting):
        database.write(partial(_review_server, uuid, down_time))


def _review_server(uuid: str, down_time: int, conn: Connection) -> None:
    server, now = servers.get_many(conn, [uuid]).get(uuid), utcnow()  # the lock excludes the other API processes
    known = notices.open_outages(conn, uuid)
    if still_true(conn, known, now):
        return
    notices.mark_ended(conn, [each.id for each in known], now)
    if server is None or server.host is None:
        return
    agent = services.computes(conn, [server.host]).get(server.host)
    if agent is None or not agent.is_alive(now, down_time):
        if _is_affected(server):
            notices.add(conn, for_owner(server, Kind.UNREACHABLE, HOST_DOWN, now, now))
    elif known and not _has_later_news(conn, server, known[-1]):
        notices.add(conn, for_owner(server, Kind.REACHABLE, Sentence("changed.host_back"), now, known[-1].event))


def _has_later_news(conn: Connection, server: Server, outage: Notice) -> bool:
    """Return whether the server was found stopped, was resumed or is evacuated, which says more than the host's return."""
    later = [each for each in notices.of_server(conn, server) if each.id > outage.id]
    is_moved = any(each.fields.get("action") == states.EVACUATE.name for each in later)
    has_new_state = any(each.kind in (Kind.STARTED, Kind.STOPPED, Kind.RESTARTED, Kind.JOB_ENDED) for each in later)
    return is_moved or has_new_state or server.task_state is TaskState.REBUILDING


def _is_affected(server: Server) -> bool:
    return server.task_state is not TaskState.DELETING and (is_on(server) or server.task_state is not None)
