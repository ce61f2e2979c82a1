"""Find offered GPUs that libvirt must take from a vendor's driver at each start, although they need not be there."""

from __future__ import annotations

from jetbridge.accelerator.device_spec import first_match
from jetbridge.diagnose.machine import Machine
from jetbridge.findings import ERROR, WARNING
from jetbridge.pci.binding import Intent, candidates, need_for_driver
from jetbridge.pci.health import allowed_by
from jetbridge.pci.iommu import blocks_group


def intent_of(machine: Machine) -> Intent:
    reports = machine.assessment.facts.reports
    specs = allowed_by(machine.specs, reports)
    return Intent(
        offered=set(machine.assessment.concerns),
        vgpu_cards={reports.get(each, {}).get("parent_addr", each) for each in machine.vgpu_config.by_address},
        has_cleaner=machine.settings.pci_cleaner is not None,
        has_fabric_manager=machine.settings.pci_fabric_manager_command is not None,
        needed_between_guests={each for each, spec in specs.items() if spec.tags.get("managed") == "true"},
    )


def check_drivers(machine: Machine) -> None:
    facts, concerns, intent = machine.assessment.facts, machine.assessment.concerns, intent_of(machine)
    for address in candidates(facts.reports):
        report = facts.reports[address]
        is_offered = address in concerns and all(each.severity is not ERROR for each in concerns[address])
        if not (is_offered and blocks_group(report["driver"])):
            continue
        is_intended = intent.has_cleaner or address in intent.needed_between_guests
        if is_intended or need_for_driver(address, facts, intent):
            continue
        machine.report(
            "device.vendor-driver",
            WARNING,
            f"{machine.name} {address}",
            f"{address} is on the driver {report['driver']}. Taking it from that driver for a guest can hang libvirt",
            _advice(machine, address),
        )


def _advice(machine: Machine, address: str) -> str:
    facts = machine.assessment.facts
    advice = "run `jetbridge bind` and reboot"
    if facts.usage[address].boot_display:
        advice = f"if the host can do without its display, run `jetbridge bind {address}` and reboot"
    if first_match(machine.accelerator_specs, facts.reports[address]):
        return advice  # such a line has no key "managed"
    return f'{advice}. If the host needs it between guests, add "managed": "yes" to its device_spec line'
