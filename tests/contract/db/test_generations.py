"""Host generations show which hosts changed since the last read."""

from __future__ import annotations

from typing import Any

from jetbridge.db import compute_nodes, generations
from jetbridge.db.engine import Database
from jetbridge.db.generations import Generations
from tests.contract.db.rows import node


def read_generations(database: Database, since: Generations = Generations()) -> Generations:
    with database.read() as conn:
        return generations.read(conn, since)


def test_changed_and_new_hosts_are_found_since_the_last_check(database: Database) -> None:
    def write(function: Any, *given: Any) -> Any:
        return database.write(lambda conn: function(conn, *given))

    empty = read_generations(database)
    assert (empty.ids, empty.changed_since(Generations())) == ((), frozenset())
    hosts = [write(compute_nodes.upsert, node(f"gpu{number:03}")).id for number in range(12)]
    first = read_generations(database, empty)
    assert (first.ids, first.changed_since(empty)) == (tuple(hosts), frozenset(hosts))
    assert read_generations(database, first) is first
    for host in hosts[3], hosts[-1], hosts[3]:
        write(compute_nodes.lock, host)
    second = read_generations(database, first)
    assert second.changed_since(first) == {hosts[3], hosts[-1]}
    assert second.changed_since(Generations()) == frozenset(hosts)

    write(compute_nodes.delete, hosts[-1])
    write(compute_nodes.delete, hosts[0])
    write(compute_nodes.lock, hosts[5])
    new = write(compute_nodes.upsert, node("new")).id
    third = read_generations(database, second)
    assert third.ids == (*hosts[1:-1], new)
    assert third.changed_since(second) == {hosts[5], new}


def test_a_host_that_replaces_a_deleted_one_is_detected(database: Database) -> None:
    """The number of hosts and the sum of their generations are unchanged."""
    hosts = [database.write(lambda conn, name=name: compute_nodes.upsert(conn, node(name))).id for name in "abc"]
    before = read_generations(database)
    database.write(lambda conn: compute_nodes.delete(conn, hosts[0]))
    new = database.write(lambda conn: compute_nodes.upsert(conn, node("new"))).id
    now = read_generations(database, before)
    assert (len(now.ids), now.changed_since(before)) == (3, {new})
