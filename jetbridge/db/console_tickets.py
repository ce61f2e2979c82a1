"""Stores the tickets of console URLs. Only their hashes are kept."""

from __future__ import annotations

import hashlib
import secrets
from dataclasses import dataclass
from datetime import datetime, timedelta

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db.tables import console_tickets
from jetbridge.model.console import ConsoleKind

_t = console_tickets.c


@dataclass(frozen=True)
class Ticket:
    instance_uuid: str
    kind: ConsoleKind
    user_id: str


def issue(conn: Connection, ticket: Ticket, now: datetime, seconds: int) -> str:
    """Return the token of a new ticket, and delete expired tickets."""
    token = secrets.token_hex(24)
    conn.execute(console_tickets.delete().where(_t.expires_at <= now))
    conn.execute(
        console_tickets.insert().values(
            token_hash=_hash(token),
            instance_uuid=ticket.instance_uuid,
            kind=ticket.kind.value,
            user_id=ticket.user_id,
            expires_at=now + timedelta(seconds=seconds),
        )
    )
    return token


def find(conn: Connection, token: str, now: datetime) -> Ticket | None:
    row = conn.execute(sa.select(console_tickets).where(_t.token_hash == _hash(token), _t.expires_at > now)).first()
    return None if row is None else Ticket(row.instance_uuid, ConsoleKind(row.kind), row.user_id)


def _hash(token: str) -> str:
    return hashlib.sha256(token.encode(errors="replace")).hexdigest()
