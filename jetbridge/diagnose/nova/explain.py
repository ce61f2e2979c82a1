"""Replay a Nova request against the cloud's present state, with Jetbridge's filters in Nova's order."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from fnmatch import fnmatchcase

from jetbridge.db.clock import utcnow
from jetbridge.db.nova import Row
from jetbridge.diagnose.nova import objects
from jetbridge.diagnose.nova.candidates import Candidates
from jetbridge.diagnose.nova.cloud import Node, NovaCloud, placement_unchecked
from jetbridge.diagnose.nova.differences import adapt_to_nova_filters, caveats
from jetbridge.diagnose.nova.groups import nova_groups, requested, without_pinning
from jetbridge.errors import PlacementUnavailable
from jetbridge.findings import ERROR, INFO, WARNING, Finding
from jetbridge.model.aggregate import TENANT_KEY, ZONE_KEY, Membership
from jetbridge.model.constraints import Constraints
from jetbridge.model.host_state import HostState
from jetbridge.model.request_group import RequestGroup
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server_group import GroupPolicy, ServerGroup
from jetbridge.reasons import OTHER_DEVICES, Reason, some
from jetbridge.scheduler.explain import refusal_finding
from jetbridge.scheduler.filters.base import HostFilter
from jetbridge.scheduler.filters.host import AvailabilityZoneFilter
from jetbridge.scheduler.filters.loader import IMPLEMENTED, prefilters
from jetbridge.scheduler.select import PLACEMENT


@dataclass(frozen=True)
class HostVerdict:
    """``filter`` and ``reason`` are None for a host that passes."""

    host: str
    filter: str | None = None
    reason: Reason | None = None


@dataclass(frozen=True)
class Explanation:
    """``refused_by`` is the filter that removes the last host, or Placement. It is None if a host passes."""

    server: Row
    refused_by: str | None
    hosts: Sequence[HostVerdict]
    findings: Sequence[Finding]


def explain(cloud: NovaCloud, key: str) -> Explanation:
    """Explain the server with this UUID or name. Raises ``NotFound``, ``Conflict`` and ``DatabaseUnusable``."""
    server, settings = cloud.find_server(key), cloud.conf.settings
    stored = objects.unwrap(server["spec"])
    spec = _request(cloud, stored)
    zone_aggregates = {
        row["uuid"] for row in cloud.aggregates if (row["key"], row["value"]) == (ZONE_KEY, spec.availability_zone)
    }
    # Nova turns these into parts of its Placement query. It ignores a zone that no aggregate defines.
    placement_filters: list[HostFilter] = [
        *([AvailabilityZoneFilter()] if zone_aggregates else []),
        *prefilters(settings),
    ]
    placement_findings: list[Finding] = []
    candidates = None
    try:
        candidates = Candidates(cloud.placement, spec, _unsuffixed_queries(cloud, spec), zone_aggregates)
        placement_filters.append(candidates)
        placement_findings += _unattached_devices(spec, candidates.pci_classes())
    except PlacementUnavailable as error:
        placement_findings.append(placement_unchecked(error))
    filters = [
        IMPLEMENTED[name](settings) for name in settings.enabled_filters if name in IMPLEMENTED and not spec.force_host
    ]

    def verdict_of(node: Node, state: HostState) -> HostVerdict:
        if spec.force_host not in (None, state.host, state.hypervisor_hostname):
            return HostVerdict(
                node.host, PLACEMENT, Reason("host.forced", f"the request forces host {spec.force_host}")
            )
        for each in placement_filters:
            if reason := each.check(state, spec):
                return HostVerdict(node.host, PLACEMENT, reason)
        state = candidates.narrowed(state, spec) if candidates else state
        adapted_spec = adapt_to_nova_filters(spec, node)
        for each in filters:
            if reason := each.check(state, adapted_spec):
                return HostVerdict(node.host, each.name, _with_device_states(reason, node, spec))
        return HostVerdict(node.host)

    verdicts = [verdict_of(node, state) for node, state in _host_states(cloud)]
    stages = [PLACEMENT, *(each.name for each in filters), None]
    verdicts.sort(key=lambda verdict: -stages.index(verdict.filter))
    refused_by = verdicts[0].filter
    return Explanation(
        server,
        refused_by,
        verdicts,
        [*_refusals(verdicts), *placement_findings, *caveats(cloud.conf, server, spec, refused_by)],
    )


def _unattached_devices(spec: RequestSpec, pci_classes: set[str]) -> Iterator[Finding]:
    for key, amount in spec.flavor.extra_specs.items():
        if key.startswith("resources") and key.partition(":")[2] in pci_classes and amount != "0":
            cause = f"extra spec {key}={amount} takes a PCI device in Placement, and Nova does not attach it"
            fix = f"replace it with pci_passthrough:alias=NAME:{amount}, where the alias has that resource class"
            yield Finding("flavor.unattached", WARNING, f"flavor {spec.flavor.name}", cause, fix)


def _request(cloud: NovaCloud, stored: objects.Fields) -> RequestSpec:
    spec, conf = objects.request_spec(stored), cloud.conf
    by_format = conf.enabled("scheduler", "query_placement_for_image_type_support") and not stored.get("is_bfv")
    image_format = (stored.get("image") or {}).get("disk_format") if by_format else None
    groups = nova_groups(spec, pci_in_placement=conf.settings.pci_in_placement, image_format=image_format)
    confined = any(row["key"].startswith(TENANT_KEY) and row["value"] == spec.project_id for row in cloud.aggregates)
    constraints = Constraints(project_has_aggregate=confined)
    if group := stored.get("instance_group"):
        limit = int((group.get("_rules") or {}).get("max_server_per_host", 1))
        constraints = replace(
            constraints,
            group=ServerGroup(group["uuid"], group["name"], "", "", GroupPolicy(group["policy"]), limit),
            members=frozenset(cloud.api.group_members(group["id"]) - {spec.instance_uuid}),
        )
    if group or spec.hints:
        hosts = {uuid: frozenset({row["host"]}) for uuid, row in cloud.servers.items() if row["host"]}
        constraints = replace(constraints, hosts=hosts)
    return replace(spec, groups=groups, constraints=constraints)


def _unsuffixed_queries(cloud: NovaCloud, spec: RequestSpec) -> list[RequestGroup]:
    group = spec.groups[0]
    pinned = requested(spec, "hw:cpu_policy") == "dedicated" and "PCPU" in group.resources
    if pinned and not cloud.conf.enabled("workarounds", "disable_fallback_pcpu_query"):
        return [group, without_pinning(group)]
    return [group]


def _host_states(cloud: NovaCloud) -> Iterator[tuple[Node, HostState]]:
    alive_since = utcnow() - timedelta(seconds=cloud.conf.settings.service_down_time)
    metadata = defaultdict(set)
    for row in cloud.aggregates:
        metadata[row["host"]].add((row["key"], row["value"]))
    for node in cloud.nodes:
        yield node, objects.host_state(node, Membership(frozenset(metadata[node.host])), alive_since)


def _with_device_states(reason: Reason, node: Node, spec: RequestSpec) -> Reason:
    """Add to a PCI refusal whether the devices are in use or absent. Nova's pools show only the free ones."""
    request = next((each for each in spec.pci_requests if each.alias_name == (reason.request or "")), None)
    if request is None or reason.rule not in (OTHER_DEVICES, "pci.count"):
        return reason
    ids = {f"{each.get('vendor_id') or '*'}:{each.get('product_id') or '*'}".lower() for each in request.spec}
    states = Counter(
        row["status"]
        for row in node.devices
        if any(fnmatchcase(f"{row['vendor_id']}:{row['product_id']}", pattern) for pattern in ids)
    )
    if not states:
        hint = "if it has one, correct its [pci]device_spec: run `jetbridge doctor` there"
        return replace(reason, text=f"Nova tracks no {some(ids)} device on the host", hint=hint)
    if all("capability_type" in each for each in request.spec):
        return replace(reason, hint="remove capability_type from the alias: in Nova, no device has it")
    if states.keys() == {"available"}:
        return reason
    counts = ", ".join(f"{count} {status}" for status, count in sorted(states.items()))
    hint = "delete a server that has one; `jetbridge nova audit` finds leaked devices"
    return replace(
        reason, text=f"{reason.text} ({counts})", hint=reason.hint if states["available"] >= request.count else hint
    )


def _refusals(verdicts: Sequence[HostVerdict]) -> Iterator[Finding]:
    """Yield one finding per distinct refusal. Only those of the filter that removed the last host are errors."""
    groups: dict[tuple[str | None, str], tuple[Reason, list[str]]] = {}
    for verdict in verdicts:
        if verdict.reason:
            groups.setdefault((verdict.filter, verdict.reason.text), (verdict.reason, []))[1].append(verdict.host)
    for (name, _), (reason, hosts) in groups.items():
        excluded = reason.rule in ("availability_zone", "host.forced") and len(groups) > 1
        severity = ERROR if name == verdicts[0].filter and not excluded else INFO
        yield refusal_finding(name, reason, severity, some(hosts))
