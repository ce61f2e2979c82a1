"""What a host's CPU, IOMMU and guest firmware allow, and the BARs of its cards. A host stores this in ``cpu_info``."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterable, Mapping
from functools import lru_cache
from typing import Any, NamedTuple

from jetbridge.pci.guest_tree import DeviceFacts


class CardBars(NamedTuple):
    """The 64-bit BARs of the function at ``address``, or with ``of_vfs`` those of each of its VFs.

    With ``mediated``, its vGPUs are mdevs. Their BARs are not known.
    """

    address: str
    of_vfs: bool
    size_mb: int
    vendor_id: str
    base_class: str
    switch: str | None
    mediated: bool

    @property
    def facts(self) -> DeviceFacts:
        return DeviceFacts(None, self.switch, self.base_class, self.size_mb, vendor_id=self.vendor_id)


class HostPlatform(NamedTuple):
    """None means that the host does not report the fact, as with an older libvirt."""

    arch: str = "x86_64"
    virt_type: str = "kvm"
    address_bits: int | None = None
    iommu_address_bits: int | None = None
    has_uefi: bool | None = None
    seabios: str | None = None
    cards: frozenset[CardBars] = frozenset()


@lru_cache(maxsize=4096)
def platform_of(cpu_info: str | None) -> HostPlatform:
    try:
        info = dict(json.loads(cpu_info or "{}"))
    except (TypeError, ValueError):  # the row of a Nova cloud can hold any text
        return HostPlatform()
    return HostPlatform(
        arch=info.get("arch") or "x86_64",
        virt_type=info.get("virt_type", "kvm"),
        address_bits=info.get("address_bits"),
        iommu_address_bits=info.get("iommu_address_bits"),
        has_uefi=info.get("uefi"),
        seabios=info.get("seabios"),
        cards=frozenset(CardBars(*each) for each in info.get("bars", ())),
    )


def card_bars(reports: Iterable[Mapping[str, Any]], mdev_parents: Collection[str]) -> list[CardBars]:
    """Describe the functions that have 64-bit BARs. The VFs of a card are all alike, and have one entry."""
    found: dict[tuple[str, bool], CardBars] = {}
    for report in reports:
        if report.get("mmio64_mb"):
            facts, parent = DeviceFacts.of(report), report.get("parent_addr")
            place = parent or report["address"], bool(parent)
            mediated = report["address"] in mdev_parents
            found[place] = CardBars(*place, facts.mmio64_mb, facts.vendor_id, facts.base_class, facts.switch, mediated)
    return [found[place] for place in sorted(found)]
