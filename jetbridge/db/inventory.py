"""Counts the fleet's devices by host, model and state."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import datetime, timedelta

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db import services
from jetbridge.db.holdings import PCI
from jetbridge.db.kinds import FREE, KINDS, OFFLINE, DeviceGroup
from jetbridge.db.tables import compute_nodes
from jetbridge.views.states import FleetHostState

HOST_STATES: tuple[FleetHostState, ...] = ("up", "down", "disabled")
UP, DOWN, DISABLED = HOST_STATES


@dataclass
class HostInventory:
    id: int
    name: str
    state: FleetHostState
    devices: Counter[DeviceGroup] = field(default_factory=Counter)


def by_host(conn: Connection, now: datetime, service_down_time: int, only: int | None = None) -> list[HostInventory]:
    """Return every host by name. With ``only``, return that compute node and count by address."""
    unavailable = services.unavailable(conn, services.COMPUTE, now - timedelta(seconds=service_down_time))
    states = {name: DISABLED if agent.is_alive(now, service_down_time) else DOWN for name, agent in unavailable.items()}
    query = sa.select(compute_nodes.c.id, compute_nodes.c.host).where(compute_nodes.c.deleted == 0)
    if only is not None:
        query = query.where(compute_nodes.c.id == only)
    hosts = {node: HostInventory(node, name, states.get(name, UP)) for node, name in conn.execute(query)}
    for node, group, count in (each for kind in KINDS for each in kind.counts(conn, only)):
        if count > 0 and (host := hosts.get(node)):
            host.devices[group._replace(state=OFFLINE) if group.state == FREE and host.state != UP else group] += count
    return sorted(hosts.values(), key=lambda host: host.name)


def other_devices(hosts: Iterable[HostInventory]) -> dict[str, Counter[str]]:
    """Count the hosts' devices by kind and state, except PCI devices."""
    counts: dict[str, Counter[str]] = {}
    for group, count in (each for host in hosts for each in host.devices.items() if each[0].kind != PCI):
        counts.setdefault(group.kind, Counter())[group.state] += count
    return counts
