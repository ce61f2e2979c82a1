"""Tries the routed network with packets, from two namespaces that stand in for guests.

The packets go only to the gateway, to the other namespace and to the other hosts.
"""

from __future__ import annotations

import ctypes
import os
import socket
import struct
import threading
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import replace
from ipaddress import IPv4Address, IPv4Network
from itertools import islice

from jetbridge.errors import HypervisorError
from jetbridge.model.networks.host_network import BRIDGE, WIREGUARD, FilterRule, LocalPort, NetworkState, tap_name
from jetbridge.model.networks.network_problems import ProbeStep
from jetbridge.reasons import some
from jetbridge.virt.routed import echo, path_mtu, wireguard
from jetbridge.virt.routed.commands import run
from jetbridge.virt.routed.lan import Lan

_GROUP = "probe"
_MACS = ("02:4a:42:00:00:01", "02:4a:42:00:00:02")
_CLONE_NEWNET = 0x40000000
_DNS_QUERY = struct.pack("!6H", 1, 0, 1, 0, 0, 0) + b"\x07version\x04bind\x00" + struct.pack("!2H", 16, 3)
"""Asks for the server's version, without recursion, so no other server is involved."""
_DHCP_INFORM = bytes((99, 130, 83, 99, 53, 1, 8, 255))
"""The options of a request that needs no reservation, and makes no lease."""
_TUNNEL_SECONDS = wireguard.ACKNOWLEDGE_SECONDS + 5


def with_scratch_ports(state: NetworkState) -> tuple[NetworkState, Sequence[LocalPort]]:
    """Add two ports that may reach only each other. Other hosts never learn of them."""
    local = state.local
    subnet, used = IPv4Network(local.cidr), {*state.directory, *(port.address for port in local.ports)}
    addresses = (str(subnet[number]) for number in range(subnet.num_addresses - 2, 1, -1))
    free = list(islice((each for each in addresses if each not in used), len(_MACS)))
    if len(free) < len(_MACS):
        raise HypervisorError(f"The probe needs two free addresses in {local.cidr}")
    ports = [LocalPort(address, mac, (_GROUP,)) for address, mac in zip(free, _MACS, strict=True)]
    rules = tuple(FilterRule(egress, remote_prefix=f"{each}/32") for each in free for egress in (True, False))
    local = replace(local, ports=(*local.ports, *ports), rules={**local.rules, _GROUP: rules})
    return replace(state, local=local), ports


def guest_steps(state: NetworkState, ports: Sequence[LocalPort]) -> list[ProbeStep]:
    """The machine must enforce the state that has these ports. Raises ``HypervisorError`` or ``OSError``."""
    gateway, (first, second) = state.local.gateway, ports
    with _namespace(state, first) as client, _namespace(state, second) as server, ExitStack() as sockets:

        def udp(namespace: ThreadPoolExecutor, port: int) -> socket.socket:
            channel = sockets.enter_context(namespace.submit(socket.socket, socket.AF_INET, socket.SOCK_DGRAM).result())
            channel.settimeout(echo.WAIT_SECONDS)
            channel.bind(("", port))
            return channel

        if not client.submit(echo.answered, [(gateway, echo.SMALL)]).result():
            return [ProbeStep("gateway", False, f"a guest's ping to the gateway {gateway} gets no answer")]
        dhcp, dns, neighbour = udp(client, 68), udp(client, 0), udp(server, 7)
        checks: dict[str, tuple[str, Callable[[], bool]]] = {
            "DHCP": (f"request to {gateway}", lambda: _arrives(dhcp, _dhcp_inform(first), (gateway, 67), dhcp)),
            "DNS": (f"query to {gateway}", lambda: _arrives(dns, _DNS_QUERY, (gateway, 53), dns)),
            "forwarding": ("packet to another guest", lambda: _arrives(dns, b"?", (second.address, 7), neighbour)),
        }
        steps = [ProbeStep("gateway", True, f"a guest's ping to the gateway {gateway} is answered")]
        for name, (what, check) in checks.items():
            passed = check()
            steps.append(ProbeStep(name, passed, f"a guest's {what} {'gets through' if passed else 'is lost'}"))
        return steps


@contextmanager
def _namespace(state: NetworkState, port: LocalPort) -> Iterator[ThreadPoolExecutor]:
    """A thread with a network of its own. If this process dies, the kernel removes it with both devices."""

    def enter() -> int:
        if ctypes.CDLL(None, use_errno=True).unshare(_CLONE_NEWNET):
            raise HypervisorError(f"The probe cannot create a network namespace: {os.strerror(ctypes.get_errno())}")
        return threading.get_native_id()

    tap, prefix = tap_name(port.mac), IPv4Network(state.local.cidr).prefixlen
    with ThreadPoolExecutor(1, thread_name_prefix="probe") as thread:
        peer = ["peer", "eth0", "address", port.mac, "netns", str(thread.submit(enter).result())]
        run("ip", "link", "add", tap, "mtu", str(state.local.mtu), "master", BRIDGE, "up", "type", "veth", *peer)
        try:
            commands = f"address add {port.address}/{prefix} dev eth0\nlink set eth0 up\n"
            thread.submit(run, "ip", "-batch", "-", stdin=commands).result()
            yield thread
        finally:
            run("ip", "link", "delete", tap)


def _dhcp_inform(port: LocalPort) -> bytes:
    address, mac = IPv4Address(port.address).packed, bytes.fromhex(port.mac.replace(":", ""))
    return struct.pack("!3B9x4s12x16s192x", 1, 1, 6, address, mac) + _DHCP_INFORM


def _arrives(sender: socket.socket, data: bytes, target: tuple[str, int], receiver: socket.socket) -> bool:
    """Return whether the receiver gets a packet after the data is sent."""
    for _ in range(echo.ATTEMPTS):
        with suppress(OSError):
            sender.sendto(data, target)
            receiver.recv(1)
            return True
    return False


def host_steps(state: NetworkState) -> list[ProbeStep]:
    """A peer that has a session but answers no ping is no fault: its firewall may drop pings."""
    if not state.peers:
        return []
    if (mtu := Lan.read().mtu(WIREGUARD)) is None:
        return [ProbeStep("other hosts", False, f"the device {WIREGUARD} is missing")]
    sessions, limits = wireguard.read().peers, path_mtu.limits(state)
    needed = mtu + wireguard.OVERHEAD
    replies = echo.answered([(address, size) for address in limits for size in (echo.SMALL, needed)])
    faults, silent = [], _silent_peers(state, sessions)
    for host, peer in state.peers.items():
        session = sessions.get(peer.key)
        address = session.address if session and session.address in limits else peer.address
        answers_pings = (address, echo.SMALL) in replies
        if session is None or not session.is_connected or peer.key in silent:
            detail = f"answers pings, but not WireGuard on UDP port {peer.port}" if answers_pings else "does not answer"
            faults.append(f"{host} ({address or 'no address'}) {detail}")
        elif answers_pings and (address, needed) not in replies:
            faults.append(f"{host} ({address}) gets small packets, but not the tunnel's {needed} bytes")
    working = f"WireGuard has a session with each, and an MTU of {mtu}"
    return [ProbeStep("other hosts", not faults, some(faults) or working)]


def _silent_peers(state: NetworkState, sessions: Mapping[str, wireguard.LivePeer]) -> set[str]:
    """Return the keys of the peers that acknowledge no packet. Their sessions outlast a broken path by minutes.

    The tunnel takes only packets for a peer's guests. The peer discards these, because they come from no guest.
    """
    guests = {key: min(each.addresses) for key, each in sessions.items() if each.is_connected and each.addresses}
    deadline = time.monotonic() + _TUNNEL_SECONDS
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as channel:
        channel.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, WIREGUARD.encode())
        while guests and time.monotonic() < deadline:
            for prefix in guests.values():
                with suppress(OSError):
                    channel.sendto(b"", (prefix.removesuffix("/32"), 9))
            time.sleep(0.5)
            for key, now in wireguard.read().peers.items():
                if key in guests and now.received_bytes != sessions[key].received_bytes:
                    del guests[key]
    return set(guests)
