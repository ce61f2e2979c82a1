"""Runs the workflow steps that are queued for one host or for the conductor."""

from __future__ import annotations

import logging
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import Any

from jetbridge.db import claims, operations
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.errors import JetbridgeError, error_text
from jetbridge.model.claim import Claim, Role
from jetbridge.model.context import RequestContext
from jetbridge.model.operation import IN_PROGRESS, Operation
from jetbridge.model.server import Server
from jetbridge.model.workflow import CLEANUP, WORKFLOWS, Details
from jetbridge.rpc.bus import Bus
from jetbridge.steps import workflows
from jetbridge.steps.locks import ServerLocks
from jetbridge.steps.runtime import Moment, Observer

logger = logging.getLogger(__name__)


class Interrupted(Exception):
    """The step must stop without a result: the process is stopping, the server is being deleted, or the step was skipped."""


@dataclass
class Job:
    """One run of a step. ``server`` and ``claims`` are as they were when it began."""

    database: Database
    context: RequestContext
    operation: Operation
    details: Details
    server: Server
    claims: Mapping[str | None, Claim]

    @property
    def source(self) -> Claim:
        return self.claims[self.details.source]

    @property
    def target(self) -> Claim:
        return self.claims[self.details.target]

    @property
    def current(self) -> Claim | None:
        return next((claim for claim in self.claims.values() if claim.role is Role.CURRENT), None)

    def save(self, conn: Connection, **changes: Any) -> None:
        """Store the details with these changes. Raises ``Interrupted`` if the step may no longer change anything."""
        server, stored = workflows.load(conn, self.operation)
        if not self.owns(stored) or (workflows.is_deleting(server) and stored.step not in CLEANUP):
            raise Interrupted
        operations.save(conn, replace(stored, details={**stored.details, **changes}))

    def commit(self, work: Callable[[Connection], object] = lambda conn: None, **changes: Any) -> None:
        """Run ``save`` and ``work`` in one transaction."""

        def write(conn: Connection) -> None:
            self.save(conn, **changes)
            work(conn)

        self.database.write(write)
        self.details = replace(self.details, **changes)

    def owns(self, stored: Operation) -> bool:
        mine = self.operation
        return (stored.state, stored.step, stored.host, stored.owner) == ("running", mine.step, mine.host, mine.owner)


@dataclass(frozen=True)
class Runner:
    """``host`` is None for the conductor. ``owner`` names the process."""

    database: Database
    bus: Bus
    host: str | None
    owner: str
    steps: Mapping[str, Callable[[Job], None]]
    locks: ServerLocks
    service_down_time: int
    observe: Observer
    stopping: Callable[[], bool] = lambda: False

    def run(self, context: RequestContext, server_uuid: str, operation_id: int) -> None:
        """Run the operation's steps until one belongs to another service. A duplicate message does nothing."""
        with self.locks.hold(server_uuid):
            self._run(context, operation_id, ())

    def pending(self) -> list[Operation]:
        with self.database.read() as conn:
            return [each for each in operations.unfinished(conn) if each.kind in WORKFLOWS and self._is_here(each)]

    def resume(self, operation: Operation, dead_owners: Collection[str]) -> None:
        """Run a step whose message was lost, whose process died, or that is to be retried."""
        with self.locks.try_hold(operation.instance_uuid) as free:
            if free:
                self._run(None, operation.id, dead_owners)

    def _is_here(self, operation: Operation) -> bool:
        return operation.state in IN_PROGRESS and operation.host == self.host

    def _run(self, context: RequestContext | None, operation_id: int, dead_owners: Collection[str]) -> None:
        def take(conn: Connection) -> Job | None:
            server, operation = workflows.load(conn, operations.get(conn, operation_id))
            # This thread holds the server's lock, so no other thread of this process runs the step.
            abandoned = operation.owner in (self.owner, *dead_owners) or operation.heartbeat < utcnow() - timedelta(
                seconds=self.service_down_time
            )
            if not self._is_here(operation) or (operation.state == "running" and not abandoned):
                return None
            operation = operations.save(conn, replace(operation, state="running", owner=self.owner))
            details = Details(**operation.details)
            stored = RequestContext.from_message(details.context)
            caller = context if context and context.request_id == stored.request_id else stored
            return Job(
                self.database,
                caller,
                operation,
                details,
                server,
                {each.uuid: each for each in claims.of_server(conn, server)},
            )

        while job := self.database.write(take):
            after = self._run_step(job)
            if after.step == job.operation.step:
                return
            if not self._is_here(after):
                workflows.announce(self.bus, job.context, after, f"compute:{self.host}" if self.host else "conductor")
                return

    def _run_step(self, job: Job) -> Operation:
        operation, name = job.operation, str(job.operation.step)
        step = WORKFLOWS[operation.kind].steps[name]
        about = {"request_id": job.context.request_id, "server": job.server.uuid}
        subject = f"Step {name} of the {operation.kind} of server {job.server.uuid} on {self.host or 'the conductor'}"
        logger.info("%s starts", subject, extra=about)
        following, error = step.then, None
        try:
            if workflows.is_deleting(job.server) and name not in CLEANUP:
                raise Interrupted
            self.observe(name, Moment.RECORDED)
            self.steps[name](job)
            self.observe(name, Moment.CHANGED)
        except Interrupted:
            following = name
        except Exception as cause:
            # A process that is stopping closes its connections. Its successor repeats the step.
            following = name if self.stopping() else step.on_error or name
            logger.warning(
                "%s failed; next is %s: %s",
                subject,
                following,
                error_text(cause),
                extra=about,
                exc_info=not isinstance(cause, JetbridgeError),
            )
            if following != name and name not in CLEANUP:
                error = f"{error_text(cause)} (step {name})"

        def advance(conn: Connection) -> Operation:
            _, stored = workflows.load(conn, operation)
            if not job.owns(stored):
                return stored
            details = Details(**stored.details)
            details.error = ". Then: ".join(filter(None, (details.error, error))) or None
            return workflows.divert(conn, workflows.go_to(conn, stored, details, following), self.service_down_time)

        after = self.database.write(advance)
        if after.state == "queued":
            self.observe(str(after.step), Moment.BEFORE_RECORD)
        return after
