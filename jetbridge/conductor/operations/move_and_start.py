"""The conductor's steps of a start that moves a released server to another host.

The server moves as it is, with only its disks and ports. It then claims its devices on the new host as any start does,
so they stay usable during the copy. Its old claim is kept until the guest runs.
"""

from __future__ import annotations

import logging
from collections import Counter, defaultdict
from dataclasses import dataclass, replace
from datetime import timedelta
from functools import partial

from jetbridge.conductor.operations.build import MAX_LOST_CLAIMS
from jetbridge.conductor.orphans import SOURCE
from jetbridge.config.settings import Settings
from jetbridge.db import (
    actions,
    compute_nodes,
    consumers,
    locks,
    mobility,
    operations,
    queue,
    request_specs,
    servers,
    services,
    time_limits,
)
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.errors import JetbridgeError, NoValidHost, PlacementConflict, ServiceUnavailable, WaitEnded
from jetbridge.model.claim import Role
from jetbridge.model.context import RequestContext
from jetbridge.model.footprint import reduced_like
from jetbridge.model.mobility import may_copy, retry_seconds
from jetbridge.model.operation import Operation
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Footprint
from jetbridge.model.workflow import (
    AWAIT_COPY,
    CLAIM_AND_START,
    COPY_STEPS,
    MOVE_AND_START,
    MOVE_EVENT,
    Allocation,
    is_deleting,
)
from jetbridge.placement.client import PlacementClient
from jetbridge.placement.host_tree import server_resources
from jetbridge.steps import turns, waiting, workflows
from jetbridge.steps.runner import Job, Runner

logger = logging.getLogger(__name__)

_TARGET_LEFT = "the host that it was moving to is disabled or down. Start it again."

FAILED_HOST_PERIOD = timedelta(days=1)
"""For this long after a failed move, the server's starts prefer other destinations."""


@dataclass(frozen=True)
class MoveAndStartSteps:
    """In Placement, the devices are allocated to the operation's UUID until the start has ended."""

    settings: Settings
    placement: PlacementClient

    def begin(self, job: Job) -> None:
        """Turn a start for which the scheduler chose another host into a move. Keep only the disks allocated there."""
        details, server, target = job.details, job.server, str(job.details.target)
        with job.database.read() as conn:
            must_stay = turns.why_stay(conn, server, self.settings) is not None
        if must_stay:  # the reason has come up while the start waited
            self.reschedule(job)
            return
        chosen = replace(request_specs.from_json(details.spec), home=None)
        spec = reduced_like(chosen, Footprint.DISKS_ONLY, job.source.spec)
        with job.database.read() as conn:
            allocation = _allocation_of(spec, compute_nodes.get(conn, details.selection["compute_node_id"]).uuid)
        client = self.placement.by(SOURCE, job.context, server.uuid)
        client.set_allocations({target: allocation}, server.project_id, server.user_id)

        def write(conn: Connection) -> None:
            job.continue_as(
                conn,
                MOVE_AND_START,
                spec=request_specs.to_json(spec),
                allocations={**details.allocations, target: allocation},
                has_token=False,  # it would not outlive the copy
                waited=False,
            )
            queue.set_claim(conn, server.uuid, details.uuid)  # the target claim will not hold what the queue promised

        job.database.write(write)

    def reschedule(self, job: Job) -> None:
        """Begin the start again, because the disks cannot go to the chosen host."""

        def write(conn: Connection) -> None:
            spec = turns.start_spec(conn, job.server, self.settings, without_gpus=job.details.without_gpus)
            job.continue_as(conn, CLAIM_AND_START, spec=request_specs.to_json(spec))

        job.database.write(write)

    def await_copy(self, job: Job) -> None:
        """Go on if both hosts are below their limit of copies. Otherwise stay queued until another copy ends."""

        def write(conn: Connection) -> None:
            locks.acquire(conn, "copies")
            others = operations.unfinished(conn)
            running = [_hosts_of(each) for each in others if each.step in COPY_STEPS]
            ahead = [_hosts_of(each) for each in others if each.step == AWAIT_COPY and each.id < job.operation.id]
            free = may_copy(_hosts_of(job.operation), running, ahead, self.settings.max_concurrent_copies)
            job.complete(conn, again=not free)

        job.database.write(write)

    def allocate_disks(self, job: Job) -> None:
        """Follow the switch in Placement. The copy has ended, so another may begin."""
        self._allocate(job)
        job.commit(lambda conn: actions.finish_events(conn, job.server.uuid, job.context.request_id, only=MOVE_EVENT))
        wake_copies(job.runner)

    def schedule_devices(self, job: Job) -> None:
        """Select the devices on the server's new host, or wait for them. Runs again when the host refuses the claim."""
        details, uuid, host = job.details, job.server.uuid, job.target.host
        if host in details.failed_hosts or details.attempts >= MAX_LOST_CLAIMS:
            raise NoValidHost(reason="The new host refused the claim")
        with job.database.read() as conn:
            spec = turns.start_spec(conn, job.server, self.settings, without_gpus=details.without_gpus, stay=True)
            if not _takes_servers(conn, host, self.settings.service_down_time):
                raise WaitEnded(reason=_TARGET_LEFT)
        job.commit(lambda conn: consumers.record(conn, details.uuid))
        client = self.placement.by(SOURCE, job.context, uuid)
        client.delete_allocations(details.uuid)
        request = {
            "server_uuid": uuid,
            "claim_uuid": details.uuid,
            "spec": request_specs.to_json(spec),
            "held": client.allocations(uuid).by_provider,
            "exclude_hosts": [],
        }
        try:
            chosen = job.runner.bus.call(job.context, "scheduler", "select_move", request, source=SOURCE)
        except JetbridgeError as error:
            if waiting.must_wait(job, error):
                waiting.enter_queue(job, target_host=host)
            elif isinstance(error, ServiceUnavailable):  # an outage of the scheduler must not waste the copy
                job.database.write(partial(job.complete, again=True))
            else:
                raise
            return
        job.commit(
            lambda conn: waiting.scheduled(conn, job),
            selection=chosen["selection"],
            spec=chosen["spec"],
            allocations={**details.allocations, details.uuid: chosen["allocation"]},
            attempts=details.attempts + 1,
            error=None,
        )

    def finish(self, job: Job) -> None:
        """Set the final allocations, on whichever host the server has ended up."""
        self._allocate(job)
        if job.server.is_released:  # its devices were not given back if the new host went down
            job.commit(lambda conn: time_limits.end(conn, job.server.uuid))
        wake_copies(job.runner)

    def _allocate(self, job: Job) -> None:
        """Allocate the current claim's resources to the server, and an outgoing claim's to that claim."""
        server, current, details = job.server, job.current, job.details
        by_consumer: dict[str, Allocation] = {uuid: {} for uuid in (details.uuid, *details.allocations)}
        if current is None:
            by_consumer[server.uuid] = {}
        elif not is_deleting(server):
            by_consumer[server.uuid] = details.allocations[current.uuid if server.is_released else details.uuid]
            outgoing = (claim.uuid for claim in job.claims.values() if claim.role is Role.OUTGOING)
            by_consumer |= {uuid: details.allocations[uuid] for uuid in outgoing}
        client = self.placement.by(SOURCE, job.context, server.uuid)
        try:
            client.set_allocations(by_consumer, server.project_id, server.user_id)
        except PlacementConflict as error:
            # A provider is over its capacity. Keeping the old allocations would keep the devices from other servers.
            logger.error("Placement refused the allocations of %s; its host will restore them: %s", server.uuid, error)
            for consumer in by_consumer:
                client.delete_allocations(consumer)


def hosts_to_avoid(job: Job) -> list[str]:
    """Return the hosts to which the server has recently failed to move, if this start has room without them.

    Packing would otherwise choose the same broken host at every attempt. A request from the queue has its host already.
    """
    details, uuid = job.details, job.server.uuid
    spec = request_specs.from_json(details.spec)
    if spec.home is None or spec.force_host is not None or details.waited:
        return []
    with job.database.read() as conn:
        failed = operations.failed_since(conn, uuid, utcnow() - FAILED_HOST_PERIOD)
    moves = (each.details for each in failed if workflows.workflow_of(each).copies_disks)
    hosts = sorted({move["target_host"] for move in moves if not move.get("cancelled")} - {None, spec.home})
    if not hosts:
        return []
    excluded = details.failed_hosts + hosts
    request = {"server_uuid": uuid, "spec": details.spec, "exclude_hosts": excluded, "may_wait": False}
    reply = job.runner.bus.call(job.context, "scheduler", "check_move", request, source=SOURCE)
    return [] if reply["refusal"] else hosts


def wake_copies(runner: Runner) -> None:
    """Let the operations that wait for their turn to copy check again. The periodic pass does so too."""
    for operation in runner.pending():
        if operation.step == AWAIT_COPY:
            runner.send(RequestContext.from_message(operation.details["context"]), operation)


def return_stranded(runner: Runner) -> None:
    """End the wait of each moved server whose new host can no longer take it. The server then returns."""
    with runner.database.read() as conn:
        stranded = [
            each
            for each in operations.unfinished(conn)
            if waiting.waits_in_queue(each)
            and (host := each.details["target_host"])
            and not _takes_servers(conn, host, runner.service_down_time)
        ]
    for each in stranded:
        error = WaitEnded(reason=_TARGET_LEFT)
        give_up = partial(waiting.give_up, server_uuid=each.instance_uuid, operation_id=each.id, error=error)
        if operation := runner.database.write(give_up):
            runner.send(RequestContext.from_message(operation.details["context"]), operation)


def reopen_pool(runner: Runner, settings: Settings) -> None:
    """Let each preempted server that has waited long for its own host, as after a failed move, use the others again."""
    with runner.database.read() as conn:
        due = [each for each in operations.unfinished(conn) if _may_move_again(conn, each, settings)]

    def write(conn: Connection, seen: Operation) -> Operation | None:
        server, operation = workflows.load(conn, seen)
        if not _may_move_again(conn, operation, settings):
            return None
        spec = turns.start_spec(conn, server, settings, without_gpus=operation.details["without_gpus"])
        operations.save(conn, replace(operation, details={**operation.details, "spec": request_specs.to_json(spec)}))
        return waiting.resume(conn, server.uuid, operation.id)

    for each in due:
        if operation := runner.database.write(partial(write, seen=each)):
            runner.send(RequestContext.from_message(operation.details["context"]), operation)


def _may_move_again(conn: Connection, operation: Operation, settings: Settings) -> bool:
    details, waited = operation.details, (utcnow() - operation.created_at).total_seconds()
    if not (waiting.waits_in_queue(operation) and details.get("preempted")) or details["target_host"]:
        return False
    if waited < retry_seconds(0) or request_specs.from_json(details["spec"]).force_host is None:
        return False
    server = servers.get(conn, operation.instance_uuid, deleted_too=True)
    if is_deleting(server) or turns.why_stay(conn, server, settings) is not None:
        return False
    copies = mobility.copy_seconds(conn, server, services.hosts_of(conn, services.COMPUTE))
    return waited >= retry_seconds(max(copies.values(), default=0))


def _takes_servers(conn: Connection, host: str, down_time: int) -> bool:
    agent = services.computes(conn, [host]).get(host)
    return agent is not None and not agent.disabled and agent.is_alive(utcnow(), down_time)


def _hosts_of(operation: Operation) -> set[str]:
    return set(filter(None, (operation.details["source_host"], operation.details["target_host"])))


def _allocation_of(spec: RequestSpec, root: str) -> Allocation:
    """Return what a released server's request takes of the host ``root``, and of its ports' providers."""
    amounts: defaultdict[str, Counter[str]] = defaultdict(Counter)
    amounts[root].update(server_resources(spec.flavor, None))
    for group in spec.groups:
        for provider in group.providers[:1]:
            amounts[provider].update(group.resources)
    return {provider: dict(each) for provider, each in amounts.items() if each}
