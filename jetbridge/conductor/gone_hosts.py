"""Ends the requests that wait for a host whose heartbeat has timed out.

The host's guests may still run, so nothing is freed. The host undoes an unfinished build when it returns.
"""

from __future__ import annotations

import logging
from collections.abc import Callable, Mapping
from datetime import datetime, timedelta

from jetbridge.conductor.operations.build import EVENT
from jetbridge.conductor.outcome import context_of, server_failed
from jetbridge.db import actions, faults, operations, servers, services
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.db.operations import RETURNED
from jetbridge.db.servers import ServerFilter
from jetbridge.db.services import Service
from jetbridge.errors import NotFound
from jetbridge.model.operation import Operation
from jetbridge.model.server import Server, TaskState, VmState
from jetbridge.model.workflow import WORKFLOWS

logger = logging.getLogger(__name__)

UNDER_WAY = frozenset[TaskState | None](TaskState)


def answer_for_gone_hosts(database: Database, *, now: Callable[[], datetime], service_down_time: int) -> int:
    """End the work that waits for a host without a heartbeat for ``service_down_time`` seconds.

    A build ends in ERROR with a fault that names its step. A delete is completed in the database. Any other task is
    abandoned. Return the number of affected servers.
    """
    silent = now() - timedelta(seconds=service_down_time)
    with database.read() as conn:
        agents = services.computes(conn)
        dead = operations.dead(conn, now=now(), service_down_time=service_down_time)
        waiting = servers.find(conn, ServerFilter(task_states=UNDER_WAY))
        forgotten = actions.abandoned(conn, before=silent)
    ended = 0
    for build in dead:
        if build.kind == "build" and build.step is not None and _is_gone(agents, build.host, silent):
            ended += _end_build(database, build, silent, now)
    for server in waiting:
        if server.vm_state is VmState.BUILDING and server.task_state is not TaskState.DELETING:
            continue  # builds were handled above
        if _is_gone(agents, server.host, silent):
            ended += _end_task(database, server, silent, now)
    for uuid, host in forgotten.items():
        if _is_gone(agents, host, silent):
            ended += _answer(database, uuid, host, now)
    return ended


def _is_gone(agents: Mapping[str, Service], host: str | None, silent: datetime) -> bool:
    """Return whether the host's heartbeat has timed out.

    ``forced_down`` is ignored: such a host may still be working.
    """
    if host is None:
        return False
    seen = agents[host].last_seen_up if host in agents else None
    return seen is None or seen < silent


def _end_build(database: Database, known: Operation, silent: datetime, now: Callable[[], datetime]) -> int:
    uuid, host = known.instance_uuid, known.host
    message = (
        f"The build stopped in step {known.step} on host {host}, whose heartbeat timed out. The host rolls it back when it returns."
        " Delete the server and create it again."
    )
    if known.step == RETURNED:  # the host has already rolled the build back
        message = (
            f"The build failed on host {host}, whose heartbeat then timed out. Delete the server and create it again."
        )

    def write(conn: Connection) -> bool:
        server = servers.get_many(conn, [uuid]).get(uuid)  # locks the row, so that only one conductor ends the build
        try:
            build = operations.get(conn, known.id)
        except NotFound:
            return False
        if build.state != "running" or (build.host, build.step) != (host, known.step) or build.heartbeat >= silent:
            return False  # the build has made progress since it was read
        if known.step == RETURNED:
            return server_failed(conn, context_of(server), uuid, known.id, message, EVENT, now())
        failed = faults.end_building(conn, uuid, message, host=host, now=now())
        if failed:
            actions.finish_all(conn, uuid, error=message, now=now())
        return failed

    failed = database.write(write)
    if failed:
        logger.warning("Server %s is in ERROR: %s", uuid, message, extra={"server": uuid})
    return int(failed)


def _end_task(database: Database, known: Server, silent: datetime, now: Callable[[], datetime]) -> int:
    uuid, host, task = known.uuid, known.host, known.task_state

    def write(conn: Connection) -> bool:
        server = servers.get_many(conn, [uuid]).get(uuid)
        if server is None or (server.host, server.task_state) != (host, task):
            return False
        if (server.updated_at or server.created_at) >= silent:
            return False
        if task is TaskState.DELETING:
            return servers.soft_delete(conn, uuid, now=now())
        if any(each.kind in WORKFLOWS for each in operations.unfinished(conn, instance_uuid=uuid)):
            return False  # a workflow handles a down host in its own steps
        actions.finish_all(conn, uuid, error=_ask_again(host), now=now())
        return servers.set_task_state(conn, uuid, (task,), None, now=now())

    ended = database.write(write)
    if ended and task is TaskState.DELETING:
        logger.warning(
            "Server %s deleted while its host %s is down: the guest and its devices are cleaned up when it is back",
            uuid,
            host,
            extra={"server": uuid},
        )
    elif ended:
        logger.warning(
            "Task %s of server %s was abandoned: the heartbeat of host %s timed out",
            task,
            uuid,
            host,
            extra={"server": uuid},
        )
    return int(ended)


def _answer(database: Database, uuid: str, host: str | None, now: Callable[[], datetime]) -> int:
    """Fail the unfinished actions of a server that has no task. Return 1 if it did, else 0."""

    def write(conn: Connection) -> bool:
        server = servers.get_many(conn, [uuid]).get(uuid)
        if server is None or server.host != host or server.task_state is not None:
            return False
        if operations.running(conn, instance_uuid=uuid):
            return False  # the host ends the operation and its action
        actions.finish_all(conn, uuid, error=_ask_again(host), now=now())
        return True

    answered = database.write(write)
    if answered:
        logger.warning(
            "A request for server %s was abandoned: the heartbeat of host %s timed out",
            uuid,
            host,
            extra={"server": uuid},
        )
    return int(answered)


def _ask_again(host: str | None) -> str:
    return f"Host {host} is down (heartbeat timeout). Retry when it is back."
