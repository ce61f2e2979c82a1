"""What a host's problems with the routed network mean, and the result of its probe."""

from __future__ import annotations

from dataclasses import dataclass

CUTTING_OFF = (
    "network.rules",
    "network.bridge",
    "network.dnsmasq",
    "network.names",
    "network.route",
    "network.forwarding",
    "network.firewall",
    "network.uplink",
)
"""The codes of the problems with which all of a host's guests lose a connection that they need."""
BETWEEN_HOSTS = ("network.wireguard", "network.peer")
"""The codes of those with which they lose other hosts' guests."""


@dataclass(frozen=True)
class ProbeStep:
    name: str
    passed: bool
    result: str
