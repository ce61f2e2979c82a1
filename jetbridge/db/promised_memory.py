"""Reads how much of a host's memory its servers and reservations count on."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db import claims, request_specs, reservation_members, reservations
from jetbridge.db.compute_nodes import ComputeNode
from jetbridge.db.tables.servers import NOT_DELETED, instances
from jetbridge.model.claim import Claim
from jetbridge.model.footprint import restored
from jetbridge.model.host_reserve import Promised, physical_mb
from jetbridge.model.reservation import Reservation
from jetbridge.model.server import VmState

_WITHOUT_HOST = sa.select(instances.c.uuid).where(
    NOT_DELETED, instances.c.compute_node_id.is_(None), instances.c.vm_state != VmState.ERROR.value
)


def read(conn: Connection, node: ComputeNode, now: datetime) -> Promised:
    ratio = node.ram_allocation_ratio
    live = [claim for claim in claims.of_node(conn, node.id) if claim.live]
    held = sum(physical_mb(claim.spec, ratio) for claim in live)
    full_sizes = [physical_mb(restored(claim.spec), ratio) for claim in live]
    beside_the_others = [
        held + full - physical_mb(claim.spec, ratio) for claim, full in zip(live, full_sizes, strict=True)
    ]
    without_host = request_specs.get_many(conn, conn.execute(_WITHOUT_HOST).scalars().all())
    arriving = [physical_mb(restored(spec), ratio) for spec in without_host.values()]
    starts = (*full_sizes, *beside_the_others, sum(full_sizes), *arriving)
    return Promised(held, _during_reservations(conn, node, live, now), starts)


def _during_reservations(conn: Connection, node: ComputeNode, live: Sequence[Claim], now: datetime) -> int:
    """Return the most that the reservations need at once, beside the servers that run outside them."""
    granted = [reservation for reservation in reservations.current(conn, now) if node.host in reservation.hosts]
    if not granted:
        return 0
    ratio = node.ram_allocation_ratio
    peak = max(_reserved_at(reservation.start, granted, node) for reservation in granted)
    granted_ids = {reservation.id for reservation in granted}
    member_of = reservation_members.current(conn, now)
    outside = [claim for claim in live if member_of.get(claim.server.uuid) not in granted_ids]
    return peak + sum(physical_mb(claim.spec, ratio) for claim in outside)


def _reserved_at(moment: datetime, granted: Sequence[Reservation], node: ComputeNode) -> int:
    return sum(
        physical_mb(reservation.spec, node.ram_allocation_ratio) * reservation.hosts.count(node.host)
        for reservation in granted
        if reservation.start <= moment < reservation.end
    )
