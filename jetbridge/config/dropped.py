"""Report the options of a configuration file that Jetbridge does not apply."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from jetbridge.config import options, process_options
from jetbridge.config.ini import OUR_FILES, Entry, is_ours
from jetbridge.config.named_sections import family_of
from jetbridge.findings import INFO, WARNING, Finding

_PLACEMENT_OPTIONS = {
    "DEFAULT": """vcpu_pin_set reserved_huge_pages reserved_host_cpus initial_cpu_allocation_ratio
        initial_ram_allocation_ratio initial_disk_allocation_ratio default_availability_zone default_schedule_zone
        allow_resize_to_same_host enable_new_services instances_path compute_monitors""",
    "compute": "provider_config_location image_type_exclude_list consecutive_build_service_disable_threshold",
    "libvirt": "file_backed_memory pmem_namespaces num_memory_encrypted_guests num_intel_tdx_guests",
    "scheduler": """image_metadata_prefilter query_placement_for_image_type_support
        query_placement_for_routed_network_aggregates query_placement_for_availability_zone""",
    "filter_scheduler": """weight_classes hypervisor_version_weight_multiplier
        num_instances_weight_multiplier io_ops_weight_multiplier image_props_weight_multiplier
        image_props_weight_setting soft_affinity_weight_multiplier soft_anti_affinity_weight_multiplier
        build_failure_weight_multiplier cross_cell_move_weight_multiplier image_properties_default_architecture
        isolated_images isolated_hosts restrict_isolated_hosts_to_isolated_images
        aggregate_image_properties_isolation_namespace aggregate_image_properties_isolation_separator""",
    "metrics": "weight_multiplier weight_setting required weight_of_unavailable",
    "quota": "instances cores ram server_groups server_group_members driver",
    "workarounds": "disable_fallback_pcpu_query reserve_disk_resource_for_image_cache",
}
"""Nova's options that affect placement or capacity, by section. Consulted only for options that Jetbridge lacks."""

_REPLACEMENTS = {
    "vcpu_pin_set": "[compute]cpu_dedicated_set and cpu_shared_set",
    "reserved_host_cpus": "[compute]cpu_shared_set",
    "instances_path": "--state-dir",
    **{name: f"`jetbridge quota set --default {name}=N`" for name in ("instances", "cores", "ram")},
    **{f"initial_{kind}_allocation_ratio": f"[DEFAULT]{kind}_allocation_ratio" for kind in ("cpu", "ram", "disk")},
}

DEVICE_SECTIONS = ("pci", "devices", "filter_scheduler")
"""All of Nova's options in these sections are known here, so a similar name in a nova.conf is a typing error."""


def affects_placement(section: str, name: str) -> bool:
    return name in _PLACEMENT_OPTIONS.get(section, "").split()


def dropped_findings(unread: Sequence[Entry], unknown: Sequence[Entry]) -> Iterator[Finding]:
    """Describe one file's entries in sections that are not read, and its unknown options. Values are never shown."""
    if unread:
        yield _unread_sections(unread)
    without_effect, reported_sections = [], set()
    for entry in (*unread, *unknown):
        ours = is_ours(entry.path)
        if _is_known(entry):
            continue
        if affects_placement(entry.section, entry.name):
            instead = _REPLACEMENTS.get(entry.name)
            cause = f"{entry.label} is not supported by Jetbridge, so placement or capacity can differ from Nova's"
            fix = f"give Jetbridge {instead} instead" if instead else "check that you can run Jetbridge without it"
            yield Finding("config.unsupported", WARNING if ours else INFO, entry.location, cause, fix)
        elif (entry.section, entry.name) in options.NO_EFFECT_YET:
            without_effect.append(entry)
        elif ours and entry.section not in options.groups() and not family_of(entry.section):
            if entry.section not in reported_sections:
                reported_sections.add(entry.section)
                suggestion = options.nearest(entry.section, options.groups())
                yield _unknown(entry, f"section [{entry.section}]", suggestion and f"[{suggestion}]")
        elif (suggestion := _intended_option(entry)) or ours:
            yield _unknown(entry, entry.label, suggestion)
        elif entry in unknown:
            without_effect.append(entry)
    if without_effect:
        cause = f"{_join_unique(entry.label for entry in without_effect)}: options that Jetbridge does not have"
        yield Finding("config.not-read", INFO, str(without_effect[0].path), cause, "they have no effect on Jetbridge")


def _is_known(entry: Entry) -> bool:
    if named := family_of(entry.section):
        return any(setting.name == entry.name for setting in named[0].settings)
    return options.lookup(entry.section, entry.name) is not None


def _unread_sections(entries: Sequence[Entry]) -> Finding:
    known = _join_unique(
        entry.label for entry in entries if entry.section not in options.CONFIG_FILE_ONLY_SECTIONS and _is_known(entry)
    )
    sections = _join_unique(f"[{entry.section}]" for entry in entries)
    cause = f"its sections {sections} are not read by Jetbridge, because the file is not named {OUR_FILES}"
    if any(entry.section == process_options.SECTION for entry in entries):
        cause += f". Exceptions: {_join_unique(setting.name for setting in process_options.QUEUE_SETTINGS)}"
    fix = "set the options that Jetbridge needs in jetbridge.conf" + (f" (it supports {known})" if known else "")
    return Finding("config.not-read", INFO, str(entries[0].path), cause, fix)


def _unknown(entry: Entry, what: str, near: str | None) -> Finding:
    fix = f"did you mean {near}?" if near else "remove it"
    return Finding("config.unknown", WARNING, entry.location, f"{what} is not known and has no effect", fix)


def _intended_option(entry: Entry) -> str | None:
    """Guess the option that a misspelt or misplaced entry stands for."""
    name = entry.name.lower()
    if named := family_of(entry.section):
        near = options.nearest(name, (setting.name for setting in named[0].settings))
        return near and f"[{entry.section}]{near}"
    section_options = [setting.name for setting in options.SETTINGS if setting.group == entry.section]
    if anagram := next((each for each in section_options if sorted(each) == sorted(name)), None):
        return f"[{entry.section}]{anagram}"
    if is_ours(entry.path):
        return options.nearest_option(entry.section, name)
    if entry.section in (*DEVICE_SECTIONS, "compute") and (near := options.nearest(name, section_options, 0.85)):
        return f"[{entry.section}]{near}"
    misplaced = (options.lookup(section, name) for section in (*DEVICE_SECTIONS, "compute"))
    return next((setting.label for setting in misplaced if setting), None)


def _join_unique(names: Iterable[str]) -> str:
    return ", ".join(dict.fromkeys(names))
