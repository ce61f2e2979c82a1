"""Records the periods in which reserved devices were not used. Hold ``db.queue.lock`` to begin one."""

from __future__ import annotations

from datetime import datetime
from typing import NamedTuple

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db.tables import unused_reservations
from jetbridge.model.device_category import Category
from jetbridge.model.reservation import Reservation


class Unused(NamedTuple):
    """What is unused of one reservation. The fields are those of ``Period``."""

    devices: int = 0
    category: str = Category.GPU.value
    counted_devices: int = 0


class Period(NamedTuple):
    """A row of ``unused_reservations``. A new one begins whenever the number of unused ``devices`` changes.

    ``counted_devices`` are those among them that are of ``category``. Only their hours count.
    """

    reservation_uuid: str
    name: str
    project_id: str
    user_id: str
    devices: int
    category: str
    counted_devices: int
    started_at: datetime
    ended_at: datetime | None = None


_t = unused_reservations.c
_PERIODS = sa.select(*(_t[name] for name in Period._fields))
_CURRENT = _PERIODS.where(_t.ended_at.is_(None))


def begin(conn: Connection, reservation: Reservation, unused: Unused, now: datetime) -> None:
    period = Period(reservation.id, reservation.name, reservation.project, reservation.user, *unused, now)
    conn.execute(unused_reservations.insert(), period._asdict())


def end(conn: Connection, reservation_uuid: str, time: datetime) -> None:
    is_current = _t.reservation_uuid == reservation_uuid, _t.ended_at.is_(None)
    conn.execute(unused_reservations.update().where(*is_current).values(ended_at=time))


def current(conn: Connection) -> dict[str, Period]:
    """Return the periods that have not ended, by reservation."""
    return {row.reservation_uuid: Period._make(row) for row in conn.execute(_CURRENT)}


def overlapping(
    conn: Connection, start: datetime, until: datetime, category: Category, project_id: str | None
) -> list[Period]:
    query = _PERIODS.where(_t.started_at < until, sa.or_(_t.ended_at.is_(None), _t.ended_at > start))
    query = query.where(_t.category == category.value)
    if project_id is not None:
        query = query.where(_t.project_id == project_id)
    return [Period._make(row) for row in conn.execute(query.order_by(_t.id))]
