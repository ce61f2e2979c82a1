"""Data types for PCI requests and NUMA policies."""

from __future__ import annotations

import enum
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any


class NumaPolicy(enum.StrEnum):
    """How close a device must be to the guest's NUMA nodes (docs/concepts/numa.md)."""

    REQUIRED = "required"
    LEGACY = "legacy"
    PREFERRED = "preferred"
    SOCKET = "socket"


Properties = Mapping[str, str | None]
"""The required value of each property. An empty mapping matches every pool."""


@dataclass(frozen=True)
class PciRequest:
    """``count`` devices, each matching any of ``spec``.

    ``alias_name`` is set when the request comes from a flavor and None when it comes from a network
    port (then ``requester_id`` is the port's id). ``request_id`` is made once, when the API accepts
    the server, and is the same in the request spec, on the instance and on the devices.
    ``project_id`` is not stored: the request spec sets it. Without it, no drive that holds data can serve the request.
    """

    request_id: str
    count: int
    spec: tuple[Properties, ...]
    alias_name: str | None = None
    requester_id: str | None = None
    numa_policy: NumaPolicy | None = None
    project_id: str | None = field(default=None, compare=False, repr=False)

    @property
    def policy(self) -> NumaPolicy:
        return self.numa_policy or NumaPolicy.LEGACY

    @property
    def from_port(self) -> bool:
        return self.alias_name is None


@dataclass(frozen=True)
class Alias:
    """A named device requirement: ``properties`` are alternatives (OR)."""

    name: str
    numa_policy: NumaPolicy
    properties: tuple[Properties, ...]


AliasTable = Mapping[str, Alias]


@dataclass(frozen=True)
class ProviderChoice:
    """Placement's constraints on a server's devices.

    ``by_request`` maps a request id to its chosen providers, with one entry per device. ``allowed`` maps a request id
    to the providers that it may choose from. A request that is missing from a mapping is not restricted by it. With
    ``apart``, each provider supplies at most one device.
    """

    by_request: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    allowed: Mapping[str, frozenset[str]] = field(default_factory=dict)
    apart: bool = False

    def chosen_for(self, request: PciRequest) -> tuple[str, ...]:
        """Return the providers chosen for the request. Ports are not tracked in Placement, so they have none."""
        return () if request.from_port else self.by_request.get(request.request_id, ())

    def allows(self, request: PciRequest, provider: str | None) -> bool:
        """Whether a device of that provider may be chosen for the request."""
        if chosen := self.chosen_for(request):
            return provider in chosen
        return request.request_id not in self.allowed or provider in self.allowed[request.request_id]


def requests_to_json(requests: Iterable[PciRequest]) -> dict[str, Any]:
    """Serialise requests for ``request_specs`` and ``instance_extra``. Operators query these keys."""
    return {
        "requests": [
            {
                "count": request.count,
                "spec": [dict(properties) for properties in request.spec],
                "alias_name": request.alias_name,
                "request_id": request.request_id,
                "requester_id": request.requester_id,
                "numa_policy": request.numa_policy.value if request.numa_policy else None,
            }
            for request in requests
        ]
    }


def requests_from_json(document: Mapping[str, Any]) -> tuple[PciRequest, ...]:
    """The reverse of ``requests_to_json``."""
    return tuple(
        PciRequest(
            request_id=entry["request_id"],
            count=entry["count"],
            spec=tuple(entry["spec"]),
            alias_name=entry.get("alias_name"),
            requester_id=entry.get("requester_id"),
            numa_policy=NumaPolicy(entry["numa_policy"]) if entry.get("numa_policy") else None,
        )
        for entry in document["requests"]
    )
