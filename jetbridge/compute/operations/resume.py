"""Implements ``resume_guests_state_on_host_boot``."""

from __future__ import annotations

import logging
from collections.abc import Mapping
from contextlib import suppress
from functools import partial

from jetbridge.compute import lost_cards, store
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.db import actions, compute_nodes, servers, used_devices
from jetbridge.db.connection import Connection
from jetbridge.errors import HostNotFound, HypervisorError, JetbridgeError
from jetbridge.model import states
from jetbridge.model.context import ADMIN_ID, RequestContext
from jetbridge.model.footprint import releases_on_stop
from jetbridge.model.operation import Operation
from jetbridge.model.server import VmState
from jetbridge.model.workflow import storing
from jetbridge.steps import workflows
from jetbridge.steps.runner import Runner
from jetbridge.virt.holders import RUNNING

logger = logging.getLogger(__name__)

RETRY_SECONDS = (2.0, 4.0, 8.0, 16.0, 30.0, *(60.0,) * 9)
"""The pauses between attempts, ten minutes in all. Fabric Manager, VFs and networks can appear after the agent."""

Failed = Mapping[str, str]
"""Maps each server that failed to resume to the request ID of its last attempt."""


def is_wanted(host: AgentHost) -> bool:
    """Return whether to resume guests. After a restore, an active server may have been stopped or moved since."""
    if not host.settings.resume_guests_state_on_host_boot:
        return False
    with suppress(HostNotFound), host.database.read() as conn:
        return not used_devices.is_restored(conn, compute_nodes.of_host(conn, host.name).id)
    return False


def resume_guests(host: AgentHost, runner: Runner) -> Failed:
    """Start the active servers whose guests are off. Call before reconciliation, which would record them as stopped."""
    with host.database.read() as conn:
        placed = servers.of_host(conn, host.name)
    try:
        stopped = {info.uuid for info in host.connection.domains() if info.state == "shutoff"}
    except HypervisorError as error:
        logger.error("Could not resume the guests of host %s. Use `openstack server start`: %s", host.name, error)
        return {}
    attempts = {server.uuid: _attempt(host, runner, server.uuid, None) for server in placed if server.uuid in stopped}
    return {uuid: request for uuid, request in attempts.items() if request}


def retry(host: AgentHost, runner: Runner, failed: Failed) -> Failed:
    """Retry the failed servers, except those that have had another action since."""
    attempts = {uuid: _attempt(host, runner, uuid, request) for uuid, request in failed.items()}
    return {uuid: request for uuid, request in attempts.items() if request}


def _attempt(host: AgentHost, runner: Runner, uuid: str, last_request_id: str | None) -> str | None:
    """Try to start the server. Return the ID of the last request if it still has to be resumed."""
    context = RequestContext(ADMIN_ID, ADMIN_ID, frozenset({"admin"}), f"req-{host.new_id()}")
    try:
        server = store.server(host, uuid)
        has_lost_card = server is not None and lost_cards.holds_one(host, server)
        if has_lost_card and last_request_id is not None:  # it would fail again, until the card is back
            return last_request_id
        operation = host.database.write(partial(_begin, host.name, context, uuid, last_request_id))
        if operation is None:
            return None
        if server and has_lost_card and releases_on_stop(server.flavor):
            return None  # its search for an equal card needs this agent, so it runs once the agent serves
        last_request_id = context.request_id
        logger.info("Resuming server %s on host %s", uuid, host.name, extra=log_fields(context, uuid))
        runner.run(context, uuid, operation.id)
        info = host.connection.domain_by_uuid(uuid)
    except JetbridgeError as error:
        logger.error(
            "Could not resume server %s on host %s: %s", uuid, host.name, error, extra=log_fields(context, uuid)
        )
        return last_request_id
    return None if info is None or info.state in RUNNING else last_request_id


def _begin(
    host: str, context: RequestContext, uuid: str, last_request_id: str | None, conn: Connection
) -> Operation | None:
    server = servers.get_many(conn, [uuid]).get(uuid)
    # A server with a task is left to its unfinished operation.
    if server is None or server.host != host or server.task_state is not None:
        return None
    if server.has_open_job or server.is_released:  # an interrupted job's guest would idle
        return None
    if last_request_id is None:
        should_resume = server.vm_state is (VmState.PAUSED if server.paused_on_full_disk else VmState.ACTIVE)
    else:  # ERROR: a device was missing
        is_last = [action.request_id for action in actions.of_server(conn, uuid, limit=1)] == [last_request_id]
        should_resume = is_last and server.vm_state in (VmState.STOPPED, VmState.ERROR)
    if not should_resume:
        return None
    return workflows.begin(conn, context, server, "start", storing(resumed=True), transition=states.RESUME)
