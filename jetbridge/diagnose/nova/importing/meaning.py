"""Compares what a flavor, an aggregate and the filters mean under Nova's rules and under ours. Does no I/O."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping

from jetbridge.diagnose.nova_rules import FILTERS
from jetbridge.errors import PciInvalidRequest
from jetbridge.extra_specs.table import flavor_key
from jetbridge.model.aggregate import OVERRIDES
from jetbridge.pci.flavor import ALIAS_KEY, parse_alias_term
from jetbridge.scheduler.filters import aggregate, hypervisor
from jetbridge.scheduler.filters.loader import ALWAYS_APPLIED, IMPLEMENTED
from jetbridge.views.nova_import import ImportAlias, ImportRules

_AGGREGATE_FILTER, _CAPABILITY_FILTER = "AggregateInstanceExtraSpecsFilter", "ComputeCapabilitiesFilter"
_SCOPES = {aggregate.SCOPE: _AGGREGATE_FILTER, hypervisor.SCOPE: _CAPABILITY_FILTER}
_IMPLIED = frozenset(
    (
        *("AvailabilityZoneFilter", "ImagePropertiesFilter", "SameHostFilter", "DifferentHostFilter"),
        *("ServerGroupAffinityFilter", "ServerGroupAntiAffinityFilter", *_SCOPES.values(), *ALWAYS_APPLIED),
    )
)
"""Filters that honour a request's demand even if they are not enabled."""

_PROPERTY_READERS = {
    "AggregateMultiTenancyIsolation": ("filter_tenant_id",),
    "[scheduler]limit_tenants_to_placement_aggregate": ("filter_tenant_id",),
    "[scheduler]enable_isolated_aggregate_filtering": ("trait:",),
    "AggregateTypeAffinityFilter": ("instance_type",),
    "AggregateNumInstancesFilter": ("max_instances_per_host",),
    "AggregateIoOpsFilter": ("max_io_ops_per_host",),
    "AggregateImagePropertiesIsolation": ("hw_", "img_", "os_"),
}
"""The prefixes of the aggregate properties that each filter reads."""


def filter_warnings(nova: ImportRules, ours: ImportRules) -> Iterator[str]:
    for name in nova["filters"]:
        if name in ours["filters"] or name in _IMPLIED:
            continue
        if name.startswith("["):
            yield f"only Nova enables {name}. Set it in jetbridge.conf"
        elif name in IMPLEMENTED:
            yield f"only Nova enables {name}. Add it to [filter_scheduler]enabled_filters in jetbridge.conf"
        else:
            yield f"Nova enables {name}, which Jetbridge lacks. Servers can land on hosts that it would exclude"


def aggregate_warnings(metadata: Mapping[str, str], nova: ImportRules, ours: ImportRules) -> Iterator[str]:
    for key, value in metadata.items():
        if key.endswith(("_weight_multiplier", "_allocation_ratio")) and key not in OVERRIDES:
            yield f"{key}={value} has no effect here"
        for name, prefixes in _PROPERTY_READERS.items():
            if key.startswith(prefixes) and (side := _only_side(name, nova, ours)):
                yield f"{key}={value} acts differently, because only {side} enables {name}"


def flavor_refusals(specs: Mapping[str, str], nova: ImportRules, ours: ImportRules) -> Iterator[str]:
    """Yield a reason for each key that would give a server other devices, hosts or rules than in Nova."""
    for key, value in specs.items():
        reasons = _alias_refusals(value, nova, ours) if key == ALIAS_KEY else _key_refusals(key, nova, ours)
        yield from (f"{key}={value}: {reason}." for reason in reasons)


def flavor_warnings(specs: Mapping[str, str], ours: ImportRules) -> Iterator[str]:
    for key, value in specs.items():
        if re.match("trait[^:]*:(?!HW_CPU_|HW_ARCH_|COMPUTE_)", key):
            yield f"{key}={value}: traits that you set in Placement are not copied. Set them before you enable a host"
        elif re.match("trait[^:]*:COMPUTE_", key):
            yield f"{key}={value}: hosts report fewer COMPUTE_ traits here. Check this one in Placement"
        elif re.match("resources[^:]*:(CUSTOM_|VGPU)", key):
            yield f"{key}={value}: each host decides what this class is. Configure it as under Nova"
        elif key == "hw:tpm_version":
            yield f"{key}={value}: the TPM's state is not encrypted here"
        elif key == "hw:machine_type":
            yield f"{key}={value}: Nova ignores it, and here it applies to images without hw_machine_type"
        elif flavor_key(key) is None and set(_unscoped_readers(key)).isdisjoint(ours["filters"]):
            yield f"{key}={value} is copied, but has no effect of its own here"


def _only_side(name: str, nova: ImportRules, ours: ImportRules) -> str | None:
    sides = [side for side, rules in (("Nova", nova), ("Jetbridge", ours)) if name in rules["filters"]]
    return sides[0] if len(sides) == 1 else None


def _unscoped_readers(key: str) -> tuple[str, ...]:
    if ":" in key or flavor_key(key) is not None:
        return ()
    return (_AGGREGATE_FILTER, _CAPABILITY_FILTER) if key in hypervisor.CAPABILITIES else (_AGGREGATE_FILTER,)


def _key_refusals(key: str, nova: ImportRules, ours: ImportRules) -> Iterator[str]:
    if re.match("(jetbridge|member_of[^:]*):", key):
        yield "Nova ignores it, and Jetbridge would obey it"
    for scope, name in _SCOPES.items():
        if key.startswith(scope) and name not in nova["filters"]:
            yield f"Nova ignores it without {name}, and Jetbridge would obey it"
    if key.startswith(hypervisor.SCOPE) and key.split(":")[1] not in hypervisor.CAPABILITIES:
        yield "Jetbridge's hosts do not report this capability"
    for name in _unscoped_readers(key):
        if side := _only_side(name, nova, ours):
            yield f"only {side} enables {name}, which reads it. Change enabled_filters in jetbridge.conf"
    if flavor_key(key) is None:
        for name in sorted(set(nova["filters"]).difference(FILTERS, _IMPLIED, ours["filters"])):
            if not name.startswith("["):
                yield f"Nova's {name} may read it, and Jetbridge lacks that filter"


def _alias_refusals(term: str, nova: ImportRules, ours: ImportRules) -> Iterator[str]:
    try:
        names = dict(parse_alias_term(term))
    except PciInvalidRequest:
        return  # the service reports it
    for name in names:
        theirs, own = nova["aliases"].get(name), ours["aliases"].get(name)
        if theirs is None:
            yield f"nova.conf has no alias {name} that Jetbridge accepts. Pass the file of Nova's API, and lint it"
        elif own is None:
            yield f"copy the [pci]alias lines of {name} to jetbridge.conf, and restart Jetbridge"
        elif described(theirs) != described(own):
            yield f"{name} is {described(theirs)} in Nova, and {described(own)} here. Copy Nova's [pci]alias lines"
        elif nova["pci_in_placement"] != ours["pci_in_placement"] and _depends_on_placement(theirs):
            yield f"{name} has traits or a resource class. Set [filter_scheduler]pci_in_placement as in Nova"


def described(alias: ImportAlias) -> str:
    lines = set()
    for properties in alias["properties"]:
        ids = {key: str(properties[key]).lower() for key in ("vendor_id", "product_id") if key in properties}
        lines.add(json.dumps({**properties, **ids, "numa_policy": alias["numa_policy"]}, sort_keys=True))
    return " or ".join(sorted(lines))


def _depends_on_placement(alias: ImportAlias) -> bool:
    return any(each.keys() & {"traits", "resource_class"} for each in alias["properties"])
