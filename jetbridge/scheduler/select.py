"""Selects a host for each server of a request, counting the servers already placed."""

from __future__ import annotations

import logging
from collections import Counter
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import islice
from typing import Any, Protocol

from jetbridge.model.context import RequestContext
from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.verdict import MAX_HOSTS_NAMED, Selection, VerdictGroup
from jetbridge.pci.existing import Existing, in_all, with_devices
from jetbridge.pci.explain import label
from jetbridge.pci.fit import explained
from jetbridge.placement.groups import groups_of
from jetbridge.reasons import NOT_CHECKED_IN_PLACEMENT, OTHER_DEVICES, Reason, counted
from jetbridge.scheduler.consume import consumed, fitted_on
from jetbridge.scheduler.explain import summary
from jetbridge.scheduler.filters.base import HostFilter
from jetbridge.scheduler.filters.subset import SubsetFilter
from jetbridge.scheduler.fleet import Fleet
from jetbridge.scheduler.memo import Answer, Memo, Question
from jetbridge.scheduler.places import Places, mask_of, union
from jetbridge.scheduler.weighers import Score, WeigherOptions, Weight, advantage, group_preference, scores

logger = logging.getLogger(__name__)

_NOWHERE: tuple[Score, int] = (Score(), -1)

TRIED = "RetryFilter"
"""The filter name shown for hosts on which this server has already failed."""

PLACEMENT = "Placement"
"""The filter name shown for hosts whose providers cannot serve the server."""

Place = Callable[[HostState], Selection | Reason]
"""Allocates on a host that passed the filters, or returns the reason for a refusal."""

Placer = Callable[[RequestSpec], Place]

Known = Callable[[HostState], HostState]
"""Returns the host state to allocate on, without the pending-device guesses that Placement can replace with facts."""

_Decision = tuple[str | None, Reason | None]
_TRIED = Answer(
    TRIED, Reason("host.tried", "the build already failed there", hint="`jetbridge journey SERVER` tells why"), None
)


class Random(Protocol):
    """The part of ``random.Random`` that host selection uses."""

    def randrange(self, stop: int, /) -> int: ...

    def shuffle(self, values: list[Any], /) -> None: ...


@dataclass(frozen=True)
class Choosing:
    """The filters and options of host selection. ``alternates`` is the number of extra hosts to return per server."""

    filters: tuple[HostFilter, ...]
    random: Random
    alternates: int = 2
    weighing: WeigherOptions = field(default_factory=WeigherOptions)
    host_subset_size: int = 1
    shuffle_best: bool = False
    packing: bool = False


@dataclass(frozen=True)
class Outcome:
    """The result of scheduling one request.

    - ``selections`` has each server's host and alternates, or is None if any server found no host.
    - ``verdicts`` has the filter results of each server tried. After a failure, the last one found no host.
    - ``beside`` is the number of pending servers, if the request would have fitted without them.
    """

    selections: tuple[tuple[Selection, ...], ...] | None
    verdicts: Mapping[str, tuple[VerdictGroup, ...]]
    beside: int = 0


@dataclass(frozen=True)
class Judged:
    """The hosts checked for one server, grouped by result in order of first appearance."""

    fleet: Fleet
    answers: Mapping[Answer, Places]


def select_destinations(
    context: RequestContext | None,
    fleet: Fleet,
    specs: Sequence[RequestSpec],
    choosing: Choosing,
    exclude_hosts: Collection[str] = (),
    memo: Memo | None = None,
    placer: Placer | None = None,
    known: Known = lambda state: state,
) -> Outcome:
    """Select hosts for all servers, or for none.

    The only argument that is modified is the cache, which must be for the same filters. ``placer`` makes the final
    check on the best hosts; its allocations remain even if a later server finds no host. Without ``context``, nothing
    is logged.
    """
    memo = Memo(choosing.filters, packing=choosing.packing) if memo is None else memo
    selections: list[tuple[Selection, ...]] = []
    verdicts: dict[str, tuple[VerdictGroup, ...]] = {}
    for number, spec in enumerate(specs, start=1):
        if spec.constraints.hosts:
            spec = replace(spec, constraints=spec.constraints.with_pending(fleet.pending))
        judged = filter_hosts(context, fleet, spec, memo.question(spec), exclude_hosts)
        ordered = in_order(judged, spec, choosing)
        place = _selection if placer is None else placer(spec)
        refused: dict[str, Reason] = {}
        chosen: Selection | None = None
        score, best = _NOWHERE
        for one in ordered:
            score, best = one
            seen = known(fleet[best])
            answer = place(seen)
            if isinstance(answer, Selection):
                chosen = answer
                break
            refused[fleet[best].host] = answer
        if context is not None:
            _log_refused(context, spec, refused)
        verdicts[spec.instance_uuid] = with_refusals(grouped(judged), refused)
        if chosen is None:
            return Outcome(None, _in_vain(verdicts, number))
        others = list(islice(ordered, max(choosing.alternates, 1)))
        verdicts[spec.instance_uuid] = _with_choice(
            verdicts[spec.instance_uuid],
            seen,
            _why(_choice(seen, chosen, spec, choosing.packing), score, others),
            NOT_CHECKED_IN_PLACEMENT if spec.groups else None,
        )
        selections.append((chosen, *(_selection(fleet[other]) for _, other in others[: choosing.alternates])))
        if number < len(specs):
            fleet = fleet.changed({best: consumed(fleet[best], spec, choosing.packing, chosen.providers)})
    return Outcome(tuple(selections), verdicts)


def _in_vain(verdicts: Mapping[str, tuple[VerdictGroup, ...]], number: int) -> dict[str, tuple[VerdictGroup, ...]]:
    """Note in the earlier servers' results that they are not built, because server ``number`` found no host."""
    told = {}
    *before, last = verdicts
    for uuid in before:
        told[uuid] = tuple(
            replace(
                group,
                reason=replace(
                    group.reason,
                    text=f"{group.reason.text}; not built, since server {number} of the request found none",
                ),
            )
            if group.passed and group.reason is not None and group.reason != NOT_CHECKED_IN_PLACEMENT
            else group
            for group in verdicts[uuid]
        )
    return told | {last: verdicts[last]}


def failure(outcome: Outcome, specs: Sequence[RequestSpec], existing: Callable[[], Sequence[Existing]] = tuple) -> str:
    """Return the message that explains why no host was found. ``existing`` lists the devices of all hosts."""
    number, uuid = len(outcome.verdicts), list(outcome.verdicts)[-1]
    spec = next(spec for spec in specs if spec.instance_uuid == uuid)
    which = f"For server {number} of {len(specs)} in the request: " if len(specs) > 1 else ""
    if not outcome.verdicts[uuid] and spec.force_host is not None:
        return f"{which}The host {spec.force_host}, which the server was sent to, is not known."
    expected = f". {counted(outcome.beside, 'server')} with pending builds counted" if outcome.beside else ""
    if number > 1:
        others = counted(number - 1, "server")
        expected = f". {others} before it in the request counted as built: a request is scheduled as a whole{expected}"
    there = in_all(spec.pci_requests, existing, _classes(spec))
    return which + summary(outcome.verdicts[uuid], there, beside_others=bool(expected)) + expected


def _classes(spec: RequestSpec) -> dict[str, str]:
    """Return the resource class requested from Placement for each PCI request ID."""
    return {
        request.request_id: name
        for request in spec.pci_requests
        for group in groups_of(request, spec.groups)
        for name in group.resources
    }


def with_true_hints(
    outcome: Outcome, specs: Sequence[RequestSpec], existing: Callable[[], Sequence[Existing]]
) -> Outcome:
    """Drop the hints about other devices for aliases that do match existing devices.

    Such an alias is correct; its devices are just in use. ``existing`` is as in ``failure``, and is called only if no
    host was found.
    """
    if outcome.selections is None:
        right = {spec.instance_uuid: with_devices(spec.pci_requests, existing, _classes(spec)) for spec in specs}
    else:
        right = {spec.instance_uuid: frozenset(map(label, spec.pci_requests)) for spec in specs}
    verdicts = {
        uuid: tuple(_without_others(group, right[uuid]) for group in groups)
        for uuid, groups in outcome.verdicts.items()
    }
    return replace(outcome, verdicts=verdicts)


def _without_others(group: VerdictGroup, aliases: Collection[str]) -> VerdictGroup:
    reason = group.reason
    if reason is None or reason.rule != OTHER_DEVICES or reason.request not in aliases:
        return group
    return replace(group, reason=replace(reason, hint=None))


def filter_hosts(
    context: RequestContext | None,
    fleet: Fleet,
    spec: RequestSpec,
    question: Question,
    exclude_hosts: Collection[str] = (),
) -> Judged:
    """Run the filters on every host, or only on the forced host if there is one."""
    tried = mask_of(fleet.named(exclude_hosts))
    if spec.force_host is None:
        answers = question.answers(fleet)
    else:
        answers = question.one_by_one(fleet, sorted(fleet.named([spec.force_host])))
        tried &= union(places.mask for places in answers.values())
    if tried:
        answers = _without(answers, tried) | {_TRIED: Places(tried)}
    judged = Judged(fleet, dict(sorted(answers.items(), key=lambda answered: answered[1].first)))
    if context is not None:
        refusing = {answer.filter for answer in answers}
        names = [one.name for one in question.filters if one.name in refusing or not isinstance(one, SubsetFilter)]
        _log(context, spec, [TRIED, *names] if exclude_hosts else names, judged)
    return judged


def _without(answers: Mapping[Answer, Places], hosts: int) -> dict[Answer, Places]:
    return {answer: Places(left) for answer, places in answers.items() if (left := places.mask & ~hosts)}


def grouped(judged: Judged) -> tuple[VerdictGroup, ...]:
    """Group the hosts by filter and reason. Groups are in order of first appearance, and hosts in fleet order."""
    found: dict[_Decision, int] = {}
    for answer, places in judged.answers.items():
        decision = answer.filter, answer.reason
        found[decision] = found.get(decision, 0) | places.mask
    return tuple(
        VerdictGroup(filter, reason, mask.bit_count(), _names(judged.fleet, mask))
        for (filter, reason), mask in found.items()
    )


def _names(fleet: Fleet, mask: int) -> tuple[str, ...]:
    return tuple(fleet[place].host for place in islice(Places(mask), MAX_HOSTS_NAMED))


def _choice(chosen: HostState, selection: Selection, spec: RequestSpec, packing: bool) -> str:
    """Describe the devices that the server gets on the chosen host, and why."""
    fitted = fitted_on(chosen, spec, packing, selection.providers) if spec.pci_requests else None
    return f": {explained(spec.pci_requests, fitted.choice)}" if fitted is not None and fitted.choice.takes else ""


def _why(devices: str, score: Score, others: Sequence[tuple[Score, int]]) -> Reason:
    """Explain why the next best host lost. That host is not named, because the server's owner can read the text."""
    if not others:
        return Reason("chosen", f"chosen{devices}")
    weigher, phrase = advantage(score, others[0][0])
    return Reason("chosen", f"chosen{devices}; the next best host {phrase}", weigher=weigher)


def _with_choice(
    groups: Sequence[VerdictGroup], chosen: HostState, why: Reason, rest: Reason | None
) -> tuple[VerdictGroup, ...]:
    """Split the chosen host into its own group. ``rest`` is the reason shown for the other hosts that passed."""
    told: list[VerdictGroup] = []
    for group in groups:
        if group.passed:
            told.append(VerdictGroup(None, why, 1, (chosen.host,)))
            if group.host_count == 1:
                continue
            others = tuple(host for host in group.hosts if host != chosen.host)
            group = replace(group, host_count=group.host_count - 1, hosts=others, reason=rest)
        told.append(group)
    return tuple(told)


def with_refusals(groups: Sequence[VerdictGroup], refused: Mapping[str, Reason]) -> tuple[VerdictGroup, ...]:
    """Move the hosts that Placement refused out of the group that passed, into groups by reason."""
    if not refused:
        return tuple(groups)
    told: dict[Reason, list[str]] = {}
    for host, reason in refused.items():
        told.setdefault(reason, []).append(host)
    kept = []
    for group in groups:
        if group.filter is None:
            left = tuple(host for host in group.hosts if host not in refused)
            group = VerdictGroup(None, None, group.host_count - len(refused), left)
        if group.host_count:
            kept.append(group)
    more = [
        VerdictGroup(PLACEMENT, reason, len(names), tuple(names[:MAX_HOSTS_NAMED])) for reason, names in told.items()
    ]
    return (*kept, *more)


def in_order(judged: Judged, spec: RequestSpec, choosing: Choosing) -> Iterator[tuple[Score, int]]:
    """Yield the score and place of each host that passed, best first. Equal hosts keep their order unless shuffled."""
    weighed = _weighed(judged, spec)
    values = scores([weight for weight, _ in weighed], choosing.weighing)
    masks: dict[Score, int] = {}
    for score, (_, mask) in zip(values, weighed, strict=True):
        masks[score] = masks[score] | mask if score in masks else mask
    ranked = ((score, place) for score in sorted(masks, reverse=True) for place in Places(masks[score]))
    first: list[tuple[Score, int]] = []
    if choosing.shuffle_best and masks:
        first += islice(ranked, masks[max(masks)].bit_count())
        choosing.random.shuffle(first)
    first += islice(ranked, max(choosing.host_subset_size - len(first), 0))
    subset = min(choosing.host_subset_size, len(first))
    if subset > 1:
        first.insert(0, first.pop(choosing.random.randrange(subset)))
    yield from first
    yield from ranked


def _weighed(judged: Judged, spec: RequestSpec) -> list[tuple[Weight, int]]:
    """Return each weight with the mask of its hosts, including the preference of the server's group."""
    weighed = [(answer.weight, places.mask) for answer, places in judged.answers.items() if answer.weight is not None]
    group, members = spec.constraints.group, spec.constraints.members_by_host
    if group is None:
        return weighed
    by_count = {
        count: mask_of(judged.fleet.named(host for host in members if members[host] == count))
        for count in set(members.values())
    }
    by_count[0] = judged.fleet.all ^ union(by_count.values())
    return [
        (weight._replace(preference=group_preference(group.policy, count, weight, first=not members)), mask & hosts)
        for weight, mask in weighed
        for count, hosts in by_count.items()
        if mask & hosts
    ]


def _log(context: RequestContext, spec: RequestSpec, filters: Sequence[str], judged: Judged) -> None:
    """Log one line for each filter that had hosts left to check."""
    refused: Counter[str | None] = Counter()
    for answer, places in judged.answers.items():
        refused[answer.filter] += len(places)
    left = refused.total()
    for name in filters:
        if not left:
            break
        left -= refused[name]
        logger.info(
            "[%s] [instance: %s] Filter %s returned %d hosts", context.request_id, spec.instance_uuid, name, left
        )


def _log_refused(context: RequestContext, spec: RequestSpec, refused: Mapping[str, Reason]) -> None:
    for host, reason in islice(refused.items(), MAX_HOSTS_NAMED):
        logger.info(
            "[%s] [instance: %s] Placement: not host %s: %s", context.request_id, spec.instance_uuid, host, reason.text
        )


def _selection(state: HostState) -> Selection:
    return Selection(state.host, state.compute_node_id, state.generation)
