"""Connects to a guest's TCP port through its own bridge, and to nothing else.

A guest can spoof any IP address, and a user can choose a port's MAC. So the address must resolve to the
port's MAC, and the bridge must have learned that MAC on the guest's tap device.
"""

from __future__ import annotations

import ctypes
import socket
import struct
import time
from contextlib import ExitStack, suppress
from dataclasses import dataclass
from ipaddress import IPv4Address
from pathlib import Path

from jetbridge.errors import Conflict
from jetbridge.virt.neighbours import neighbours

RESOLVE_SECONDS = 5.0
CONNECT_SECONDS = 10.0
NET = Path("/sys/class/net")

_DISCARD_PORT = 9
_FDB_ENTRY = struct.Struct("6sB5xB3x")  # struct __fdb_entry: the MAC, and the low and high byte of the bridge port
_SO_ATTACH_FILTER, _SKF_LL_OFF = 26, -0x200000
_LOAD_WORD, _LOAD_HALF, _JUMP_IF_EQUAL, _RETURN = 0x20, 0x28, 0x15, 0x06


@dataclass(frozen=True)
class GuestLink:
    """A running guest's NIC: its tap device is a port of the bridge."""

    bridge: str
    tap: str
    mac: str

    @property
    def mac_bytes(self) -> bytes:
        return bytes.fromhex(self.mac.replace(":", ""))


def connect(link: GuestLink, address: str, port: int) -> socket.socket:
    """Raises ``Conflict`` with a message for the server's owner."""
    parsed = IPv4Address(address)
    if parsed.is_loopback or parsed.is_link_local or parsed.is_multicast or parsed.is_unspecified:
        raise Conflict(f"{address} cannot be the address of a guest.")
    try:
        with ExitStack() as close_on_error:
            _resolve(link, address)
            _verify(link, address, has_answered=False)
            guest = close_on_error.enter_context(on_bridge(link.bridge, socket.SOCK_STREAM))
            _accept_only(guest, link.mac_bytes)
            guest.settimeout(CONNECT_SECONDS)
            try:
                guest.connect((address, port))
            finally:  # even a refusal is reported only if it came from the guest
                _verify(link, address, has_answered=True)
            guest.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            close_on_error.pop_all()
            return guest
    except ConnectionRefusedError:
        raise Conflict(
            f"Nothing listens on port {port} at {address}. The guest may still be booting. Its program must listen on"
            " that address, not only on localhost."
        ) from None
    except OSError as error:
        raise Conflict(f"Cannot connect to port {port} at {address}: {error}. Check the guest's firewall.") from None


def on_bridge(bridge: str, kind: socket.SocketKind) -> socket.socket:
    """Return a socket whose packets leave only through the bridge, and through no router."""
    with ExitStack() as on_error:
        bound = on_error.enter_context(socket.socket(socket.AF_INET, kind))
        bound.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, bridge.encode())
        bound.setsockopt(socket.SOL_SOCKET, socket.SO_DONTROUTE, 1)
        on_error.pop_all()
        return bound


def _mac_at(link: GuestLink, address: str) -> str | None:
    return neighbours(Path("/proc/net/arp").read_text(), link.bridge).get(address)


def _resolve(link: GuestLink, address: str) -> None:
    """Wait until the ARP table has the address. An empty datagram makes the kernel ask for it."""
    deadline = time.monotonic() + RESOLVE_SECONDS
    while _mac_at(link, address) is None and time.monotonic() < deadline:
        with on_bridge(link.bridge, socket.SOCK_DGRAM) as sender:
            sender.sendto(b"", (address, _DISCARD_PORT))
        time.sleep(0.05)


def _verify(link: GuestLink, address: str, *, has_answered: bool) -> None:
    """Check that the address and the MAC lead to the guest's tap device.

    The bridge forgets a quiet guest after five minutes, so it must know the MAC only once the guest has responded.
    """
    holder = _mac_at(link, address)
    if holder is not None and holder != link.mac:
        raise Conflict(f"Another machine than the server's port {link.mac} answers at {address}. Ask an admin.")
    ports = _ports_of_mac(link)
    if ports - {int((NET / link.tap / "brport/port_no").read_text(), 16)}:
        raise Conflict(f"Another machine uses the MAC address {link.mac} of the server's port. Use another port.")
    if holder is None or (has_answered and not ports):
        raise Conflict(f"The guest does not answer at {address}. Wait until it has booted, or read its console log.")


def _ports_of_mac(link: GuestLink) -> set[int]:
    entries = _FDB_ENTRY.iter_unpack((NET / link.bridge / "brforward").read_bytes())
    return {high << 8 | low for mac, low, high in entries if mac == link.mac_bytes}


def _accept_only(connection: socket.socket, mac: bytes) -> None:
    """Drop every packet from another MAC, so that a change of the ARP table between the checks has no effect."""
    first, last = struct.unpack("!IH", mac)
    instructions = (
        (_LOAD_WORD, 0, 0, _SKF_LL_OFF + 6),
        (_JUMP_IF_EQUAL, 0, 3, first),
        (_LOAD_HALF, 0, 0, _SKF_LL_OFF + 10),
        (_JUMP_IF_EQUAL, 0, 1, last),
        (_RETURN, 0, 0, -1),
        (_RETURN, 0, 0, 0),
    )
    code = b"".join(struct.pack("HBBI", *head, value & 0xFFFFFFFF) for *head, value in instructions)
    program = ctypes.create_string_buffer(code)
    with suppress(PermissionError):  # a kernel may reserve filters on TCP sockets for root; the checks remain
        connection.setsockopt(
            socket.SOL_SOCKET, _SO_ATTACH_FILTER, struct.pack("HP", len(instructions), ctypes.addressof(program))
        )
