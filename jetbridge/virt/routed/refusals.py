"""Renders the rules that refuse a destination with an error, and reads the record that they keep in the kernel.

Each project has a set of its own. So a guest that tries many addresses hides no other project's, and an entry keeps
its project when the guest is deleted.

Nothing else stores the refused destinations: the API asks the hosts when an admin looks.
"""

from __future__ import annotations

import logging
import re
from collections.abc import Iterator, Mapping, Sequence
from ipaddress import IPv4Address, IPv4Network

from jetbridge.errors import HypervisorError
from jetbridge.model.networks.host_network import BRIDGE, NetworkState
from jetbridge.model.networks.outbound_access import EVERYTHING, INTERNET, LAN, NOT_INTERNET, Destination
from jetbridge.model.networks.refused_destinations import KEEP_SECONDS, MAX_RECORDED, Refusal, to_list
from jetbridge.virt.routed.commands import run
from jetbridge.virt.routed.syntax import Chains, set_of

logger = logging.getLogger(__name__)

REFUSE, RECORD_AND_REFUSE = "goto refuse", "goto record_refusal"
"""The verdicts. The first is for what no destination can open, such as a host or a link-local address."""

_TABLE, _SET_PREFIX = "inet jetbridge", "refused_"
_MAX_SET_NAME = 255
_FROM_GUEST = f'iifname "{BRIDGE}" ct direction original'
_ELEMENT = re.compile(r'([\d.]+) \. "(.*?)"(?: timeout \w+)? expires (\w+)')
_UNIT_SECONDS = {"d": 86400, "h": 3600, "m": 60, "s": 1, "ms": 0}


def guests_by_set(state: NetworkState) -> dict[str, list[str]]:
    """Return the addresses of this host's guests, by the name of their project's set."""
    found: dict[str, list[str]] = {}
    for address, project in _projects(state).items():
        if len(name := _SET_PREFIX + project.encode().hex()) <= _MAX_SET_NAME:
            found.setdefault(name, []).append(address)
    return found


def _projects(state: NetworkState) -> dict[str, str]:
    members = ((port.address, state.directory.get(port.address)) for port in state.local.ports)
    return {address: member.naming.project for address, member in members if member and member.naming}


def declaration(name: str) -> str:
    return f"set {name} {{ type ipv4_addr . ifname; size {MAX_RECORDED}; flags dynamic,timeout; timeout {KEEP_SECONDS}s; }}"


def chains(guests: Mapping[str, Sequence[str]]) -> Chains:
    """``guests`` is the result of ``guests_by_set``."""
    records = (
        f"{_FROM_GUEST} ip saddr {set_of(addresses)} update @{name} {{ ip daddr . oifname }}"
        for name, addresses in guests.items()
    )
    return {
        "record_refusal": [*records, REFUSE],
        "refuse": [
            # The kernel limits ICMP errors, and sends none while the guest talks to a neighbour on the bridge, because
            # its redirects use the same allowance. Resets have no limit.
            f"{_FROM_GUEST} meta l4proto tcp reject with tcp reset",
            f"{_FROM_GUEST} reject with icmp type admin-prohibited",
            "drop",  # the other end of a connection that is no longer allowed learns nothing
        ],
    }


def read(state: NetworkState, uplinks: Sequence[str], lans: Sequence[str]) -> list[Refusal]:
    """Return what ``to_list`` keeps, as far as this host can tell. Raises ``HypervisorError``."""
    found: list[Refusal] = []
    table = run("nft", "--terse", f"list table {_TABLE}")
    for encoded in re.findall(rf"^\s*set {_SET_PREFIX}(\w+) {{", table, re.MULTILINE):
        try:
            project = bytes.fromhex(encoded).decode()
            listed = run("nft", f"list set {_TABLE} {_SET_PREFIX}{encoded}")
            for address, device, left in _ELEMENT.findall(listed):
                age = max(0, KEEP_SECONDS - _seconds(left))
                found.append(Refusal(project, address, age, _part_of(address, device in uplinks, lans)))
        except (HypervisorError, ValueError) as error:
            logger.warning("Could not read the nftables set %s%s: %s", _SET_PREFIX, encoded, error)
    return to_list(found, list(_destinations(state)), [state.local.cidr, *state.machines.addresses])


def _seconds(duration: str) -> int:
    """Parse nft's form, such as 23h59m1s20ms."""
    return sum(int(count) * _UNIT_SECONDS[unit] for count, unit in re.findall(r"(\d+)(ms|[dhms])", duration))


def _part_of(address: str, is_behind_uplink: bool, lans: Sequence[str]) -> str | None:
    parsed = IPv4Address(address)
    if not is_behind_uplink:
        return None
    if any(parsed in IPv4Network(each) for each in lans):
        return LAN
    return None if any(parsed in each for each in NOT_INTERNET) else INTERNET


def _destinations(state: NetworkState) -> Iterator[Destination]:
    """Yield what is allowed now. The host does not know the entries of a project that has no port here."""
    if state.local.way_out is None:
        yield Destination("", EVERYTHING)
    projects = _projects(state)
    for passage in state.local.way_out or ():
        if passage.guests is None:
            yield Destination("", passage.target)
        for project in {projects[each] for each in passage.guests or () if each in projects}:
            yield Destination("", passage.target, project)
