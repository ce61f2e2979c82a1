"""The conductor's message handlers and its periodic pass."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import cached_property, partial

from jetbridge.accelerator.bindings import ServerBindings
from jetbridge.conductor import attachments, confirmations, orphans
from jetbridge.conductor.operations import visits
from jetbridge.conductor.operations.build import BuildSteps
from jetbridge.conductor.operations.drain import move_servers
from jetbridge.conductor.operations.find_host import FindHostSteps
from jetbridge.conductor.operations.move import MoveSteps
from jetbridge.conductor.operations.move_and_start import MoveAndStartSteps, wake_copies
from jetbridge.conductor.operations.owner import report_owner
from jetbridge.conductor.operations.turns import update_allocation
from jetbridge.conductor.operations.volumes import Later, VolumeSteps
from jetbridge.config.settings import Settings
from jetbridge.config.volume_options import uses_cinder
from jetbridge.db import compute_nodes, operations, servers
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.image.snapshots import Snapshots
from jetbridge.journey.spans import HopTracer
from jetbridge.model.context import RequestContext
from jetbridge.model.events import HopKind
from jetbridge.network.ports import Ports
from jetbridge.placement.client import PlacementClient
from jetbridge.quota.checks import Quotas
from jetbridge.rpc import payloads
from jetbridge.rpc.bus import Bus
from jetbridge.steps import evictions, notice_events, reservation_notices, waiting, workflows
from jetbridge.steps.job_turns import JobTurns
from jetbridge.steps.locks import ServerLocks
from jetbridge.steps.observer import Observer
from jetbridge.steps.runner import Runner, StepRun
from jetbridge.volume.service import volumes_for
from jetbridge.volume.volumes import Volumes


@dataclass(frozen=True)
class Conductor:
    """One per process. ``owner`` names the process."""

    database: Database
    bus: Bus
    settings: Settings
    placement: PlacementClient
    bindings: ServerBindings
    snapshots: Snapshots
    ports: Ports
    owner: str
    observe: Observer
    later: Later = lambda name, seconds, work: None
    hops: HopTracer = field(default_factory=HopTracer)
    quotas: Quotas = field(default_factory=Quotas)

    @cached_property
    def volumes(self) -> Volumes:
        return volumes_for(self.database, self.bus, self.settings)

    started_at: datetime = field(default_factory=utcnow, kw_only=True)

    @cached_property
    def _runner(self) -> Runner:
        move = MoveSteps(self.settings, self.placement, self.snapshots)
        start = MoveAndStartSteps(self.settings, self.placement)
        search = FindHostSteps(self.settings)
        hop_kind = HopKind.REST if uses_cinder(self.settings) else HopKind.LIBRARY
        volumes = VolumeSteps(self.volumes, self.later, self.hops, hop_kind, uses_cinder(self.settings))
        build = BuildSteps(self.placement, self.bindings, volumes.create_before_wait)
        steps: Mapping[str, Callable[[StepRun], None]] = {
            "select-host": build.select_host,
            "bind-arqs": build.bind_arqs,
            "abandon": build.abandon,
            "fail": build.fail,
            "forget": self._delete_without_host,
            "schedule": move.schedule,
            "allocate": move.allocate,
            "create-image": move.create_image,
            "offload": move.offload,
            "switch-back": move.switch_back,
            "release": move.release,
            "finish": move.finish,
            "drop-image": move.drop_image,
            "report-owner": partial(report_owner, self.placement),
            "update-allocation": partial(update_allocation, self.placement),
            "find-host": search.find_host,
            "reschedule": search.reschedule,
            "end-attempt": search.end_attempt,
            "begin-move": start.begin,
            "await-copy": start.await_copy,
            "allocate-disks": start.allocate_disks,
            "schedule-devices": start.schedule_devices,
            "finish-start": start.finish,
            "reserve-volumes": volumes.reserve,
            "create-volumes": volumes.create,
            "connect-volumes": volumes.connect,
            "fetch-volumes": volumes.fetch,
            "wake-copies": lambda run: wake_copies(run.runner),
            "renew-volumes": volumes.renew,
            "release-volume": volumes.release,
            "free-volumes": volumes.reconcile,
            "settle-volumes": volumes.reconcile,
            "requeue": partial(evictions.requeue, self.quotas, self.settings),
            "schedule-visit": visits.VisitSteps(self.settings, self.placement).schedule,
            "hold-visit": visits.hold,
            "close-visit": visits.close,
            "await-visit": visits.await_end,
            "end-visit": visits.await_end,
            "move-servers": partial(move_servers, self.settings),
        }
        down_time = self.settings.service_down_time
        runner = Runner(self.database, self.bus, None, self.owner, steps, ServerLocks(), down_time, self.observe)
        return replace(runner, begin_next_job=JobTurns(self.quotas, self.settings).begin_next)

    def run_operation(self, context: RequestContext, payload: payloads.RunOperation) -> None:
        self._runner.run(context, payload["server_uuid"], payload["operation_id"])

    def reconcile(self, dead_owners: Collection[str], *, starting: bool = False) -> None:
        """Resume operations whose message was lost or whose process died, enforce deadlines, and remove orphans."""
        database, down_time = self.database, self.settings.service_down_time
        self.skip_blocked_steps()
        FindHostSteps(self.settings).review_waiting(self._runner)
        confirmations.confirm_overdue(database, self.settings.resize_confirm_window, down_time)
        for operation in self._runner.pending():
            self._runner.resume(operation, dead_owners)
        JobTurns(self.quotas, self.settings).reconcile(self._runner)
        orphans.delete_arqs(database, self.bindings)
        orphans.delete_images(database, self.snapshots, self.started_at)
        orphans.release_ports(database, self.ports)
        attachments.reconcile_idle_servers(database, self.volumes)
        orphans.delete_allocations(database, self.placement)
        if not starting:
            self.enforce_deadlines()
            reservation_notices.announce(database)

    def enforce_deadlines(self) -> None:
        """Release or shelve the servers whose reservation or time limit has ended."""
        evictions.evict_overdue(self.database, self.bus, self.settings, "conductor")

    def delete_empty_snapshots(self) -> None:
        orphans.delete_empty_snapshots(self.database, self.snapshots)

    def skip_blocked_steps(self) -> None:
        """Redirect the operations whose server is being deleted or whose host is down."""
        down_time = self.settings.service_down_time
        with self.database.read() as conn:
            # A request in the queue has no host, and a delete redirects it in its own transaction.
            active = (each for each in operations.unfinished(conn) if not waiting.waits_in_queue(each))
            loaded = (workflows.lock(conn, each.instance_uuid, each.id) for each in active)
            blocked = [each for server, each in loaded if workflows.fallback_step(conn, server, each, down_time)]
        for seen in blocked:
            operation = self.database.write(partial(workflows.skip_blocked_steps, seen=seen, down_time=down_time))
            self._runner.send(operation.fields.caller, operation)

    def _delete_without_host(self, run: StepRun) -> None:
        """Delete a server that has no host, or whose host is down. Such a host removes the guest when it returns."""
        uuid = run.server.uuid

        def mark_deleted(conn: Connection) -> None:
            for node_id in sorted({claim.compute_node_id for claim in run.claims.values()}):
                compute_nodes.mark_changed(conn, node_id)
            if servers.soft_delete(conn, uuid):
                notice_events.server_deleted(conn, run.server, run.context)

        run.commit(mark_deleted)
        if run.server.host is None:
            self.bindings.by(orphans.SOURCE, run.context, uuid).drop(uuid)
            orphans.delete_allocation(self.database, self.placement, run.context, uuid)
            orphans.delete_images(self.database, self.snapshots)
        orphans.release_ports(self.database, self.ports)
