"""Derives what each host must enforce from the rows of the routed network. Pure."""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from ipaddress import IPv4Address, IPv4Interface, IPv4Network, ip_address

from jetbridge.model.networks.host_network import (
    FilterRule,
    HostFacts,
    LocalNetwork,
    LocalPort,
    Machines,
    Member,
    NetworkUpdate,
    Opening,
    Passage,
    Peer,
)
from jetbridge.model.networks.outbound_access import is_unrestricted
from jetbridge.model.networks.routed import HostAddress, RoutedPort, RoutedState
from jetbridge.model.networks.security_group import Rule

MAX_HOST_ADDRESSES = 256


def local_network(state: RoutedState, host: str, ports: Iterable[RoutedPort], wireguard_port: int) -> LocalNetwork:
    """``ports`` are those that are bound to the host."""
    ports = sorted(ports, key=lambda port: port.address)
    groups = sorted({group for port in ports for group in port.groups})
    return LocalNetwork(
        host,
        state.network.cidr,
        state.network.mtu,
        wireguard_port,
        tuple(LocalPort(port.address, port.mac.lower(), port.groups, port.floating_ip, port.enabled) for port in ports),
        {group: tuple(_filter_rules(state.rules.get(group, ()))) for group in groups},
        tuple(_openings(state, host, ports)),
        None if is_unrestricted(state.destinations) else tuple(_passages(state, ports)),
    )


def _filter_rules(rules: Iterable[Rule]) -> Iterator[FilterRule]:
    for rule in rules:
        if rule.ethertype == "IPv4":  # the network carries no IPv6
            prefix = rule.remote_prefix and str(IPv4Network(rule.remote_prefix, strict=False))
            egress = rule.direction == "egress"
            yield FilterRule(egress, rule.protocol_number, rule.port_min, rule.port_max, prefix, rule.remote_group_id)


def _openings(state: RoutedState, host: str, ports: Sequence[RoutedPort]) -> Iterator[Opening]:
    for each in state.allowances:
        if guests := tuple(port.address for port in ports if each.project_id in (None, port.project_id)):
            addresses = None if each.host is None else tuple(_own(state.host_addresses.get(each.host, ())))
            here = each.host in (None, host)
            yield Opening(each.protocol, each.port_min, each.port_max, guests, here, addresses, each.privileged_ports)


def _passages(state: RoutedState, ports: Sequence[RoutedPort]) -> Iterator[Passage]:
    for each in state.destinations:
        if each.project_id is None:
            yield Passage(each.target, None, each.privileged_ports)
        elif guests := tuple(port.address for port in ports if port.project_id == each.project_id):
            yield Passage(each.target, guests, each.privileged_ports)


def _own(addresses: Iterable[HostAddress]) -> Iterator[str]:
    return (each.address for each in addresses if not each.is_gateway)


def machines(state: RoutedState, peers: Mapping[str, Peer]) -> Machines:
    addresses = {address for each in state.host_addresses.values() for address in _own(each)}
    return Machines(peers, tuple(sorted(addresses)))


def host_addresses(facts: HostFacts, cidr: str) -> list[HostAddress]:
    """Return a machine's usable addresses and gateways, in its order. A joined host can report any text."""
    subnet = IPv4Network(cidr)
    found: dict[str, HostAddress] = {}
    for texts, is_gateway in ((facts.addresses, False), (facts.gateways, True)):
        for text in texts[:MAX_HOST_ADDRESSES]:
            with suppress(ValueError):
                parsed = IPv4Interface(text)
                if parsed.ip not in subnet and not parsed.ip.is_loopback:
                    address = HostAddress(str(parsed.ip), parsed.network.prefixlen, is_gateway)
                    found.setdefault(address.address, address)
    return list(found.values())


def endpoint_address(configured: str | None, addresses: Iterable[HostAddress], seen_as: str | None) -> str | None:
    """Choose the address at which other hosts try a host: the one from which it reaches the controller, if it has that.

    One that differs from all of its own is a NAT router's, which would pass nothing on.
    """
    with suppress(ValueError):  # a joined host's option must not make the other hosts refuse their updates
        return str(ip_address(str(configured).partition("%")[0]))
    own = list(_own(addresses))
    return seen_as if seen_as in own else next(iter(own), None)


def ipv4(text: str | None) -> str | None:
    """Return the IPv4 address of a connection's peer, which a dual-stack socket writes in IPv6 form."""
    with suppress(ValueError):
        return str(IPv4Address((text or "").removeprefix("::ffff:")))
    return None


def _digest(*values: object) -> int:
    return int.from_bytes(hashlib.sha256(repr(values).encode()).digest()[:16])


class Planner:
    """Follows the routed network's state, and builds each host's update. Both cost as much as the change, not the state.

    ``serial`` counts the states. A caller keeps the serial and the version of the last update that its host accepted.
    """

    def __init__(self) -> None:
        self.state: RoutedState | None = None
        self.serial = 0
        self.machines_serial = 0
        self._machines = Machines()
        self._directory: dict[str, Member] = {}
        self._changed_at: dict[str, int] = {}  # by address, oldest first
        self._ports: dict[str, dict[str, RoutedPort]] = {}  # by host and id
        self._local: dict[str, LocalNetwork] = {}
        self._directory_digest = self._machines_digest = 0

    @property
    def version(self) -> str:
        return f"{self._directory_digest ^ self._machines_digest:032x}"

    def has_ports(self, host: str) -> bool:
        return bool(self._ports.get(host))

    def follow(self, state: RoutedState, peers: Mapping[str, Peer] | None) -> None:
        """``peers`` is None if neither they nor the hosts' addresses have changed."""
        before, self.state = self.state, state
        self.serial += 1
        old_ports = before.ports if before else {}
        changed = state.changed_ports if before and state.changed_ports is not None else {*old_ports, *state.ports}
        pairs = [pair for each in changed if (pair := (old_ports.get(each), state.ports.get(each)))[0] != pair[1]]
        # An address can pass from one port to another, so all removals come first.
        for old, _ in pairs:
            if old and old.host:
                del self._ports[old.host][old.id]
                self._record(old, old.host, self._directory.pop(old.address))
        for _, new in pairs:
            if new and new.host:
                self._ports.setdefault(new.host, {})[new.id] = new
                member = Member(new.host, new.groups, new.floating_ip, new.naming)
                self._record(new, new.host, self._directory.setdefault(new.address, member))
        if peers is not None and (found := machines(state, peers)) != self._machines:
            self._machines, self.machines_serial = found, self.serial
            self._machines_digest = _digest(sorted(found.peers.items()), found.addresses)
        if peers is not None or before is None or before.rules is not state.rules:
            self._local.clear()

    def _record(self, port: RoutedPort, host: str, member: Member) -> None:
        """Note that an entry was added to the directory or removed from it."""
        self._directory_digest ^= _digest(port.address, member)
        self._changed_at.pop(port.address, None)
        self._changed_at[port.address] = self.serial
        self._local.pop(host, None)

    def update(self, host: str, wireguard_port: int, since: tuple[int, str] | None) -> NetworkUpdate:
        """Return the changes after the serial and version ``since``, or with None everything."""
        assert self.state is not None
        local = self._local.get(host)
        if local is None or local.wireguard_port != wireguard_port:
            ports = self._ports.get(host, {}).values()
            local = self._local[host] = local_network(self.state, host, ports, wireguard_port)
        if since is None:
            return NetworkUpdate(None, self.version, local, self._machines, dict(self._directory))
        serial, base = since
        directory: dict[str, Member | None] = {}
        for address in reversed(self._changed_at):
            if self._changed_at[address] <= serial:
                break
            directory[address] = self._directory.get(address)
        changed_machines = self._machines if self.machines_serial > serial else None
        return NetworkUpdate(base, self.version, local, changed_machines, directory)
