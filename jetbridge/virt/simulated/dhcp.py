"""DHCP reservations of a simulated host. ``default`` has libvirt's usual subnet, and the other networks 10.N.0.0/16."""

from __future__ import annotations

from ipaddress import IPv4Interface, IPv4Network

from jetbridge.model.networks.routed import HOST_NETWORK
from jetbridge.virt.dhcp import Subnet
from jetbridge.virt.simulated.machine import SimulatedMachine


class SimulatedDhcp:
    def __init__(self, machine: SimulatedMachine) -> None:
        self._machine = machine

    def subnet(self, network: str) -> Subnet | None:
        names = self._machine.networks
        if network not in names:
            return None
        others = [name for name in names if name != "default"]
        gateway = IPv4Interface(f"10.{others.index(network) % 256}.0.1/16" if network in others else "192.168.122.1/24")
        if network == HOST_NETWORK and (cidr := self._machine.state.routed_subnet):
            gateway = IPv4Interface((IPv4Network(cidr)[1], IPv4Network(cidr).prefixlen))
        with self._machine.lock:
            reserved = {address: mac for mac, address in self._machine.state.dhcp.get(network, {}).items()}
        return Subnet(gateway, ((gateway.network[2], gateway.network[-2]),), reserved, {})

    def reserve(self, network: str, mac: str, address: str) -> None:
        with self._machine.changing() as state:
            state.dhcp.setdefault(network, {})[mac] = address

    def release(self, network: str, mac: str) -> None:
        with self._machine.changing() as state:
            state.dhcp.get(network, {}).pop(mac, None)
