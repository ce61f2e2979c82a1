"""Stores the trace spans of requests.

``seam`` is a span's kind of call, ``what`` its operation name, and ``essentials`` its attributes.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import datetime
from typing import Any

import sqlalchemy as sa
from sqlalchemy.engine import Connection, Row

from jetbridge.db.codec import canonical, decoded, from_row
from jetbridge.db.tables import spans
from jetbridge.model.events import HopKind
from jetbridge.model.span import Span

_t = spans.c

_INSERT = spans.insert()

MAX_REQUESTS = 100


def insert(conn: Connection, ended: Sequence[Span]) -> None:
    if ended:
        conn.execute(_INSERT, [_values(span) for span in ended])


def of_requests(conn: Connection, request_ids: Collection[str]) -> tuple[Span, ...]:
    """Return the spans of these requests, by start time."""
    query = sa.select(spans).where(_t.request_id.in_(request_ids)).order_by(_t.started_at, _t.id)
    return tuple(_span(row) for row in conn.execute(query))


def requests_about(conn: Connection, server: str) -> tuple[str, ...]:
    """Return the ids of the server's last ``MAX_REQUESTS`` requests, newest first."""
    latest = sa.func.max(_t.started_at)
    query = (
        sa.select(_t.request_id)
        .where(_t.server == server, _t.request_id.is_not(None))
        .group_by(_t.request_id)
        .order_by(latest.desc())
        .limit(MAX_REQUESTS)
    )
    return tuple(conn.execute(query).scalars())


def purge(conn: Connection, older_than: datetime) -> int:
    """Delete the spans that started earlier, and return their number."""
    return conn.execute(spans.delete().where(_t.started_at < older_than)).rowcount


def _values(span: Span) -> dict[str, Any]:
    return {
        "trace_id": span.trace_id,
        "span_id": span.span_id,
        "parent_id": span.parent_id,
        "request_id": span.request_id,
        "server": span.server,
        "seam": span.seam.value,
        "source": _truncated(span.source),
        "target": _truncated(span.target),
        "what": _truncated(span.what),
        "started_at": span.started_at,
        "duration": span.seconds,
        "essentials": canonical(dict(span.essentials)),
        "error": None if span.error is None else span.error.replace("\x00", "\N{REPLACEMENT CHARACTER}"),
    }


def _truncated(text: str) -> str:
    return text[:255]


def _span(row: Row[Any]) -> Span:
    return from_row(Span, row, seam=HopKind(row.seam), seconds=row.duration, essentials=decoded(row.essentials))
