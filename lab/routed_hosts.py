"""Hosts of the routed network, their guests and a LAN, each in a network namespace with no route out. Needs root.

A guest is the far end of a veth pair, which is named and plugged like the tap device of a real guest.
"""

from __future__ import annotations

import ctypes
import json
import os
import socket
import subprocess
import threading
from collections.abc import Callable, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from dataclasses import replace
from ipaddress import IPv4Network
from typing import TypeVar

from jetbridge.jsonform import from_json, to_json
from jetbridge.model.networks import host_network_plan as plan
from jetbridge.model.networks.host_network import (
    BRIDGE,
    GATEWAY_MAC,
    WIREGUARD,
    LocalNetwork,
    NetworkUpdate,
    Peer,
    tap_name,
)
from jetbridge.model.networks.routed import HostAddress, RoutedNetwork, RoutedState
from jetbridge.virt.routed.bridge import LIBVIRT_STATUS
from jetbridge.virt.routed.keeper import Keeper
from jetbridge.virt.routed.lan import Lan
from lab.cache import LabError

T = TypeVar("T")

NETWORK = RoutedNetwork("10.213.0.0/16", 1500)
WIREGUARD_PORT = 8773
_CLONE_NEWNET, _CLONE_NEWNS = 0x40000000, 0x20000


class Namespace:
    """A thread with a network of its own, and empty /run and /var/lib. Its sockets work in any thread."""

    def __init__(self) -> None:
        self._thread = ThreadPoolExecutor(1)
        self.id = self.call(self._enter)
        self.sh("mount --make-rprivate /; mount -t tmpfs run /run; mount -t tmpfs lib /var/lib; ip link set lo up")

    @staticmethod
    def _enter() -> int:
        if ctypes.CDLL(None, use_errno=True).unshare(_CLONE_NEWNET | _CLONE_NEWNS):
            raise LabError(f"Cannot create a namespace: {os.strerror(ctypes.get_errno())}. Run this as root.")
        return threading.get_native_id()

    def call(self, function: Callable[..., T], *arguments: object, **named: object) -> T:
        return self._thread.submit(function, *arguments, **named).result()

    def sh(self, script: str) -> str:
        done = self.call(subprocess.run, ["sh", "-ec", script], capture_output=True, text=True, check=False)
        if done.returncode:
            raise LabError(f"{script!r} failed: {done.stderr}")
        return str(done.stdout)

    def socket(self, *arguments: int) -> socket.socket:
        return self.call(socket.socket, *arguments)

    def close(self) -> None:
        self.sh(f"ip link delete {WIREGUARD} || true")  # ends wireguard-go, which would keep the namespace
        self._thread.shutdown()


class Host(Namespace):
    def __init__(self, name: str, address: str) -> None:
        super().__init__()
        self.name, self.address, self.keeper = name, address, Keeper()
        self.local: LocalNetwork | None = None
        self.accepted: tuple[int, str] | None = None

    def close(self) -> None:
        self.call(self.keeper.names.remove)
        super().close()

    def create_bridge(self) -> None:
        """Do what libvirt does for the routed network."""
        prefix = IPv4Network(NETWORK.cidr).prefixlen
        self.sh(
            f"""ip link add {BRIDGE} address {GATEWAY_MAC} type bridge; ip address add {NETWORK.gateway}/{prefix} dev {BRIDGE}
            ip link set {BRIDGE} up; echo 1 >/proc/sys/net/ipv4/ip_forward
            mkdir -p {LIBVIRT_STATUS.parent}; touch {LIBVIRT_STATUS}"""
        )

    def problems(self) -> dict[str, str]:
        """Return the cause for each code. No libvirt runs a dnsmasq here, so that problem is left out."""
        return {each.code: each.cause for each in self.call(self.keeper.problems) if each.code != "network.dnsmasq"}

    def apply(self, update: NetworkUpdate) -> bool:
        return self.call(self.keeper.apply, from_json(NetworkUpdate, json.loads(json.dumps(to_json(update)))))


class Guest(Namespace):
    def __init__(self, address: str, mac: str) -> None:
        super().__init__()
        self.address, self.mac, self.tap = address, mac, tap_name(mac)
        self.host: Namespace = self
        self.sh(
            f"""ip link add eth0 address {mac} type veth peer {self.tap}; ip link set eth0 up
            ip address add {address}/{IPv4Network(NETWORK.cidr).prefixlen} dev eth0
            ip route add default via {NETWORK.gateway}; echo 0 0 >/proc/sys/net/ipv4/ping_group_range"""
        )

    def plug(self, host: Namespace, *, isolated: bool = True) -> None:
        self.host.sh(f"ip link set {self.tap} netns {host.id}")
        isolate = f"bridge link set dev {self.tap} isolated on" if isolated else ":"
        host.sh(f"ip link set {self.tap} master {BRIDGE}; {isolate}; ip link set {self.tap} up")
        self.host = host


class Site:
    """Hosts at 192.0.2.1 and up, and the machine ``outside`` at 192.0.2.200, which is also the LAN's switch."""

    def __init__(self, stack: ExitStack, hosts: int) -> None:
        self._stack, self.planner = stack, plan.Planner()
        self.outside = self.keep(Namespace())
        self.outside.sh(
            """ip link add lan type bridge; ip address add 192.0.2.200/24 dev lan; ip link set lan up
            echo 0 0 >/proc/sys/net/ipv4/ping_group_range"""
        )
        self.hosts = [self.keep(Host(f"host{number}", f"192.0.2.{number}")) for number in range(1, hosts + 1)]
        self.addresses: dict[str, tuple[HostAddress, ...]] = {}
        self.peers: dict[str, Peer] = {}
        for host in self.hosts:
            self.outside.sh(f"ip link add {host.name} master lan up type veth peer eth0 netns {host.id}")
            host.sh(
                f"""ip address add {host.address}/24 dev eth0; ip link set eth0 up; ip route add default via 192.0.2.200
                echo 0 0 >/proc/sys/net/ipv4/ping_group_range"""
            )
            host.create_bridge()
        self.enforce(RoutedState(0, NETWORK))
        for host in self.hosts:
            facts = host.call(Lan.read).facts(host.call(host.keeper.public_key))
            self.addresses[host.name] = found = tuple(plan.host_addresses(facts, NETWORK.cidr))
            self.peers[host.name] = Peer(str(facts.key), plan.endpoint_address(None, found, None), WIREGUARD_PORT)

    def keep(self, namespace: T) -> T:
        self._stack.callback(namespace.close)  # type: ignore[attr-defined]
        return namespace

    def guest(self, number: int) -> Guest:
        return self.keep(Guest(str(IPv4Network(NETWORK.cidr)[number]), f"fa:16:3e:00:00:{number:02x}"))

    def enforce(self, state: RoutedState, peers: Mapping[str, Peer] | None = None) -> None:
        """Send each host its update, as its agent would."""
        self.planner.follow(state, self.peers if peers is None else peers)
        for host in self.hosts:
            update = self.planner.update(host.name, WIREGUARD_PORT, host.accepted)
            local, host.local = host.local, update.local
            if not host.apply(replace(update, local=None) if local == update.local else update):
                raise LabError(f"{host.name} refused an update of the state that it had accepted")
            host.accepted = self.planner.serial, update.version


@contextmanager
def site(hosts: int) -> Iterator[Site]:
    with ExitStack() as stack:
        yield Site(stack, hosts)
