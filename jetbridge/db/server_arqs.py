"""Records servers' accelerator requests before each change, so that recovery can find them after a crash."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from datetime import datetime
from typing import Any

import sqlalchemy as sa
from sqlalchemy.engine import Connection, Row

from jetbridge.db import holdings
from jetbridge.db.clock import utcnow
from jetbridge.db.codec import canonical, decoded, from_row
from jetbridge.db.tables import server_arqs
from jetbridge.model.accelerator import ServerArq

_t = server_arqs.c

_OF_HOST = sa.select(server_arqs).where(_t.hostname == sa.bindparam("at")).order_by(_t.id)


def insert(conn: Connection, rows: Iterable[ServerArq], *, now: datetime | None = None) -> None:
    at = now or utcnow()
    for arq in rows:
        conn.execute(
            server_arqs.insert().values(
                instance_uuid=arq.instance_uuid,
                build_id=arq.build_id,
                profile=arq.profile,
                project_id=arq.project_id,
                requester_id=arq.requester_id,
                port_id=arq.port_id,
                arq_uuid=arq.arq_uuid,
                hostname=arq.hostname,
                rp_uuid=arq.rp_uuid,
                claim_uuid=arq.claim_uuid,
                attach_info=canonical(dict(arq.attach_info)),
                created_at=at,
            )
        )


def of_server(conn: Connection, instance_uuid: str) -> tuple[ServerArq, ...]:
    """Return the server's requests, oldest first, including those about to be created."""
    query = sa.select(server_arqs).where(_t.instance_uuid == instance_uuid).order_by(_t.id)
    return tuple(_arq(row) for row in conn.execute(query))


def assign(conn: Connection, instance_uuid: str, claim_uuid: str) -> None:
    """Give the claim the server's requests that have no claim yet."""
    query = server_arqs.update().where(_t.instance_uuid == instance_uuid, _t.claim_uuid.is_(None))
    conn.execute(query.values(claim_uuid=claim_uuid))


def attached_to(conn: Connection, instance_uuids: Collection[str]) -> dict[str, list[ServerArq]]:
    """Return, by server, the requests whose device may be in the guest."""
    found: dict[str, list[ServerArq]] = {}
    conditions = _t.instance_uuid.in_(list(instance_uuids)), _t.attach_type.is_not(None)
    for row in conn.execute(sa.select(server_arqs).where(*conditions).order_by(_t.id)):
        found.setdefault(row.instance_uuid, []).append(_arq(row))
    return found


def of_host(conn: Connection, hostname: str) -> tuple[ServerArq, ...]:
    """Return the requests that are bound, or about to be bound, to the host."""
    return tuple(_arq(row) for row in conn.execute(_OF_HOST, {"at": hostname}))


def everything(conn: Connection) -> tuple[ServerArq, ...]:
    return tuple(_arq(row) for row in conn.execute(sa.select(server_arqs).order_by(_t.id)))


def bound_to(conn: Connection, arq_uuid: str, hostname: str, rp_uuid: str, *, now: datetime | None = None) -> None:
    """Record the host and provider that the request is about to be bound to."""
    query = server_arqs.update().where(_t.arq_uuid == arq_uuid)
    conn.execute(query.values(hostname=hostname, rp_uuid=rp_uuid, updated_at=now or utcnow()))


def note_event(
    conn: Connection, instance_uuid: str, arq_uuid: str, event: str, *, now: datetime | None = None
) -> ServerArq | None:
    """Record the binding result that the accelerator service reported. Idempotent.

    Return the request, or None if the server has no such request.
    """
    conditions = (_t.instance_uuid == instance_uuid, _t.arq_uuid == arq_uuid)
    conn.execute(server_arqs.update().where(*conditions).values(event=event, updated_at=now or utcnow()))
    row = conn.execute(sa.select(server_arqs).where(*conditions)).first()
    return None if row is None else _arq(row)


def note_attached(
    conn: Connection,
    arq_uuid: str,
    attach_type: str,
    attach_info: Mapping[str, str],
    handle_uuid: str | None,
    identity: str | None,
    *,
    now: datetime | None = None,
) -> None:
    """Record the device that is about to be attached to the guest for this request."""
    conn.execute(
        server_arqs.update()
        .where(_t.arq_uuid == arq_uuid)
        .values(
            attach_type=attach_type,
            attach_info=canonical(dict(attach_info)),
            handle_uuid=handle_uuid,
            identity=identity,
            updated_at=now or utcnow(),
        )
    )
    if (server := guest_of(conn, arq_uuid)) is not None:
        holdings.sync_accelerators(conn, server, now or utcnow())


def note_returned(conn: Connection, instance_uuid: str, *, now: datetime | None = None) -> None:
    """Record that the server's guest is gone and holds none of its devices. The mediated device's UUID is kept."""
    query = server_arqs.update().where(_t.instance_uuid == instance_uuid, _t.attach_type.is_not(None))
    conn.execute(query.values(attach_type=None, updated_at=now or utcnow()))
    holdings.sync_accelerators(conn, instance_uuid, now or utcnow())


def guest_of(conn: Connection, arq_uuid: str) -> str | None:
    """Return the server whose guest may hold the request's device."""
    query = sa.select(_t.instance_uuid).where(_t.arq_uuid == arq_uuid, _t.attach_type.is_not(None))
    return conn.execute(query).scalar()


def forget(conn: Connection, ids: Collection[int]) -> None:
    """Delete the records of requests that no longer exist."""
    if ids:
        attached = sa.select(_t.instance_uuid).where(_t.id.in_(list(ids)), _t.attach_type.is_not(None))
        owners = set(conn.execute(attached).scalars())
        conn.execute(server_arqs.delete().where(_t.id.in_(list(ids))))
        for server in owners:
            holdings.sync_accelerators(conn, server, utcnow())


def _arq(row: Row[Any]) -> ServerArq:
    return from_row(ServerArq, row, attach_info=decoded(row.attach_info))
