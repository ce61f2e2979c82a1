"""Stores each server's latest job. Its state is in the server's row, so it is read and locked with the server."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import asdict
from datetime import datetime
from typing import Any, NamedTuple

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db.clock import utcnow
from jetbridge.db.codec import canonical, decoded
from jetbridge.db.tables import NOT_DELETED, instances, job_texts
from jetbridge.model.job import JobState, ServerJob

_TIMES = ("submitted_at", "started_at", "ended_at")


class Texts(NamedTuple):
    command: list[str]
    log: str | None


def create(conn: Connection, uuid: str, job: ServerJob, command: Sequence[str]) -> None:
    """Store a job in place of the server's previous one."""
    erase_texts(conn, uuid)
    conn.execute(job_texts.insert().values(instance_uuid=uuid, command=canonical(list(command))))
    save(conn, uuid, job)


def save(conn: Connection, uuid: str, job: ServerJob) -> None:
    fields = asdict(job)
    fields |= {name: fields[name].isoformat() for name in _TIMES if fields[name]}
    query = instances.update().where(instances.c.uuid == uuid, instances.c.deleted == 0)
    conn.execute(query.values(job=canonical(fields), updated_at=utcnow()))


def from_stored(fields: Mapping[str, Any]) -> ServerJob:
    typed: dict[str, Any] = {name: datetime.fromisoformat(fields[name]) for name in _TIMES if fields[name]}
    typed["state"] = JobState(fields["state"])
    return ServerJob(**{**fields, **typed})


def save_log(conn: Connection, uuid: str, log: str) -> None:
    conn.execute(job_texts.update().where(job_texts.c.instance_uuid == uuid).values(log=log))


def texts(conn: Connection, uuid: str) -> Texts | None:
    row = conn.execute(sa.select(job_texts).where(job_texts.c.instance_uuid == uuid)).first()
    return Texts(decoded(row.command), row.log) if row else None


def erase_texts(conn: Connection, uuid: str) -> None:
    conn.execute(job_texts.delete().where(job_texts.c.instance_uuid == uuid))


def server_uuids(conn: Connection) -> list[str]:
    """Return the servers that have had a job."""
    return list(conn.scalars(sa.select(instances.c.uuid).where(instances.c.job.is_not(None), NOT_DELETED)))
