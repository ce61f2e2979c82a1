"""Takes from an unpacked backup the access to servers, volumes, images, flavors and networks that has ended since."""

from __future__ import annotations

import sqlite3
from collections.abc import Collection
from contextlib import closing, suppress
from pathlib import Path

from jetbridge.db import damage

_GIVEN_SERVERS = """
    CREATE TEMP TABLE given AS
    SELECT uuid, now.user_id, now.project_id, now.project_id != saved.project_id AS has_moved
    FROM present.instances now JOIN main.instances saved USING (uuid)
    WHERE (now.project_id != saved.project_id OR now.user_id != saved.user_id AND saved.host IS NULL) AND uuid IN (
        SELECT instance_uuid FROM present.instance_actions
        WHERE action = 'give' AND request_id NOT IN (SELECT request_id FROM main.instance_actions)
    )
"""
"""A host reports the new owner within a project itself, which also passes on the server's use of devices."""

_MOVED = "(SELECT uuid FROM given WHERE has_moved)"
_OPEN = "('public', 'community')"

_GRANTS = (
    "SELECT 'key ' || user_id || ' ' || fingerprint FROM key_pairs",
    f"SELECT 'image ' || id FROM images WHERE visibility IN {_OPEN}",
    "SELECT 'flavor ' || flavorid || ' ' || project_id FROM flavor_projects JOIN flavors ON flavors.id = flavor_id",
    "SELECT 'network ' || id FROM networks WHERE shared",
    "SELECT 'service ' || id FROM host_allowances",
    "SELECT 'address ' || address || ' ' || port_id FROM floating_ips WHERE port_id IS NOT NULL",
)
"""Names each kind of access whose end leaves no record but its absence."""

_STATEMENTS = {
    "servers stay with their later owners": (
        "UPDATE main.instances SET user_id = given.user_id, project_id = given.project_id FROM given"
        " WHERE given.uuid = instances.uuid",
        f"UPDATE main.instances SET asker_id = NULL WHERE uuid IN {_MOVED}",
        "UPDATE main.request_specs SET spec = json_set(spec, '$.project_id', given.project_id) FROM given"
        " WHERE given.uuid = instance_uuid AND has_moved",
        *(
            f"UPDATE main.{table} SET project_id = given.project_id FROM given WHERE given.uuid = instance_uuid AND has_moved"
            for table in ("accelerator_requests", "server_arqs")
        ),
        "UPDATE main.ports SET project_id = given.project_id FROM given JOIN main.virtual_interfaces nic"
        " ON nic.instance_uuid = given.uuid WHERE nic.uuid = ports.id AND has_moved",
        f"UPDATE main.virtual_interfaces SET security_groups = '[]' WHERE instance_uuid IN {_MOVED}",
        f"DELETE FROM main.reservation_servers WHERE instance_uuid IN {_MOVED}",
        f"DELETE FROM main.notices WHERE subject IN {_MOVED} AND project_id IS NOT NULL",
    ),
    "volumes stay with their later owners": (
        "UPDATE main.volumes AS saved SET user_id = now.user_id, project_id = now.project_id FROM present.volumes now"
        " WHERE now.id = saved.id AND (now.user_id, now.project_id) != (saved.user_id, saved.project_id)"
        " AND now.updated_at > coalesce(saved.updated_at, saved.created_at)",
    ),
    "images stay with their later owners": (
        "UPDATE main.images AS saved SET owner = now.owner FROM present.images now"
        " WHERE now.id = saved.id AND now.owner != saved.owner"
        " AND now.updated_at >= coalesce(saved.updated_at, saved.created_at)",
    ),
    "images that were withdrawn from other projects stay withdrawn": (
        "UPDATE main.images AS saved SET visibility = now.visibility FROM present.images now"
        f" WHERE now.id = saved.id AND saved.visibility IN {_OPEN} AND now.visibility NOT IN {_OPEN}"
        " AND 'image ' || saved.id NOT IN never_ended",
    ),
    "projects do not get back the private flavors that they have lost": (
        "DELETE FROM main.flavor_projects WHERE id IN ("
        " SELECT access.id FROM main.flavor_projects access JOIN main.flavors saved ON saved.id = access.flavor_id"
        " JOIN present.flavors now USING (flavorid)"
        " WHERE (now.id, access.project_id) NOT IN (SELECT flavor_id, project_id FROM present.flavor_projects)"
        " AND 'flavor ' || saved.flavorid || ' ' || access.project_id NOT IN never_ended)",
    ),
    "networks that are no longer shared stay so": (
        "UPDATE main.networks SET shared = 0"
        " WHERE shared AND name != 'default' AND id IN (SELECT id FROM present.networks WHERE NOT shared)"
        " AND 'network ' || id NOT IN never_ended",
    ),
    "deleted key pairs stay deleted": (
        "DELETE FROM main.key_pairs"
        " WHERE (user_id, fingerprint) NOT IN (SELECT user_id, fingerprint FROM present.key_pairs)"
        " AND 'key ' || user_id || ' ' || fingerprint NOT IN never_ended",
    ),
    "SSH keys from before a password reset are still not preselected": (
        "UPDATE main.known_names AS saved SET keys_since = now.keys_since FROM present.known_names now"
        " WHERE (now.kind, now.id) = (saved.kind, saved.id) AND now.keys_since > coalesce(saved.keys_since, '')",
    ),
}
"""By the sentence that reports their effect. The sharing of libvirt's ``default`` follows the routed network."""


def read(database: Path) -> frozenset[str]:
    """Return the names of the access that a database grants, as far as it can be read."""
    names: set[str] = set()
    for query in _GRANTS:
        with (
            suppress(*damage.ERRORS),  # also if the schema of an earlier release lacks the table
            closing(sqlite3.connect(f"{database.resolve().as_uri()}?mode=ro", uri=True)) as conn,
        ):
            names.update(name for (name,) in conn.execute(query))
    return frozenset(names)


def exempt(conn: sqlite3.Connection, never_ended: Collection[str]) -> None:
    """Create the table of the grants that stay, although the present database lacks them."""
    conn.execute("CREATE TEMP TABLE never_ended (name TEXT PRIMARY KEY)")
    conn.executemany("INSERT INTO never_ended VALUES (?)", [(name,) for name in never_ended])


def carry_over(copy: Path, present: Path, never_ended: Collection[str]) -> list[str]:
    """Return a sentence for each kind of change. If ``present`` is damaged, change nothing."""
    try:
        with closing(sqlite3.connect(f"{copy.resolve().as_uri()}?mode=rw", uri=True)) as conn, conn:
            conn.execute("ATTACH ? AS present", (f"{present.resolve().as_uri()}?mode=ro",))
            conn.execute(_GIVEN_SERVERS)
            exempt(conn, never_ended)
            return [sentence for sentence, statements in _STATEMENTS.items() if _changes_rows(conn, statements)]
    except damage.ERRORS:
        return ["keys, images, flavors and networks are shared as at the backup: repeat any later withdrawal"]


def _changes_rows(conn: sqlite3.Connection, statements: tuple[str, ...]) -> bool:
    before = conn.total_changes
    for statement in statements:
        with suppress(sqlite3.OperationalError):  # the schema of an earlier release lacks the table or the column
            conn.execute(statement)
    return conn.total_changes > before
