"""After a dropped connection, restart or crash of the database server, callers only pause and each write is applied
once.
"""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest

from jetbridge.db import compute_nodes, flavors
from jetbridge.db.engine import Database
from jetbridge.errors import DatabaseAway
from tests.contract.db.rows import flavor, flavor_names, node
from tests.servers.cutting import CuttingProxy
from tests.servers.databases import SERVERS, DatabaseServer

pytestmark = pytest.mark.parametrize("kind", list(SERVERS), indirect=True)

Outage = Callable[[DatabaseServer, Database], object]
OUTAGES: dict[str, Outage] = {
    "connections killed": lambda server, database: server.kill_connections(database_name(database)),
    "restarted": lambda server, database: server.restart(),
    "crashed": lambda server, database: server.restart(crash=True),
}


@pytest.fixture(params=OUTAGES)
def outage(request: pytest.FixtureRequest, server: DatabaseServer, database: Database) -> Callable[[], object]:
    return lambda: OUTAGES[request.param](server, database)


def database_name(database: Database) -> str:
    assert database.url.database is not None
    return database.url.database


def test_a_connection_lost_between_transactions_is_reopened(database: Database, outage: Callable[[], object]) -> None:
    database.write(lambda conn: flavors.create(conn, flavor("before")))
    assert flavor_names(database) == ["before"]
    outage()
    assert flavor_names(database) == ["before"]
    outage()
    database.write(lambda conn: flavors.create(conn, flavor("later")))
    assert flavor_names(database) == ["before", "later"]


def test_a_transaction_that_loses_its_connection_is_run_again(database: Database, outage: Callable[[], object]) -> None:
    runs: list[int] = []

    def fill(conn: Any) -> int:
        flavors.create(conn, flavor("first"))
        runs.append(1)
        if len(runs) == 1:
            outage()
        flavors.create(conn, flavor("second"))
        return len(runs)

    assert database.write(fill) == 2
    assert flavor_names(database) == ["first", "second"]


def test_a_reader_that_loses_its_connection_continues(database: Database, outage: Callable[[], object]) -> None:
    database.write(lambda conn: flavors.create(conn, flavor("a")))
    with database.read() as conn:
        assert len(flavors.find(conn)) == 1
        outage()
        assert [each.name for each in flavors.find(conn)] == ["a"]
        assert flavors.get(conn, "a").name == "a"


@pytest.fixture
def proxied(server: DatabaseServer, database: Database) -> Iterator[tuple[CuttingProxy, Database]]:
    """Open the same database through a proxy that can drop the connection."""
    with CuttingProxy(server.socket) as proxy:
        opened = Database(server.url(database_name(database), proxy.folder))
        yield proxy, opened
        opened.close()


def test_a_commit_whose_reply_is_lost_takes_effect_once(
    database: Database, proxied: tuple[CuttingProxy, Database]
) -> None:
    proxy, via_proxy = proxied
    host = database.write(lambda conn: compute_nodes.upsert(conn, node())).id
    runs: list[int] = []

    def lock(conn: Any) -> int:
        runs.append(1)
        return compute_nodes.next_generation(conn, host)

    for number in range(3):
        proxy.cut_next_commit()
        assert via_proxy.write(lock) == 2 + number
    assert proxy.cuts == 3
    assert len(runs) == 3  # each retry found the commit and did not call lock again
    assert via_proxy.write(lock) == 5
    with database.read() as conn:
        assert compute_nodes.get(conn, host).generation == 5


@pytest.mark.parametrize("crash", [False, True], ids=["stop", "crash"])
def test_writers_and_readers_outlive_a_restart_and_count_everything_once(
    database: Database, server: DatabaseServer, crash: bool
) -> None:
    host = database.write(lambda conn: compute_nodes.upsert(conn, node())).id
    restarted = threading.Event()
    seen: list[int] = []

    def count(_: int) -> int:
        done = 0
        while not restarted.is_set() or done < 5:
            seen.append(database.write(lambda conn: compute_nodes.next_generation(conn, host)))
            with database.read() as conn:
                assert compute_nodes.get(conn, host).generation >= 1
            done += 1
        return done

    with ThreadPoolExecutor(4) as pool:
        writers = [pool.submit(count, number) for number in range(4)]
        for _ in range(2):
            before = len(seen)
            while len(seen) < before + 20:
                time.sleep(0.01)
            server.restart(crash=crash)
        restarted.set()
        total = sum(writer.result(60) for writer in writers)
    with database.read() as conn:
        assert compute_nodes.get(conn, host).generation == 1 + total
    assert sorted(seen) == list(range(2, 2 + total))


def test_a_long_outage_raises_an_error_without_the_password(server: DatabaseServer, database: Database) -> None:
    short_retry = Database(database.url.render_as_string(hide_password=False), retry_seconds=0.2)
    short_retry.write(lambda conn: flavors.create(conn, flavor("a")))
    server.stop()
    try:
        with pytest.raises(DatabaseAway, match=r"has not answered for 0\.2 s") as writing:
            short_retry.write(lambda conn: flavors.create(conn, flavor("b")))
        with pytest.raises(DatabaseAway) as reading, short_retry.read() as conn:
            flavors.find(conn)
    finally:
        server.start()
    for caught in (writing, reading):
        assert "secret" not in str(caught.value)
        assert "jetbridge:***@" in str(caught.value)
    assert flavor_names(short_retry) == ["a"]
    short_retry.close()


def test_a_shutdown_deadline_also_ends_retries_in_progress(server: DatabaseServer, database: Database) -> None:
    long_retry = Database(database.url.render_as_string(hide_password=False), retry_seconds=600)
    long_retry.write(lambda conn: flavors.create(conn, flavor("a")))
    server.stop()
    try:
        with ThreadPoolExecutor(1) as pool:
            waits = pool.submit(long_retry.write, lambda conn: flavors.create(conn, flavor("b")))
            time.sleep(0.5)
            assert not waits.done()
            long_retry.set_shutdown_deadline(0.2)
            long_retry.set_shutdown_deadline(600)
            with pytest.raises(DatabaseAway):
                waits.result(60)
            with pytest.raises(DatabaseAway), long_retry.read() as conn:
                flavors.find(conn)
    finally:
        server.start()
    assert flavor_names(long_retry) == ["a"]
    long_retry.close()
