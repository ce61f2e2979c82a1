"""The scheduler service: its message handlers, and the coordination of concurrent requests."""

from __future__ import annotations

import logging
import random
import threading
import time
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import replace
from datetime import timedelta
from functools import cache, partial
from itertools import count

from jetbridge.config.settings import Settings
from jetbridge.db import (
    aggregates,
    claims,
    consumers,
    device_health,
    device_kinds,
    pci_devices,
    providers,
    request_specs,
    servers,
    verdicts,
    vgpu_cards,
)
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.errors import JetbridgeError, NoValidHost, ServerNotFound
from jetbridge.model.context import RequestContext
from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.verdict import Selection
from jetbridge.pci.existing import Existing
from jetbridge.pci.keep import owned_by
from jetbridge.placement.client import PlacementClient
from jetbridge.placement.names import resource_class_name
from jetbridge.reasons import Reason
from jetbridge.rpc import payloads, replies
from jetbridge.rpc.bus import Handler
from jetbridge.scheduler.absent import with_absent_devices
from jetbridge.scheduler.capacity import CapacityCounter
from jetbridge.scheduler.cards import Card, cards_of
from jetbridge.scheduler.constraints import resolved
from jetbridge.scheduler.consume import with_reported
from jetbridge.scheduler.drain import plan_drain
from jetbridge.scheduler.dry_run import DryRunner
from jetbridge.scheduler.filters.base import FilterFactory
from jetbridge.scheduler.filters.load import (
    ON_REBUILD,
    active_filters,
    ignored_properties,
    installed_filters,
    needs_io_ops,
    needs_pools,
    skipped_filters,
)
from jetbridge.scheduler.filters.reported import PlacementFilter
from jetbridge.scheduler.filters.unsupported import require_filters
from jetbridge.scheduler.fleet import Fleet
from jetbridge.scheduler.inflight import InFlight
from jetbridge.scheduler.leaving import emptied
from jetbridge.scheduler.memo import Memo
from jetbridge.scheduler.moves import ClaimClient, reworded, without_claim
from jetbridge.scheduler.offers import Offer, offers_of
from jetbridge.scheduler.placement import Placing
from jetbridge.scheduler.placement_reasons import NO_ROOM
from jetbridge.scheduler.select import (
    PLACEMENT,
    Choosing,
    Outcome,
    Place,
    Placer,
    Random,
    failure,
    select_destinations,
    with_true_hints,
)
from jetbridge.scheduler.snapshot import SnapshotCache
from jetbridge.scheduler.weighers import WeigherOptions

logger = logging.getLogger(__name__)

TOPIC = "scheduler"

MOST_LOOKS = 4
"""The maximum number of scheduling passes for a request that concurrent requests block."""

PATIENCE_SECONDS = 15.0
"""The timeout for waiting on concurrent requests. Each runs on its own thread, so the wait cannot deadlock."""

LEAVING_SECONDS = 5.0
"""The timeout for waiting on pending deletes. A delete that takes longer is presumed stuck."""

LEAVING_PAUSE_SECONDS = 0.05

Hosts = tuple[tuple[Selection, ...], ...]


class SchedulerManager:
    """Serves the scheduler's topic, one per process.

    ``placement`` is None only in tests; no allocations are written then. ``installed`` has extra filters by name, and
    defaults to those of the installed packages.
    """

    def __init__(
        self,
        database: Database,
        settings: Settings,
        *,
        placement: PlacementClient | None = None,
        snapshot: SnapshotCache | None = None,
        installed: Mapping[str, FilterFactory] | None = None,
        rng: Random | None = None,
    ) -> None:
        self._database = database
        self._settings = settings
        installed = installed_filters() if installed is None else installed
        self._missing_filters = skipped_filters(settings, installed)
        self._snapshot = snapshot or SnapshotCache(
            database,
            service_down_time=settings.service_down_time,
            with_pools=needs_pools(settings),
            with_io_ops=needs_io_ops(settings),
        )
        require_filters(settings, installed)
        filters = active_filters(settings, installed)
        self._choosing = Choosing(
            filters=filters if placement is None else (PlacementFilter(), *filters),
            random=rng or random.Random(),
            alternates=max(settings.max_attempts - 1, 0),
            weighing=WeigherOptions.from_settings(settings),
            host_subset_size=settings.host_subset_size,
            shuffle_best=settings.shuffle_best_same_weighed_hosts,
            packing=settings.packing_host_numa_cells_allocation_strategy,
        )

        self._placement = placement
        self._devices_in_placement = placement is not None and settings.pci_in_placement
        self._memo = Memo(self._choosing.filters, packing=self._choosing.packing)
        self._capacity = CapacityCounter(self._choosing, placement)
        self._dry_runner = DryRunner(self._choosing, placement)
        self._in_flight = InFlight(settings.packing_host_numa_cells_allocation_strategy)
        self._choosing_alone = threading.Condition(threading.Lock())
        """Serialises host selection, so that two requests do not choose one device. Released during Placement calls."""
        self._undecided: dict[str, bool] = {}
        """The servers being scheduled now.

        True marks a request for several servers, whose allocations may be undone.
        """
        self._awaiting = 0
        self._most_awaiting = settings.workers // 4

    def handlers(self) -> Mapping[str, Handler]:
        """Return the handlers for ``Bus.serve("scheduler", ...)``."""
        return {
            "select_destinations": self.handle_select_destinations,
            "select_move": self.handle_select_move,
            "check_image": self.handle_check_image,
            "describe_filters": self.handle_describe_filters,
            "dry_run": self.handle_dry_run,
            "plan_drain": self.handle_plan_drain,
            "count_capacity": self.handle_count_capacity,
        }

    def handle_dry_run(self, context: RequestContext, payload: payloads.DryRunRequest) -> replies.DryRun:
        """Return where ``count`` servers of a request spec would go, or why they do not fit."""

        def refine(outcome: Outcome, specs: Sequence[RequestSpec]) -> Outcome:
            return with_true_hints(
                with_absent_devices(outcome, specs, self._device_kinds), specs, cache(self._existing)
            )

        with self._database.read() as conn:
            spec = resolved(conn, request_specs.from_json(payload["spec"]), self._settings)
        with self._choosing_alone:
            fleet = self._in_flight.applied(self._look(())[1])
        named = payload["name_hosts"]
        result = self._dry_runner.run(context, fleet, spec, payload["count"], name_hosts=named, refine=refine)
        return {
            "placeable": result.hosts.total(),
            "placements": [{"host": host, "servers": number} for host, number in result.hosts.items() if named],
            "findings": [finding.to_message() for finding in result.findings],
        }

    def handle_count_capacity(self, context: RequestContext, payload: payloads.RequestSpecs) -> replies.Capacity:
        """Return how many more servers fit for each request spec, and the reason if none does."""
        with self._database.read() as conn:
            specs = [resolved(conn, request_specs.from_json(spec), self._settings) for spec in payload["specs"]]
        counted = self._capacity.count(context, self._snapshot.hosts(), specs)
        existing = cache(self._existing)
        return {
            "capacity": [
                {"fits": each.fits, "reason": failure(each.refusal, [spec], existing) if each.refusal else None}
                for spec, each in zip(specs, counted, strict=True)
            ]
        }

    def handle_plan_drain(self, context: RequestContext, payload: payloads.PlanDrain) -> replies.DrainPlan:
        with self._database.read() as conn:
            specs = [resolved(conn, request_specs.from_json(spec), self._settings) for spec in payload["specs"]]
        fleet, existing = self._snapshot.hosts(), cache(self._existing)

        def explain(outcome: Outcome, refused: Sequence[RequestSpec]) -> str:
            return failure(with_absent_devices(outcome, refused, self._device_kinds), refused, existing)

        moves = plan_drain(context, fleet, payload["host"], specs, self._choosing, self._placement, explain)
        return {"moves": [{"server": server, "destination": host, "reason": reason} for server, host, reason in moves]}

    def handle_check_image(self, context: RequestContext, payload: payloads.CheckImage) -> replies.ImageRefusals:
        """Return the reasons why a host refuses the image of a rebuild."""
        spec, fleet = request_specs.from_json(payload["spec"]), self._snapshot.hosts()
        filters = [one for one in self._choosing.filters if one.name in ON_REBUILD]
        reasons = (one.check(fleet[place], spec) for place in fleet.named([payload["host"]]) for one in filters)
        return {"refusals": [reason.text for reason in reasons if reason is not None]}

    def handle_describe_filters(self, context: RequestContext, payload: payloads.Empty) -> replies.Filters:
        """Return the active filters, the enabled ones that do not exist, and aggregate properties without effect."""
        active = [one.name for one in self._choosing.filters]
        with self._database.read() as conn:
            ignored = ignored_properties(aggregates.metadata_keys(conn), active)
        return {"active": active, "missing": self._missing_filters, "ignored_properties": ignored}

    def handle_select_destinations(
        self, context: RequestContext, payload: payloads.SelectDestinations
    ) -> replies.Destinations:
        """Return the host and its alternates for each server.

        Raises ``NoValidHost``, or ``ServerNotFound`` if a server has no request spec.
        """
        chosen = self.select(context, payload["server_uuids"], payload.get("exclude_hosts", ()))
        return {"selections": [[selection.to_message() for selection in hosts] for hosts in chosen]}

    def handle_select_move(self, context: RequestContext, payload: payloads.SelectMove) -> replies.MoveDestination:
        """Return the selection and the full allocation for a server's new claim. Raises ``NoValidHost``."""
        assert self._placement is not None
        uuid, excluded = payload["server_uuid"], frozenset(payload["exclude_hosts"])
        with self._choosing_alone, self._database.read() as conn:
            spec = resolved(conn, request_specs.from_json(payload["spec"]), self._settings)
            source, fleet = claims.current(conn, servers.get(conn, uuid)), self._snapshot.hosts_in(conn)
            exclusions = [excluded]
            owned = owned_by(pci_devices.of_claim(conn, source), source.uuid) if source else {}
            if source is not None and source.host not in excluded:
                fleet = without_claim(conn, fleet, source)
                exclusions.insert(0, frozenset(state.host for state in fleet) - {source.host})
        client = ClaimClient(self._placement.transport, claim=payload["claim_uuid"], held=payload["held"])

        def placer(spec: RequestSpec) -> Place:
            packing = self._choosing.packing
            return Placing(client, context, spec, packing, cards=self._cards, held=client.held, owned=owned).place

        for hosts in exclusions:
            outcome = reworded(select_destinations(context, fleet, [spec], self._choosing, hosts, None, placer))
            if outcome.selections is not None:
                break
        outcome = with_absent_devices(outcome, [spec], self._device_kinds)
        existing = cache(self._existing)
        results = with_true_hints(outcome, [spec], existing).verdicts[uuid]
        self._database.write(
            lambda conn: verdicts.store(conn, uuid, context.request_id, verdicts.passes(conn, uuid) + 1, results)
        )
        if outcome.selections is None:
            raise NoValidHost(reason=failure(outcome, [spec], existing))
        selection = outcome.selections[0][0]
        return {
            "selection": selection.to_message(),
            "spec": request_specs.to_json(_served(spec, selection)),
            "allocation": {provider: dict(amounts) for provider, amounts in client.chosen.items()},
        }

    def select(self, context: RequestContext, server_uuids: Sequence[str], exclude_hosts: Sequence[str] = ()) -> Hosts:
        """Select a host and alternates for each server of one request, and store the filter results with the servers."""
        specs, outcome = self._decide(context, server_uuids, frozenset(exclude_hosts))
        outcome = with_absent_devices(outcome, specs, self._device_kinds)
        existing = cache(self._existing)
        self._keep(context, specs, with_true_hints(outcome, specs, existing))
        if outcome.selections is None:
            reason = failure(outcome, specs, existing)
            logger.info("[%s] [instance: %s] %s", context.request_id, list(outcome.verdicts)[-1], reason)
            raise NoValidHost(reason=reason)
        for uuid, hosts in zip(server_uuids, outcome.selections, strict=True):
            logger.info(
                "[%s] [instance: %s] Selected host %s, alternates: %s",
                context.request_id,
                uuid,
                hosts[0].host,
                ", ".join(selection.host for selection in hosts[1:]) or "none",
            )
        return outcome.selections

    def _decide(
        self, context: RequestContext, server_uuids: Sequence[str], exclude_hosts: frozenset[str]
    ) -> tuple[Sequence[RequestSpec], Outcome]:
        """Schedule the request, and retry if its refusal may be temporary.

        The resources may have been counted for a concurrent request that does not get them, or be held by a server that
        is being deleted.
        """
        asking = frozenset(server_uuids)
        several = len(asking) > 1
        patience = time.monotonic() + LEAVING_SECONDS
        gone: set[str] = set()
        with self._choosing_alone:
            for looks in count(1):
                specs, now = self._look(server_uuids)
                others = dict(self._undecided)
                self._undecided |= dict.fromkeys(asking, several)
                try:
                    outcome = self._choose(context, specs, now, exclude_hosts)
                finally:
                    for uuid in asking:
                        self._undecided.pop(uuid, None)  # the bus may have delivered the request twice
                    self._choosing_alone.notify_all()
                others |= self._undecided
                if outcome.selections is not None:
                    break
                expected = self._in_flight.servers - asking
                final = 0 if several or any(others.values()) else _refused_by_placement(outcome)
                counted = bool(others or expected) and self._places(specs, now, exclude_hosts) > final
                if counted:
                    outcome = replace(outcome, beside=len(expected))
                if counted and others and looks < MOST_LOOKS:
                    self._choosing_alone.wait_for(partial(self._undecided.keys().isdisjoint, others), PATIENCE_SECONDS)
                elif not self._somebody_left(specs, now, exclude_hosts, gone, patience):
                    break
        return specs, outcome

    def _somebody_left(
        self,
        specs: Sequence[RequestSpec],
        now: Fleet,
        exclude_hosts: Collection[str],
        gone: set[str],
        patience: float,
    ) -> bool:
        """Wait briefly for pending deletes that would make the request fit. Return whether to schedule again.

        A user who deletes a server and at once boots another expects it to get the same devices. Finished deletes are
        added to the set passed in, so that each causes only one retry. Only a few requests may wait at a time, because
        the deletes need worker threads too.
        """
        began = utcnow() - timedelta(seconds=LEAVING_SECONDS)
        with self._database.read() as conn:
            left = {uuid: node for uuid, node in consumers.deleted_since(conn, began).items() if uuid not in gone}
            then = emptied(conn, now, left | consumers.being_deleted(conn, began))
        gone.update(left)
        if then is now or time.monotonic() >= patience or not self._places(specs, then, exclude_hosts):
            return False
        if left:
            return True
        if self._awaiting >= self._most_awaiting:
            return False
        self._awaiting += 1
        try:
            while time.monotonic() < patience:
                self._choosing_alone.wait(LEAVING_PAUSE_SECONDS)
                with self._database.read() as conn:
                    if consumers.deleted_since(conn, began).keys() - gone:
                        return True
            return False
        finally:
            self._awaiting -= 1

    def _look(self, server_uuids: Sequence[str]) -> tuple[list[RequestSpec], Fleet]:
        """Read the request specs and the hosts in one snapshot, so that no server counts as both placed and pending."""
        with self._database.read() as conn:
            found = request_specs.get_many(conn, server_uuids)
            for uuid in server_uuids:
                if uuid not in found:
                    raise ServerNotFound(server=uuid)
            if self._in_flight.servers:
                self._in_flight.keep_only(servers.waiting(conn, self._in_flight.servers - found.keys()))
            return [resolved(conn, found[uuid], self._settings) for uuid in server_uuids], self._snapshot.hosts_in(conn)

    def _choose(
        self, context: RequestContext, specs: Sequence[RequestSpec], now: Fleet, exclude_hosts: frozenset[str]
    ) -> Outcome:
        asking = {spec.instance_uuid for spec in specs}
        expected = self._in_flight.applied(now)
        several = len(specs) > 1
        placer = self._placer(context, of_several=several)

        def known(state: HostState) -> HostState:
            """Drop the guesses about pending servers' devices where Placement has the real allocations."""
            place = now.place_of(state.compute_node_id) if self._devices_in_placement else None
            return state if place is None else with_reported(state, now[place].pools or ())

        def choose(fleet: Fleet, placer: Placer | None) -> Outcome:
            choosing, memo = self._choosing, self._memo
            return select_destinations(context, fleet, specs, choosing, exclude_hosts, memo, placer, known)

        selected = written = False
        try:
            if several and placer is not None:
                # First check without Placement that all servers fit. Allocations for only some of them would block
                # other requests until they were deleted.
                planned = choose(expected, None)
                if planned.selections is None:
                    return planned
                self._expect(specs, planned)
            written = several
            outcome = choose(expected, placer)
            if outcome.selections is None and not several and not self._devices_in_placement:
                # A pending server may never claim, so it must not cause a refusal: the claim decides, or Placement if
                # it tracks the devices. Requests for several servers are all-or-nothing, so the hosts promised to them
                # still count their pending servers.
                promised = self._in_flight.applied(now, where_promised=True)
                final = _refused_by_placement(outcome)
                if promised is not expected and self._places(specs, promised, exclude_hosts) > final:
                    logger.debug(
                        "[%s] No host fits when pending builds are counted; retrying without them", context.request_id
                    )
                    outcome = choose(promised, placer)
            selected = outcome.selections is not None
            return outcome
        finally:
            if selected:
                self._expect(specs, outcome)
            else:
                if written:
                    self._take_back(context, asking)
                self._in_flight.forget(asking)

    def _places(self, specs: Sequence[RequestSpec], fleet: Fleet, exclude_hosts: Collection[str]) -> int:
        """Count the hosts that pass the filters for the last server, ignoring Placement. Return 0 unless all servers
        fit.

        This is only a probe, so it logs nothing.
        """
        outcome = select_destinations(None, fleet, specs, self._choosing, exclude_hosts, self._memo)
        if outcome.selections is None:
            return 0
        return sum(group.host_count for group in outcome.verdicts[specs[-1].instance_uuid] if group.passed)

    def _take_back(self, context: RequestContext, server_uuids: Collection[str]) -> None:
        """Delete the allocations of a request whose servers do not all fit, because other requests wait for them.

        Errors are ignored: the conductor deletes the allocations again when it fails the builds.
        """
        if self._placement is None:
            return
        with self._letting_others(), suppress(JetbridgeError):
            for uuid in server_uuids:
                self._placement.by(TOPIC, context, uuid).delete_allocations(uuid)

    @contextmanager
    def _letting_others(self) -> Iterator[None]:
        """Release the selection lock, so that other requests can be scheduled while this one waits for Placement."""
        self._choosing_alone.release()
        try:
            yield
        finally:
            self._choosing_alone.acquire()

    def _expect(self, specs: Sequence[RequestSpec], outcome: Outcome) -> None:
        for spec, hosts in zip(specs, outcome.selections or (), strict=True):
            self._in_flight.add(hosts[0].compute_node_id, spec, hosts[0].providers, of_several=len(specs) > 1)

    def _placer(self, context: RequestContext, *, of_several: bool) -> Placer | None:
        if self._placement is None:
            return None
        client = self._placement
        packing = self._choosing.packing
        return lambda spec: self._beside_others(
            spec, Placing(client, context, spec, packing, cards=self._cards), of_several=of_several
        )

    def _device_kinds(self, hosts: Collection[str]) -> Mapping[str, set[str]]:
        with self._database.read() as conn:
            return device_kinds.by_host(conn, hosts)

    def _existing(self) -> Sequence[Existing]:
        with self._database.read() as conn:
            kinds = pci_devices.existing(conn)
        return [
            replace(kind, resource_class=resource_class_name(kind.resource_class, kind.vendor_id, kind.product_id))
            for kind in kinds
        ]

    def _offers(self, state: HostState) -> Sequence[Offer]:
        with self._database.read() as conn:
            records = providers.of_node(conn, state.compute_node_id)
        return offers_of(records, state.pools or (), self._in_flight.allocated(state.compute_node_id))

    def _cards(self, state: HostState) -> Sequence[Card]:
        with self._database.read() as conn:
            problems = device_health.problems(conn, state.compute_node_id)
            stored = vgpu_cards.of_node(conn, state.compute_node_id)
            return cards_of(providers.of_node(conn, state.compute_node_id), state.hypervisor_hostname, problems, stored)

    def _beside_others(self, spec: RequestSpec, placing: Placing, *, of_several: bool) -> Place:
        """Wrap ``placing.place`` so that it releases the selection lock while it waits for Placement.

        Meanwhile, other requests count the server as pending on the host being tried. If two still choose the same
        resources, Placement or the claim refuses one.
        """

        def placed(state: HostState) -> Selection | Reason:
            self._in_flight.forget({spec.instance_uuid})
            offers = self._offers(state) if spec.pci_requests and self._devices_in_placement else ()
            self._in_flight.add(state.compute_node_id, spec, placing.expected(state, offers), of_several=of_several)
            with self._letting_others():
                answer = placing.place(state, offers)
            if isinstance(answer, Reason):
                self._in_flight.forget({spec.instance_uuid})
            else:
                self._in_flight.add(state.compute_node_id, spec, answer.providers, of_several=of_several)
            return answer

        return placed

    def _keep(self, context: RequestContext, specs: Sequence[RequestSpec], outcome: Outcome) -> None:
        """Store the filter results and the chosen providers.

        Delete the allocation of a server whose build ended meanwhile: the build's own cleanup may have run before the
        allocation was written.
        """
        placed = dict(zip((spec.instance_uuid for spec in specs), outcome.selections or (), strict=False))

        def store(conn: Connection) -> frozenset[str]:
            for uuid, answers in outcome.verdicts.items():
                verdicts.store(conn, uuid, context.request_id, verdicts.passes(conn, uuid) + 1, answers)
            for spec in specs:
                if spec.groups and spec.instance_uuid in placed:
                    request_specs.save(conn, _served(spec, placed[spec.instance_uuid][0]))
            return consumers.may_keep_allocation(conn, placed)

        entitled = self._database.write(store)
        if self._placement is not None:
            for uuid in placed.keys() - entitled:
                self._placement.by(TOPIC, context, uuid).delete_allocations(uuid)


def _refused_by_placement(outcome: Outcome) -> int:
    """Count the hosts that Placement refused for the last server, for a reason other than a lost race.

    If no more hosts than this pass the filters without pending servers, those servers did not cause the refusal.
    """
    *_, groups = outcome.verdicts.values()
    return sum(
        group.host_count
        for group in groups
        if group.filter == PLACEMENT and group.reason is not None and group.reason.rule != NO_ROOM
    )


def _served(spec: RequestSpec, selection: Selection) -> RequestSpec:
    providers = selection.providers
    groups = tuple(replace(group, providers=providers.get(group.requester_id, ())) for group in spec.groups)
    return replace(spec, groups=groups)
