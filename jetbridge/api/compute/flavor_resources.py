"""Keeps a flavor's ``resources:`` keys away from the inventory of PCI devices and accelerators.

Such a key allocates in Placement, but attaches only vGPUs. A PCI device needs an alias, and an accelerator a device
profile. Existing servers keep their stored request, so they can still be rebuilt, moved and unshelved.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from dataclasses import replace

from jetbridge.accelerator.profile import request_groups
from jetbridge.api.services import ApiServices
from jetbridge.db import device_profiles, providers, vgpu_cards
from jetbridge.db.connection import Connection
from jetbridge.errors import Invalid
from jetbridge.model.flavor import Flavor
from jetbridge.model.request_group import RequestGroup
from jetbridge.pci.request import AliasTable
from jetbridge.placement.groups import ACCELERATOR_TRAIT, flavor_groups, is_group_key
from jetbridge.placement.names import resource_class_name
from jetbridge.placement.pci_tree import MANAGED
from jetbridge.reasons import some

_PROFILE_KEY = "accel:device_profile"


def requested_groups(services: ApiServices, flavor: Flavor) -> tuple[RequestGroup, ...]:
    """Return the flavor's request groups. Raises ``Invalid`` if one would take a device that the guest does not get."""
    groups = flavor_groups(flavor.extra_specs)
    if not any(group.resources for group in groups):
        return groups
    with services.database.read() as conn:
        for problem in unattached_devices(conn, services.aliases, flavor):
            raise Invalid(f"Flavor {flavor.name}: {problem.cause}.", fix=f"{problem.fix}.")
        return tuple(_without_pci_devices(conn, group) for group in groups)


def unattached_devices(conn: Connection, aliases: AliasTable, flavor: Flavor) -> Iterator[Invalid]:
    """Describe each ``resources:`` key that would take a device without attaching it, with the key to use instead."""
    for key, amount in flavor.extra_specs.items():
        prefix, _, name = key.partition(":")
        if not (is_group_key(key) and prefix.startswith("resources") and amount.isdecimal() and int(amount)):
            continue
        kinds = providers.kinds_of_class(conn, name)
        if kinds and vgpu_cards.any_of_class(conn, name):
            kinds = set()
        traits = f"trait{prefix.removeprefix('resources')}"
        if flavor.extra_specs.get(f"{traits}:{ACCELERATOR_TRAIT}") == "required":
            kinds = {providers.ACCELERATOR}  # an external Cyborg's providers are not recorded
        elif flavor.extra_specs.get(f"{traits}:{MANAGED}") == "required":
            kinds = {providers.PCI}
        if providers.PCI in kinds:
            noun, fix = "a PCI device", _alias_advice(aliases, name, int(amount))
        elif kinds:
            noun, fix = "an accelerator", _profile_advice(conn, name, int(amount))
        else:
            continue
        cause = f"extra spec {key}={amount} takes {noun} in Placement without attaching it"
        yield Invalid(cause, fix=f"Replace it with {fix}")


def _without_pci_devices(conn: Connection, group: RequestGroup) -> RequestGroup:
    """Steer the group to vGPU cards if PCI devices have the same class. The scheduler always avoids accelerators."""
    if any(providers.PCI in providers.kinds_of_class(conn, name) for name in group.resources):
        return replace(group, forbidden=group.forbidden | {MANAGED})
    return group


def _alias_advice(aliases: AliasTable, resource_class: str, count: int) -> str:
    names = [
        name
        for name, alias in sorted(aliases.items())
        for each in alias.properties[:1]
        if resource_class_name(each.get("resource_class"), each.get("vendor_id"), each.get("product_id"))
        == resource_class
    ]
    if names:
        others = f" (or the alias {some(names[1:])})" if names[1:] else ""
        return f"pci_passthrough:alias={names[0]}:{count}{others}"
    line = json.dumps({"name": "NAME", "resource_class": resource_class})
    return f"pci_passthrough:alias=NAME:{count}, after adding [pci]alias = {line}"


def _profile_advice(conn: Connection, resource_class: str, count: int) -> str:
    """Suggest a device profile with one group per device, because all devices of a group must come from one card."""
    for profile in device_profiles.listing(conn):
        groups = request_groups(profile.groups)[0]
        if len(groups) == count and all(group.resources == {resource_class: 1} for group in groups):
            return f"{_PROFILE_KEY}={profile.name}"
    create = f"openstack accelerator device profile create --group resources:{resource_class}=1 NAME"
    return f"{_PROFILE_KEY}=NAME, after `{create}`" + (f" with {count} such --group options" if count > 1 else "")
