"""The embedded Placement's SQLite file, for which oslo.db would open a connection per transaction."""

from __future__ import annotations

import gc
from pathlib import Path

import pytest
import sqlalchemy as sa
from oslo_db.sqlalchemy import engines

from jetbridge.db.sqlite_file import prepare, tune_engine, url_of


@pytest.fixture
def path(tmp_path: Path) -> Path:
    return tmp_path / "other.sqlite3"


@pytest.fixture
def engine(path: Path) -> sa.Engine:
    assert prepare(path)
    created: sa.Engine = engines.create_engine(url_of(path))
    tune_engine(created)
    with created.begin() as conn:
        conn.execute(sa.text("CREATE TABLE t (x INTEGER)"))
    return created


def test_the_wal_is_not_checkpointed_after_each_transaction(engine: sa.Engine, path: Path) -> None:
    assert path.with_name("other.sqlite3-wal").exists()


def test_a_pooled_connection_does_not_block_a_checkpoint(engine: sa.Engine) -> None:
    with engine.connect() as conn:
        assert conn.execute(sa.text("PRAGMA wal_checkpoint(TRUNCATE)")).one()[0] == 0


def test_a_connection_serves_many_transactions(engine: sa.Engine) -> None:
    opened: list[object] = []
    sa.event.listen(engine, "connect", lambda connection, record: opened.append(connection))
    for _ in range(3):
        with engine.begin() as conn:
            conn.execute(sa.text("INSERT INTO t VALUES (1)"))
    assert opened == []


def test_an_abandoned_transaction_does_not_break_the_next_rollback(engine: sa.Engine) -> None:
    conn = engine.connect()
    conn.execute(sa.text("INSERT INTO t VALUES (1)"))
    del conn
    gc.collect()
    with engine.connect() as conn:
        conn.execute(sa.text("INSERT INTO t VALUES (2)"))
        conn.rollback()
        assert conn.execute(sa.text("SELECT x FROM t")).all() == []
