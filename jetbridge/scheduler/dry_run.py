"""Schedule a request without recording or reserving anything."""

from __future__ import annotations

import threading
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import chain, islice, zip_longest
from uuid import uuid4

from jetbridge.findings import ERROR, INFO, WARNING, Finding
from jetbridge.model.context import RequestContext
from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.verdict import VerdictGroup
from jetbridge.placement.client import PlacementClient
from jetbridge.placement.snapshot import PlacementSnapshot, ProviderTrees
from jetbridge.reasons import OTHER_DEVICES, Reason, counted
from jetbridge.scheduler.filters.numa import NUMATopologyFilter
from jetbridge.scheduler.filters.pci import PciPassthroughFilter
from jetbridge.scheduler.findings import refusal_finding
from jetbridge.scheduler.fleet import Fleet
from jetbridge.scheduler.memo import Memo
from jetbridge.scheduler.placement import Placing
from jetbridge.scheduler.remedies import smallest_change
from jetbridge.scheduler.select import PLACEMENT, Choosing, Outcome, Placer, select_destinations

MAX_REASONS = 4
"""The number of refusal kinds to show, so that the result fits one screen."""

SAMPLED_HOSTS = 64
"""Changes to the request are tried on about this many hosts, taken from those that came closest to fitting."""


@dataclass(frozen=True)
class DryRun:
    """``hosts`` counts the servers that would go to each host, up to the first that does not fit."""

    hosts: Counter[str]
    findings: Sequence[Finding] = ()


class DryRunner:
    """Runs dry runs with a separate cache of filter results, so that they never block scheduling. Thread-safe."""

    def __init__(self, choosing: Choosing, placement: PlacementClient | None) -> None:
        self._choosing = replace(choosing, alternates=0)
        self._placement = placement
        self._memo = Memo(choosing.filters, packing=choosing.packing)
        self._stages = [*(each.name for each in choosing.filters), PLACEMENT]
        self._lock = threading.Lock()

    def run(
        self,
        context: RequestContext,
        fleet: Fleet,
        spec: RequestSpec,
        count: int,
        *,
        name_hosts: bool = True,
        refine: Callable[[Outcome, Sequence[RequestSpec]], Outcome] = lambda outcome, specs: outcome,
    ) -> DryRun:
        """Place ``count`` servers. ``refine`` improves the reasons of a refusal. Raises ``PlacementUnavailable``."""
        specs = [replace(spec, instance_uuid=str(uuid4())) for _ in range(count)]
        placer = self._placer(context, spec, count)
        with self._lock:
            outcome = select_destinations(None, fleet, specs, self._choosing, memo=self._memo, placer=placer)
        verdicts = outcome.verdicts.values()
        hosts = Counter(
            each.hosts[0] for groups in verdicts for each in groups if each.reason and each.reason.rule == "chosen"
        )
        if outcome.selections is not None:
            return DryRun(hosts, list(self._unchecked(spec)))
        *_, refused = refine(outcome, specs).verdicts.values()
        groups = sorted(refused, key=self._nearness, reverse=True)
        refusals = list(_refusals(groups, name_hosts))
        if hosts:
            cause, fix = f"only {hosts.total()} of {count} servers fit", f"request {counted(hosts.total(), 'server')}"
        elif not refusals:
            cause, fix = "no compute host is known", "start a compute service"
        else:
            change = smallest_change(spec, _sample(fleet, groups), lambda *what_if: self._fits(context, *what_if))
            cause = f"no host fits ({counted(len(fleet), 'host')} checked)"
            fix = f"{change} (then at least one server fits)" if change else refusals[0].fix
        return DryRun(hosts, [Finding("request.no-host", ERROR, f"flavor {spec.flavor.name}", cause, fix), *refusals])

    def _fits(self, context: RequestContext, spec: RequestSpec, hosts: Sequence[HostState]) -> bool:
        placer = self._placer(context, spec, 1)
        place = placer(spec) if placer else lambda host: None
        passing = (host for host in hosts if not any(each.check(host, spec) for each in self._choosing.filters))
        return any(not isinstance(place(host), Reason) for host in passing)

    def _placer(self, context: RequestContext, spec: RequestSpec, count: int) -> Placer | None:
        """Return a placer that writes nothing to Placement.

        One server needs only queries. Several must see each other's allocations, so they use a copy of Placement.
        """
        client, packing = self._placement, self._choosing.packing
        if client is None or not spec.groups:
            return None
        if count == 1:
            return lambda one: Placing(client, context, one, packing, write=False).place
        copy = PlacementSnapshot.of(client, ProviderTrees(client.summaries()), spec.groups)
        return lambda one: Placing(copy, context, one, packing).place

    def _nearness(self, group: VerdictGroup) -> tuple[bool, int, int, int]:
        """Rank a refusal by how close its hosts came to passing."""
        reason = group.reason or Reason("", "")
        return (
            reason.rule != OTHER_DEVICES or bool(reason.after),
            self._stages.index(group.filter or PLACEMENT),
            reason.after or 0,
            group.host_count,
        )

    def _unchecked(self, spec: RequestSpec) -> Iterator[Finding]:
        for needed, name in (
            (spec.pci_requests, PciPassthroughFilter.name),
            (spec.numa_topology, NUMATopologyFilter.name),
        ):
            if needed and name not in self._stages:
                cause = f"{name} is not enabled, so the claim on the host can still fail"
                yield Finding(
                    "filter.missing", WARNING, "scheduler", cause, "add it to [filter_scheduler]enabled_filters"
                )


def _by_rule(groups: Sequence[VerdictGroup]) -> list[list[VerdictGroup]]:
    kinds: dict[tuple[str | None, str], list[VerdictGroup]] = {}
    for group in groups:
        kinds.setdefault((group.filter, group.reason.rule if group.reason else ""), []).append(group)
    return list(kinds.values())


def _sample(fleet: Fleet, groups: Sequence[VerdictGroup]) -> list[HostState]:
    """Take hosts from each rule in turn, and within a rule from each reason in turn."""
    names = _in_turn(_in_turn(group.hosts for group in kind) for kind in _by_rule(groups))
    return [fleet[place] for place in sorted(fleet.named(list(islice(names, SAMPLED_HOSTS))))]


def _in_turn(lists: Iterable[Iterable[str]]) -> Iterator[str]:
    return filter(None, chain.from_iterable(zip_longest(*lists)))


def _refusals(groups: Sequence[VerdictGroup], name_hosts: bool) -> Iterator[Finding]:
    """Show each reason if there are few. Otherwise show one example of each rule."""
    kinds = [[group] for group in groups] if len(groups) <= MAX_REASONS else _by_rule(groups)
    for first, *others in kinds[:MAX_REASONS]:
        total = first.host_count + sum(group.host_count for group in others)
        names = first.hosts[:2] if name_hosts else ()
        location = ", ".join(names) if names else counted(first.host_count, "host")
        if rest := total - (len(names) or first.host_count):
            location += f" and {rest} similar"
        if first.reason:
            yield refusal_finding(first.filter, first.reason, INFO, location)
