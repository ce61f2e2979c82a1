"""Stores services with their heartbeats and disabled state."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

import sqlalchemy as sa
from sqlalchemy.engine import Connection, Row

from jetbridge import __version__
from jetbridge.db.batches import MAX_IDS, LookupQuery, batches
from jetbridge.db.clock import utcnow
from jetbridge.db.codec import from_row
from jetbridge.db.tables import services
from jetbridge.errors import NotFound

_t = services.c

COMPUTE = "nova-compute"
"""The binary name of the compute agents."""

_NOTE_ABSENCE = services.update().where(_t.absent_since.is_(None)).values(absent_since=_t.last_seen_up)


@dataclass(frozen=True)
class Service:
    """A row of ``services``. ``owner`` is the process that runs it."""

    id: int
    uuid: str
    host: str
    binary: str
    topic: str
    disabled: bool
    disabled_reason: str | None
    forced_down: bool
    last_seen_up: datetime | None
    owner: str | None
    created_at: datetime | None
    updated_at: datetime | None
    version: str | None = None
    absent_since: datetime | None = None

    def is_alive(self, now: datetime, service_down_time: int) -> bool:
        """Return whether the service is not forced down and sent a heartbeat within ``service_down_time`` seconds."""
        if self.forced_down or self.last_seen_up is None:
            return False
        return now - self.last_seen_up <= timedelta(seconds=service_down_time)


def register(
    conn: Connection,
    hosts: Sequence[str],
    binary: str,
    topic: str,
    owner: str,
    new_id: Callable[[], str],
    *,
    now: datetime | None = None,
    is_up: bool = True,
    enable_new: bool = True,
) -> None:
    """Record that the process ``owner`` runs ``binary`` on ``hosts``. Existing rows keep their id and disabled flag.

    Without ``is_up``, they also keep their last heartbeat.
    """
    at = now or utcnow()
    stored = sa.select(_t.host).where(_t.binary == binary, _t.deleted == 0)
    known = set(conn.scalars(stored.where(_t.host.in_(hosts)) if len(hosts) <= MAX_IDS else stored))
    existing = [{"its_host": host} for host in hosts if host in known]
    if existing:
        is_its = _t.binary == binary, _t.deleted == 0, _t.host == sa.bindparam("its_host")
        conn.execute(_NOTE_ABSENCE.where(*is_its), existing)
        conn.execute(
            services.update()
            .where(*is_its)
            .values(owner=owner, topic=topic, last_seen_up=at if is_up else _t.last_seen_up, version=__version__),
            existing,
        )
    fresh = [host for host in dict.fromkeys(hosts) if host not in known]
    if fresh:
        common = {"binary": binary, "topic": topic, "owner": owner, "last_seen_up": at, "created_at": at, "deleted": 0}
        if not enable_new:
            common |= {"disabled": True, "disabled_reason": "new host: check its aggregates, then enable it"}
        conn.execute(
            services.insert(), [{"uuid": new_id(), "host": host, "version": __version__, **common} for host in fresh]
        )


def heartbeat(conn: Connection, *owners: str, now: datetime | None = None) -> int:
    """Refresh the heartbeat of all services of these processes or sessions, and return their number."""
    query = services.update().where(_t.deleted == 0).values(last_seen_up=now or utcnow())
    return sum(conn.execute(query.where(_t.owner.in_(batch))).rowcount for batch in batches(owners))


def extend_heartbeats(conn: Connection, hosts: Sequence[str], now: datetime) -> None:
    """Set the last heartbeat of these hosts' agents to ``now``, so that they stay up for another ``service_down_time``."""
    for batch in batches(hosts):
        chosen = _t.binary == COMPUTE, _t.host.in_(batch), _t.deleted == 0
        conn.execute(_NOTE_ABSENCE.where(*chosen))
        conn.execute(services.update().where(*chosen).values(last_seen_up=now))


def take_absence(conn: Connection, host: str, binary: str) -> datetime | None:
    """Return, only once, when a service that has been registered again was last alive before."""
    chosen = _t.host == host, _t.binary == binary, _t.deleted == 0
    since: datetime | None = conn.scalar(sa.select(_t.absent_since).where(*chosen))
    conn.execute(services.update().where(*chosen).values(absent_since=None))
    return since


def clear_owner(conn: Connection, owner: str) -> None:
    """Clear the services' owner, so that another process can take them over at once. Their last heartbeat stays."""
    conn.execute(services.update().where(_t.owner == owner, _t.deleted == 0).values(owner=None))


def mark_down(conn: Connection, owner: str, hosts: Sequence[str] | None = None) -> None:
    """Mark the services of ``owner``, or only those on ``hosts``, as down without waiting for the heartbeat timeout."""
    chosen = [_t.owner == owner, _t.deleted == 0]
    if hosts is not None:
        chosen.append(_t.host.in_(list(hosts)))
    conn.execute(_NOTE_ABSENCE.where(*chosen))
    conn.execute(services.update().where(*chosen).values(owner=None, last_seen_up=None))


def listing(conn: Connection, *, binary: str | None = None, host: str | None = None) -> list[Service]:
    query = sa.select(services).where(_t.deleted == 0).order_by(_t.id)
    if binary is not None:
        query = query.where(_t.binary == binary)
    if host is not None:
        query = query.where(_t.host == host)
    return [_service(row) for row in conn.execute(query)]


def computes(conn: Connection, hosts: Collection[str] | None = None) -> dict[str, Service]:
    """Return the compute services of the given hosts, or of all, by host."""
    found = conn.execute(_COMPUTES) if hosts is None else _COMPUTES_OF.among(conn, sorted(hosts))
    return {row.host: _service(row) for row in found if hosts is None or row.host in hosts}


def live_hosts(conn: Connection, now: datetime, service_down_time: int) -> frozenset[str]:
    """Return the hosts whose agents are alive."""
    return frozenset(host for host, agent in computes(conn).items() if agent.is_alive(now, service_down_time))


def alive_since(heartbeat_cutoff: datetime) -> sa.ColumnElement[bool]:
    """Return ``Service.is_alive`` as a condition."""
    return sa.and_(_t.deleted == 0, sa.not_(_t.forced_down), _t.last_seen_up >= heartbeat_cutoff)


def live_owners(conn: Connection, owners: Collection[str], heartbeat_cutoff: datetime) -> frozenset[str]:
    """Return those of the processes that run a live service."""
    query = sa.select(_t.owner).where(alive_since(heartbeat_cutoff)).distinct()
    return frozenset(row.owner for row in LookupQuery(query, _t.owner).among(conn, sorted(owners)))


def control_services(conn: Connection) -> list[Service]:
    """Return all services except the compute agents."""
    query = sa.select(services).where(_t.deleted == 0, _t.binary != COMPUTE).order_by(_t.id)
    return [_service(row) for row in conn.execute(query)]


def versions(conn: Connection, heartbeat_cutoff: datetime) -> tuple[int, list[Service]]:
    """Return the number of live services that have this program's version, and the other live services."""
    alive, is_ours = alive_since(heartbeat_cutoff), sa.func.coalesce(_t.version, "") == __version__
    others = conn.execute(sa.select(services).where(alive, sa.not_(is_ours)).order_by(_t.id)).all()
    return conn.execute(sa.select(sa.func.count()).where(alive, is_ours)).scalar_one(), list(map(_service, others))


def unavailable(conn: Connection, binary: str, heartbeat_cutoff: datetime) -> dict[str, Service]:
    """Return, by host, the services that are disabled, forced down or lack a recent heartbeat: usually few."""
    query = (
        sa.select(services)
        .where(_t.binary == binary, _t.deleted == 0, _is_unavailable(heartbeat_cutoff))
        .order_by(_t.id)
    )
    return {row.host: _service(row) for row in conn.execute(query)}


@dataclass(frozen=True)
class ServiceCounts:
    """A cheap summary for detecting changes among services.

    The count ``services`` or the highest id ``newest`` changes when a service is added or removed. ``unavailable`` counts
    the result of ``unavailable()``.
    """

    services: int
    newest: int
    unavailable: int


def counts(conn: Connection, binary: str, heartbeat_cutoff: datetime) -> ServiceCounts:
    count, newest, unavailable_count = conn.execute(_COUNTS, {"kind": binary, "since": heartbeat_cutoff}).one()
    return ServiceCounts(count, newest or 0, int(unavailable_count or 0))


def hosts_of(conn: Connection, binary: str) -> frozenset[str]:
    """Return the hosts that have a service with this binary, in any state."""
    return frozenset(ids_by_host(conn, binary))


def ids_by_host(conn: Connection, binary: str) -> dict[str, int]:
    """Return the ID of each host's service with this binary. The IDs rise in the order of registration."""
    query = sa.select(_t.host, _t.id).where(_t.binary == binary, _t.deleted == 0)
    return {row.host: row.id for row in conn.execute(query)}


def _is_unavailable(heartbeat_cutoff: datetime | sa.BindParameter[datetime]) -> sa.ColumnElement[bool]:
    return sa.or_(_t.disabled, _t.forced_down, _t.last_seen_up.is_(None), _t.last_seen_up < heartbeat_cutoff)


_COMPUTES = sa.select(services).where(_t.binary == COMPUTE, _t.deleted == 0).order_by(_t.id)
_COMPUTES_OF = LookupQuery(_COMPUTES, _t.host)
_COUNTS = sa.select(
    sa.func.count(),
    sa.func.max(_t.id),
    sa.func.sum(sa.case((_is_unavailable(sa.bindparam("since", type_=sa.DateTime())), 1), else_=0)),
).where(_t.binary == sa.bindparam("kind"), _t.deleted == 0)


def get(conn: Connection, key: str | int) -> Service:
    """Return a service by UUID or id. Raises ``NotFound``."""
    condition = _t.id == key if isinstance(key, int) else _t.uuid == key
    row = conn.execute(sa.select(services).where(condition, _t.deleted == 0)).first()
    if row is None:
        raise NotFound(noun="Service", key=key)
    return _service(row)


def find(conn: Connection, host: str, binary: str) -> Service:
    """Raises ``NotFound``."""
    row = conn.execute(sa.select(services).where(_t.host == host, _t.binary == binary, _t.deleted == 0)).first()
    if row is None:
        raise NotFound(noun="Service", key=f"{binary} on host {host}")
    return _service(row)


def set_disabled(
    conn: Connection, key: str | int, disabled: bool, reason: str | None = None, *, now: datetime | None = None
) -> Service:
    """Disable or enable a service. A disabled host gets no new servers. Raises ``NotFound``."""
    service = get(conn, key)
    conn.execute(
        services.update()
        .where(_t.id == service.id)
        .values(disabled=disabled, disabled_reason=reason if disabled else None, updated_at=now or utcnow())
    )
    if not disabled:
        conn.execute(services.update().where(_t.id == service.id).values(should_be_empty=False))
    return get(conn, service.id)


def set_should_be_empty(conn: Connection, host: str, value: bool) -> None:
    """Record that a drain of the host has begun, or was cancelled."""
    is_agent = _t.host == host, _t.binary == COMPUTE, _t.deleted == 0
    conn.execute(services.update().where(*is_agent).values(should_be_empty=value))


def set_forced_down(conn: Connection, key: str | int, forced_down: bool, *, now: datetime | None = None) -> Service:
    """Set or clear the flag that marks a service as down despite its heartbeats. Raises ``NotFound``."""
    service = get(conn, key)
    conn.execute(
        services.update().where(_t.id == service.id).values(forced_down=forced_down, updated_at=now or utcnow())
    )
    return get(conn, service.id)


def delete(conn: Connection, key: str | int, *, now: datetime | None = None) -> None:
    """Soft-delete a service. Raises ``NotFound``."""
    service = get(conn, key)
    conn.execute(
        services.update().where(_t.id == service.id).values(deleted=_t.id, owner=None, updated_at=now or utcnow())
    )


def _service(row: Row[Any]) -> Service:
    return from_row(Service, row)
