"""Checks an update before root acts on it. Its texts end up in nftables scripts and in arguments of ``ip`` and ``wg``."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable
from ipaddress import IPv4Address, IPv4Network, ip_address
from typing import Any

from jetbridge.errors import Forbidden, HypervisorError, Invalid
from jetbridge.model.networks.host_network import KEY_PATTERN, FilterRule, LocalNetwork, Machines, NetworkUpdate
from jetbridge.model.networks.outbound_access import parse_target
from jetbridge.model.networks.subnet_choice import overlap, parse_subnet

_GROUP = re.compile(r"[0-9A-Za-z-]{1,36}")
_MAC = re.compile(r"[0-9a-f]{2}(:[0-9a-f]{2}){5}")


def validate(update: NetworkUpdate, cidr: str) -> None:
    """``cidr`` is the subnet after the update. Raises ``Forbidden`` or ``Invalid``."""
    subnet = parse_subnet(cidr)
    _require_guests(update.directory, subnet)
    _require_floating((member.floating_ip for member in update.directory.values() if member), subnet)
    if update.local is not None:
        _validate_local(update.local, subnet)
    if update.machines is not None:
        _validate_machines(update.machines)


def require_free(cidr: str, used: Iterable[str]) -> None:
    if found := overlap(cidr, used):
        raise HypervisorError(
            f"The routed network's subnet {cidr} overlaps this host's route to {found}, so the host takes no server"
            " on the network default. Renumber that route's network, or, while default has no ports, choose another"
            " subnet with `jetbridge network adopt --subnet`"
        )


def _require_guests(addresses: Iterable[str], subnet: IPv4Network) -> None:
    first, last = subnet[2], subnet[-2]
    _require("guest address", addresses, lambda text: first <= IPv4Address(text) <= last)


def _require_floating(addresses: Iterable[str | None], subnet: IPv4Network) -> None:
    _require("floating IP", addresses, lambda text: text is None or IPv4Address(text) not in subnet)


def _validate_local(local: LocalNetwork, subnet: IPv4Network) -> None:
    _require("subnet", [local.cidr], lambda text: text == str(subnet))
    _require("MTU", [local.mtu], lambda mtu: 576 <= mtu <= 9000)
    _require("WireGuard port", [local.wireguard_port], lambda port: 1024 <= port <= 65535)
    _require_guests((port.address for port in local.ports), subnet)
    _require_guests((each for opening in local.openings for each in opening.guests), subnet)
    floating = [port.floating_ip for port in local.ports if port.floating_ip is not None]
    for values in (floating, [port.address for port in local.ports], [port.mac for port in local.ports]):
        if len(set(values)) != len(values):
            raise Forbidden("two ports have the same address")
    _require_floating(floating, subnet)
    _require("MAC address", (port.mac for port in local.ports), _MAC.fullmatch)
    _require("group", (*local.rules, *(group for port in local.ports for group in port.groups)), _GROUP.fullmatch)
    _require("rule", (rule for rules in local.rules.values() for rule in rules), _is_valid_rule)
    for opening in local.openings:
        _require("protocol", [opening.protocol], ("tcp", "udp").__contains__)
        _require("port range", [(opening.first, opening.last)], lambda pair: 0 <= pair[0] <= pair[1] <= 65535)
        _require("address", opening.addresses or (), IPv4Address)
    for passage in local.way_out or ():
        _require("destination", [passage.target], lambda text: parse_target(text) == text)
        _require_guests(passage.guests or (), subnet)


def _is_valid_rule(rule: FilterRule) -> bool:
    numbers = [each for each in (rule.first, rule.last) if each is not None]
    is_icmp = rule.protocol == 1
    return (
        (not numbers if rule.protocol is None else 0 <= rule.protocol <= 255)
        and all(0 <= each <= (255 if is_icmp else 65535) for each in numbers)
        and (is_icmp or (numbers == sorted(numbers) and (rule.last is None or rule.first is not None)))
        and (rule.remote_prefix is None or str(IPv4Network(rule.remote_prefix)) == rule.remote_prefix)
        and (rule.remote_group is None or bool(_GROUP.fullmatch(rule.remote_group)))
    )


def _validate_machines(machines: Machines) -> None:
    peers = machines.peers.values()
    _require("address", machines.addresses, IPv4Address)
    _require("key", (peer.key for peer in peers), KEY_PATTERN.fullmatch)
    _require("port", (peer.port for peer in peers), lambda port: 1 <= port <= 65535)
    addresses = (peer.address for peer in peers if peer.address is not None)
    _require("address", addresses, lambda text: "%" not in text and ip_address(text))


def _require(noun: str, values: Iterable[Any], is_valid: Callable[[Any], object]) -> None:
    for value in values:
        try:
            if is_valid(value):
                continue
        except (ValueError, Invalid):
            pass
        raise Forbidden(f"{ascii(value)[:200]} is not a valid {noun}")
