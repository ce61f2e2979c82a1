"""Stores each server's latest job. Its state is in the server's row, so it is read and locked with the server."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict
from datetime import datetime
from typing import Any, NamedTuple

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db.clock import utcnow
from jetbridge.db.codec import canonical, decoded
from jetbridge.db.tables import NOT_DELETED, instances, job_folders, job_texts
from jetbridge.model.jobs.job import JobContent, JobState, ServerJob
from jetbridge.model.jobs.job_folder import JobFolder

_TIMES = ("submitted_at", "started_at", "ended_at")


class Texts(NamedTuple):
    command: list[str]
    log: str | None


def create(conn: Connection, uuid: str, job: ServerJob, content: JobContent) -> None:
    """Store a job in place of the server's previous one."""
    erase_texts(conn, uuid)
    conn.execute(job_texts.insert().values(instance_uuid=uuid, command=canonical(list(content.command))))
    if (folder := content.folder) is not None:
        values = {"name": folder.name, "sha256": folder.sha256, "archive": folder.archive}
        conn.execute(job_folders.insert().values(instance_uuid=uuid, **values))
    save(conn, uuid, job)


def save(conn: Connection, uuid: str, job: ServerJob) -> None:
    """Store a job's state. One that has ended no longer needs its folder."""
    fields = asdict(job)
    fields |= {name: fields[name].isoformat() for name in _TIMES if fields[name]}
    query = instances.update().where(instances.c.uuid == uuid, instances.c.deleted == 0)
    conn.execute(query.values(job=canonical(fields), updated_at=utcnow()))
    if job.has_ended:
        _erase_folder(conn, uuid)


def from_stored(fields: Mapping[str, Any]) -> ServerJob:
    typed: dict[str, Any] = {name: datetime.fromisoformat(fields[name]) for name in _TIMES if fields[name]}
    typed["state"] = JobState(fields["state"])
    return ServerJob(**{**fields, **typed})


def save_log(conn: Connection, uuid: str, log: str) -> None:
    conn.execute(job_texts.update().where(job_texts.c.instance_uuid == uuid).values(log=log))


def texts(conn: Connection, uuid: str) -> Texts | None:
    row = conn.execute(sa.select(job_texts).where(job_texts.c.instance_uuid == uuid)).first()
    return Texts(decoded(row.command), row.log) if row else None


def folder(conn: Connection, uuid: str) -> JobFolder | None:
    row = conn.execute(sa.select(job_folders).where(job_folders.c.instance_uuid == uuid)).first()
    return JobFolder(row.name, row.archive) if row else None


def folder_summary(conn: Connection, uuid: str) -> tuple[str, str] | None:
    """Return the folder's name and its archive's SHA-256."""
    query = sa.select(job_folders.c.name, job_folders.c.sha256).where(job_folders.c.instance_uuid == uuid)
    row = conn.execute(query).first()
    return (row.name, row.sha256) if row else None


def _erase_folder(conn: Connection, uuid: str) -> None:
    conn.execute(job_folders.delete().where(job_folders.c.instance_uuid == uuid))


def erase_texts(conn: Connection, uuid: str) -> None:
    conn.execute(job_texts.delete().where(job_texts.c.instance_uuid == uuid))
    _erase_folder(conn, uuid)


def server_uuids(conn: Connection) -> list[str]:
    """Return the servers that have had a job."""
    return list(conn.scalars(sa.select(instances.c.uuid).where(instances.c.job.is_not(None), NOT_DELETED)))
