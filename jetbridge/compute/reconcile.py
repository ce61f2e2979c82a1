"""Brings a host's rows and its hypervisor back into agreement, at start and periodically.

Nothing is changed after a failed discovery. A guest that the database does not account for is never touched.
"""

from __future__ import annotations

import logging
from collections.abc import Callable, Collection
from contextlib import suppress
from datetime import timedelta
from functools import partial

from jetbridge.compute import claims, firmware, ownership, store
from jetbridge.compute.devices.base import HostView
from jetbridge.compute.holders import orphaned_domains
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.compute.operations import build, delete
from jetbridge.compute.operations.power import info_of, record_state, state_changes
from jetbridge.compute.operations.registry import RECOVERY, REPAIRS
from jetbridge.db import actions, hosts, operations, servers
from jetbridge.db.compute_nodes import ComputeNode
from jetbridge.db.connection import Connection
from jetbridge.errors import HypervisorError, JetbridgeError
from jetbridge.model.claim import Claim, Role
from jetbridge.model.server import Server, TaskState, VmState

logger = logging.getLogger(__name__)


def reconcile(host: AgentHost, *, dead_owners: Collection[str] = (), starting: bool = False) -> None:
    """Run one pass. ``dead_owners`` are dead processes. With ``starting``, no operation can be running on this host."""
    try:
        node = store.node(host)
        if node.probe_error is not None:
            logger.warning("Host %s is not reconciled: its last discovery failed", host.name)
            return
        if starting and _is_idle(host, node):
            return
        _recover_operations(host, dead_owners)
        view = store.view(host)
        if released := _remove_released_guests(host, view):
            view = store.view(host)
        repairs: list[Callable[[AgentHost, HostView], bool]] = [
            _remove_orphaned_domains,
            partial(_resume_tasks, starting=starting),
            *REPAIRS,
        ]
        for repair in repairs:
            if repair(host, view):
                view = store.view(host)
        _end_lost_actions(host, view, starting)
        _follow_domains(host, view)
        _mark_folders_in_service(host, view)
        firmware.back_up_all(host, view)
    except HypervisorError as error:
        logger.warning("Host %s is not reconciled: %s", host.name, error)
        return
    for driver in reversed(host.drivers):
        try:
            driver.reconcile(view, starting=starting)
        except JetbridgeError as error:
            logger.warning("Host %s is not reconciled: %s", host.name, error)
    for claim in released:
        host.database.write(partial(claims.forget, claim=claim))


def _is_idle(host: AgentHost, node: ComputeNode) -> bool:
    """Return whether the host has nothing to reconcile. One query, so that a large fleet starts quickly."""
    with host.database.read() as conn:
        if not hosts.holds_nothing(conn, node):
            return False
    return not host.connection.domains()


def _recover_operations(host: AgentHost, dead_owners: Collection[str]) -> None:
    with host.database.read() as conn:
        running = operations.running(conn, host=host.name)
    timed_out = host.now() - timedelta(seconds=host.settings.service_down_time)
    for listed in running:
        with host.locks.try_hold(listed.instance_uuid) as free:
            if not free or listed.kind not in RECOVERY:
                continue
            with host.database.read() as conn:
                operation = operations.get(conn, listed.id)
            if operation.state != "running" or operation.host != host.name or operation.step is None:
                continue
            # A running operation of this process holds the server's lock, unless it was returned to the conductor.
            returned = (
                operation.step == operations.RETURNED and (operation.updated_at or operation.created_at) >= timed_out
            )
            abandoned = operation.owner == host.owner and not returned
            if abandoned or operation.owner in dead_owners or operation.heartbeat < timed_out:
                RECOVERY[operation.kind](host, operation)


def _remove_released_guests(host: AgentHost, view: HostView) -> list[Claim]:
    """Remove the guests of released claims. The drivers then free the devices, as orphans."""
    removed = []
    for claim in view.claims:
        if claim.live or claim.server.uuid in view.busy or (claim.role is Role.RETAINED and not claim.server.deleted):
            continue
        with host.locks.try_hold(claim.server.uuid) as free:
            if free:
                logger.warning(
                    "Server %s was deleted or left host %s: removing its guest",
                    claim.server.uuid,
                    host.name,
                    extra=log_fields(None, claim.server.uuid),
                )
                claims.remove_guest(host, None, claim)
                removed.append(claim)
    return removed


def _remove_orphaned_domains(host: AgentHost, view: HostView) -> bool:
    """Remove the domains that deleted servers and failed builds left.

    Keep the disk of an undeleted server that has run.
    """
    removed = False
    for info in orphaned_domains(host, view.domains.values(), view.claimants, view.busy):
        with host.locks.try_hold(info.uuid) as free:
            if not free or store.may_hold(host, info.uuid):
                continue
            logger.warning(
                "Domain %s on host %s belongs to server %s, which is not on this host; removing the orphan",
                info.name,
                host.name,
                info.uuid,
                extra=log_fields(None, info.uuid),
            )
            ownership.destroy_domain(host, None, info.uuid)
            ownership.undefine_domain(host, None, info.uuid)
            server = store.server(host, info.uuid, deleted_too=True)
            if server is not None and (server.deleted or server.launched_at is None):
                ownership.remove_files(host, None, server)
            removed = True
    return removed


def _resume_tasks(host: AgentHost, view: HostView, starting: bool) -> bool:
    """Finish lost deletes and end other lost tasks. Return whether there were any."""
    resumed = False
    cutoff = host.now() - timedelta(seconds=host.settings.service_down_time)
    for listed in view.servers.values():
        last_change = listed.updated_at or listed.created_at
        if listed.task_state is None or listed.uuid in view.busy or not (starting or last_change < cutoff):
            continue
        with host.locks.try_hold(listed.uuid) as free:
            server = store.server(host, listed.uuid) if free else None
            if server is None or server.task_state != listed.task_state or server.compute_node_id != view.node.id:
                continue
            if store.is_busy(host, server.uuid):
                continue
            resumed = True
            if server.task_state is TaskState.DELETING:
                logger.info("Resuming the delete of server %s", server.uuid, extra=log_fields(None, server.uuid))
                delete.resume(host, server)
            elif server.vm_state is VmState.BUILDING:
                build.recover_unrecorded(host, server)
            else:
                _end_actions(host, server)  # before the task ends, because a new request may then start an action
                record_state(host, server, info_of(host, server), task_ended=True)
                logger.warning(
                    "Task %s of server %s was lost", server.task_state, server.uuid, extra=log_fields(None, server.uuid)
                )

    return resumed


def _end_actions(host: AgentHost, server: Server) -> None:
    message = f"Task {server.task_state} was interrupted because its process stopped. Retry it."
    host.database.write(lambda conn: actions.finish_all(conn, server.uuid, error=message, now=host.now()))


def _end_lost_actions(host: AgentHost, view: HostView, starting: bool) -> None:
    """Fail the unfinished actions of servers that have no task."""
    cutoff = host.now() - timedelta(seconds=host.settings.service_down_time)
    with host.database.read() as conn:
        found = actions.abandoned(conn, compute_node_id=view.node.id, before=None if starting else cutoff)
    for uuid in sorted(found.keys() - view.busy):

        def write(conn: Connection, uuid: str = uuid) -> bool:
            server = servers.get_many(conn, [uuid]).get(uuid)
            if server is None or server.task_state is not None or operations.running(conn, instance_uuid=uuid):
                return False
            message = f"The operation was interrupted on host {host.name}. Retry it."
            actions.finish_all(conn, uuid, error=message, now=host.now())
            return True

        with host.locks.try_hold(uuid) as free:
            if free and host.database.write(write):
                logger.warning(
                    "A request for server %s was interrupted; marking its action as failed",
                    uuid,
                    extra=log_fields(None, uuid),
                )


def _mark_folders_in_service(host: AgentHost, view: HostView) -> None:
    """Mark the folders of idle, launched servers as in service.

    If the database is restored to the middle of an operation, recovery rolls that operation back. The mark keeps the
    rollback from deleting the disks.
    """
    folders = host.connection.folders
    for server in view.servers.values():
        idle = server.task_state is None and server.uuid not in view.busy
        if (
            idle
            and server.launched_at
            and server.vm_state is not VmState.RESIZED
            and folders.owner(server.folder) == server.uuid
        ):
            with suppress(HypervisorError):  # a full disk must not stop the pass
                folders.mark_in_service(server.folder)


def _follow_domains(host: AgentHost, view: HostView) -> None:
    """Update each server's state from its domain. A missing domain counts as stopped."""
    for listed in view.servers.values():
        info = view.domains.get(listed.uuid)
        if (
            listed.task_state is not None
            or listed.uuid in view.busy
            or not state_changes(listed, info, task_ended=False)
        ):
            continue
        if listed.vm_state is VmState.ERROR and listed.launched_at is None:
            continue  # a failed build stays in ERROR, even if its guest could not be stopped
        with host.locks.try_hold(listed.uuid) as free:
            server = store.server(host, listed.uuid) if free else None
            if server is None or server.task_state is not None or server.compute_node_id != view.node.id:
                continue
            info = info_of(host, server)  # the view may be older than the server
            if record_state(host, server, info, task_ended=False):
                logger.warning(
                    "Server %s on host %s was %s, its domain is %s",
                    server.uuid,
                    host.name,
                    server.vm_state,
                    info.state if info else "gone",
                    extra=log_fields(None, server.uuid),
                )
