"""Stores verdicts: the results of the scheduler's filters. Hosts with the same result share a row."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

import sqlalchemy as sa
from sqlalchemy.engine import Connection, Row

from jetbridge.db.batches import LookupQuery
from jetbridge.db.clock import utcnow
from jetbridge.db.codec import canonical, decoded
from jetbridge.db.tables import verdicts
from jetbridge.model.verdict import VerdictGroup
from jetbridge.reasons import Reason
from jetbridge.sentences.message import form_of, from_form

_t = verdicts.c

_INSERT = verdicts.insert()
_NEWEST = sa.select(sa.func.max(_t.attempt)).where(_t.instance_uuid == sa.bindparam("server"))
_OF_SERVERS = LookupQuery(sa.select(verdicts).order_by(_t.id), _t.instance_uuid)


@dataclass(frozen=True)
class StoredVerdict:
    instance_uuid: str
    request_id: str
    attempt: int
    group: VerdictGroup
    created_at: datetime


def store(
    conn: Connection,
    instance_uuid: str,
    request_id: str,
    attempt: int,
    groups: Iterable[VerdictGroup],
    *,
    now: datetime | None = None,
) -> None:
    """Store the results of one scheduling pass. ``attempt`` counts from 1."""
    at = now or utcnow()
    rows = [
        {
            "instance_uuid": instance_uuid,
            "request_id": request_id,
            "attempt": attempt,
            "filter": group.filter,
            "rule": None if group.reason is None else group.reason.rule,
            "text": None if group.reason is None else group.reason.text,
            "details": canonical(_details(group.reason)),
            "host_count": group.host_count,
            "hosts": canonical(list(group.hosts)),
            "created_at": at,
        }
        for group in groups
    ]
    if rows:
        conn.execute(_INSERT, rows)


def groups_by_server(conn: Connection, instance_uuids: Sequence[str]) -> dict[str, list[VerdictGroup]]:
    found: dict[str, list[VerdictGroup]] = {uuid: [] for uuid in instance_uuids}
    for row in _OF_SERVERS.among(conn, instance_uuids):
        found[row.instance_uuid].append(_stored(row).group)
    return found


def of_server(conn: Connection, instance_uuid: str) -> tuple[StoredVerdict, ...]:
    """Return the server's filter results, oldest first."""
    return tuple(_stored(row) for row in _OF_SERVERS.among(conn, [instance_uuid]))


def last_attempt(conn: Connection, instance_uuid: str) -> int:
    """Return the number of the server's last stored scheduling pass, or 0."""
    return int(conn.execute(_NEWEST, {"server": instance_uuid}).scalar() or 0)


def purge(conn: Connection, older_than: datetime) -> int:
    """Delete older results and return the number of rows."""
    return conn.execute(verdicts.delete().where(_t.created_at < older_than)).rowcount


def _details(reason: Reason | None) -> dict[str, Any]:
    if reason is None:
        return {}
    forms = {name: form_of(text) for name in ("text", "hint") if (text := getattr(reason, name))}
    return {"forms": forms} | {
        name: getattr(reason, name) for name in ("request", "before", "after", "hint", "weigher")
    }


def _stored(row: Row[Any]) -> StoredVerdict:
    details = {"text": row.text, **(decoded(row.details) or {})}
    details.update({name: from_form(form) for name, form in details.pop("forms", {}).items()})
    reason = None if row.rule is None else Reason(row.rule, **details)
    group = VerdictGroup(row.filter, reason, row.host_count, tuple(decoded(row.hosts)))
    return StoredVerdict(row.instance_uuid, row.request_id, row.attempt, group, row.created_at)
