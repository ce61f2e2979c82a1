"""Validates device profiles and converts them to request groups. Pure.

Source of the rules: Accelerator API v2, device profiles, and nova.accelerator (Nova Administration Guide, Using Cyborg).
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence

from jetbridge.errors import Invalid
from jetbridge.model.request_group import OWNER_TRAIT, RequestGroup
from jetbridge.placement.names import is_resource_class, is_trait

PROFILE = "accel:device_profile"
"""The flavor extra spec that names a device profile."""

_NAME = re.compile(r"[a-zA-Z0-9_-]{1,255}")
_AMOUNT = re.compile(r"[0-9]{1,9}")
_KIND = re.compile(r"(resources|trait)[^:]*:(.*)", re.DOTALL)
_MAX_DEVICES = 64
"""The maximum number of devices in one profile. No guest can have more."""


def requester_of(group_id: int, port_id: str | None = None) -> str:
    """Return the requester id of a profile's group, followed by the port's id if it is for a port."""
    return f"device_profile_{group_id}{port_id or ''}"


def request_groups(
    groups: Sequence[Mapping[str, str]], port_id: str | None = None
) -> tuple[tuple[RequestGroup, ...], tuple[str, ...]]:
    """Return a profile's request groups, and a warning for each invalid entry that was skipped.

    Suffixes after ``resources`` or ``trait`` are ignored, and ``accel:...`` keys are left to the accelerator service.
    The groups forbid the compute service's owner trait, because the accelerator service has its own providers.
    """
    found, warnings = [], []
    for index, group in enumerate(groups):
        resources: dict[str, int] = {}
        traits: dict[str, set[str]] = {"required": set(), "forbidden": {OWNER_TRAIT}}
        for key, value in group.items():
            match = _KIND.fullmatch(key)
            if match is None:
                continue
            kind, name = match.groups()
            if kind == "trait" and value in traits and is_trait(name):
                traits[value].add(name)
            elif kind == "resources" and is_resource_class(name) and _AMOUNT.fullmatch(str(value)):
                resources[name] = resources.get(name, 0) + int(value)
            else:
                warnings.append(f"group {index}: {key}={value} is ignored: it names no valid class, trait or amount")
        found.append(
            RequestGroup(
                requester_of(index, port_id), resources, frozenset(traits["required"]), frozenset(traits["forbidden"])
            )
        )
    return tuple(found), tuple(warnings)


def devices_of(group: Mapping[str, str]) -> int:
    """Count the devices that a group requests, across all resource classes."""
    return sum(
        int(value) for key, value in group.items() if (match := _KIND.fullmatch(key)) and match[1] == "resources"
    )


def check_profile(name: str, groups: Sequence[Mapping[str, str]]) -> tuple[Mapping[str, str], ...]:
    """Validate a profile, and return its groups trimmed and as text. Raises ``Invalid`` naming key, value and fix."""
    if not _NAME.fullmatch(name):
        raise Invalid(f"Device profile name {name!r}: use letters, digits, - and _, at most 255.")
    if not groups:
        raise Invalid(f"Device profile {name}: groups is empty: write at least one, such as {{'resources:PGPU': '1'}}.")
    checked = tuple(_checked(name, index, group) for index, group in enumerate(groups))
    if sum(devices_of(group) for group in checked) > _MAX_DEVICES:
        raise Invalid(f"Device profile {name} asks for more than {_MAX_DEVICES} devices: no guest can have so many.")
    return checked


def _checked(profile: str, index: int, group: Mapping[str, str]) -> Mapping[str, str]:
    prefix = f"Device profile {profile}, group {index}:"
    normalised: dict[str, str] = {}
    for key, value in group.items():
        kind, _, name = key.partition(":")
        name, text = name.strip(), str(value).strip()
        if kind not in ("resources", "trait", "accel") or not name:
            raise Invalid(f"{prefix} key {key!r}: write resources:CLASS, trait:TRAIT or accel:NAME.")
        if kind == "resources":
            if not is_resource_class(name):
                raise Invalid(
                    f"{prefix} {name!r} in {key!r} is not a resource class: use a standard one such as PGPU or FPGA,"
                    " or CUSTOM_ followed by A to Z, 0 to 9 and underscores."
                )
            if isinstance(value, bool) or not _AMOUNT.fullmatch(text) or int(text) == 0:
                raise Invalid(f"{prefix} value {value!r} of {key}: write a whole number of at least 1.")
        elif kind == "trait":
            if not is_trait(name):
                raise Invalid(
                    f"{prefix} {name!r} in {key!r} is not a trait: use a standard one, or one that begins with CUSTOM_."
                )
            if text not in ("required", "forbidden"):
                raise Invalid(f"{prefix} value {value!r} of {key}: write required or forbidden.")
        if f"{kind}:{name}" in normalised:
            raise Invalid(f"{prefix} key {kind}:{name} is repeated: write it once.")
        normalised[f"{kind}:{name}"] = text
    if not any(key.startswith("resources:") for key in normalised):
        raise Invalid(f"{prefix} asks for no device: add a key such as 'resources:PGPU': '1'.")
    return normalised
