"""Keeps a lost card from holding its host.

A server whose flavor releases its GPUs has no claim to one card. If it is off, it gives everything back, and a start
then searches for an equal card. A guest that runs is never stopped for this, because it may have unsaved work and other
cards. Its owner is told, and so is the owner of a server that keeps its devices.
"""

from __future__ import annotations

import logging
from collections.abc import Callable
from contextlib import suppress
from functools import partial

from jetbridge.compute.devices.base import HostView
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.compute.operations import power
from jetbridge.compute.reporting.outdated import RefreshHost
from jetbridge.db import lost_devices, notices, servers
from jetbridge.db.connection import Connection
from jetbridge.errors import DeviceIdentityMismatch, JetbridgeError
from jetbridge.model.eviction import Eviction
from jetbridge.model.footprint import releases_on_stop
from jetbridge.model.needs import Overlap
from jetbridge.model.operation import Operation
from jetbridge.model.server import Server, TaskState
from jetbridge.model.server_changes import is_on
from jetbridge.model.workflow import storing
from jetbridge.steps import evictions, lost_cards, workflows
from jetbridge.steps.runner import StepRun

logger = logging.getLogger(__name__)


def holds_one(host: AgentHost, server: Server) -> bool:
    with host.database.read() as conn:
        return bool(lost_devices.of_servers(conn, [server]))


def start(
    host: AgentHost,
    run: StepRun,
    step: Callable[[AgentHost, StepRun], None],
    refresh_host: RefreshHost,
    waits: power.StopWaits,
) -> None:
    """Run a step that starts a guest with the devices that it has. If one of them is lost, ask for an equal card."""
    may_exchange = releases_on_stop(run.server.flavor) and run.workflow.needs.overlap is Overlap.POWER
    if not (may_exchange and holds_one(host, run.server)):
        try:
            step(host, run)
            return
        except JetbridgeError as error:
            if not _has_lost_one(host, run, error, refresh_host):
                raise
            if not may_exchange:
                run.notes |= storing(lost_card=True)
                raise
    uuid = run.server.uuid
    logger.warning("Server %s gives up a lost card of host %s", uuid, host.name, extra=log_fields(run.context, uuid))
    if run.server.task_state is not TaskState.REBOOTING_HARD:
        power.shut_down(host, run.context, run.server, waits)
    run.result, run.notes = None, storing(lost_card=True)  # those of a failed step no longer apply
    run.database.write(lambda conn: lost_cards.start_again(conn, run, host.settings, host.now()))


def _has_lost_one(host: AgentHost, run: StepRun, error: JetbridgeError, refresh_host: RefreshHost) -> bool:
    if run.current is None or not host.functions_of(run.current):
        return False
    if run.details.resumed:  # the inventory is fresh. A missing VF may yet appear, and the resume is then repeated.
        return holds_one(host, run.server)
    if isinstance(error, DeviceIdentityMismatch):
        return True
    with suppress(JetbridgeError):
        refresh_host()
    return holds_one(host, run.server)


def review(host: AgentHost, view: HostView) -> None:
    """Release the idle servers that hold a lost card and need not keep their devices. Tell the owners of the others."""
    with host.database.read() as conn:
        lost = lost_devices.of_servers(conn, view.servers.values())
    for uuid in lost.keys() - view.busy:
        if release := host.database.write(partial(_review_server, host, uuid)):
            workflows.announce(host.bus, release.fields.caller, release, host.source)


def _review_server(host: AgentHost, uuid: str, conn: Connection) -> Operation | None:
    server = servers.get(conn, uuid, deleted_too=True)
    lost = lost_devices.of_servers(conn, [server]).get(uuid)
    if lost is None or server.task_state is not None:
        return None
    if releases_on_stop(server.flavor) and not (is_on(server) or server.is_released or server.has_open_job):
        return evictions.evict(conn, server, Eviction.LOST_CARD, host.settings)
    notices.add(conn, lost_cards.owner_notice(server, lost, host.now()))
    return None
