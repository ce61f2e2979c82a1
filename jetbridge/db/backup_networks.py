"""Carries the present access to guests into an unpacked backup, so that a restore opens nothing that was closed since."""

from __future__ import annotations

import sqlite3
from collections.abc import Collection
from contextlib import closing
from pathlib import Path

from sqlalchemy.dialects import sqlite
from sqlalchemy.schema import CreateTable

from jetbridge.db import backup_grants, damage
from jetbridge.db.clock import utcnow
from jetbridge.db.tables import destinations

_COPIED = {
    "security_groups": "id, project_id, name, description, created_at, updated_at",
    "security_group_rules": "id, group_id, project_id, direction, ethertype, protocol, port_min, port_max,"
    " remote_prefix, remote_group_id, description, created_at",
}
"""The columns as they were first released, which both databases have whatever their schema."""

_STATEMENTS = (
    # A group that was deleted since comes back with its rules, but only for ports that were deleted too.
    "DELETE FROM security_group_rules WHERE group_id IN (SELECT id FROM present.security_groups)",
    *(f"REPLACE INTO {table} ({columns}) SELECT {columns} FROM present.{table}" for table, columns in _COPIED.items()),
    "DELETE FROM port_security_groups WHERE port_id IN (SELECT id FROM present.ports)",
    "INSERT INTO port_security_groups (port_id, group_id) SELECT port_id, group_id FROM present.port_security_groups"
    " WHERE port_id IN (SELECT id FROM main.ports)",
    "UPDATE ports SET admin_state_up = 0 WHERE id IN (SELECT id FROM present.ports WHERE NOT admin_state_up)",
    "UPDATE floating_ips SET port_id = NULL"
    " WHERE (address, port_id) NOT IN (SELECT address, port_id FROM present.floating_ips WHERE port_id IS NOT NULL)"
    " AND 'address ' || address || ' ' || port_id NOT IN never_ended",
    "REPLACE INTO freed_addresses SELECT address, project_id, freed_at FROM present.freed_addresses",
    "REPLACE INTO freed_addresses SELECT address, project_id, :now FROM present.floating_ips"
    " WHERE address NOT IN (SELECT address FROM main.floating_ips)",
    "DELETE FROM host_allowances WHERE id NOT IN (SELECT id FROM present.host_allowances)"
    " AND 'service ' || id NOT IN never_ended",
)

_DESTINATION = "id, target, project_id, privileged_ports, description"
_WAY_OUT = (
    # Without the table, the migration of an earlier release's backup would allow everything.
    str(CreateTable(destinations, if_not_exists=True).compile(dialect=sqlite.dialect())),
    "DELETE FROM main.destinations",
    f"INSERT INTO main.destinations ({_DESTINATION}) SELECT {_DESTINATION} FROM present.destinations",
)

_ADOPT = (
    "INSERT INTO routed_network (id, cidr, mtu, revision) SELECT id, cidr, mtu, 0 FROM present.routed_network",
    "UPDATE networks SET shared = 0 WHERE name = 'default'",
)


def has_routed_network(database: Path) -> bool:
    """Return False also for a file that is missing, damaged or of an earlier release."""
    try:
        with closing(sqlite3.connect(_uri(database, "ro"), uri=True)) as conn:
            return conn.execute("SELECT 1 FROM routed_network").fetchone() is not None
    except damage.ERRORS:
        return False


def carry_over(copy: Path, present: Path, never_ended: Collection[str] = ()) -> bool:
    """Change ``copy`` to have the routed network, groups, rules and way out of ``present``, and no other access.

    Return False and change nothing if ``present`` is damaged, or ``copy`` is of a release without the routed network.
    """
    statements: tuple[str, ...] = _STATEMENTS if has_routed_network(copy) else (*_ADOPT, *_STATEMENTS)
    try:
        with closing(sqlite3.connect(_uri(copy, "rw"), uri=True)) as conn:
            conn.execute("ATTACH ? AS present", (_uri(present, "ro"),))
            conn.execute("SELECT 1 FROM main.routed_network")  # without it, the names below would mean present's tables
            if conn.execute("SELECT 1 FROM present.sqlite_master WHERE name = 'destinations'").fetchone():
                statements = (*statements, *_WAY_OUT)
            with conn:
                backup_grants.exempt(conn, never_ended)
                for statement in statements:
                    conn.execute(statement, {"now": utcnow().isoformat(" ", "microseconds")})
    except damage.ERRORS:
        return False
    return True


def _uri(database: Path, mode: str) -> str:
    return f"{database.resolve().as_uri()}?mode={mode}"
