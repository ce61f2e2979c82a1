"""Runs ``select_destinations`` for concurrent boots and moves, and retries refusals that may be temporary.

A pending server has been scheduled, but has not yet claimed its resources on the host.

A refusal is retried if the request would fit without:

- pending servers, whose devices are not in Placement. The claims then decide, unless a request for several servers is
  involved;
- requests that still wait for Placement. It waits for their result, up to three times;
- servers that are being deleted. It waits for the deletes.
"""

from __future__ import annotations

import logging
import threading
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace
from datetime import timedelta
from functools import partial
from itertools import count

from jetbridge.config.settings import Settings
from jetbridge.config.volume_options import uses_cinder
from jetbridge.db import (
    aggregates,
    consumers,
    flavors,
    host_failures,
    origins,
    providers,
    server_groups,
    servers,
    shares,
    volume_places,
)
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.errors import JetbridgeError
from jetbridge.model.context import RequestContext
from jetbridge.model.footprint import as_judged
from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server_group import SAME_HOST_HINT
from jetbridge.model.share import requested_shares
from jetbridge.model.small_size import device_needs
from jetbridge.model.verdict import Selection
from jetbridge.placement.client import PlacementClient
from jetbridge.reasons import Reason
from jetbridge.scheduler.allocation import SOURCE, Allocator
from jetbridge.scheduler.consume import NO_CHOICE, with_placement_pools
from jetbridge.scheduler.fleet import Fleet
from jetbridge.scheduler.moves import Move, without_own_claim
from jetbridge.scheduler.pending import PendingServers, after_deletes
from jetbridge.scheduler.placement_reasons import CONFLICT
from jetbridge.scheduler.select import (
    PLACEMENT,
    Allocate,
    HostLimits,
    Outcome,
    SelectionOptions,
    select_destinations,
)
from jetbridge.scheduler.snapshot import SnapshotCache

logger = logging.getLogger(__name__)

MAX_ATTEMPTS = 4
"""The maximum number of attempts for a request that concurrent requests block."""

REQUEST_WAIT_SECONDS = 15.0
"""The timeout for waiting on concurrent requests. Each runs on its own thread, so the wait cannot deadlock."""

DELETE_WAIT_SECONDS = 5.0
"""The timeout for waiting on deletes. A delete that takes longer is presumed stuck."""

DELETE_POLL_SECONDS = 0.05


@dataclass(frozen=True)
class Request:
    """New servers, or one server and its ``move``. Several servers are a batch, which is all-or-nothing."""

    context: RequestContext
    specs: Sequence[RequestSpec]
    limits: HostLimits
    move: Move | None = None
    allocates: bool = True

    @property
    def uuids(self) -> frozenset[str]:
        return frozenset(spec.instance_uuid for spec in self.specs)

    @property
    def is_batch(self) -> bool:
        return len(self.specs) > 1


def with_constraints(conn: Connection, spec: RequestSpec, settings: Settings) -> RequestSpec:
    """Return a stored request with its current ``constraints``."""
    spec = as_judged(spec)
    if named := spec.hints.get(SAME_HOST_HINT):  # a deleted server must not block a later move or unshelve
        spec = replace(spec, hints={**spec.hints, SAME_HOST_HINT: tuple(servers.get_many(conn, named))})
    found = server_groups.constraints(conn, spec)
    volumes = volume_places.of_server(conn, spec.instance_uuid, settings.service_down_time)
    if volumes and not uses_cinder(settings):
        found = replace(found, volumes=volumes, volume_rooms=volume_places.rooms(conn))
    if settings.limit_tenants_to_placement_aggregate:
        found = replace(found, project_has_aggregate=aggregates.has_tenant_filter_for(conn, spec.project_id))
    if names := optional_shares(conn, spec):
        found = replace(found, withdrawn_shares=frozenset(names - shares.of_project(conn, spec.project_id).keys()))
    if spec.pins_memory:
        found = replace(found, origin=origins.of_request(conn, spec))
    if spec.home is not None and spec.force_host is None:
        found = replace(found, home_is_down=not volume_places.is_up(conn, spec.home, settings.service_down_time))
    if spec.starts_without_gpus:
        offered = flavors.find(conn, is_public=None, include_disabled=False)
        found = replace(found, device_needs=device_needs((*offered, spec.full_flavor)))
    if failed := host_failures.hosts(conn, utcnow()):
        found = replace(found, failed_hosts=failed)
    return replace(spec, constraints=found)


def optional_shares(conn: Connection, spec: RequestSpec) -> tuple[str, ...]:
    """Return the shares that the server can do without once they are withdrawn. A host builds no new server without."""
    names = requested_shares(spec.hints)
    return () if names and servers.awaiting_claim(conn, [spec.instance_uuid]) else names


class Coordinator:
    """Schedules one request at a time, so that two do not choose one device. Others run while it waits for Placement."""

    def __init__(
        self,
        database: Database,
        settings: Settings,
        snapshot: SnapshotCache,
        options: SelectionOptions,
        placement: PlacementClient | None,
    ) -> None:
        self._database = database
        self._settings = settings
        self._snapshot = snapshot
        self._options = options
        self._placement = placement
        self._lock = threading.Condition(threading.Lock())  # guards the fields below
        self._cache = options.new_cache()
        self._pending = PendingServers(options.packing)
        self._awaiting_placement: dict[str, Request] = {}  # the requests that wait for Placement, by server
        self._waiting_for_deletes = 0

    def hosts(self) -> Fleet:
        """Return the hosts as the next request would see them, with the pending servers counted."""
        with self._lock, self._database.read() as conn:
            return self._pending.applied(self._read_hosts(conn, frozenset()))

    def schedule(self, request: Request) -> Outcome:
        """Select hosts and allocate. After a refusal, wait for the requests or deletes that could end it, and retry."""
        deadline = time.monotonic() + DELETE_WAIT_SECONDS
        seen_deletes: set[str] = set()
        with self._lock:
            for attempt in count(1):
                request, fleet = self._load(request)
                others = dict(self._awaiting_placement)
                with self._mark_awaiting_placement(request):
                    outcome = self._attempt(request, fleet)
                if outcome.selections is not None:
                    break
                others |= self._awaiting_placement
                pending = self._pending.servers
                # A batch may delete its allocations again, so Placement's refusals are not final while one runs.
                batch = request.is_batch or any(other.is_batch for other in others.values())
                final_refusals = 0 if batch else _refused_by_placement(outcome)
                if (others or pending) and self._count_hosts(request, fleet) > final_refusals:
                    outcome = replace(outcome, pending=len(pending))
                    if others and attempt < MAX_ATTEMPTS:
                        self._lock.wait_for(
                            partial(self._awaiting_placement.keys().isdisjoint, others), REQUEST_WAIT_SECONDS
                        )
                        continue
                if not self._wait_for_deletes(request, fleet, seen_deletes, deadline):
                    break
        return outcome

    def _load(self, request: Request) -> tuple[Request, Fleet]:
        """Read the constraints and the hosts in one snapshot, so that no server is counted twice."""
        with self._database.read() as conn:
            specs = [with_constraints(conn, spec, self._settings) for spec in request.specs]
            fleet = self._read_hosts(conn, request.uuids)
            if request.move is not None and request.limits.own_host is not None:
                fleet = without_own_claim(conn, fleet, specs[0], request.move)
        return replace(request, specs=specs), fleet

    def _read_hosts(self, conn: Connection, own_servers: frozenset[str]) -> Fleet:
        self._pending.keep_only(servers.awaiting_claim(conn, self._pending.servers - own_servers))
        return self._snapshot.hosts_in(conn)

    @contextmanager
    def _mark_awaiting_placement(self, request: Request) -> Iterator[None]:
        self._awaiting_placement |= dict.fromkeys(request.uuids, request)
        try:
            yield
        finally:
            for uuid in request.uuids:
                self._awaiting_placement.pop(uuid, None)  # the bus may have delivered the request twice
            self._lock.notify_all()

    def _attempt(self, request: Request, fleet: Fleet) -> Outcome:
        """Schedule the request with the pending servers counted. If it succeeds, new servers become pending too."""
        allocator = None if self._placement is None else partial(self._allocator, self._placement, request, fleet)
        select = partial(
            select_destinations,
            request.context,
            specs=request.specs,
            options=self._options,
            limits=request.limits,
            cache=self._cache,
        )
        expected = self._pending.applied(fleet)
        if request.is_batch and allocator is not None:
            # First check without Placement that all servers fit. Allocations for only some of them would block other
            # requests until they were deleted.
            planned = select(expected)
            if planned.selections is None:
                return planned
            self._add_pending(request, planned.selections)
        selections = None
        try:
            outcome = select(expected, allocator=allocator)
            if outcome.selections is None and (hosts := self._without_pending(request, fleet, outcome)):
                logger.debug("[%s] No host fits beside the pending builds; retrying", request.context.request_id)
                outcome = select(hosts, allocator=allocator)
            selections = outcome.selections
            return outcome
        finally:
            if selections is None and request.is_batch:
                self._delete_allocations(request)
            self._pending.remove(request.uuids)
            if selections is not None and request.move is None:
                self._add_pending(request, selections)

    def _without_pending(self, request: Request, fleet: Fleet, refusal: Outcome) -> Fleet | None:
        """Return the hosts for a second try of a single server, or None if it cannot help.

        A pending server may never claim, so it must not cause a refusal: the claim decides between the two. This does
        not apply to devices in Placement, which it has already allocated, nor to the hosts of a batch.
        """
        if request.is_batch or not self._pending.servers or any(group.resources for group in request.specs[0].groups):
            return None
        hosts = self._pending.applied(fleet, only_batch_hosts=True)
        return hosts if self._count_hosts(request, hosts) > _refused_by_placement(refusal) else None

    def _allocator(self, client: PlacementClient, request: Request, fleet: Fleet, spec: RequestSpec) -> Allocate:
        """Return a function that allocates with the lock released, and counts the server as pending meanwhile.

        If two requests still choose the same resources, Placement or the claim refuses one.
        """
        allocator = Allocator(
            client, request.context, spec, self._options.packing, write=request.allocates, move=request.move
        )

        def allocate(state: HostState) -> Selection | Reason:
            node = state.compute_node_id
            plan = allocator.plan(state, partial(self._provider_records, node))
            self._pending.add(node, spec, plan.providers if plan else NO_CHOICE, in_batch=request.is_batch)
            with self._unlocked():
                result = allocator.allocate(with_placement_pools(state, fleet.get(node) or state), plan)
            if isinstance(result, Reason):
                self._pending.remove([spec.instance_uuid])
            else:
                self._pending.add(node, spec, result.providers, in_batch=request.is_batch)
            return result

        return allocate

    def _provider_records(self, compute_node_id: int) -> list[providers.ProviderRecord]:
        with self._database.read() as conn:
            return providers.of_node(conn, compute_node_id)

    def _add_pending(self, request: Request, selections: Sequence[Selection]) -> None:
        for spec, selection in zip(request.specs, selections, strict=True):
            self._pending.add(selection.compute_node_id, spec, selection.providers, in_batch=request.is_batch)

    def _delete_allocations(self, request: Request) -> None:
        """Undo a failed batch at once, because other requests wait for it. After an error, the conductor does it."""
        if self._placement is not None:
            with self._unlocked(), suppress(JetbridgeError):
                for uuid in request.uuids:
                    self._placement.by(SOURCE, request.context, uuid).delete_allocations(uuid)

    def _wait_for_deletes(self, request: Request, fleet: Fleet, seen: set[str], deadline: float) -> bool:
        """Wait briefly for deletes that would make the request fit. Return whether to schedule again.

        A user who deletes a server and at once boots another expects it to get the same devices. Finished deletes are
        added to ``seen``, so that each causes only one retry.
        """
        since = utcnow() - timedelta(seconds=DELETE_WAIT_SECONDS)
        with self._database.read() as conn:
            finished = {uuid: node for uuid, node in consumers.deleted_since(conn, since).items() if uuid not in seen}
            freed = after_deletes(conn, fleet, finished | consumers.being_deleted(conn, since))
        seen.update(finished)
        if freed is fleet or time.monotonic() >= deadline or not self._count_hosts(request, freed):
            return False
        if finished:
            return True
        if self._waiting_for_deletes >= self._settings.workers // 4:  # the deletes need worker threads too
            return False
        self._waiting_for_deletes += 1
        try:
            while time.monotonic() < deadline:
                self._lock.wait(DELETE_POLL_SECONDS)
                with self._database.read() as conn:
                    if consumers.deleted_since(conn, since).keys() - seen:
                        return True
            return False
        finally:
            self._waiting_for_deletes -= 1

    def _count_hosts(self, request: Request, fleet: Fleet) -> int:
        """Count the hosts that pass the filters for the last server, or return 0 unless all servers pass. Logs nothing."""
        outcome = select_destinations(None, fleet, request.specs, self._options, request.limits, self._cache)
        return sum(group.host_count for group in outcome.last_verdicts if group.passed)

    @contextmanager
    def _unlocked(self) -> Iterator[None]:
        self._lock.release()
        try:
            yield
        finally:
            self._lock.acquire()


def _refused_by_placement(outcome: Outcome) -> int:
    """Count the hosts that Placement refused for the last server, for a reason other than a lost race.

    If no more hosts than this pass the filters without pending servers, those servers did not cause the refusal.
    """
    return sum(
        group.host_count
        for group in outcome.last_verdicts
        if group.filter == PLACEMENT and group.reason is not None and group.reason.rule != CONFLICT
    )
