"""Backs up an SQLite database while it is in use. Restoring the copy must not revive revoked tokens or credentials."""

from __future__ import annotations

import sqlite3
from collections.abc import Iterator
from contextlib import closing, contextmanager, nullcontext
from pathlib import Path

from jetbridge.db import damage
from jetbridge.db.tables import auth_tokens, host_credentials, job_variables, users
from jetbridge.errors import DatabaseUnusable


@contextmanager
def frozen(source: Path) -> Iterator[sqlite3.Connection]:
    """Yield a connection that keeps seeing the database as it is now. Raises ``DatabaseUnusable``."""
    try:
        with closing(sqlite3.connect(source)) as conn:
            conn.execute("BEGIN")
            conn.execute("SELECT count(*) FROM sqlite_master").fetchall()
            yield conn
    except damage.ERRORS as error:
        raise DatabaseUnusable(url=source, reason=error) from error


def snapshot(source: Path, target: Path, original: sqlite3.Connection | None = None) -> str | None:
    """Write a consistent, checked copy and return its schema revision. Raises ``DatabaseUnusable``.

    ``original`` is the source, if it is ``frozen`` already. Tokens are left out, because a restore would revive those revoked since.
    """
    try:
        with nullcontext(original) if original else frozen(source) as state, closing(sqlite3.connect(target)) as copy:
            state.backup(copy)
            (problem,) = copy.execute("PRAGMA quick_check(1)").fetchone()
            if problem != "ok":
                raise sqlite3.DatabaseError(problem)
            tables = {name for (name,) in copy.execute("SELECT name FROM sqlite_master")}
            if auth_tokens.name in tables:
                copy.execute(str(auth_tokens.delete()))
            if job_variables.name in tables:
                copy.execute(str(job_variables.delete()))
            # A restore must not make a used invitation valid again. Placement's database has another table `users`.
            if {auth_tokens.name, users.name} <= tables:
                copy.execute(f"UPDATE {users.name} SET invitation = NULL, invitation_expires = NULL")
            if host_credentials.name in tables:
                copy.execute(f"UPDATE {host_credentials.name} SET token = NULL, token_expires_at = NULL")
            copy.commit()
            copy.execute("VACUUM")  # free pages may hold erased data
            if "alembic_version" not in tables:
                return None
            revision: str | None = copy.execute("SELECT max(version_num) FROM alembic_version").fetchone()[0]
            return revision
    except sqlite3.DatabaseError as error:
        raise DatabaseUnusable(url=source, reason=error) from error


def unfinished_operations(conn: sqlite3.Connection) -> list[tuple[str, bool]]:
    """Describe the operations that a restore would cancel, each with whether it only waits in the queue.

    The database may have the schema of any release.
    """
    if conn.execute("SELECT 1 FROM sqlite_master WHERE name = 'builds'").fetchone() is None:
        return []
    rows = conn.execute(
        "SELECT kind, instance_uuid, state FROM builds"
        " WHERE state IN ('running', 'queued') OR (state = 'waiting' AND step = 'wait') ORDER BY id"
    )
    return [(f"{kind} of {uuid}", state == "waiting") for kind, uuid, state in rows]


def installation_in(database: Path) -> tuple[str | None, bool]:
    """Return the ID under which nightly backups know the installation, and whether it has any servers or volumes."""
    if not database.is_file():
        return None, False
    if found := damage.find(database):
        raise DatabaseUnusable(url=database, reason=f"it is damaged ({found})")
    with frozen(database) as conn:
        tables = {name for (name,) in conn.execute("SELECT name FROM sqlite_master")}

        def first(table: str, condition: str) -> str | None:
            rows = conn.execute(f"SELECT id FROM {table} WHERE {condition}") if table in tables else ()
            return next((str(key) for (key,) in rows), None)

        is_in_use = first("instances", "deleted = 0") or first("volumes", "1")
        return first("backups", "kind = 'control-plane'"), bool(is_in_use)


def keep_revocations(copy: Path, current: Path) -> list[str] | None:
    """Revoke in ``copy`` each host's credential that ``current`` has since revoked or replaced.

    Return the hosts that need a new token, including those that joined after the copy was made. Return None if
    the copy has joined hosts, but ``current`` is lost, damaged or of another installation.
    """
    certificate, backup_hosts = _joined_hosts(copy)
    if certificate is None:
        return []
    current_certificate, current_hosts = _joined_hosts(current)
    if current_certificate != certificate:
        return None if any(credential for credential, _ in backup_hosts.values()) else []
    changed = {}
    for host, (credential, joined_at) in current_hosts.items():
        backup_credential, backup_joined_at = backup_hosts.get(host, (None, ""))
        if credential != backup_credential and joined_at >= backup_joined_at:  # ``current`` may be from an older backup
            changed[host] = joined_at
    with closing(sqlite3.connect(copy)) as conn, conn:
        conn.executemany(
            "UPDATE host_credentials SET joined_at = ?, credential = NULL WHERE host = ?",
            [(joined_at, host) for host, joined_at in changed.items()],
        )
        if conn.execute("SELECT 1 FROM sqlite_master WHERE name = 'wireguard_peers'").fetchone():
            conn.executemany("DELETE FROM wireguard_peers WHERE host = ?", [(host,) for host in changed])
    return sorted(changed)


def _joined_hosts(database: Path) -> tuple[str | None, dict[str, tuple[str | None, str]]]:
    """Return the controllers' certificate, and each host's credential and time of joining, if they can be read."""
    try:
        with closing(sqlite3.connect(f"{database.resolve().as_uri()}?mode=ro", uri=True)) as conn:
            (certificate,) = conn.execute("SELECT max(certificate) FROM link_certificates").fetchone()
            rows = conn.execute("SELECT host, credential, joined_at FROM host_credentials WHERE joined_at IS NOT NULL")
            return certificate, {host: (credential, joined_at) for host, credential, joined_at in rows}
    except damage.ERRORS:
        return None, {}
