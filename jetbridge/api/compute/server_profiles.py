"""Resolves the device profiles of a flavor and its ports into Placement request groups."""

from __future__ import annotations

import logging
from collections.abc import Mapping, Sequence

from jetbridge.accelerator import ports
from jetbridge.accelerator.profile import PROFILE, request_groups
from jetbridge.accelerator.session import NEEDS_ENDPOINT
from jetbridge.api.call import Call
from jetbridge.errors import DeviceProfileError
from jetbridge.model.accelerator import DeviceProfile
from jetbridge.model.flavor import Flavor
from jetbridge.model.networks.network import Port
from jetbridge.model.request_group import RequestGroup
from jetbridge.network.nics import ResolvedNic
from jetbridge.pci.port import ACCELERATOR_VNICS

logger = logging.getLogger(__name__)


def profile_groups(call: Call, flavor: Flavor) -> tuple[RequestGroup, ...]:
    """Return the request groups of the flavor's device profile. Raises ``DeviceProfileError``."""
    name = flavor.extra_specs.get(PROFILE)
    return () if name is None else _log_warnings(call, name, request_groups(profile_named(call, name).groups))


def port_groups(call: Call, nics: Sequence[ResolvedNic]) -> tuple[RequestGroup, ...]:
    """Return the request groups of the accelerator ports. Each group's requester id names its port.

    Raises ``DeviceProfileError`` if such a port has no profile, or its profile requests several devices.
    """
    groups: list[RequestGroup] = []
    for port in _accelerated(nics):
        profile = profile_named(call, port.device_profile) if port.device_profile else None
        groups += _log_warnings(call, port.device_profile or "", ports.port_groups(profile, port.id))
    return tuple(groups)


def port_profiles(nics: Sequence[ResolvedNic]) -> Mapping[str, str]:
    """Return the device profile names of the accelerator ports, by port id."""
    return {port.id: port.device_profile for port in _accelerated(nics) if port.device_profile}


def _accelerated(nics: Sequence[ResolvedNic]) -> list[Port]:
    return [nic.port for nic in nics if nic.port is not None and nic.vnic_type in ACCELERATOR_VNICS]


def profile_named(call: Call, name: str) -> DeviceProfile:
    client = call.services.accelerator_client
    if client is None:
        raise DeviceProfileError(name=name, reason=NEEDS_ENDPOINT)
    return client.by("api", call.context).profile(name)


def _log_warnings(
    call: Call, name: str, found: tuple[tuple[RequestGroup, ...], tuple[str, ...]]
) -> tuple[RequestGroup, ...]:
    groups, warnings = found
    for warning in warnings:
        logger.warning("[%s] Device profile %s: %s", call.context.request_id, name, warning)
    return groups
