"""The routed network, its offers of floating IPs, and what guests may reach."""

from typing_extensions import TypedDict


class RoutedNetworkView(TypedDict):
    name: str
    cidr: str
    gateway: str
    mtu: int


class AddressRange(TypedDict):
    first: str
    last: str


class FloatingOffer(TypedDict):
    id: str
    """The ID of its subnet."""
    network: str | None
    network_id: str
    subnet: str
    ranges: list[AddressRange]
    size: int
    free: int


class FloatingOfferResult(TypedDict):
    offer: FloatingOffer


class NetworkPermission(TypedDict):
    id: str
    project_id: str | None
    """Null for all projects."""
    project: str | None
    description: str
    privileged_ports: bool
    """NAT keeps source ports below 1024."""


class HostAllowanceView(NetworkPermission):
    """A service of hosts that guests may reach."""

    protocol: str
    port_min: int
    port_max: int
    all_hosts: bool
    host: str | None
    """Always null for members."""


class HostAllowanceResult(TypedDict):
    allowance: HostAllowanceView


class DestinationView(NetworkPermission):
    target: str
    """An IPv4 address or prefix, internet, lan or everything."""


class DestinationResult(TypedDict):
    destination: DestinationView


class NetworkView(TypedDict):
    network: RoutedNetworkView | None
    neutron: bool
    """Neutron manages the networks."""
    offers: list[FloatingOffer]
    allowances: list[HostAllowanceView]
    destinations: list[DestinationView]
    outdated_hosts: list[str]
    """The hosts whose agents cannot enforce the destinations. Empty for members."""
    is_admin: bool
    """The caller may change the network, and list what was refused."""


class RefusedDestination(TypedDict):
    address: str
    project_id: str
    project: str
    host: str
    seconds_ago: int
    command: str
    """Allows this address for this project alone."""


class RefusedDestinationList(TypedDict):
    refused: list[RefusedDestination]
    unread_hosts: dict[str, str]
    """The reason for each host that could not be asked."""


class NetworkHost(TypedDict):
    host: str
    problem: str | None
    """Why it is not on the routed network."""


class NetworkAdoption(TypedDict):
    cidr: str
    changed: bool
    hosts: list[NetworkHost]
    unfiltered_ports: int
    """How many ports stay on libvirt's network."""
