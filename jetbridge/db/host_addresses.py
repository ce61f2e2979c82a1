"""The addresses and gateways of hosts and controllers. Guests must not reach the addresses, and neither can be offered."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress
from ipaddress import IPv4Address

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db import routed
from jetbridge.db.codec import from_row, to_row
from jetbridge.db.tables import compute_nodes, host_addresses
from jetbridge.model.networks.routed import HostAddress

_t = host_addresses.c


def replace(conn: Connection, host: str, addresses: Iterable[HostAddress]) -> bool:
    """Replace a host's addresses, and return whether they changed. A gateway that is also its own address counts as that."""
    wanted = {each.address: each for each in sorted(addresses, key=lambda each: not each.is_gateway)}
    stored = {from_row(HostAddress, row) for row in conn.execute(sa.select(host_addresses).where(_t.host == host))}
    if stored == set(wanted.values()):
        return False
    routed.touch(conn)
    conn.execute(host_addresses.delete().where(_t.host == host))
    if wanted:
        conn.execute(host_addresses.insert(), [to_row(host_addresses, each, host=host) for each in wanted.values()])
    return True


def by_host(conn: Connection) -> dict[str, tuple[HostAddress, ...]]:
    found: dict[str, list[HostAddress]] = {}
    for row in conn.execute(sa.select(host_addresses).order_by(_t.host, _t.address)):
        found.setdefault(row.host, []).append(from_row(HostAddress, row))
    return {host: tuple(addresses) for host, addresses in found.items()}


def known(conn: Connection) -> dict[str, tuple[HostAddress, ...]]:
    """Like ``by_host``, and with the one known address of each host that reports none."""
    found, nodes = by_host(conn), compute_nodes.c
    for host, address in conn.execute(sa.select(nodes.host, nodes.host_ip).where(nodes.deleted == 0)):
        with suppress(ValueError):
            found.setdefault(host, (HostAddress(str(IPv4Address(address))),))
    return found
