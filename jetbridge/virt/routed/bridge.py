"""Keeps libvirt's bridge working, and makes the host answer for every neighbour of a guest and for its floating IP.

A floating IP is a proxy ARP entry and never an address of the host. So no service of the host can answer on it, even
without the firewall.
"""

from __future__ import annotations

import socket
import struct
from collections.abc import Iterable, Mapping
from ipaddress import IPv4Address, IPv4Network
from pathlib import Path

from jetbridge.model.networks.host_network import BRIDGE, LocalNetwork, tap_name
from jetbridge.model.networks.routed import HOST_NETWORK
from jetbridge.virt.routed.commands import ip_json, run
from jetbridge.virt.routed.lan import ROUTE_PROTOCOL, Device, Lan

LIBVIRT_STATUS = Path("/run/libvirt/network", f"{HOST_NETWORK}.xml")
"""libvirt writes this file after it has set up the bridge, and deletes it before it removes the bridge."""
_SYSCTL_FOLDER = Path("/proc/sys/net/ipv4")
_SYSCTLS = {
    "ip_forward": "1",
    f"conf/{BRIDGE}/forwarding": "1",
    f"conf/{BRIDGE}/proxy_arp": "1",
    f"conf/{BRIDGE}/proxy_arp_pvlan": "1",  # also for neighbours on the same bridge
    f"neigh/{BRIDGE}/proxy_delay": "0",
}
_ARP_REQUEST = struct.pack("!HHHBBH", 0x0806, 1, 0x0800, 6, 4, 1)


def is_started() -> bool:
    return LIBVIRT_STATUS.exists()


def mend(local: LocalNetwork, lan: Lan) -> bool:
    """Make the bridge of a running network as libvirt left it. Return whether that changed it.

    Only libvirt can replace a deleted bridge, because its dnsmasq is bound to the device.
    """
    lines = []
    if not lan.has_address(BRIDGE, local.gateway):
        lines.append(f"address replace {local.gateway}/{IPv4Network(local.cidr).prefixlen} broadcast + dev {BRIDGE}")
    if not lan.is_up(BRIDGE):
        lines.append(f"link set {BRIDGE} up")
    if not (lines and lan.has(BRIDGE) and is_started()):
        return False
    run("ip", "-batch", "-", stdin="\n".join(lines) + "\n")
    return True


def loose_taps(local: LocalNetwork, lan: Lan) -> dict[str, int]:
    """Return the index of each guest's tap device that is down or off the bridge. So is one that libvirt is setting up."""
    wanted = {tap_name(port.mac) for port in local.ports}
    taps = (each for each in lan.interfaces if each.get("ifname") in wanted)
    return {tap["ifname"]: tap["ifindex"] for tap in taps if tap.get("master") != BRIDGE or "UP" not in tap["flags"]}


def plug(taps: Iterable[str], mtu: int) -> None:
    for tap in taps:
        isolated = f"link set {tap} type bridge_slave isolated on"
        run("ip", "-batch", "-", stdin=f"link set {tap} mtu {mtu} master {BRIDGE}\n{isolated}\nlink set {tap} up\n")


def forwards(device: str) -> bool:
    """Return False if the machine forwards nothing that arrives on the device."""
    try:
        return (_SYSCTL_FOLDER / "conf" / device / "forwarding").read_text().strip() != "0"
    except FileNotFoundError:
        return True


def set_sysctl(name: str, value: str) -> None:
    if (path := _SYSCTL_FOLDER / name).read_text().strip() != value:
        path.write_text(value)


def configure(local: LocalNetwork, floating: Mapping[str, Device], lan: Lan) -> None:
    """``floating`` has the LAN of each floating IP. Raises ``HypervisorError`` or ``OSError``."""
    if not lan.is_up(BRIDGE):
        return
    for name, value in _SYSCTLS.items():
        set_sysctl(name, value)
    present = {str(each.network_address) for each in lan.destinations(BRIDGE)}
    wanted = {port.address for port in local.ports} | floating.keys()
    # The route is the record that a proxy entry is ours, so it is added first and deleted last.
    subnet = IPv4Network(local.cidr)
    proxied = _proxied({each for each in present | wanted if IPv4Address(each) not in subnet})
    proxies = {(address, device.name) for address, device in floating.items()}
    lines = [
        *(f"neighbour delete proxy {address} dev {device}" for address, device in proxied - proxies),
        *(f"route delete {address}/32 dev {BRIDGE} proto {ROUTE_PROTOCOL}" for address in present - wanted),
        *(f"route replace {address}/32 dev {BRIDGE} proto {ROUTE_PROTOCOL}" for address in wanted - present),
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
