"""The names under which a project's servers know each other on the routed network. Pure."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from ipaddress import IPv4Network

DOMAIN = "jetbridge.internal"
"""A name in this domain is always a server of the asking guest's project."""
SEARCH_DOMAIN = f"search.{DOMAIN}"
"""Guests append this to a short name, which may also be an outside machine's."""

QUERIES_PER_SECOND, QUERY_BURST = 500, 1000
"""For each port: queries over UDP, and new TCP connections. Queries over TCP are slowed to the same rate."""
MAX_PENDING_QUERIES, MAX_CONNECTIONS = 100, 32
"""For each port: the queries that wait for an outside server, and the TCP connections."""

_LABEL = re.compile(r"[a-z0-9-]{1,63}")
_NEVER_LOOKED_UP = re.compile(r"[0-9]+|0x[0-9a-f]+|localhost|ip6-(localhost|loopback|allnodes|allrouters)")
"""The C library reads a number as an address, and finds the other names in the guest's own /etc/hosts."""


@dataclass(frozen=True)
class Naming:
    """A port's project, its server's hostname, and the server's name as a DNS label. ``since`` orders ports by age."""

    project: str
    hostname: str = ""
    label: str = ""
    since: float = 0.0

    @property
    def short_hostname(self) -> str:
        return self.hostname.partition(".")[0]


def takes_name(newcomer: Naming, other: Naming) -> bool:
    """Return whether a port that joins a project could get a name that leads to the other port now."""
    shares_hostname = newcomer.short_hostname == other.short_hostname != other.label
    has_label = newcomer.label in (other.label, other.short_hostname)
    return bool((newcomer.label and has_label) or (newcomer.short_hostname and shares_hostname))


def label_of(name: str) -> str:
    """Derive a DNS label from a server's name. It is empty if the name has no ASCII letter or digit."""
    text = re.sub(r"[^a-z0-9-]", "", re.sub(r"[ _.]", "-", name.lower()))
    return text.strip("-")[:63].strip("-")


def resolvable(label: str) -> str:
    """Return the label, or another one if a guest would never ask DNS for it."""
    return f"server-{label}"[:63] if _NEVER_LOOKED_UP.fullmatch(label) else label


def default_hostname(name: str, uuid: str) -> str:
    """Derive a hostname that resolves from a server's name."""
    if not (label := label_of(name)):
        return f"server-{uuid}"
    if not name.isascii():  # the label alone does not tell 训练-gpu from 测试-gpu
        return f"{resolvable(label)[:54]}-{uuid[:8]}"
    return resolvable(label)


def responder_address(cidr: str) -> str:
    """Return the address to which a host redirects the queries for the gateway. It is the subnet's own, so no port has it."""
    return str(IPv4Network(cidr).network_address)


def address_label(address: str) -> str:
    return "ip-" + address.replace(".", "-")


class ProjectNames:
    """One project's names. ``ports`` is by address.

    Of several servers with a name, the first of these has it: one whose name and hostname it is, one whose name it is,
    one whose hostname it is. The oldest port wins a tie, so a new server takes no name from another.
    A name such as ``42`` works only with the domain. So it also gives ``server-42``, unless a server has that name.
    """

    def __init__(self, ports: Mapping[str, Naming]) -> None:
        self.ports = ports
        claims = sorted(
            (label != naming.label, label != naming.short_hostname, naming.since, address, label)
            for address, naming in ports.items()
            for label in {naming.label, naming.short_hostname}
            if _LABEL.fullmatch(label)
        )
        self._addresses = {address_label(address): address for address in ports}
        for *_, address, label in claims:
            self._addresses.setdefault(label, address)
        for *_, address, label in claims:
            self._addresses.setdefault(resolvable(label), address)

    def address_of(self, label: str) -> str | None:
        return self._addresses.get(label)

    def is_own_name(self, address: str, name: str) -> bool:
        """Return whether the guest at the address calls itself so."""
        naming = self.ports.get(address)
        return naming is not None and name in (naming.hostname, naming.short_hostname)

    def canonical_label(self, address: str) -> str:
        """Return a label that leads to this address and no other."""
        naming = self.ports[address]
        labels = (resolvable(each) for each in (naming.label, naming.short_hostname))
        held = (each for each in labels if self.address_of(each) == address)
        return next(held, address_label(address))
