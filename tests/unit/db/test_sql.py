"""The read-only queries of `jetbridge sql`."""

from __future__ import annotations

from pathlib import Path

import pytest

from jetbridge.db import flavors
from jetbridge.db.engine import Database
from jetbridge.db.sql import asks_for_vertical, prepared, run_query
from jetbridge.errors import DatabaseUnusable, InvalidQuery
from jetbridge.model.flavor import Flavor
from tests.schema import new_database


@pytest.fixture
def url(tmp_path: Path) -> str:
    database = new_database(tmp_path / "jetbridge.sqlite3")
    for name in ("nova.small", "it's; big"):
        database.write(lambda conn, name=name: flavors.create(conn, Flavor(0, name, name, 1, 512, 1)))
    database.close()
    return f"sqlite:///{tmp_path}/jetbridge.sqlite3"


@pytest.mark.parametrize(
    ("query", "run"),
    [
        ("SELECT 1", "SELECT 1"),
        ("  select 1 ; ", "select 1"),
        ("SELECT spec FROM nova_api.request_specs", "SELECT spec FROM request_specs"),
        ("SELECT nova.flavors.name FROM nova.flavors", "SELECT flavors.name FROM flavors"),
        ("SELECT * FROM NOVA.flavors,Nova_Api . instances", "SELECT * FROM flavors,instances"),
        ('SELECT * FROM "nova"."flavors"', 'SELECT * FROM "flavors"'),
        ("SELECT * FROM `nova`.`flavors`, nova.`instances`", "SELECT * FROM `flavors`, `instances`"),
        ("SELECT nova.* FROM flavors nova", "SELECT * FROM flavors nova"),
        # Not prefixes: text, other names, parts of names.
        ("SELECT 'nova.flavors', x.nova.y FROM supernova.z", "SELECT 'nova.flavors', x.nova.y FROM supernova.z"),
        ("SELECT 1 -- nova.flavors; DELETE", "SELECT 1 -- nova.flavors; DELETE"),
        ("/* one; */ SELECT 'a;b' /* nova.x */", "/* one; */ SELECT 'a;b' /* nova.x */"),
        ("SELECT 'it''s nova.x' FROM nova.flavors", "SELECT 'it''s nova.x' FROM flavors"),
    ],
)
def test_prefixes_are_dropped_outside_literals(query: str, run: str) -> None:
    assert prepared(query) == run


@pytest.mark.parametrize(
    ("query", "message"),
    [
        ("", "empty"),
        (" ; -- nothing", "empty"),
        ("DELETE FROM flavors", "begins with 'DELETE'; only SELECT, WITH, EXPLAIN"),
        ("'SELECT' 1", "begins with"),
        ("PRAGMA journal_mode = DELETE", "begins with 'PRAGMA'"),
        ("ATTACH 'x' AS nova", "begins with 'ATTACH'"),
        ("SELECT 1; DROP TABLE flavors", "more than one statement"),
        ("SELECT 1;; SELECT 2", "more than one statement"),
        (r"SELECT 1\G DROP TABLE flavors", "more than one statement"),
        (r"SELECT 1\gSELECT 2\g", "more than one statement"),
        (r"\G", "empty"),
        ("SELECT 'open", "' at character 8 is never closed"),
        ('SELECT "open', "never closed"),
        ("SELECT 1 /* open", "never closed"),
        ("SELECT * FROM flavors INTO OUTFILE '/tmp/x'", "INTO OUTFILE writes a file"),
    ],
)
def test_anything_but_one_reading_statement_is_refused(query: str, message: str) -> None:
    with pytest.raises(InvalidQuery, match=message):
        prepared(query)


@pytest.mark.parametrize(
    ("query", "run", "vertical"),
    [
        (r"SELECT 1\G", "SELECT 1", True),
        (r"SELECT * FROM nova.flavors \G;", "SELECT * FROM flavors", True),
        (r"SELECT 'a';\G -- why", "SELECT 'a' -- why", True),
        (r"SELECT 1\g", "SELECT 1", False),
        (r"SELECT 1\g;", "SELECT 1", False),
        (r"SELECT 'a\G'", r"SELECT 'a\G'", False),
        (r'SELECT 1 AS "\G", 2 AS `\g`', r'SELECT 1 AS "\G", 2 AS `\g`', False),
        (r"SELECT 1 -- \G", r"SELECT 1 -- \G", False),
        (r"SELECT \N", r"SELECT \N", False),
    ],
)
def test_mysqls_terminators_end_a_statement_outside_literals(query: str, run: str, vertical: bool) -> None:
    assert prepared(query) == run
    assert asks_for_vertical(query) is vertical


def test_columns_and_rows(url: str) -> None:
    result = run_query(url, "SELECT name, vcpus AS cpus FROM nova.flavors WHERE name LIKE 'nova.%';")
    assert result.columns == ("name", "cpus")
    assert result.rows == (("nova.small", 1),)
    assert run_query(url, "SELECT count(*) FROM flavors WHERE name = 'it''s; big'").rows == ((1,),)
    assert run_query(url, "SELECT name FROM flavors WHERE 0").columns == ("name",)
    assert run_query(url, "WITH x AS (SELECT 7 AS n) SELECT n FROM x").rows == ((7,),)
    assert run_query(url, "EXPLAIN QUERY PLAN SELECT * FROM pci_devices").rows


@pytest.mark.parametrize(
    "query",
    [
        "WITH x AS (SELECT 1) DELETE FROM flavors",
        "WITH x AS (SELECT 1) INSERT INTO tags SELECT 'a', 'b' FROM x",
        "WITH x AS (SELECT 1) UPDATE flavors SET vcpus = 9",
    ],
)
def test_a_write_inside_a_with_query_is_refused(url: str, query: str) -> None:
    file = Path(url.removeprefix("sqlite:///"))
    before = file.read_bytes()
    with pytest.raises(InvalidQuery, match="never changes anything"):
        run_query(url, query)
    run_query(url, "SELECT * FROM flavors")
    assert file.read_bytes() == before


@pytest.mark.parametrize(
    ("query", "message"),
    [
        ("SELECT * FROM nova.pci_device", "no such table: pci_device; did you mean pci_devices"),
        ("SELECT * FROM zzz", "the tables are .*builds, .*claims, commits, compute_nodes"),
        ("SELECT adress FROM pci_devices", "no such column: adress; did you mean address"),
        (
            "SELECT adress FROM nova.PCI_devices p",
            "did you mean address.*; the columns of pci_devices are id, .*, address, ",
        ),
        ("SELECT zzzz FROM commits", "no such column: zzzz; the columns of commits are"),
        ("SELECT FROM", "syntax error"),
        ("SELECT load_extension('x')", "not authorized|no such function"),
    ],
)
def test_an_invalid_query_is_explained_with_suggestions(url: str, query: str, message: str) -> None:
    with pytest.raises(InvalidQuery, match=message):
        run_query(url, query)


def test_queries_run_while_the_service_writes(url: str) -> None:
    database = Database(url)

    def transaction(conn: object) -> tuple[tuple[object, ...], ...]:
        flavors.create(conn, Flavor(0, "new", "new", 1, 512, 1))  # type: ignore[arg-type]
        return run_query(url, "SELECT count(*) FROM flavors").rows

    assert database.write(transaction) == ((2,),)
    assert run_query(url, "SELECT count(*) FROM flavors").rows == ((3,),)
    database.close()


def test_a_missing_database_is_not_created(tmp_path: Path) -> None:
    with pytest.raises(DatabaseUnusable, match="does not exist"):
        run_query(f"sqlite:///{tmp_path}/none.sqlite3", "SELECT 1")
    assert list(tmp_path.iterdir()) == []
    with pytest.raises(DatabaseUnusable, match="not a database URL"):
        run_query("none", "SELECT 1")


def test_a_file_that_is_not_a_database_is_refused(tmp_path: Path) -> None:
    (tmp_path / "x.sqlite3").write_text("just some text, long enough to be looked at " * 50)
    with pytest.raises(DatabaseUnusable, match="not a database"):
        run_query(f"sqlite:///{tmp_path}/x.sqlite3", "SELECT 1")
