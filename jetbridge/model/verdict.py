"""Data types for filter results."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from jetbridge.reasons import Reason

MAX_HOSTS_NAMED = 100


@dataclass(frozen=True)
class VerdictGroup:
    """Hosts with the same filter result. ``filter`` and ``reason`` are None if they passed.

    ``hosts`` names the first ``MAX_HOSTS_NAMED``, and ``host_count`` counts them all.
    """

    filter: str | None
    reason: Reason | None
    host_count: int
    hosts: tuple[str, ...]

    @property
    def passed(self) -> bool:
        return self.filter is None


@dataclass(frozen=True)
class Selection:
    """A chosen host.

    ``generation`` is the host's generation at the time of the choice. ``providers`` maps each request group's
    ``requester_id`` to provider UUIDs.
    """

    host: str
    compute_node_id: int
    generation: int
    providers: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    allocation: Mapping[str, Mapping[str, int]] | None = None
    """The amounts by provider. In a move, the claim's consumer in Placement may hold only a part of them."""

    def to_message(self) -> dict[str, Any]:
        return {
            "host": self.host,
            "compute_node_id": self.compute_node_id,
            "generation": self.generation,
            "providers": {key: list(value) for key, value in self.providers.items()},
            **({"allocation": self.allocation} if self.allocation and self.providers else {}),
        }

    @classmethod
    def from_message(cls, message: Mapping[str, Any]) -> Selection:
        return cls(
            host=message["host"],
            compute_node_id=message["compute_node_id"],
            generation=message["generation"],
            providers={key: tuple(value) for key, value in message["providers"].items()},
            allocation=message.get("allocation"),
        )
