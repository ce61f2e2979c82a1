"""Fits the MTU of the WireGuard device to the smallest path to any peer.

The MTU of this host's own link is only an upper bound: a switch or the peer's NIC drops larger frames silently.
"""

from __future__ import annotations

import time
from collections.abc import Mapping
from dataclasses import dataclass

from jetbridge.model.networks.host_network import WIREGUARD, NetworkState
from jetbridge.virt.routed import echo, wireguard
from jetbridge.virt.routed.commands import run
from jetbridge.virt.routed.lan import Lan

ETHERNET = 1500
"""A path whose peer answers no ping is taken to carry at most this."""
KEEP_SECONDS = 600.0
_COMMON_SIZES = (9000, 8950, 8896, 4000, 2044, 1580, ETHERNET, 1492, 1460, 1450, 1442, 1420, 1400, 1380, 1280)


@dataclass(frozen=True)
class _Path:
    limit: int
    mtu: int
    valid_until: float


class PathMtus:
    """Measures a path again when this host's route to it changes, and after ``KEEP_SECONDS``."""

    def __init__(self) -> None:
        self._paths: dict[str, _Path] = {}

    def fit(self, state: NetworkState) -> None:
        """Raises ``HypervisorError`` or ``OSError``."""
        if not state.peers or (current := Lan.read().mtu(WIREGUARD)) is None:
            return
        self._update(limits(state))
        smallest = min((path.mtu for path in self._paths.values()), default=ETHERNET)
        if (wanted := smallest - wireguard.OVERHEAD) != current:
            run("ip", "link", "set", WIREGUARD, "mtu", str(wanted))

    def _update(self, current: Mapping[str, int]) -> None:
        now = time.monotonic()
        known = {address: path for address, path in self._paths.items() if path.limit == current.get(address)}
        due = {
            address: limit
            for address, limit in current.items()
            if address not in known or known[address].valid_until < now
        }
        measured = measure(due)
        for address, limit in due.items():
            if address in measured:
                known[address] = _Path(limit, measured[address], now + KEEP_SECONDS)
            else:  # a peer that is down keeps its last result
                mtu = known[address].mtu if address in known else min(limit, ETHERNET)
                known[address] = _Path(limit, mtu, now + KEEP_SECONDS / 10)
        self._paths = known


def limits(state: NetworkState) -> dict[str, int]:
    """Return the largest useful packet for each peer's address: what the route carries, and what guests can fill."""
    sessions, found = wireguard.read().peers, {}
    for peer in state.peers.values():
        # Only our own machines are pinged, and not the router of a peer behind NAT.
        in_use = sessions[peer.key].address if peer.key in sessions else None
        address = in_use if in_use in state.machines.addresses else peer.address
        if address is not None and (mtu := echo.route_mtu(address)):
            found[address] = min(mtu, state.local.mtu + wireguard.OVERHEAD)
    return found


def measure(largest: Mapping[str, int]) -> dict[str, int]:
    """Return the largest packet that each address answers, of its given size and the common smaller ones."""
    replies = echo.answered(largest.items())
    short = {address: limit for address, limit in largest.items() if (address, limit) not in replies}
    replies |= echo.answered([(each, size) for each, limit in short.items() for size in _COMMON_SIZES if size < limit])
    return dict(sorted(replies))
