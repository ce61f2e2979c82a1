"""Classifies each option as the control plane's or a joined host's, and applies a host's options on the controller."""

from __future__ import annotations

import json
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import Any, Literal

from jetbridge.config.device_restrictions import LABEL
from jetbridge.config.named_sections import FAMILIES, family_of, section_name
from jetbridge.config.options import SETTINGS
from jetbridge.config.overrides import apply_overrides
from jetbridge.config.setting import Setting
from jetbridge.config.settings import Settings
from jetbridge.errors import InvalidConfiguration
from jetbridge.pci.address import FIELDS, linear_time

Side = Literal["control plane", "host, reported", "host only", "each process"]

_REPORTED = frozenset(
    (
        *("[pci]device_spec", "[pci]report_in_placement", "[pci]nvlink_group", "[pci]nvlink_module_ids"),
        *("[devices]enabled_mdev_types", "[accelerator]device_spec", "[neutron]physnets", "[neutron_tunnel]numa_nodes"),
        *("[compute]cpu_dedicated_set", "[compute]cpu_shared_set", "[DEFAULT]resume_guests_state_on_host_boot"),
        *("[DEFAULT]cpu_allocation_ratio", "[DEFAULT]ram_allocation_ratio", "[DEFAULT]disk_allocation_ratio"),
        *("[DEFAULT]reserved_host_memory_mb", "[DEFAULT]reserved_host_disk_mb", "[jetbridge]min_free_disk_mb"),
        *("[libvirt]virt_type", "[libvirt]num_pcie_ports", "[libvirt]anti_spoofing", "[vnc]enabled"),
        *("[wireguard]address", "[wireguard]port"),
    )
)
"""The options that a joined host sets in its own files and reports to the controller."""

_HOST_ONLY = frozenset(
    (
        *("[pci]cleaner", "[pci]cleaner_timeout", "[pci]fabric_manager_command", "[libvirt]connection_uri"),
        *("[jetbridge]volume_dir", "[os_vif_ovs]ovsdb_connection"),
        "[image_cache]remove_unused_original_minimum_age_seconds",
    )
)
"""Commands, URIs and paths never leave a host."""

_PER_PROCESS = frozenset(("[DEFAULT]debug", "[DEFAULT]host", "[jetbridge]log_max_mb", "[jetbridge]log_backups"))

_IGNORED = "ignored restrictions"
"""A host's report lists ``Settings.ignored_restrictions`` like a section of this name."""

MAX_PATTERN = 1024
ON_THE_HOST = "(configured on the host)"


def side_of(setting: Setting) -> Side:
    """Return where an option is set. The named sections, such as ``[mdev_TYPE]``, all describe a host."""
    if setting.label in _REPORTED or family_of(setting.group):
        return "host, reported"
    if setting.label in _PER_PROCESS:
        return "each process"
    return "host only" if setting.label in _HOST_ONLY else "control plane"


def unused_on_host(settings: Settings) -> list[str]:
    """Return the control-plane options that are set in a joined host's files, where they have no effect."""
    given = (each for each in SETTINGS if (each.group, each.name) in settings.origins)
    return [each.label for each in given if side_of(each) == "control plane"]


def reported(settings: Settings) -> dict[str, dict[str, Any]]:
    """Return the options that a host has set and reports, by section and name."""
    values = [
        (each.group, each.name, each.value_in(settings))
        for each in SETTINGS
        if each.label in _REPORTED
        and (each.value_in(settings) != each.default or (each.group, each.name) in settings.origins)
    ]
    values += [
        (family.prefix + name, each.name, getattr(section, each.field))
        for family in FAMILIES
        for name, section in getattr(settings, family.field).items()
        for each in family.settings
        if getattr(section, each.field) != each.default
    ]
    sections: dict[str, dict[str, Any]] = {}
    for section, name, value in values:
        sections.setdefault(section, {})[name] = value
    return sections


def report_of(settings: Settings) -> dict[str, dict[str, Any]]:
    """Return what a host tells the controller about its configuration."""
    sections = reported(settings)
    if settings.ignored_restrictions:
        sections[_IGNORED] = dict.fromkeys(settings.ignored_restrictions, True)
    return sections


def of_joined_host(
    controller: Settings, host: str, options: Mapping[str, Mapping[str, Any]], *, has_cleaner: bool, has_fmpm: bool
) -> Settings:
    """Return the controller's settings with the host's reported ``options`` applied.

    A host option that the host leaves unset takes its default, not the controller's value.

    Raises ``InvalidConfiguration`` for an invalid value, and for an option that a host may not set.
    """
    origin = f"the configuration of host {host}"
    options = dict(options)
    ignored = tuple(filter(LABEL.fullmatch, options.pop(_IGNORED, ())))
    for section, values in options.items():
        for name in () if family_of(section_name(section)) else values:
            if f"[{section}]{name}" not in _REPORTED:
                reason = f"{origin}: [{section}]{name} is not an option that this controller accepts from a host"
                raise InvalidConfiguration(reason=f"{reason}. Upgrade the control plane first")
    host_settings = [each for each in SETTINGS if each.label in _REPORTED | _HOST_ONLY]
    host_keys = {(each.group, each.name) for each in host_settings}
    defaults: dict[str, Any] = {each.field: each.default for each in host_settings}
    defaults |= {family.field: {} for family in FAMILIES}
    defaults["ignored_restrictions"] = ignored
    defaults["pci_cleaner"] = ON_THE_HOST if has_cleaner else None
    defaults["pci_fabric_manager_command"] = ON_THE_HOST if has_fmpm else None
    origins = {key: file for key, file in controller.origins.items() if key not in host_keys and not family_of(key[0])}
    settings = apply_overrides(replace(controller, **defaults, origins=origins, host=host), options, origin)
    for line in (*settings.pci_device_spec, *settings.accelerator_device_spec):
        with suppress(ValueError, RecursionError):  # the option's own parser reports these
            json.loads(line, object_hook=partial(_require_linear_time, origin))
    return settings


def _require_linear_time(origin: str, entry: dict[str, Any]) -> dict[str, Any]:
    """The controller evaluates the host's address patterns, so none may be able to hang it."""
    for value in (entry.get(name) for name in FIELDS):
        if isinstance(value, str) and (len(value) > MAX_PATTERN or linear_time(value) is None):
            reason = f"{origin}: the address pattern {value[:80]!a} needs more than RE2 syntax, or is too long"
            raise InvalidConfiguration(reason=f"{reason}. Write it with plain classes and alternatives")
    return entry
