"""The conductor's steps that move a released server to another host.

The server moves as it is, with only its disks and ports. A start then claims its devices on the new host,
so they stay usable during the copy. Its old claim is kept until the guest runs.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from dataclasses import dataclass, replace
from functools import partial

from jetbridge.conductor.operations.allocations import set_or_delete_allocations
from jetbridge.conductor.orphans import SOURCE
from jetbridge.config.settings import Settings
from jetbridge.db import (
    actions,
    compute_nodes,
    consumers,
    locks,
    operations,
    queue,
    request_specs,
    time_limits,
)
from jetbridge.db.connection import Connection
from jetbridge.errors import JetbridgeError, NoValidHost, ServiceUnavailable
from jetbridge.model.claim import Role
from jetbridge.model.footprint import reduced_like
from jetbridge.model.host_search import MAX_LOST_CLAIMS
from jetbridge.model.mobility import may_copy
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
    storing,
)
from jetbridge.model.workflow.released import MOVE_RELEASED
from jetbridge.placement.client import PlacementClient
from jetbridge.placement.host_tree import server_resources
from jetbridge.sentences.message import own
from jetbridge.steps import turns, waiting
from jetbridge.steps.runner import Runner, StepRun

_TARGET_LEFT = "The host that the server was moving to is disabled or down"


@dataclass(frozen=True)
class MoveAndStartSteps:
    """In Placement, the devices are allocated to the operation's UUID until the start has ended."""

    settings: Settings
    placement: PlacementClient

    def begin(self, run: StepRun) -> None:
        """Continue as a move, because the scheduler chose another host. Keep only the disks allocated there."""
        details, server, target = run.details, run.server, str(run.details.target)
        chosen = replace(request_specs.from_json(details.spec), home=None)
        spec = reduced_like(chosen, Footprint.DISKS_ONLY, run.source.spec)
        with run.database.read() as conn:
            allocation = _allocation_of(spec, compute_nodes.get(conn, details.selection["compute_node_id"]).uuid)
        client = self.placement.by(SOURCE, run.context, server.uuid)
        client.set_allocations({target: allocation}, server.project_id, server.user_id)

        search = turns.search_of(run.operation)

        def write(conn: Connection) -> None:
            run.continue_as(
                conn,
                MOVE_AND_START if search.goal == CLAIM_AND_START and not search.drain else MOVE_RELEASED,
                storing(
                    spec=request_specs.to_json(spec),
                    allocations={**details.allocations, target: allocation},
                    has_token=False,  # it would not outlive the copy
                    waited=False,
                ),
            )
            if chosen.footprint is not Footprint.DISKS_ONLY:  # the target claim will not hold what the queue promised
                queue.set_claim(conn, server.uuid, details.uuid)

        run.database.write(write)

    def await_copy(self, run: StepRun) -> None:
        """Go on if both hosts are below their limit of copies. Otherwise stay queued until another copy ends."""

        def write(conn: Connection) -> None:
            locks.acquire(conn, "copies")
            others = operations.unfinished(conn)
            running = [_hosts_of(each) for each in others if each.step in COPY_STEPS]
            ahead = [_hosts_of(each) for each in others if each.step == AWAIT_COPY and each.id < run.operation.id]
            free = may_copy(_hosts_of(run.operation), running, ahead, self.settings.max_concurrent_copies)
            run.complete(conn, again=not free)

        run.database.write(write)

    def allocate_disks(self, run: StepRun) -> None:
        """Follow the switch in Placement. The copy has ended, so another may begin."""
        self._allocate(run)
        run.commit(lambda conn: actions.finish_events(conn, run.server.uuid, run.context.request_id, only=MOVE_EVENT))
        wake_copies(run.runner)

    def schedule_devices(self, run: StepRun) -> None:
        """Select the devices on the server's new host, or wait for them. Runs again when the host refuses the claim."""
        details, uuid, host = run.details, run.server.uuid, run.target.host
        if host in details.failed_hosts or details.attempts >= MAX_LOST_CLAIMS:
            raise NoValidHost(reason=own("The new host refused the claim"))
        with run.database.read() as conn:
            spec = turns.start_spec(conn, run.server, self.settings, without_gpus=details.without_gpus, stay=True)
            if not turns.takes_servers(conn, host, self.settings.service_down_time):
                raise NoValidHost(own(_TARGET_LEFT))
        run.commit(lambda conn: consumers.record(conn, details.uuid))
        client = self.placement.by(SOURCE, run.context, uuid)
        client.delete_allocations(details.uuid)
        request = {
            "server_uuid": uuid,
            "claim_uuid": details.uuid,
            "spec": request_specs.to_json(spec),
            "held": client.allocations(uuid).by_provider,
            "exclude_hosts": [],
        }
        try:
            chosen = run.runner.bus.call(run.context, "scheduler", "select_move", request, source=SOURCE)
        except JetbridgeError as error:
            if waiting.must_wait(run, error):
                waiting.enter_queue(run, storing(target_host=host))
            elif isinstance(error, ServiceUnavailable):  # an outage of the scheduler must not waste the copy
                run.database.write(partial(run.complete, again=True))
            else:
                raise
            return
        run.commit(
            lambda conn: waiting.scheduled(conn, run),
            selection=chosen["selection"],
            spec=chosen["spec"],
            allocations={**details.allocations, details.uuid: chosen["allocation"]},
            attempts=details.attempts + 1,
            error=None,
            error_code=None,
            error_host=None,
        )

    def finish(self, run: StepRun) -> None:
        """Set the final allocations, on whichever host the server has ended up."""
        self._allocate(run)
        if run.server.is_released:  # its devices were not given back if the new host went down
            run.commit(lambda conn: time_limits.end(conn, run.server.uuid))
        wake_copies(run.runner)

    def _allocate(self, run: StepRun) -> None:
        """Allocate the current claim's resources to the server, and an outgoing claim's to that claim."""
        server, current, details = run.server, run.current, run.details
        by_consumer: dict[str, Allocation] = {uuid: {} for uuid in (details.uuid, *details.allocations)}
        if current is None:
            by_consumer[server.uuid] = {}
        elif not is_deleting(server):
            by_consumer[server.uuid] = details.allocations[current.uuid if server.is_released else details.uuid]
            outgoing = (claim.uuid for claim in run.claims.values() if claim.role is Role.OUTGOING)
            by_consumer |= {uuid: details.allocations[uuid] for uuid in outgoing}
        set_or_delete_allocations(self.placement.by(SOURCE, run.context, server.uuid), server, by_consumer)


def wake_copies(runner: Runner) -> None:
    """Let the operations that wait for their turn to copy check again. The periodic pass does so too."""
    for operation in runner.pending():
        if operation.step == AWAIT_COPY:
            runner.send(operation.fields.caller, operation)


def _hosts_of(operation: Operation) -> set[str]:
    return set(filter(None, (operation.fields.source_host, operation.fields.target_host)))


def _allocation_of(spec: RequestSpec, root: str) -> Allocation:
    """Return what a released server's request takes of the host ``root``, and of its ports' providers."""
    amounts: defaultdict[str, Counter[str]] = defaultdict(Counter)
    amounts[root].update(server_resources(spec.flavor, None))
    for group in spec.groups:
        for provider in group.providers[:1]:
            amounts[provider].update(group.resources)
    return {provider: dict(each) for provider, each in amounts.items() if each}
