"""Security groups and their rules, with Neutron's meaning."""

from __future__ import annotations

import re
import uuid
from dataclasses import dataclass, field, replace
from datetime import datetime
from ipaddress import ip_interface
from typing import Literal

from jetbridge.errors import Invalid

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
_IPV6_ONLY = frozenset(number for name, number in PROTOCOLS.items() if name.startswith("ipv6-"))
MAX_PORT = 65535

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


def default_group(project_id: str) -> SecurityGroup:
    return SecurityGroup(default_group_id(project_id), project_id, DEFAULT_GROUP, "Default security group")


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


def checked(rule: Rule) -> Rule:
    """Return the rule with its protocol and prefix in their stored form. Raises ``Invalid`` where Neutron does."""
    rule = replace(rule, protocol=_protocol(rule), remote_prefix=_prefix(rule))
    if rule.remote_prefix and rule.remote_group_id:
        raise _invalid("remote_group_id", rule.remote_group_id, "Give either remote_ip_prefix or remote_group_id")
    if (rule.port_min, rule.port_max) != (None, None):
        _check_ports(rule)
    return rule


def normalised(rule: Rule) -> Rule:
    """Return the rule without host bits in its prefix. The API shows the prefix as it was given."""
    prefix = rule.remote_prefix and str(ip_interface(rule.remote_prefix).network)
    return rule if prefix == rule.remote_prefix else replace(rule, remote_prefix=prefix)


def effect(rule: Rule) -> tuple[object, ...]:
    """Return a key that is equal for two rules that allow the same traffic."""
    prefix, ports = normalised(rule).remote_prefix, (rule.port_min, rule.port_max)
    return (
        rule.direction,
        rule.ethertype,
        rule.protocol_number,
        (None, None) if ports == (1, MAX_PORT) else ports,
        None if prefix in ("0.0.0.0/0", "::/0") else prefix,
        rule.remote_group_id,
    )


def _protocol(rule: Rule) -> str | None:
    given = (rule.protocol or "any").lower()
    if given == "any":
        return None
    if re.fullmatch(r"[0-9]{1,3}", given) and int(given) <= 255:
        number, given = int(given), str(int(given))
    elif given in PROTOCOLS:
        number = PROTOCOLS[given]
    else:
        raise _invalid("protocol", rule.protocol, f"Use a number from 0 to 255, or one of any, {', '.join(PROTOCOLS)}")
    if rule.ethertype == "IPv6" and number == ICMP:
        return "ipv6-icmp" if given == "icmp" else str(ICMPV6)
    if rule.ethertype == "IPv4" and (number in _IPV6_ONLY or given == "hopopt"):
        raise _invalid("protocol", rule.protocol, "It needs the ethertype IPv6")
    return given


def _prefix(rule: Rule) -> str | None:
    if not rule.remote_prefix:
        return None
    try:
        parsed = ip_interface(rule.remote_prefix.replace("%", " "))  # a zone index is not valid here
    except ValueError:
        raise _invalid("remote_ip_prefix", rule.remote_prefix, "Write a prefix such as 192.0.2.0/24") from None
    if rule.ethertype != f"IPv{parsed.version}":
        raise _invalid("remote_ip_prefix", rule.remote_prefix, f"It needs the ethertype IPv{parsed.version}")
    return str(parsed)


def _check_ports(rule: Rule) -> None:
    first, last, number = rule.port_min, rule.port_max, rule.protocol_number
    if number in (ICMP, ICMPV6):
        if first is None:
            raise _invalid("port_range_max", last, "An ICMP code needs its type in port_range_min")
        for name, value in (("port_range_min", first), ("port_range_max", last or 0)):
            if not 0 <= value <= 255:
                raise _invalid(name, value, "An ICMP type or code is 0 to 255")
    elif number not in PROTOCOLS_WITH_PORTS:
        raise _invalid("protocol", rule.protocol, "A port range needs tcp, udp, sctp, dccp or udplite")
    elif first is None or last is None or not 1 <= first <= last <= MAX_PORT:
        fix = f"Give port_range_min and port_range_max, from 1 to {MAX_PORT}, the lower one first"
        raise _invalid("port_range_min", f"{first} to {last}", fix)


def _invalid(name: str, value: object, fix: str) -> Invalid:
    return Invalid(f"Invalid input for field/attribute {name}. Value: {value}. {fix}.")
