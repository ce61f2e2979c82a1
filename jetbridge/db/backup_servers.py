"""Handles the changes to servers that only the replaced database has. No host knows of them.

A restore keeps those that protect data or work, and names the others as lost.
"""

from __future__ import annotations

import sqlite3
from contextlib import closing, suppress
from pathlib import Path

from jetbridge.db import damage

_SETTINGS = {
    "name or description": "SELECT uuid, display_name, display_description FROM {}.instances",
    "project": "SELECT uuid, project_id FROM {}.instances",
    "lock": "SELECT uuid, locked FROM {}.instances",
    "key pair name": "SELECT uuid, key_name FROM {}.instances",
    "metadata": "SELECT instance_uuid, key, value FROM {}.instance_metadata",
    "tags": "SELECT resource_id, tag FROM {}.tags",
    "NICs": "SELECT instance_uuid, address FROM {}.virtual_interfaces",
    "time limit": "SELECT uuid, time_limit_seconds FROM {}.instances",
    "extension": "SELECT instance_uuid, extended_seconds FROM {}.time_limits WHERE extended_seconds > 0",
    "delete_on_termination": "SELECT instance_uuid, volume_id FROM {}.block_devices WHERE delete_on_termination",
}
"""Queries whose first column is a server's UUID."""

_IN_BOTH = """
    SELECT now.uuid, now.display_name FROM present.instances now JOIN main.instances saved USING (uuid)
    WHERE now.deleted = 0 AND saved.deleted = 0 ORDER BY now.id
"""

_DOOMED = "SELECT instance_uuid, volume_id FROM block_devices WHERE delete_on_termination AND volume_id IS NOT NULL"
_SPARE = "UPDATE block_devices SET delete_on_termination = 0 WHERE instance_uuid = ? AND volume_id = ?"

_PROTECTIONS = (
    "UPDATE main.instances AS saved SET locked = 1, locked_by = now.locked_by, locked_reason = now.locked_reason"
    " FROM present.instances now WHERE now.uuid = saved.uuid AND now.deleted = 0 AND now.locked"
    " AND (NOT saved.locked OR now.locked_by = 'admin')",
    "UPDATE main.time_limits AS saved"
    " SET started_at = now.started_at, extended_seconds = now.extended_seconds, extended_for = now.extended_for"
    " FROM present.time_limits now WHERE now.instance_uuid = saved.instance_uuid"
    " AND (now.started_at, now.extended_seconds) > (saved.started_at, saved.extended_seconds)",
)
"""A later lock, and the timer of a later turn or with a later extension."""


def spare_volumes(copy: Path, present: Path) -> list[str]:
    """Clear each ``delete_on_termination`` that ``present`` does not confirm. Return what the operator must know."""
    spared = _doomed(copy) - _doomed(present)
    if not spared:
        return []
    with closing(sqlite3.connect(copy)) as conn, conn:
        conn.executemany(_SPARE, spared)
    return [
        f"delete_on_termination is cleared for volume {volume}: the replaced database does not confirm it"
        for _, volume in sorted(spared)
    ]


def _doomed(database: Path) -> set[tuple[str, str]]:
    with (
        suppress(*damage.ERRORS),  # also if it is missing, or the schema of an earlier release lacks the table
        closing(sqlite3.connect(f"{database.resolve().as_uri()}?mode=ro", uri=True)) as conn,
    ):
        return set(conn.execute(_DOOMED))
    return set()


def keep_protections(copy: Path, present: Path) -> None:
    """Carry later locks and deadlines into the unpacked backup, as far as ``present`` can be read."""
    with suppress(*damage.ERRORS), closing(sqlite3.connect(f"{copy.resolve().as_uri()}?mode=rw", uri=True)) as conn:
        conn.execute("ATTACH ? AS present", (f"{present.resolve().as_uri()}?mode=ro",))
        for statement in _PROTECTIONS:
            with suppress(sqlite3.OperationalError), conn:  # the schema of an earlier release lacks the setting
                conn.execute(statement)


def lost_changes(copy: Path, present: Path) -> list[str]:
    """Return a sentence for each server whose settings differ. Return none if ``present`` is missing or damaged."""
    uris = [f"{each.resolve().as_uri()}?mode=ro" for each in (copy, present)]
    try:
        with closing(sqlite3.connect(uris[0], uri=True)) as conn:
            conn.execute("ATTACH ? AS present", (uris[1],))
            names = conn.execute(_IN_BOTH).fetchall()
            changed = {setting: _differing(conn, query) for setting, query in _SETTINGS.items()}
    except damage.ERRORS:
        return []
    return [
        f"server {name!r} ({uuid}) loses its later changes of: {', '.join(settings)}"
        for uuid, name in names
        if (settings := [setting for setting, uuids in changed.items() if uuid in uuids])
    ]


def _differing(conn: sqlite3.Connection, query: str) -> set[str]:
    with suppress(sqlite3.OperationalError):  # the schema of an earlier release lacks the setting
        saved, present = (set(conn.execute(query.format(schema))) for schema in ("main", "present"))
        return {row[0] for row in saved ^ present}
    return set()
