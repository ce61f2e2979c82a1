"""Schedules builds, and reschedules those that a host returns."""

from __future__ import annotations

import logging
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import timedelta

from jetbridge.accelerator.bindings import requested_profiles
from jetbridge.conductor.accelerators import STEP_NAMES, accelerate
from jetbridge.conductor.operations.base import TOPIC, ConductorOperations
from jetbridge.conductor.outcome import context_of, server_failed, start_builds
from jetbridge.db import actions, operations, request_specs, servers, verdicts
from jetbridge.db.connection import Connection
from jetbridge.errors import (
    JetbridgeError,
    MaxRetriesExceeded,
    NoValidHost,
    PlacementUnavailable,
    ServiceUnavailable,
    UnknownDestination,
)
from jetbridge.model.context import RequestContext
from jetbridge.model.operation import Operation
from jetbridge.model.server import Server, TaskState, VmState
from jetbridge.model.verdict import Selection
from jetbridge.rpc import payloads
from jetbridge.steps.runtime import StepFailed

logger = logging.getLogger(__name__)

MAX_LOST_CLAIMS = 10
"""After this many scheduling passes, a lost claim counts as a failure of the host."""

EVENT = "conductor_schedule_and_build_instances"


class Builds(ConductorOperations):
    def build_servers(self, context: RequestContext, payload: payloads.Servers) -> None:
        """Schedule the servers of one request and send each build to its host."""
        started = start_builds(self.database, context, payload["server_uuids"], self.owner, self.now(), EVENT)
        if not started:
            return
        chosen = self._select(context, list(started), (), {uuid: one.build for uuid, one in started.items()})
        if chosen is None:
            return
        for (uuid, one), selections in zip(started.items(), chosen, strict=True):
            self.log(context, uuid, "Server %s goes to host %s", uuid, selections[0].host)
            self._send(context, one.build, selections, accelerated=one.accelerated, first=True)

    def send_again(self) -> int:
        """Reschedule the builds that their host has not begun within ``service_down_time``. Return their number."""
        silent = self.now() - timedelta(seconds=self.settings.service_down_time)
        with self.database.read() as conn:
            quiet = [
                build for build in operations.stalled(conn, self.owner, silent) if build.step is None and build.host
            ]
        self._end_unsent()
        sent = 0
        for known in quiet:
            build = self.database.write(
                lambda conn, known=known: operations.withdraw_unstarted(  # type: ignore[misc]
                    conn, known.id, self.owner, quiet_since=silent, now=self.now()
                )
            )
            if build is not None:
                with self.database.read() as conn:
                    server = servers.get_many(conn, [build.instance_uuid]).get(build.instance_uuid)
                context = context_of(server)
                reason = f"host {build.host} did not begin it"
                self.log(context, build.instance_uuid, "Scheduling server %s again: %s", build.instance_uuid, reason)
                self._reschedule(context, build, build.attempts, build.tried_hosts, reason)
                sent += 1
        return sent

    def _end_unsent(self) -> None:
        """Fail the builds whose handler died before it sent them to a host."""
        limit = self.now() - timedelta(seconds=2 * self.settings.service_down_time)
        with self.database.read() as conn:
            unsent = [
                build
                for build in operations.stalled(conn, self.owner, limit)
                if build.step in (None, *STEP_NAMES) and not build.host
            ]
            found = servers.get_many(conn, [build.instance_uuid for build in unsent])
        for build in unsent:
            if build.kind == "build":
                error = JetbridgeError(
                    "The build stopped in step scheduling: the conductor failed; see its log. Delete the server"
                    " and create it again."
                )
                self._fail(context_of(found.get(build.instance_uuid)), build.instance_uuid, build, error)

    def build_failed(self, context: RequestContext, payload: payloads.BuildFailed) -> None:
        """Reschedule or fail a build that its host returned. A duplicate message does nothing."""
        host, now = payload["host"], self.now()
        build = self.database.write(
            lambda conn: operations.accept_returned_build(conn, payload["build_id"], host, self.owner, now=now)
        )
        if build is not None:
            self._given_back(context, build, host, payload["kind"], payload["reason"])

    def _given_back(self, context: RequestContext, build: Operation, host: str, kind: str, reason: str) -> None:
        uuid = build.instance_uuid
        self.drop_accelerators(context, uuid)
        with self.database.read() as conn:
            server = servers.get_many(conn, [uuid]).get(uuid)
            passes = verdicts.passes(conn, uuid)
        over = _why_over(server)
        if over is not None:
            if server is None:  # the delete may have finished before the scheduler wrote the allocation
                self.ledger.give_back(context, uuid, by_its_build=True)
            self.database.write(lambda conn: operations.fail(conn, build.id, over, now=self.now()))
            self.log(context, uuid, "Build of server %s ends: %s", uuid, over)
            return
        if kind == "claim_lost" and passes < MAX_LOST_CLAIMS:
            # Another server won the claim. No host failed, so this is not an attempt. Each lost race means that another
            # server made progress.
            self.log(context, uuid, "Server %s lost the claim on host %s, scheduling again: %s", uuid, host, reason)
            self._reschedule(context, build, build.attempts, build.tried_hosts)
            return
        if kind not in ("host_failed", "claim_lost"):
            self._fail(context, uuid, build, JetbridgeError(reason))
            return
        attempts, tried = build.attempts + 1, (*build.tried_hosts, host)
        if attempts >= self.settings.max_attempts:
            self._fail(context, uuid, build, MaxRetriesExceeded(attempts=attempts, server=uuid, reason=reason))
            return
        self.log(
            context,
            uuid,
            "Server %s failed on host %s (attempt %d of %d)",
            uuid,
            host,
            attempts,
            self.settings.max_attempts,
        )
        # Schedule again instead of using a stored alternate, which has no allocation in Placement and may be outdated.
        self._reschedule(context, build, attempts, tried, reason)

    def _select(
        self,
        context: RequestContext,
        uuids: Sequence[str],
        exclude_hosts: Collection[str],
        of_builds: Mapping[str, Operation],
        failure: str | None = None,
    ) -> list[list[Selection]] | None:
        """Call the scheduler. If it finds no host, set the servers to ERROR and return None."""
        try:
            answer = self.bus.call(
                context,
                "scheduler",
                "select_destinations",
                {"server_uuids": list(uuids), "exclude_hosts": list(exclude_hosts)},
                source=TOPIC,
            )
        except JetbridgeError as error:
            cause = error if failure is None else _after(failure, error)
            for uuid in uuids:
                self._fail(context, uuid, of_builds[uuid], cause)
            return None
        return [[Selection.from_message(selection) for selection in hosts] for hosts in answer["selections"]]

    def _reschedule(
        self,
        context: RequestContext,
        build: Operation,
        attempts: int,
        tried: Sequence[str],
        failure: str | None = None,
    ) -> None:
        uuid = build.instance_uuid
        chosen = self._select(context, [uuid], tried, {uuid: build}, failure)
        if chosen is not None:
            self._send(context, build, chosen[0], attempts, tried)

    def _send(
        self,
        context: RequestContext,
        build: Operation,
        selections: Sequence[Selection],
        attempts: int | None = None,
        tried: Sequence[str] | None = None,
        accelerated: bool = True,
        first: bool = False,
    ) -> None:
        """Send the build to the first selection.

        With ``accelerated``, bind its ARQs first. With ``first``, also finish the conductor's action event.
        """
        attempts = build.attempts if attempts is None else attempts
        tried = build.tried_hosts if tried is None else tried
        uuid, chosen = build.instance_uuid, selections[0]
        if accelerated and not self._accelerate(context, build, chosen):
            return

        def move(conn: Connection) -> bool:
            if first:
                actions.finish_event(conn, uuid, context.request_id, EVENT, now=self.now())
            return operations.move(
                conn,
                build.id,
                host=chosen.host,
                alternates=selections[1:],
                attempts=attempts,
                tried_hosts=tried,
                owner=self.owner,
                now=self.now(),
            )

        if not self.database.write(move):
            return  # the build was already failed after a heartbeat timeout, and its fault is recorded
        payload = {"server_uuid": uuid, "build_id": build.id, "selection": chosen.to_message()}
        try:
            self.bus.cast(context, "compute", "build_server", payload, source=TOPIC, server=chosen.host)
        except UnknownDestination as error:
            sent = replace(build, attempts=attempts, tried_hosts=tuple(tried), alternates=tuple(selections[1:]))
            self._given_back(context, sent, chosen.host, "host_failed", error.message)
        except ServiceUnavailable as error:
            self._fail(context, uuid, build, error)

    def _accelerate(self, context: RequestContext, build: Operation, selection: Selection) -> bool:
        """Bind the server's ARQs. On failure, set this server to ERROR and return False."""
        uuid = build.instance_uuid
        with self.database.read() as conn:
            spec = request_specs.get_many(conn, [uuid]).get(uuid)
        if spec is None or not requested_profiles(spec):
            return True
        try:
            accelerate(self.database, self.bindings.by(TOPIC, context, uuid), build, spec, selection, self.observe)
        except StepFailed as failed:
            cause = failed.cause
            if not isinstance(cause, JetbridgeError):
                logger.error("Binding accelerators of server %s failed", uuid, exc_info=cause, extra={"server": uuid})
                cause = JetbridgeError(f"Binding its accelerators failed: {type(cause).__name__}: {cause}")
            self._fail(context, uuid, build, cause)
            return False
        return True

    def _fail(self, context: RequestContext, uuid: str, build: Operation, error: JetbridgeError) -> None:
        if not isinstance(error, PlacementUnavailable):
            self.ledger.give_back(context, uuid, by_its_build=True)
        self.database.write(lambda conn: server_failed(conn, context, uuid, build.id, error.message, EVENT, self.now()))
        self.log(context, uuid, "Server %s is in ERROR: %s", uuid, error.message, level=logging.WARNING)


def _why_over(server: Server | None) -> str | None:
    """Return why the build is no longer wanted, or None."""
    if server is None or server.task_state is TaskState.DELETING:
        return "the server is being deleted"
    if server.vm_state is VmState.ERROR:
        return "the build was abandoned after its host's heartbeat timed out"
    return None


def _after(failure: str, error: JetbridgeError) -> JetbridgeError:
    """Combine a host's failure with the scheduler's refusal. The failure comes first, because a fault is truncated."""
    if not isinstance(error, NoValidHost):
        return JetbridgeError(f"{error.message} Last failure: {failure}")
    others = error.message.removeprefix(NoValidHost.template.format(reason=""))
    return NoValidHost(reason=f"Last failure: {failure}. Then: {others}")
