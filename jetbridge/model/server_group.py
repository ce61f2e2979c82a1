"""Server groups: servers that share a host or avoid each other."""

from __future__ import annotations

import enum
from collections.abc import Mapping
from dataclasses import dataclass

from jetbridge.reasons import Reason, counted

GROUP_HINT, SAME_HOST_HINT, DIFFERENT_HOST_HINT = AFFINITY_HINTS = ("group", "same_host", "different_host")


class GroupPolicy(enum.StrEnum):
    AFFINITY = "affinity"
    ANTI_AFFINITY = "anti-affinity"
    SOFT_AFFINITY = "soft-affinity"
    SOFT_ANTI_AFFINITY = "soft-anti-affinity"


@dataclass(frozen=True)
class ServerGroup:
    uuid: str
    name: str
    project_id: str
    user_id: str
    policy: GroupPolicy
    max_server_per_host: int | None = None

    def refusal(self, host: str, members: Mapping[str, int]) -> Reason | None:
        """Return why one more member cannot go to ``host``. ``members`` counts the other members by host."""
        if self.policy is GroupPolicy.AFFINITY and members and host not in members:
            return Reason(
                "group.affinity",
                f"the members of affinity group {self.name} are on another host",
                hint="a soft-affinity group can use other hosts",
            )
        limit = self.max_server_per_host or 1
        if self.policy is GroupPolicy.ANTI_AFFINITY and members.get(host, 0) >= limit:
            return Reason(
                "group.anti_affinity",
                f"the host already has {counted(limit, 'member')} of anti-affinity group {self.name}",
                hint="use a soft-anti-affinity group, or one with a larger max_server_per_host",
            )
        return None
