"""The routed network: the one embedded network that spans hosts and enforces security groups."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from ipaddress import IPv4Network

from jetbridge.model.networks.guest_names import Naming
from jetbridge.model.networks.network import Subnet, network_id
from jetbridge.model.networks.outbound_access import DEFAULT_DESTINATIONS, Destination
from jetbridge.model.networks.security_group import Rule
from jetbridge.model.server import NetworkRequest

HOST_NETWORK = "jetbridge-routed"
"""Its libvirt network on every host. The Network API shows it as ``default``."""

NETWORK_ID = network_id(HOST_NETWORK)
SUBNET_ID = network_id(f"{HOST_NETWORK} subnet")

LIBVIRT_DEFAULT = "libvirt-default"
"""The name under which the Network API shows libvirt's ``default`` once the routed network exists."""

LIBVIRT_DEFAULT_ID = network_id("default")

DEFAULT_MTU = 1500
"""Containers in guests assume it. Between hosts, WireGuard carries less: hosts lower the MSS of TCP, and send ICMP errors."""


def shown_name(nic: NetworkRequest, *, has_routed: bool) -> str:
    """Return the name under which the APIs show a NIC's network. The NIC has the name that hosts use."""
    if nic.network_id == NETWORK_ID:
        return "default"
    return LIBVIRT_DEFAULT if has_routed and nic.network_id == LIBVIRT_DEFAULT_ID else nic.network


@dataclass(frozen=True)
class RoutedNetwork:
    cidr: str
    mtu: int = DEFAULT_MTU

    @property
    def gateway(self) -> str:
        """The address of every host on this network. It also serves DHCP and DNS."""
        return str(IPv4Network(self.cidr)[1])

    @property
    def pool(self) -> tuple[str, str]:
        """The first and the last address that a port can get."""
        prefix = IPv4Network(self.cidr)
        return str(prefix[2]), str(prefix[-2])

    @property
    def subnet(self) -> Subnet:
        return Subnet(SUBNET_ID, self.cidr, self.gateway, name="default", pools=(self.pool,))


@dataclass(frozen=True)
class RoutedPort:
    """What hosts need to know of a port. ``host`` is None while it is unbound. A port that is not ``enabled`` is cut off."""

    id: str
    address: str
    mac: str
    project_id: str
    host: str | None = None
    server: str = ""
    groups: tuple[str, ...] = ()
    floating_ip: str | None = None
    enabled: bool = True
    naming: Naming | None = None


@dataclass(frozen=True)
class HostAllowance:
    """Lets guests reach a TCP or UDP service of a host or controller.

    ``host`` None means every host and controller, and ``project_id`` None every project.
    With ``privileged_ports``, NAT keeps a source port below 1024.
    """

    id: str
    protocol: str
    port_min: int
    port_max: int
    host: str | None = None
    project_id: str | None = None
    description: str = ""
    privileged_ports: bool = False


@dataclass(frozen=True)
class HostAddress:
    """An IPv4 address of a host or controller, with the length of its subnet's prefix, or one of its gateways."""

    address: str
    prefix: int = 32
    is_gateway: bool = False


@dataclass(frozen=True)
class FloatingIp:
    """A LAN address that a project holds. The host of ``port_id`` translates it to that port's address."""

    id: str
    project_id: str
    network_id: str
    subnet_id: str
    address: str
    port_id: str | None = None
    description: str = ""
    created_at: datetime | None = field(default=None, compare=False)
    updated_at: datetime | None = field(default=None, compare=False)


@dataclass(frozen=True)
class RoutedState:
    """Everything that hosts enforce, at one revision.

    ``ports`` is by port id, ``rules`` by group id, and ``host_addresses`` by host. A group without rules is left out.
    ``changed_ports`` has the ids of the ports that were added, changed or deleted since the state from which this one
    was updated, or is None if everything was read. The other mappings are the same objects if they have not changed.
    """

    revision: int
    network: RoutedNetwork
    ports: Mapping[str, RoutedPort] = field(default_factory=dict)
    rules: Mapping[str, tuple[Rule, ...]] = field(default_factory=dict)
    allowances: tuple[HostAllowance, ...] = ()
    host_addresses: Mapping[str, tuple[HostAddress, ...]] = field(default_factory=dict)
    changed_ports: frozenset[str] | None = field(default=None, compare=False)
    destinations: tuple[Destination, ...] = DEFAULT_DESTINATIONS
