"""Transactions, retries and connections of ``Database`` on SQLite."""

from __future__ import annotations

import multiprocessing
import sqlite3
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest
from sqlalchemy import event
from sqlalchemy.exc import DBAPIError, IntegrityError, OperationalError

from jetbridge.db import connect, retry
from jetbridge.db.engine import Database, FairLock
from jetbridge.db.retry import Failure, failure_of
from jetbridge.errors import DatabaseOutOfOrder, DatabaseUnusable


@pytest.fixture
def database(tmp_path: Path) -> Iterator[Database]:
    opened = Database(f"sqlite:///{tmp_path}/counts.sqlite3")
    opened.use_wal()
    opened.write(lambda conn: conn.exec_driver_sql("CREATE TABLE counts (n INTEGER UNIQUE)"))
    yield opened
    opened.close()


def add(conn: Any, number: int) -> None:
    conn.exec_driver_sql("INSERT INTO counts VALUES (?)", (number,))


def numbers(database: Database) -> list[int]:
    with database.read() as conn:
        return list(conn.exec_driver_sql("SELECT n FROM counts ORDER BY n").scalars())


def test_sqlite_is_set_up_for_many_readers_and_one_writer(database: Database) -> None:
    with database.read() as conn:
        values = {
            pragma: conn.exec_driver_sql(f"PRAGMA {pragma}").scalar()
            for pragma in ("journal_mode", "synchronous", "foreign_keys", "busy_timeout")
        }
    assert values == {"journal_mode": "wal", "synchronous": 2, "foreign_keys": 1, "busy_timeout": 5000}


def test_an_error_rolls_back_the_transaction(database: Database) -> None:
    def transaction(conn: Any) -> None:
        add(conn, 1)
        raise LookupError("half-way")

    with pytest.raises(LookupError, match="half-way"):
        database.write(transaction)
    assert numbers(database) == []
    database.write(lambda conn: add(conn, 2))  # and the lock is free again
    assert numbers(database) == [2]


def test_a_reader_sees_one_state_while_others_write(database: Database) -> None:
    database.write(lambda conn: add(conn, 1))
    with database.read() as conn:
        count = "SELECT count(*) FROM counts"
        assert conn.exec_driver_sql(count).scalar() == 1
        with ThreadPoolExecutor(1) as pool:
            pool.submit(database.write, lambda conn: add(conn, 2)).result(10)
        assert conn.exec_driver_sql(count).scalar() == 1
    assert numbers(database) == [1, 2]


def test_connections_are_reused_and_opened_only_for_concurrent_use(database: Database) -> None:
    created: list[object] = []
    for engine in (database.engine, database._reader):
        event.listen(engine, "connect", lambda connection, record: created.append(connection))
    for number in range(5):
        database.write(lambda conn, number=number: add(conn, number))
        with pytest.raises(LookupError), database.read():
            raise LookupError
        with database.read() as one, database.read() as other:
            assert one is not other
    assert len(created) == 2  # only a second reader; the writer's connection already existed


def test_a_reader_open_during_close_finishes_and_closes_its_connection(database: Database) -> None:
    with database.read() as conn:
        database.close()
        assert conn.exec_driver_sql("SELECT count(*) FROM counts").scalar() == 0
    assert conn.closed
    assert numbers(database) == []  # a later reader gets a new connection


def test_a_readers_writes_are_discarded(database: Database) -> None:
    with database.read() as conn:
        add(conn, 1)
    assert numbers(database) == []


def test_writes_of_many_threads_are_all_committed(database: Database) -> None:
    with ThreadPoolExecutor(16) as pool:
        list(pool.map(lambda number: database.write(lambda conn: add(conn, number)), range(200)))
    assert numbers(database) == list(range(200))


def _write_in_a_process(url: str, first: int) -> None:
    database = Database(url)
    for number in range(first, first + 50):
        database.write(lambda conn, number=number: add(conn, number))
    database.close()


def test_writes_of_several_processes_are_all_committed(database: Database) -> None:
    context = multiprocessing.get_context("spawn")
    url = database.url.render_as_string()
    processes = [context.Process(target=_write_in_a_process, args=(url, first)) for first in (0, 50)]
    for process in processes:
        process.start()
    for process in processes:
        process.join(60)
    assert [process.exitcode for process in processes] == [0, 0]
    assert numbers(database) == list(range(100))


def test_a_transaction_runs_again_when_the_database_is_locked(
    database: Database, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(connect, "BUSY_TIMEOUT_MS", 1)
    fresh = Database(database.url.render_as_string())
    assert database.url.database is not None
    other = sqlite3.connect(database.url.database, isolation_level=None, check_same_thread=False)
    other.execute("BEGIN IMMEDIATE")
    seen_busy = threading.Event()
    monkeypatch.setattr(retry.time, "sleep", lambda seconds: (seen_busy.set(), other.rollback()))
    fresh.write(lambda conn: add(conn, 1))
    assert seen_busy.is_set()
    assert numbers(database) == [1]
    fresh.close()
    other.close()


def test_a_function_that_meets_a_deadlock_runs_again_from_the_start(
    database: Database, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(retry.time, "sleep", lambda seconds: None)
    runs: list[int] = []

    def transaction(conn: Any) -> int:
        add(conn, 1)
        runs.append(1)
        if len(runs) < 3:
            raise OperationalError("UPDATE", {}, _Deadlock())
        return len(runs)

    assert database.write(transaction) == 3
    assert numbers(database) == [1]


def test_a_database_that_stays_busy_raises_after_the_last_attempt(
    database: Database, monkeypatch: pytest.MonkeyPatch
) -> None:
    pauses: list[float] = []
    monkeypatch.setattr(retry.time, "sleep", pauses.append)

    def transaction(conn: Any) -> None:
        raise OperationalError("UPDATE", {}, _Deadlock())

    with pytest.raises(DatabaseOutOfOrder):
        database.write(transaction)
    assert len(pauses) == retry.WRITE_ATTEMPTS - 1
    assert max(pauses) <= retry.MAX_PAUSE_SECONDS


def test_a_full_disk_is_reported_and_changes_nothing(database: Database) -> None:
    def transaction(conn: Any) -> None:
        conn.exec_driver_sql("PRAGMA max_page_count = 4")
        for number in range(10_000):
            add(conn, number)

    with pytest.raises(DatabaseOutOfOrder, match=r"can't be written: database or disk is full. Check its free disk"):
        database.write(transaction)
    assert numbers(database) == []


def test_a_constraint_violation_is_not_retried(database: Database) -> None:
    runs: list[int] = []

    def transaction(conn: Any) -> None:
        runs.append(1)
        add(conn, 1)
        add(conn, 1)

    with pytest.raises(IntegrityError):
        database.write(transaction)
    assert runs == [1]


class _Deadlock(Exception):
    """A deadlock error as psycopg raises it."""

    sqlstate = "40P01"


class _MariaDbError(Exception):
    """An error as PyMySQL raises it, with the code and text as arguments."""


class _ServerShutdown(Exception):
    """The error that psycopg raises when the server shuts down."""

    sqlstate = "57P01"


class _DiskFull(Exception):
    sqlstate = "53100"


class _UniqueViolation(Exception):
    sqlstate = "23505"


@pytest.mark.parametrize(
    ("error", "kind"),
    [
        (_Deadlock(), Failure.BUSY),
        (_MariaDbError(1213, "Deadlock found when trying to get lock"), Failure.BUSY),
        (_MariaDbError(1205, "Lock wait timeout exceeded"), Failure.BUSY),
        (_MariaDbError(1062, "Duplicate entry"), Failure.DUPLICATE_KEY),
        (_UniqueViolation(), Failure.DUPLICATE_KEY),
        (_ServerShutdown(), Failure.CONNECTION_LOST),
        (_MariaDbError(2013, "Lost connection"), Failure.CONNECTION_LOST),
        (_MariaDbError(1927, "Connection was killed"), Failure.CONNECTION_LOST),
        (_MariaDbError(1021, "Disk full"), Failure.STORAGE_ERROR),
        (_DiskFull(), Failure.STORAGE_ERROR),
        (_MariaDbError(1054, "Unknown column"), Failure.PERMANENT),
        (_MariaDbError(), Failure.PERMANENT),
        (sqlite3.OperationalError("no such table: x"), Failure.PERMANENT),
        (sqlite3.IntegrityError("UNIQUE constraint failed"), Failure.PERMANENT),
        (ValueError("40001"), Failure.PERMANENT),
    ],
)
def test_driver_errors_are_classified_for_retry(error: Exception, kind: Failure) -> None:
    assert failure_of(error) is kind
    assert failure_of(DBAPIError("SELECT", {}, error)) is kind


def test_nested_writes_are_refused_instead_of_waiting_for_themselves(database: Database) -> None:
    with pytest.raises(RuntimeError, match="inside"):
        database.write(lambda conn: database.write(lambda inner: None))
    database.write(lambda conn: add(conn, 1))
    assert numbers(database) == [1]


def test_the_hook_counts_statements_and_nothing_else(database: Database) -> None:
    seen: list[str] = []
    with database.statement_hook(seen.append):
        database.write(lambda conn: add(conn, 1))
        numbers(database)
    numbers(database)
    assert [text.split()[0] for text in seen] == ["INSERT", "SELECT"]


def test_the_lock_is_granted_in_order_of_arrival() -> None:
    lock = FairLock()
    order: list[int] = []
    lock.acquire()

    def wait(number: int) -> None:
        with lock:
            order.append(number)

    threads = []
    for number in range(5):
        thread = threading.Thread(target=wait, args=(number,))
        thread.start()
        threads.append(thread)
        while len(lock._waiters) <= number:
            thread.join(0.001)
    lock.release()
    for thread in threads:
        thread.join(10)
    assert order == list(range(5))


@pytest.mark.parametrize(
    ("url", "message"),
    [
        ("nonsense", "not a database URL"),
        ("oracle9://x", "unknown kind of database 'oracle9'"),
        ("sqlite://", "needs a file"),
        ("sqlite:///:memory:", "needs a file"),
        ("sqlite:////nowhere/at/all/x.sqlite3", "the folder /nowhere/at/all does not exist"),
    ],
)
def test_an_unusable_url_is_refused_with_the_reason(url: str, message: str) -> None:
    with pytest.raises(DatabaseUnusable, match=message):
        Database(url)


@pytest.mark.parametrize("url", ["oracle9://user:secret@host/x", "user:secret@host"])
def test_a_password_is_never_shown(url: str) -> None:
    with pytest.raises(DatabaseUnusable) as caught:
        Database(url)
    assert "secret" not in str(caught.value)


def test_a_commit_that_fails_keeps_nothing_locked(database: Database) -> None:
    reference = "n INTEGER REFERENCES counts (n) DEFERRABLE INITIALLY DEFERRED"
    database.write(lambda conn: conn.exec_driver_sql(f"CREATE TABLE later ({reference})"))
    with pytest.raises(IntegrityError):
        database.write(lambda conn: conn.exec_driver_sql("INSERT INTO later VALUES (7)"))
    database.write(lambda conn: add(conn, 1))
    assert numbers(database) == [1]
