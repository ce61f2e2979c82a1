"""Decides which LAN addresses an admin can offer as floating IPs. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from ipaddress import IPv4Address, IPv4Network, ip_network
from itertools import pairwise

from jetbridge import limits
from jetbridge.errors import Conflict, Invalid
from jetbridge.model.networks.network import Subnet
from jetbridge.model.networks.routed import HostAddress, RoutedNetwork

Hosts = Mapping[str, Sequence[HostAddress]]

_SPECIAL = tuple(map(IPv4Network, ("0.0.0.0/8", "127.0.0.0/8", "169.254.0.0/16", "224.0.0.0/3")))


def addresses(subnet: Subnet) -> Iterator[str]:
    """Yield the offered addresses, lowest first."""
    return (str(IPv4Address(number)) for first, last in _ranges(subnet) for number in range(first, last + 1))


def size(subnet: Subnet) -> int:
    return sum(last - first + 1 for first, last in _ranges(subnet))


def has(subnet: Subnet, address: str) -> bool:
    return ":" not in address and any(first <= int(IPv4Address(address)) <= last for first, last in _ranges(subnet))


def lan_of(address: str, hosts: Hosts) -> str | None:
    """Return the prefix of the hosts' LAN that has the address. Of several, the narrowest."""
    found = [lan for lan in _lans(hosts) if IPv4Address(address) in lan]
    return str(max(found, key=lambda lan: lan.prefixlen)) if found else None


def owners(hosts: Hosts) -> dict[str, str]:
    """Describe each address that a host or its gateway has."""
    return {
        each.address: f"{'the gateway' if each.is_gateway else 'an address'} of host {host}"
        for host, found in hosts.items()
        for each in found
    }


def check(subnet: Subnet, others: Sequence[Subnet], hosts: Hosts, routed: RoutedNetwork) -> None:
    """Raise ``Invalid`` unless the subnet's pools are spare addresses of a LAN, and ``Conflict`` if one is offered."""
    prefix = IPv4Network(subnet.cidr)
    if any(prefix.overlaps(each) for each in _SPECIAL):
        raise Invalid(f"{prefix} includes loopback, link-local or multicast addresses. Give the prefix of a LAN.")
    if prefix.overlaps(ip_network(routed.cidr)):
        raise Invalid(f"{prefix} overlaps the guests' own subnet, {routed.cidr}. Give the prefix of the hosts' LAN.")
    if not subnet.pools:
        raise Invalid("Invalid input for field/attribute allocation_pools. Name the spare addresses of the LAN.")
    for first, last in subnet.pools:
        if not prefix[0] < IPv4Address(first) <= IPv4Address(last) < prefix[-1]:
            raise Invalid(f"{first}-{last} is not a range of host addresses in {prefix}. Give one, the lowest first.")
    if any(later[0] <= earlier[1] for earlier, later in pairwise(_ranges(subnet))):
        raise Invalid("Invalid input for field/attribute allocation_pools. They overlap: give each address once.")
    if size(subnet) > limits.OFFERED_ADDRESSES.maximum:
        raise Invalid(f"At most {limits.OFFERED_ADDRESSES.maximum} addresses fit in one offer, not {size(subnet)}.")
    taken = owners(hosts) | ({subnet.gateway: "the subnet's gateway"} if subnet.gateway else {})
    for address, owner in sorted(taken.items()):
        if has(subnet, address):
            raise Invalid(f"The offer includes {address}, which is {owner}. Offer only spare addresses.")
    for other in others:
        if shared := next((address for address in addresses(subnet) if has(other, address)), None):
            raise Conflict(f"{shared} is offered already, in subnet {other.id}. Leave it out.")
    lans = _lans(hosts)
    if lans:
        for address in (end for pool in subnet.pools for end in pool):
            if not any(lan[0] < IPv4Address(address) < lan[-1] for lan in lans):
                known = ", ".join(map(str, lans))
                raise Invalid(f"No host is on a LAN with the address {address}. Offer addresses of {known}.")


def _lans(hosts: Hosts) -> list[IPv4Network]:
    own = (each for found in hosts.values() for each in found if not each.is_gateway and each.prefix < 31)
    return sorted({IPv4Network((each.address, each.prefix), strict=False) for each in own})


def _ranges(subnet: Subnet) -> list[tuple[int, int]]:
    return sorted((int(IPv4Address(first)), int(IPv4Address(last))) for first, last in subnet.pools)
