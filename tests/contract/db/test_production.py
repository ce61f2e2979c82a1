"""Database servers as operators run them: few connections, a pooler, failovers."""

import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

import pytest
from sqlalchemy.exc import DBAPIError

from jetbridge.db import compute_nodes, connection_pool, flavors, sql
from jetbridge.db.engine import Database
from jetbridge.errors import DatabaseAway, DatabaseUnusable, InvalidQuery
from tests.contract.db.rows import flavor, flavor_names, node
from tests.servers.databases import SERVERS, MariaDb, PgBouncer

on_servers = pytest.mark.parametrize("kind", list(SERVERS), indirect=True)
on_postgresql = pytest.mark.parametrize("kind", ["postgresql"], indirect=True)
WAIT = 60


def until(condition):
    end = time.monotonic() + WAIT
    while not condition():
        assert time.monotonic() < end
        time.sleep(0.05)


def burst(database, threads=8):
    """Hold a reader and a writer in each thread at the same time."""
    barrier = threading.Barrier(threads)

    def work(_):
        with database.read():
            database.write(lambda conn: barrier.wait(WAIT))

    with ThreadPoolExecutor(threads) as pool:
        list(pool.map(work, range(threads)))


@on_servers
def test_two_connections_remain_after_each_burst(database, server, monkeypatch):
    monkeypatch.setattr(connection_pool, "IDLE_SECONDS", 0.2)
    for _ in range(2):
        burst(database)
        until(lambda: flavor_names(database) == [] and server.connections(database.url.database) == 2)


@on_servers
def test_closing_idle_connections_never_hits_one_in_use(database, monkeypatch, caplog):
    monkeypatch.setattr(connection_pool, "IDLE_SECONDS", 0.002)
    caplog.set_level("DEBUG", "jetbridge")
    with database.read() as held:
        for _ in range(10):
            burst(database, threads=4)
            assert flavors.find(held) == ()
    assert caplog.text == ""


@on_servers
def test_a_write_waits_until_a_read_only_server_is_promoted(database, server, caplog):
    database.write(lambda conn: flavors.create(conn, flavor("before")))
    server.set_read_only(True)
    with ThreadPoolExecutor(1) as pool:
        try:
            url = database.url.render_as_string(hide_password=False)
            with (
                closing(Database(url, retry_seconds=0.2)) as short_retry,
                pytest.raises(DatabaseAway, match="read-only"),
            ):
                short_retry.write(lambda conn: flavors.create(conn, flavor("never")))
            caplog.clear()
            writing = pool.submit(database.write, lambda conn: flavors.create(conn, flavor("during")))
            until(lambda: "retrying" in caplog.text)
            assert flavor_names(database) == ["before"]
            assert not writing.done()
        finally:
            server.set_read_only(False)
        writing.result(WAIT)
    assert flavor_names(database) == ["before", "during"]


@pytest.mark.parametrize("kind", ["mariadb"], indirect=True)
def test_writers_and_readers_follow_the_address_to_the_new_primary(server, tmp_path):
    with closing(MariaDb()) as promoted:
        for each in (server, promoted):
            each.make_database("failover")
            each.admin("CREATE TABLE failover.commits (token CHAR(32) PRIMARY KEY, created_at DATETIME)")
        address = tmp_path / server.socket.name
        address.symlink_to(server.socket)
        with closing(Database(server.url("failover", tmp_path))) as database:
            burst(database, threads=2)
            address.unlink()
            address.symlink_to(promoted.socket)
            server.set_read_only(True)
            try:
                database.write(lambda conn: None)
            finally:
                server.set_read_only(False)
            with database.read() as conn:
                assert conn.exec_driver_sql("SELECT count(*) FROM commits").scalar() == 1
        assert promoted.admin("SELECT count(*) FROM failover.commits") == [(1,)]


@on_postgresql
def test_a_url_with_several_hosts_skips_the_standby(database, server, migrated_url):
    with closing(type(server)()) as standby:
        standby.make_database(database.url.database)
        standby.set_read_only(True)
        url = migrated_url("postgresql").replace("?host=", f"?host={standby.folder}:5432&host=") + ":5432"
        with closing(Database(url)) as both:
            both.write(lambda conn: flavors.create(conn, flavor("a")))
            assert flavor_names(both) == ["a"]


@on_servers
def test_a_reader_that_writes_fails_at_once(database):
    with pytest.raises(DBAPIError, match=r"(?i)read.only transaction"), database.read() as conn:
        flavors.create(conn, flavor("a"))


@on_postgresql
def test_pgbouncer_in_transaction_mode_serves_upgrades_writers_and_readers(server, empty_url):
    with PgBouncer(server, default_pool_size=2) as pooler, closing(Database(pooler.url(empty_url))) as database:
        assert database.upgrade()
        host = database.write(lambda conn: compute_nodes.upsert(conn, node())).id

        def count(_):
            with database.read() as conn:
                compute_nodes.get(conn, host)
            return database.write(lambda conn: compute_nodes.next_generation(conn, host))

        with ThreadPoolExecutor(4) as pool:
            assert sorted(pool.map(count, range(60))) == list(range(2, 62))
        for _ in range(3):
            assert sql._run_on_server(pooler.url(empty_url), "SELECT count(*) FROM compute_nodes").rows == ((1,),)
        with pytest.raises(InvalidQuery, match="multiple commands"):
            sql._run_on_server(pooler.url(empty_url), "COMMIT; DELETE FROM compute_nodes")


@pytest.mark.parametrize("kind", ["mariadb"], indirect=True)
def test_mysql_is_refused_by_name(server):
    class ReportsMySql(MariaDb):
        def command(self):
            return (*super().command(), "--version=8.0.36")

    with closing(ReportsMySql()) as mysql:
        url = mysql.new_database().replace("mariadb:", "mysql:")
        with closing(Database(url)) as database, pytest.raises(DatabaseUnusable, match=r"is MySQL 8\.0\.36.*MariaDB"):
            database.upgrade()
