"""Generates device pools from ``pci_devices``. Pools are never stored."""

from __future__ import annotations

from collections.abc import Callable, Collection, Hashable, Iterable, Iterator, Sequence
from functools import lru_cache
from itertools import groupby
from operator import itemgetter
from typing import Any, NamedTuple

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db.batches import FilterableQuery
from jetbridge.db.codec import decoded
from jetbridge.db.pci_devices import CARD, IS_FREE
from jetbridge.db.tables import pci_devices
from jetbridge.pci.device import DeviceType
from jetbridge.pci.pool import Part, Pool, assembled
from jetbridge.pci.wiring import wiring_from_text

_t = pci_devices.c

_KEY: list[Any] = [
    _t.vendor_id,
    _t.product_id,
    _t.numa_node,
    _t.dev_type,
    CARD.label("pool_address"),
    _t.pool_tags,
    _t.parent_ifname,
    _t.rp_uuid,
    _t.kept_for,
]
"""The columns that distinguish a host's pools, as in ``pci.pool.pool_key``."""

_MIN_COLUMNS = [_t.fabric, _t.switch, _t.resource_class, _t.wiring, _t.suspect]
"""For these columns, a pool takes the minimum over its devices."""

_GROUPED = FilterableQuery(
    sa.select(
        _t.compute_node_id,
        *_KEY,
        sa.func.sum(IS_FREE),
        sa.func.count(),
        *(sa.func.min(column) for column in _MIN_COLUMNS),
    )
    .where(_t.deleted == 0)
    .group_by(_t.compute_node_id, *_KEY)
    .order_by(_t.compute_node_id),
    _t.compute_node_id,
)

_AS_JSON = FilterableQuery(
    sa.select(_t.compute_node_id, sa.func.json_group_array(sa.func.json_array(*_KEY, IS_FREE, *_MIN_COLUMNS)))
    .where(_t.deleted == 0)
    .group_by(_t.compute_node_id),
    _t.compute_node_id,
)
"""SQLite returns each host's devices as one JSON string, which is three times faster than grouping them in SQL.

Hosts with identical devices get the same string, so it is parsed once.
"""


class HostPools(NamedTuple):
    """A host's assignable devices, and all of its devices. The latter have no provider and no topology groups."""

    free: tuple[Pool, ...] = ()
    installed: tuple[Pool, ...] = ()


def by_node(conn: Connection, compute_node_ids: Collection[int] | None = None) -> dict[int, tuple[Pool, ...]]:
    """Return the pools of the given hosts, or of all, in one query.

    Only assignable devices are counted, and hosts without any are omitted. The pools and their order match
    ``pci.pool.pools_of``.
    """
    return {node: pools.free for node, pools in with_installed(conn, compute_node_ids).items() if pools.free}


def with_installed(conn: Connection, compute_node_ids: Collection[int] | None = None) -> dict[int, HostPools]:
    """Like ``by_node``, but also return the devices that are not free."""
    wanted = None if compute_node_ids is None else frozenset(compute_node_ids)
    by_devices: dict[Hashable, HostPools] = {}  # hosts with equal devices share their pools
    found: dict[int, HostPools] = {}
    is_sqlite = conn.dialect.name == "sqlite"  # SQLite's rows are grouped in Python, the others in SQL
    groups: Callable[[Any], Iterable[tuple[Any, ...]]] = _groups_from_json if is_sqlite else iter
    for node, devices in (_AS_JSON.rows if is_sqlite else _groups_from_sql)(conn, compute_node_ids):
        if wanted is not None and node not in wanted:
            continue
        if devices not in by_devices:
            rows = list(groups(devices))  # each has the parameters of ``_pool_part``, in order
            free = assembled(_pool_part(*row) for row in rows)
            by_devices[devices] = HostPools(free, tuple(_installed_pool(*row[:7], row[10], row[13]) for row in rows))
        found[node] = by_devices[devices]
    return found


@lru_cache(maxsize=4096)
def _installed_pool(
    vendor_id: str,
    product_id: str,
    numa_node: int | None,
    dev_type: str,
    address: str,
    tags: str,
    parent_ifname: str | None,
    devices: int,
    resource_class: str | None,
) -> Pool:
    """Build the pool of a group's devices, free or not. Cached, because boots do not change it."""
    pool_fields = vendor_id, product_id, numa_node, DeviceType(dev_type), address, devices, decoded(tags), parent_ifname
    return Pool(*pool_fields, resource_class=resource_class)


def _groups_from_sql(
    conn: Connection, compute_node_ids: Collection[int] | None
) -> Iterator[tuple[int, tuple[Any, ...]]]:
    """Group the devices in SQL, which moves that work to the database server."""
    for node, rows in groupby(_GROUPED.rows(conn, compute_node_ids), key=itemgetter(0)):
        yield node, tuple(tuple(row[1:]) for row in rows)


def _groups_from_json(devices: str) -> Iterator[tuple[Any, ...]]:
    """Group one host's devices from their JSON string, with the same result as ``_GROUPED``."""
    members: dict[tuple[Any, ...], list[Sequence[Any]]] = {}
    for device in decoded(devices):
        members.setdefault(tuple(device[: len(_KEY)]), []).append(device[len(_KEY) :])
    for key, group in members.items():
        free, *columns = zip(*group, strict=True)
        minimums = (min((value for value in column if value is not None), default=None) for column in columns)
        yield *key, sum(free), len(group), *minimums


def _pool_part(
    vendor_id: str,
    product_id: str,
    numa_node: int | None,
    dev_type: str,
    address: str,
    tags: str,
    parent_ifname: str | None,
    rp_uuid: str | None,
    kept_for: str | None,
    free: int,
    devices: int,
    fabric: str | None,
    switch: str | None,
    resource_class: str | None,
    wiring: str | None,
    suspect: int | None,
) -> Part:
    pool = Pool(
        vendor_id,
        product_id,
        numa_node,
        DeviceType(dev_type),
        address,
        int(free),
        decoded(tags),
        parent_ifname,
        rp_uuid,
        resource_class=resource_class,
        wiring=wiring_from_text(wiring),
        suspect=bool(suspect),
        kept_for=kept_for,
    )
    return Part(pool, devices, fabric, switch)
