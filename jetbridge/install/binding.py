"""Plans and applies ``jetbridge bind`` and its undo."""

from __future__ import annotations

import json
import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from pathlib import Path

from jetbridge.accelerator.device_spec import first_match as accelerator_line
from jetbridge.config.loader import SHARE_WITHDRAWN
from jetbridge.diagnose.drivers import intent_of
from jetbridge.diagnose.lint import read_machine
from jetbridge.diagnose.machine import Hardware, Machine
from jetbridge.diagnose.next_boot import read_host
from jetbridge.errors import Invalid, JetbridgeError
from jetbridge.files import textfile
from jetbridge.findings import ERROR
from jetbridge.install import bound_offers, machine
from jetbridge.install.boot_files import IOMMU_ARGUMENT, NVLINK, Binding, BootFiles
from jetbridge.install.layout import CONFIG
from jetbridge.install.plan import PlannedFile
from jetbridge.model.flavor import Flavor
from jetbridge.model.gpu_flavor import HostCards
from jetbridge.pci.binding import Card, Host, Intent, candidates, choose, refusal
from jetbridge.pci.iommu import is_vfio
from jetbridge.pci.next_boot import BootSettings, Conflict, conflicts, turns_iommu_on
from jetbridge.virt.connection import HostFiles
from jetbridge.virt.host_boot.initramfs import can_rebuild
from jetbridge.virt.host_boot.kernel_arguments import has_grub
from jetbridge.virt.nvml import read_nvlink
from jetbridge.virt.scan import ScannedFunction, scan
from jetbridge.virt.sysfs_documents import pci_documents


@dataclass(frozen=True)
class Plan:
    """A change from the binding ``before`` to ``after``.

    ``chosen`` and ``left_out`` map addresses to names and to reasons. ``lines`` are added to the configuration.
    ``manual_steps`` are set if this machine boots in a way that cannot be changed here, and with
    ``needs_own_script`` they include the boot script. ``conflicts`` are other tools' lines that change the next boot.
    """

    root: Path
    before: Binding
    after: Binding
    chosen: Mapping[str, str] = field(default_factory=dict)
    left_out: Mapping[str, str] = field(default_factory=dict)
    warnings: Sequence[str] = ()
    manual_steps: Sequence[str] = ()
    needs_own_script: bool = False
    changes_boot: bool = True
    nvlink: str | None = None
    lines: Sequence[str] = ()
    flavors: Sequence[Flavor] = ()
    conflicts: Sequence[Conflict] = ()

    @property
    def obstacles(self) -> list[Conflict]:
        """The conflicts that forbid this change. An undo has none."""
        return [each for each in self.conflicts if each.stops and self.chosen]

    @property
    def returned(self) -> list[Card]:
        """The cards that are no longer bound."""
        kept = {card.functions[0] for card in self.after.cards}
        return [card for card in self.before.cards if card.functions[0] not in kept]

    def configuration(self) -> tuple[str, str]:
        """Return the configuration's present text, and its text after the change. Both are empty if there is none."""
        path = self.root / CONFIG
        if not path.exists():
            return "", ""
        text = textfile.decode(path.read_bytes(), "surrogateescape")
        return text, bound_offers.with_lines(bound_offers.without_cards(text, self.returned), self.lines)


def plan_binding(root: Path, named: Sequence[str] = ()) -> Plan:
    """Plan to bind the named cards, or else every card that needs no decision. Raises ``JetbridgeError``."""
    files = machine.hardware_files(root)
    hardware = Hardware(pci_documents(files), files)
    configured = _read_configuration(root, hardware)
    host, settings = _read_host(configured, files)
    reports, boot = host.facts.reports, BootFiles(root)
    before = boot.read()
    choice = choose(before.cards, _check_named(named, before, host), host)
    if not choice.chosen:
        return Plan(root, before, before, left_out=choice.left_out, warnings=choice.warnings, changes_boot=False)
    warnings = list(choice.warnings)
    needs_argument = _needs_iommu_argument(files, settings, warnings)
    after = Binding(choice.cards, needs_argument or before.turns_iommu_on)
    functions = {each.address: each for each in scan(hardware.documents, files)}
    drivers = {address: reports[address]["driver"] for address in choice.chosen}
    nvlink = None if before.cards else _nvlink_record([gpu for gpu in drivers if drivers[gpu] == "nvidia"], warnings)
    chosen_functions = [each.address for card in after.cards if card.address in drivers for each in card.functions]
    are_on_vfio = all(is_vfio(reports[each]["driver"]) for each in chosen_functions if each in reports)
    plan = Plan(
        root,
        before,
        after,
        chosen={address: functions[address].name for address in choice.chosen},
        left_out=choice.left_out,
        warnings=warnings,
        manual_steps=list(_manual_steps(files, needs_argument)),
        needs_own_script=not can_rebuild(files),
        changes_boot=not (boot.is_current(after) and are_on_vfio),
        nvlink=nvlink,
        conflicts=conflicts(after.cards, settings, host),
    )
    _require_writable_boot(plan)
    return _with_offers(plan, configured, host, functions) if (root / CONFIG).exists() else plan


def plan_undo(root: Path, named: Sequence[str] = ()) -> Plan:
    """Plan to return the named cards to the host, or else all. Raises ``Invalid``."""
    boot = BootFiles(root)
    before = boot.read()
    bound = [card.address for card in before.cards]
    addresses = [_full_address(text) for text in named] or bound
    for address in addresses:
        if address not in bound:
            raise Invalid(
                f"Nothing was changed: {address} is not bound. The bound cards are: {', '.join(bound) or 'none'}"
            )
    kept = [card for card in before.cards if card.address not in addresses]
    after = Binding(kept, before.turns_iommu_on and bool(kept))
    plan = Plan(root, before, after, changes_boot=bool(boot.existing()))
    _require_writable_boot(plan)
    if not plan.returned:
        return plan
    files = machine.hardware_files(root)
    try:
        reports = {report["address"]: report for report in Hardware(pci_documents(files), files).reports}
        host, settings = read_host(files, reports, Intent())
    except JetbridgeError as error:
        return replace(plan, warnings=[f"other tools' boot settings were not checked: {error}"])
    return replace(plan, conflicts=conflicts(kept, settings, host, plan.returned))


def apply(plan: Plan) -> Path | None:
    """Return the copy of the previous configuration, if that has changed. Each step can be repeated."""
    boot = BootFiles(plan.root)
    # Guests get a card only while the boot script records it, so that the undo always finds its lines.
    first_copy = _change_configuration(replace(plan, lines=()))
    if plan.changes_boot:
        boot.change(plan.after)
    if plan.nvlink:
        boot.write(NVLINK, plan.nvlink)
    copy = _change_configuration(plan)
    if plan.flavors and (state := machine.own_database_folder(plan.root)):
        bound_offers.store_flavors(state, plan.flavors)
    return first_copy or copy


def _require_writable_boot(plan: Plan) -> None:
    if plan.changes_boot and not plan.manual_steps:
        BootFiles(plan.root).require_writable()


def _change_configuration(plan: Plan) -> Path | None:
    before, after = plan.configuration()
    return machine.replace_file(PlannedFile(plan.root / CONFIG, after, 0o640, "")) if after != before else None


def _read_configuration(root: Path, hardware: Hardware) -> Machine:
    configured = read_machine([path for path in machine.agent_config_files(root) if path.exists()])
    if configured.settings.hosts_controller_only:
        raise Invalid("Nothing was changed: this machine runs no guests ([hosts]controller_only)")
    if not hardware.documents:
        raise Invalid("Nothing was changed: this machine shows no PCI function (a container, or not Linux?)")
    return replace(configured, hardware=hardware)


def _read_host(configured: Machine, files: HostFiles) -> tuple[Host, BootSettings]:
    intent = intent_of(configured)
    for finding in configured.findings:  # a faulty line may be the one that needs a card's driver
        if finding.severity is ERROR and finding.code != SHARE_WITHDRAWN:
            raise Invalid(f"Nothing was changed: {finding}")
    return read_host(files, configured.assessment.facts.reports, intent)


def _full_address(text: str) -> str:
    if not (match := re.fullmatch(r"(?:([0-9a-f]{4,8}):)?([0-9a-f]{2}:[0-9a-f]{2}\.[0-7])", text.lower())):
        raise Invalid(f"{text!r} is not a PCI address. Write it as `jetbridge scan` shows it, such as 0000:01:00.0")
    domain = int(match[1] or "0", 16)  # nvidia-smi prints eight digits
    return f"{domain:04x}:{match[2]}"


def _check_named(named: Sequence[str], before: Binding, host: Host) -> list[str]:
    addresses = sorted(set(map(_full_address, named)))
    bound = [*addresses, *(card.address for card in before.cards)]
    for address in addresses:
        if address not in host.facts.reports:
            raise Invalid(f"Nothing was changed: this machine has no device at {address}. `jetbridge scan` lists them")
        if reason := refusal(address, host, bound):
            if any(card.address == address for card in before.cards):
                reason += f". `jetbridge bind --undo {address}` removes its earlier binding"
            raise Invalid(f"Nothing was changed: {address} cannot be bound, because {reason}")
    return addresses


def _needs_iommu_argument(files: HostFiles, settings: BootSettings, warnings: list[str]) -> bool:
    """Add a warning if only the firmware can turn the IOMMU on."""
    if files.list_dir("/sys/kernel/iommu_groups"):
        return settings.loses_iommu_argument
    if settings.iommu_off:
        return False  # that is a conflict: the owner's own argument is never overruled
    has_vtd = "DMAR" in files.list_dir("/sys/firmware/acpi/tables")
    is_intel = has_vtd or "GenuineIntel" in (files.read_text("/proc/cpuinfo") or "")
    was_turned_off = any(each.endswith("iommu=off") for each in settings.present_arguments)
    was_not_turned_on = has_vtd and not turns_iommu_on(settings.present_arguments)
    if not (was_turned_off or was_not_turned_on):
        warnings.append(
            "the IOMMU is off. Enable VT-d or AMD-Vi in the firmware setup when you reboot: until then, the cards stay"
            " with the host"
        )
    return is_intel and not turns_iommu_on(settings.arguments)


def _manual_steps(files: HostFiles, needs_argument: bool) -> Iterator[str]:
    argument_step = f"Add {IOMMU_ARGUMENT} to the kernel's arguments in your boot loader."
    if not can_rebuild(files):
        yield (
            "Run the script below from your initramfs, before any driver loads: with dracut as a cmdline hook, with"
            " mkinitcpio as an early hook. Then rebuild the initramfs."
        )
        if needs_argument:
            yield argument_step
        yield "Reboot. `jetbridge init` then offers the cards. If it has already run, add the lines of `jetbridge scan`."
    elif needs_argument and not has_grub(files):
        yield argument_step
        yield "Reboot, and repeat this command."


def _nvlink_record(gpus_on_nvidia: Sequence[str], warnings: list[str]) -> str | None:
    """Return what `jetbridge scan --nvlink` needs later, because NVML does not see a card on vfio-pci."""
    if gpus_on_nvidia:
        with suppress(JetbridgeError):
            groups, modules = read_nvlink(warnings.append)
            if set(gpus_on_nvidia) & {*modules.values(), *(gpu for group in groups for gpu in group)}:
                return json.dumps([groups, modules]) + "\n"
    return None


def _with_offers(plan: Plan, configured: Machine, host: Host, functions: Mapping[str, ScannedFunction]) -> Plan:
    """Add the lines and flavors that an existing installation lacks for the chosen cards."""
    cards = [card for card in plan.after.cards if card.address in plan.chosen]
    unoffered = [card for card in cards if card.address not in host.intent.offered]
    lines = [line for card in unoffered for line in bound_offers.card_lines(card)]
    if (state := machine.own_database_folder(plan.root)) is None:
        return replace(plan, lines=lines)  # the controller has the aliases and the flavors
    aliases = {
        (line.fields.get("vendor_id"), line.fields.get("product_id")): name for name, line in configured.aliases.items()
    }
    wanted = []
    for card in cards:
        if accelerator_line(configured.accelerator_specs, host.facts.reports[card.address]):
            continue  # flavors ask for it with a device profile
        function = functions[card.address]
        model, suggestion = (function.vendor_id, function.product_id), function.suggestion
        if model not in aliases and suggestion and suggestion.alias_name not in aliases.values():
            aliases[model] = suggestion.alias_name
            lines.append(suggestion.alias)
        if model in aliases:
            wanted.append(aliases[model])
    gpus = [each for each in candidates(host.facts.reports) if each in host.intent.offered or each in plan.chosen]
    counts = Counter(aliases.get((functions[each].vendor_id, functions[each].product_id)) for each in gpus)
    by_alias = {alias: HostCards(machine.host_size(state), len(gpus), counts[alias]) for alias in aliases.values()}
    return replace(plan, lines=lines, flavors=bound_offers.planned_flavors(state, by_alias, wanted))
