"""Assigns IP addresses to NICs on the host's own networks. Neutron assigns the addresses of its ports itself."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from ipaddress import ip_address

from jetbridge.compute import guest_warnings, store
from jetbridge.compute.holders import known_guests
from jetbridge.compute.host import AgentHost
from jetbridge.db import interfaces, ports, servers
from jetbridge.db.connection import Connection
from jetbridge.errors import DomainNotFound, HypervisorError, PortBindingFailed
from jetbridge.model.guests.guest_warning import GuestWarning
from jetbridge.model.networks.network import Port
from jetbridge.model.networks.routed import NETWORK_ID
from jetbridge.model.server import NetworkRequest
from jetbridge.pci.port import VnicType
from jetbridge.sentences.message import own, worded
from jetbridge.sentences.prose import closed
from jetbridge.virt.dhcp import Subnet
from jetbridge.virt.guest.nics import macs_of
from jetbridge.virt.neighbours import neighbours


def assign(host: AgentHost, nic: NetworkRequest) -> None:
    """Reserve the NIC's address in its network's DHCP server and record it. Raises ``PortBindingFailed``."""
    if not _is_managed(host, nic):
        return
    with host.locks.hold(f"network {nic.network}"):
        subnet = host.connection.dhcp.subnet(nic.network)
        if nic.network_id == NETWORK_ID:
            _reserve_routed(host, nic, subnet)
            return
        requested = _requested_address(host, nic, subnet) if nic.requested_ips else None
        if subnet is None:
            return
        address = requested or _automatic_address(host, nic, subnet)
        if subnet.reservations.get(address) != nic.mac:
            if subnet.address_of(nic.mac) not in (None, address):
                host.connection.dhcp.release(nic.network, nic.mac)
            host.connection.dhcp.reserve(nic.network, nic.mac, address)
    _record_addresses(host, nic, (address,))


def _reserve_routed(host: AgentHost, nic: NetworkRequest, subnet: Subnet | None) -> None:
    """The database has given the address to this port, so whatever else the host has for it is outdated."""
    if subnet is None:
        raise _failure(host, nic, "it is not on the routed network. `jetbridge doctor --host HOST` says why")
    address = nic.fixed_ips[0]
    outdated = {subnet.reservations.get(address), subnet.leases.get(address)} - {None, nic.mac}
    if subnet.address_of(nic.mac) not in (None, address):
        outdated.add(nic.mac)
    for mac in outdated:
        host.connection.dhcp.release(nic.network, str(mac))
    if subnet.reservations.get(address) != nic.mac:
        host.connection.dhcp.reserve(nic.network, nic.mac, address)


def require_fixed_ip(host: AgentHost, nic: NetworkRequest) -> None:
    """Raise ``PortBindingFailed`` if the NIC has a fixed IP that it could not get on this host now."""
    if _is_managed(host, nic) and nic.requested_ips and nic.network_id != NETWORK_ID:
        _requested_address(host, nic, host.connection.dhcp.subnet(nic.network))


def release(host: AgentHost, nic: NetworkRequest, *, forget: bool) -> None:
    """End the reservation. Without ``forget``, the NIC gets the same address on its next host if it is free there."""
    if _is_managed(host, nic):
        host.connection.dhcp.release(nic.network, nic.mac)
        if forget and nic.automatic_ips:
            _record_addresses(host, nic, ())


def refresh(host: AgentHost) -> None:
    """Record addresses that guests obtained without a reservation, and restore reservations that were lost."""
    with host.database.read() as conn:
        bound = interfaces.of_host(conn, host.name)
    managed = [(uuid, nic) for uuid, nics in bound.items() for nic in nics if _is_managed(host, nic) and nic.port_id]
    subnets = {name: host.connection.dhcp.subnet(name) for name in {nic.network for _, nic in managed}}
    failed: dict[str, list[GuestWarning]] = {}
    for uuid, nic in managed:
        subnet = subnets[nic.network]
        if subnet is not None and nic.mac in subnet.reservations.values():
            continue
        with host.locks.try_hold(uuid) as free:
            try:
                if free and _is_unchanged(host, uuid, nic):
                    _adopt_current_address(host, uuid, nic, subnet)
            except (PortBindingFailed, HypervisorError) as error:
                text = worded(
                    "Could not reserve the server's address: {error} The host keeps trying.",
                    error=closed(error.message),
                )
                failed.setdefault(uuid, []).append(GuestWarning("address-not-reserved", text))
    guest_warnings.record_for_host(host, "address", failed)


def _is_unchanged(host: AgentHost, server_uuid: str, nic: NetworkRequest) -> bool:
    with host.database.read() as conn:
        return nic in interfaces.of_server(conn, server_uuid)


def _adopt_current_address(host: AgentHost, server_uuid: str, nic: NetworkRequest, subnet: Subnet | None) -> None:
    if nic.network_id == NETWORK_ID:
        assign(host, replace(nic, fixed_ips=host.ports.port(str(nic.port_id)).fixed_ips))
    elif subnet is None:
        if server := store.server(host, server_uuid):
            find_bridge_address(host, server.domain_name, nic)
    else:
        # A running guest keeps the address that it has leased.
        assign(host, replace(nic, automatic_ips=True) if subnet.address_of(nic.mac) else nic)
        port = host.ports.port(str(nic.port_id))
        if port.port_security and host.settings.anti_spoofing and port.fixed_ips != nic.fixed_ips:
            # The filter in its definition names the old address.
            host.database.write(lambda conn: servers.update(conn, server_uuid, stale_definition=True))
            text = own(
                f"The server has the new address {port.fixed_ips[0]}."
                " If it is running, run `openstack server reboot` to update its anti-spoofing filter."
            )
            guest_warnings.add_until_redefined(host, server_uuid, GuestWarning("address-changed", text))


def find_bridge_address(host: AgentHost, domain: str, nic: NetworkRequest) -> str | None:
    """Find and record the address of a NIC on a network without libvirt's DHCP server."""
    address = host.connection.tunnels.find_address(domain, nic.mac, next(iter(nic.fixed_ips), None))
    if address is None:
        table = neighbours(host.files.read_text("/proc/net/arp") or "", nic.network)
        address = {mac: each for each, mac in table.items()}.get(nic.mac)
    if address and not _is_ip_address(address):  # a joined host can report any text
        return None
    if address and not nic.requested_ips:
        _record_addresses(host, nic, (address,))
    return address


def only_address(host: AgentHost, nic: NetworkRequest, port: Port) -> str | None:
    """Return the only source address that the anti-spoofing filter allows, or None if the NIC gets no filter."""
    if not (port.port_security and host.settings.anti_spoofing):
        return None
    subnet = host.connection.dhcp.subnet(nic.network)
    return None if subnet is None else subnet.address_of(nic.mac) or next(iter(nic.fixed_ips), None)


def require_own_mac(host: AgentHost, server_uuid: str, nic: NetworkRequest) -> None:
    """Refuse a MAC that a user copied from another system's guest. DHCP would give the NIC that guest's address."""
    if nic.made or not _is_managed(host, nic):  # ``made``: Jetbridge created the port and chose its MAC
        return
    domains = host.connection.domains()
    known_uuids = known_guests(host, (info.uuid for info in domains))
    for info in (info for info in domains if info.uuid != server_uuid and info.uuid not in known_uuids):
        with suppress(DomainNotFound):
            if nic.mac in macs_of(host.connection.domain_xml(info.name), nic.network):
                raise _failure(
                    host, nic, f"another guest on network {nic.network} has the MAC address {nic.mac}. Choose another"
                )


def _requested_address(host: AgentHost, nic: NetworkRequest, subnet: Subnet | None) -> str:
    if subnet is None:
        raise _failure(host, nic, f"network {nic.network} has no libvirt DHCP server. Omit the fixed IP")
    address, *others = nic.requested_ips
    if others:
        raise _failure(host, nic, "DHCP gives a NIC one address. Request only one fixed IP")
    if obstacle := subnet.obstacle(address, nic.mac):
        raise _failure(host, nic, f"fixed IP {address} {obstacle} on network {nic.network}. Choose another")
    return address


def _automatic_address(host: AgentHost, nic: NetworkRequest, subnet: Subnet) -> str:
    for address in (subnet.address_of(nic.mac), *nic.fixed_ips):
        if address and _is_ip_address(address) and subnet.obstacle(address, nic.mac) is None:
            return address
    with host.database.read() as conn:
        assigned_addresses = ports.addresses(conn, nic.network_id)
    # Prefer an address that no other host uses. Each host has its own subnet, so a duplicate is acceptable when none is
    # left.
    address = subnet.free_address(nic.mac, assigned_addresses) or subnet.free_address(nic.mac, ())
    if address is None:
        raise _failure(host, nic, f"network {nic.network} has no free address. Enlarge its range with `virsh net-edit`")
    return address


def _record_addresses(host: AgentHost, nic: NetworkRequest, addresses: tuple[str, ...]) -> None:
    def write(conn: Connection) -> None:
        interfaces.set_automatic_ips(conn, nic.id, addresses)
        if nic.port_id is not None:
            ports.set_addresses(conn, nic.port_id, addresses)

    if addresses != nic.fixed_ips:
        host.database.write(write)


def _is_ip_address(text: str) -> bool:
    with suppress(ValueError):
        return "%" not in text and ip_address(text) is not None
    return False


def _is_managed(host: AgentHost, nic: NetworkRequest) -> bool:
    return host.neutron is None and nic.vnic_type is VnicType.NORMAL


def _failure(host: AgentHost, nic: NetworkRequest, reason: str) -> PortBindingFailed:
    return PortBindingFailed(f"No IP address on host {host.name}: {reason}", port=nic.port_id)
