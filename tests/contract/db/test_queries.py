"""What ``jetbridge sql`` runs and refuses, on every database."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from jetbridge.db import compute_nodes, flavors, pci_devices
from jetbridge.db.engine import Database
from jetbridge.db.sql import run_query
from jetbridge.errors import DatabaseUnusable, InvalidQuery
from jetbridge.pci.device import Condition, Status
from tests.contract.db.rows import device, flavor, new_id, node
from tests.servers.databases import DatabaseServer

DOCS = Path(__file__).parents[3] / "docs"


@pytest.fixture
def url(database: Database) -> Iterator[str]:
    """Yield the URL of a database with one flavor, and check afterwards that the flavor is unchanged."""
    database.write(lambda conn: flavors.create(conn, flavor("100% gpu")))
    yield database.url.render_as_string(hide_password=False)
    with database.read() as conn:
        assert [each.name for each in flavors.find(conn)] == ["100% gpu"]


def test_read_only_queries_return_their_rows(url: str) -> None:
    result = run_query(url, "SELECT name, vcpus FROM nova.flavors WHERE name LIKE '100%' -- a % in a literal")
    assert (result.columns, result.rows) == (("name", "vcpus"), (("100% gpu", 2),))
    joined = "SELECT f.name FROM nova_api.flavors f LEFT JOIN nova.instances i ON i.flavorid = f.flavorid WHERE i.id IS NULL;"
    assert run_query(url, joined).rows == (("100% gpu",),)
    assert run_query(url, "WITH x AS (SELECT 7 AS n) SELECT n FROM x").rows == ((7,),)
    assert run_query(url, "EXPLAIN SELECT * FROM pci_devices").rows
    assert run_query(url, "SELECT ':name %s %(x)s ?' AS x").rows == ((":name %s %(x)s ?",),)


def documented_query(page: str) -> str:
    [query] = re.findall(r'^    jetbridge sql "([^"]+)"', (DOCS / page).read_text(), re.MULTILINE)
    return query


def test_the_documented_queries_list_the_devices_and_count_the_free_ones(url: str, database: Database) -> None:
    owner = new_id()
    host = database.write(lambda conn: compute_nodes.upsert(conn, node())).id
    devices = [
        device(host, "0000:01:00.0"),
        device(host, "0000:02:00.0"),
        device(host, "0000:03:00.0", numa_node=1),
        device(host, "0000:04:00.0", status=Status.ALLOCATED, instance_uuid=owner, request_id="r1"),
        device(host, "0000:05:00.0", condition=Condition.CLEANING),
    ]
    database.write(lambda conn: pci_devices.save(conn, devices))
    assert sorted(run_query(url, documented_query("how-to/postgresql-and-mariadb.md")).rows) == [
        ("0000:01:00.0", "available", None),
        ("0000:02:00.0", "available", None),
        ("0000:03:00.0", "available", None),
        ("0000:04:00.0", "allocated", owner),
        ("0000:05:00.0", "available", None),
    ]
    assert sorted(run_query(url, documented_query("reference/database.md")).rows) == [
        (host, "10de", "1eb8", "type-PCI", 0, 2),
        (host, "10de", "1eb8", "type-PCI", 1, 1),
    ]


WRITING_QUERIES = {
    "sqlite": ["WITH x AS (SELECT 1) DELETE FROM flavors"],
    "postgresql": [
        "WITH x AS (DELETE FROM flavors RETURNING 1) SELECT * FROM x",
        "EXPLAIN ANALYZE DELETE FROM flavors",
        "SELECT set_config('transaction_read_only', 'off', false), nextval('flavors_id_seq')",
        "SELECT * INTO copied FROM flavors",
        r"SELECT E'\'; COMMIT; DELETE FROM flavors; --'",
        "SELECT U&'\\'; COMMIT; DELETE FROM flavors; --'",
    ],
    "mariadb": [
        "SELECT 1 /*! INTO OUTFILE '/tmp/x' */",
        "SELECT 1 /*M! INTO OUTFILE '/tmp/x' */",
        "SELECT NEXTVAL(nothing)",
        r"SELECT '\'; COMMIT; DELETE FROM flavors; -- '",
    ],
}


@pytest.mark.parametrize(
    ("kind", "query"), [(kind, query) for kind in WRITING_QUERIES for query in WRITING_QUERIES[kind]], indirect=["kind"]
)
def test_a_query_that_would_write_is_refused(url: str, query: str) -> None:
    with pytest.raises(InvalidQuery):
        run_query(url, query)


@pytest.mark.parametrize(
    ("query", "message"),
    [
        ("SELECT * FROM nova.pci_device", "pci_device.*did you mean pci_devices"),
        ("SELECT * FROM zzz", "accelerators, .*builds, .*commits"),
        ("SELECT adress FROM nova.pci_devices", "adress.*did you mean address"),
        ("SELECT p.adress FROM nova.pci_devices p", "adress.*did you mean address"),
        ("SELECT FROM WHERE", "syntax"),
    ],
)
def test_an_invalid_query_gets_a_one_line_explanation(url: str, query: str, message: str) -> None:
    with pytest.raises(InvalidQuery, match=message) as caught:
        run_query(url, query)
    assert "\n" not in str(caught.value)


@pytest.mark.parametrize("kind", ["postgresql", "mariadb"], indirect=True)
def test_a_stopped_server_fails_the_query_without_retries(database: Database, server: DatabaseServer) -> None:
    url: Any = database.url.render_as_string(hide_password=False)
    server.stop()
    try:
        with pytest.raises(DatabaseUnusable, match=r"^Database \w+://jetbridge:\*\*\*@"):
            run_query(url, "SELECT 1")
    finally:
        server.start()
