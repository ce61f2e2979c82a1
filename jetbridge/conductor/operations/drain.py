"""The step of a drain, which migrates a host's servers one at a time and confirms each migration.
It then moves the volumes and snapshots that are left. A released server that is being started moves within that start.
A server with a job is released first. While the drain waits for a job's end, it goes on with the other moves.

Each run continues from the stored moves, and returns its worker as soon as it has to wait for a migration.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from operator import attrgetter
from uuid import uuid4

from jetbridge.config.settings import Settings
from jetbridge.db import claims, operations, request_specs, servers, services
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, NotFound
from jetbridge.model import states
from jetbridge.model.claim import Role
from jetbridge.model.context import RequestContext
from jetbridge.model.drain import AWAITS_JOB, Move
from jetbridge.model.footprint import reduced_like
from jetbridge.model.operation import IN_PROGRESS, UNFINISHED, Operation
from jetbridge.model.server import Footprint, Server
from jetbridge.model.workflow import Details, storing
from jetbridge.steps import admission, gate, turns, workflows
from jetbridge.steps.runner import StepRun
from jetbridge.steps.waiting import waits_in_queue
from jetbridge.volume import drain as volume_drain

ACTIVE_MOVE_STATES = ("moving", "confirming")


def move_servers(settings: Settings, run: StepRun) -> None:
    # Each migration and each confirmation is a request of its own in the server's history.
    context = replace(run.context, request_id=f"req-{uuid4()}")

    def write(conn: Connection) -> Operation | None:
        _, stored = run.check(conn)  # locks the drain, so a cancellation comes before or after the start of a move
        details, hosts_up = stored.fields, services.live_hosts(conn, utcnow(), run.runner.service_down_time)
        moves = [Move(**each) for each in details.moves]
        queued = _Drain(conn, context, stored.id, details, hosts_up, settings).advance(moves)
        run.complete(
            conn,
            storing(moves=[vars(move) for move in moves]),
            again=any(move.state in ("waiting", *ACTIVE_MOVE_STATES) for move in moves),
        )
        return queued

    if queued := gate.write(run.database, run.runner.bus, context, "volume-move", write, "conductor"):
        run.runner.send(context, queued)


@dataclass(frozen=True)
class _Drain:
    """A drain within one transaction. Its methods update the moves, and return the migration if they queued a step of it."""

    conn: Connection
    context: RequestContext
    operation_id: int
    details: Details
    hosts_up: frozenset[str]
    settings: Settings

    def advance(self, moves: list[Move]) -> Operation | None:
        # The active move comes first, because an earlier one may have stopped waiting for its job meanwhile.
        for move in sorted(moves, key=lambda each: each.state not in ACTIVE_MOVE_STATES):
            queued = None
            try:
                if move.state == "waiting":
                    queued = self._start(move)
                elif move.state in ACTIVE_MOVE_STATES:
                    queued = self._continue(move)
            except (Conflict, NotFound) as error:
                move.state, move.reason = "failed", error.message
            if move.state in ACTIVE_MOVE_STATES:
                return queued
        return None

    def _continue(self, move: Move) -> Operation | None:
        if move.is_volume:
            volume_drain.check(self.conn, move)
            return None
        if move.release is not None:
            return self._check_release(move, move.release)
        if move.own_operation is not None:
            return self._follow(move)
        return self._check_migration(move)

    def _start(self, move: Move) -> Operation | None:
        move.reason = None
        if self.details.cancelled:
            move.state = "cancelled"
            return None
        if move.is_volume:
            host = str(self.details.source_host)
            return volume_drain.start(self.conn, self.context, move, host, self.operation_id, self.settings)
        host, server = str(self.details.source_host), servers.get_many(self.conn, [move.server]).get(move.server)
        if server is not None and (own := turns.host_search_of(self.conn, server)) and self._has_claim_here(server):
            move.state, move.own_operation = "moving", own.id
            return self._follow(move)
        if server is None or server.host != host:
            move.state, move.reason = "skipped", f"it has already left {host}"
            return None
        if server.has_open_job:
            return self._end_or_await_job(move, server)
        self._require_as_planned(move, server)
        admission.require(
            self.conn, admission.delegate_of(self.context), server, "migrate", self.settings.service_down_time
        )
        assert move.spec is not None  # or it would not be as planned
        update = storing(spec=move.spec, parent=self.operation_id, keeps_host_data=True)
        queued = workflows.begin(self.conn, self.context, server, "migration", update)
        move.state, move.migration, move.spec = "moving", queued.id, None
        return queued

    def _end_or_await_job(self, move: Move, server: Server) -> Operation | None:
        assert server.job is not None
        move.had_job = True
        self._require_host_up()
        ends_by_itself = server.job.has_ended or server.task_state is not None
        if ends_by_itself or not move.may_interrupt(server.job.id):
            move.state, move.reason = "waiting", AWAITS_JOB
            return None
        caller = admission.delegate_of(self.context)
        admission.require(self.conn, caller, server, "evict-by-release", self.settings.service_down_time)
        release = turns.begin_release(self.conn, self.context, server)
        move.state, move.release = "moving", release.id
        return operations.save(self.conn, release.updated(storing(parent=self.operation_id)))

    def _check_release(self, move: Move, release_id: int) -> Operation | None:
        server, release = workflows.load(self.conn, operations.get(self.conn, release_id))
        if release.state in UNFINISHED:
            return None
        if server.has_open_job and release.reason and not server.deleted:
            raise Conflict(release.reason)
        move.state, move.release = "waiting", None
        return self._start(move)

    def _follow(self, move: Move) -> Operation | None:
        """Wait for the server's own operation to take it off the host. If that waits in the queue, move the server."""
        assert move.own_operation is not None
        server, own = workflows.load(self.conn, operations.get(self.conn, move.own_operation))
        if not self._has_claim_here(server):
            move.state, move.reason = ("skipped", "it was deleted") if server.deleted else ("moved", None)
            return None
        awaits_hand_over = waits_in_queue(own) and own.fields.target_host is not None  # it has moved already
        if own.state in IN_PROGRESS or awaits_hand_over:
            operations.save(self.conn, own.updated(storing(parent=self.operation_id)))
            return None
        if not waits_in_queue(own):
            if move.spec is None:
                raise Conflict(f"{own.reason or 'It has stayed on the host'}. Repeat the drain.")
            move.own_operation = None
            return self._start(move)
        if move.spec is None:
            raise Conflict(f"{turns.search_of(own).drain_error or 'Its move has failed'}. Repeat the drain.")
        self._require_as_planned(move, server)
        spec, move.spec = move.spec, None
        return turns.move_while_waiting(self.conn, server, own, spec, self.operation_id)

    def _has_claim_here(self, server: Server) -> bool:
        held = (each for each in claims.of_server(self.conn, server) if each.role is not Role.RETAINED)
        return any(each.host == self.details.source_host for each in held)

    def _require_host_up(self) -> None:
        if (host := self.details.source_host) not in self.hosts_up:
            raise Conflict(f"Host {host} is down. Repeat the drain when it is back, or evacuate the server.")

    def _require_as_planned(self, move: Move, server: Server) -> None:
        self._require_host_up()
        if server.visit is not None:
            raise Conflict("Files are being fetched from it. Repeat the drain.")
        if move.had_job and move.spec is not None and server.is_released:
            planned, held = request_specs.from_json(move.spec), request_specs.get(self.conn, server.uuid)
            move.spec = request_specs.to_json(reduced_like(planned, Footprint.DISKS_ONLY, held))
        if not self._is_as_planned(move, server):
            raise Conflict(
                "Its flavor, image or NICs have changed since the plan, or it was released. Repeat the drain."
            )

    def _is_as_planned(self, move: Move, server: Server) -> bool:
        spec = request_specs.get(self.conn, server.uuid)
        planned = move.spec and request_specs.from_json(move.spec)
        fields = attrgetter("flavor", "footprint", "image_ref", "image_properties")
        return bool(planned) and fields(planned) == fields(spec) and move.nics == [nic.id for nic in server.networks]

    def _check_migration(self, move: Move) -> Operation | None:
        assert move.migration is not None
        server, migration = workflows.load(self.conn, operations.get(self.conn, move.migration))
        if migration.state in IN_PROGRESS or waits_in_queue(migration):
            return None
        if migration.state != "waiting":
            if migration.reason or server.host == self.details.source_host:
                raise Conflict(migration.reason or "The migration was reverted.")
            move.state, move.reason = "moved", None
            return None
        # A confirmation deletes the old disk, so the new one must be reachable.
        advice = f"Confirm or revert it with: openstack server resize confirm|revert {server.uuid}"
        if server.host not in self.hosts_up:
            move.state, move.reason = "moving", f"Host {server.host} is down, so the migration is unconfirmed. {advice}"
            if self.details.cancelled:
                raise Conflict(move.reason)
            return None
        if move.state == "confirming":
            raise Conflict(f"The confirmation failed: {migration.reason}. {advice}")
        move.state, move.reason = "confirming", None
        return workflows.proceed(self.conn, self.context, server, states.CONFIRM)
