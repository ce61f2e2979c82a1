"""What ``doctor`` says about outbound access and the floating IPs of this machine. Sends no packet."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress

from jetbridge.errors import HypervisorError
from jetbridge.model.networks.host_network import BRIDGE, WIREGUARD, LocalNetwork, NetworkProblem
from jetbridge.model.networks.outbound_access import EVERYTHING, INTERNET
from jetbridge.reasons import some
from jetbridge.virt.routed import uplinks
from jetbridge.virt.routed.commands import ip_json
from jetbridge.virt.routed.lan import Device, Lan

_ANY_PUBLIC_ADDRESS = "203.0.113.254"


def problems(local: LocalNetwork, floating: Mapping[str, Device], lan: Lan) -> Iterator[NetworkProblem]:
    """``floating`` has the LAN of each floating IP."""
    physical, outward = uplinks.devices(lan), _device_to_internet()
    if local.way_out is None:
        yield unrestricted(_other_networks(lan, physical))
    elif outward and outward not in physical and _relies_on_uplink(local):
        cause = f"guests do not reach the internet, because its route leads through {outward}, which is no physical NIC"
        fix = f"`jetbridge network allow everything` lets them use {outward}, and also opens every VPN of every host"
        yield NetworkProblem("network.uplink", cause, fix)
    with_router = {each.get("dev") for each in lan.routes if "gateway" in each and each["dst"] != "default"}
    for address, device in floating.items():
        if outward not in (None, device.name) and device.name not in with_router:
            cause = (
                f"the floating IP {address} works only within the LAN of {device.name}: replies to clients behind that"
                f" LAN's router leave through {outward}"
            )
            fix = f"if it has such clients, run `ip route add THEIR_SUBNET via ROUTER dev {device.name}`"
            yield NetworkProblem("network.floating-route", cause, fix)


def unrestricted(networks: Sequence[str] = ()) -> NetworkProblem:
    """``networks`` are those that only this setting opens."""
    also = f", also {some(networks, 10)}" if networks else ""
    cause = (
        f"guests reach every network that this host reaches{also}. They keep source ports below 1024, so an NFS export"
        " to this host admits them"
    )
    fix = "`jetbridge network allow` what they need beyond the internet and the LAN, then `jetbridge network deny everything`"
    return NetworkProblem("network.way-out", cause, fix)


def _relies_on_uplink(local: LocalNetwork) -> bool:
    targets = {each.target for each in local.way_out or ()}
    return INTERNET in targets and EVERYTHING not in targets


def _device_to_internet() -> str | None:
    with suppress(HypervisorError):  # there is no such route
        return str(ip_json("route", "get", _ANY_PUBLIC_ADDRESS)[0]["dev"])
    return None


def _other_networks(lan: Lan, physical: Sequence[str]) -> list[str]:
    closed = {*physical, *lan.private_bridges, BRIDGE, WIREGUARD, "lo", None}
    routes = (each for each in lan.routes if "type" not in each and each.get("dev") not in closed)
    return sorted({f"{each['dst']} through {each['dev']}" for each in routes})
