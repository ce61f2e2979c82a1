"""Makes the host answer for every neighbour of a guest, and for its guests' floating IPs on the LAN.

A floating IP is a proxy ARP entry and never an address of the host. So no service of the host can answer on it, even
without the firewall.
"""

from __future__ import annotations

import socket
import struct
from collections.abc import Mapping
from ipaddress import IPv4Address, IPv4Network
from pathlib import Path

from jetbridge.model.host_network import BRIDGE, LocalNetwork
from jetbridge.virt.routed.commands import ip_json, run
from jetbridge.virt.routed.lan import Device, Lan

_SYSCTLS = {
    f"conf/{BRIDGE}/proxy_arp": "1",
    f"conf/{BRIDGE}/proxy_arp_pvlan": "1",  # also for neighbours on the same bridge
    f"neigh/{BRIDGE}/proxy_delay": "0",
}
_ARP_REQUEST = struct.pack("!HHHBBH", 0x0806, 1, 0x0800, 6, 4, 1)


def configure(local: LocalNetwork, floating: Mapping[str, Device], lan: Lan) -> None:
    """``floating`` has the LAN of each floating IP. Raises ``HypervisorError`` or ``OSError``."""
    if not lan.is_up(BRIDGE):
        return
    for name, value in _SYSCTLS.items():
        if (path := Path("/proc/sys/net/ipv4", name)).read_text().strip() != value:
            path.write_text(value)
    present = {str(each.network_address) for each in lan.destinations(BRIDGE)}
    wanted = {port.address for port in local.ports} | floating.keys()
    # The route is the record that a proxy entry is ours, so it is added first and deleted last.
    subnet = IPv4Network(local.cidr)
    proxied = _proxied({each for each in present | wanted if IPv4Address(each) not in subnet})
    proxies = {(address, device.name) for address, device in floating.items()}
    lines = [
        *(f"neighbour delete proxy {address} dev {device}" for address, device in proxied - proxies),
        *(f"route delete {address}/32 dev {BRIDGE}" for address in present - wanted),
        *(f"route replace {address}/32 dev {BRIDGE} proto static" for address in wanted - present),
        *(f"neighbour replace proxy {address} dev {device}" for address, device in proxies - proxied),
    ]
    if lines:
        run("ip", "-force", "-batch", "-", stdin="\n".join(lines) + "\n")
    for address, _ in proxies - proxied:
        _announce(address, floating[address])


def _proxied(addresses: set[str]) -> set[tuple[str, str]]:
    entries = ip_json("-4", "neighbour", "show", "proxy") if addresses else ()
    return {(each["dst"], each["dev"]) for each in entries if each.get("dst") in addresses and "dev" in each}


def _announce(address: str, device: Device) -> None:
    """Update the ARP caches of the LAN, which may have the guest's previous host (RFC 5227)."""
    mac, packed = bytes.fromhex(device.mac.replace(":", "")), IPv4Address(address).packed
    with socket.socket(socket.AF_PACKET, socket.SOCK_RAW) as sender:
        sender.bind((device.name, 0))
        for _ in range(2):
            sender.send(b"\xff" * 6 + mac + _ARP_REQUEST + mac + packed + bytes(6) + packed)
