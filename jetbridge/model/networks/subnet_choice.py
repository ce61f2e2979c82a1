"""Chooses the routed network's subnet."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress
from ipaddress import IPv4Network

from jetbridge.errors import Conflict, Invalid

SHORTEST_PREFIX, LONGEST_PREFIX = 16, 28
_PRIVATE = tuple(map(IPv4Network, ("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "198.18.0.0/15")))
# Away from the defaults of Docker, Kubernetes and libvirt, which guests may run themselves.
_CANDIDATES = (*(f"10.{number}.0.0/16" for number in range(213, 230)), "172.29.0.0/16", "198.18.0.0/16")


def parse_subnet(text: str) -> IPv4Network:
    """Raises ``Invalid`` if the routed network cannot have this subnet."""
    try:
        subnet = IPv4Network(text)
    except ValueError:
        subnet = None
    if (
        subnet is None
        or not SHORTEST_PREFIX <= subnet.prefixlen <= LONGEST_PREFIX
        or not any(map(subnet.subnet_of, _PRIVATE))
    ):
        raise Invalid(
            f"The subnet {text[:60]!r} is not a private IPv4 subnet of /{SHORTEST_PREFIX} to /{LONGEST_PREFIX}."
            f" Use one like {_CANDIDATES[0]}."
        )
    return subnet


def valid_subnets(texts: Iterable[str]) -> list[str]:
    """Leave out what is not an IPv4 subnet. A joined host can report any text."""
    found = []
    for text in texts:
        with suppress(ValueError):
            found.append(str(IPv4Network(text)))
    return found


def overlap(subnet: str, used: Iterable[str]) -> str | None:
    """Return the first used subnet that overlaps. A VPN's halves of the default route do not count."""
    wanted = IPv4Network(subnet)
    return next((each for each in used if (other := IPv4Network(each)).prefixlen >= 8 and other.overlaps(wanted)), None)


def free_subnet(used: Iterable[str]) -> str:
    """Raises ``Conflict``."""
    used = set(used)
    if found := next((each for each in _CANDIDATES if overlap(each, used) is None), None):
        return found
    raise Conflict("The hosts have routes to every subnet that Jetbridge would choose. Name a free one with --subnet.")
