"""Security groups and their rules, with Neutron's meaning."""

from __future__ import annotations

import uuid
from dataclasses import dataclass, field
from datetime import datetime
from typing import Literal

DEFAULT_GROUP = "default"

NO_GROUP = "none"
"""Stands among a NIC's group ids if its port must get no group. With an empty list, the port gets the default group."""

ICMP, TCP, UDP, ICMPV6 = 1, 6, 17, 58

PROTOCOLS = {
    "ah": 51,
    "dccp": 33,
    "egp": 8,
    "esp": 50,
    "gre": 47,
    "hopopt": 0,
    "icmp": ICMP,
    "icmpv6": ICMPV6,
    "igmp": 2,
    "ip": 0,
    "ipip": 4,
    "ipv6-encap": 41,
    "ipv6-frag": 44,
    "ipv6-icmp": ICMPV6,
    "ipv6-nonxt": 59,
    "ipv6-opts": 60,
    "ipv6-route": 43,
    "ospf": 89,
    "pgm": 113,
    "rsvp": 46,
    "sctp": 132,
    "tcp": TCP,
    "udp": UDP,
    "udplite": 136,
    "vrrp": 112,
}
"""The IANA numbers of the protocol names that Neutron accepts."""

PROTOCOLS_WITH_PORTS = frozenset(PROTOCOLS[name] for name in ("tcp", "udp", "sctp", "dccp", "udplite"))

Direction = Literal["ingress", "egress"]
Ethertype = Literal["IPv4", "IPv6"]

_NAMESPACE = uuid.UUID("5b1d3c0e-7a52-5f0b-9d44-1e6f2a8c7b30")


@dataclass(frozen=True)
class Rule:
    """Allows new connections. Each of its optional fields matches everything if it is None.

    ``protocol`` is a name or a number, as the user wrote it. For ICMP, ``port_min`` is the type and ``port_max`` the
    code. Otherwise both or neither are set, and they bound the destination port. The remote end is the source of an
    ingress rule and the destination of an egress rule; it is a prefix or a group of the same project, never both.
    """

    id: str
    group_id: str
    project_id: str
    direction: Direction
    ethertype: Ethertype = "IPv4"
    protocol: str | None = None
    port_min: int | None = None
    port_max: int | None = None
    remote_prefix: str | None = None
    remote_group_id: str | None = None
    description: str = ""
    created_at: datetime | None = field(default=None, compare=False)

    @property
    def protocol_number(self) -> int | None:
        """None means any protocol. So does 0, as in iptables, which Neutron uses."""
        if self.protocol is None:
            return None
        return (int(self.protocol) if self.protocol.isdecimal() else PROTOCOLS[self.protocol]) or None


@dataclass(frozen=True)
class SecurityGroup:
    id: str
    project_id: str
    name: str
    description: str = ""
    created_at: datetime | None = field(default=None, compare=False)
    updated_at: datetime | None = field(default=None, compare=False)

    @property
    def is_default(self) -> bool:
        return self.id == default_group_id(self.project_id)


def default_group_id(project_id: str) -> str:
    """Derive the id, so that a project has one default group, also after a restore."""
    return str(uuid.uuid5(_NAMESPACE, project_id))


def initial_rules(group: SecurityGroup) -> list[Rule]:
    """Return the rules of a new group: all egress, and for a default group all ingress from its own ports."""
    remotes: dict[Direction, str | None] = {"egress": None}
    if group.is_default:
        remotes["ingress"] = group.id
    ethertypes: tuple[Ethertype, ...] = ("IPv4", "IPv6")
    return [
        Rule(
            str(uuid.uuid5(_NAMESPACE, f"{group.id} {direction} {ethertype}")),
            group.id,
            group.project_id,
            direction,
            ethertype,
            remote_group_id=remote,
        )
        for direction, remote in remotes.items()
        for ethertype in ethertypes
    ]
