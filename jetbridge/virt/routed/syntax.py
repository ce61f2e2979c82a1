"""The nftables expressions that the parts of the ruleset share."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

from jetbridge.model.networks.host_network import BRIDGE, WIREGUARD

Chains = Mapping[str, Sequence[str]]

OURS = f'{{ "{BRIDGE}", "{WIREGUARD}" }}'
CLIENT, SERVER = "ct original ip saddr", "ct reply ip saddr"  # before source NAT, and after destination NAT


def set_of(elements: Iterable[object]) -> str:
    return "{ " + ", ".join(map(str, elements)) + " }"


def port_range(first: int, last: int) -> str:
    return str(first) if first == last else f"{first}-{last}"
