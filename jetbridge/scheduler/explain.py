"""Explains why no valid host was found."""

from __future__ import annotations

import threading
from collections import Counter
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache

from jetbridge.db import lost_devices, pci_devices
from jetbridge.db.engine import Database
from jetbridge.findings import Finding, Severity
from jetbridge.model.host_state import DeviceClass, HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.verdict import VerdictGroup
from jetbridge.pci.existing import Existing, aliases_with_devices, describe_totals
from jetbridge.pci.explain import label
from jetbridge.placement.groups import groups_of
from jetbridge.placement.names import resource_class_name
from jetbridge.reasons import LOST_CARD, OTHER_DEVICES, Reason, counted
from jetbridge.scheduler import lost_cards
from jetbridge.scheduler.devices import amounts_of, device_groups
from jetbridge.scheduler.filters.devices import TOO_FEW_DEVICES
from jetbridge.scheduler.fleet import Fleet, differences
from jetbridge.scheduler.select import CHOSEN, Outcome
from jetbridge.sentences.message import ADMIN, Reader, for_admins, joined, own, worded

MAX_REASONS = 3
"""The number of reasons shown per filter. The rest are only counted."""

MAX_CHARACTERS = 1200

SHORTAGE_RULES = (OTHER_DEVICES, "pci.count", TOO_FEW_DEVICES, "placement.eligible")
"""The rules that refuse a host for having too few free devices of the requested kind."""

_NOT_OFFERED = "No host offers a device of {alias}: [pci]device_spec must list the devices to expose{how}"
_SCAN = for_admins(" (jetbridge scan prints the lines)", "")
_FINDINGS = (
    (("pci.numa", "numa"), "refused.numa", "relax the flavor's NUMA, CPU pinning or page size keys"),
    ((LOST_CARD,), "refused.devices", "put the card back"),
    ((OTHER_DEVICES,), "refused.devices", "if the host has such a device, free it or offer it in its configuration"),
    (
        ("pci", "device"),
        "refused.devices",
        "request fewer devices, `jetbridge stop` a server that has some, or add a device_spec line",
    ),
    (("cpu", "ram"), "refused.capacity", "use a smaller flavor, or `jetbridge stop` a server"),
    (("disk",), "refused.capacity", "use a smaller disk, or delete a server: a released one keeps its disk"),
    (("service",), "refused.service", "start or enable the compute service"),
    (("placement",), "refused.placement", "compare the request with the host's resource providers"),
    (("",), "refused.policy", "change the zone, server group, hints, flavor or image"),
)
"""Prefixes of rules, their finding's code, and the fix for a reason without a hint."""


class Explainer:
    """Adds the fleet's device totals to refusals. It recounts only the hosts that changed. Thread-safe.

    ``plug_ins`` names the filters of other packages, whose words may name a host.
    """

    def __init__(self, database: Database, hosts: Callable[[], Fleet], plug_ins: Collection[str] = ()) -> None:
        self._database = database
        self._plug_ins = plug_ins
        self._hosts = hosts
        self._lock = threading.Lock()  # guards the fields below
        self._fleet = Fleet(())
        self._pci_by_node: dict[int, Sequence[Existing]] = {}
        self._pci: Counter[Existing] = Counter()  # the number of hosts that have each entry
        self._free: Counter[DeviceClass] = Counter()
        self._total: Counter[DeviceClass] = Counter()

    def explain(self, outcome: Outcome, specs: Sequence[RequestSpec]) -> tuple[Outcome, str]:
        """Return the outcome with corrected verdicts, and the message of a refusal."""
        outcome = _with_own_words(outcome, self._plug_ins)
        if outcome.selections is not None:
            return _without_wrong_hints(outcome, {label(one) for spec in specs for one in spec.pci_requests}), ""
        spec = specs[len(outcome.verdicts) - 1]
        with self._lock:
            if spec.pci_requests or spec.groups:
                self._recount()
                outcome = self._with_lost_cards(outcome, spec)
            existing = cache(lambda: [kind.times(hosts) for kind, hosts in self._pci.items()])
            outcome = _mark_not_built(outcome)
            message = refusal_message(outcome, specs, existing, dict(self._class_totals(spec)))
            return _without_wrong_hints(
                outcome, aliases_with_devices(spec.pci_requests, existing, _classes_by_request(spec))
            ), message

    def _with_lost_cards(self, outcome: Outcome, spec: RequestSpec) -> Outcome:
        with self._database.read() as conn:
            lost = lost_devices.cards(conn)
        states = filter(None, map(self._fleet.get, {node for node, _ in lost}))
        hosts = {state.host for state in states if lost_cards.lacks_lost_card(state, spec, lost)}
        if not hosts:
            return outcome
        groups = tuple(lost_cards.corrected(outcome.last_verdicts, hosts, spec))
        return replace(outcome, verdicts={**outcome.verdicts, list(outcome.verdicts)[-1]: groups})

    def _recount(self) -> None:
        fleet, before = self._hosts(), self._fleet
        if len(fleet) == len(before):
            changes = list(differences(before.rows, fleet.rows))
            removed, added = [old for _, old, _ in changes], [new for _, _, new in changes]
        else:
            removed, added = list(before), list(fleet)
        with self._database.read() as conn:
            found = pci_devices.existing(conn, [state.compute_node_id for state in added]) if added else {}
        for state in removed:
            self._add_to_totals(state, self._pci_by_node.pop(state.compute_node_id), -1)
        for state in added:
            self._pci_by_node[state.compute_node_id] = kinds = [
                replace(kind, resource_class=resource_class_name(kind.resource_class, kind.vendor_id, kind.product_id))
                for kind in found.get(state.compute_node_id, ())
            ]
            self._add_to_totals(state, kinds, 1)
        self._pci, self._fleet = +self._pci, fleet

    def _add_to_totals(self, state: HostState, pci: Iterable[Existing], sign: int) -> None:
        for kind in pci:
            self._pci[kind] += sign
        for each in state.inventories:
            self._free[each.device_class] += sign * each.free
            self._total[each.device_class] += sign * each.total

    def _class_totals(self, spec: RequestSpec) -> Iterator[tuple[str, str]]:
        for group in device_groups(spec):
            for each in amounts_of(group):
                if total := self._total[each]:
                    yield each.name, f"{total} {each.name} in all, {self._free[each] or 'none'} of them free"


def _with_own_words(outcome: Outcome, plug_ins: Collection[str]) -> Outcome:
    def declared(group: VerdictGroup) -> VerdictGroup:
        if (reason := group.reason) is None:
            return group
        declare = str if group.filter in plug_ins else own
        return replace(
            group, reason=replace(reason, text=declare(reason.text), hint=reason.hint and declare(reason.hint))
        )

    return replace(outcome, verdicts={uuid: tuple(map(declared, groups)) for uuid, groups in outcome.verdicts.items()})


def _mark_not_built(outcome: Outcome) -> Outcome:
    """Note in the earlier servers' verdicts that they are not built, because the last one found no host."""
    note = f"; not built, since server {len(outcome.verdicts)} of the request found none"
    return _reworded(
        outcome, lambda reason: replace(reason, text=own(reason.text + note)) if reason.rule == CHOSEN else reason
    )


def _without_wrong_hints(outcome: Outcome, aliases: Collection[str]) -> Outcome:
    """Drop the hints that suggest correcting one of ``aliases``. These aliases match existing devices."""
    return _reworded(
        outcome,
        lambda reason: (
            replace(reason, hint=None) if reason.rule == OTHER_DEVICES and reason.request in aliases else reason
        ),
    )


def _reworded(outcome: Outcome, reword: Callable[[Reason], Reason]) -> Outcome:
    verdicts = {
        uuid: tuple(replace(group, reason=reword(group.reason)) if group.reason else group for group in groups)
        for uuid, groups in outcome.verdicts.items()
    }
    return replace(outcome, verdicts=verdicts)


def refusal_message(
    outcome: Outcome,
    specs: Sequence[RequestSpec],
    existing: Callable[[], Sequence[Existing]] = tuple,
    class_totals: Mapping[str, str] | None = None,
) -> str:
    """Return the message of a refusal. ``existing`` lists the fleet's PCI devices; ``class_totals`` describes the others."""
    number = len(outcome.verdicts)
    spec = specs[number - 1]
    which = f"For server {number} of {len(specs)} in the request: " if len(specs) > 1 else ""
    if not outcome.last_verdicts and spec.force_host is not None:
        template = "{which}The host {host}, which the server was sent to, is not known."
        return worded(template, which=own(which), host=spec.force_host)
    notes = ""
    if number > 1:
        notes += f". {counted(number - 1, 'server')} earlier in the request counted as built"
        notes += ": a request is scheduled as a whole"
    if outcome.pending:
        notes += f". {counted(outcome.pending, 'server')} with pending builds counted"
    totals = {**describe_totals(spec.pci_requests, existing, _classes_by_request(spec)), **(class_totals or {})}
    return joined("", [own(which), summary(outcome.last_verdicts, totals, with_pending=bool(notes)), own(notes)])


def _classes_by_request(spec: RequestSpec) -> dict[str, str]:
    """Return the resource class requested from Placement for each PCI request ID."""
    groups = ((request, group) for request in spec.pci_requests for group in groups_of(request, spec.groups))
    return {request.request_id: name for request, group in groups for name in group.resources}


def summary(
    groups: Sequence[VerdictGroup], totals: Mapping[str, str | None] | None = None, *, with_pending: bool = False
) -> str:
    """Describe how many hosts each filter refused and why, followed by the device totals and hints.

    ``totals`` describes the matching devices by alias or class; None means that no host offers any. ``with_pending``
    means that ``groups`` counted devices for pending servers, which ``totals`` does not.
    """
    if not groups:
        return own("No compute host is known: start an agent and check its log.")
    totals = totals or {}
    by_filter, reasons = _describe_filters(groups)
    considered = counted(sum(group.host_count for group in groups), "host")
    sentences: list[str] = [joined(": ", [own(f"{considered} considered"), by_filter])]
    sentences += _describe_shortages(groups, reasons, totals, with_pending)
    offered = [alias for alias, words in totals.items() if words is not None]
    if hints := _hints(reasons, offered):
        sentences.append(joined(": ", [own("Hint" if len(hints) == 1 else "Hints"), joined("; ", hints)]))
    return joined(". ", sentences, MAX_CHARACTERS)


def _describe_filters(groups: Sequence[VerdictGroup]) -> tuple[str, list[Reason]]:
    """Return a text such as "3 refused by A (why), 1 by B (why)", and the reasons that it shows."""
    refused: Counter[str | None] = Counter()
    for group in groups:
        if not group.passed:
            refused[group.filter] += group.host_count
    parts: list[str] = []
    reasons: list[Reason] = []
    for name, count in refused.most_common():
        counts = _count_reasons(group for group in groups if group.filter == name)
        by = "by" if parts else "refused by"
        parts.append(worded("{hosts} ({why})", hosts=own(f"{count} {by} {name}"), why=_describe_reasons(counts)))
        reasons += [reason for reason, _ in counts[:MAX_REASONS]]
    return joined(", ", parts), reasons


def _describe_shortages(
    groups: Sequence[VerdictGroup], shown: Sequence[Reason], totals: Mapping[str, str | None], with_pending: bool
) -> list[str]:
    """Return sentences on the fleet's stock of the devices that the ``shown`` reasons lack."""
    lacking = {reason.request for reason in shown if reason.rule in SHORTAGE_RULES}
    # A host that was refused for another reason may have enough devices, so nothing can then be said of all hosts.
    all_lack_devices = all(group.reason and group.reason.rule in SHORTAGE_RULES for group in groups)
    maxima = _per_host_maxima(groups) if all_lack_devices and not with_pending else {}
    sentences: list[str] = []
    scarce, not_offered = [], []
    for alias, words in totals.items():
        if alias not in lacking:
            continue
        if words is None:
            not_offered.append(alias)
        else:
            scarce.append(alias)
            sentences.append(joined("", [own(words), own(maxima.get(alias, ""))]))
    if not_offered:
        sentences.append(worded(_NOT_OFFERED, alias=" or ".join(not_offered), how=_SCAN))
    if len(scarce) > 1 and all_lack_devices:
        sentences.append(own(f"No host has enough of {' and '.join(scarce)} at once"))
    return sentences


def _hints(reasons: Sequence[Reason], existing: Collection[str]) -> list[str]:
    """Return the first few hints. Those about other devices come last, and only if the requested ones do not exist."""
    hints = [reason.hint for reason in reasons if reason.rule != OTHER_DEVICES]
    hints += [reason.hint for reason in reasons if reason.rule == OTHER_DEVICES and reason.request not in existing]
    return list(dict.fromkeys(filter(None, hints)))[:MAX_REASONS]


def _per_host_maxima(groups: Iterable[VerdictGroup]) -> dict[str, str]:
    """Describe the most free devices on any one host. This explains a refusal when the whole fleet has enough."""
    free: dict[str, list[int]] = {}
    for group in groups:
        if group.reason and group.reason.request and group.reason.after:
            free.setdefault(group.reason.request, []).extend([group.reason.after] * group.host_count)
    return {alias: f", at most {max(hosts)} on one host" for alias, hosts in free.items() if len(hosts) > 1}


def _count_reasons(groups: Iterable[VerdictGroup]) -> list[tuple[Reason, int]]:
    """Count the hosts by rule and text, most frequent first. Hosts without a matching device come last."""
    found: dict[tuple[str, str], tuple[Reason, int]] = {}
    for group in groups:
        if group.reason is not None:
            key = group.reason.rule, group.reason.text
            reason, hosts = found.get(key, (group.reason, 0))
            found[key] = reason if reason.hint else group.reason, hosts + group.host_count
    return sorted(found.values(), key=lambda pair: (pair[0].rule == OTHER_DEVICES and not pair[0].after, -pair[1]))


def _describe_reasons(counts: Sequence[tuple[Reason, int]]) -> str:
    if len(counts) == 1:
        return counts[0][0].text
    texts = [joined(": ", [own(counted(hosts, "host")), reason.text]) for reason, hosts in counts[:MAX_REASONS]]
    rest = sum(hosts for _, hosts in counts[MAX_REASONS:])
    return joined("; ", [*texts, own(f"{counted(rest, 'host')} for other reasons")] if rest else texts)


def refusal_finding(
    filter_name: str | None, reason: Reason, severity: Severity, hosts: str, reader: Reader = ADMIN
) -> Finding:
    code, fix = next((code, fix) for prefixes, code, fix in _FINDINGS if reason.rule.startswith(prefixes))
    return Finding(
        code, severity, hosts, f"{filter_name}: {reader.read(reason.text)}", reader.read(reason.hint or own(fix))
    )
