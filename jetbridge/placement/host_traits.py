"""Derives the host traits that a request requires, as Nova's prefilters do. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace

from jetbridge.errors import Invalid, NotSupported
from jetbridge.model.request_group import RequestGroup
from jetbridge.placement.names import is_trait

SOCKET_POLICY = "COMPUTE_SOCKET_PCI_NUMA_AFFINITY"
ACCELERATORS = "COMPUTE_ACCELERATORS"
REMOTE_MANAGED_PORTS = "COMPUTE_REMOTE_MANAGED_PORTS"

COMMON_HOST_TRAITS = frozenset({"COMPUTE_NODE", SOCKET_POLICY, ACCELERATORS})
"""Traits of every Jetbridge host, whatever its hardware. Other compute services in the same Placement may lack them."""


def image_traits(image_properties: Mapping[str, str]) -> frozenset[str]:
    """Return the traits of ``trait:NAME=required`` properties. Raises ``Invalid`` for other names and values."""
    traits = {key.removeprefix("trait:"): value for key, value in image_properties.items() if key.startswith("trait:")}
    for name, value in traits.items():
        if not is_trait(name):
            raise Invalid(f"The image property {'trait:' + name!r} names no trait. Use a standard one, or CUSTOM_NAME.")
        if value != "required":
            raise NotSupported(f"The image property trait:{name}={value!r} is not supported: use required.")
    return frozenset(traits)


def with_host_traits(groups: Iterable[RequestGroup], traits: frozenset[str]) -> tuple[RequestGroup, ...]:
    """Return ``groups`` with the traits required in the unsuffixed group, which comes first and applies to the host."""
    if not traits:
        return tuple(groups)
    groups = list(groups)
    host_group = next((group for group in groups if not group.suffixed), RequestGroup(""))
    if conflicting := traits & host_group.forbidden:
        raise Invalid(
            f"The flavor has trait:{min(conflicting)}=forbidden, but the server needs that trait. Use another flavor."
        )
    return (
        replace(host_group, required=host_group.required | traits),
        *(group for group in groups if group.suffixed),
    )
