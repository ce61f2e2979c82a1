"""Builds a server on its host, and undoes a build that failed or was interrupted."""

from __future__ import annotations

import logging
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass, replace

from jetbridge.compute import claims, domain, ownership, quarantine, store
from jetbridge.compute.devices.base import DeviceDriver
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.compute.record import recovery_context
from jetbridge.compute.reporting.outdated import Renew, refresh_excludes_selection
from jetbridge.db import actions, faults, operations, servers
from jetbridge.db.connection import Connection
from jetbridge.errors import (
    BuildAborted,
    ClaimLost,
    HostNotFound,
    JetbridgeError,
    NotFound,
    NotSupported,
    PlacementOutdated,
    PortInUse,
    ServerNotFound,
    ServiceUnavailable,
    error_text,
)
from jetbridge.model import states
from jetbridge.model.claim import Claim
from jetbridge.model.context import RequestContext
from jetbridge.model.operation import Operation
from jetbridge.model.server import PowerState, Server, TaskState, VmState
from jetbridge.model.verdict import Selection
from jetbridge.steps.runtime import Step, StepFailed, begun_steps, run_steps, undo_steps

logger = logging.getLogger(__name__)

EVENT = "compute__do_build_and_run_instance"


RAN_SINCE_BACKUP = (
    "The database was restored from before the end of this build. The guest and its disks are left alone."
    " Copy its data before you delete the server."
)
FIRST = "claim"
"""The step that is recorded when the host accepts a build."""
START = "start"


@dataclass(frozen=True)
class BuildContext:
    """The state of a build's steps.

    The first step stores ``claim`` and sets ``drivers`` to those with devices for it.
    """

    host: AgentHost
    context: RequestContext
    claim: Claim
    selection: Selection
    build_id: int
    drivers: tuple[DeviceDriver, ...] = ()

    @property
    def server(self) -> Server:
        return self.claim.server


def _reserve(build: BuildContext) -> BuildContext:
    claim = claims.reserve(build.host, build.context, build.claim, build.selection)
    return replace(build, claim=claim, drivers=build.host.drivers_of(claim))


def _release(build: BuildContext) -> None:
    with suppress(HostNotFound):  # a host can be removed only while it has no claims
        claims.release(build.host, build.context, build.claim)


def _device_step(name: str) -> Step[BuildContext]:
    def drivers(build: BuildContext) -> list[DeviceDriver]:
        return [driver for driver in build.drivers if driver.step == name]

    def prepare(build: BuildContext) -> BuildContext:
        for driver in drivers(build):
            driver.prepare(build.context, build.claim, lambda: _check_still_wanted(build))
        return build

    def teardown(build: BuildContext) -> None:
        for driver in drivers(build):
            driver.teardown(build.context, build.claim)

    return Step(name, prepare, teardown, needed=lambda build: bool(drivers(build)))


def _make_folder(build: BuildContext) -> BuildContext:
    server = ownership.reserve_name(build.host, build.context, build.server)
    return replace(build, claim=replace(build.claim, server=server))


def _make_root_disk(build: BuildContext) -> BuildContext:
    domain.make_root_disk(build.host, build.context, build.server)
    return build


def _make_config_drive(build: BuildContext) -> BuildContext:
    domain.make_config_drive(build.host, build.context, build.server)
    return build


def _remove_files(build: BuildContext) -> None:
    ownership.remove_files(build.host, build.context, build.server)


def _define(build: BuildContext) -> BuildContext:
    domain.define_domain(build.host, build.context, build.claim, build.drivers)
    return build


def _undefine(build: BuildContext) -> None:
    ownership.undefine_domain(build.host, build.context, build.server.uuid)


def _start(build: BuildContext) -> BuildContext:
    domain.start_domain(build.host, build.context, build.claim)
    domain.wait_ready(build.host, build.claim, lambda: _check_still_wanted(build))
    return build


def _stop(build: BuildContext) -> None:
    ownership.destroy_domain(build.host, build.context, build.server.uuid)


def _activate(build: BuildContext) -> BuildContext:
    """Activate the claim, set the server ACTIVE and end the build, in one transaction. A concurrent delete wins."""
    host, uuid, now = build.host, build.server.uuid, build.host.now()

    def write(conn: Connection) -> None:
        active = servers.update(
            conn,
            uuid,
            expected_task_states=(states.BUILD.task,),
            vm_state=VmState.ACTIVE,
            task_state=None,
            power_state=PowerState.RUNNING,
            launched_at=now,
            now=now,
        )
        if not active:
            raise BuildAborted(
                server=uuid, reason=_why_unwanted(*servers.states(conn, uuid)) or "it is in another task"
            )
        if not operations.finish(conn, build.build_id, now=now):
            raise BuildAborted(server=uuid, reason="its build was abandoned after a heartbeat timeout")
        actions.finish_event(conn, uuid, build.context.request_id, EVENT, now=now)
        actions.finish(conn, uuid, build.context.request_id, now=now)

    claims.activate(host, build.context, build.claim, build.drivers, write)
    return build


def build_steps(device_steps: Iterable[str | None]) -> tuple[Step[BuildContext], ...]:
    return (
        Step(FIRST, _reserve, _release),
        *(_device_step(name) for name in device_steps if name),
        Step("folder", _make_folder, _remove_files),
        Step("root-disk", _make_root_disk, needed=lambda build: domain.wants_root_disk(build.server)),
        Step("config-drive", _make_config_drive, needed=lambda build: domain.wants_config_drive(build.server)),
        Step("define", _define, _undefine),
        Step(START, _start, _stop, holds=True),  # a guest that cannot be stopped keeps its resources
        Step("activate", _activate),
    )


@dataclass(frozen=True)
class Sent:
    """The conductor's build message."""

    build_id: int
    server: str
    selection: Selection


def build_server(
    host: AgentHost, context: RequestContext, build_id: int, uuid: str, selection: Selection, renew: Renew
) -> None:
    """Run the build under the server's lock. A failure is undone and returned to the conductor."""
    begun, server = _begin(host, context, build_id, uuid)
    if not begun:
        logger.info("Ignoring a late or duplicate build message for server %s", uuid, extra=log_fields(context, uuid))
        return
    sent = Sent(build_id, uuid, selection)
    if server is None:
        logger.info("Build %d of server %s has already ended", build_id, uuid, extra=log_fields(context, uuid))
        _return_to_conductor(host, context, sent, "aborted", "it was deleted", FIRST)
        return
    unwanted = _why_unwanted(server.vm_state, server.task_state)
    if unwanted is not None:
        _report_failure(host, context, sent, StepFailed(FIRST, BuildAborted(server=uuid, reason=unwanted), ()), renew)
        return
    logger.info("Building server %s on host %s", uuid, host.name, extra=log_fields(context, uuid))
    start = BuildContext(host, context, claims.draft(host, server, selection.compute_node_id), selection, build_id)
    try:
        run_steps(
            build_steps(driver.step for driver in host.drivers),
            start,
            record=lambda step: _record(host, build_id, uuid, step),
            recorded=FIRST,
            observe=host.observe,
        )
    except StepFailed as failed:
        _report_failure(host, context, sent, failed, renew)
        return
    logger.info("Server %s is active on host %s", uuid, host.name, extra=log_fields(context, uuid))


def failure_kind(cause: Exception) -> str:
    """Classify a failure: ``claim_lost`` reschedules, ``host_failed`` excludes this host, and ``aborted`` ends the build."""
    if isinstance(cause, ClaimLost):
        return "claim_lost"
    if isinstance(cause, HostNotFound):
        return "host_failed"  # the host was removed after the build was sent
    if isinstance(cause, BuildAborted | NotSupported | PortInUse | NotFound):
        return "aborted"
    return "host_failed"


def _begin(host: AgentHost, context: RequestContext, build_id: int, uuid: str) -> tuple[bool, Server | None]:
    """Accept the build. Return whether that succeeded, and the server unless it was deleted."""

    def write(conn: Connection) -> tuple[bool, Server | None]:
        # Recording the first step makes this host responsible for ending the build, even after a crash. A conductor may
        # be reclaiming the build after a timeout; the conditional update lets only one side win.
        if not operations.begin(conn, build_id, host.name, host.owner, FIRST, now=host.now()):
            return False, None
        try:
            server = servers.get(conn, uuid)
        except ServerNotFound:
            return True, None
        actions.start_event(conn, uuid, context.request_id, EVENT, host=host.name, now=host.now())
        return True, server

    return host.database.write(write)


def _record(host: AgentHost, build_id: int, uuid: str, step: str) -> None:
    """Record the step. Raises ``BuildAborted`` if the server was deleted or the build was abandoned."""

    def write(conn: Connection) -> None:
        if not operations.advance(conn, build_id, step, now=host.now()):
            _check_wanted(conn, uuid)
            raise BuildAborted(server=uuid, reason="its build was abandoned after a heartbeat timeout")

    host.database.write(write)


def _check_still_wanted(build: BuildContext) -> None:
    with build.host.database.read() as conn:
        _check_wanted(conn, build.server.uuid)


def _check_wanted(conn: Connection, uuid: str) -> None:
    try:
        unwanted = _why_unwanted(*servers.states(conn, uuid))
    except ServerNotFound:
        unwanted = "it was deleted"
    if unwanted is not None:
        raise BuildAborted(server=uuid, reason=unwanted)


def _why_unwanted(vm_state: VmState, task_state: TaskState | None) -> str | None:
    if task_state is TaskState.DELETING:
        return "it is being deleted"
    if vm_state is VmState.ERROR:
        return "the build was abandoned after this host's heartbeat timed out"
    return None


def _report_failure(host: AgentHost, context: RequestContext, sent: Sent, failed: StepFailed, renew: Renew) -> None:
    uuid, cause = sent.server, failed.cause
    kind, reason = failure_kind(cause), error_text(cause)
    runs_on = next((left.error for left in failed.left if left.step == START), None)
    if runs_on is not None:
        # Do not reschedule: the server would run on two hosts. Deleting the server retries the stop.
        kind = "aborted"
        reason = (
            f"{reason} (step {failed.step}). Its guest can't be stopped, and keeps its resources: {error_text(runs_on)}"
        )
    elif isinstance(cause, PlacementOutdated) and refresh_excludes_selection(
        host, context, uuid, sent.selection, renew
    ):
        kind = "claim_lost"  # Placement is corrected now, so the host need not be excluded
    elif isinstance(cause, JetbridgeError) and quarantine.refresh_withholds_device(host, cause, renew):
        kind = "claim_lost"  # another device of this host may work
    logger.warning(
        "Build of server %s on host %s failed in step %s (%s): %s",
        uuid,
        host.name,
        failed.step,
        kind,
        reason,
        extra=log_fields(context, uuid),
        exc_info=None if isinstance(cause, JetbridgeError) else cause,
    )
    _return_to_conductor(host, context, sent, kind, reason, failed.step)


def _return_to_conductor(
    host: AgentHost, context: RequestContext, sent: Sent, kind: str, reason: str, step: str
) -> None:
    """Return the failed build for rescheduling. Local changes are already rolled back."""
    uuid = sent.server

    def write(conn: Connection) -> bool:
        # Return to SCHEDULING unless the server is being deleted. The next host expects that state.
        servers.set_task_state(conn, uuid, (TaskState.SPAWNING,), TaskState.SCHEDULING, now=host.now())
        actions.finish_event(conn, uuid, context.request_id, EVENT, result="Error", details=reason, now=host.now())
        return operations.return_build(conn, sent.build_id, host.name, now=host.now())

    if not host.database.write(write):
        return  # the build was already failed after a heartbeat timeout, and its fault is recorded
    payload = {
        "server_uuid": uuid,
        "build_id": sent.build_id,
        "host": host.name,
        "generation": sent.selection.generation,
        "kind": kind,
        "reason": f"{reason} (step {step})" if kind == "host_failed" else reason,
    }
    try:
        host.bus.cast(context, "conductor", "build_failed", payload, source=host.source)
    except ServiceUnavailable as error:
        end_build(
            host, context, sent.build_id, uuid, f"{reason} (step {step}). No other host was tried: {error.message}"
        )


def end_build(host: AgentHost, context: RequestContext, build_id: int, uuid: str, message: str) -> bool:
    """Fail the build and set the server to ERROR. Return False if the build had ended already."""

    def write(conn: Connection) -> bool:
        if not operations.fail(conn, build_id, message, now=host.now()):
            return False
        _set_error(host, conn, context, uuid, message)
        return True

    ended = host.database.write(write)
    if ended:
        logger.warning("Server %s is in ERROR: %s", uuid, message, extra=log_fields(context, uuid))
    return ended


def _set_error(host: AgentHost, conn: Connection, context: RequestContext, uuid: str, message: str) -> None:
    """Set the server to ERROR, unless it is being deleted or is in ERROR already."""
    faults.end_building(conn, uuid, message, host=host.name, now=host.now())
    actions.finish(conn, uuid, context.request_id, error=message, now=host.now())


def recover(host: AgentHost, build: Operation) -> None:
    """Undo a build whose process died, and put its server into ERROR."""
    server = store.server(host, build.instance_uuid, deleted_too=True)
    if server is None:
        host.database.write(lambda conn: operations.fail(conn, build.id, "the server is unknown", now=host.now()))
        return
    if _ran_since_backup(host, server):
        end_build(host, recovery_context(server), build.id, server.uuid, RAN_SINCE_BACKUP)
        return
    undone = (
        "its changes were rolled back" if _undo(host, server, build.step) else "reconciliation will finish the rollback"
    )
    why = "the process that ran it has stopped"
    if build.owner == host.owner:
        why = "the conductor did not answer" if build.step == operations.RETURNED else "the database was unreachable"
    message = f"The build stopped in step {build.step} on host {host.name}: {why}, {undone}. Delete the server and create it again."
    end_build(host, recovery_context(server), build.id, server.uuid, message)


def recover_unrecorded(host: AgentHost, server: Server) -> None:
    """Undo a build that has no operation record."""
    message = RAN_SINCE_BACKUP
    if not _ran_since_backup(host, server):
        _undo(host, server, START)
        message = f"The build on host {host.name} was lost. Delete the server and create it again."
    host.database.write(lambda conn: _set_error(host, conn, recovery_context(server), server.uuid, message))
    logger.warning("Server %s is in ERROR: %s", server.uuid, message, extra=log_fields(None, server.uuid))


def _ran_since_backup(host: AgentHost, server: Server) -> bool:
    folders = host.connection.folders
    return any(owner == server.uuid and folders.was_in_service(name) for name, owner in folders.owners().items())


def _undo(host: AgentHost, server: Server, last_step: str | None) -> bool:
    """Undo the build's steps up to ``last_step``. Return whether every undo succeeded."""
    node_id = store.node(host).id
    claim = next(iter(store.local_claims(host, server.uuid)), None) or claims.draft(host, server, node_id)
    build = BuildContext(host, recovery_context(server), claim, Selection(host.name, node_id, 0), 0, host.drivers)
    return not undo_steps(begun_steps(build_steps(driver.step for driver in host.drivers), last_step), build)
