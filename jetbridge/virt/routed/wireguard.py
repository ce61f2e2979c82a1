"""Configures the WireGuard device. Each peer may send only from the addresses of its own guests."""

from __future__ import annotations

import subprocess
import time
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from ipaddress import IPv4Network, ip_address
from itertools import chain

from jetbridge.errors import HypervisorError
from jetbridge.model.networks.host_network import WIREGUARD, NetworkState, Peer
from jetbridge.virt.routed.bridge import set_sysctl
from jetbridge.virt.routed.commands import TIMEOUT_SECONDS, find, run
from jetbridge.virt.routed.lan import ROUTE_PROTOCOL, Lan

OVERHEAD = 80
"""The bytes that WireGuard adds to a packet, over IPv6. A new device has room for them on Ethernet."""
KEEPALIVE_SECONDS = 25
"""Both ends keep sending, which opens stateful firewalls and NAT, and shows whether the other end answers."""
SESSION_SECONDS = 180
"""A working session has a new handshake within this time."""
ACKNOWLEDGE_SECONDS = 10
"""A peer that has received data, and has none to send, sends a keepalive after this time."""
_PEERS_PER_COMMAND = 50
_KEY_CHARACTERS = 44


@dataclass(frozen=True)
class LivePeer:
    endpoint: str
    addresses: frozenset[str]
    is_connected: bool
    received_bytes: int

    @property
    def address(self) -> str:
        return self.endpoint.rpartition(":")[0].strip("[]")


@dataclass(frozen=True)
class LiveDevice:
    private_key: str
    port: int
    peers: Mapping[str, LivePeer]
    unreadable: tuple[str, ...] = ()  # the public keys of the peers that ``peers`` lacks


def read() -> LiveDevice:
    """Raises ``HypervisorError``."""
    return parse_dump(run("wg", "show", WIREGUARD, "dump"))


def parse_dump(dump: str) -> LiveDevice:
    """Raises ``HypervisorError``. No error quotes a line, because lines have secret keys."""
    first, *rows = (line.split("\t") for line in dump.split("\n"))
    if len(first) < 3 or not first[2].isdecimal():
        raise HypervisorError(f"`wg show {WIREGUARD} dump` does not start with the device's keys and port")
    peers, unreadable = {}, []
    for key, *fields in filter(any, rows):
        try:
            _, endpoint, allowed, handshake, received, *_ = fields
            is_connected = time.time() - int(handshake) < SESSION_SECONDS
            peers[key] = LivePeer(endpoint, frozenset(allowed.split(",")) - {"(none)"}, is_connected, int(received))
        except ValueError:
            unreadable.append(key[:_KEY_CHARACTERS])
    return LiveDevice(first[0], int(first[2]), peers, tuple(unreadable))


def moved_peers(before: NetworkState | None, state: NetworkState) -> set[str]:
    """Return the keys of the peers that have a new address."""
    if before is None or before.machines is state.machines:
        return set()
    earlier = {peer.key: peer.address for peer in before.peers.values()}
    return {peer.key for peer in state.peers.values() if earlier.get(peer.key, peer.address) != peer.address}


def configure(state: NetworkState, private_key: str, lan: Lan, moved: Collection[str] = ()) -> None:
    """Raises ``HypervisorError`` or ``OSError``. A host without peers has no device, and so opens no port."""
    if not state.peers:
        remove(lan)
        return
    if not lan.has(WIREGUARD):
        _create()
    for key in moved:  # the next packet of a living session would bring the old address back
        run("wg", "set", WIREGUARD, "peer", key, "remove")
    set_sysctl(f"conf/{WIREGUARD}/forwarding", "1")
    live = read()
    commands = list(_peer_changes(state, live))
    for start in range(0, len(commands), _PEERS_PER_COMMAND):
        run("wg", "set", WIREGUARD, *chain.from_iterable(commands[start : start + _PEERS_PER_COMMAND]))
    if (live.private_key, live.port) != (private_key, port := state.local.wireguard_port):
        run("wg", "set", WIREGUARD, "listen-port", str(port), "private-key", "/dev/stdin", stdin=private_key)
    # The two halves win over the bridge's route to the whole subnet. Each local port has a route of its own.
    halves, present = set(IPv4Network(state.local.cidr).subnets()), lan.destinations(WIREGUARD)
    if halves != present:
        lines = [f"link set {WIREGUARD} up"]
        lines += (f"route delete {each} dev {WIREGUARD} proto {ROUTE_PROTOCOL}" for each in present - halves)
        lines += (f"route replace {each} dev {WIREGUARD} proto {ROUTE_PROTOCOL}" for each in halves)
        run("ip", "-batch", "-", stdin="\n".join(lines) + "\n")


def remove(lan: Lan) -> None:
    if lan.has(WIREGUARD):
        run("ip", "link", "delete", WIREGUARD)  # wireguard-go then exits


def endpoint_of(peer: Peer) -> str | None:
    if peer.address is None:
        return None
    return f"[{peer.address}]:{peer.port}" if ip_address(peer.address).version == 6 else f"{peer.address}:{peer.port}"


def _peer_changes(state: NetworkState, live: LiveDevice) -> Iterator[list[str]]:
    peers = state.peers
    guests: dict[str, set[str]] = {host: set() for host in peers}
    for address, member in state.directory.items():
        if member.host in guests:
            guests[member.host].add(f"{address}/32")
    for key in live.peers.keys() - {peer.key for peer in peers.values()}:
        yield ["peer", key, "remove"]
    for host, peer in peers.items():
        found, arguments = live.peers.get(peer.key), []
        if found is None or found.addresses != guests[host]:
            arguments += ["persistent-keepalive", str(KEEPALIVE_SECONDS), "allowed-ips", ",".join(sorted(guests[host]))]
        # WireGuard learns the endpoint of a peer behind NAT from its packets.
        if (endpoint := endpoint_of(peer)) and (
            found is None or (not found.is_connected and found.endpoint != endpoint)
        ):
            arguments += ["endpoint", endpoint]
        if arguments:
            yield ["peer", peer.key, *arguments]


def _create() -> None:
    if find("wg") is None:
        run("wg")  # raises the advice to install it
    try:
        run("ip", "link", "add", WIREGUARD, "type", "wireguard")
    except HypervisorError as error:
        if (program := find("wireguard-go")) is None:
            raise HypervisorError(f"The kernel has no WireGuard ({error}). Run `apt install wireguard-go`") from error
        # The daemon would keep a pipe open. If it fails, the next command says that the device is missing.
        with suppress(OSError, subprocess.TimeoutExpired):
            quiet = subprocess.DEVNULL
            subprocess.run([program, WIREGUARD], stdin=quiet, stdout=quiet, stderr=quiet, timeout=TIMEOUT_SECONDS)
