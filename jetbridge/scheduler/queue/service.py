"""Serves the queue: runs the policy when something has changed, and applies its plan.

Every scheduler does this. Each recomputes its plan and applies it under a shared database lock.

A request is parked while its operation is suspended in the queue, and granted once the queue has assigned it a host.
``jetbridge.queueing`` defines the other terms, such as shape, holder and promise.
"""

from __future__ import annotations

import logging
import threading
from collections import defaultdict
from collections.abc import Callable, Hashable, Mapping
from dataclasses import replace
from datetime import datetime, timedelta

from jetbridge.db import queue, reservations
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.db.queue import Entry
from jetbridge.errors import WaitEnded
from jetbridge.model.context import RequestContext
from jetbridge.model.operation import Operation
from jetbridge.model.time_limit import format_duration
from jetbridge.queueing import policy
from jetbridge.queueing.decisions import Plan
from jetbridge.queueing.state import Request, Shape, State
from jetbridge.rpc.bus import Bus
from jetbridge.scheduler.allocation import SOURCE
from jetbridge.scheduler.consume import consumed
from jetbridge.scheduler.fleet import Fleet
from jetbridge.scheduler.moves import Move, without_own_claim
from jetbridge.scheduler.queue.hosts import state_without_servers
from jetbridge.scheduler.queue.reader import QueueView, StateReader, is_overdue
from jetbridge.scheduler.select import SelectionOptions, select_destinations
from jetbridge.steps import preemption, waiting, workflows

logger = logging.getLogger(__name__)

POLL_SECONDS = 0.2
"""While requests wait, the hosts' generations are read this often. Agents need not know about the queue."""

REVIEW_INTERVAL = timedelta(seconds=10)
"""The longest time between two passes, for changes that no generation shows, such as an extended time limit."""

GRANT_RETRY_PERIOD = timedelta(seconds=15)
"""How long a granted request is retried on its host. Placement frees a device a moment after the database does."""

REFUSAL_PERIOD = timedelta(minutes=1)
"""How long a host that refused a kind of request is not offered to it, unless the host changes."""


class QueueService:
    """Starts waiting requests. Each pass calls the ``on_pass`` hooks with its view, outside any transaction. Thread-safe."""

    def __init__(self, database: Database, reader: StateReader, options: SelectionOptions) -> None:
        self._database = database
        self._reader = reader
        self._options = options
        self.on_pass: list[Callable[[QueueView], None]] = []
        self._bus: Bus | None = None
        self._schedule_poll: Callable[[float], None] = lambda seconds: None
        self._lock = threading.Lock()  # guards the fields below
        self._cache = options.new_cache()
        self._seen: tuple[Hashable, Fleet] | None = None
        self._review_at = datetime.min
        self._refused: dict[tuple[str, str], tuple[int, datetime]] = {}  # by shape and host: its generation, and until

    def start(self, bus: Bus, schedule_poll: Callable[[float], None]) -> None:
        """``schedule_poll`` schedules one call of ``poll``. The process must also call that every ``REVIEW_INTERVAL``."""
        self._bus, self._schedule_poll = bus, schedule_poll
        self.wake()

    def wake(self) -> None:
        self._schedule_poll(0)

    def poll(self) -> None:
        """Run a pass if the queue, a reservation or a host has changed, or if the last plan's review time has come."""
        if not self._lock.acquire(blocking=False):
            self._schedule_poll(POLL_SECONDS)
            return
        try:
            with self._database.read() as conn:
                queue_in_use, checksums = queue.is_in_use(conn), (queue.checksum(conn), reservations.checksum(conn))
            if queue_in_use:
                self._schedule_poll(POLL_SECONDS)
            if queue_in_use or checksums[1]:
                seen = checksums, self._reader.hosts()
                if seen != self._seen or utcnow() >= self._review_at:
                    self._seen, self._review_at = seen, utcnow() + REVIEW_INTERVAL
                    self._run_pass()
        finally:
            self._lock.release()

    def _run_pass(self) -> None:
        view = self._reader.read()
        for hook in self.on_pass:
            hook(view)
        plan, now = policy.plan(self._with_refusals(view)), view.state.now
        parked = [each for each in view.entries.values() if each.parked]
        due = any(each.compute_node_id or is_overdue(each, now) for each in parked)
        times = [plan.review_at, *(each.expires_at for each in parked), *(until for _, until in self._refused.values())]
        self._review_at = min([self._review_at, *(time for time in times if time is not None and time > now)])
        if due or plan.starts or plan.preemptions or plan.protect:
            self._review_at = min(
                self._review_at, now + timedelta(seconds=1)
            )  # a server to preempt may be busy, so retry soon
            for operation in self._reader.locked(self._apply):
                assert self._bus is not None
                workflows.announce(
                    self._bus, RequestContext.from_message(operation.details["context"]), operation, SOURCE
                )

    def _apply(self, conn: Connection, view: QueueView) -> list[Operation]:
        """Return the operations to announce."""
        now = view.state.now
        changed = [self._review_parked(conn, view, each) for each in view.entries.values() if each.parked]
        plan = self._checked_plan(conn, view)
        for start in plan.starts:
            entry = view.entries[start.server]
            queue.grant(conn, start.server, view.models[start.host].state.compute_node_id, now)
            reservations.set_membership(conn, start.server, start.reservation)
            logger.info(
                "Server %s leaves the queue for host %s", start.server, start.host, extra={"server": start.server}
            )
            changed.append(waiting.resume(conn, start.server, entry.operation_id))
        for server in plan.protect:
            queue.protect(conn, server, now)
        grace = view.state.rules.grace_seconds
        changed += [preemption.begin(conn, victim, grace) for each in plan.preemptions for victim in each.victims]
        return [each for each in changed if each is not None]

    def _review_parked(self, conn: Connection, view: QueueView, entry: Entry) -> Operation | None:
        """Retry a parked request on its promised host, withdraw that promise, or end a wait that has timed out."""
        uuid, now = entry.instance_uuid, view.state.now
        if entry.compute_node_id is None:
            if not is_overdue(entry, now):
                return None
            since, until = entry.since or now, entry.expires_at or now
            waited = format_duration(round((until - since).total_seconds()))
            error = WaitEnded(reason=f"none became available within {waited}. Try again later.")
            return waiting.give_up(conn, uuid, entry.operation_id, error)
        state = view.fleet.get(entry.compute_node_id)
        if state is not None and now - (entry.granted_at or now) < GRANT_RETRY_PERIOD:
            return waiting.resume(conn, uuid, entry.operation_id)
        queue.grant(conn, uuid, None, None)
        if state is not None:
            self._refuse(view, entry.shape, state.host)
        return None

    def _checked_plan(self, conn: Connection, view: QueueView) -> Plan:
        """Return a plan that the filters accept, replanning if necessary. The policy ignores NUMA nodes and disks."""
        while True:
            state = self._with_refusals(view)
            plan = policy.plan(state)
            while futile := self._futile_preemptions(view, plan):
                state = _without_hosts(state, futile)
                plan = policy.plan(state)
            if not self._refuse_unfit_starts(conn, view, plan):
                return plan

    def _refuse_unfit_starts(self, conn: Connection, view: QueueView, plan: Plan) -> bool:
        fleet, refused = view.fleet, False
        for server, host, _ in plan.starts:
            key = view.entries[server].shape
            spec, node = view.kinds[key].spec, view.models[host].state.compute_node_id
            if spec.force_host is not None:
                fleet = without_own_claim(conn, fleet, replace(spec, instance_uuid=server), Move("", {}, {}))
            if self._passes(view, fleet, key, host) and (state := fleet.get(node)) is not None:
                fleet = fleet.changed([consumed(state, spec, self._options.packing)])
            else:
                refused = self._refuse(view, key, host)
        return refused

    def _futile_preemptions(self, view: QueueView, plan: Plan) -> dict[str, str]:
        """Return the requests that would fail the filters even after their preemptions, each with its host."""
        hosts = {each.server: each.host for each in view.state.holders} if plan.preemptions else {}
        gone, futile = {each.server for each in view.state.holders if each.leaving}, {}
        for server, victims in plan.preemptions:
            model, kind = view.models[hosts[victims[0]]], view.entries[server].shape
            gone.update(victims)
            if not self._passes(
                view, view.fleet.changed([state_without_servers(model, gone, server)]), kind, model.host.name
            ):
                futile[server] = model.host.name
        return futile

    def _passes(self, view: QueueView, fleet: Fleet, key: str, host: str) -> bool:
        spec = replace(view.kinds[key].spec, force_host=host)
        return select_destinations(None, fleet, [spec], self._options, cache=self._cache).selections is not None

    def _refuse(self, view: QueueView, key: str, host: str) -> bool:
        self._refused[key, host] = view.models[host].state.generation, view.state.now + REFUSAL_PERIOD
        return True

    def _with_refusals(self, view: QueueView) -> State:
        state, by_shape = view.state, defaultdict[str, frozenset[str]](frozenset)
        for (key, host), (generation, until) in list(self._refused.items()):
            if host in view.models and view.models[host].state.generation == generation and state.now < until:
                by_shape[key] |= {host}
            else:
                del self._refused[key, host]
        if not by_shape:
            return state
        marked = [each._replace(refused_on=by_shape[view.entries[each.server].shape]) for each in state.waiting]
        return replace(state, waiting=marked)


def _without_hosts(state: State, hosts: Mapping[str, str]) -> State:
    """Remove a host from the shape of each of these requests, and so from all requests that share it."""
    shapes: dict[Shape, Shape] = {}
    for request in (each for each in state.waiting if each.server in hosts):
        demands = shapes.get(request.shape, request.shape).demands
        shapes[request.shape] = Shape({host: each for host, each in demands.items() if host != hosts[request.server]})
    waiting: list[Request] = [each._replace(shape=shapes.get(each.shape, each.shape)) for each in state.waiting]
    return replace(state, waiting=waiting)
