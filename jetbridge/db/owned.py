"""Reads which files a stopped installation has recorded as its own. The schema may be of any release."""

from __future__ import annotations

import sqlite3
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path

from jetbridge.db import damage
from jetbridge.errors import DatabaseUnusable

_USED_DRIVES = """
    SELECT n.host, u.address, i.display_name, i.project_id
    FROM used_devices u JOIN compute_nodes n ON n.id = u.compute_node_id LEFT JOIN instances i ON i.uuid = u.instance_uuid
    WHERE u.clearance IN ('admin', 'project') OR u.clearance != 'unused' AND {is_drive}
    ORDER BY n.host, u.address
"""


@dataclass(frozen=True)
class UsedDrive:
    """A passed drive that holds a guest's data. ``server`` and ``project_id`` are None if that guest is unknown."""

    host: str
    address: str
    server: str | None
    project_id: str | None


@dataclass(frozen=True)
class Owned:
    """The IDs of an installation's images and volumes, and the names of servers that an uninstall must consider.

    - ``shelved``: servers whose only disk is an image.
    - ``busy``: servers with a running task.
    - ``elsewhere``: servers on joined hosts.
    - ``released``: servers that have given up their GPUs, so that their libvirt domain lacks them.
    - ``with_jobs``: servers whose guest runs a job.
    """

    images: tuple[str, ...] = ()
    volumes: tuple[str, ...] = ()
    shelved: tuple[str, ...] = ()
    busy: tuple[str, ...] = ()
    elsewhere: tuple[str, ...] = ()
    released: tuple[str, ...] = ()
    with_jobs: tuple[str, ...] = ()
    drives: tuple[UsedDrive, ...] = ()


def read_owned(path: Path) -> Owned:
    """Raises ``DatabaseUnusable``."""
    if not path.is_file():
        return Owned()
    try:
        with closing(sqlite3.connect(path)) as conn:
            tables = {name for (name,) in conn.execute("SELECT name FROM sqlite_master")}

            def values(column: str, table: str, condition: str = "1") -> tuple[str, ...]:
                rows = conn.execute(f"SELECT {column} FROM {table} WHERE {condition}") if table in tables else ()
                return tuple(value for (value,) in rows)

            joined = "deleted = 0 AND host IN (SELECT host FROM host_credentials WHERE joined_at IS NOT NULL)"
            released = "deleted = 0 AND host IS NOT NULL AND footprint != 'full'"
            runs_job = "deleted = 0 AND json_extract(job, '$.state') IN ('starting', 'running')"
            columns = {row[1] for row in conn.execute("PRAGMA table_info(instances)")}
            return Owned(
                values("id", "images"),
                values("id", "volumes"),
                values("display_name", "instances", "deleted = 0 AND vm_state = 'shelved_offloaded'"),
                values("display_name", "instances", "deleted = 0 AND task_state IS NOT NULL AND host IS NOT NULL"),
                values("display_name", "instances", joined) if "host_credentials" in tables else (),
                values("display_name", "instances", released) if "footprint" in columns else (),
                values("display_name", "instances", runs_job) if "job" in columns else (),
                _used_drives(conn),
            )
    except (sqlite3.Error, *damage.ERRORS) as error:
        raise DatabaseUnusable(url=path, reason=error) from error


def _used_drives(conn: sqlite3.Connection) -> tuple[UsedDrive, ...]:
    columns = {row[1] for row in conn.execute("PRAGMA table_info(used_devices)")}
    query = _USED_DRIVES.format(is_drive="u.project_id IS NOT NULL" if "project_id" in columns else "0")
    return tuple(UsedDrive(*row) for row in conn.execute(query)) if "clearance" in columns else ()
