"""Stores the tickets of console URLs. Only their hashes are kept, so the database cannot decrypt their credentials."""

from __future__ import annotations

import base64
import hashlib
import secrets
from dataclasses import dataclass, field
from datetime import datetime, timedelta

import sqlalchemy as sa
from cryptography.fernet import Fernet
from sqlalchemy.engine import Connection

from jetbridge.db.tables import console_tickets
from jetbridge.model.console import ConsoleKind

_t = console_tickets.c


@dataclass(frozen=True)
class Ticket:
    instance_uuid: str
    kind: ConsoleKind
    user_id: str
    credential: str = field(default="", repr=False)
    """Identifies the login that requested the ticket. It may be a Keystone token."""
    port: int | None = None  # of a tunnel


def delete_expired(conn: Connection, now: datetime) -> None:
    conn.execute(console_tickets.delete().where(_t.expires_at <= now))


def issue(conn: Connection, ticket: Ticket, now: datetime, seconds: int) -> str:
    """Return the token of a new ticket."""
    token = secrets.token_hex(24)
    conn.execute(
        console_tickets.insert().values(
            token_hash=_hash(token),
            instance_uuid=ticket.instance_uuid,
            kind=ticket.kind.value,
            user_id=ticket.user_id,
            port=ticket.port,
            credential=_cipher(token).encrypt(ticket.credential.encode()).decode(),
            expires_at=now + timedelta(seconds=seconds),
        )
    )
    return token


def find(conn: Connection, token: str, now: datetime) -> Ticket | None:
    row = conn.execute(sa.select(console_tickets).where(_t.token_hash == _hash(token), _t.expires_at > now)).first()
    if row is None:
        return None
    credential = _cipher(token).decrypt(row.credential).decode() if row.credential else ""
    return Ticket(row.instance_uuid, ConsoleKind(row.kind), row.user_id, credential, row.port)


def _cipher(token: str) -> Fernet:
    return Fernet(base64.urlsafe_b64encode(hashlib.sha256(f"key:{token}".encode()).digest()))


def _hash(token: str) -> str:
    return hashlib.sha256(token.encode(errors="replace")).hexdigest()
