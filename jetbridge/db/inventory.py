"""Counts the fleet's devices by host, model and state, across PCI devices, vGPUs and accelerators."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import cache
from typing import NamedTuple

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db import services
from jetbridge.db.codec import decoded
from jetbridge.db.holdings import ACCELERATOR, PCI, VGPU
from jetbridge.db.pci_devices import RESERVED_UNTIL_CLEANED
from jetbridge.db.tables import (
    accelerators,
    attach_handles,
    compute_nodes,
    device_health,
    pci_devices,
    vgpu_cards,
    vgpus,
)
from jetbridge.pci import problem
from jetbridge.products import product_name

FREE, USED, BLOCKED, CLEANING, FAULTY, OFFLINE = STATES = ("free", "used", "blocked", "cleaning", "faulty", "offline")
"""Blocked: a related function is in use. Offline: the device or its host is disabled, or the host is down."""

UP, DOWN, DISABLED = HOST_STATES = ("up", "down", "disabled")

_health = device_health.c
_HELD_BACK = sa.case((_health.problem.contains(f'"{problem.DISABLED}"'), OFFLINE), else_=FAULTY)


def _health_of(node: sa.Column[int], address: sa.Column[str]) -> sa.ColumnElement[bool]:
    return sa.and_(_health.compute_node_id == node, _health.address == address, _health.problem.is_not(None))


_d, _a, _h = pci_devices.c, accelerators.c, attach_handles.c
_PCI_STATE = sa.case(
    (_d.instance_uuid.is_not(None), USED),
    (sa.or_(_d.condition == "cleaning", RESERVED_UNTIL_CLEANED), CLEANING),
    (_d.condition == "disabled", OFFLINE),
    (_d.condition.not_in(("ok", "accelerator")), FAULTY),
    (sa.or_(_d.status != "available", _d.condition == "accelerator"), BLOCKED),
    else_=FREE,
)
_HANDLE_STATE = sa.case(
    (_h.arq_uuid.is_not(None), USED),
    (_h.condition == "cleaning", CLEANING),
    (_h.condition != "ok", _HELD_BACK),
    (sa.not_(_a.enabled), OFFLINE),
    else_=FREE,
)
_FUNCTIONS = {
    PCI: sa.select(_d.compute_node_id, _d.address, _d.vendor_id, _d.product_id, _PCI_STATE.label("state"))
    .where(_d.deleted == 0)
    .subquery(),
    ACCELERATOR: sa.select(_a.compute_node_id, _h.address, _a.vendor_id, _a.product_id, _HANDLE_STATE.label("state"))
    .join_from(accelerators, attach_handles, _h.accelerator_id == _a.id)
    .outerjoin(device_health, _health_of(_a.compute_node_id, _h.address))
    .subquery(),
}


class DeviceGroup(NamedTuple):
    """``address`` is empty in counts of the whole fleet."""

    kind: str
    model: str
    state: str
    address: str = ""


@dataclass
class HostInventory:
    id: int
    name: str
    state: str
    devices: Counter[DeviceGroup] = field(default_factory=Counter)


def by_host(conn: Connection, now: datetime, service_down_time: int, only: int | None = None) -> list[HostInventory]:
    """Return every host by name. With ``only``, return that compute node and count by address."""
    unavailable = services.unavailable(conn, services.COMPUTE, now - timedelta(seconds=service_down_time))
    states = {name: DISABLED if agent.is_alive(now, service_down_time) else DOWN for name, agent in unavailable.items()}
    query = sa.select(compute_nodes.c.id, compute_nodes.c.host).where(compute_nodes.c.deleted == 0)
    if only is not None:
        query = query.where(compute_nodes.c.id == only)
    hosts = {node: HostInventory(node, name, states.get(name, UP)) for node, name in conn.execute(query)}
    for node, group, count in (*_functions(conn, only), *_vgpus(conn, only)):
        if count > 0 and (host := hosts.get(node)):
            host.devices[group._replace(state=OFFLINE) if group.state == FREE and host.state != UP else group] += count
    return sorted(hosts.values(), key=lambda host: host.name)


def _functions(conn: Connection, only: int | None) -> Iterator[tuple[int, DeviceGroup, int]]:
    named = cache(product_name)
    for kind, rows in _FUNCTIONS.items():
        columns = rows.c.compute_node_id, rows.c.vendor_id, rows.c.product_id, rows.c.state
        query = sa.select(sa.func.count(), *columns).group_by(*columns)
        if only is not None:
            query = query.add_columns(rows.c.address).group_by(rows.c.address).where(rows.c.compute_node_id == only)
        for count, node, vendor, product, *rest in conn.execute(query):
            yield node, DeviceGroup(kind, named(vendor, product), *rest), count


def _vgpus(conn: Connection, only: int | None) -> Iterator[tuple[int, DeviceGroup, int]]:
    key = vgpus.c.compute_node_id, vgpus.c.card, vgpus.c.type
    owned = sa.select(*key, sa.func.count()).where(vgpus.c.instance_uuid.is_not(None)).group_by(*key)
    cards = sa.select(
        vgpu_cards.c.compute_node_id,
        vgpu_cards.c.name,
        vgpu_cards.c.address,
        vgpu_cards.c.types,
        _health.ids,
        _HELD_BACK,
    )
    cards = cards.outerjoin_from(
        vgpu_cards, device_health, _health_of(vgpu_cards.c.compute_node_id, vgpu_cards.c.address)
    )
    if only is not None:
        owned, cards = owned.where(vgpus.c.compute_node_id == only), cards.where(vgpu_cards.c.compute_node_id == only)
    in_use = {tuple(row[:3]): row[3] for row in conn.execute(owned)}
    parsed = cache(decoded)
    for node, card, address, types, unhealthy_ids, state in conn.execute(cards):
        place = "" if only is None else address or card
        if unhealthy_ids:  # it offers no vGPUs, so the card itself is counted
            yield node, DeviceGroup(VGPU, product_name(*unhealthy_ids.split(":")), state, place), 1
        for each in parsed(types):
            used = in_use.get((node, card, each["type"]), 0)
            group = DeviceGroup(VGPU, each["name"] or each["type"], USED, place)
            yield node, group, used
            yield node, group._replace(state=FREE), (each["total"] or 0) - used
