"""Serves the queue: runs the policy when something has changed, and applies its plan.

Every scheduler does this. Each recomputes its plan and applies it under a shared database lock.

A request is parked while its operation is suspended in the queue, and granted once the queue has assigned it a host.
``jetbridge.queueing`` defines the other terms, such as shape, holder and promise.
"""

from __future__ import annotations

import logging
import threading
from collections.abc import Callable, Hashable, Iterable, Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from jetbridge.config.settings import Settings
from jetbridge.db import clock, loans, queue, reservation_members, reservations, servers
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.db.queue import Entry
from jetbridge.errors import ClaimLost, WaitEnded
from jetbridge.model.operation import Operation
from jetbridge.model.server import Server
from jetbridge.model.time_limit import format_duration
from jetbridge.model.timeouts import pinning_seconds
from jetbridge.model.visit import VisitEnd
from jetbridge.queueing import policy
from jetbridge.queueing.decisions import Plan, Start
from jetbridge.queueing.idle import idle_victims
from jetbridge.queueing.state import REVIEW_SECONDS
from jetbridge.rpc.bus import Bus
from jetbridge.scheduler.allocation import SOURCE
from jetbridge.scheduler.fleet import Fleet
from jetbridge.scheduler.queue import wanted_notices
from jetbridge.scheduler.queue.admission import HAND_OVER_MARGIN
from jetbridge.scheduler.queue.reader import StateReader, is_overdue
from jetbridge.scheduler.queue.view import QueueView
from jetbridge.sentences.message import own
from jetbridge.steps import evictions, visits, waiting, workflows

logger = logging.getLogger(__name__)

POLL_SECONDS = 0.2
"""While requests wait, the hosts' generations are read this often. Agents need not know about the queue."""

REVIEW_INTERVAL = timedelta(seconds=REVIEW_SECONDS)
"""The longest time between two passes, for changes that no generation shows, such as an extended time limit."""

GRANT_RETRY_PERIOD = timedelta(seconds=15)
"""How long a granted request is retried on its host. Placement frees a device a moment after the database does."""

VISIT_PATIENCE = timedelta(seconds=5)
"""How long a granted request is retried before the visits on its host count as the cause."""


class QueueService:
    """Starts waiting requests. Each pass calls the ``on_pass`` hooks with its view, outside any transaction. Thread-safe."""

    def __init__(self, database: Database, settings: Settings, reader: StateReader) -> None:
        self._database = database
        self._settings = settings
        self._reader = reader
        self.on_pass: list[Callable[[QueueView], None]] = []
        self._bus: Bus | None = None
        self._schedule_poll: Callable[[float], None] = lambda seconds: None
        self._lock = threading.Lock()  # guards the fields below
        self._seen: tuple[Hashable, Fleet] | None = None
        self._review_at = datetime.min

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
                clock_went_back = utcnow() + REVIEW_INTERVAL < self._review_at
                if seen != self._seen or utcnow() >= self._review_at or clock_went_back:
                    self._seen, self._review_at = seen, utcnow() + REVIEW_INTERVAL
                    self._run_pass()
        finally:
            self._lock.release()

    def _run_pass(self) -> None:
        view = self._reader.read()
        for hook in self.on_pass:
            hook(view)
        plan, now = policy.plan(view.state), view.state.now
        parked = [each for each in view.entries.values() if each.parked]
        due = any(each.compute_node_id or is_overdue(each, now) for each in parked) or _stranded(view)
        times = [plan.review_at, *(each.expires_at for each in parked)]
        self._review_at = min([self._review_at, *(time for time in times if time is not None and time > now)])
        if due or _has_effect(plan) or idle_victims(view.state):
            self._review_at = min(
                self._review_at, now + timedelta(seconds=1)
            )  # a server to preempt may be busy, so retry soon
            for operation in self._reader.locked(self._apply):
                assert self._bus is not None
                workflows.announce(self._bus, operation.fields.caller, operation, SOURCE)
        wanted_notices.record(self._database, view, plan.wanted)

    def _apply(self, conn: Connection, view: QueueView) -> list[Operation]:
        """Return the operations to announce."""
        now = view.state.now
        changed = self._review_all_parked(conn, view)
        plan = policy.plan(view.state)
        for entry in _stranded(view):  # as after any lost claim, it rolls back and searches all hosts again
            error = ClaimLost(reason="the devices of the server's new host became unavailable during the copy.")
            changed.append(waiting.give_up(conn, entry.instance_uuid, entry.operation_id, error))
        changed += _grant_turns(conn, view, plan)
        for server in plan.protect:
            queue.protect(conn, server, now)
        stops: dict[str, Sequence[Operation | None]] = {
            server: [evictions.preempt(conn, victim, self._settings) for victim in victims]
            for server, victims in plan.preemptions
        }
        if idle := idle_victims(view.state):
            stops[idle.server] = evictions.release_idle(conn, idle.victims, self._settings)
        for server, operations in stops.items():
            changed += operations
            stopping = servers.get_many(conn, [each.instance_uuid for each in operations if each]).values()
            _put_before_borrowers(conn, view.entries[server], stopping, now)
            exit_seconds = pinning_seconds(max((each.flavor.memory_mb for each in stopping), default=0))
            handed_over = now + timedelta(seconds=view.state.rules.turnover + exit_seconds)
            if any(operations) and (view.entries[server].expires_at or datetime.max) < handed_over:
                queue.extend_wait(conn, server, handed_over + HAND_OVER_MARGIN)  # or the stops would be in vain
        return [each for each in changed if each is not None]

    def _review_all_parked(self, conn: Connection, view: QueueView) -> list[Operation | None]:
        changed: list[Operation | None] = []
        for entry in (each for each in view.entries.values() if each.parked):
            changed += _end_visits_in_the_way(conn, view, entry) or [self._review_parked(conn, view, entry)]
        return changed

    def _review_parked(self, conn: Connection, view: QueueView, entry: Entry) -> Operation | None:
        """Retry a parked request on its promised host, withdraw that promise, or end a wait that has timed out."""
        uuid, now = entry.instance_uuid, view.state.now
        if entry.compute_node_id is None:
            return _end_if_overdue(conn, entry, now)
        state = view.fleet.get(entry.compute_node_id)
        if state is not None and _awaits_placement(view, state.host):
            queue.grant(conn, uuid, entry.compute_node_id, now)  # or a preempted server could take its devices back
            return waiting.resume(conn, uuid, entry.operation_id)
        if state is not None and abs(now - (entry.granted_at or now)) < GRANT_RETRY_PERIOD:
            return waiting.resume(conn, uuid, entry.operation_id)
        queue.grant(conn, uuid, None, None)
        if state is not None:
            self._reader.note_refusal(view, entry.shape, state.host)
        return None


def _end_visits_in_the_way(conn: Connection, view: QueueView, entry: Entry) -> list[Operation | None]:
    """End the visits on a host that keeps refusing the request to which it is promised, and renew that promise."""
    state, now = view.fleet.get(entry.compute_node_id or 0), view.state.now
    if state is None or abs(now - (entry.granted_at or now)) < VISIT_PATIENCE:
        return []
    visited = sorted(view.models[state.host].visits)
    if visited:
        queue.grant(conn, entry.instance_uuid, entry.compute_node_id, now)
    return [visits.end_of_server(conn, uuid, VisitEnd.ROOM) for uuid in visited]


def _put_before_borrowers(conn: Connection, entry: Entry, stopping: Iterable[Server], now: datetime) -> None:
    """A borrower returns to its old place. From there it could take back the devices that it frees for this request."""
    places = [server.loan_protected_at or now for server in stopping if server.borrows]
    if places and (entry.protected_at or datetime.max) >= min(places):
        queue.protect(conn, entry.instance_uuid, min(places) - timedelta(microseconds=1))


def _has_effect(plan: Plan) -> bool:
    return bool(plan.starts or plan.loans or plan.preemptions or plan.protect)


def _grant_turns(conn: Connection, view: QueueView, plan: Plan) -> list[Operation | None]:
    for start in plan.starts:
        if view.servers.has_loan(start.server) and start.server not in view.servers.running:  # one that it never used
            loans.end(conn, start.server)
    for loan in plan.loans:
        entry = view.entries[loan.server]
        loans.begin(conn, entry._replace(protected_at=view.state.now) if loan.server in plan.protect else entry)
        logger.info("Server %s borrows idle devices", loan.server, extra={"server": loan.server})
    return [_grant(conn, view, start) for start in (*plan.starts, *plan.loans)]


def _grant(conn: Connection, view: QueueView, start: Start) -> Operation | None:
    server, now = start.server, view.state.now
    queue.grant(conn, server, view.models[start.host].state.compute_node_id, now)
    if server not in view.servers.running:  # a move does not change the server's reservation
        reservation_members.enter(conn, server, start.reservation, now)
    logger.info("Server %s leaves the queue for host %s", server, start.host, extra={"server": server})
    return waiting.resume(conn, server, view.entries[server].operation_id)


def _end_if_overdue(conn: Connection, entry: Entry, now: datetime) -> Operation | None:
    if not is_overdue(entry, now) or clock.doubt():
        return None
    since, until = entry.since or now, entry.expires_at or now
    waited = format_duration(round((until - since).total_seconds()))
    error = WaitEnded(reason=own(f"none became available within {waited}. Try again later."))
    return waiting.give_up(conn, entry.instance_uuid, entry.operation_id, error)


def _stranded(view: QueueView) -> list[Entry]:
    """Return the starts whose disks have arrived on a host that will not have their devices after one hand-over."""
    entries, state = view.entries, view.state
    arrived = [each for each in state.waiting if entries[each.server].moving and entries[each.server].parked]
    if not arrived:
        return []
    seconds = state.rules.turnover + HAND_OVER_MARGIN.total_seconds()
    served = policy.served_within(replace(state, waiting=arrived), seconds)  # they come before all other requests
    return [entries[each.server] for each in arrived if each.server not in served]


def _awaits_placement(view: QueueView, host: str) -> bool:
    """Return whether a server of the host has given back its devices, and its release has yet to update Placement."""
    return any(
        claim.server.is_released and claim.server.uuid in view.servers.leaving for claim, _ in view.models[host].held
    )
