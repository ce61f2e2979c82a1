"""Stores server faults."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy.engine import Connection, Row

from jetbridge.db.clock import utcnow
from jetbridge.db.codec import canonical, decoded, from_row
from jetbridge.db.history import newest_of_servers
from jetbridge.db.tables import instance_faults
from jetbridge.sentences.message import form_of, from_form

_LATEST = newest_of_servers(instance_faults)
MAX_MESSAGE_LENGTH = 255

SERVER_ERROR = 500
"""The code of a fault that the server's owner did not cause, as Compute API clients expect it."""


@dataclass(frozen=True)
class Fault:
    """A server's fault. ``code`` is an HTTP status, and ``failure`` the code of its sentence.

    ``details`` has the whole of a message that is too long.
    """

    instance_uuid: str
    code: int
    message: str
    details: str | None
    host: str | None
    created_at: datetime
    failure: str | None = None

    @property
    def whole_message(self) -> str:
        return self.details if self.details and shortened(self.details) == self.message else self.message


def shortened(message: str) -> str:
    return message if len(message) <= MAX_MESSAGE_LENGTH else message[: MAX_MESSAGE_LENGTH - 3] + "..."


def add(
    conn: Connection,
    instance_uuid: str,
    code: int,
    message: str,
    *,
    failure: str | None = None,
    host: str | None = None,
    now: datetime | None = None,
) -> None:
    """Store a fault. Its columns ``message`` and ``details`` have an administrator's wording, for SQL queries."""
    truncated = shortened(message)
    conn.execute(
        instance_faults.insert().values(
            instance_uuid=instance_uuid,
            code=code,
            message=truncated,
            details=None if truncated == message else message,
            failure=failure,
            form=canonical(form_of(message)),
            host=host,
            created_at=now or utcnow(),
        )
    )


def latest(conn: Connection, instance_uuids: Sequence[str]) -> dict[str, Fault]:
    """Return the newest fault of each server that has one."""
    return {row.instance_uuid: _fault(row) for row in _LATEST.among(conn, instance_uuids)}


def _fault(row: Row[Any]) -> Fault:
    if row.form is None:  # of an earlier release
        return from_row(Fault, row)
    whole = from_form(decoded(row.form))
    return from_row(Fault, row, message=shortened(whole), details=row.details and whole)
