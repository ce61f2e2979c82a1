"""Derives the host traits that a request requires, as Nova's prefilters do. Pure."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from jetbridge.model.request_group import RequestGroup

SOCKET_POLICY = "COMPUTE_SOCKET_PCI_NUMA_AFFINITY"
ACCELERATORS = "COMPUTE_ACCELERATORS"
REMOTE_MANAGED_PORTS = "COMPUTE_REMOTE_MANAGED_PORTS"

OF_EVERY_HOST = frozenset({"COMPUTE_NODE", SOCKET_POLICY, ACCELERATORS})
"""What our agents can do on whatever hardware. Other compute services in the same Placement may not."""


def with_host_traits(groups: Iterable[RequestGroup], traits: frozenset[str]) -> tuple[RequestGroup, ...]:
    """``groups`` with the traits required in the unsuffixed one, which comes first and speaks of the host."""
    if not traits:
        return tuple(groups)
    groups = list(groups)
    own = next((group for group in groups if not group.suffixed), RequestGroup(""))
    return (
        replace(own, required=own.required | traits),
        *(group for group in groups if group.suffixed),
    )
