"""Parses ``[accelerator]device_spec``, which selects the PCI functions that the accelerator service owns. Pure.

The grammar is that of ``[pci]device_spec``, but the tags describe the kind of accelerator.
"""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace

from jetbridge.accelerator.keys import KEYS, mistakes_of
from jetbridge.errors import InvalidConfiguration, JetbridgeError
from jetbridge.pci.device_spec import DeviceSpec, HostFacts, Report, parse_device_specs
from jetbridge.pci.mistakes import Mistake, line_problem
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
_MDEV_TYPE = re.compile(r"[A-Za-z0-9_.-]{1,64}")
_MAX_MDEVS = 256


@dataclass(frozen=True)
class AcceleratorSpec:
    """A parsed line.

    Without ``mdev_type``, guests get the functions themselves. With it, each function is the parent of ``mdev_count``
    mediated devices. ``physical_network`` is the network that the functions are cabled to, for ports.
    A line with ``mistakes`` offers no further device.
    """

    selector: DeviceSpec
    device_type: str
    resource_class: str
    traits: frozenset[str]
    mdev_type: str | None = None
    mdev_count: int = 0
    physical_network: str | None = None
    mistakes: tuple[Mistake, ...] = ()

    @property
    def text(self) -> str:
        """The line as quoted in messages."""
        return f"{OPTION} {self.selector.text}"

    @property
    def problem(self) -> Problem | None:
        """Why the line offers no further device."""
        return line_problem(OPTION, self.selector, self.mistakes[0]) if self.mistakes else None

    @property
    def private_tags(self) -> list[str]:
        """The unknown keys that are no mistakes. They have no effect."""
        mistaken = {mistake.key for mistake in self.mistakes}
        return [key for key in self.selector.tags if key not in KEYS and key not in mistaken]

    def traits_of(self, product_id: str) -> frozenset[str]:
        """Return a provider's traits: those of the line, the owner trait and the product trait."""
        return self.traits | {ACCELERATOR_TRAIT, f"CUSTOM_{self.device_type}_PRODUCT_ID_{product_id.upper()}"}


def parse_accelerator_specs(values: Sequence[str], facts: HostFacts) -> tuple[AcceleratorSpec, ...]:
    """Parse all lines in order. Raises ``InvalidConfiguration`` naming the line, key, value and fix."""
    try:
        selectors = parse_device_specs(values, facts, report_in_placement=True, option=OPTION)
    except JetbridgeError as error:
        raise InvalidConfiguration(error.cause, fix=error.fix) from None
    return tuple(_line(selector, facts) for selector in selectors)


def first_match(specs: Sequence[AcceleratorSpec], report: Report) -> AcceleratorSpec | None:
    """Return the first matching line. Only that line applies."""
    return next((spec for spec in specs if spec.selector.gives(report)), None)


def _line(selector: DeviceSpec, facts: HostFacts) -> AcceleratorSpec:
    """Read mistaken keys as they were meant, so that the handles and providers of guests stay as they are."""
    mistakes = tuple(mistakes_of(selector, CLASS_OF_TYPE))
    if not mistakes:
        return _spec(selector)
    written = json.loads(selector.text)
    meant = {each.meant: written[each.key] for each in mistakes if each.meant and each.key in selector.tags}
    line = meant | written
    # A mistaken key's value may not suit the known key, so fall back to less of the line.
    descriptive = {key: value for key, value in meant.items() if key in KEYS} | written
    for attempt in (line, descriptive, written):
        with suppress(JetbridgeError):
            (corrected,) = parse_device_specs([json.dumps(attempt)], facts, report_in_placement=True)
            spec = _spec(replace(corrected, position=selector.position, text=selector.text))
            return replace(spec, mistakes=mistakes)
    if not meant.keys() & set(KEYS):
        return _spec(selector)  # raises: the invalid value has nothing to do with a mistaken key
    device_type = (selector.tags.get("type") or "").upper()
    device_type = device_type if device_type in CLASS_OF_TYPE else "GPU"
    return AcceleratorSpec(selector, device_type, CLASS_OF_TYPE[device_type], frozenset(), mistakes=mistakes)


def _spec(selector: DeviceSpec) -> AcceleratorSpec:
    tags = selector.tags

    def invalid_tag(key: str, fix: str, why: str = "") -> InvalidConfiguration:
        cause = f"Invalid {OPTION} config: {selector.text}: {key}={tags.get(key)!r}"
        return InvalidConfiguration(f"{cause}: {why}" if why else cause, fix=fix)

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
