"""Stores what a job needs only until it ends: its folder and its variables. The caller has locked the server."""

from __future__ import annotations

from collections.abc import Mapping

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db.codec import canonical, decoded
from jetbridge.db.engine import Database
from jetbridge.db.tables import job_archives, job_variables, server_jobs
from jetbridge.model.jobs.job_folder import JobFolder

_j, _a, _v = server_jobs.c, job_archives.c, job_variables.c
_IS_ARCHIVE_OF_JOB = sa.and_(_a.instance_uuid == _j.instance_uuid, _a.sha256 == _j.folder_sha256)


def store_archive(conn: Connection, uuid: str, folder: JobFolder) -> str:
    """Return the archive's hash. Jobs of one server with equal archives share a row."""
    sha256 = folder.sha256
    if conn.execute(sa.select(_a.sha256).where(_a.instance_uuid == uuid, _a.sha256 == sha256)).first() is None:
        conn.execute(job_archives.insert().values(instance_uuid=uuid, sha256=sha256, archive=folder.archive))
    return sha256


def store_variables(conn: Connection, job_id: str, values: Mapping[str, str]) -> None:
    conn.execute(job_variables.insert().values(job_id=job_id, variables=canonical(values)))


def folder(conn: Connection, job_id: str) -> JobFolder | None:
    query = sa.select(_j.folder_name, _a.archive).join_from(server_jobs, job_archives, _IS_ARCHIVE_OF_JOB)
    row = conn.execute(query.where(_j.id == job_id)).first()
    return JobFolder(row.folder_name, row.archive) if row else None


def variables(conn: Connection, job_id: str) -> dict[str, str]:
    text = conn.scalar(sa.select(_v.variables).where(_v.job_id == job_id))
    return dict(decoded(text)) if text else {}


def erase(conn: Connection, uuid: str, job_id: str) -> None:
    conn.execute(job_variables.update().where(_v.job_id == job_id).values(variables=None))
    with_folder = server_jobs.update().where(_j.id == job_id, _j.folder_sha256.is_not(None))
    if conn.execute(with_folder.values(folder_name=None, folder_sha256=None)).rowcount:
        conn.execute(job_archives.delete().where(_a.instance_uuid == uuid, ~sa.exists().where(_IS_ARCHIVE_OF_JOB)))


def finish_erasures(database: Database) -> None:
    """Remove the last copies of erased variables. While a backup reads the database, a later call does that."""
    with database.read() as conn:
        erased = conn.scalars(sa.select(_v.job_id).where(_v.variables.is_(None)).limit(500)).all()
    if erased and database.empty_log():
        database.write(lambda conn: conn.execute(job_variables.delete().where(_v.job_id.in_(erased))))
