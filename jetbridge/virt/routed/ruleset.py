"""Renders a host's state as two nftables tables. Pure.

The table ``bridge jetbridge`` ties each tap device to its port's MAC and IP address, and bridges nothing. So every packet
is routed through ``inet jetbridge``, which has the security groups and NAT.

The rules match a packet's connection, not the packet, and no rule accepts a connection because it is established. So a
removed rule also ends open connections, in both directions. Sets cache the flows that have passed, and every update empties them.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass

from jetbridge.limits import PORT_CONNECTIONS
from jetbridge.model.networks.guest_names import QUERIES_PER_SECOND, QUERY_BURST
from jetbridge.model.networks.host_network import (
    BRIDGE,
    TAP_PREFIX,
    WIREGUARD,
    FilterRule,
    LocalPort,
    NetworkState,
    Opening,
    tap_name,
)
from jetbridge.virt.routed import nat_rules, outbound_rules, refusals
from jetbridge.virt.routed.syntax import CLIENT, OURS, SERVER, Chains, port_range, set_of

TABLES = ("inet jetbridge", "bridge jetbridge")
MARKER_CHAIN = "applied"
"""Its one rule names the state that the table was rendered from."""
REMOVE = "".join(f"table {table}\ndelete table {table}\n" for table in TABLES)

_INET, _BRIDGE_TABLE = TABLES
_FLOW = "iifname . ip saddr . ip daddr . th sport . th dport"  # nft lists a key of more fields wrongly
_CACHES = {"tcp": "passed_tcp", "udp": "passed_udp"}
_CACHE_TYPE = "type ifname . ipv4_addr . ipv4_addr . inet_service . inet_service; size 131072; flags dynamic,timeout; timeout 10s;"
_ALLOW = {"egress": "accept", "ingress": "goto pass"}
_ICMP = 1
_TRACKED_PORTS = (6, 17, 132)  # TCP, UDP and SCTP. Not every kernel tracks the ports of other protocols
# A connection that began while the tables were gone must not be picked up in the middle, in the wrong direction.
_NO_PICKUP = "ct state new tcp flags & (syn | ack) != syn drop"
_CONNECTIONS = "set connections { type ipv4_addr; size 65535; flags dynamic; }"  # keeps its counts in an update
_LIMIT = (
    f'iifname "{BRIDGE}" ct status ! confirmed'
    f" add @connections {{ ip saddr ct count over {PORT_CONNECTIONS.maximum} }} drop"
)
_TOO_MANY_QUERIES = f"limit rate over {QUERIES_PER_SECOND}/second burst {QUERY_BURST} packets"
_DHCP_CLIENT = "@th,288,48"  # the MAC address in a DHCP message


@dataclass(frozen=True)
class Surroundings:
    """Device names: of each floating IP's LAN, of the bridges of containers and other guests, and of the uplinks.

    An uplink is a physical NIC, or a device over one. ``lans`` are the uplinks' subnets.
    Without the responder for guests' names, libvirt's dnsmasq gets their queries.
    """

    floating: Mapping[str, str]
    private: tuple[str, ...] = ()
    uplinks: tuple[str, ...] = ()
    lans: tuple[str, ...] = ()
    has_responder: bool = True


@dataclass(frozen=True)
class Ruleset:
    """``sets`` has IPv4 addresses, or for a map pairs of them. ``chains`` belong to the ``inet`` table.

    ``records`` are the sets that the kernel fills with refused destinations. An update neither empties nor deletes them.
    """

    sets: Mapping[str, frozenset[str]]
    chains: Chains
    bridge_chains: Chains
    records: tuple[str, ...] = ()


def render(state: NetworkState, surroundings: Surroundings, marker: str) -> Ruleset:
    local = state.local
    ports = [port for port in local.ports if port.enabled]
    rules = {group: local.rules.get(group, ()) for port in ports for group in port.groups}
    floating = [port for port in ports if port.floating_ip in surroundings.floating]
    marked = {MARKER_CHAIN: [f'return comment "{marker}"']}
    recorded = refusals.guests_by_set(state)
    privileged = outbound_rules.privileged(local, surroundings.lans)
    chains = {
        **marked,
        **refusals.chains(recorded),
        **_forwarding(local.cidr, floating),
        **outbound_rules.chains(local, surroundings.private, surroundings.uplinks, surroundings.lans),
        **_host(local.gateway, local.openings),
        **_groups(ports, rules),
        **nat_rules.chains(local, floating, surroundings.floating, privileged, surroundings.has_responder),
    }
    sets = {
        "ports": frozenset(port.address for port in ports),
        "machines": frozenset(state.machines.addresses),
        nat_rules.REMOTE_FLOATING: nat_rules.remote_floating(state),
    }
    bridge_chains = {**marked, **_anti_spoofing(ports, local.gateway)}
    return Ruleset(sets | _members(state, rules), chains, bridge_chains, tuple(recorded))


def script(ruleset: Ruleset, loaded: Ruleset | None = None) -> str:
    """Return one transaction for ``nft -f``. Given the ``loaded`` ruleset, it changes only the differing set elements."""
    if loaded is None:
        lines, before = [REMOVE], {}
    else:
        before = dict(loaded.sets)
        lines = [
            f"delete table {_BRIDGE_TABLE}",
            f"flush table {_INET}",
            *(f"flush set {_INET} {name}" for name in _CACHES.values()),
            *(f"delete chain {_INET} {name}" for name in loaded.chains if name not in ruleset.chains),
            *(f"delete set {_INET} {name}" for name in before if name not in ruleset.sets),
        ]
    declared = [_CONNECTIONS, *map(_declaration, ruleset.sets), *map(refusals.declaration, ruleset.records)]
    declared += [f"set {name} {{ {_CACHE_TYPE} }}" for name in _CACHES.values()]
    lines += [*_table(_INET, declared, ruleset.chains), *_table(_BRIDGE_TABLE, (), ruleset.bridge_chains)]
    for name, elements in ruleset.sets.items():
        old = before.get(name, frozenset())
        for verb, changed in (("delete", old - elements), ("add", elements - old)):
            if changed:
                lines.append(f"{verb} element {_INET} {name} {set_of(sorted(changed))}")
    return "\n".join(lines) + "\n"


def _declaration(name: str) -> str:
    if name == nat_rules.REMOTE_FLOATING:
        return f"map {name} {{ type ipv4_addr : ipv4_addr; }}"
    return f"set {name} {{ type ipv4_addr; }}"


def _table(name: str, declarations: Iterable[str], chains: Chains) -> Iterator[str]:
    yield f"table {name} {{"
    yield from (f"  {each}" for each in declarations)
    for chain, rules in chains.items():
        yield f"  chain {chain} {{"
        yield from (f"    {rule}" for rule in rules)
        yield "  }"
    yield "}"


def _dispatch(key: str, verdicts: Mapping[str, str]) -> list[str]:
    return [f"{key} vmap {set_of(f'{value} : {verdict}' for value, verdict in verdicts.items())}"] if verdicts else []


def _forwarding(cidr: str, floating: Sequence[LocalPort]) -> Chains:
    """A packet passes two base chains, so that one group cannot accept it for both the client and the server."""

    def base(priority: int, target: str) -> list[str]:
        jumps = [f"{key} {OURS} goto {target}" for key in ("iifname", "oifname")]
        cached = [f"meta l4proto {each} ct state established {_FLOW} @{name} accept" for each, name in _CACHES.items()]
        return [f"type filter hook forward priority {priority};", *cached, *jumps]

    def verdict(side: str, direction: str) -> list[str]:
        return [
            f"{side} != @ports {_ALLOW[direction]}",
            f"meta l4proto != {set_of(_TRACKED_PORTS)} ct direction reply accept",
            f"goto {direction}_groups",
        ]

    return {
        "forward_egress": base(-11, "sender"),
        "forward_ingress": base(-10, "receiver"),
        "sender": [
            "meta nfproto != ipv4 drop",
            f'iifname "{BRIDGE}" ip saddr != @ports drop',
            f'oifname "{BRIDGE}" ip daddr != @ports drop',
            f"iifname != {OURS} ip saddr {cidr} drop",
            f'iifname "{WIREGUARD}" oifname != "{BRIDGE}" drop',
            f'oifname "{WIREGUARD}" iifname != "{BRIDGE}" drop',
            "ct state { invalid, untracked } drop",
            "ct state related meta l4proto icmp accept",
            _NO_PICKUP,
            _LIMIT,
            "tcp flags & syn == syn tcp option maxseg size set rt mtu",
            f"{CLIENT} @ports jump leaving",
            *verdict(CLIENT, "egress"),
        ],
        "pass": [
            *(f"meta l4proto {each} ct state established add @{name} {{ {_FLOW} }}" for each, name in _CACHES.items()),
            "accept",
        ],
        "receiver": [
            "ct state related meta l4proto icmp accept",
            # A connection keeps its NAT when the floating IP goes to another port.
            *(f"ct original ip daddr {port.floating_ip} {SERVER} != {port.address} drop" for port in floating),
            *verdict(SERVER, "ingress"),
        ],
    }


def _host(gateway: str, openings: Sequence[Opening]) -> Chains:
    return {
        "input": [
            "type filter hook input priority -10;",
            f'iifname "{WIREGUARD}" drop',
            f'iifname "{BRIDGE}" goto to_host',
        ],
        "to_host": [
            f"ip daddr {{ {gateway}, 255.255.255.255 }} udp sport 68 udp dport 67 accept",
            "meta nfproto != ipv4 drop",
            "ip saddr != @ports drop",
            "ct state established ct direction reply accept",
            "ct state related meta l4proto icmp accept",
            _LIMIT,
            f"ip daddr {gateway} icmp type echo-request accept",
            "goto own_services",
        ],
        "own_services": [
            # `nft list ruleset` would print a set of these ports in a form that it cannot load.
            *(
                f"ct original ip daddr {gateway} meta l4proto {protocol} ct original proto-dst {port} accept"
                for protocol, port in (("tcp", 53), ("udp", 53), ("udp", 67))
            ),
            *(f"{outbound_rules.service(each)} goto egress_groups" for each in openings if each.here and each.guests),
            refusals.REFUSE,
        ],
        "output": [
            "type filter hook output priority -10;",
            # Turning redirects off would need the sysctl of all devices.
            f'oifname "{BRIDGE}" icmp type redirect drop',
            f'oifname "{BRIDGE}" tcp flags & rst == rst accept',  # a refusal counts as a reply of its destination
            f'oifname "{BRIDGE}" {_NO_PICKUP}',
            f'oifname "{BRIDGE}" meta l4proto {{ tcp, udp }} ct direction reply goto own_services',
        ],
    }


def _groups(ports: Sequence[LocalPort], rules: Mapping[str, Sequence[FilterRule]]) -> Chains:
    chains: dict[str, Sequence[str]] = {}
    for direction, own, remote in (("egress", CLIENT, SERVER), ("ingress", SERVER, CLIENT)):
        for group, listed in rules.items():
            chains[f"{direction}_{_name(group)}"] = [
                " ".join((*_matches(rule, remote), _ALLOW[direction]))
                for rule in listed
                if rule.egress == (direction == "egress")
            ]
        targets = {port.address: f"{direction}_{tap_name(port.mac)}" for port in ports}
        for port in ports:
            chains[targets[port.address]] = [*(f"jump {direction}_{_name(group)}" for group in port.groups), "drop"]
        verdicts = {address: f"goto {chain}" for address, chain in targets.items()}
        chains[f"{direction}_groups"] = [*_dispatch(own, verdicts), "drop"]
    return chains


def _matches(rule: FilterRule, remote: str) -> Iterator[str]:
    if rule.protocol is not None:
        yield f"meta l4proto {rule.protocol}"
    if rule.protocol == _ICMP:
        fields = (("type", rule.first), ("code", rule.last))
        yield from (f"icmp {name} {value}" for name, value in fields if value is not None)
    elif rule.first is not None:
        field = "ct reply proto-src" if rule.protocol in _TRACKED_PORTS else "th dport"
        yield f"{field} {port_range(rule.first, rule.first if rule.last is None else rule.last)}"
    if rule.remote_prefix not in (None, "0.0.0.0/0"):
        yield f"{remote} {rule.remote_prefix}"
    if rule.remote_group is not None:
        yield f"{remote} @members_{_name(rule.remote_group)}"


def _name(group: str) -> str:
    return f"group_{group.replace('-', '_')}"


def _members(state: NetworkState, rules: Mapping[str, Sequence[FilterRule]]) -> dict[str, frozenset[str]]:
    """Return the addresses of each group that a rule names."""
    members: dict[str, list[str]] = {
        rule.remote_group: [] for each in rules.values() for rule in each if rule.remote_group
    }
    if members:
        for address, member in state.directory.items():
            for group in member.groups:
                if group in members:
                    members[group].append(address)
    return {f"members_{_name(group)}": frozenset(addresses) for group, addresses in members.items()}


def _anti_spoofing(ports: Sequence[LocalPort], gateway: str) -> Chains:
    taps = {f'"{tap_name(port.mac)}"': port for port in ports}
    chains = {
        "prerouting": ["type filter hook prerouting priority -300;", f'iifname "{TAP_PREFIX}*" goto from_guest'],
        "from_guest": [
            "ether type != { ip, arp } drop",  # also VLAN tags, which would hide a packet from the rules
            *_dispatch("iifname", {tap: f"goto from_{tap_name(port.mac)}" for tap, port in taps.items()}),
            "drop",
        ],
        "forward": [
            "type filter hook forward priority -300;",
            *(f'{key} "{TAP_PREFIX}*" drop' for key in ("iifname", "oifname")),
        ],
        "output": ["type filter hook output priority -300;", f'oifname "{TAP_PREFIX}*" goto to_guest'],
        # A bridge floods frames for a MAC address that it has not learned, such as a stopped guest's.
        "to_guest": [
            *_dispatch("oifname . ether daddr", {f"{tap} . {port.mac}": "accept" for tap, port in taps.items()}),
            "ether daddr != ff:ff:ff:ff:ff:ff drop",
            "udp sport 67 goto dhcp_broadcast",
            "accept",
        ],
        "dhcp_broadcast": [
            *(f"oifname {tap} {_DHCP_CLIENT} {_number(port.mac)} accept" for tap, port in taps.items()),
            "drop",
        ],
    }
    for port in ports:
        sources = f"{{ {port.address}, 0.0.0.0 }}"
        chains[f"from_{tap_name(port.mac)}"] = [
            f"ether saddr != {port.mac} drop",
            f"ip daddr {gateway} udp dport 53 {_TOO_MANY_QUERIES} drop",
            f"ip daddr {gateway} tcp dport 53 tcp flags & (syn | ack) == syn {_TOO_MANY_QUERIES} drop",
            f"ip saddr {port.address} ip protocol tcp accept",  # most packets
            f"udp dport 67 {_DHCP_CLIENT} != {_number(port.mac)} drop",
            f"ip saddr {sources} accept",
            f"arp saddr ether {port.mac} arp saddr ip {sources} accept",
            "drop",
        ]
    return chains


def _number(mac: str) -> str:
    return f"0x{mac.replace(':', '')}"
