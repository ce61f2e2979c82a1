"""Lists the devices of every kind that servers hold, although their host has lost the card."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Iterator
from typing import Any, NamedTuple

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db import kinds
from jetbridge.db.batches import LookupQuery
from jetbridge.db.holdings import HOST, PORT
from jetbridge.db.tables import device_health, device_holdings
from jetbridge.model.server import Server
from jetbridge.pci.problem import MISSING

Cards = Collection[tuple[int, str]]
"""Compute nodes' IDs, each with a card's address."""

_health, _h = device_health.c, device_holdings.c
_CARDS = sa.select(_health.compute_node_id, _health.address).where(kinds.IS_LOST)
_MISSING_CARDS = _CARDS.where(_health.problem_code == MISSING)
_CARDS_OF_NODES = LookupQuery(_CARDS, _health.compute_node_id)
_HOLDINGS = (
    sa.select(_h.id, _h.instance_uuid, _h.device_key, _h.kind, _h.model)
    .where(_h.ended_at.is_(None), _h.host == HOST)
    .order_by(_h.address)
)


class LostDevice(NamedTuple):
    """``stays`` is set for a drive and for a port's function, which a release does not give back."""

    server: str
    compute_node_id: int
    holding_id: int
    model: str
    stays: bool


def counts(conn: Connection) -> Counter[tuple[str, str]]:
    """Count the lost devices by server and model."""
    return Counter((each.server, each.model) for each in _held(conn, conn.execute(_CARDS).all()))


def holding_ids(conn: Connection) -> set[int]:
    return {each.holding_id for each in _held(conn, conn.execute(_CARDS).all())}


def has_lost_card(conn: Connection) -> bool:
    """Return whether a host has a card that is off the bus, or lacks one that a server holds."""
    return conn.execute(_CARDS.limit(1)).first() is not None


def cards(conn: Connection) -> Cards:
    return {(row.compute_node_id, row.address) for row in conn.execute(_CARDS)}


def missing_cards(conn: Connection) -> Cards:
    """Leave out the cards that are off the bus, which a power cycle brings back."""
    return {(row.compute_node_id, row.address) for row in conn.execute(_MISSING_CARDS)}


def of_servers(conn: Connection, servers: Collection[Server]) -> dict[str, LostDevice]:
    """Return the first lost device of each server that has one on its own host. Without any, this is one statement."""
    nodes = {each.uuid: each.compute_node_id for each in servers if each.compute_node_id and not each.deleted}
    found: dict[str, LostDevice] = {}
    for each in _held(conn, _CARDS_OF_NODES.among(conn, sorted(set(nodes.values())))):
        if nodes.get(each.server) == each.compute_node_id:
            found.setdefault(each.server, each)
    return found


def _held(conn: Connection, rows: Iterable[Any]) -> Iterator[LostDevice]:
    lost = {(row.compute_node_id, row.address) for row in rows}
    for node in sorted({node for node, _ in lost}):
        uses = {(each.server, each.key): each for each in kinds.cards(conn, node) if (node, each.address) in lost}
        for row in conn.execute(_HOLDINGS, {"node": node}).all():
            if use := uses.get((row.instance_uuid, row.device_key)):
                yield LostDevice(row.instance_uuid, node, row.id, row.model, use.is_drive or row.kind == PORT)
