"""Stores the load of servers: the latest sample, a week of history, and the busy time of each device holding.

An agent stores the samples of all its servers with a fixed number of statements.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime, time, timedelta
from typing import Any, NamedTuple

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db.batches import LookupQuery, batches, one_of
from jetbridge.db.tables import (
    NOT_DELETED,
    device_holdings,
    holding_load,
    instance_actions,
    instances,
    load_history,
    operations,
    server_load,
)
from jetbridge.model.device_category import Category
from jetbridge.model.guests.load import HISTORY, Load, Sample, merged, step_of
from jetbridge.model.idle import RELEASABLE, WARNING_ACTION, Idleness
from jetbridge.model.operation import UNFINISHED


class Latest(NamedTuple):
    """A row of ``server_load``. It says nothing about the server after ``valid_until``."""

    sampled_at: datetime
    valid_until: datetime
    load: Load = Load()
    idleness: Idleness = Idleness()
    postponed_until: datetime | None = None
    gpu_report: str | None = None


class Point(NamedTuple):
    """One step of the history. ``seconds`` exceeds the step where a host's passes are further apart."""

    start: datetime
    seconds: float
    load: Load


class BusyTime(NamedTuple):
    measured_seconds: float
    busy_seconds: float


_l, _p, _b, _h = server_load.c, load_history.c, holding_load.c, device_holdings.c
_i, _a = instances.c, instance_actions.c
_NO_IDLENESS = {"idle_since": None, "idle_until": None, "release_at": None}
_NOW: Any = sa.bindparam("now", type_=_l.sampled_at.type)
_TIME: Any = sa.bindparam("time", type_=_l.sampled_at.type)

_LATEST = LookupQuery(sa.select(server_load), _l.instance_uuid)
_CURRENT = sa.select(server_load).where(
    _i.uuid == _l.instance_uuid, NOT_DELETED, _i.host.is_not(None), _i.footprint.is_distinct_from("disks_only"),
    _l.valid_until > _NOW,
)  # fmt: skip
_ACTED = sa.exists().where(_a.instance_uuid == _l.instance_uuid, _a.action != WARNING_ACTION)
_ACTED_SINCE = sa.or_(  # as two conditions, so that each uses the index of the finish time
    _ACTED.where(_a.finish_time > _l.sampled_at), _ACTED.where(_a.finish_time.is_(None), _a.start_time > _l.sampled_at)
)
_IN_OPERATION = sa.exists().where(
    operations.c.instance_uuid == _l.instance_uuid, one_of(operations.c.state, UNFINISHED)
)
_WARNED = _CURRENT.where(
    _l.release_at.is_not(None), _l.sampled_at <= _NOW, one_of(_i.vm_state, RELEASABLE), ~_IN_OPERATION, ~_ACTED_SINCE
)
_SERVERS: Any = sa.bindparam("servers", expanding=True)
_STEPS = sa.select(load_history).where(_p.instance_uuid.in_(_SERVERS), _p.start_at == _TIME)
_HOLDINGS = (
    sa.select(_h.id, _h.instance_uuid, _b.measured_seconds, _b.busy_seconds)
    .outerjoin_from(device_holdings, holding_load, sa.and_(_b.holding_id == _h.id, _b.day == _TIME))
    .where(_h.instance_uuid.in_(_SERVERS), _h.ended_at.is_(None), _h.category == Category.GPU.value)
)


class _Writer:
    """Inserts and updates rows of a table, each kind with one statement."""

    def __init__(self, table: sa.Table) -> None:
        self._key = {column.name: f"old_{column.name}" for column in table.primary_key}
        self._insert = table.insert()
        self._update = table.update().where(*(table.c[name] == sa.bindparam(old) for name, old in self._key.items()))

    def write(self, conn: Connection, rows: Sequence[tuple[bool, Mapping[str, Any]]]) -> None:
        """Each row comes with whether it exists."""
        if new := [row for exists, row in rows if not exists]:
            conn.execute(self._insert, new)
        if old := [{self._key.get(name, name): value for name, value in row.items()} for exists, row in rows if exists]:
            conn.execute(self._update, old)


_LATEST_WRITER, _HISTORY_WRITER, _BUSY_WRITER = map(_Writer, (server_load, load_history, holding_load))


def stored(conn: Connection, server_uuids: Collection[str]) -> dict[str, Latest]:
    """Return the rows of these servers, however old they are."""
    return {row.instance_uuid: _latest(row) for row in _LATEST.among(conn, list(server_uuids))}


def current(conn: Connection, now: datetime) -> list[tuple[tuple[str, str, str], Latest]]:
    """Return the rows that still describe their servers, each with the server's UUID, name and project."""
    rows = conn.execute(_CURRENT.add_columns(_i.display_name, _i.project_id), {"now": now})
    return [((row.instance_uuid, row.display_name, row.project_id), _latest(row)) for row in rows]


def warned(conn: Connection, now: datetime) -> dict[str, Latest]:
    """Return the current rows with a warning, unless the server is busy, or an action such as a restart followed the sample."""
    return {row.instance_uuid: _latest(row) for row in conn.execute(_WARNED, {"now": now})}


def save(conn: Connection, rows: Mapping[str, Latest], existing: Collection[str]) -> None:
    """Store the servers' latest samples. It leaves their postponements alone, which the API may be changing."""
    _LATEST_WRITER.write(conn, [(uuid in existing, _columns(uuid, each)) for uuid, each in rows.items()])


def postpone(conn: Connection, server_uuid: str, until: datetime, now: datetime) -> None:
    """Withdraw the server's warning, and allow no new one before ``until``."""
    if not stored(conn, [server_uuid]):
        save(conn, {server_uuid: Latest(now, now)}, ())
    conn.execute(
        server_load.update().where(_l.instance_uuid == server_uuid), {"postponed_until": until, "release_at": None}
    )


def forget_gpus(conn: Connection, server_uuid: str) -> None:
    """Drop what the server's guest has reported, because it starts anew."""
    unknown = {"gpu_report": None, "gpu": None, "gpu_peak": None}
    conn.execute(server_load.update().where(_l.instance_uuid == server_uuid), unknown)


def forget_idleness(conn: Connection) -> None:
    """End the idle periods and the warnings of all servers."""
    conn.execute(server_load.update(), _NO_IDLENESS)


def add_to_history(conn: Connection, samples: Mapping[str, Sample], now: datetime) -> None:
    """Merge samples that end at ``now`` into the present step."""
    start, rows = step_of(now), []
    found = {row.instance_uuid: row for row in _of_servers(conn, _STEPS, samples, start)}
    for uuid, (seconds, load, *_) in samples.items():
        if (before := found.get(uuid)) is not None:
            seconds, load = seconds + before.seconds, merged(_load(before), before.seconds, load, seconds)
        rows.append((uuid in found, {"instance_uuid": uuid, "start_at": start, "seconds": seconds, **load._asdict()}))
    _HISTORY_WRITER.write(conn, rows)


def add_busy_time(conn: Connection, samples: Mapping[str, Sample], now: datetime) -> None:
    """Credit the samples that have GPU figures to the devices that their servers hold."""
    day, rows = datetime.combine(now.date(), time()), []
    shares = {uuid: each.busy_share for uuid, each in samples.items() if each.busy_share is not None}
    for holding, uuid, measured, busy in _of_servers(conn, _HOLDINGS, shares, day):
        seconds = samples[uuid].seconds
        totals = BusyTime((measured or 0) + seconds, (busy or 0) + seconds * shares[uuid])
        rows.append((measured is not None, {"holding_id": holding, "day": day, **totals._asdict()}))
    _BUSY_WRITER.write(conn, rows)


def history(conn: Connection, server_uuid: str, since: datetime) -> list[Point]:
    query = sa.select(load_history).where(_p.instance_uuid == server_uuid, _p.start_at >= step_of(since))
    return [Point(row.start_at, row.seconds, _load(row)) for row in conn.execute(query.order_by(_p.start_at))]


def busy_times(
    conn: Connection, start: datetime, end: datetime, project_id: str | None = None
) -> dict[tuple[int, datetime], BusyTime]:
    """Return the busy time by holding and day, for the days that overlap the period."""
    query = sa.select(holding_load).where(_b.day >= datetime.combine(start.date(), time()), _b.day < end)
    if project_id is not None:
        query = query.where(_b.holding_id == _h.id, _h.project_id == project_id)
    return {(holding, day): BusyTime(*seconds) for holding, day, *seconds in conn.execute(query)}


def purge(conn: Connection, now: datetime) -> None:
    """Delete what is older than the history. Each server then has about a thousand rows at most."""
    cutoff = now - HISTORY - timedelta(hours=1)
    conn.execute(load_history.delete().where(_p.start_at < cutoff))
    conn.execute(server_load.delete().where(_l.sampled_at < cutoff, sa.func.coalesce(_l.postponed_until, cutoff) < now))


def _of_servers(conn: Connection, query: sa.Select[Any], servers: Collection[str], at: datetime) -> list[Any]:
    return [row for batch in batches(list(servers)) for row in conn.execute(query, {"servers": batch, "time": at})]


def _load(row: Any) -> Load:
    return Load(row.gpu, row.gpu_peak, row.cpu, row.disk, row.network)


def _latest(row: Any) -> Latest:
    idleness = Idleness(row.idle_since, row.idle_until, row.release_at)
    return Latest(row.sampled_at, row.valid_until, _load(row), idleness, row.postponed_until, row.gpu_report)


def _columns(server_uuid: str, latest: Latest) -> dict[str, Any]:
    times = {"sampled_at": latest.sampled_at, "valid_until": latest.valid_until}
    idleness = dict(zip(_NO_IDLENESS, latest.idleness, strict=True))
    reported = {**latest.load._asdict(), "gpu_report": latest.gpu_report}
    return {"instance_uuid": server_uuid, **times, **reported, **idleness}
