"""Stops, starts, pauses and reboots a server. It keeps its devices throughout."""

from __future__ import annotations

import logging
import threading
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace

from jetbridge.compute import claims, domain, firmware, manual_edits, ownership, store
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.compute.operations.regenerate import regenerate_and_start
from jetbridge.compute.record import action_event, operation_failed
from jetbridge.db import request_specs, servers
from jetbridge.db.connection import Connection
from jetbridge.errors import DeviceIdentityMismatch, HypervisorError
from jetbridge.extra_specs.resolve import stored_settings
from jetbridge.model import states
from jetbridge.model.claim import Claim
from jetbridge.model.context import RequestContext
from jetbridge.model.server import Server
from jetbridge.virt.connection import DomainInfo

logger = logging.getLogger(__name__)

START_TRIES = 2
"""Start attempts for a guest that has run before. Its previous QEMU process may still hold its devices."""


class StopWaits:
    """Lets operations wait for the hypervisor's event that a domain has stopped."""

    def __init__(self) -> None:
        self._guard = threading.Lock()
        self._waits: dict[str, threading.Event] = {}

    def expect(self, name: str) -> threading.Event:
        with self._guard:
            return self._waits.setdefault(name, threading.Event())

    def forget(self, name: str) -> None:
        with self._guard:
            self._waits.pop(name, None)

    def stopped(self, name: str) -> None:
        with self._guard:
            wait = self._waits.get(name)
        if wait is not None:
            wait.set()


def stop_server(host: AgentHost, context: RequestContext, server: Server, waits: StopWaits) -> None:
    """Shut the guest down, and power it off after a timeout."""

    def stop() -> None:
        manual_edits.report_losses(host, context, store.current_claim(host, server.uuid), manual_edits.Scope.RUN)
        shut_down(host, context, server, waits)
        firmware.back_up(host, server.uuid)

    _run(host, context, server, "compute_stop_instance", stop)


def start_server(host: AgentHost, context: RequestContext, server: Server) -> None:
    """Verify the server's devices and start its guest."""

    def start() -> None:
        if _state_of(host, server) != "running":
            claim = store.current_claim(host, server.uuid)
            _check_definition(host, context, claim)
            domain.start_domain(host, context, claim, tries=START_TRIES)

    _run(host, context, server, "compute_start_instance", start)


def set_paused(host: AgentHost, context: RequestContext, server: Server, *, paused: bool) -> None:
    """Pause or resume the guest's CPUs. It keeps its memory and devices."""

    def change() -> None:
        name = ownership.own_domain(host, server)
        with host.hypervisor_span(context, "pause_domain" if paused else "resume_domain", server.uuid, domain=name):
            (host.connection.pause_domain if paused else host.connection.resume_domain)(name)

    _run(host, context, server, "compute_pause_instance" if paused else "compute_unpause_instance", change)


def reboot_server(host: AgentHost, context: RequestContext, server: Server, waits: StopWaits, *, hard: bool) -> None:
    """Ask the guest to reboot. With ``hard``, or if it is not running, power it off and start it."""

    def reboot() -> None:
        claim = store.current_claim(host, server.uuid)
        _check_definition(host, context, claim)
        if not hard and _state_of(host, server) == "running":
            with host.hypervisor_span(context, "reboot_domain", server.uuid, domain=server.domain_name):
                host.connection.reboot_domain(ownership.own_domain(host, server))
            return
        claim = store.current_claim(host, server.uuid)  # redefining the domain may have renamed it
        manual_edits.report_losses(host, context, claim)
        ownership.destroy_domain(host, context, server.uuid)
        regenerate_and_start(host, context, claim, tries=START_TRIES)

    _run(host, context, server, "compute_reboot_instance", reboot)


def define_from_claim(
    host: AgentHost, context: RequestContext, claim: Claim, check_cancelled: Callable[[], None] = lambda: None
) -> None:
    """Prepare the claim's devices and define its stopped or missing domain with them."""
    server = ownership.with_usable_name(host, claim.server)
    claim, drivers = replace(claim, server=server), host.drivers_of(claim)
    ownership.require_folder(host, server)
    for driver in drivers:
        driver.prepare(context, claim, check_cancelled)
    if host.connection.disks.paths(server.folder).config_drive is None:
        domain.make_config_drive(host, context, server)
    previous = host.connection.domain_xml(server.domain_name, defined=True) if info_of(host, server) else ""
    domain.define_domain(host, context, claim, drivers, previous=previous)

    def mark(conn: Connection) -> None:
        servers.update(conn, server.uuid, stale_definition=False)

    claims.activate(host, context, claim, drivers, mark)


def _check_definition(host: AgentHost, context: RequestContext, claim: Claim) -> None:
    if info_of(host, claim.server) is None:
        _define_again(host, context, claim)
    elif claim.server.stale_definition:
        ownership.destroy_domain(host, context, claim.server.uuid)
        define_from_claim(host, context, claim)
    else:
        domain.verify_devices(context, claim, host.drivers_of(claim))


def _define_again(host: AgentHost, context: RequestContext, claim: Claim) -> None:
    server = claim.server
    define_from_claim(host, context, claim)
    logger.warning(
        "The domain of server %s was gone from host %s: it is defined again",
        server.uuid,
        host.name,
        extra=log_fields(context, server.uuid),
    )


def state_changes(server: Server, info: DomainInfo | None, *, task_ended: bool) -> servers.Changes:
    """Return the columns to write so that the server agrees with its domain. Empty if it already does."""
    full_disk = info is not None and info.io_error
    vm_state, power_state = states.observed(
        server, info.state if info else None, task_ended=task_ended, full_disk=full_disk
    )
    changes: servers.Changes = {"vm_state": vm_state, "power_state": power_state, "paused_on_full_disk": full_disk}
    if task_ended and server.task_state:
        changes["task_state"] = None
    return changes if any(getattr(server, name) != value for name, value in changes.items()) else {}


def record_state(host: AgentHost, server: Server, info: DomainInfo | None, *, task_ended: bool) -> bool:
    """Store the states that follow from the domain, and return whether they changed.

    A server with a task is changed only if ``task_ended`` is set. One that is being deleted is never changed.
    """
    changes = state_changes(server, info, task_ended=task_ended)
    tasks = states.NOT_DELETING if task_ended else (None,)
    return bool(changes) and host.database.write(
        lambda conn: servers.update(conn, server.uuid, expected_task_states=tasks, now=host.now(), **changes)
    )


def info_of(host: AgentHost, server: Server) -> DomainInfo | None:
    """Return the server's domain, or None."""
    return host.connection.domain_by_uuid(server.uuid)


def _run(host: AgentHost, context: RequestContext, server: Server, event: str, operation: Callable[[], None]) -> None:
    logger.info("%s of server %s on host %s", event, server.uuid, host.name, extra=log_fields(context, server.uuid))
    try:
        with action_event(host, context, server.uuid, event):
            operation()
    except Exception as error:  # noqa: BLE001 - any failure must end the task and record a fault
        with suppress(HypervisorError):  # reconciliation records the state when libvirt is back
            _settle(host, server)
        # The server must not run with a different device at its address. ERROR shows the owner the fault, and allows
        # only a delete or a hard reboot.
        operation_failed(host, context, server.uuid, error, to_error=isinstance(error, DeviceIdentityMismatch))
        return
    _settle(host, server)
    logger.info(
        "%s of server %s on host %s is done", event, server.uuid, host.name, extra=log_fields(context, server.uuid)
    )


def _settle(host: AgentHost, server: Server) -> None:
    with host.database.read() as conn:
        now = servers.get_many(conn, [server.uuid]).get(server.uuid)
    if now is not None:
        record_state(host, now, info_of(host, server), task_ended=True)


def shut_down(host: AgentHost, context: RequestContext, server: Server, waits: StopWaits) -> None:
    shut_down_domain(host, context, server.uuid, waits, _shutdown_seconds(host, server))


def shut_down_domain(host: AgentHost, context: RequestContext, uuid: str, waits: StopWaits, seconds: float) -> None:
    """Ask the domain with this UUID to power off, and force it off after ``seconds``."""

    def running() -> DomainInfo | None:
        info = host.connection.domain_by_uuid(uuid)
        return info if info is not None and info.state == "running" else None

    if (info := running()) is not None:
        stopped = waits.expect(info.name)
        try:
            with host.hypervisor_span(context, "shutdown_domain", uuid, domain=info.name):
                host.connection.shutdown_domain(info.name)
            if running() and not stopped.wait(seconds):
                logger.info(
                    "Server %s did not power off within %g s; forcing it off",
                    uuid,
                    seconds,
                    extra=log_fields(context, uuid),
                )
        finally:
            waits.forget(info.name)
    ownership.destroy_domain(host, context, uuid)


def _shutdown_seconds(host: AgentHost, server: Server) -> float:
    with host.database.read() as conn:
        properties = request_specs.get(conn, server.uuid).image_properties
    entry = stored_settings(server.flavor, properties).entries.get("os_shutdown_timeout")
    return float(entry.text) if entry else host.shutdown_seconds


def _state_of(host: AgentHost, server: Server) -> str | None:
    info = info_of(host, server)
    return None if info is None else info.state
