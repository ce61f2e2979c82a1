"""Maps enabled vGPU types to cards, from ``[devices]`` and the ``[mdev_TYPE]`` sections."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Protocol

from jetbridge.errors import InvalidLibvirtMdevConfig
from jetbridge.mdev.values import Parent

DEFAULT_CLASS = "VGPU"
_PCI_ADDRESS = re.compile(r"[0-9a-fA-F]{4}:[0-9a-fA-F]{2}:[0-9a-fA-F]{2}\.[0-7]")


@dataclass(frozen=True)
class TypeOptions:
    """The ``[mdev_TYPE]`` options.

    ``device_addresses`` are as written. ``max_instances`` is per host; None means no limit. ``display`` makes the vGPU
    a display of the guest, and ``ramfb`` makes that work before the guest loads a driver.
    """

    device_addresses: tuple[str, ...] = ()
    mdev_class: str = DEFAULT_CLASS
    max_instances: int | None = None
    display: bool = False
    ramfb: bool = False


@dataclass(frozen=True)
class VgpuType:
    """An enabled vGPU type."""

    id: str
    resource_class: str = DEFAULT_CLASS
    max_instances: int | None = None


class HostFacts(Protocol):
    """The host queries needed to read the configuration."""

    def is_virtual_parent(self, name: str) -> bool:
        """Return whether the parent is in ``/sys/devices/virtual``, where ``mtty_mtty`` is ``mtty/mtty``."""
        ...

    def card_of(self, address: str) -> str:
        """Return the PF address of a VF, or else the address itself."""
        ...


@dataclass(frozen=True)
class VgpuConfig:
    """The parsed vGPU configuration.

    ``types`` holds the usable types by id, in option order. ``by_address`` maps listed addresses to types. ``default``
    is the type of cards that no section lists.
    """

    types: Mapping[str, VgpuType] = field(default_factory=dict)
    by_address: Mapping[str, str] = field(default_factory=dict)
    default: str | None = None
    listed_cards: frozenset[str] = frozenset()
    warnings: tuple[str, ...] = ()

    def type_of(self, parent: Parent) -> VgpuType | None:
        """Return the type configured for the parent's address, else for its card's address, else the default type."""
        for address in (parent.address, parent.card_address):
            if address in self.by_address:
                return self.types[self.by_address[address]]
        if self.default is None or parent.card_address in self.listed_cards:
            return None
        return self.types[self.default]


def read_config(enabled: Sequence[str], sections: Mapping[str, TypeOptions], facts: HostFacts) -> VgpuConfig:
    """Raises ``InvalidLibvirtMdevConfig`` naming type, address and fix."""
    types: dict[str, VgpuType] = {}
    by_address: dict[str, str] = {}
    default: str | None = None
    warnings: list[str] = []
    for name in dict.fromkeys(enabled):
        options = sections.get(name, TypeOptions())
        if options.ramfb and not options.display:
            raise InvalidLibvirtMdevConfig(reason=f"[mdev_{name}]ramfb = true needs display = true as well")
        if not options.device_addresses and default is not None:
            warnings.append(
                f"type {name} of [devices]enabled_mdev_types is not offered: it has no [mdev_{name}]device_addresses,"
                f" and {default} is already the default type for unlisted cards; list the cards that should carry"
                f" {name}"
            )
            continue
        if not options.device_addresses:
            default = name
        for written in options.device_addresses:
            address = _address(name, written, facts)
            if address in by_address:
                raise InvalidLibvirtMdevConfig(
                    reason=f"address {address} is listed twice, in [mdev_{by_address[address]}]device_addresses and in"
                    f" [mdev_{name}]device_addresses: a card carries one type, so remove it from one of them"
                )
            by_address[address] = name
        types[name] = VgpuType(name, options.mdev_class, options.max_instances)
    _check_classes(types, by_address, facts)
    for name in sections.keys() - set(enabled):
        warnings.append(f"section [mdev_{name}] has no effect: {name} is not in [devices]enabled_mdev_types")
    cards = frozenset(facts.card_of(address) for address in by_address)
    return VgpuConfig(types, by_address, default, cards, tuple(warnings))


def _address(name: str, written: str, facts: HostFacts) -> str:
    """Return the canonical address. A PCI address need not exist, because cards can be added later."""
    if _PCI_ADDRESS.fullmatch(written):
        return written.lower()
    if facts.is_virtual_parent(written):
        return written
    raise InvalidLibvirtMdevConfig(
        reason=f"[mdev_{name}]device_addresses has the incorrect address {written!r}",
        fix="write a PCI address such as 0000:3b:00.0, or the name of a virtual parent that exists, such as mtty_mtty",
    )


def _check_classes(types: Mapping[str, VgpuType], by_address: Mapping[str, str], facts: HostFacts) -> None:
    """Reject two types with one resource class on a card. A card is one provider, so only the class separates them."""
    known: dict[tuple[str, str], str] = {}
    for address, name in by_address.items():
        card, resource_class = facts.card_of(address), types[name].resource_class
        other = known.setdefault((card, resource_class), name)
        if other != name:
            raise InvalidLibvirtMdevConfig(
                reason=f"functions of card {card} are listed for the types {other} and {name}, both of resource class"
                f" {resource_class}, and a request could not tell them apart",
                fix="give one of them an mdev_class of its own",
            )
