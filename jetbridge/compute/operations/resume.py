"""Implements ``resume_guests_state_on_host_boot``."""

from __future__ import annotations

import logging
from functools import partial

from jetbridge.compute.host import AgentHost, about
from jetbridge.compute.operations import power
from jetbridge.db import actions, servers
from jetbridge.db.connection import Connection
from jetbridge.errors import HypervisorError
from jetbridge.model.context import ADMIN_ID, RequestContext
from jetbridge.model.server import TaskState, VmState

logger = logging.getLogger(__name__)


def resume_guests(host: AgentHost) -> None:
    """Start the active servers whose guests are off. Call before reconciliation, which would record them as stopped."""
    if not host.settings.resume_guests_state_on_host_boot:
        return
    with host.database.read() as conn:
        placed = servers.of_host(conn, host.name)
    try:
        stopped = {info.uuid for info in host.connection.domains() if info.state == "shutoff"}
        for server in placed:
            context = RequestContext(ADMIN_ID, ADMIN_ID, frozenset({"admin"}), f"req-{host.new_id()}")
            if server.uuid in stopped and host.database.write(partial(_begin, context, server.uuid)):
                logger.info("Resuming server %s on host %s", server.uuid, host.name, extra=about(context, server.uuid))
                power.start_server(host, context, server)
    except HypervisorError as error:
        logger.error("Could not resume the guests of host %s. Use `openstack server start`: %s", host.name, error)


def _begin(context: RequestContext, uuid: str, conn: Connection) -> bool:
    begun = servers.update(
        conn,
        uuid,
        expected_vm_states=(VmState.ACTIVE,),
        expected_task_states=(None, TaskState.POWERING_ON, TaskState.REBOOTING, TaskState.REBOOTING_HARD),
        task_state=TaskState.POWERING_ON,
    )
    if begun:
        actions.start(conn, uuid, "start", context.request_id, user_id=context.user, project_id=context.project)
    return begun
