"""Finds scheduling, CPU and device options of a nova.conf that Nova 29 or Nova 34 refuses or ignores."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

from oslo_config import types

from jetbridge.config.ini import Entry, read_entries
from jetbridge.findings import INFO, WARNING, Finding
from jetbridge.pci.parsing import nearest
from jetbridge.scheduler.filters.loader import IMPLEMENTED, NOT_IMPLEMENTED
from jetbridge.scheduler.filters.unsupported import intended_filter

Entries = Mapping[tuple[str, str], Sequence[Entry]]

_MOVED_TO_PLACEMENT_FIX = "remove it: Placement does this check"
_REMOVED_FILTERS = {
    "AvailabilityZoneFilter": _MOVED_TO_PLACEMENT_FIX,
    "RetryFilter": "remove it: the scheduler chooses alternate hosts instead",
    **{
        f"{prefix}{kind}Filter": _MOVED_TO_PLACEMENT_FIX
        for prefix in ("", "Aggregate", "Exact")
        for kind in ("Core", "Ram", "Disk")
    },
}
FILTERS = frozenset({*IMPLEMENTED, *NOT_IMPLEMENTED, "AllHostsFilter"} - _REMOVED_FILTERS.keys())
_ALL_FILTERS = "nova.scheduler.filters.all_filters"

WEIGHERS = tuple(
    f"nova.scheduler.weights.{name}"
    for name in """all_weighers affinity.ServerGroupSoftAffinityWeigher affinity.ServerGroupSoftAntiAffinityWeigher
    compute.BuildFailureWeigher cpu.CPUWeigher cross_cell.CrossCellWeigher disk.DiskWeigher
    hypervisor_version.HypervisorVersionWeigher image_props.ImagePropertiesWeigher io_ops.IoOpsWeigher
    metrics.MetricsWeigher num_instances.NumInstancesWeigher pci.PCIWeigher ram.RAMWeigher""".split()  # noqa: SIM905
)

TYPES: Mapping[tuple[str, str], types.ConfigType[Any]] = {
    ("scheduler", "discover_hosts_in_cells_interval"): types.Integer(min=-1),
    ("scheduler", "max_placement_results"): types.Integer(min=1),
    ("scheduler", "workers"): types.Integer(min=0),
    ("scheduler", "image_metadata_prefilter"): types.Boolean(),
    ("scheduler", "query_placement_for_image_type_support"): types.Boolean(),
    ("scheduler", "query_placement_for_routed_network_aggregates"): types.Boolean(),
    ("filter_scheduler", "track_instance_changes"): types.Boolean(),
    ("filter_scheduler", "restrict_isolated_hosts_to_isolated_images"): types.Boolean(),
    **{
        ("filter_scheduler", f"{name}_weight_multiplier"): types.Float()
        for name in ("build_failure", "cross_cell_move", "hypervisor_version", "image_props", "io_ops", "num_instances")
    },
    **{
        ("filter_scheduler", f"soft_{name}_weight_multiplier"): types.Float(min=0)
        for name in ("affinity", "anti_affinity")
    },
}
"""The scheduler's options that Jetbridge does not read, and so does not validate."""

OWN_OPTIONS = ("cleaner", "cleaner_timeout", "nvlink_group", "nvlink_module_ids", "fabric_manager_command")
"""Jetbridge's additions to ``[pci]``."""

_NEWER_KEYS = {
    "alias": ("rejects", ("live_migratable",)),
    "device_spec": ("does not act on", ("managed", "live_migratable", "one_time_use")),
}


def nova_findings(paths: Sequence[Path]) -> list[Finding]:
    """Check the files of one machine. The caller reports those that cannot be parsed."""
    entries: dict[tuple[str, str], list[Entry]] = {}
    for parsed in map(read_entries, paths):
        for entry in () if isinstance(parsed, Finding) else parsed:
            entries.setdefault((entry.section, entry.name), []).append(entry)
    return [
        finding
        for rule in (_check_filters, _check_weighers, _check_values, _check_cpus, _check_devices)
        for finding in rule(entries)
    ]


def _effective_entry(entries: Entries, section: str, name: str) -> Entry | None:
    """Return the last assignment, unless it is empty."""
    return next((entry for entry in entries.get((section, name), ())[-1:] if entry.value.strip()), None)


def _items(entry: Entry) -> list[str]:
    """Return a list option's items, without references to other options."""
    return [item.strip() for item in entry.value.strip().rstrip(",").split(",") if "$" not in item]


def _startup_failure(entry: Entry, service: str, cause: str, fix: str) -> Finding:
    # Not an error, because Jetbridge can run with the same file.
    return Finding("nova.no-start", WARNING, entry.location, f"{service} does not start: {cause}", fix)


def _check_filters(entries: Entries) -> Iterator[Finding]:
    loaders = [entry for entry in entries.get(("filter_scheduler", "available_filters"), ()) if entry.value.strip()]
    for loader in loaders:
        if "," in loader.value or not ("." in loader.value or "$" in loader.value):
            cause = f"it cannot import available_filters = {loader.value!r}"
            yield _startup_failure(loader, "nova-scheduler", cause, "write one line for each full class path")
    sources = [path for loader in loaders for path in _items(loader)] if loaders else [_ALL_FILTERS]
    available = {path.rpartition(".")[2] for path in sources if path != _ALL_FILTERS}
    if not sources or any(name[:1].islower() for name in available):
        return  # the operator's own function may return any filter
    available |= FILTERS if _ALL_FILTERS in sources else set()
    enabled = _effective_entry(entries, "filter_scheduler", "enabled_filters")
    add_all = f"add the line available_filters = {_ALL_FILTERS}"
    if enabled is None:
        if "ComputeFilter" not in available:
            yield _startup_failure(
                loaders[0], "nova-scheduler", "available_filters replaces Nova's own filters", add_all
            )
        return
    for name in dict.fromkeys(_items(enabled)):
        if name in available:
            continue
        if name in FILTERS:
            yield _startup_failure(enabled, "nova-scheduler", f"available_filters does not provide {name}", add_all)
        elif name in _REMOVED_FILTERS:
            yield _startup_failure(enabled, "nova-scheduler", f"Nova no longer has {name}", _REMOVED_FILTERS[name])
        elif not intended_filter(name):  # a misspelling is already an error
            fix = "remove it, or name its class in [filter_scheduler]available_filters"
            yield _startup_failure(enabled, "nova-scheduler", f"Nova has no filter {name!r}", fix)


def _check_weighers(entries: Entries) -> Iterator[Finding]:
    if entry := _effective_entry(entries, "filter_scheduler", "weight_classes"):
        by_name = {path.rpartition(".")[2]: path for path in WEIGHERS}
        for path in _items(entry):
            if path not in WEIGHERS and (path.startswith("nova.") or "." not in path):
                suggested = by_name.get(nearest(path.rpartition(".")[2], by_name) or "", "a full class path")
                yield _startup_failure(
                    entry, "nova-scheduler", f"it cannot import the weigher {path!r}", f"write {suggested}"
                )
            elif path == by_name["ImagePropertiesWeigher"]:
                cause = "Nova 29 (2024.1) lacks ImagePropertiesWeigher, and its scheduler does not start"
                yield Finding("nova.release", INFO, entry.location, cause, "check that your release has this weigher")


def _check_values(entries: Entries) -> Iterator[Finding]:
    for option, parse in TYPES.items():
        if (entry := _effective_entry(entries, *option)) and "$" not in entry.value:
            try:
                parse(entry.value)
            except ValueError as error:
                # A wrongly indented line below the option may hold a password.
                reason = "it includes the indented line below" if "\n" in entry.value else str(error)
                cause = f"Nova rejects the value of {entry.label}: {reason}"
                yield Finding("nova.value", WARNING, entry.location, cause, "correct the value")


def _check_cpus(entries: Entries) -> Iterator[Finding]:
    dedicated, shared = (_effective_entry(entries, "compute", f"cpu_{kind}_set") for kind in ("dedicated", "shared"))
    pin_set, reserved = (_effective_entry(entries, "DEFAULT", name) for name in ("vcpu_pin_set", "reserved_host_cpus"))
    if pin_set and dedicated:
        yield _startup_failure(
            pin_set, "nova-compute", f"vcpu_pin_set conflicts with {dedicated.label}", "remove vcpu_pin_set"
        )
    if reserved and reserved.value.strip() != "0" and not pin_set and (other := dedicated or shared):
        fix = "remove reserved_host_cpus, and leave the host's CPUs out of the CPU sets"
        yield _startup_failure(reserved, "nova-compute", f"reserved_host_cpus conflicts with {other.label}", fix)
    mode = _effective_entry(entries, "libvirt", "cpu_mode")
    models = _effective_entry(entries, "libvirt", "cpu_models") or _effective_entry(entries, "libvirt", "cpu_model")
    if mode and mode.value == "custom":
        if not models:
            yield _startup_failure(mode, "nova-compute", "cpu_mode = custom needs a model", "set [libvirt]cpu_models")
    elif models:
        yield _startup_failure(
            models, "nova-compute", f"{models.label} needs cpu_mode = custom", "set that, or remove it"
        )


def _check_devices(entries: Entries) -> Iterator[Finding]:
    for name in OWN_OPTIONS:
        if entry := _effective_entry(entries, "pci", name):
            cause = f"Nova ignores {entry.label}, which only Jetbridge has"
            yield Finding("nova.ignored", WARNING, entry.location, cause, "move it to jetbridge.conf")
    for name, (effect, keys) in _NEWER_KEYS.items():
        for entry in entries.get(("pci", name), ()):
            for key in sorted(_json_keys(entry.value).intersection(keys)):
                cause = f"Nova 29 (2024.1) {effect} the key {key} of {entry.label}"
                yield Finding("nova.release", INFO, entry.location, cause, "check that your release has this key")


def _json_keys(text: str) -> set[str]:
    keys: set[str] = set()
    with suppress(ValueError, RecursionError):  # reported by the option's parser
        json.loads(text, object_hook=keys.update)
    return keys
