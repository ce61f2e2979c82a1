"""Check that the controller and compute configurations agree, and that the scheduler has the filters they need."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from jetbridge.diagnose.machine import AliasLine, Machine
from jetbridge.findings import ERROR, INFO, WARNING, Finding
from jetbridge.pci.request import Alias, NumaPolicy
from jetbridge.scheduler.filters.loader import installed_filters
from jetbridge.scheduler.filters.unsupported import intended_filter, missing_filters

_FILTERS_OPTION = ("filter_scheduler", "enabled_filters")
_IN_PLACEMENT_OPTION = ("filter_scheduler", "pci_in_placement")


def disagreements(machines: Sequence[Machine]) -> Iterator[Finding]:
    yield from _alias_findings(machines)
    yield from _placement_findings(machines)
    yield from _filter_findings(machines)


def _alias_findings(machines: Sequence[Machine]) -> Iterator[Finding]:
    first_definitions: dict[str, AliasLine] = {}
    for machine in machines:
        for name, line in machine.aliases.items():
            other = first_definitions.setdefault(name, line)
            if _comparison_key(other.alias) != _comparison_key(line.alias):
                cause = f"alias {name} differs from its definition at {other.location}"
                yield Finding("alias.differs", ERROR, line.location, cause, "use the same lines on every machine")
    if any(finding.code == "alias.invalid" for machine in machines for finding in machine.findings):
        return
    controllers = [machine for machine in machines if machine.controller]
    for name, line in first_definitions.items():
        if controllers and not any(name in machine.aliases for machine in controllers):
            cause = f"alias {name} is missing in {controllers[0].name}, so the API rejects flavors that use it"
            yield Finding("alias.missing", ERROR, line.location, cause, f"copy the line to {controllers[0].name}")
    for machine in machines:
        if first_definitions and machine.nova and not machine.aliases and _has_alias_devices(machine):
            cause = "the file has no [pci]alias, which nova-compute needs to resize a server"
            yield Finding("alias.missing", WARNING, machine.name, cause, "copy the alias lines from the controller")


def _comparison_key(alias: Alias) -> object:
    return alias.numa_policy, {
        frozenset((key, str(value).lower()) for key, value in wanted.items()) for wanted in alias.properties
    }


def _has_alias_devices(machine: Machine) -> bool:
    return any("physical_network" not in spec.tags for spec in machine.specs)


def _placement_findings(machines: Sequence[Machine]) -> Iterator[Finding]:
    enabled_at = next(
        (machine.locate(*_IN_PLACEMENT_OPTION) for machine in machines if machine.settings.pci_in_placement), None
    )
    enable_fix = "set [filter_scheduler]pci_in_placement = true"
    for machine in machines:
        if enabled_at and _has_alias_devices(machine) and not machine.settings.pci_report_in_placement:
            cause = f"no alias can get these devices: {enabled_at} enables pci_in_placement, but they are not reported"
            fix = "set [pci]report_in_placement = true"
            yield Finding("placement.not-reported", ERROR, machine.locate("pci", "device_spec", 0), cause, fix)
        if not machine.controller or machine.settings.pci_in_placement:
            continue
        if enabled_at:
            cause = f"pci_in_placement is off here and on at {enabled_at}"
            yield Finding("placement.differs", ERROR, machine.locate(*_IN_PLACEMENT_OPTION), cause, enable_fix)
        for line in machine.alias_lines:
            if keys := " and ".join(key for key in ("resource_class", "traits") if line.fields.get(key)):
                cause = f"the scheduler ignores the {keys} of alias {line.alias.name}"
                yield Finding("placement.ignored", WARNING, line.location, cause, enable_fix)


def _filter_findings(machines: Sequence[Machine]) -> Iterator[Finding]:
    needed_filters = {}
    if any(machine.settings.pci_alias or machine.settings.pci_device_spec for machine in machines):
        needed_filters["PciPassthroughFilter"] = ERROR, "free devices"
    policies = {line.alias.numa_policy for machine in machines for line in machine.alias_lines}
    if policies & {NumaPolicy.REQUIRED, NumaPolicy.SOCKET} or any(each.settings.cpu_dedicated_set for each in machines):
        needed_filters["NUMATopologyFilter"] = WARNING, "a NUMA node that fits"
    schedulers = {machine.locate(*_FILTERS_OPTION): machine for machine in machines if machine.sets(*_FILTERS_OPTION)}
    nova_machine = max(
        (machine for machine in machines if machine.nova), key=lambda each: each.controller, default=None
    )
    for name, (severity, lacking) in needed_filters.items():
        effect = f"so servers are sent to hosts without {lacking}"
        fix = f"add {name} to [filter_scheduler]enabled_filters of the scheduler"
        for location, machine in schedulers.items():
            if name not in machine.settings.enabled_filters:
                yield Finding("filter.missing", severity, location, f"{name} is not enabled, {effect}", fix)
        if nova_machine and not schedulers:
            cause = f"no file given here sets enabled_filters, and Nova's default lacks {name}"
            yield Finding("filter.missing", WARNING if nova_machine.controller else INFO, nova_machine.name, cause, fix)
    for location, machine in schedulers.items():
        for name in missing_filters(machine.settings, installed_filters()):
            if suggested := intended_filter(name):
                yield Finding("filter.unknown", ERROR, location, f"there is no filter {name}", f"write {suggested}")
            else:
                fix = "to run Jetbridge without it, list it in [jetbridge]ignored_filters"
                cause = f"Jetbridge does not support {name}"
                yield Finding("filter.unknown", INFO if machine.nova else ERROR, location, cause, fix)
