"""Stores which servers borrow their turn, and reads which waiting ones could."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db import jobs, servers
from jetbridge.db.batches import LookupQuery
from jetbridge.db.codec import decoded
from jetbridge.db.queue import Entry
from jetbridge.db.tables import instances
from jetbridge.model.jobs.job import JobState

_i = instances.c
_NO_LOAN = {"loan_asked_at": None, "loan_protected_at": None}
_END_ALL = instances.update().where(_i.loan_asked_at.is_not(None)).values(_NO_LOAN)
_END = _END_ALL.where(_i.uuid == sa.bindparam("server"))
_CANDIDATES = LookupQuery(
    sa.select(_i.uuid, _i.job, _i.loan_asked_at, _i.booted_with, _i.visit).where(_i.job.is_not(None)), _i.uuid
)


class Candidate(NamedTuple):
    """A server that asks for a turn for a job. With ``has_loan``, it was lent one."""

    resumes: bool
    has_loan: bool
    booted_with: str | None
    is_visited: bool


def candidates(conn: Connection, server_uuids: Sequence[str]) -> dict[str, Candidate]:
    found = {}
    for row in _CANDIDATES.among(conn, server_uuids):
        job, has_loan = jobs.from_stored(decoded(row.job)), row.loan_asked_at is not None
        if job.state is JobState.QUEUED or has_loan:
            found[row.uuid] = Candidate(job.resume, has_loan, row.booted_with, row.visit is not None)
    return found


def begin(conn: Connection, entry: Entry) -> None:
    """Mark the turn that this request is granted as borrowed, and keep the request's place for its return."""
    servers.update(conn, entry.instance_uuid, loan_asked_at=entry.since, loan_protected_at=entry.protected_at)


def end(conn: Connection, server_uuid: str) -> None:
    conn.execute(_END, {"server": server_uuid})


def end_all(conn: Connection) -> None:
    conn.execute(_END_ALL)
