"""Reads leases and edits DHCP reservations of libvirt networks."""

from __future__ import annotations

import logging
import socket
import struct
from collections.abc import Callable
from ipaddress import IPv4Address, IPv4Interface
from typing import Any, TypeVar
from xml.sax.saxutils import quoteattr

from jetbridge.virt.dhcp import Subnet
from jetbridge.virt.libvirt.session import Session
from jetbridge.virt.xml import parse_xml

logger = logging.getLogger(__name__)
T = TypeVar("T")

_SERVER_PORT = 67
_MAGIC_COOKIE = bytes((99, 130, 83, 99))
_TYPE_RELEASE, _SERVER_ID, _END = bytes((53, 1, 7)), bytes((54, 4)), bytes((255,))


class LibvirtDhcp:
    def __init__(self, session: Session) -> None:
        self._session = session
        self._libvirt = session.libvirt

    def subnet(self, network: str) -> Subnet | None:
        return self._with_network("reading network", network, _subnet)

    def reserve(self, network: str, mac: str, address: str) -> None:
        add = self._libvirt.VIR_NETWORK_UPDATE_COMMAND_ADD_LAST
        self._with_network(f"reserving {address} on", network, lambda found: self._update(found, add, mac, address))

    def release(self, network: str, mac: str) -> None:
        def release(found: Any) -> None:
            subnet = _subnet(found)
            if subnet is None:
                return
            for address, holder in subnet.leases.items():
                if holder == mac:
                    _end_lease(found.bridgeName(), subnet.gateway.ip, mac, IPv4Address(address))
            for address, holder in subnet.reservations.items():
                if holder == mac:
                    self._update(found, self._libvirt.VIR_NETWORK_UPDATE_COMMAND_DELETE, mac, address)

        self._with_network(f"releasing the address of {mac} on", network, release)

    def _with_network(self, operation: str, name: str, work: Callable[[Any], T]) -> T | None:
        def call(virt: Any) -> T | None:
            found = next((each for each in self._session.networks(virt) if each.name() == name), None)
            return None if found is None else work(found)

        return self._session.call(operation, call, subject=name)

    def _update(self, network: Any, command: int, mac: str, address: str) -> None:
        live = self._libvirt.VIR_NETWORK_UPDATE_AFFECT_LIVE if network.isActive() else 0
        stored = self._libvirt.VIR_NETWORK_UPDATE_AFFECT_CONFIG if network.isPersistent() else 0
        entry = f"<host mac={quoteattr(mac)} ip={quoteattr(address)}/>"
        network.update(command, self._libvirt.VIR_NETWORK_SECTION_IP_DHCP_HOST, -1, entry, live | stored)


def _subnet(network: Any) -> Subnet | None:
    served = parse_xml(network.XMLDesc(0)).findall("ip[dhcp]")
    ip = next((each for each in served if each.get("family", "ipv4") == "ipv4"), None)
    if ip is None:
        return None
    gateway = IPv4Interface(f"{ip.get('address')}/{ip.get('netmask') or ip.get('prefix') or 24}")
    ranges = tuple((IPv4Address(each.get("start")), IPv4Address(each.get("end"))) for each in ip.findall("dhcp/range"))
    leases = network.DHCPLeases() if network.isActive() else ()
    return Subnet(
        gateway,
        ranges or ((gateway.network[0], gateway.network[-1]),),
        {host.get("ip", ""): host.get("mac", "").lower() for host in ip.findall("dhcp/host")},
        {lease["ipaddr"]: lease["mac"] for lease in leases if "." in lease["ipaddr"]},
    )


def _end_lease(bridge: str, server: IPv4Address, mac: str, address: IPv4Address) -> None:
    """Send the host's own dnsmasq a DHCPRELEASE (RFC 2131). libvirt has no call for it, and a lease lasts an hour."""
    header = struct.pack("!3B9x4s12x16s192x", 1, 1, 6, address.packed, bytes.fromhex(mac.replace(":", "")))
    packet = header + _MAGIC_COOKIE + _TYPE_RELEASE + _SERVER_ID + server.packed + _END
    try:
        with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as sender:
            sender.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, bridge.encode())
            sender.bind((str(server), 0))  # fails unless the server is this machine
            sender.sendto(packet, (str(server), _SERVER_PORT))
    except OSError as error:
        logger.warning(
            "Could not end the DHCP lease of %s on %s; it stays in use until it expires: %s", address, bridge, error
        )
