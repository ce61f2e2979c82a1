"""The migrations create the declared schema, and leave other programs' databases unchanged."""

from __future__ import annotations

import threading
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest
import sqlalchemy as sa
from alembic.autogenerate import compare_metadata
from alembic.migration import MigrationContext
from sqlalchemy.exc import DBAPIError

from jetbridge.db import flavors
from jetbridge.db.engine import Database
from jetbridge.db.migrations.head import HEAD, is_at_head
from jetbridge.db.migrations.runner import _scripts
from jetbridge.db.retry import Failure, failure_of
from jetbridge.db.tables import metadata
from jetbridge.errors import DatabaseUnusable
from tests.contract.db.rows import flavor


@pytest.fixture
def empty_database(empty_url: str) -> Iterator[Database]:
    """A database without any table."""
    opened = Database(empty_url)
    yield opened
    opened.close()


def execute(database: Database, *statements: str) -> None:
    with database.engine.begin() as conn:
        for statement in statements:
            conn.exec_driver_sql(statement)


def contents(database: Database) -> dict[str, list[tuple[Any, ...]]]:
    with database.read() as conn:
        names = sa.inspect(conn).get_table_names()
        return {name: [tuple(row) for row in conn.execute(sa.text(f"SELECT * FROM {name}"))] for name in sorted(names)}


def test_the_migrations_produce_the_declared_tables(database: Database) -> None:
    with database.read() as conn:
        context = MigrationContext.configure(conn, opts={"compare_type": True})
        assert compare_metadata(context, metadata) == []


def test_an_upgraded_database_needs_nothing_more(database: Database) -> None:
    assert is_at_head(database), "this check does not use Alembic"
    assert database.upgrade() is False
    database.check_schema()


def test_the_head_constant_is_the_last_revision() -> None:
    assert _scripts().get_current_head() == HEAD


def test_an_error_rolls_back_the_transaction(database: Database) -> None:
    def fill(conn: Any) -> None:
        flavors.create(conn, flavor("a"))
        raise LookupError("half-way")

    with pytest.raises(LookupError):
        database.write(fill)
    with database.read() as conn:
        assert flavors.find(conn) == ()


def test_an_empty_database_fails_the_check_with_the_upgrade_command(empty_database: Database) -> None:
    with pytest.raises(DatabaseUnusable, match="no tables yet; run: jetbridge db upgrade"):
        empty_database.check_schema()


def test_concurrent_upgrades_create_the_schema_once(empty_url: str) -> None:
    barrier = threading.Barrier(3)

    def upgrade(_: int) -> bool:
        database = Database(empty_url)
        barrier.wait(30)
        try:
            return database.upgrade()
        finally:
            database.close()

    with ThreadPoolExecutor(3) as pool:
        assert sorted(pool.map(upgrade, range(3))) == [False, False, True]


@pytest.mark.parametrize("kind", ["mariadb"], indirect=True)
def test_a_read_during_a_schema_change_fails_as_retryable(empty_database: Database) -> None:
    """Concurrent upgrades can fail with "Table definition has changed, please retry transaction"."""
    execute(empty_database, "CREATE TABLE old (id INTEGER)")
    with empty_database.read_once() as conn:
        conn.exec_driver_sql("SELECT * FROM old")
        execute(empty_database, "CREATE TABLE fresh (id INTEGER)")
        with pytest.raises(DBAPIError) as raised:
            conn.exec_driver_sql("SELECT * FROM fresh")
    assert failure_of(raised.value) is Failure.BUSY


VERSION = "CREATE TABLE alembic_version (version_num VARCHAR(32) NOT NULL)"
FOREIGN = {
    "tables of its own": (["CREATE TABLE wp_posts (id INTEGER)"], r"tables of another program \(wp_posts\)"),
    "names like ours": (
        ["CREATE TABLE flavors (id INTEGER)", "INSERT INTO flavors VALUES (7)", "CREATE TABLE cells (id INTEGER)"],
        "another program",
    ),
    "a revision of its own": (
        ["CREATE TABLE instances (id INTEGER)", VERSION, "INSERT INTO alembic_version VALUES ('16f1fbcab42b')"],
        "revision 16f1fbcab42b is not known",
    ),
    "a revision named like ours": (
        ["CREATE TABLE recipes (id INTEGER)", VERSION, "INSERT INTO alembic_version VALUES ('0001')"],
        "another program",
    ),
    "a revision named like our last": (
        ["CREATE TABLE recipes (id INTEGER)", VERSION, f"INSERT INTO alembic_version VALUES ('{HEAD}')"],
        "another program",
    ),
}


@pytest.mark.parametrize(("statements", "message"), FOREIGN.values(), ids=FOREIGN)
def test_the_tables_of_another_program_are_left_alone(
    empty_database: Database, statements: Sequence[str], message: str
) -> None:
    execute(empty_database, *statements)
    before = contents(empty_database)
    for act in (empty_database.upgrade, empty_database.check_schema):
        with pytest.raises(DatabaseUnusable, match=message):
            act()
    assert contents(empty_database) == before


def test_a_database_at_two_revisions_is_left_alone(database: Database) -> None:
    """This happens when two copies are merged or the table is edited by hand."""
    execute(database, "INSERT INTO alembic_version VALUES ('0009')")
    try:
        for act in (database.upgrade, database.check_schema):
            with pytest.raises(DatabaseUnusable, match=rf"several revisions \(0009, {HEAD}\)"):
                act()
    finally:
        execute(database, "DELETE FROM alembic_version WHERE version_num = '0009'")


def test_an_interrupted_first_upgrade_is_not_mistaken_for_another_programs_tables(empty_database: Database) -> None:
    execute(empty_database, VERSION, "CREATE TABLE builds (id INTEGER)")
    with pytest.raises(DatabaseUnusable, match=r"first upgrade was interrupted.*drop and create"):
        empty_database.upgrade()


def test_a_database_with_data_but_no_revision_is_not_taken_for_an_interrupted_upgrade(database: Database) -> None:
    database.write(lambda conn: flavors.create(conn, flavor("a")))
    execute(database, "DELETE FROM alembic_version")
    for act in (database.upgrade, database.check_schema):
        with pytest.raises(DatabaseUnusable, match="holds Jetbridge data, but alembic_version has no revision"):
            act()


@pytest.mark.parametrize("kind", ["postgresql", "mariadb"], indirect=True)
def test_an_upgrade_without_privileges_reports_the_denial(empty_database: Database, server: Any) -> None:
    name = empty_database.url.database
    if empty_database.kind == "postgresql":
        server.admin(f"ALTER DATABASE {name} OWNER TO admin")
    else:
        server.admin(
            f"REVOKE ALL ON {name}.* FROM jetbridge@localhost", f"GRANT SELECT ON {name}.* TO jetbridge@localhost"
        )
    with pytest.raises(DatabaseUnusable, match=r"could not change its tables: .*denied") as caught:
        empty_database.upgrade()
    assert "secret" not in str(caught.value)
    assert contents(empty_database) == {}


@pytest.mark.parametrize("kind", ["postgresql", "mariadb"], indirect=True)
def test_a_stopped_server_fails_the_upgrade_and_check_without_retries(empty_database: Database, server: Any) -> None:
    server.stop()
    try:
        for act in (empty_database.upgrade, empty_database.check_schema):
            with pytest.raises(DatabaseUnusable, match=r"jetbridge:\*\*\*@.*(No such file|refused|failed)"):
                act()
    finally:
        server.start()
