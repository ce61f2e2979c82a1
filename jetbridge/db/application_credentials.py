"""Stores application credentials. Change them under the lock of ``db.users``."""

from __future__ import annotations

from typing import Any

import sqlalchemy as sa
from sqlalchemy.engine import Connection, Row

from jetbridge.db.codec import from_row, to_row
from jetbridge.db.tables import application_credentials, ended_access
from jetbridge.model.application_credential import ApplicationCredential
from jetbridge.model.ended_access import APPLICATION_CREDENTIAL, EndedAccess

_t, _e = application_credentials.c, ended_access.c


def listing(conn: Connection, **equal: str) -> list[ApplicationCredential]:
    """Return the credentials that have these column values, by name."""
    query = sa.select(application_credentials).filter_by(**equal).order_by(_t.name)
    return [_credential(row) for row in conn.execute(query)]


def add(conn: Connection, credential: ApplicationCredential) -> None:
    row = to_row(application_credentials, credential, roles=",".join(sorted(credential.roles)))
    conn.execute(application_credentials.insert().values(row))


def end(conn: Connection, record: EndedAccess) -> None:
    """Delete the record's credential, and store the record."""
    conn.execute(application_credentials.delete().where(_t.id == record.subject))
    conn.execute(ended_access.insert().values(to_row(ended_access, record)))


def delete_ended(conn: Connection) -> list[ApplicationCredential]:
    """Delete and return the credentials of a backup that a later database has recorded as ended."""
    is_ended = _t.id.in_(sa.select(_e.subject).where(_e.kind == APPLICATION_CREDENTIAL))
    ended = [_credential(row) for row in conn.execute(sa.select(application_credentials).where(is_ended))]
    conn.execute(application_credentials.delete().where(is_ended))
    return ended


def _credential(row: Row[Any]) -> ApplicationCredential:
    return from_row(ApplicationCredential, row, roles=frozenset(row.roles.split(",")))
