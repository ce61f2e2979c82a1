"""The upgrade erases the secrets of deleted servers and finished rebuilds, and keeps granted extensions."""

import json
import sqlite3
from contextlib import closing
from pathlib import Path

import sqlalchemy as sa
from alembic.migration import MigrationContext
from alembic.operations import Operations
from alembic.script import ScriptDirectory

from jetbridge.db import migrations, time_limits
from jetbridge.db.engine import Database

FIRST_RELEASE = Path(__file__).parents[2] / "data/first-release/jetbridge.sql"
REBUILD = {"action": "rebuild", "context": {"request_id": "req-1"}, "changes": {"admin_password": "secret"}}


def create_second_release_database(path):
    with closing(sqlite3.connect(path)) as conn:
        conn.executescript(FIRST_RELEASE.read_text())
    scripts = ScriptDirectory(str(Path(migrations.__file__).parent))
    engine = sa.create_engine(f"sqlite:///{path}", poolclass=sa.NullPool)
    with engine.begin() as conn, Operations.context(MigrationContext.configure(conn)):
        for script in reversed(list(scripts.iterate_revisions("0022", "0012"))):
            script.module.upgrade()
        conn.exec_driver_sql("UPDATE alembic_version SET version_num = '0022'")


def test_the_upgrade_erases_only_secrets_that_nothing_needs(tmp_path):
    create_second_release_database(path := tmp_path / "old.sqlite3")
    with closing(sqlite3.connect(path)) as old, old:
        existing, deleted = (
            uuid for (uuid,) in old.execute("SELECT uuid FROM instances WHERE deleted = 0 AND host > '' LIMIT 2")
        )
        old.execute("UPDATE instances SET user_data = 'c2VjcmV0'")
        old.execute("UPDATE instances SET deleted = id, deleted_at = created_at WHERE uuid = ?", (deleted,))
        old.execute("INSERT INTO time_limits VALUES (?, '2026-01-01 00:00:00', 3600)", (existing,))
        old.executemany(
            "INSERT INTO builds (instance_uuid, kind, state, owner, heartbeat, attempts, tried_hosts, alternates, details)"
            " VALUES (?, 'rebuild', ?, '', CURRENT_TIMESTAMP, 0, '[]', '[]', ?)",
            [(deleted, "done", json.dumps(REBUILD)), (existing, "queued", json.dumps(REBUILD))],
        )
    with closing(Database(f"sqlite:///{path}")) as database:
        database.upgrade()
        with database.read() as conn:
            user_data = set(conn.exec_driver_sql("SELECT deleted != 0, user_data FROM instances"))
            rebuilds = conn.exec_driver_sql("SELECT details FROM builds WHERE kind = 'rebuild' ORDER BY id").scalars()
            assert list(map(json.loads, rebuilds)) == [REBUILD | {"changes": {}}, REBUILD]
            ((server, timer),) = time_limits.running(conn)
    assert user_data == {(False, "c2VjcmV0"), (True, None)}
    assert (timer.extended_seconds, timer.extended_for) == (3600, server.flavor.flavorid)
