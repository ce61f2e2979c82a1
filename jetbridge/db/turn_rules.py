"""Stores the rules for turns that a server gets at its next start."""

from __future__ import annotations

from dataclasses import asdict

import sqlalchemy as sa

from jetbridge.db.codec import canonical, decoded
from jetbridge.db.connection import Connection
from jetbridge.db.tables import instance_extra
from jetbridge.model.turn_rules import PendingRules

_x = instance_extra.c
_OF_SERVER = sa.select(_x.pending_rules).where(_x.instance_uuid == sa.bindparam("server"))
_UPDATE = instance_extra.update().where(_x.instance_uuid == sa.bindparam("server"))


def pending(conn: Connection, server_uuid: str) -> PendingRules | None:
    stored = conn.execute(_OF_SERVER, {"server": server_uuid}).scalar()
    return None if stored is None else PendingRules(**decoded(stored))


def set_pending(conn: Connection, server_uuid: str, rules: PendingRules | None) -> None:
    conn.execute(_UPDATE, {"server": server_uuid, "pending_rules": None if rules is None else canonical(asdict(rules))})
