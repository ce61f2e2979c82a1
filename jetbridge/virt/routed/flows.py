"""Ends the tracked connections of an address that has changed hands. They would keep their NAT, and their direction."""

from __future__ import annotations

import logging
import re
from collections.abc import Collection

from jetbridge.errors import HypervisorError
from jetbridge.model.networks.host_network import NetworkState, NetworkUpdate
from jetbridge.virt.routed.commands import run

logger = logging.getLogger(__name__)

_FILTERS = ("--orig-src", "--orig-dst", "--reply-src", "--reply-dst")
_ENTRY = re.compile(r"src=(\S+) dst=(\S+) .*?src=(\S+) dst=(\S+)")


def end_outdated(before: NetworkState | None, state: NetworkState, update: NetworkUpdate) -> None:
    """Call once the rules of ``state`` are loaded. Errors are logged."""
    if before is None or not (addresses := changed_addresses(before, state, update)):
        return
    try:
        _delete(addresses)
    except HypervisorError as error:
        logger.error("Could not end the connections of addresses that have changed hands: %s", error.message)


def changed_addresses(before: NetworkState, state: NetworkState, update: NetworkUpdate) -> set[str]:
    """Return the fixed addresses that have left their port or host, and the floating IPs that lead elsewhere now."""
    entries = {*before.directory, *state.directory} if update.base is None else update.directory
    (old_fixed, old_floating), (fixed, floating) = _holders(before, entries), _holders(state, entries)
    return {each[0] for each in (old_fixed - fixed) | (old_floating ^ floating)}


def _holders(state: NetworkState, entries: Collection[str]) -> tuple[set[tuple[str, ...]], set[tuple[str, ...]]]:
    """Return the fixed and the floating addresses of the host's ports and of these entries, each with its holder."""
    members = ((address, state.directory.get(address)) for address in entries)
    holders = [
        *((address, one.host, one.floating_ip) for address, one in members if one and one.host != state.local.host),
        *((port.address, port.mac, port.floating_ip) for port in state.local.ports),
    ]
    return (
        {(address, holder) for address, holder, _ in holders},
        {(floating, address, holder) for address, holder, floating in holders if floating},
    )


def _delete(addresses: Collection[str]) -> None:
    """Each command walks the whole table. So one lists it, and only the addresses that it has cost another."""
    selections = set()
    for line in run("conntrack", "--dump", "--family", "ipv4").splitlines():
        if (entry := _ENTRY.search(line)) is None:
            logger.warning("Skipping a tracked connection that cannot be read: %r", line[:200])
        elif found := next((pair for pair in zip(_FILTERS, entry.groups(), strict=True) if pair[1] in addresses), None):
            selections.add(found)
    for option, address in sorted(selections):
        try:
            run("conntrack", "--delete", option, address)
        except HypervisorError as error:
            if " 0 flow entries" not in error.message:  # they have expired, or an earlier selection had them
                logger.error("Could not end the connections of %s, which has changed hands: %s", address, error.message)
