"""Stores the embedded service's accelerator requests. Queries made for a tenant always filter by project."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime
from typing import Any

import sqlalchemy as sa
from sqlalchemy.engine import Connection, Row

from jetbridge.db import accelerators
from jetbridge.db.clock import utcnow
from jetbridge.db.codec import canonical, decoded, from_row
from jetbridge.db.tables import accelerator_requests
from jetbridge.errors import NotFound
from jetbridge.model.accelerator import TRANSITIONS, Arq, ArqState, AttachHandle

_t = accelerator_requests.c

_BY_UUID = sa.select(accelerator_requests).where(_t.uuid == sa.bindparam("arq"))


def create(conn: Connection, requests: Sequence[Arq], *, now: datetime | None = None) -> tuple[Arq, ...]:
    at = now or utcnow()
    for arq in requests:
        conn.execute(
            accelerator_requests.insert().values(
                uuid=arq.uuid,
                state=arq.state.value,
                project_id=arq.project_id,
                device_profile_name=arq.device_profile_name,
                device_profile_group_id=arq.device_profile_group_id,
                profile_group=canonical(dict(arq.group)),
                created_at=at,
            )
        )
    return tuple(get(conn, arq.uuid) for arq in requests)


def get(conn: Connection, uuid: str, *, project_id: str | None = None) -> Arq:
    """Return a request. Raises ``NotFound`` if it is missing, or if ``project_id`` is given and does not own it."""
    row = conn.execute(_BY_UUID, {"arq": uuid}).first()
    if row is None or project_id not in (None, row.project_id):
        raise NotFound(noun="Accelerator request", key=uuid)
    return _arq(row, accelerators.handle_of(conn, uuid))


def listing(
    conn: Connection,
    *,
    project_id: str | None = None,
    instance_uuid: str | None = None,
    states: Collection[ArqState] | None = None,
) -> tuple[Arq, ...]:
    """Return the matching requests, oldest first. Without ``project_id``, all projects are included."""
    query = sa.select(accelerator_requests).order_by(_t.id)
    if project_id is not None:
        query = query.where(_t.project_id == project_id)
    if instance_uuid is not None:
        query = query.where(_t.instance_uuid == instance_uuid)
    if states is not None:
        query = query.where(_t.state.in_(sorted(state.value for state in states)))
    rows = conn.execute(query).all()
    handles = accelerators.handles_of(conn, [row.uuid for row in rows])
    return tuple(_arq(row, handles.get(row.uuid)) for row in rows)


def servers_of(conn: Connection, uuids: Collection[str]) -> Mapping[str, str]:
    """Return the server UUID of each request that has one."""
    if not uuids:
        return {}
    query = sa.select(_t.uuid, _t.instance_uuid).where(_t.uuid.in_(list(uuids)), _t.instance_uuid.is_not(None))
    return {row.uuid: row.instance_uuid for row in conn.execute(query)}


def change(conn: Connection, uuid: str, state: ArqState, *, now: datetime | None = None, **values: str | None) -> bool:
    """Set the request's state and the columns in ``values``. Return False if its current state does not allow that."""
    sources = sorted(source.value for source in TRANSITIONS[state])
    query = accelerator_requests.update().where(_t.uuid == uuid, _t.state.in_(sources))
    return conn.execute(query.values(state=state.value, updated_at=now or utcnow(), **values)).rowcount == 1


def delete(conn: Connection, uuid: str) -> bool:
    """Delete a request and return whether it existed. Release its handle first."""
    return conn.execute(accelerator_requests.delete().where(_t.uuid == uuid)).rowcount == 1


def _arq(row: Row[Any], handle: AttachHandle | None) -> Arq:
    return from_row(Arq, row, state=ArqState(row.state), group=decoded(row.profile_group), handle=handle)
