"""Builds the requests and binding profiles of accelerator ports. Pure.

Source: Networking API, binding:profile, and Nova Administration Guide, Using ports with Cyborg managed accelerators.
"""

from __future__ import annotations

from collections.abc import Mapping

from jetbridge.accelerator.profile import request_groups
from jetbridge.errors import AcceleratorRequestOpFailed, DeviceProfileError
from jetbridge.model.accelerator import DeviceProfile
from jetbridge.model.request_group import RequestGroup


def port_groups(profile: DeviceProfile | None, port_id: str) -> tuple[tuple[RequestGroup, ...], tuple[str, ...]]:
    """Like ``request_groups``, for a port. Raises ``DeviceProfileError`` unless its profile has exactly one device."""
    if profile is None:
        raise DeviceProfileError(name=None, reason=f"port {port_id} has none: set device_profile when it is created")
    groups, warnings = request_groups(profile.groups, port_id)
    requested = sum(amount for group in groups for amount in group.resources.values())
    if requested != 1:
        raise DeviceProfileError(
            name=profile.name,
            reason=f"it asks for {requested} devices, but port {port_id} takes exactly one: use a profile of one device",
        )
    return groups, warnings


def binding_profile(arq_uuid: str, info: Mapping[str, str]) -> dict[str, str]:
    """Return a port's binding profile for its ARQ. The address fields are used as the service wrote them.

    Raises ``AcceleratorRequestOpFailed`` if the attach handle lacks a field.
    """
    try:
        slot = f"{info['domain']}:{info['bus']}:{info['device']}.{info['function']}"
        return {"physical_network": info["physical_network"], "pci_slot": slot, "arq_uuid": arq_uuid}
    except KeyError as error:
        raise AcceleratorRequestOpFailed(
            op="use", reason=f"the attach handle of {arq_uuid} has no {error.args[0]}, which a port needs"
        ) from None
