"""Defines the dynamic sections, one per vGPU type, physical network or share."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from typing import Any

from oslo_config import types

from jetbridge.config.neutron_options import NODES, node_list
from jetbridge.config.setting import Setting, flag, integer, listed, setting_of, settings_of, text
from jetbridge.config.settings import Settings
from jetbridge.config.share_options import ShareOptions
from jetbridge.mdev.config import TypeOptions
from jetbridge.numa.networks import PhysnetOptions

MDEV, PHYSNET = "mdev_TYPE", "neutron_physnet_PHYSNET"
SHARE = "share_NAME"


class ResourceClass(types.String):
    """A valid resource class for vGPUs."""

    def __init__(self) -> None:
        super().__init__(regex=r"^(VGPU|CUSTOM_[A-Z0-9_]+)\Z", max_length=255)


_MDEV_FIELDS: tuple[Any, ...] = (
    listed(
        "[mdev_TYPE]device_addresses",
        TypeOptions.device_addresses,
        "The cards that carry this type: PCI addresses, of an SR-IOV card its physical function's or those of single "
        "virtual functions, or names of virtual parents such as mtty_mtty. One type in enabled_mdev_types may omit "
        "this option. That type applies to all cards that no section lists.",
        "PCI addresses separated by commas, such as 0000:3b:00.0,0000:5e:00.0",
    ),
    text(
        "[mdev_TYPE]mdev_class",
        TypeOptions.mdev_class,
        "The resource class by which flavors request this type, such as CUSTOM_SMALL_VGPU for "
        "resources:CUSTOM_SMALL_VGPU=1.",
        "VGPU, or CUSTOM_ followed by A to Z, 0 to 9 and underscores",
        type=ResourceClass(),
    ),
    integer(
        "[mdev_TYPE]max_instances",
        TypeOptions.max_instances,
        "The most vGPUs of this type on one host. Several cards are filled in the order of their addresses. "
        "The default is the cards' capacity.",
    ),
    flag(
        "[mdev_TYPE]display",
        TypeOptions.display,
        "Use the vGPU as the guest's display, on a VNC socket of the host. The type's driver has to support it.",
    ),
    flag(
        "[mdev_TYPE]ramfb",
        TypeOptions.ramfb,
        "With display: provide a boot framebuffer until the guest loads the vGPU driver.",
    ),
)
_MDEV_SETTINGS = tuple(setting_of(field.metadata["setting"].name, field) for field in _MDEV_FIELDS)

_NODES_HELP = "The NUMA nodes that have the NICs of this physical network. It has to be in [neutron]physnets, too."
_PHYSNET_SETTINGS = (Setting(PHYSNET, "numa_nodes", node_list(_NODES_HELP), NODES, PhysnetOptions.numa_nodes),)


@dataclass(frozen=True)
class Family:
    """A family of sections, one per vGPU type, physical network or share.

    ``group`` is the section name with an upper-case placeholder, such as ``mdev_TYPE``. The ``Settings`` field
    ``field`` maps each placeholder value to its options. ``blank`` holds the defaults, and ``old_prefix`` is the
    deprecated prefix of the name.
    """

    group: str
    field: str
    blank: TypeOptions | PhysnetOptions | ShareOptions
    settings: tuple[Setting, ...]
    old_prefix: str | None = None

    @property
    def prefix(self) -> str:
        return self.group.rstrip("ABCDEFGHIJKLMNOPQRSTUVWXYZ")

    def setting(self, name: str) -> Setting | None:
        return next((setting for setting in self.settings if setting.name == name), None)

    def with_option(self, known: Mapping[str, Any], about: str, option: str, value: Any) -> dict[str, Any]:
        """Return a copy of the sections ``known``, with one option changed in the one whose suffix is ``about``."""
        about = _spelled_as(about, known)
        return {**known, about: replace(known.get(about, self.blank), **{option: value})}


FAMILIES = (
    Family(MDEV, "mdev_types", TypeOptions(), _MDEV_SETTINGS, "vgpu_"),
    Family(PHYSNET, "neutron_physnet_sections", PhysnetOptions(), _PHYSNET_SETTINGS),
    Family(SHARE, "shares", ShareOptions(), settings_of(ShareOptions)),
)


def family_of(section: str) -> tuple[Family, str] | None:
    """Return a section's family and its vGPU type or physical network, or None for an ordinary section."""
    for family in FAMILIES:
        for prefix in (family.prefix, family.old_prefix):
            if prefix is not None and section.startswith(prefix) and len(section) > len(prefix):
                return family, section.removeprefix(prefix)
    return None


def section_name(written: str) -> str:
    """Normalise the case of a section name. The name of a vGPU type or physical network in it is kept."""
    name = written.lower()
    if named := family_of(name):
        prefix = name.removesuffix(named[1])
        return prefix + written[len(prefix) :]
    return "DEFAULT" if name == "default" else name


def match_section_case(settings: Settings) -> Settings:
    """Spell each section's vGPU type or physical network as the option that enables it does."""
    types, physnets = settings.mdev_types, settings.neutron_physnet_sections
    return replace(
        settings,
        mdev_types={_spelled_as(name, settings.enabled_mdev_types): types[name] for name in types},
        neutron_physnet_sections={_spelled_as(name, settings.neutron_physnets): physnets[name] for name in physnets},
    )


def _spelled_as(name: str, known: Iterable[str]) -> str:
    return next((each for each in known if each.lower() == name.lower()), name)
