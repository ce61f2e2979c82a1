"""The one scheduling path: filter, rank, allocate. Boots, moves, dry runs, drain plans and capacity all use it.

A set of hosts is an integer bit mask (see ``fleet.py``). A verdict is the filter result of a group of hosts.
"""

from __future__ import annotations

import logging
from collections import Counter
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import islice
from random import Random
from typing import NamedTuple

from jetbridge.model.context import RequestContext
from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.verdict import MAX_HOSTS_NAMED, Selection, VerdictGroup
from jetbridge.pci.fit import explained
from jetbridge.reasons import NOT_CHECKED_IN_PLACEMENT, Reason
from jetbridge.scheduler.cache import FilterCache, FilterPass, FilterResult, Results, restrict_to_hosts
from jetbridge.scheduler.consume import consumed, predict_fit
from jetbridge.scheduler.filters.base import HostFilter
from jetbridge.scheduler.filters.guest import tolerated_platforms
from jetbridge.scheduler.filters.subset import SubsetFilter
from jetbridge.scheduler.fleet import Fleet, union
from jetbridge.scheduler.weighers import Score, WeigherOptions, deciding_weigher, group_preference, scores
from jetbridge.sentences.message import for_admins

logger = logging.getLogger(__name__)

EXCLUDED = "RetryFilter"
"""The filter name shown for excluded hosts."""

PLACEMENT = "Placement"
"""The filter name shown for hosts whose providers cannot serve the server."""

PROMISED = "Promises"
"""The filter name shown for hosts that pass the filters, but whose free resources are promised to others."""

CHOSEN = "chosen"
"""The rule in the verdict of the selected host."""

Allocate = Callable[[HostState], Selection | Reason]
"""Allocates one server on a host that passed the filters, or returns the reason for a refusal."""

AllocatorFactory = Callable[[RequestSpec], Allocate]

Promised = Callable[[RequestSpec, Sequence[tuple[RequestSpec, str]]], Mapping[Reason, Collection[str]]]
"""Returns the hosts that a server must not take, by reason, given the hosts of the request's earlier servers."""


@dataclass(frozen=True)
class SelectionOptions:
    """The filters and the options of host selection. ``packing`` is the claim's NUMA node order."""

    filters: tuple[HostFilter, ...]
    random: Random
    weighing: WeigherOptions = field(default_factory=WeigherOptions)
    host_subset_size: int = 1
    shuffle_best: bool = False
    packing: bool = False

    def new_cache(self) -> FilterCache:
        return FilterCache(self.filters, packing=self.packing)


class HostLimits(NamedTuple):
    """The hosts that a request must avoid and why, and the host on which a resized server stays if it fits."""

    excluded: Collection[str] = ()
    reason: Reason = Reason(
        "host.tried", "the build already failed there", hint=for_admins("`jetbridge journey SERVER` tells why")
    )
    own_host: str | None = None
    promised: Promised | None = None
    other_reasons: Sequence[tuple[Reason, Collection[str]]] = ()  # for some of the excluded hosts


NO_LIMITS = HostLimits()


@dataclass(frozen=True)
class Outcome:
    """The result of scheduling one request.

    - ``selections`` has each server's host, or is None if any server found none.
    - ``verdicts`` has the filter results of each server tried. After a failure, the last one found no host.
    - ``pending`` is the number of pending servers, if the request would have fitted without them.
    """

    selections: tuple[Selection, ...] | None
    verdicts: Mapping[str, tuple[VerdictGroup, ...]]
    pending: int = 0

    @property
    def last_verdicts(self) -> tuple[VerdictGroup, ...]:
        return list(self.verdicts.values())[-1]


class Rank(NamedTuple):
    """The sort key of a host that passed the filters. Higher is better."""

    own_host: bool
    is_reliable: bool
    has_traits: bool
    score: Score


def select_destinations(
    context: RequestContext | None,
    fleet: Fleet,
    specs: Sequence[RequestSpec],
    options: SelectionOptions,
    limits: HostLimits = NO_LIMITS,
    cache: FilterCache | None = None,
    allocator: AllocatorFactory | None = None,
) -> Outcome:
    """Select hosts for all servers, or for none. Each server counts the ones before it.

    ``cache`` must be for the same filters. Without ``allocator``, the best host is taken. Its allocations remain even if
    a later server finds no host. Without ``context``, nothing is logged.
    """
    cache = options.new_cache() if cache is None else cache
    selections: list[Selection] = []
    verdicts: dict[str, tuple[VerdictGroup, ...]] = {}
    for spec in specs:
        spec = with_fleet_facts(spec, fleet)
        results = filter_hosts(fleet, cache.get(spec), limits)
        if limits.promised is not None:
            earlier = [(other, each.host) for other, each in zip(specs, selections, strict=False)]
            results = _without_promised(fleet, results, limits.promised(spec, earlier))
        ranking = rank_hosts(fleet, results, spec, options, limits.own_host or spec.constraints.volume_host)
        refused: dict[str, Reason] = {}
        chosen = _first_allocated(ranking, _accept if allocator is None else allocator(spec), refused)
        if context is not None:
            _log(context, spec, options.filters, results, refused)
        groups = verdicts[spec.instance_uuid] = group_hosts(fleet, results, refused)
        if chosen is None:
            return Outcome(None, verdicts)
        rank, state, selection = chosen
        why = _why_chosen(state, selection, spec, options.packing, rank, next(ranking, None))
        verdicts[spec.instance_uuid] = _with_choice(groups, state.host, why, spec)
        selections.append(selection)
        if len(selections) < len(specs):
            fleet = fleet.changed([consumed(state, spec, options.packing, selection.providers)])
    return Outcome(tuple(selections), verdicts)


def with_fleet_facts(spec: RequestSpec, fleet: Fleet) -> RequestSpec:
    """Complete the request's constraints with the pending servers, device classes and platforms of the fleet."""
    constraints = spec.constraints.with_pending(fleet.pending) if spec.constraints.hosts else spec.constraints
    if spec.groups:
        constraints = replace(constraints, device_classes=fleet.device_classes)
    if spec.project_id in fleet.drive_projects:
        constraints = replace(constraints, has_kept_drives=True)
    if constraints.origin.has_run:
        own = fleet.states(fleet.named([constraints.origin.host] if constraints.origin.host else ()))
        origin = replace(constraints.origin, is_host_down=any(not state.alive for state in own))
        constraints = replace(constraints, origin=origin, tolerated_platforms=tolerated_platforms(spec, fleet))
    return spec if constraints is spec.constraints else replace(spec, constraints=constraints)


def filter_hosts(fleet: Fleet, filters: FilterPass, limits: HostLimits = NO_LIMITS) -> Results:
    """Run the filters on every host, or only on the forced host. The results are in the order of their first hosts."""
    forced = filters.spec.force_host
    hosts = fleet.all if forced is None else fleet.named([forced])
    results = filters.run(fleet) if forced is None else filters.run_on(fleet, hosts)
    if excluded := hosts & fleet.named(limits.excluded):
        refused = {FilterResult(EXCLUDED, reason): fleet.named(names) for reason, names in limits.other_reasons}
        refused[FilterResult(EXCLUDED, limits.reason)] = excluded & ~union(refused.values())
        results = restrict_to_hosts(results, hosts ^ excluded) | restrict_to_hosts(refused, excluded)
    return dict(sorted(results.items(), key=lambda item: item[1] & -item[1]))  # the lowest bit of each mask


def _without_promised(fleet: Fleet, results: Results, promised: Mapping[Reason, Collection[str]]) -> Results:
    passed = union(mask for result, mask in results.items() if result.filter is None)
    refused = {FilterResult(PROMISED, reason): passed & fleet.named(hosts) for reason, hosts in promised.items()}
    return restrict_to_hosts(results, fleet.all ^ union(refused.values())) | restrict_to_hosts(refused, passed)


def rank_hosts(
    fleet: Fleet, results: Results, spec: RequestSpec, options: SelectionOptions, own_host: str | None = None
) -> Iterator[tuple[Rank, HostState]]:
    """Yield the hosts that passed, best first. Equal hosts keep their order unless shuffled."""
    masks = _masks_by_rank(fleet, results, spec, options.weighing, fleet.named([own_host] if own_host else ()))
    ranking = ((Rank(*key), state) for key in sorted(masks, reverse=True) for state in fleet.states(masks[key]))
    best: list[tuple[Rank, HostState]] = []
    if options.shuffle_best and masks:
        best += islice(ranking, masks[max(masks)].bit_count())
        options.random.shuffle(best)
    best += islice(ranking, max(options.host_subset_size - len(best), 0))
    subset = min(options.host_subset_size, sum(rank.is_reliable == best[0][0].is_reliable for rank, _ in best))
    if subset > 1 and not best[0][0].own_host:
        best.insert(0, best.pop(options.random.randrange(subset)))
    yield from best
    yield from ranking


def _masks_by_rank(
    fleet: Fleet, results: Results, spec: RequestSpec, weighing: WeigherOptions, own_host: int
) -> dict[tuple[bool, bool, bool, Score], int]:
    """Group the hosts by the fields of their ``Rank``. Plain tuples are cheaper, and there may be one per host."""
    weighed = [(each.weight, each.has_traits, mask) for each, mask in results.items() if each.weight is not None]
    group, members = spec.constraints.group, spec.constraints.members_by_host
    if group is not None:
        by_count = {
            count: fleet.named(host for host in members if members[host] == count) for count in set(members.values())
        }
        by_count[0] = fleet.all ^ union(by_count.values())
        weighed = [
            (weight._replace(preference=group_preference(group.policy, count, weight, first=not members)), traits, both)
            for weight, traits, mask in weighed
            for count, hosts in by_count.items()
            if (both := mask & hosts)
        ]
    masks: dict[tuple[bool, bool, bool, Score], int] = {}
    failed = fleet.named(spec.constraints.failed_hosts)
    for score, (_, traits, mask) in zip(scores([each[0] for each in weighed], weighing), weighed, strict=True):
        if mask & own_host:
            masks[True, True, traits, score] = mask & own_host
            mask &= ~own_host
        if mask & failed:
            key = False, False, traits, score
            masks[key] = masks.get(key, 0) | mask & failed
            mask &= ~failed
        key = False, True, traits, score
        masks[key] = masks.get(key, 0) | mask
    return masks


def _first_allocated(
    ranking: Iterator[tuple[Rank, HostState]], allocate: Allocate, refused: dict[str, Reason]
) -> tuple[Rank, HostState, Selection] | None:
    """Try the hosts in order until one is allocated. Add the others to ``refused``."""
    for rank, state in ranking:
        result = allocate(state)
        if isinstance(result, Selection):
            return rank, state, result
        refused[state.host] = result
    return None


def _accept(state: HostState) -> Selection:
    return Selection(state.host, state.compute_node_id, state.generation)


# --- verdicts and log lines ---


def group_hosts(fleet: Fleet, results: Results, refused: Mapping[str, Reason]) -> tuple[VerdictGroup, ...]:
    """Group the hosts by filter and reason. ``refused`` are those that passed the filters and failed in Placement."""
    masks: dict[tuple[str | None, Reason | None], int] = {}
    for result, mask in restrict_to_hosts(results, fleet.all ^ fleet.named(refused)).items():
        masks[result.filter, result.reason] = masks.get((result.filter, result.reason), 0) | mask
    for host, reason in refused.items():
        masks[PLACEMENT, reason] = masks.get((PLACEMENT, reason), 0) | fleet.named([host])
    return tuple(
        VerdictGroup(*key, mask.bit_count(), tuple(each.host for each in islice(fleet.states(mask), MAX_HOSTS_NAMED)))
        for key, mask in masks.items()
    )


def _why_chosen(
    state: HostState,
    selection: Selection,
    spec: RequestSpec,
    packing: bool,
    rank: Rank,
    runner_up: tuple[Rank, HostState] | None,
) -> Reason:
    """Name the server's PCI devices, and why the next host lost. That host is not named: tenants can read the text."""
    fitted = predict_fit(state, spec, packing, selection.providers) if spec.pci_requests else None
    text = f"chosen: {explained(spec.pci_requests, fitted.choice)}" if fitted and fitted.choice.takes else "chosen"
    if runner_up is None:
        return Reason(CHOSEN, text)
    other, _ = runner_up
    if rank.own_host:
        weigher, phrase = "own_host", "would need a move to another host"
    elif rank.is_reliable > other.is_reliable:
        weigher, phrase = "failed_host", "has recently failed a server that then started elsewhere"
    elif rank.has_traits > other.has_traits:
        weigher, phrase = "traits", "has no card that is known to have the requested traits"
    else:
        weigher, phrase = deciding_weigher(rank.score, other.score)
        if spec.groups and weigher == "tie":  # it may lack a trait or an aggregate that only Placement knows
            phrase = "has the same score, but was not checked in Placement"
    return Reason(CHOSEN, f"{text}; the next best host {phrase}", weigher=weigher)


def _with_choice(groups: Sequence[VerdictGroup], host: str, why: Reason, spec: RequestSpec) -> tuple[VerdictGroup, ...]:
    """Split the chosen host off the group that passed."""
    index, passed = next((index, group) for index, group in enumerate(groups) if group.passed)
    split = [VerdictGroup(None, why, 1, (host,))]
    if passed.host_count > 1:
        others = tuple(each for each in passed.hosts if each != host)
        split.append(
            VerdictGroup(None, NOT_CHECKED_IN_PLACEMENT if spec.groups else None, passed.host_count - 1, others)
        )
    return (*groups[:index], *split, *groups[index + 1 :])


def _log(
    context: RequestContext,
    spec: RequestSpec,
    filters: Sequence[HostFilter],
    results: Results,
    refused: Mapping[str, Reason],
) -> None:
    """Log one line for each filter that had hosts left to check, and for the first hosts that Placement refused."""
    prefix = context.request_id, spec.instance_uuid
    counts: Counter[str | None] = Counter()
    for result, mask in results.items():
        counts[result.filter] += mask.bit_count()
    left = counts.total()
    names = [one.name for one in filters if one.name in counts or not isinstance(one, SubsetFilter)]
    names += [PROMISED] if PROMISED in counts else []
    for name in [EXCLUDED, *names] if EXCLUDED in counts else names:
        if left:
            left -= counts[name]
            logger.info("[%s] [instance: %s] Filter %s returned %d hosts", *prefix, name, left)
    for host, reason in islice(refused.items(), MAX_HOSTS_NAMED):
        logger.info("[%s] [instance: %s] Placement: not host %s: %s", *prefix, host, reason.text)
