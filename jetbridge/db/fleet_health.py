"""Summarises the fleet for ``status`` and ``audit``. The database does the counting, so healthy hosts add no rows to the results."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass
from datetime import datetime, timedelta

import sqlalchemy as sa

from jetbridge.db.connection import Connection
from jetbridge.db.services import COMPUTE, alive_since
from jetbridge.db.tables import (
    claims,
    compute_nodes,
    instances,
    operations,
    pci_devices,
    provider_reports,
    services,
    volumes,
)
from jetbridge.db.tables.servers import NOT_DELETED
from jetbridge.model.operation import UNFINISHED
from jetbridge.model.volume import VolumeStatus

_n, _s, _d, _r = compute_nodes.c, services.c, pci_devices.c, provider_reports.c


@dataclass(frozen=True)
class FleetHealth:
    """``devices`` counts the PCI devices of hosts that are up by status, and ``conditions`` those of all hosts."""

    hosts: int
    up: int
    reported: int
    devices: Counter[str]
    conditions: Counter[str]
    paused_on_full_disk: dict[str, int]
    report_errors: dict[str, str]
    probe_errors: dict[str, str]
    helper_problems: dict[str, str]
    network_problems: dict[str, str]
    replaced_code: dict[str, str]
    down_hosts: list[str]


def read(conn: Connection, heartbeat_cutoff: datetime) -> FleetHealth:
    exists, is_up = _n.deleted == 0, _is_up(heartbeat_cutoff)
    hosts, up, reported = conn.execute(
        sa.select(sa.func.count(), _count(is_up), _count(_n.reported)).where(exists)
    ).one()

    host_is_up = _d.compute_node_id.in_(sa.select(_n.id).where(exists, is_up))
    counts = sa.select(_d.status, _d.condition, sa.func.count(), _count(host_is_up)).where(_d.deleted == 0)
    devices, conditions = Counter[str](), Counter[str]()
    for status, condition, total, on_up_hosts in conn.execute(counts.group_by(_d.status, _d.condition)):
        devices[status] += on_up_hosts
        conditions[condition] += total

    paused = sa.select(instances.c.host, sa.func.count()).where(NOT_DELETED, instances.c.paused_on_full_disk)
    report_errors = sa.select(_n.host, _r.error).where(exists, _r.compute_node_id == _n.id, _r.error.is_not(None))
    probe_errors = sa.select(_n.host, _n.probe_error).where(exists, _n.probe_error.is_not(None))
    helper_problems = sa.select(_n.host, _n.helper_problem).where(exists, is_up, _n.helper_problem.is_not(None))
    network_problems = sa.select(_n.host, _n.network_problem).where(exists, is_up, _n.network_problem.is_not(None))
    replaced_code = sa.select(_n.host, _n.replaced_code).where(exists, is_up, _n.replaced_code.is_not(None))
    return FleetHealth(
        hosts=hosts,
        up=up,
        reported=reported,
        devices=+devices,
        conditions=conditions,
        paused_on_full_disk=dict(conn.execute(paused.group_by(instances.c.host)).all()),
        report_errors=dict(conn.execute(report_errors.order_by(_n.id)).all()),
        probe_errors=dict(conn.execute(probe_errors.order_by(_n.id)).all()),
        helper_problems=dict(conn.execute(helper_problems.order_by(_n.id)).all()),
        network_problems=dict(conn.execute(network_problems.order_by(_n.id)).all()),
        replaced_code=dict(conn.execute(replaced_code.order_by(_n.id)).all()),
        down_hosts=down_hosts(conn, heartbeat_cutoff) if up < hosts else [],
    )


def down_hosts(conn: Connection, heartbeat_cutoff: datetime, limit: int | None = None) -> list[str]:
    query = sa.select(_n.host).where(_n.deleted == 0, ~_is_up(heartbeat_cutoff))
    return list(conn.scalars(query.order_by(_n.host).limit(limit)))


def failed_drains(conn: Connection) -> set[str]:
    """Return the hosts that a drain should have emptied, and that still have a server or a volume."""
    has_server = sa.exists().where(claims.c.compute_node_id == _n.id, claims.c.kept_until.is_(None))
    has_volume = sa.exists().where(volumes.c.host == _n.host, volumes.c.status != VolumeStatus.DELETING.value)
    is_draining = sa.exists().where(operations.c.instance_uuid == _n.uuid, operations.c.state.in_(UNFINISHED))
    drained = sa.select(_s.host).where(_s.should_be_empty, _s.deleted == 0)
    query = sa.select(_n.host).where(_n.deleted == 0, _n.host.in_(drained), ~is_draining, has_server | has_volume)
    return set(conn.scalars(query))


def all_up(conn: Connection, now: datetime, down_seconds: float) -> bool:
    return not down_hosts(conn, now - timedelta(seconds=down_seconds), 1)


def host_names(conn: Connection) -> list[str]:
    return list(conn.execute(sa.select(_n.host).where(_n.deleted == 0)).scalars())


def _is_up(heartbeat_cutoff: datetime) -> sa.ColumnElement[bool]:
    return _n.host.in_(sa.select(_s.host).where(_s.binary == COMPUTE, alive_since(heartbeat_cutoff)))


def _count(condition: sa.ColumnElement[bool]) -> sa.ColumnElement[int]:
    return sa.func.count(sa.case((condition, 1)))
