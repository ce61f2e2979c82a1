"""Parses the report that a lab guest prints on its serial console."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass

READY = "guest: ready"
_FUNCTION = re.compile(r"^pci (\S+) (\w{4}:\w{4}) class (\w{6})", re.MULTILINE)
_DEVICE = re.compile(r"^device (\S+) (\w+) (.*)$", re.MULTILINE)


@dataclass(frozen=True)
class DeviceTestResult:
    """The result of the guest's test of one device.

    ``facts`` are the values read from the device. ``dma`` is whether a DMA write reached the guest's memory, or None
    for a device without DMA.
    """

    kind: str
    ids: str
    facts: Mapping[str, str]
    dma: bool | None

    def __str__(self) -> str:
        details = " ".join(f"{name} {value}" for name, value in self.facts.items())
        dma = {True: " dma ok", False: " dma FAILED", None: ""}[self.dma]
        return f"{self.kind} {self.ids} {details}{dma}"


@dataclass(frozen=True)
class Report:
    """A guest's report. ``functions`` maps guest PCI addresses to vendor and product ids."""

    functions: Mapping[str, str]
    proofs: tuple[DeviceTestResult, ...]

    def of(self, kind: str) -> tuple[DeviceTestResult, ...]:
        return tuple(proof for proof in self.proofs if proof.kind == kind)


def read_report(console: str) -> Report:
    """Parse the last report in the console output. Each boot prints a new one."""
    text = console.replace("\r", "").rpartition("guest: up")[2]
    functions = {address: ids for address, ids, _ in _FUNCTION.findall(text)}
    proofs = []
    for address, kind, words in _DEVICE.findall(text):
        fields = words.split()
        facts = dict(zip(fields[::2], fields[1::2], strict=True))
        dma = facts.pop("dma", None)
        proofs.append(DeviceTestResult(kind, functions[address], facts, None if dma is None else dma == "ok"))
    return Report(functions, tuple(proofs))
