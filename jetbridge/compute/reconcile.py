"""Brings a host's rows and its hypervisor back into agreement, at start and periodically.

A server with an operation in progress is left to that operation. Nothing is changed after a failed discovery. A guest that the database does not account for is never touched.
"""

from __future__ import annotations

import logging
from contextlib import suppress
from functools import partial

from jetbridge.compute import (
    claims,
    console_logs,
    firmware,
    jobs,
    kept_disks,
    logins,
    lost_cards,
    mobility,
    ownership,
    released_guests,
    rescues,
    restored_guests,
    store,
    tuning_warnings,
)
from jetbridge.compute.devices.base import HostView
from jetbridge.compute.holders import orphaned_domains
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.compute.operations import interface, volumes
from jetbridge.compute.operations.power import StopWaits, differs, info_of, record_state, spare_cards
from jetbridge.db import hosts
from jetbridge.db.compute_nodes import ComputeNode
from jetbridge.errors import HypervisorError, JetbridgeError
from jetbridge.model.claim import Claim, Role
from jetbridge.model.server import VmState

logger = logging.getLogger(__name__)


def reconcile(host: AgentHost, *, starting: bool = False) -> HostView | None:
    """Run one pass, and return what it saw, or None if it did not run to its end.

    With ``starting``, no operation can be running, but a joined host's earlier call may hold a lock.
    """
    view = None
    try:
        node = store.node(host)
        if node.probe_error is not None:
            logger.warning("Host %s is not reconciled: its last discovery failed", host.name)
            return None
        if starting and _is_idle(host, node):
            return None
        kept_disks.tidy(host)
        view = store.view(host)
        if discarded := _remove_discarded_guests(host, view):
            view = store.view(host)
        for repair in (
            _remove_orphaned_domains,
            interface.remove_marked_nics,
            volumes.remove_detached,
            restored_guests.record_volumes,
            rescues.reconcile,
        ):
            if repair(host, view):
                view = store.view(host)
        if starting:
            _remove_partial_copies(host, view)
        _sync_power_states(host, view)
        logins.check(host, view.servers.values())
        console_logs.check(host, view.servers.values())
        if not starting:  # the agent does not serve yet, so a release could not be sent to it
            jobs.check(host, view.servers.values())
            lost_cards.review(host, view)
        released_guests.vacate_stopped(host, view)
        mobility.measure_released(host, view)
        _mark_folders_in_service(host, view)
        firmware.back_up_all(host, view)
        tuning_warnings.renew(host, view)
    except HypervisorError as error:
        logger.warning("Host %s is not reconciled: %s", host.name, error)
        if view is not None:  # a guest that could not be removed may run with devices that a restore has freed
            _reconcile_devices(host, view, starting=starting)
        return None
    _reconcile_devices(host, view, starting=starting)
    for claim in discarded:
        host.database.write(partial(claims.forget, claim=claim))
    return view


def _reconcile_devices(host: AgentHost, view: HostView, *, starting: bool) -> None:
    for driver in reversed(host.drivers):
        try:
            driver.reconcile(view, starting=starting)
        except JetbridgeError as error:
            logger.warning("Host %s is not reconciled: %s", host.name, error)


def _is_idle(host: AgentHost, node: ComputeNode) -> bool:
    """Return whether the host has nothing to reconcile. One query, so that a large fleet starts quickly."""
    with host.database.read() as conn:
        if not hosts.holds_nothing(conn, node):
            return False
    return not host.connection.domains()


def _remove_discarded_guests(host: AgentHost, view: HostView) -> list[Claim]:
    """Remove the guests of discarded claims. The drivers then free the devices, as orphans."""
    removed = []
    for claim in view.claims:
        if claim.live or claim.server.uuid in view.busy or claim.role is Role.RETAINED:
            continue
        with host.locks.try_hold(claim.server.uuid) as free:
            if free:
                logger.warning(
                    "Server %s was deleted or left host %s: removing its guest",
                    claim.server.uuid,
                    host.name,
                    extra=log_fields(None, claim.server.uuid),
                )
                if not any(other.live for other in store.local_claims(host, claim.server.uuid)):
                    spare_cards(host, None, claim.server.uuid, StopWaits())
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
            if not free or store.is_busy_or_has_claim(host, info.uuid):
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


def _remove_partial_copies(host: AgentHost, view: HostView) -> None:
    """End the copies that the previous agent left. Their operation may have failed meanwhile, and will not return."""
    for server in view.servers.values():
        with host.locks.try_hold(server.uuid) as free:
            if free and host.connection.folders.owner(server.folder) == server.uuid:
                host.connection.disks.clear_staging(server.folder)
                for volume in (each for each in server.local_volumes if each.volume_id):
                    host.connection.volumes.clear_staging(str(volume.volume_id))


def _mark_folders_in_service(host: AgentHost, view: HostView) -> None:
    """Mark the folders of idle, launched servers as in service.

    If the database is restored to the middle of an operation, that operation runs again. The mark keeps its steps and
    its rollback from replacing or deleting the disks.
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


def _sync_power_states(host: AgentHost, view: HostView) -> None:
    """Update each server's state from its domain. A missing domain counts as stopped."""
    for listed in view.servers.values():
        info = view.domains.get(listed.uuid)
        if listed.task_state is not None or listed.uuid in view.busy or not differs(listed, info):
            continue
        if listed.vm_state is VmState.ERROR and listed.launched_at is None:
            continue  # a failed build stays in ERROR, even if its guest could not be stopped
        with host.locks.try_hold(listed.uuid) as free:
            server = store.server(host, listed.uuid) if free else None
            if server is None or server.task_state is not None or server.compute_node_id != view.node.id:
                continue
            info = info_of(host, server)  # the view may be older than the server
            if record_state(host, server, info):
                logger.warning(
                    "Server %s on host %s was %s, its domain is %s",
                    server.uuid,
                    host.name,
                    server.vm_state,
                    info.state if info else "gone",
                    extra=log_fields(None, server.uuid),
                )
