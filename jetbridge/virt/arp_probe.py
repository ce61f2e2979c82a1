"""Asks a bridged guest for its address, which another machine's DHCP server assigned. Needs root.

The ARP requests are written to the guest's tap device, so no other machine on the LAN sees them.
"""

from __future__ import annotations

import re
import socket
import struct
import time
from collections.abc import Iterable
from contextlib import suppress
from ipaddress import IPv4Address
from itertools import islice
from pathlib import Path

from jetbridge.errors import Forbidden
from jetbridge.virt.guest_link import NET, GuestLink, on_bridge
from jetbridge.virt.neighbours import subnets

MAX_ADDRESSES = 65536
REPLY_SECONDS = 0.3
_BATCH, _BATCH_SECONDS = 256, 0.005  # a tap device queues 1,000 frames
_ETH_P_ARP = 0x0806
_REQUEST = struct.pack("!HHHBBH", _ETH_P_ARP, 1, 0x0800, 6, 4, 1)


def find_address(link: GuestLink, last: str) -> str | None:
    """Probe the ``last`` known address, then each address of the bridge's subnets.

    Raises ``OSError``, and ``Forbidden`` if the link is not a tap device on that bridge.
    """
    if not re.fullmatch(r"[\w-][\w.-]{0,14}", link.tap) or not (NET / link.tap / "tun_flags").exists():
        raise Forbidden(f"{link.tap!r} is not a tap device")
    if (NET / link.tap / "brport/bridge").resolve().name != link.bridge:
        raise Forbidden(f"{link.tap} is not a port of {link.bridge!r}")
    for subnet in subnets(Path("/proc/net/route").read_text(), link.bridge):
        if subnet.is_link_local or not 2 < subnet.num_addresses <= MAX_ADDRESSES:
            continue
        with on_bridge(link.bridge, socket.SOCK_DGRAM) as route_socket:
            route_socket.connect((str(subnet[1]), 1))  # sends nothing, and selects the host's own address
            host_address = IPv4Address(route_socket.getsockname()[0])
        confirmed = last and IPv4Address(last) in subnet and _probe(link, host_address, [IPv4Address(last)])
        found = confirmed or _probe(link, host_address, (each for each in subnet.hosts() if each != host_address))
        if found and found in subnet and found != host_address:
            return str(found)
    return None


def _probe(link: GuestLink, host_address: IPv4Address, candidates: Iterable[IPv4Address]) -> IPv4Address | None:
    host_mac = bytes.fromhex((NET / link.bridge / "address").read_text().replace(":", ""))
    frame_prefix = link.mac_bytes + host_mac + _REQUEST + host_mac + host_address.packed + bytes(6)
    with (
        socket.socket(socket.AF_PACKET, socket.SOCK_RAW) as tap,
        socket.socket(socket.AF_PACKET, socket.SOCK_RAW) as bridge,
    ):
        tap.bind((link.tap, 0))
        bridge.bind((link.bridge, _ETH_P_ARP))
        remaining = iter(candidates)
        while batch := list(islice(remaining, _BATCH)):
            for candidate in batch:
                with suppress(OSError):  # the queue of a guest that does not read is full
                    tap.send(frame_prefix + candidate.packed, socket.MSG_DONTWAIT)
            if found := _await_reply(link, bridge, _BATCH_SECONDS):
                return found
        return _await_reply(link, bridge, REPLY_SECONDS)


def _await_reply(link: GuestLink, bridge: socket.socket, seconds: float) -> IPv4Address | None:
    deadline = time.monotonic() + seconds
    with suppress(TimeoutError):
        while (remaining := deadline - time.monotonic()) > 0:
            bridge.settimeout(remaining)
            frame = bridge.recv(64)
            if frame[6:12] == frame[22:28] == link.mac_bytes and len(frame) >= 42 and any(frame[28:32]):
                return IPv4Address(frame[28:32])
    return None
