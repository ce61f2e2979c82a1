"""Reads the holdings as turns: who had each device from when to when, and until when its holder may keep it."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from datetime import datetime
from functools import cache
from typing import Any, NamedTuple

import sqlalchemy as sa

from jetbridge.db import lost_devices, queue_inputs, reservation_members
from jetbridge.db.codec import flavor_from_text
from jetbridge.db.connection import Connection
from jetbridge.db.gpus import Gpus
from jetbridge.db.tables import device_holdings, instance_extra, instances
from jetbridge.model.waiting import is_preemptible


class Turn(NamedTuple):
    """One GPU in one server's hands. The fields from ``server`` on are set only while the turn lasts.

    Its ``end`` is then the deadline, if any. A turn ``is_stranded`` if its host is down or has lost the card.
    ``reservations`` has the one in which it runs, and those that it carries on into.
    """

    model: str
    host: str
    address: str
    project: str
    user: str
    start: datetime
    end: datetime | None
    server: str = ""
    name: str = ""
    reservations: tuple[str, ...] = ()
    is_stranded: bool = False
    is_preemptible: bool = False
    is_borrowed: bool = False


_h, _i, _x = device_holdings.c, instances.c, instance_extra.c
_COLUMNS = _h.kind, _h.model, _h.host, _h.address, _h.project_id, _h.user_id, _h.started_at
_CURRENT = (
    sa.select(_h.id, _h.instance_uuid, _i.display_name, _x.flavor, _i.loan_asked_at, *_COLUMNS)
    .where(_h.ended_at.is_(None), _i.uuid == _h.instance_uuid, _x.instance_uuid == _h.instance_uuid)
    .order_by(_h.id)
)
_CHECKSUM = sa.select(*(sa.select(sa.func.max(column)).scalar_subquery() for column in (_h.id, _h.ended_at)))


def checksum(conn: Connection) -> tuple[Any, ...]:
    """Return a value that changes when a turn begins or ends."""
    return tuple(conn.execute(_CHECKSUM).one())


def ended(conn: Connection, gpus: Gpus, after: datetime, until: datetime | None = None) -> Iterator[Turn]:
    """Yield the turns that ended in the period, without loading them all at once."""
    query = sa.select(*_COLUMNS, _h.ended_at).where(_h.ended_at > after)
    if until is not None:
        query = query.where(_h.ended_at <= until)
    for kind, model, *rest in conn.execute(query.execution_options(yield_per=1000)):
        if gpus.include(kind, model):
            yield Turn(model, *rest)


def current(conn: Connection, gpus: Gpus, down_hosts: Collection[str], now: datetime) -> Iterator[Turn]:
    timers, members = queue_inputs.timers(conn), reservation_members.read(conn, now)
    lost, flavor_of = lost_devices.holding_ids(conn), cache(flavor_from_text)
    for holding, server, name, flavor, loan, kind, model, host, address, project, user, start in conn.execute(_CURRENT):
        if not gpus.include(kind, model):
            continue
        timer, member = timers.get(server), members.get(server)
        ends = timer.deadline(flavor_of(flavor)) if timer else None, member.until if member else None
        is_stranded = host in down_hosts or holding in lost
        end = min((max(each, now) for each in ends if each and not is_stranded), default=None)
        chain = member.chain if member else ()
        turn = Turn(model, host, address, project, user, start, end, server, name, chain, is_stranded)
        is_borrowed = loan is not None
        yield turn._replace(is_preemptible=is_borrowed or is_preemptible(flavor_of(flavor)), is_borrowed=is_borrowed)
