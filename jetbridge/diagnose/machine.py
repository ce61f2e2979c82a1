"""One machine's configuration, parsed by the agent's own parsers, with the location of every value."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Any

from jetbridge.accelerator.device_spec import AcceleratorSpec, first_match, parse_accelerator_specs
from jetbridge.config.ini import Entry
from jetbridge.config.settings import Settings
from jetbridge.errors import InvalidConfiguration, JetbridgeError, PciDeviceRemoteManagedNotPresent
from jetbridge.findings import ERROR, WARNING, Finding, Severity
from jetbridge.mdev.config import VgpuConfig, read_config
from jetbridge.pci.address import ANY, GlobPattern
from jetbridge.pci.alias import parse_aliases
from jetbridge.pci.assessment import Concern, Facts, assess, is_behind_vmd
from jetbridge.pci.device import PciDevice
from jetbridge.pci.device_spec import DeviceSpec, parse_device_specs
from jetbridge.pci.health import allowed_by
from jetbridge.pci.lint import suspicious_keys
from jetbridge.pci.problem import Problem
from jetbridge.pci.request import Alias
from jetbridge.pci.sync import synchronise
from jetbridge.sentences.prose import unclosed
from jetbridge.virt.connection import HostFiles
from jetbridge.virt.hostfacts import SysfsFacts
from jetbridge.virt.nodedev import host_report
from jetbridge.virt.usage import read_facts
from jetbridge.virt.vgpus import VgpuFacts


@dataclass(frozen=True)
class Hardware:
    """A host's node-device documents, sysfs and libvirt capabilities."""

    documents: Sequence[str]
    files: HostFiles
    capabilities: str | None = None

    @cached_property
    def reports(self) -> list[dict[str, Any]]:
        """The PCI functions. Raises ``ProbeFailed``."""
        return host_report(self.documents, self.files)


@dataclass(frozen=True)
class SpecLine:
    spec: DeviceSpec
    location: str


@dataclass(frozen=True)
class AliasLine:
    """``alias`` includes the earlier lines of the same name. ``fields`` is this line's JSON object."""

    alias: Alias
    fields: Mapping[str, str]
    location: str


@dataclass(frozen=True)
class Assessment:
    """``concerns`` has an entry for each function that the configuration selects for passthrough."""

    facts: Facts
    concerns: Mapping[str, Sequence[Concern]]


@dataclass
class Machine:
    """One machine's configuration, and the ``findings`` about it.

    ``nova`` is True if Nova reads the configuration, so that its quirks apply. ``controller`` is True if the
    configuration is known to be that of an API or scheduler.
    """

    name: str
    settings: Settings
    entries: Mapping[tuple[str, str], Sequence[Entry]] = field(default_factory=dict)
    hardware: Hardware | None = None
    nova: bool = False
    controller: bool = False
    findings: list[Finding] = field(default_factory=list)
    holds: Mapping[str, Problem] = field(default_factory=dict)  # disabled and quarantined devices, by address

    def sets(self, group: str, name: str) -> bool:
        return (group, name) in self.settings.origins

    def locate(self, group: str, name: str, index: int = -1) -> str:
        """Return the file and line of an option's value. Options of a fleet file have no line."""
        origin = self.settings.origins.get((group, name), self.name)
        entries = [entry for entry in self.entries.get((group, name), ()) if entry.value.strip()]
        return entries[index].location if entries and origin.endswith(str(entries[-1].path)) else origin

    def report(self, code: str, severity: Severity, location: str, cause: str, fix: str) -> None:
        self.findings.append(Finding(code, severity, location, cause, fix))

    @contextmanager
    def checking(self, code: str, location: str, fix: str = "correct the value") -> Iterator[None]:
        """Turn an error of the enclosed rule into a finding. ``fix`` is for an error that has none of its own."""
        try:
            yield
        except JetbridgeError as error:
            is_plain = type(error) is InvalidConfiguration  # its template adds nothing to a finding
            cause = error.facts.get("reason", error.cause) if is_plain else error.cause
            self.report(code, ERROR, location, unclosed(cause), unclosed(error.fix) or fix)

    @property
    def facts(self) -> SysfsFacts | _UnknownHost:
        return SysfsFacts(self.hardware.files) if self.hardware else _UnknownHost()

    @cached_property
    def lines(self) -> list[SpecLine]:
        """The valid ``device_spec`` objects. Invalid ones are reported, and so are suspicious keys."""
        lines: list[SpecLine] = []
        needs_hardware = () if self.hardware else (PciDeviceRemoteManagedNotPresent,)
        reported = self.settings.pci_report_in_placement
        for index, value in enumerate(self.settings.pci_device_spec):
            location = self.locate("pci", "device_spec", index)
            with self.checking("spec.invalid", location), suppress(*needs_hardware):
                for spec in parse_device_specs([value], self.facts, report_in_placement=reported):
                    lines.append(SpecLine(replace(spec, position=len(lines) + 1), location))
        for line in lines:
            for key in suspicious_keys([line.spec]):
                self._report_key(line, key.cause, key.fix, withholds=key.withholds)
        return lines

    def _report_key(self, line: SpecLine, cause: str, fix: str, *, withholds: bool) -> None:
        effect = ". This line offers no further device" if withholds else ""
        severity = ERROR if withholds else WARNING
        self.report("spec.key", severity, line.location, f"device_spec {line.spec.text}: {cause}{effect}", fix)

    @property
    def specs(self) -> list[DeviceSpec]:
        return [line.spec for line in self.lines]

    def locate_spec(self, spec: DeviceSpec) -> str:
        return self.lines[spec.position - 1].location

    @cached_property
    def alias_lines(self) -> list[AliasLine]:
        """The valid ``alias`` lines. Invalid ones are reported."""
        lines = []
        values_by_name: dict[str, list[str]] = {}
        in_placement = self.settings.pci_in_placement
        for index, value in enumerate(self.settings.pci_alias):
            location = self.locate("pci", "alias", index)
            with self.checking("alias.invalid", location):
                (name,) = parse_aliases([value], pci_in_placement=in_placement)
                merged = parse_aliases([*values_by_name.setdefault(name, []), value], pci_in_placement=in_placement)
                values_by_name[name].append(value)
                lines.append(AliasLine(merged[name], json.loads(value), location))
        return lines

    @property
    def aliases(self) -> dict[str, AliasLine]:
        return {line.alias.name: line for line in self.alias_lines}

    @cached_property
    def vgpu_config(self) -> VgpuConfig:
        """The vGPU options. They are empty, and reported, if they are invalid."""
        facts = VgpuFacts(self.hardware.files) if self.hardware else _UnknownHost()
        with self.checking("vgpu.invalid", self.locate("devices", "enabled_mdev_types")):
            return read_config(self.settings.enabled_mdev_types, self.settings.mdev_types, facts)
        return VgpuConfig()

    @cached_property
    def devices(self) -> Sequence[PciDevice]:
        """The devices that an agent would record."""
        return synchronise((), self.hardware.reports, self.specs, 0, str).created if self.hardware else ()

    @cached_property
    def accelerator_specs(self) -> Sequence[AcceleratorSpec]:
        specs: Sequence[AcceleratorSpec] = ()
        location = self.locate("accelerator", "device_spec")
        with self.checking("spec.invalid", location):
            specs = parse_accelerator_specs(self.settings.accelerator_device_spec, self.facts)
        for spec in specs:
            line = SpecLine(spec.selector, self._locate_accelerator_line(spec.selector.position))
            for mistake in spec.mistakes:
                self._report_key(line, mistake.cause, mistake.fix, withholds=True)
            for key in spec.private_tags:
                cause = f"{key} is only a private tag, which has no effect on an accelerator"
                self._report_key(line, cause, "remove it, or use traits", withholds=False)
        return specs

    def _locate_accelerator_line(self, position: int) -> str:
        """A value of the option can be a list of several lines."""
        values = enumerate(self.settings.accelerator_device_spec)
        indexes = [index for index, value in values for _ in parse_accelerator_specs([value], self.facts)]
        return self.locate("accelerator", "device_spec", indexes[position - 1])

    @cached_property
    def assessment(self) -> Assessment:
        if self.hardware is None:
            return Assessment(Facts({}, {}, {}), {})
        reports = {report["address"]: report for report in self.hardware.reports}
        allowed = allowed_by(self.specs, reports)
        accelerator_matches = {
            address: first_match(self.accelerator_specs, report) for address, report in reports.items()
        }
        whole_devices = [address for address, line in accelerator_matches.items() if line and not line.mdev_type]
        # No line can select a drive behind VMD. Assess those that a line names anyway, so that the cause is reported.
        whole_devices += [
            address
            for address, report in reports.items()
            if any(
                targets_vmd_device(spec, report)
                for spec in (*self.specs, *(line.selector for line in self.accelerator_specs))
            )
            or (is_behind_vmd(address) and any(address in text.lower() for text in self.settings.pci_device_spec))
        ]
        facts = read_facts({*allowed, *whole_devices}, reports, self.hardware.files)
        return Assessment(facts, assess(facts, allowed, whole_devices, self.holds))


def targets_vmd_device(spec: DeviceSpec, report: Mapping[str, Any]) -> bool:
    """Return whether the line would select the function by its ids, if it were not behind Intel VMD."""
    return (
        is_behind_vmd(report["address"])
        and spec.address == GlobPattern()
        and spec.vendor_id == report["vendor_id"]
        and spec.product_id in (ANY, report["product_id"])
    )


class _UnknownHost:
    """The host facts that parsers get when the hardware is not available."""

    def sriov_totalvfs(self, address: str) -> None:
        return None

    def netdev_address(self, devname: str) -> None:
        return None

    def pf_ids(self, address: str) -> None:
        return None

    def vf_product_id(self, pf_address: str) -> None:
        return None

    def is_virtual_parent(self, name: str) -> bool:
        return re.fullmatch(r"(?!pci_)[a-z][\w-]*_[\w-]+", name) is not None

    def card_of(self, address: str) -> str:
        return address
