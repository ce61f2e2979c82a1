"""Reads this machine's devices, addresses and routes."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from ipaddress import IPv4Address, IPv4Interface, IPv4Network
from typing import Any

from jetbridge.model.networks.host_network import BRIDGE, WIREGUARD, HostFacts
from jetbridge.virt.routed import ip_listing
from jetbridge.virt.routed.commands import run

_PRIVATE_BRIDGE = re.compile(r"(virbr|docker|podman|cni-podman|cni|lxcbr|lxdbr|incusbr)\d+|br-[0-9a-f]{12}")
_PLAIN_NAME = re.compile(r"[\w.@+-]+", re.ASCII)  # can be written in the input of nft and ip
_SPECIAL_IN_NFT = frozenset('"*\\\N{REPLACEMENT CHARACTER}')
_OWN_DEVICES = (BRIDGE, WIREGUARD)
ROUTE_PROTOCOL = "174"
"""Marks our routes. No routing daemon uses this number."""


def private_bridges(interfaces: Sequence[Any]) -> set[str]:
    """Return the bridges of libvirt and of container engines, and any other that has no port but guests' taps."""
    kinds = {each.get("ifname", ""): each.get("linkinfo", {}).get("info_kind") for each in interfaces}
    with_uplink = {each.get("master") for each in interfaces if kinds[each.get("ifname", "")] != "tun"}
    without_uplink = {name for name, kind in kinds.items() if kind == "bridge"} - with_uplink
    return without_uplink | set(filter(_PRIVATE_BRIDGE.fullmatch, kinds))


def fits_nft(name: str) -> bool:
    """Return whether a rule can name the device. Bytes that are not UTF-8 have become replacement characters."""
    return name.isprintable() and _SPECIAL_IN_NFT.isdisjoint(name)


def _without_details(known: Collection[str]) -> list[Any]:
    """Return the other devices with their addresses, which guests must not reach. None counts as a physical NIC."""
    plain = ip_listing.parse(run("ip", "-json", "address", "show"), ip_listing.check_interface)
    return [{**each, "linkinfo": {"info_kind": "unknown"}} for each in plain.items if each["ifname"] not in known]


@dataclass(frozen=True)
class Device:
    name: str
    mac: str


@dataclass(frozen=True)
class Lan:
    """The JSON of ``ip address`` and ``ip route``. ``unreadable`` describes the items that it lacks."""

    interfaces: Sequence[Any]
    routes: Sequence[Any]
    unreadable: Sequence[str] = ()

    @classmethod
    def read(cls) -> Lan:
        """Raises ``HypervisorError``."""
        devices = ip_listing.parse(run("ip", "-json", "-details", "address", "show"), ip_listing.check_interface)
        routes = ip_listing.parse(run("ip", "-json", "-4", "route", "show", "table", "all"), ip_listing.check_route)
        if devices.unreadable:
            devices.items += _without_details({each["ifname"] for each in devices.items})
        unreadable = [
            *(f"the details of the device {each!r}" for each in devices.unreadable),
            *(f"the route {each!r}" for each in routes.unreadable),
            *(f"the name of the device {each['ifname']!r}" for each in devices.items if not fits_nft(each["ifname"])),
        ]
        return cls(devices.items, routes.items, unreadable)

    def has(self, name: str) -> bool:
        return any(each.get("ifname") == name for each in self.interfaces)

    def is_up(self, name: str) -> bool:
        return "UP" in self.interface(name).get("flags", ())

    def interface(self, name: str) -> Mapping[str, Any]:
        """Return an empty mapping if there is no such device."""
        return next((each for each in self.interfaces if each.get("ifname") == name), {})

    def mtu(self, name: str) -> int | None:
        return self.interface(name).get("mtu")

    def has_address(self, name: str, address: str) -> bool:
        return any(each.get("local") == address for each in self.interface(name).get("addr_info", ()))

    def destinations(self, device: str) -> set[IPv4Network]:
        """Return the destinations of our own routes to a device."""
        in_main_table = (each for each in self.routes if each.get("dev") == device and "table" not in each)
        return {IPv4Network(each["dst"]) for each in in_main_table if each.get("protocol") == ROUTE_PROTOCOL}

    @property
    def uplinks(self) -> tuple[str, ...]:
        """The devices of the default routes, those of the main table first."""
        ordered = sorted(self._default_routes, key=lambda hop: "table" in hop)
        return tuple(dict.fromkeys(hop["dev"] for hop in ordered if "dev" in hop))

    @cached_property
    def _default_routes(self) -> list[Any]:
        return [hop for each in self.routes if each.get("dst") == "default" for hop in each.get("nexthops", [each])]

    @cached_property
    def _private(self) -> set[str]:
        return private_bridges(self.interfaces) - {each.get("dev") for each in self._default_routes}

    @property
    def private_bridges(self) -> tuple[str, ...]:
        """The bridges behind which this machine's containers and other guests are."""
        return tuple(sorted(filter(fits_nft, self._private.difference(_OWN_DEVICES))))

    @cached_property
    def _addresses(self) -> list[tuple[IPv4Interface, Any]]:
        """The addresses that other machines can reach, each with its interface."""
        preferred = {each.get("dev") for each in self._default_routes}
        found = [
            (IPv4Interface(f"{address['local']}/{address['prefixlen']}"), interface)
            for interface in self.interfaces
            if interface.get("ifname") not in (*self._private, *_OWN_DEVICES)
            for address in interface.get("addr_info", ())
            if address.get("family") == "inet" and address.get("scope") == "global"
        ]
        return sorted(found, key=lambda each: each[1]["ifname"] not in preferred)

    @cached_property
    def gateways(self) -> tuple[str, ...]:
        hops = (hop for each in self.routes for hop in each.get("nexthops", [each]))
        return tuple(sorted({hop["gateway"] for hop in hops if "gateway" in hop}))

    def device_for(self, floating_ip: str) -> Device | None:
        """Return the Ethernet device on whose subnet the address is, unless it is this machine's or a gateway's."""
        wanted = IPv4Address(floating_ip)
        if floating_ip in self.gateways or any(address.ip == wanted for address, _ in self._addresses):
            return None
        for address, interface in self._addresses:
            if (
                wanted in address.network
                and interface.get("link_type") == "ether"
                and _PLAIN_NAME.fullmatch(interface["ifname"])
            ):
                return Device(interface["ifname"], interface["address"])
        return None

    @property
    def subnets(self) -> tuple[str, ...]:
        """The destinations of all routes, apart from the routed network's own."""
        foreign = (each for each in self.routes if each.get("dev") not in (*_OWN_DEVICES, "lo"))
        routed = (each["dst"] for each in foreign if each["dst"] != "default" and each.get("type") != "broadcast")
        return tuple(sorted({str(IPv4Network(each)) for each in routed}))

    @property
    def routed_subnet(self) -> str | None:
        """The subnet of the routed network's bridge, if that exists."""
        found = (
            each
            for interface in self.interfaces
            if interface.get("ifname") == BRIDGE
            for each in interface["addr_info"]
        )
        own = next((each for each in found if each.get("family") == "inet"), None)
        return None if own is None else str(IPv4Interface(f"{own['local']}/{own['prefixlen']}").network)

    def facts(self, key: str | None = None) -> HostFacts:
        addresses = tuple(str(address) for address, _ in self._addresses)
        return HostFacts(addresses, self.gateways, self.subnets, key)
