"""Resolves NIC requests into networks, ports and device requests."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Literal

from jetbridge.errors import Forbidden, Invalid, NotSupported, PortInUse
from jetbridge.model.context import RequestContext
from jetbridge.model.networks.network import Network, Port
from jetbridge.model.networks.routed import NETWORK_ID
from jetbridge.model.server import NetworkRequest
from jetbridge.network.ports import Ports, may_see, visible_network, visible_networks, visible_port
from jetbridge.pci.port import PHYSICAL_VNICS, VnicType, request_of_port
from jetbridge.pci.request import NumaPolicy, PciRequest

DEFAULT = "default"
"""The name of the routed network, or else of libvirt's default network, which ``auto`` selects if there are several."""


@dataclass(frozen=True)
class NicRequest:
    """A NIC request: a network by id or name, or a port by id."""

    network: str | None = None
    port: str | None = None
    tag: str | None = None
    fixed_ips: tuple[str, ...] = ()


Requested = Literal["auto", "none"] | Sequence[NicRequest]


@dataclass(frozen=True)
class ResolvedNic:
    """A resolved NIC request. ``port`` is None if a port must be created."""

    network: Network
    port: Port | None = None
    tag: str | None = None
    fixed_ips: tuple[str, ...] = ()
    security_groups: tuple[str, ...] = ()

    @property
    def vnic_type(self) -> VnicType:
        return self.port.vnic_type if self.port else VnicType.NORMAL

    @property
    def needs_config_drive(self) -> bool:
        """Whether the guest must be told the NIC's tag, VLAN or address."""
        sets_own_vlan = self.vnic_type in PHYSICAL_VNICS and self.network.vlan is not None
        return bool(self.tag) or sets_own_vlan or any(not subnet.dhcp for subnet in self.network.subnets)


def choose(ports: Ports, context: RequestContext, requested: Requested) -> tuple[ResolvedNic, ...]:
    """Resolve the NIC requests, in order.

    Raises ``NotFound`` for a network or port that the caller cannot see, ``PortInUse``, ``Invalid`` for an ambiguous
    request, and ``NotSupported`` for an unsupported port.
    """
    if requested == "none":
        return ()
    if requested == "auto":
        requested = [NicRequest(_auto_network(visible_networks(ports, context)).id)]
    assert not isinstance(requested, str)
    port_ids = [nic.port for nic in requested if nic.port]
    for port_id in port_ids:
        if port_ids.count(port_id) > 1:
            raise Invalid(f"Port {port_id} is asked for more than once: a port is one NIC.")
    chosen = tuple(_resolve(ports, context, nic) for nic in requested)
    for number, resolved in enumerate(chosen):
        if resolved.port is not None:
            check_mac(resolved.port, {each.port.mac: each.port.id for each in chosen[:number] if each.port})
    return chosen


def check_mac(port: Port, others: Mapping[str, str | None]) -> None:
    """Raise ``Invalid`` if the port's MAC address is in ``others``, the server's other ports by MAC address.

    Ports on different networks may share an address, but the hypervisor identifies NICs by it and could detach the
    wrong one.
    """
    if port.mac in others:
        raise Invalid(
            f"Port {port.id} has the MAC address {port.mac}, as port {others[port.mac]} of the same server has: give"
            " one of them another (openstack port set --mac-address)."
        )


def nic_of(chosen: ResolvedNic, mac: str, request: PciRequest | None) -> NetworkRequest:
    """Build the NIC record. ``mac`` is used only if the port is still to be created."""
    port = chosen.port
    return NetworkRequest(
        network=chosen.network.host_network,
        network_id=chosen.network.id,
        mac=port.mac if port else mac,
        tag=chosen.tag,
        port_id=port.id if port else None,
        vnic_type=chosen.vnic_type,
        request_id=request.request_id if request else None,
        made=port is None,
        security_groups=chosen.security_groups,
        fixed_ips=port.fixed_ips if port else chosen.fixed_ips,
    )


def request_of(chosen: ResolvedNic, policy: NumaPolicy | None, new_id: Callable[[], str]) -> PciRequest | None:
    """Return the PCI request of the NIC's port, if it needs one. ``policy`` comes from the flavor or image."""
    return None if chosen.port is None else request_of_port(chosen.port.attributes(chosen.network), policy, new_id)


def _resolve(ports: Ports, context: RequestContext, requested: NicRequest) -> ResolvedNic:
    if requested.port is None:
        assert requested.network is not None
        network = visible_network(ports, context, requested.network)
        refuse_external(network)
        if ports.guarantees_bandwidth(network):
            raise NotSupported(
                reason=f"network {network.name} has a QoS policy with a minimum bandwidth or packet rate, which Jetbridge"
                " cannot book: use another network, or a port whose own policy has no minimum"
            )
        _check_addresses(context, network, requested.fixed_ips)
        return ResolvedNic(network, None, requested.tag, requested.fixed_ips)
    port = visible_port(ports, context, requested.port)
    if port.device_id:
        raise PortInUse(port=port.id, server=port.device_id)
    if port.qos:
        raise NotSupported(
            reason=f"port {port.id} asks for bandwidth by its own or its network's QoS policy: give the port a policy without a minimum"
        )
    network = ports.network(port.network_id, context)
    if not may_see(context, network):
        raise Invalid(
            f"Port {port.id} is on network {network.name}, which is not shared with this project. Create a port on"
            " another network, or ask an admin to share this one."
        )
    return ResolvedNic(network, port, requested.tag)


def refuse_external(network: Network) -> None:
    if network.external:
        raise Invalid(
            f"Network {network.name} only supplies floating IPs. Use the network {DEFAULT}, and add an address with"
            f" `openstack floating ip create {network.name}`."
        )


def _check_addresses(context: RequestContext, network: Network, addresses: Sequence[str]) -> None:
    """Apply Neutron's rules for fixed IPs. The service user creates the port, so Neutron would not."""
    if network.subnets and network.id != NETWORK_ID:
        for address in addresses:
            if context.token and not context.sees(network.project_id):
                raise Forbidden(reason=f"only the owner of network {network.name} may choose the fixed IP {address}")
            if network.subnet_of(address) is None:
                ranges = ", ".join(subnet.cidr for subnet in network.subnets)
                raise Invalid(f"Fixed IP {address} is not on network {network.name}. Choose one in {ranges}.")


def _auto_network(known: Sequence[Network]) -> Network:
    known = [network for network in known if not network.external]
    by_name = {network.name: network for network in known}
    if DEFAULT in by_name:
        return by_name[DEFAULT]
    if len(known) == 1:
        return known[0]
    raise Invalid(reason=f"networks='auto' is ambiguous without a network named {DEFAULT!r}: {choices(known)}")


def choices(known: Sequence[Network]) -> str:
    """Return advice on the available networks, for an error message."""
    if not known:
        return (
            "this project has no network. Ask for none (--nic none), or ask an admin to share one, or to start"
            " libvirt's (virsh net-start default) if no host reports one"
        )
    return f"use one of {', '.join(network.name for network in known)}, or none"
