"""Finds what cuts this host's guests off, from its devices, routes and firewalls. Sends no packet, and changes nothing."""

from __future__ import annotations

import json
import re
import subprocess
from collections.abc import Iterator, Sequence
from contextlib import suppress
from ipaddress import IPv4Network
from pathlib import Path

from jetbridge.errors import HypervisorError
from jetbridge.model.networks.host_network import BRIDGE, WIREGUARD, LocalNetwork, NetworkProblem, NetworkState
from jetbridge.model.networks.routed import HOST_NETWORK
from jetbridge.model.networks.subnet_choice import overlap
from jetbridge.reasons import some
from jetbridge.virt.routed import bridge, wireguard
from jetbridge.virt.routed.commands import find, ip_json, run
from jetbridge.virt.routed.firewall_verdict import Packet, Table, iptables_table, nft_table
from jetbridge.virt.routed.lan import Lan

UNIT = "jetbridge-network.service"
_START_UNIT = f"run `jetbridge files {UNIT} > /etc/systemd/system/{UNIT}` and `systemctl enable --now {UNIT}`"
_PACKAGES = {
    "nft": "nftables",
    "ip": "iproute2",
    "conntrack": "conntrack",
    "wg": "wireguard-tools",
    "dnsmasq": "dnsmasq-base",
}
JOURNAL = "see `journalctl -u jetbridge-network -u jetbridge-helper`"
RESTART = f"run `systemctl restart {UNIT}`, which an upgrade with pip needs, and {JOURNAL}"
_INTERNET = "198.51.100.1"
"""Stands for any address behind the default route. It is only looked up."""
_OWN_TABLE = "jetbridge"
_LEGACY_TABLES = Path("/proc/thread-self/net/ip_tables_names")


def find_problems(state: NetworkState, lan: Lan) -> Iterator[NetworkProblem]:
    local = state.local
    if lan.unreadable:
        fix = "guests may lack outbound access through it. See `ip -details address` and `ip route show table all`"
        yield _unreadable(lan.unreadable, fix)
    if used := overlap(local.cidr, lan.subnets):
        cause = f"the route to {used} overlaps the routed network {local.cidr}, whose addresses lead only to guests"
        yield NetworkProblem("network.subnet", cause, "renumber that network, if this host must reach all of it")
    for port in local.ports:
        if port.floating_ip and port.enabled and lan.device_for(port.floating_ip) is None:
            cause = f"the floating IP {port.floating_ip} is on no LAN of this host, or is its own address or gateway"
            yield NetworkProblem("network.floating-ip", cause, "move the server, or give it another floating IP")
    if _is_unit_stopped():
        cause = f"{UNIT} is not running, so nothing restores the rules while Jetbridge is stopped"
        yield NetworkProblem("network.unit", cause, _START_UNIT)
    if fault := _bridge_fault(local, lan):
        yield NetworkProblem("network.bridge", fault, f"Jetbridge mends this within a minute. If it lasts, {RESTART}")
        return  # routes and rules cannot be judged without it
    yield from _route_problems(state, lan)
    yield from _firewall_problems(state, lan)
    if state.peers:
        yield from _peer_problems(state, lan)


def missing_requirements() -> Iterator[str]:
    """Yield what a host lacks for the routed network, with the fix."""
    if packages := [package for program, package in _PACKAGES.items() if find(program) is None]:
        yield f"it lacks programs: run `apt install {' '.join(packages)}`"
    if _is_unit_stopped():
        yield f"{UNIT} is not running: {_START_UNIT}"


def _unreadable(items: Sequence[str], fix: str) -> NetworkProblem:
    return NetworkProblem("network.unreadable", f"Jetbridge cannot read {some(items)}", fix)


def _is_unit_stopped() -> bool:
    if not (Path("/run/systemd/system").is_dir() and (systemctl := find("systemctl"))):
        return False
    return subprocess.run([systemctl, "is-active", UNIT], capture_output=True, check=False).returncode != 0


def _bridge_fault(local: LocalNetwork, lan: Lan) -> str | None:
    if not bridge.is_started():
        return f"libvirt's network {HOST_NETWORK} is not running"
    if not lan.is_up(BRIDGE):
        return f"the bridge {BRIDGE} is missing or down"
    if not lan.has_address(BRIDGE, local.gateway):
        return f"the bridge {BRIDGE} has lost the gateway's address {local.gateway}"
    if loose := bridge.loose_taps(local, lan):
        return f"the guests' devices {some(loose)} are down or not on the bridge {BRIDGE}"
    if not all(map(bridge.forwards, ("all", BRIDGE))):
        return "IP forwarding is off"
    return None


# --- routes ---


def _route_problems(state: NetworkState, lan: Lan) -> Iterator[NetworkProblem]:
    local = state.local
    remote = (address for address, member in state.directory.items() if member.host in state.peers)
    expected = {port.address: BRIDGE for port in local.ports[:1]}
    if lan.is_up(WIREGUARD) and (address := next(remote, None)):
        expected[address] = WIREGUARD
    for address, device in expected.items():
        if (found := _device_towards(address)) != device:
            cause = f"this host routes the guest address {address} to {found or 'no device'}, not to {device}"
            fix = f"look for a rule of a VPN in `ip rule`, and put `ip rule add to {local.cidr} lookup main` before it"
            yield NetworkProblem("network.route", cause, fix)
            return
    if not lan.uplinks:
        cause = "this host has no default route, so its guests reach only its own LANs"
        yield NetworkProblem("network.default-route", cause, "add one, if they need the internet")
    elif local.ports and _device_towards(_INTERNET, "from", local.ports[0].address, "iif", BRIDGE) is None:
        cause = "this host has a default route, but its routing rules refuse that to guests"
        yield NetworkProblem("network.route", cause, f"see `ip rule`, and let packets from {local.cidr} use it")
    floating = (lan.device_for(port.floating_ip) for port in local.ports if port.floating_ip)
    for name in sorted({*lan.uplinks, *(device.name for device in floating if device)}):
        if not bridge.forwards(name):
            cause = f"IP forwarding is off for {name}, so nothing that arrives there reaches a guest"
            fix = f"turn it on where {name} is configured, or until the next boot in /proc/sys/net/ipv4/conf/{name}/forwarding"
            yield NetworkProblem("network.forwarding", cause, fix)


def _device_towards(*query: str) -> str | None:
    with suppress(HypervisorError):  # no route
        return next((str(each["dev"]) for each in ip_json("route", "get", *query) if "dev" in each), None)
    return None


# --- other firewalls ---


def _firewall_problems(state: NetworkState, lan: Lan) -> Iterator[NetworkProblem]:
    lost: dict[str, list[str]] = {}
    tables = list(_other_tables())
    if unreadable := [f"{each} in {table.name}" for table in tables for each in table.unreadable]:
        yield _unreadable(unreadable, "if guests are cut off, check that yourself. All other rules were judged")
    for what, hook, packet in _needed_packets(state, lan):
        if rule := next(filter(None, (table.dropping(hook, packet) for table in tables)), None):
            lost.setdefault(rule, []).append(what)
    for rule, kinds in lost.items():
        fix = (
            f"let that firewall accept what comes from or goes to {BRIDGE}; Jetbridge filters it. If iptables has lost"
            " libvirt's rules, `systemctl restart libvirtd` adds them again, and guests keep running"
        )
        yield NetworkProblem("network.firewall", f"{rule} drops {', '.join(dict.fromkeys(kinds))}", fix)


def _needed_packets(state: NetworkState, lan: Lan) -> Iterator[tuple[str, str, Packet]]:
    """A field that is left out can have any value. So a firewall that allows some destinations or ports is no problem."""
    local = state.local
    subnet = IPv4Network(local.cidr)
    guest, other = local.ports[0].address if local.ports else str(subnet[2]), str(subnet[-2])
    common = {"nfproto": "ipv4", "l4proto": "tcp", "status": "confirmed"}
    sent = {**common, "iifname": BRIDGE, "saddr": guest, "state": "new"}
    received = {**common, "oifname": BRIDGE, "daddr": guest, "state": "established"}
    for uplink in lan.uplinks[:1]:
        yield "guests' connections to the outside", "forward", {**sent, "oifname": uplink}
        yield "guests' connections to the outside", "forward", {**received, "iifname": uplink}
    yield "connections between this host's guests", "forward", {**sent, "oifname": BRIDGE, "daddr": other}
    if state.peers:
        what = "connections with other hosts' guests"
        yield what, "forward", {**sent, "oifname": WIREGUARD, "daddr": other}
        yield what, "forward", {**received, "iifname": WIREGUARD, "saddr": other, "state": "new"}
    for what, port in (("guests' DHCP requests", "67"), ("guests' DNS queries", "53")):
        yield what, "input", {**sent, "daddr": local.gateway, "l4proto": "udp", "dport": port}


def _other_tables() -> Iterator[Table]:
    with suppress(OSError):
        if "filter" in _LEGACY_TABLES.read_text().split():  # listing a legacy table that is not loaded would load it
            yield from _iptables("iptables-legacy")
    try:
        tables = _filtering_tables(run("nft", "list", "chains"))  # one odd name would end the whole list in JSON
    except HypervisorError:  # network.rules names that
        return
    for (family, name), is_of_iptables in tables.items():
        if is_of_iptables and name == "filter":  # only iptables can show its own extensions, such as `-m conntrack`
            yield from _iptables("iptables-nft")
        elif name != _OWN_TABLE:
            yield _nft(family, name)


def _filtering_tables(listed: str) -> dict[tuple[str, str], bool]:
    """Return the family and name of each table that filters guests' packets, and whether its chains are iptables'."""
    found = {}
    for family, name, body in re.findall(r"^table (ip|inet) ([^\n]+) \{$(.*?)^\}", listed, re.MULTILINE | re.DOTALL):
        if re.search(r"type filter hook (forward|input) ", body):
            found[family, name] = bool(re.search(r"chain (FORWARD|INPUT) \{", body))
    return found


def _iptables(program: str) -> Iterator[Table]:
    if find(f"{program}-save"):
        try:
            yield iptables_table(run(f"{program}-save", "-t", "filter"), program)
        except HypervisorError:
            yield Table(program, {}, {}, ["the rules"])


def _nft(family: str, name: str) -> Table:
    title = f"the nftables table {family} {name}"
    try:
        return nft_table(json.loads(run("nft", "--json", "--terse", "list", "table", family, name))["nftables"], title)
    except (HypervisorError, KeyError, ValueError):
        return Table(title, {}, {}, ["the rules"])


# --- other hosts ---


def _peer_problems(state: NetworkState, lan: Lan) -> Iterator[NetworkProblem]:
    cut_off, port = "so guests cannot reach those of other hosts", state.local.wireguard_port
    if find("wg") is None:
        yield NetworkProblem("network.wireguard", f"wg is missing, {cut_off}", "run `apt install wireguard-tools`")
    elif not lan.has(WIREGUARD):
        fix = f"run `modprobe wireguard` or `apt install wireguard-go`, and {JOURNAL}"
        yield NetworkProblem("network.wireguard", f"the device {WIREGUARD} is missing, {cut_off}", fix)
    elif (live := wireguard.read()).port != port or not lan.is_up(WIREGUARD):
        fix = f"if another program has the port, set [wireguard]port; {JOURNAL}"
        yield NetworkProblem("network.wireguard", f"WireGuard does not listen on UDP port {port}, {cut_off}", fix)
    else:
        if live.unreadable:
            yield _unreadable([f"the WireGuard peer {each}" for each in live.unreadable], f"see `wg show {WIREGUARD}`")
        yield from _session_problems(state, live, cut_off)


def _session_problems(state: NetworkState, live: wireguard.LiveDevice, cut_off: str) -> Iterator[NetworkProblem]:
    silent, detours = [], []
    for host, peer in state.peers.items():
        session = live.peers.get(peer.key)
        if session is None or not session.is_connected:
            silent.append(f"{host} ({wireguard.endpoint_of(peer) or 'no address'})")
        elif session.address != peer.address and session.address in state.machines.addresses:
            detours.append(f"{host} at {session.address}, not at {peer.address}")
    if silent:
        port = state.local.wireguard_port
        fix = f"if they are up, open UDP port {port} here or their port there, or correct [wireguard]address"
        yield NetworkProblem("network.peer", f"no WireGuard session with {some(silent)}, {cut_off}", fix)
    if detours:
        fix = "WireGuard answers where packets come from. To choose a link, set [wireguard]address on both of its hosts"
        yield NetworkProblem("network.endpoint", f"WireGuard reaches {some(detours)}", fix)
