"""Parses ``[accelerator]device_spec``, which selects the PCI functions that the accelerator service owns. Pure.

The grammar is that of ``[pci]device_spec``, but the tags describe the kind of accelerator.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from jetbridge.errors import InvalidConfiguration, JetbridgeError
from jetbridge.pci.device_spec import DeviceSpec, HostFacts, Report, parse_device_specs
from jetbridge.pci.keys import SELECTORS, meant_key
from jetbridge.pci.mistakes import address_mistakes, line_problem
from jetbridge.pci.problem import Problem
from jetbridge.placement.groups import ACCELERATOR_TRAIT
from jetbridge.placement.names import is_resource_class, is_trait, trait_names

OPTION = "[accelerator]device_spec"
CLASS_OF_TYPE: Mapping[str, str] = {
    "GPU": "PGPU",
    "FPGA": "FPGA",
    "AICHIP": "CUSTOM_AICHIP",
    "QAT": "CUSTOM_QAT",
    "NIC": "CUSTOM_NIC",
    "SSD": "CUSTOM_SSD",
}
"""The Accelerator API's device types, each with its default resource class."""

MDEV_CLASS = "VGPU"
_KEYS = ("type", "resource_class", "traits", "mdev_type", "mdev_count", "physical_network")
_MDEV_TYPE = re.compile(r"[A-Za-z0-9_.-]{1,64}")
_MAX_MDEVS = 256


@dataclass(frozen=True)
class AcceleratorSpec:
    """A parsed line.

    Without ``mdev_type``, guests get the functions themselves. With it, each function is the parent of ``mdev_count``
    mediated devices. ``physical_network`` is the network that the functions are cabled to, for ports.
    """

    selector: DeviceSpec
    device_type: str
    resource_class: str
    traits: frozenset[str]
    mdev_type: str | None = None
    mdev_count: int = 0
    physical_network: str | None = None

    @property
    def text(self) -> str:
        """The line as quoted in messages."""
        return f"{OPTION} {self.selector.text}"

    @property
    def problem(self) -> Problem | None:
        """Why the line offers no further device: its address has a mistaken key. The parser refuses other such keys."""
        mistake = next(address_mistakes(self.selector), None)
        return mistake and line_problem(OPTION, self.selector, mistake)

    def traits_of(self, product_id: str) -> frozenset[str]:
        """Return a provider's traits: those of the line, the owner trait and the product trait."""
        return self.traits | {ACCELERATOR_TRAIT, f"CUSTOM_{self.device_type}_PRODUCT_ID_{product_id.upper()}"}


def parse_accelerator_specs(values: Sequence[str], facts: HostFacts) -> tuple[AcceleratorSpec, ...]:
    """Parse all lines in order. Raises ``InvalidConfiguration`` naming the line, key, value and fix."""
    try:
        selectors = parse_device_specs(values, facts, report_in_placement=True, option=OPTION)
    except JetbridgeError as error:
        raise InvalidConfiguration(error.cause, fix=error.fix) from None
    return tuple(_spec(selector) for selector in selectors)


def first_match(specs: Sequence[AcceleratorSpec], report: Report) -> AcceleratorSpec | None:
    """Return the first matching line. Only that line applies."""
    return next((spec for spec in specs if spec.selector.gives(report)), None)


def _instead_of(unknown_key: str, value: str | None) -> str:
    meant = meant_key(unknown_key, value)
    return f"write {meant}" if meant in SELECTORS else f"use {', '.join(_KEYS)}, or one that selects functions"


def _spec(selector: DeviceSpec) -> AcceleratorSpec:
    tags = selector.tags

    def invalid_tag(key: str, fix: str, why: str = "") -> InvalidConfiguration:
        cause = f"Invalid {OPTION} config: {selector.text}: {key}={tags.get(key)!r}"
        return InvalidConfiguration(f"{cause}: {why}" if why else cause, fix=fix)

    for key in tags:
        if key not in _KEYS:
            raise invalid_tag(key, _instead_of(key, tags[key]), "there is no such key")
    device_type = (tags.get("type") or "").upper()
    if device_type not in CLASS_OF_TYPE:
        raise invalid_tag("type", f"write one of {', '.join(CLASS_OF_TYPE)}")
    mdev_type, count = tags.get("mdev_type") or None, tags.get("mdev_count")
    if mdev_type is not None and not _MDEV_TYPE.fullmatch(mdev_type):
        raise invalid_tag("mdev_type", "write a type's name as in mdev_supported_types, such as nvidia-55")
    if (mdev_type is None) != (count is None):
        raise invalid_tag(
            "mdev_count",
            "set both the type and the number of mdevs per function",
            "mdev_type and mdev_count belong together",
        )
    if count is not None and not (count.isascii() and count.isdecimal() and 1 <= int(count[:5]) <= _MAX_MDEVS):
        raise invalid_tag("mdev_count", f"write a whole number from 1 to {_MAX_MDEVS}")
    resource_class = tags.get("resource_class") or (MDEV_CLASS if mdev_type else CLASS_OF_TYPE[device_type])
    if not is_resource_class(resource_class):
        raise invalid_tag(
            "resource_class", "write a standard class such as PGPU, or CUSTOM_ followed by A to Z, 0 to 9 and _"
        )
    traits = trait_names(tags.get("traits"))
    for trait in sorted(traits):
        if not is_trait(trait):
            raise invalid_tag(
                "traits",
                "write standard ones or CUSTOM_ ones, separated by commas",
                f"{trait} is not a trait",
            )
    if mdev_type is not None and selector.rom_file is not None:
        raise invalid_tag("mdev_type", "remove this key or rom_file", "a mediated device has no ROM")
    physical_network = tags.get("physical_network") or None
    if mdev_type is not None and physical_network is not None:
        raise invalid_tag("physical_network", "remove this key or mdev_type", "a mediated device is not a NIC")
    return AcceleratorSpec(
        selector,
        device_type,
        resource_class,
        traits,
        mdev_type,
        int(count) if count is not None else 0,
        physical_network,
    )
