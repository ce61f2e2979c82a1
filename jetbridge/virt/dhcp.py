"""The DHCP service of a host's libvirt networks, and the choice of a guest's address."""

from __future__ import annotations

import zlib
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from ipaddress import IPv4Address, IPv4Interface, ip_address
from itertools import islice
from typing import Protocol

_MAX_TRIES = 1 << 16  # a joined host can report a range of billions of unusable addresses


@dataclass(frozen=True)
class Subnet:
    """``reservations`` and ``leases`` map addresses to MAC addresses. ``ranges`` are inclusive."""

    gateway: IPv4Interface
    ranges: tuple[tuple[IPv4Address, IPv4Address], ...]
    reservations: Mapping[str, str]
    leases: Mapping[str, str]

    def address_of(self, mac: str) -> str | None:
        assignments = (*self.reservations.items(), *self.leases.items())
        return next((address for address, holder in assignments if holder == mac), None)

    def obstacle(self, address: str, mac: str) -> str | None:
        """Return why the NIC cannot have the address, or None if it can."""
        network, requested = self.gateway.network, ip_address(address)
        if requested not in network or requested in (network.network_address, network.broadcast_address):
            return f"is not a host address of {network}"
        if requested == self.gateway.ip:
            return "belongs to the gateway"
        if {self.reservations.get(address, mac), self.leases.get(address, mac)} != {mac}:
            return "is already in use"
        return None

    def free_address(self, mac: str, excluded: Collection[str]) -> str | None:
        """Return a free address. The search starts at a hash of the MAC, so hosts rarely choose the same one."""
        tried = islice(self._addresses(zlib.crc32(mac.encode())), _MAX_TRIES)
        candidates = (address for address in tried if address not in excluded)
        return next((address for address in candidates if self.obstacle(address, mac) is None), None)

    def _addresses(self, offset: int) -> Iterator[str]:
        for first, last in self.ranges:
            size = int(last) - int(first) + 1
            yield from (str(first + (offset + step) % size) for step in range(size))


class Dhcp(Protocol):
    """All methods raise ``HypervisorError``."""

    def subnet(self, network: str) -> Subnet | None:
        """Return None if there is no such libvirt network, or if it does not serve IPv4 addresses."""

    def reserve(self, network: str, mac: str, address: str) -> None: ...

    def release(self, network: str, mac: str) -> None:
        """Remove the NIC's reservation and lease, if it has them."""
