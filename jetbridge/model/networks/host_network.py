"""The desired state of the routed network on one host, and the updates in which it reaches the host.

The host's own ports are few, and an update replaces them all. The directory of all hosts' guests can be large, so an
update has only its changes.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from ipaddress import IPv4Network

from jetbridge.model.networks.guest_names import Naming

BRIDGE = "jetbridge0"
WIREGUARD = "jetbridge-wg"
TAP_PREFIX = "jbt"
GATEWAY_MAC = "52:54:00:4a:42:01"
"""The same on all hosts, like the gateway's address."""
KEY_PATTERN = re.compile(r"[A-Za-z0-9+/]{42}[AEIMQUYcgkosw048]=")
"""A WireGuard key: 32 bytes in Base64."""


def tap_name(mac: str) -> str:
    """Name a port's tap device. The anti-spoofing rules refer to it before it exists."""
    return TAP_PREFIX + mac.replace(":", "").lower()


@dataclass(frozen=True)
class FilterRule:
    """Allows connections. ``first`` and ``last`` are a range of ports, or ICMP's type and code. None matches anything."""

    egress: bool
    protocol: int | None = None
    first: int | None = None
    last: int | None = None
    remote_prefix: str | None = None
    remote_group: str | None = None


@dataclass(frozen=True)
class LocalPort:
    address: str
    mac: str
    groups: tuple[str, ...] = ()
    floating_ip: str | None = None
    enabled: bool = True


@dataclass(frozen=True)
class Opening:
    """Lets ``guests`` of this host reach TCP or UDP ports.

    They may reach them on this host if ``here``, and at ``addresses``. None means all hosts and controllers.
    """

    protocol: str
    first: int
    last: int
    guests: tuple[str, ...]
    here: bool = True
    addresses: tuple[str, ...] | None = None
    privileged_ports: bool = False


@dataclass(frozen=True)
class Passage:
    """Lets ``guests`` of this host, or with None all of them, reach the target of a ``way_out.Destination``."""

    target: str
    guests: tuple[str, ...] | None = None
    privileged_ports: bool = False


@dataclass(frozen=True)
class LocalNetwork:
    """What only this host needs. ``rules`` has the groups of its ports.

    ``way_out`` None means everything, with privileged ports. A state that an earlier release has stored keeps that.
    """

    host: str
    cidr: str
    mtu: int
    wireguard_port: int
    ports: tuple[LocalPort, ...] = ()
    rules: Mapping[str, tuple[FilterRule, ...]] = field(default_factory=dict)
    openings: tuple[Opening, ...] = ()
    way_out: tuple[Passage, ...] | None = None

    @property
    def gateway(self) -> str:
        return str(IPv4Network(self.cidr)[1])


@dataclass(frozen=True)
class Peer:
    """A host's public WireGuard key, and where it listens. ``address`` is None if it has none."""

    key: str
    address: str | None
    port: int


@dataclass(frozen=True)
class Machines:
    """``peers`` is by host name. ``addresses`` are those of all hosts and controllers, which guests must not reach."""

    peers: Mapping[str, Peer] = field(default_factory=dict)
    addresses: tuple[str, ...] = ()


@dataclass(frozen=True)
class Member:
    """The directory's entry for a guest's address."""

    host: str
    groups: tuple[str, ...] = ()
    floating_ip: str | None = None
    naming: Naming | None = None


@dataclass(frozen=True)
class NetworkUpdate:
    """Changes the state whose version is ``base``, or with None replaces any state.

    A version is a digest of the machines and the directory, so it survives restarts of both sides. ``local`` and
    ``machines`` are None if they are unchanged, and an entry of ``directory`` is None if the address is gone.
    """

    base: str | None
    version: str
    local: LocalNetwork | None
    machines: Machines | None = None
    directory: Mapping[str, Member | None] = field(default_factory=dict)


@dataclass(frozen=True)
class NetworkState:
    version: str
    local: LocalNetwork
    machines: Machines = field(default_factory=Machines)
    directory: dict[str, Member] = field(default_factory=dict)

    @property
    def peers(self) -> dict[str, Peer]:
        """The other hosts."""
        return {host: peer for host, peer in self.machines.peers.items() if host != self.local.host}

    def as_update(self) -> NetworkUpdate:
        return NetworkUpdate(None, self.version, self.local, self.machines, self.directory)


def updated(state: NetworkState | None, update: NetworkUpdate) -> NetworkState | None:
    """Return the state after the update, or None if the update is based on another state."""
    if update.base is None and update.local is not None:
        state = NetworkState("", update.local)
    elif state is None or state.version != update.base:
        return None
    # After a removal, ``dict()`` inserts every entry again, which takes eight times as long as ``copy``.
    directory = state.directory.copy() if update.directory else {}
    for address, member in update.directory.items():
        if member is None:
            directory.pop(address, None)
        else:
            directory[address] = member
    machines = state.machines if update.machines is None else update.machines
    return NetworkState(
        update.version, update.local or state.local, machines, directory if update.directory else state.directory
    )


@dataclass(frozen=True)
class HostFacts:
    """What a host reports about its own networks.

    ``addresses`` have prefixes, such as 192.0.2.5/24, and those of a default route's device come first. ``subnets`` are
    the destinations of its routes, without the routed network's. ``key`` is its public WireGuard key, if it is on the
    routed network.
    """

    addresses: tuple[str, ...] = ()
    gateways: tuple[str, ...] = ()
    subnets: tuple[str, ...] = ()
    key: str | None = None


@dataclass(frozen=True)
class NetworkProblem:
    """A finding of ``doctor``."""

    code: str
    cause: str
    fix: str
