"""Allocates the addresses of the routed network, each once for the installation."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Sequence
from ipaddress import IPv4Address, IPv4Network, ip_address
from itertools import chain, islice

from jetbridge.db import freed_addresses, lost_disks, needed, ports
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, Invalid
from jetbridge.model.networks.host_network import GATEWAY_MAC
from jetbridge.model.networks.routed import NETWORK_ID, RoutedNetwork

_LOOKUPS = 16
"""How many candidates are looked up one by one, before all addresses in use are read."""


def allocate(conn: Connection, network: RoutedNetwork, project: str, mac: str, requested: Sequence[str] = ()) -> str:
    """Return the address for a new port. Hold ``routed.lock`` until the port is stored. Raises ``Invalid``, ``Conflict``.

    Addresses are scattered by MAC address, so a freed one is rarely used again while rules or known_hosts still name it.
    """
    check_mac(mac)
    if requested:
        return require_free(conn, network, project, requested, mac)
    held = _held_by_lost_guests(conn, mac) | needed.fixed_ips(conn, NETWORK_ID)
    candidates = (address for address in _candidates(network, mac) if address not in held)
    for address in islice(candidates, _LOOKUPS):
        if not (ports.has_routed_address(conn, address) or freed_addresses.is_withheld(conn, address, project)):
            return address
    taken, withheld = ports.routed_addresses(conn) | held, freed_addresses.withheld(conn, project)
    subnet = IPv4Network(network.cidr)
    last_resort = (each for each in withheld if IPv4Address(each) in subnet)
    # In a small subnet, one project's short jobs must not use up the addresses of all others.
    for address in chain((each for each in candidates if each not in withheld), last_resort):
        if address not in taken:
            return address
    raise Conflict(f"Network default has no free address in {network.cidr}. Delete unused ports or servers.")


def check_mac(mac: str) -> None:
    """Raises ``Conflict``."""
    if mac.lower() == GATEWAY_MAC:
        raise Conflict(f"The MAC address {mac} is the gateway's on network default. Choose another, or leave it out.")


def require_free(
    conn: Connection, network: RoutedNetwork, project: str, requested: Sequence[str], mac: str = ""
) -> str:
    """Return the one requested address. Raises ``Invalid``, and ``Conflict`` if a port has it."""
    address, *others = requested
    if others:
        raise Invalid(f"A port on network default has one address, but {len(requested)} were given. Give one.")
    first, last = network.pool
    parsed = ip_address(address)
    if not isinstance(parsed, IPv4Address) or not IPv4Address(first) <= parsed <= IPv4Address(last):
        raise Invalid(f"Fixed IP {address} is not on network default. Choose one from {first} to {last}.")
    if ports.has_routed_address(conn, address) or address in _held_by_lost_guests(conn, mac):
        raise Conflict(f"Fixed IP {address} is already in use on network default. Choose another.")
    if freed_addresses.is_withheld(conn, address, project):
        raise Conflict(f"Another project has used the fixed IP {address} in the last 24 hours. Choose another.")
    return address


def _held_by_lost_guests(conn: Connection, except_mac: str) -> frozenset[str]:
    """Return the addresses of guests that a restored database does not know. They get them back when they are recovered."""
    notes = (disk.note for disk in lost_disks.mentioning(conn, NETWORK_ID) if disk.note)
    return frozenset(nic.address for note in notes for nic in note.nics if nic.address and nic.mac != except_mac)


def _candidates(network: RoutedNetwork, seed: str) -> Iterator[str]:
    """Yield every address of the pool, from one that depends on the seed."""
    first, last = (int(IPv4Address(each)) for each in network.pool)
    start = first + int.from_bytes(hashlib.sha256(seed.encode()).digest()[:8]) % (last - first + 1)
    return (str(IPv4Address(number)) for number in chain(range(start, last + 1), range(first, start)))
