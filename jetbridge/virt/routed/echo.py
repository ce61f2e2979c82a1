"""Sends ICMP echo requests that may not be fragmented, to learn which packet sizes reach an address."""

from __future__ import annotations

import os
import select
import socket
import struct
import time
from collections.abc import Collection
from contextlib import ExitStack, suppress
from ipaddress import ip_address

SMALL = 84
"""The size of ping's packets."""
ATTEMPTS, WAIT_SECONDS = 3, 0.5

Echo = tuple[str, int]
"""An address, and the size of an IP packet."""

_MTU_DISCOVER = {4: (socket.IPPROTO_IP, 10), 6: (socket.IPPROTO_IPV6, 23)}
_ALWAYS_DONT_FRAGMENT = 2
_ROUTE_MTU = {4: (socket.IPPROTO_IP, 14), 6: (socket.IPPROTO_IPV6, 24)}
_FAMILY = {4: socket.AF_INET, 6: socket.AF_INET6}
_PROTOCOL = {4: socket.IPPROTO_ICMP, 6: socket.IPPROTO_ICMPV6}
_HEADER_BYTES = {4: 20, 6: 40}
_REQUEST, _REPLY = {4: 8, 6: 128}, {4: 0, 6: 129}
_ICMP = struct.Struct("!BBHHH")  # type, code, checksum, identifier, sequence number


def route_mtu(address: str) -> int | None:
    """Return the MTU of this machine's route to the address, or None without a route. Sends nothing."""
    version = ip_address(address).version
    with suppress(OSError), socket.socket(_FAMILY[version], socket.SOCK_DGRAM) as unused:
        unused.connect((address, 9))
        return unused.getsockopt(*_ROUTE_MTU[version])
    return None


def answered(echoes: Collection[Echo]) -> set[Echo]:
    """Needs CAP_NET_RAW. Raises ``OSError``."""
    identifier, numbered = int.from_bytes(os.urandom(2)), list(echoes)
    versions: list[int] = [ip_address(address).version for address, _ in numbered]
    pending = set(range(len(numbered)))
    with ExitStack() as stack:
        channels: dict[int, socket.socket] = {version: stack.enter_context(_open(version)) for version in set(versions)}
        for _ in range(ATTEMPTS):
            deadline = time.monotonic() + WAIT_SECONDS
            for number in sorted(pending):
                (address, size), version = numbered[number], versions[number]
                with suppress(OSError):  # no route, or too large for it
                    channels[version].sendto(_request(version, identifier, number, size), (address, 0))
                pending -= _replies(channels, identifier, 0)  # many large replies would overflow the buffer
            while pending and (seconds := deadline - time.monotonic()) > 0:
                pending -= _replies(channels, identifier, seconds)
    return {echo for number, echo in enumerate(numbered) if number not in pending}


def _open(version: int) -> socket.socket:
    channel = socket.socket(_FAMILY[version], socket.SOCK_RAW | socket.SOCK_NONBLOCK, _PROTOCOL[version])
    channel.setsockopt(*_MTU_DISCOVER[version], _ALWAYS_DONT_FRAGMENT)
    return channel


def _request(version: int, identifier: int, number: int, size: int) -> bytes:
    """The data is zeros, so the checksum covers only the header. For IPv6 the kernel replaces it."""
    checksum = -((_REQUEST[version] << 8) + identifier + number) % 0xFFFF
    return _ICMP.pack(_REQUEST[version], 0, checksum, identifier, number).ljust(size - _HEADER_BYTES[version], b"\0")


def _replies(channels: dict[int, socket.socket], identifier: int, seconds: float) -> set[int]:
    waiting, numbers = select.poll(), set()
    for channel in channels.values():
        waiting.register(channel, select.POLLIN)
    waiting.poll(1000 * seconds)
    for version, channel in channels.items():
        with suppress(OSError, struct.error):
            while packet := channel.recv(128):
                start = 4 * (packet[0] & 0xF) if version == 4 else 0  # only IPv4 delivers its header
                kind, _, _, found, number = _ICMP.unpack_from(packet, start)
                if kind == _REPLY[version] and found == identifier:
                    numbers.add(number)
    return numbers
