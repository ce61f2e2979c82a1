"""Stores the warnings about guests.

A warning belongs to a claim, and a server shows those of its current claim. So a move, a revert, a rebuild or a shelve
needs no clean-up here.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import Any

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db.batches import LookupQuery
from jetbridge.db.codec import canonical, decoded
from jetbridge.db.tables import claims, guest_warnings
from jetbridge.model.claim import Role
from jetbridge.model.guests.guest_warning import NOTED, GuestWarning
from jetbridge.sentences.message import form_of, from_form

_w, _c = guest_warnings.c, claims.c
_IS_CURRENT = _c.role == Role.CURRENT.value
_OF_TOPIC = _w.topic == sa.bindparam("of_topic")
_IN_CLAIM = sa.and_(_w.claim_uuid == sa.bindparam("claim"), _OF_TOPIC)
_OF_CLAIM = sa.select(guest_warnings).where(_IN_CLAIM).order_by(_w.position)
_CURRENT = (
    sa.select(guest_warnings, _c.instance_uuid)
    .where(_w.claim_uuid == _c.uuid, _IS_CURRENT)
    .order_by(_w.topic, _w.position)
)
_OF_SERVERS = LookupQuery(_CURRENT.where(_w.code != NOTED), _c.instance_uuid)
_ON_HOST = _CURRENT.where(_c.host == sa.bindparam("host"), _OF_TOPIC)
_CURRENT_CLAIM = sa.select(_c.uuid).where(
    _c.instance_uuid == sa.bindparam("server"), _c.host == sa.bindparam("host"), _IS_CURRENT
)


def of_claim(conn: Connection, claim_uuid: str, topic: str) -> list[GuestWarning]:
    return [_warning(row) for row in conn.execute(_OF_CLAIM, {"claim": claim_uuid, "of_topic": topic})]


def of_servers(conn: Connection, server_uuids: Collection[str]) -> dict[str, list[GuestWarning]]:
    """Return the warnings of all topics by server. Servers without any are omitted."""
    return _by_server(list(_OF_SERVERS.among(conn, list(server_uuids))))


def servers_with(conn: Connection, server_uuids: Collection[str], code: str) -> set[str]:
    """Return those of these servers that have a warning with this code."""
    return {row.instance_uuid for row in _OF_SERVERS.among(conn, list(server_uuids)) if row.code == code}


def on_host(conn: Connection, host: str, topic: str) -> dict[str, list[GuestWarning]]:
    """Return the topic's warnings by server. Servers without any are omitted."""
    return _by_server(conn.execute(_ON_HOST, {"host": host, "of_topic": topic}).all())


def current_claim(conn: Connection, host: str, server_uuid: str) -> str | None:
    """Return the UUID of the server's current claim, if that is on the host."""
    return conn.execute(_CURRENT_CLAIM, {"server": server_uuid, "host": host}).scalar()


def replace(conn: Connection, claim_uuid: str, topic: str, warnings: Sequence[GuestWarning]) -> None:
    conn.execute(guest_warnings.delete().where(_IN_CLAIM), {"claim": claim_uuid, "of_topic": topic})
    rows = [
        {"claim_uuid": claim_uuid, "topic": topic, "position": position, **_columns(warning)}
        for position, warning in enumerate(warnings)
    ]
    if rows:
        conn.execute(guest_warnings.insert(), rows)


def forget(conn: Connection, server_uuid: str, topic: str) -> None:
    """Delete the topic's warnings of the server's current claim."""
    claim = sa.select(_c.uuid).where(_c.instance_uuid == server_uuid, _IS_CURRENT)
    conn.execute(guest_warnings.delete().where(_w.topic == topic, _w.claim_uuid.in_(claim)))


def purge(conn: Connection) -> None:
    """Delete the warnings of claims that no longer exist."""
    conn.execute(guest_warnings.delete().where(~sa.exists().where(_c.uuid == _w.claim_uuid)))


def _by_server(rows: Sequence[Any]) -> dict[str, list[GuestWarning]]:
    found: dict[str, list[GuestWarning]] = {}
    for row in rows:
        found.setdefault(row.instance_uuid, []).append(_warning(row))
    return found


def _columns(warning: GuestWarning) -> dict[str, Any]:
    return {**warning._asdict(), "form": canonical(form_of(warning.message))}


def _warning(row: Any) -> GuestWarning:
    message = row.message if row.form is None else from_form(decoded(row.form))
    return GuestWarning(row.code, message, row.while_held)
