"""A server's fixed and floating IP addresses, as the Compute API shows them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from jetbridge.db import floating_ips, routed
from jetbridge.db.connection import Connection
from jetbridge.model.networks.routed import LIBVIRT_DEFAULT_ID, NETWORK_ID, shown_name
from jetbridge.model.server import Server, VmState


@dataclass(frozen=True)
class Addresses:
    """What the addresses of some servers depend on, besides their NICs. ``floating`` is by port id."""

    has_routed: bool = False
    floating: Mapping[str, str] = field(default_factory=dict)

    @classmethod
    def read(cls, conn: Connection, servers: Sequence[Server]) -> Addresses:
        nics = [nic for server in servers for nic in server.networks]
        found = floating_ips.of_ports(
            conn, [nic.port_id for nic in nics if nic.port_id and nic.network_id == NETWORK_ID]
        )
        is_renamed = any(nic.network_id == LIBVIRT_DEFAULT_ID for nic in nics) and routed.get(conn) is not None
        return cls(is_renamed, {port_id: each.address for port_id, each in found.items()})

    def of(self, server: Server) -> dict[str, list[Any]]:
        """Return the server's IP addresses by network name."""
        found: dict[str, list[Any]] = {}
        never_built = server.vm_state is VmState.ERROR and server.launched_at is None
        for nic in server.networks:
            typed = [(address, "fixed") for address in nic.fixed_ips]
            if floating := self.floating.get(nic.port_id or ""):
                typed.append((floating, "floating"))
            found.setdefault(shown_name(nic, has_routed=self.has_routed), []).extend(
                {
                    "version": 6 if ":" in address else 4,
                    "addr": address,
                    "OS-EXT-IPS:type": kind,
                    "OS-EXT-IPS-MAC:mac_addr": nic.mac,
                }
                for address, kind in (() if never_built else typed)
            )
        return found
