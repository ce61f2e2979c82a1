"""The data type for a Placement request group."""

from __future__ import annotations

from collections.abc import Hashable, Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any

OWNER_TRAIT = "OWNER_NOVA"
"""Marks the compute service's providers in a shared Placement (os-traits, OWNER namespace). PCI groups require it."""


@dataclass(frozen=True)
class RequestGroup:
    """Amounts by resource class, with the constraints on their provider.

    ``requester_id`` identifies the group, and keys the providers of a ``Selection``. It is ``<pci request id>-<index>``
    for an alias's device, ``device_profile_<index>`` for a device profile's group (followed by the port's id for a
    port), or the suffix of the flavor's ``resourcesSUFFIX`` and ``traitSUFFIX`` keys. It is empty for the flavor's
    unsuffixed keys, and only then may the resources come from several providers of the host.

    The provider or its host must be in every aggregate of ``member_of``, and neither may be in one of ``outside_of``.
    ``providers`` holds the UUIDs of the chosen providers.
    """

    requester_id: str
    resources: Mapping[str, int] = field(default_factory=dict)
    required: frozenset[str] = frozenset()
    forbidden: frozenset[str] = frozenset()
    member_of: frozenset[str] = frozenset()
    outside_of: frozenset[str] = frozenset()
    providers: tuple[str, ...] = ()

    @property
    def suffixed(self) -> bool:
        return self.requester_id != ""

    @property
    def key(self) -> Hashable:
        """A key that is equal for groups with the same eligible providers."""
        return frozenset(self.resources.items()), self.required, self.forbidden, self.member_of, self.outside_of


def groups_to_json(groups: Iterable[RequestGroup]) -> list[dict[str, Any]]:
    """Serialise groups for ``request_specs``, with the key names of Nova's ``requested_resources``."""
    return [
        {
            "requester_id": group.requester_id or None,
            "use_same_provider": group.suffixed,
            "resources": dict(group.resources),
            "required_traits": sorted(group.required),
            "forbidden_traits": sorted(group.forbidden),
            "aggregates": [[uuid] for uuid in sorted(group.member_of)],
            "forbidden_aggregates": sorted(group.outside_of),
            "provider_uuids": list(group.providers),
        }
        for group in groups
    ]


def groups_from_json(entries: Iterable[Mapping[str, Any]]) -> tuple[RequestGroup, ...]:
    """The reverse of ``groups_to_json``."""
    return tuple(
        RequestGroup(
            requester_id=entry["requester_id"] or "",
            resources=entry["resources"],
            required=frozenset(entry["required_traits"]),
            forbidden=frozenset(entry["forbidden_traits"]),
            member_of=frozenset(uuid for each in entry.get("aggregates", ()) for uuid in each),
            outside_of=frozenset(entry.get("forbidden_aggregates", ())),
            providers=tuple(entry.get("provider_uuids", ())),
        )
        for entry in entries
    )
