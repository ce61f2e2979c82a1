"""Data types for the Network API's networks and ports."""

from __future__ import annotations

import uuid
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from ipaddress import ip_address, ip_network
from typing import Any

from jetbridge.model.context import ADMIN_ID
from jetbridge.pci.port import PortAttributes, VnicType
from jetbridge.pci.request import NumaPolicy

DEVICE_OWNER = "compute:nova"
"""The ``device_owner`` by which clients recognise a server's ports."""

_NAMESPACE = uuid.UUID("0e0c6a0e-6c0a-5c5d-8f3c-3b6d2f9a5d11")


def network_id(name: str) -> str:
    """Derive an embedded network's id from its name on hosts, so that it is the same on every host."""
    return str(uuid.uuid5(_NAMESPACE, name))


@dataclass(frozen=True)
class Subnet:
    """A subnet. ``routes`` are pairs of destination and next hop, and ``pools`` pairs of first and last address."""

    id: str
    cidr: str
    gateway: str | None = None
    dhcp: bool = True
    ipv6_mode: str | None = None
    dns: tuple[str, ...] = ()
    routes: tuple[tuple[str, str], ...] = ()
    name: str = ""
    description: str = ""
    pools: tuple[tuple[str, str], ...] = ()


@dataclass(frozen=True)
class Network:
    """A network.

    ``network_type`` is flat, vlan, vxlan, geneve or gre, or None for a network that is only discovered on hosts.
    ``physical_network`` is None for an overlay. ``kinds`` says whether hosts have a libvirt ``network`` or a ``bridge``
    named ``host_network``; normal ports are plugged into it. ``port_security`` is set if it enforces security groups.
    An ``external`` network has no ports: its subnets supply floating IPs.
    """

    id: str
    name: str
    project_id: str = ADMIN_ID
    shared: bool = True
    network_type: str | None = None
    physical_network: str | None = None
    segmentation_id: int | None = None
    description: str = ""
    kinds: tuple[str, ...] = ()
    mtu: int | None = None
    port_security: bool = False
    subnets: tuple[Subnet, ...] = ()
    external: bool = False
    name_on_hosts: str | None = None  # if it differs from ``name``
    zone_hints: tuple[str, ...] = ()
    qos_policy_id: str | None = None

    @property
    def host_network(self) -> str:
        return self.name_on_hosts or self.name

    def subnet_of(self, address: str) -> Subnet | None:
        return next((subnet for subnet in self.subnets if ip_address(address) in ip_network(subnet.cidr)), None)

    @property
    def vlan(self) -> int | None:
        """The VLAN tag for a VF on this network."""
        return self.segmentation_id if self.network_type == "vlan" else None

    @property
    def is_tunnelled(self) -> bool:
        return self.network_type in ("vxlan", "geneve", "gre")

    @property
    def is_filtered(self) -> bool:
        """Whether hosts apply the anti-spoofing filter to its normal ports, if it has libvirt's DHCP server."""
        return "network" in self.kinds


@dataclass(frozen=True)
class Port:
    """A port.

    While it is bound, ``host`` and ``device_id`` (the server's id) are set, and ``profile`` names the device.
    ``vif_type`` and ``vif_details`` say how it is plugged. ``qos`` is set if it requests bandwidth.
    """

    id: str
    network_id: str
    project_id: str
    mac: str
    name: str = ""
    vnic_type: VnicType = VnicType.NORMAL
    profile: Mapping[str, Any] = field(default_factory=dict)
    host: str | None = None
    device_id: str = ""
    device_owner: str = ""
    vif_type: str = "unbound"
    vif_details: Mapping[str, Any] = field(default_factory=dict)
    fixed_ips: tuple[str, ...] = ()
    numa_policy: NumaPolicy | None = None
    device_profile: str | None = None
    description: str = ""
    admin_state_up: bool = True
    qos: bool = False
    reported_status: str | None = None  # Neutron's
    subnet_ids: Mapping[str, str | None] = field(default_factory=dict)  # by fixed IP
    port_security: bool | None = True  # embedded ports only; None: its server is older than the anti-spoofing filter
    created_at: datetime | None = field(default=None, compare=False)
    updated_at: datetime | None = field(default=None, compare=False)
    dns_name: str | None = None  # None: the service has no DNS integration

    @property
    def status(self) -> str:
        return self.reported_status or ("ACTIVE" if self.host and self.admin_state_up else "DOWN")

    def attributes(self, network: Network) -> PortAttributes:
        return PortAttributes(self.id, self.vnic_type, network.physical_network, self.profile, self.numa_policy)


@dataclass(frozen=True)
class Binding:
    """A host's request to bind a port for a server.

    ``device`` holds the binding profile keys that describe the device. ``mac`` is a PF's address, which the port
    adopts.
    """

    server_uuid: str
    host: str
    device: Mapping[str, Any] = field(default_factory=dict)
    mac: str | None = None


@dataclass(frozen=True)
class NewPort:
    """A port to create for a server that requested a network."""

    network_id: str
    project_id: str
    mac: str
    fixed_ips: tuple[str, ...] = ()
    security_groups: tuple[str, ...] = ()


@dataclass(frozen=True)
class Plug:
    """A port's connection to an Open vSwitch bridge. A ``hybrid`` plug adds a Linux bridge, where iptables filters.

    Neutron's agents find the devices by these names.
    """

    port_id: str
    server_uuid: str
    mac: str
    bridge: str
    hybrid: bool = False
    mtu: int | None = None
    datapath: str = "system"

    @property
    def tap(self) -> str:
        return f"tap{self.port_id[:11]}"

    @property
    def guest_bridge(self) -> str:
        return f"qbr{self.port_id[:11]}" if self.hybrid else self.bridge


def is_loopback(address: str) -> bool:
    try:
        return ip_address(address).is_loopback
    except ValueError:
        return address == "localhost"
