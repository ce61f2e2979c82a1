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
    """Try ``last``, then each address of the bridge's subnets. Raises ``OSError``, and ``Forbidden`` for no tap."""
    if not re.fullmatch(r"[\w-][\w.-]{0,14}", link.tap) or not (NET / link.tap / "tun_flags").exists():
        raise Forbidden(f"{link.tap!r} is not a tap device")
    if (NET / link.tap / "brport/bridge").resolve().name != link.bridge:
        raise Forbidden(f"{link.tap} is not a port of {link.bridge!r}")
    for subnet in subnets(Path("/proc/net/route").read_text(), link.bridge):
        if subnet.is_link_local or not 2 < subnet.num_addresses <= MAX_ADDRESSES:
            continue
        with on_bridge(link.bridge, socket.SOCK_DGRAM) as unused:
            unused.connect((str(subnet[1]), 1))  # sends nothing, and selects the host's own address
            own = IPv4Address(unused.getsockname()[0])
        known = last and IPv4Address(last) in subnet and _probe(link, own, [IPv4Address(last)])
        found = known or _probe(link, own, (each for each in subnet.hosts() if each != own))
        if found and found in subnet and found != own:
            return str(found)
    return None


def _probe(link: GuestLink, own: IPv4Address, candidates: Iterable[IPv4Address]) -> IPv4Address | None:
    host_mac = bytes.fromhex((NET / link.bridge / "address").read_text().replace(":", ""))
    start = link.mac_bytes + host_mac + _REQUEST + host_mac + own.packed + bytes(6)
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
                    tap.send(start + candidate.packed, socket.MSG_DONTWAIT)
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
