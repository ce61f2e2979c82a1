"""The conductor's steps of a build. After a failure on a host, ``find_host`` decides whether and where it goes on."""

from __future__ import annotations

import logging
from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

from jetbridge.accelerator.bindings import ServerBindings, requested_profiles
from jetbridge.conductor.orphans import SOURCE, delete_allocation
from jetbridge.db import actions, compute_nodes, operations, request_specs, servers
from jetbridge.db.connection import Connection
from jetbridge.errors import JetbridgeError, NoValidHost, PlacementUnavailable
from jetbridge.model import states
from jetbridge.model.operation import Operation
from jetbridge.model.server import Server, VmState
from jetbridge.model.verdict import Selection
from jetbridge.model.workflow import FAIL, FOLLOW, SELECT_HOST, Update, is_deleting, storing
from jetbridge.model.workflow.common import FIND_HOST
from jetbridge.placement.client import PlacementClient
from jetbridge.sentences.message import joined, own, worded
from jetbridge.steps import waiting, workflows
from jetbridge.steps.runner import StepRun

logger = logging.getLogger(__name__)

HOST_EVENT = "compute__do_build_and_run_instance"


@dataclass(frozen=True)
class BuildSteps:
    placement: PlacementClient
    bindings: ServerBindings
    before_wait: Callable[[StepRun], None]
    """Does what needs the user's token, which would not outlive a wait in the queue."""

    def select_host(self, run: StepRun) -> None:
        """Select a host for this build and its followers (the other builds of the same request), or reschedule it."""
        if run.details.target_host and _needs_host(run.server):  # an earlier release came here after a rollback
            run.database.write(partial(run.complete, following=FIND_HOST))
            return
        failure = run.details.error
        run.notes |= storing(error=None)  # any error below includes it
        if failure is not None:
            self._end_failed_attempt(run, failure)
        uuids = _without_host(run)
        try:
            selections = self._select(run, uuids, failure) if uuids else {}
        except JetbridgeError as error:
            if not waiting.must_wait(run, error):
                raise
            self._enter_queue(run)
            return

        def write(conn: Connection) -> list[Operation]:
            followers = [self._release_follower(conn, run, *each, selections) for each in _followers(conn, run)]
            if run.server.uuid in selections:
                assigned = _assign(conn, run, run.server, selections[run.server.uuid])
                run.complete(conn, assigned | storing(followers=[]))
            return followers

        for operation in run.database.write(write):
            run.runner.send(run.context, operation)
        if run.server.uuid not in selections:
            raise JetbridgeError(failure or workflows.DELETED)

    def _enter_queue(self, run: StepRun) -> None:
        """Join the queue. Followers then ask for their own hosts, and wait if they must."""
        self.before_wait(run)
        if run.details.error:  # the failed attempt's allocation would block the queue
            delete_allocation(run.database, self.placement, run.context, run.server.uuid)

        def write(conn: Connection) -> list[Operation]:
            found = _followers(conn, run)
            return [workflows.go_to(conn, server, each, each.fields, SELECT_HOST) for server, each in found]

        if run.details.followers:
            for operation in run.database.write(write):
                run.runner.send(run.context, operation)
        waiting.enter_queue(run, storing(failure=None, followers=[]))

    def _release_follower(
        self, conn: Connection, run: StepRun, server: Server, operation: Operation, selections: dict[str, Any]
    ) -> Operation:
        details = operation.fields
        if server.uuid not in selections:
            return workflows.go_to(conn, server, operation, replace(details, error=workflows.DELETED), FAIL)
        details = _assign(conn, run, server, selections[server.uuid]).applied_to(details)
        return workflows.go_to(conn, server, operation, details, workflows.step_of(operation).then)

    def _end_failed_attempt(self, run: StepRun, reason: str) -> None:
        uuid = run.server.uuid
        self._arqs(run).drop(uuid)

        def write(conn: Connection) -> None:
            actions.finish_events(conn, uuid, run.context.request_id, failed=True, details=reason)
            servers.transition(conn, uuid, states.CREATE)

        run.commit(write)

    def _select(self, run: StepRun, uuids: list[str], failure: str | None) -> dict[str, Any]:
        excluded = run.details.failed_hosts
        request = {"server_uuids": uuids, "exclude_hosts": excluded}
        try:
            reply = run.runner.bus.call(run.context, "scheduler", "select_destinations", request, source=SOURCE)
        except JetbridgeError as error:
            run.notes |= storing(error_code=None)
            if waiting.must_wait(run, error) or failure is None or not excluded:  # a lost claim is not worth a mention
                raise
            raise _combined_error(failure, error) from error
        return {uuid: hosts[0] for uuid, hosts in zip(uuids, reply["selections"], strict=True)}

    def bind_arqs(self, run: StepRun) -> None:
        """Create the server's accelerator requests, and bind them to the selected providers."""
        uuid, bindings, selection = run.server.uuid, self._arqs(run), Selection.from_message(run.details.selection)
        with run.database.read() as conn:
            spec = request_specs.get(conn, uuid)
            node = compute_nodes.get(conn, selection.compute_node_id)
        bindings.drop(uuid)  # delete the ARQs of an interrupted run
        if not (profiles := requested_profiles(spec)):
            return
        with run.part("create-arqs"):
            bindings.create(uuid, run.operation.id, spec.project_id, profiles)
        with run.part("bind-arqs"):
            bindings.bind(uuid, node.hypervisor_hostname, selection.providers)

    def abandon(self, run: StepRun) -> None:
        """Fail the server now. Its guest may be running, so nothing is freed until the host returns."""
        advice = own("The host rolls the build back when it returns. Delete the server and create it again.")
        error = joined(" ", [run.details.error or "", advice])

        def write(conn: Connection) -> None:
            server, operation = run.check(conn)
            workflows.end_action(conn, server, operation, states.BUILD_FAILED)

        run.commit(write, error=error)

    def fail(self, run: StepRun) -> None:
        """Delete the server's ARQs and allocation, and fail the builds that waited for this one."""
        server, details = run.server, run.details
        if server.host is None or server.deleted:
            self._arqs(run).drop(server.uuid)
            if details.error_code != PlacementUnavailable.__name__:  # do not wait for another timeout
                delete_allocation(run.database, self.placement, run.context, server.uuid, from_own_build=True)

        def write(conn: Connection) -> list[Operation]:
            cause = storing(error=details.error, error_code=details.error_code)
            return [
                workflows.go_to(conn, follower, operation, cause.applied_to(operation.fields), FAIL)
                for follower, operation in _followers(conn, run)
            ]

        if details.followers:
            for operation in run.database.write(write):
                run.runner.send(run.context, operation)
        fields = {"request_id": run.context.request_id, "server": server.uuid}
        logger.warning("The build of server %s failed: %s", server.uuid, details.error, extra=fields)

    def _arqs(self, run: StepRun) -> ServerBindings:
        return self.bindings.by(SOURCE, run.context, run.server.uuid)


def _followers(conn: Connection, run: StepRun) -> list[tuple[Server, Operation]]:
    """Return the builds that still wait for this one."""
    found = (workflows.load(conn, operations.get(conn, each)) for each in run.details.followers)
    return [(server, each) for server, each in found if (each.state, each.step) == ("queued", FOLLOW)]


def _without_host(run: StepRun) -> list[str]:
    """Return those of the build's server and its followers that are still to be scheduled."""
    group = [run.server]
    if run.details.followers:
        with run.database.read() as conn:
            group += [server for server, _ in _followers(conn, run)]
    return [server.uuid for server in group if _needs_host(server)]


def _needs_host(server: Server) -> bool:
    return server.vm_state is VmState.BUILDING and not is_deleting(server)


def _assign(conn: Connection, run: StepRun, server: Server, selection: dict[str, Any]) -> Update:
    """Record the server's host in its action, and return the changes to the details of its build."""
    request_id = run.context.request_id
    actions.finish_events(conn, server.uuid, request_id)
    actions.start_event(conn, server.uuid, request_id, HOST_EVENT, host=selection["host"])
    cleared = storing(failure=None, error_code=None, error_host=None, may_run=False)
    return cleared | storing(selection=selection, target_host=selection["host"], attempts=run.details.attempts + 1)


def _combined_error(failure: str, error: JetbridgeError) -> JetbridgeError:
    """Combine a host's failure with the scheduler's refusal. The failure comes first, because a fault is truncated."""
    if not isinstance(error, NoValidHost):
        return JetbridgeError(worded("{error} Last failure: {failure}", error=error.message, failure=failure))
    refusal = error.facts.get("reason", error.message)
    return NoValidHost(reason=worded("Last failure: {failure}. Then: {refusal}", failure=failure, refusal=refusal))
