"""Run all configuration checks over files and, optionally, a fleet."""

from __future__ import annotations

import tempfile
from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path

from jetbridge.config.fleet import Fleet, FleetHost, load_fleet
from jetbridge.config.ini import is_ours
from jetbridge.config.loader import read_settings
from jetbridge.config.overrides import apply_overrides
from jetbridge.diagnose.agreement import disagreements
from jetbridge.diagnose.machine import Hardware, Machine
from jetbridge.diagnose.nova_rules import nova_findings
from jetbridge.diagnose.options import check_options
from jetbridge.diagnose.supply import unmatched_lines, unsatisfiable_aliases
from jetbridge.findings import INFO, WARNING, Finding, Severity
from jetbridge.model.fleet import SimulateSpec
from jetbridge.virt.simulated import open_fleet_host

_CONTROLLER_SECTIONS = ("api_database", "scheduler")


def lint_files(groups: Sequence[Sequence[Path]], fleet: Path | None = None) -> list[Finding]:
    """Check files. Each group is the configuration of one machine."""
    machines = [read_machine(paths) for paths in groups]
    if fleet:
        with machines[0].checking("config.value", str(fleet), "correct the fleet file"):
            return lint_fleet(machines, load_fleet(fleet))
    return lint(machines)


def read_machine(paths: Sequence[Path]) -> Machine:
    """Read the files of one machine, in the order of ``--config-file``."""
    loaded = read_settings(paths)
    settings = loaded.settings
    nova = bool(paths) and not any(map(is_ours, paths))
    controller = (
        not loaded.sections.isdisjoint(_CONTROLLER_SECTIONS)
        or ("filter_scheduler", "enabled_filters") in loaded.entries
        or bool(settings.pci_alias and not (settings.pci_device_spec and (nova or settings.transport_url)))
    )
    # Nova accepts more authentication plug-ins than Jetbridge does.
    auth_type_locations = {
        each[-1].location for (_, name), each in loaded.entries.items() if nova and name == "auth_type"
    }
    findings = [
        replace(each, severity=INFO) if each.location in auth_type_locations else each for each in loaded.findings
    ]
    findings += nova_findings(paths) if nova else []
    name = ", ".join(map(str, paths)) or "the configuration"
    return Machine(name, settings, loaded.entries, nova=nova, controller=controller, findings=findings)


def lint(machines: Sequence[Machine]) -> list[Finding]:
    """Check machines, each alone and against the others."""
    # Hosts usually share one list of aliases, so an alias that one host of a cloud cannot satisfy is only INFO.
    one_of_many = len(machines) == 1 and (machines[0].nova or machines[0].settings.transport_url)
    return _check(machines, INFO if one_of_many else WARNING)


def lint_fleet(machines: Sequence[Machine], fleet: Fleet) -> list[Finding]:
    """Check the compute configurations on the hardware of a fleet. The fleet file's options override them."""
    computes = [each for each in machines if each.settings.pci_device_spec or each.settings.enabled_mdev_types]
    computes = computes or [machines[-1]]
    with tempfile.TemporaryDirectory() as state:
        hosts = [host for base in computes for host in _fleet_machines(base, fleet, Path(state))]
        findings = _check([*(each for each in machines if each not in computes), *hosts], WARNING)
    return list(dict.fromkeys([*(finding for base in computes for finding in base.findings), *findings]))


def _fleet_machines(base: Machine, fleet: Fleet, state: Path) -> Iterator[Machine]:
    """Yield ``base`` on the hardware of each distinct fleet host. Hosts that differ only in name are checked once."""
    distinct_hosts: dict[str, FleetHost] = {}
    for host in {(id(host.config), id(host.devices), host.nodedevs): host for host in reversed(fleet.hosts)}.values():
        distinct_hosts[repr(replace(host, name=""))] = host  # the hosts of a range share these objects
    for host in reversed(distinct_hosts.values()):
        with base.checking("config.value", str(fleet.path)):
            host_overrides = {
                group: {name: value for name, value in values.items() if (name, value) not in fleet_values.items()}
                for group, values in host.config.items()
                for fleet_values in [fleet.config.get(group, {})]
            }
            settings = apply_overrides(base.settings, fleet.config, str(fleet.path))
            settings = apply_overrides(settings, host_overrides, f"{fleet.path} (host {host.name})")
            connection, files = open_fleet_host(replace(host, simulate=SimulateSpec()), state)
            hardware = Hardware(connection.node_devices(), files, connection.capabilities())
            yield replace(base, name=host.name, settings=settings, hardware=hardware, findings=[])


def _check(machines: Sequence[Machine], unsatisfiable: Severity) -> list[Finding]:
    """Run all checks. ``unsatisfiable`` is the severity of an alias that no checked host can serve."""
    for machine in machines:
        check_options(machine)
    cross_machine = [
        *unmatched_lines(machines),
        *unsatisfiable_aliases(machines, unsatisfiable),
        *disagreements(machines),
    ]
    return list(dict.fromkeys([*(finding for machine in machines for finding in machine.findings), *cross_machine]))
