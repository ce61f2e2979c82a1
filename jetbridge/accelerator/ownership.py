"""Detects PCI functions that more than one device model exposes. Pure."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from jetbridge.accelerator.device_spec import AcceleratorSpec, first_match
from jetbridge.errors import InvalidConfiguration
from jetbridge.pci.device_spec import DeviceSpec, Report
from jetbridge.pci.mistakes import withheld_by_lines

Claims = Mapping[str, str]
"""Maps each function address that a configuration section exposes to the matching line, for messages.

A line with a mistaken key exposes nothing. Its functions are withheld from every section, so they are no conflict.
"""


def check_one_owner(host: str, mechanisms: Sequence[Claims]) -> None:
    """Raise ``InvalidConfiguration``, naming both lines, if two sections expose the same function."""
    owners: dict[str, str] = {}
    for claims in mechanisms:
        for address, line in sorted(claims.items()):
            if address in owners:
                raise InvalidConfiguration(
                    f"Function {address} of host {host} is exposed to guests twice: by {owners[address]}, and by {line}",
                    fix="take it out of one of the two, for example by an address that is more exact",
                )
        owners.update(claims)


def pci_claims(specs: Sequence[DeviceSpec], reports: Sequence[Report]) -> Claims:
    """Return the ``[pci]device_spec`` line that exposes each function, by address."""
    withheld = withheld_by_lines(specs, reports)
    return {
        str(report["address"]): f"[pci]device_spec {spec.text}"
        for report in reports
        if report["address"] not in withheld and (spec := next((each for each in specs if each.gives(report)), None))
    }


def accelerator_claims(specs: Sequence[AcceleratorSpec], reports: Sequence[Report]) -> Claims:
    """Return the ``[accelerator]device_spec`` line that exposes each function, by address."""
    matches = {str(report["address"]): first_match(specs, report) for report in reports}
    return {address: spec.text for address, spec in matches.items() if spec and not spec.mistakes}
