"""Dry runs and drain plans: scheduling that records and reserves nothing.

``guard`` knows the resources that are promised to waiting requests or reservations, and the preemptible servers.
"""

from __future__ import annotations

import threading
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache, partial
from itertools import chain, islice, zip_longest
from typing import NamedTuple
from uuid import uuid4

from jetbridge.findings import ERROR, INFO, WARNING, Finding
from jetbridge.model.context import RequestContext
from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.verdict import Selection, VerdictGroup
from jetbridge.pci.choice import Choice
from jetbridge.pci.nvlink import splits_bridges
from jetbridge.pci.pool import Group, Level
from jetbridge.placement.client import PlacementClient
from jetbridge.placement.snapshot import PlacementSnapshot, ProviderTrees
from jetbridge.reasons import OTHER_DEVICES, Reason, counted
from jetbridge.scheduler.allocation import Allocator
from jetbridge.scheduler.consume import consumed, predict_fit
from jetbridge.scheduler.devices import DeviceMatcher
from jetbridge.scheduler.explain import refusal_finding
from jetbridge.scheduler.filters.devices import PciPassthroughFilter
from jetbridge.scheduler.filters.numa import NUMATopologyFilter
from jetbridge.scheduler.fleet import Fleet
from jetbridge.scheduler.moves import LEAVING_OR_FAILED
from jetbridge.scheduler.queue.guard import Guard
from jetbridge.scheduler.remedies import smallest_change
from jetbridge.scheduler.select import (
    CHOSEN,
    EXCLUDED,
    NO_LIMITS,
    PLACEMENT,
    PROMISED,
    AllocatorFactory,
    HostLimits,
    Outcome,
    SelectionOptions,
    select_destinations,
)
from jetbridge.sentences.message import ADMIN, Reader, own

MAX_REASONS = 4
"""The number of refusal kinds to show, so that the result fits one screen."""

AFTER_HAND_OVER = Reason(CHOSEN, "chosen, once preemptible servers have stopped or reserved devices are handed over")

SAMPLED_HOSTS = 64
"""Changes to the request are tried on about this many hosts, taken from those that came closest to fitting."""


class DryRun(NamedTuple):
    """``hosts`` counts the servers that would go to each host, up to the first that does not fit.

    ``reasons`` says why each of those hosts was first chosen.
    """

    hosts: Counter[str]
    reasons: Mapping[str, Reason]
    findings: Sequence[Finding]


class DryRunner:
    """Has its own cache of filter results, so that it never blocks scheduling. Thread-safe.

    ``explain`` is ``Explainer.explain``. The methods raise ``PlacementUnavailable``.
    """

    def __init__(
        self,
        options: SelectionOptions,
        placement: PlacementClient | None,
        explain: Callable[[Outcome, Sequence[RequestSpec]], tuple[Outcome, str]] = lambda outcome, specs: (outcome, ""),
    ) -> None:
        self._options = options
        self._placement = placement
        self._explain = explain
        self._cache = options.new_cache()
        self._stages = [EXCLUDED, *(each.name for each in options.filters), PLACEMENT, PROMISED]
        self._lock = threading.Lock()

    def run(
        self,
        context: RequestContext,
        fleet: Fleet,
        spec: RequestSpec,
        count: int,
        *,
        name_hosts: bool = True,
        guard: Guard | None = None,
        limits: HostLimits = NO_LIMITS,
    ) -> DryRun:
        """Place ``count`` servers. If none fits, look for the smallest change that would help."""
        specs = [replace(spec, instance_uuid=str(uuid4())) for _ in range(count)]
        outcome = self._select(
            fleet, specs, limits._replace(promised=guard.refusals if guard else None), self._allocator(context, specs)
        )
        verdicts = chain.from_iterable(outcome.verdicts.values())
        chosen = [(each.hosts[0], each.reason) for each in verdicts if each.reason and each.reason.rule == CHOSEN]
        hosts, reasons = Counter(host for host, _ in chosen), dict(reversed(chosen))
        if outcome.selections is not None:
            lost_links = self._split_bridges(fleet, specs, outcome.selections)
            return DryRun(hosts, reasons, [*self._missing_filters(spec), *lost_links])
        if len(later := guard.after_hand_over(specs) if guard else ()) > hosts.total():
            hosts, reasons = Counter(later), dict.fromkeys(later, AFTER_HAND_OVER) | reasons
            if len(later) == count:
                return DryRun(hosts, reasons, list(self._missing_filters(spec)))
        groups = sorted(self._explain(outcome, specs)[0].last_verdicts, key=self._closeness_to_passing, reverse=True)
        reader = _reader(fleet, name_hosts)
        refusals = list(_refusal_findings(groups, reader))
        if hosts:
            cause, fix = f"only {hosts.total()} of {count} servers fit", f"request {counted(hosts.total(), 'server')}"
        elif not refusals:
            cause, fix = "no compute host is known", "start a compute service"
        elif groups[0].filter == PROMISED:
            cause, fix = "the hosts that fit are promised to others", refusals[0].fix
        else:
            change = smallest_change(spec, _sample_hosts(fleet, groups), partial(self._fits, context))
            cause = f"no host fits ({counted(len(fleet), 'host')} checked)"
            fix = f"{reader.read(own(change))} (then at least one server fits)" if change else refusals[0].fix
        return DryRun(
            hosts, reasons, [Finding("request.no-host", ERROR, f"flavor {spec.flavor.name}", cause, fix), *refusals]
        )

    def plan_drain(
        self,
        context: RequestContext,
        fleet: Fleet,
        host: str,
        specs: Sequence[RequestSpec],
        guard: Guard | None = None,
        for_later_start: Callable[[HostLimits, RequestSpec], HostLimits] = lambda limits, spec: limits,
    ) -> Iterator[tuple[str, str | None, str | None]]:
        """Yield each server's UUID with a destination, or with the reason why there is none.

        The largest go first, so that small ones do not fragment the only host that fits them. ``for_later_start``
        excludes the hosts on which a released server could never start.
        """
        allocator, limits = self._allocator(context, specs), HostLimits([host], LEAVING_OR_FAILED)
        planned: list[tuple[RequestSpec, str]] = []
        if guard is not None:
            limits = limits._replace(promised=lambda spec, _: guard.refusals(spec, planned))
        for spec in sorted(specs, key=_size_key, reverse=True):
            server_limits = for_later_start(limits, spec) if spec.omitted else limits
            outcome = self._select(fleet, [spec], server_limits, allocator)
            if outcome.selections is None:
                later = guard.host_after_hand_over(spec, planned, server_limits.excluded) if guard else None
                planned += [(spec, later)] if later else []
                yield spec.instance_uuid, later, None if later else self._explain(outcome, [spec])[1]
                continue
            (chosen,) = outcome.selections
            (state,) = fleet.states(fleet.named([chosen.host]))
            fleet = fleet.changed([consumed(state, spec, self._options.packing, chosen.providers)])
            planned.append((spec, chosen.host))
            yield spec.instance_uuid, chosen.host, None

    def _select(
        self, fleet: Fleet, specs: Sequence[RequestSpec], limits: HostLimits, allocator: AllocatorFactory | None
    ) -> Outcome:
        with self._lock:
            return select_destinations(None, fleet, specs, self._options, limits, self._cache, allocator)

    def _fits(self, context: RequestContext, spec: RequestSpec, hosts: Sequence[HostState]) -> bool:
        allocator = self._allocator(context, [spec])
        return (
            select_destinations(None, Fleet(hosts), [spec], self._options, allocator=allocator).selections is not None
        )

    def _allocator(self, context: RequestContext, specs: Sequence[RequestSpec]) -> AllocatorFactory | None:
        """Return allocators that write nothing to Placement.

        One server needs only queries. Several must see each other's allocations, so they use a copy of Placement.
        """
        client, groups = self._placement, [group for spec in specs for group in spec.groups]
        if client is None or not groups:
            return None
        several = len(specs) > 1
        source = PlacementSnapshot.of(client, ProviderTrees(client.summaries()), groups) if several else client
        return lambda spec: Allocator(source, context, spec, self._options.packing, write=several).allocate

    def _closeness_to_passing(self, group: VerdictGroup) -> tuple[bool, int, int, int]:
        """Rank a refusal by how close its hosts came to passing."""
        reason = group.reason or Reason("", "")
        has_devices = reason.rule != OTHER_DEVICES or bool(reason.after)
        return has_devices, self._stages.index(group.filter or PLACEMENT), reason.after or 0, group.host_count

    def _split_bridges(
        self, fleet: Fleet, specs: Sequence[RequestSpec], selections: Sequence[Selection]
    ) -> list[Finding]:
        """Warn if a server would get GPUs of different NVLink bridges, which depends on the cards that are free now."""
        if sum(request.count for request in specs[0].pci_requests) < 2:
            return []
        states = {each.host: each for each in fleet.states(fleet.named(each.host for each in selections))}
        for spec, chosen in zip(specs, selections, strict=True):
            state = states[chosen.host]
            fitted = predict_fit(state, spec, self._options.packing, chosen.providers)
            if fitted and splits_bridges(_bridges(fitted.choice)):
                cause = "it would get GPUs that no NVLink bridge joins, which exchange data more slowly over PCIe"
                fix = "For linked cards, start it when more GPUs are free"
                return [Finding("request.no-nvlink", WARNING, f"flavor {spec.flavor.name}", cause, fix)]
            states[chosen.host] = consumed(state, spec, self._options.packing, chosen.providers)
        return []

    def _missing_filters(self, spec: RequestSpec) -> Iterator[Finding]:
        needed = {PciPassthroughFilter.name: spec.pci_requests, NUMATopologyFilter.name: spec.numa_topology}
        for name in (name for name, request in needed.items() if request and name not in self._stages):
            cause = f"{name} is not enabled, so the claim on the host can still fail"
            yield Finding("filter.missing", WARNING, "scheduler", cause, "add it to [filter_scheduler]enabled_filters")


def _reader(fleet: Fleet, name_hosts: bool) -> Reader:
    if name_hosts:
        return ADMIN
    return Reader(
        sees_hosts=False, runs_admin_commands=False, host_names=cache(lambda: {state.host for state in fleet})
    )


def _bridges(choice: Choice) -> list[Group]:
    groups = (group for take in choice.taken for group in take.pool.groups)
    return [group for group in groups if group.level is Level.FABRIC and group.size > 1]


def _size_key(spec: RequestSpec) -> tuple[int, int, int]:
    return DeviceMatcher(spec).requested, spec.flavor.memory_mb, spec.flavor.vcpus


def _by_rule(groups: Sequence[VerdictGroup]) -> list[list[VerdictGroup]]:
    """Hosts that one rule refuses are alike only if the same fix helps."""
    kinds: dict[tuple[str | None, ...], list[VerdictGroup]] = {}
    for group in groups:
        rule, hint = (group.reason.rule, group.reason.hint) if group.reason else ("", None)
        kinds.setdefault((group.filter, rule, hint), []).append(group)
    return list(kinds.values())


def _sample_hosts(fleet: Fleet, groups: Sequence[VerdictGroup]) -> list[HostState]:
    """Take hosts from each rule in turn, and within a rule from each reason in turn."""
    names = _interleaved(_interleaved(group.hosts for group in kind) for kind in _by_rule(groups))
    return list(fleet.states(fleet.named(islice(names, SAMPLED_HOSTS))))


def _interleaved(lists: Iterable[Iterable[str]]) -> Iterator[str]:
    return filter(None, chain.from_iterable(zip_longest(*lists)))


def _refusal_findings(groups: Sequence[VerdictGroup], reader: Reader) -> Iterator[Finding]:
    """Show each reason if there are few. Otherwise show one example of each rule."""
    kinds = [[group] for group in groups] if len(groups) <= MAX_REASONS else _by_rule(groups)
    for first, *others in kinds[:MAX_REASONS]:
        total = first.host_count + sum(group.host_count for group in others)
        names = first.hosts[:2] if reader.sees_hosts else ()
        location = ", ".join(names) if names else counted(first.host_count, "host")
        if rest := total - (len(names) or first.host_count):
            location += f" and {rest} similar"
        if first.reason:
            yield refusal_finding(first.filter, first.reason, INFO, location, reader)
