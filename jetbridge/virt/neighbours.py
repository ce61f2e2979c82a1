"""Parses the kernel's tables of a bridge's IPv4 neighbours and subnets. Pure."""

from __future__ import annotations

import struct
from ipaddress import IPv4Address, IPv4Network


def neighbours(arp_table: str, bridge: str) -> dict[str, str]:
    """Map IP addresses to MAC addresses, from the complete entries of /proc/net/arp."""
    rows = (line.split() for line in arp_table.splitlines()[1:])
    return {address: mac for address, _, flags, mac, _, device in rows if device == bridge and flags != "0x0"}


def subnets(route_table: str, bridge: str) -> list[IPv4Network]:
    """Return the subnets that are directly on the bridge, from /proc/net/route."""
    rows = (line.split() for line in route_table.splitlines()[1:])
    direct = (row for row in rows if row[0] == bridge and int(row[2], 16) == 0)
    return [IPv4Network(f"{_address(row[1])}/{int(row[7], 16).bit_count()}") for row in direct]


def _address(text: str) -> IPv4Address:
    return IPv4Address(struct.pack("=I", int(text, 16)))
