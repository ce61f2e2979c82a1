"""The stored operations."""

from __future__ import annotations

import threading
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest

from jetbridge.db import operations, servers
from jetbridge.db.clock import utcnow
from jetbridge.db.engine import Database
from jetbridge.errors import NotFound
from jetbridge.model.context import RequestContext
from jetbridge.model.operation import Operation
from jetbridge.model.server import VmState
from jetbridge.rpc.inprocess import InProcessBus
from jetbridge.steps import workflows
from jetbridge.steps.locks import ServerLocks
from jetbridge.steps.observer import no_observer
from jetbridge.steps.runner import Runner
from tests.contract.db import rows

CONTEXT = RequestContext("u", "p", frozenset(), "req-1")


def store_operation(database: Database, server: str = "s1", kind: str = "build", **fields: Any) -> Operation:
    return database.write(lambda conn: operations.save(conn, replace(operations.new(server, kind), **fields)))


def load(database: Database, operation_id: int) -> Operation:
    with database.read() as conn:
        return operations.get(conn, operation_id)


def test_an_operation_is_read_as_it_was_saved(database: Database) -> None:
    first = {"host": "gpu001", "step": "claim", "state": "running", "owner": "process-1", "details": {"a": [1]}}
    second = {"host": None, "step": "fail", "state": "failed", "attempts": 1, "tried_hosts": ("gpu001",), "reason": "x"}
    build = store_operation(database, **first)
    assert {name: getattr(load(database, build.id), name) for name in first} == first
    database.write(lambda conn: operations.save(conn, replace(build, **second)))
    assert {name: getattr(load(database, build.id), name) for name in second} == second
    with database.read() as conn:
        assert [each.id for each in operations.of_server(conn, "s1")] == [build.id]
    with pytest.raises(NotFound):
        load(database, build.id + 1)


def test_operations_are_listed_by_state_and_site(database: Database) -> None:
    for state in ("queued", "running", "waiting", "done", "failed"):
        store_operation(database, state, state=state, host="gpu001")
    store_operation(database, "conductor's")

    def names(found: tuple[Operation, ...]) -> list[str]:
        return [each.instance_uuid for each in found]

    with database.read() as conn:
        assert names(operations.running(conn)) == ["running"]
        assert names(operations.in_progress_at(conn, "gpu001")) == ["queued", "running"]
        assert names(operations.in_progress_at(conn, None)) == ["conductor's"]
        assert names(operations.in_progress_at(conn, "gpu002")) == []
        assert names(operations.unfinished(conn)) == ["queued", "running", "waiting", "conductor's"]
        assert names(operations.unfinished(conn, instance_uuid="waiting")) == ["waiting"]
        assert operations.busy_servers(conn) == {"queued", "running", "conductor's"}


def test_a_heartbeat_reaches_only_the_running_operations_of_its_process(database: Database) -> None:
    mine = store_operation(database, state="running", owner="process-1")
    store_operation(database, state="running", owner="process-2")
    store_operation(database, state="done", owner="process-1")
    assert database.write(lambda conn: operations.heartbeat(conn, "process-1", now=rows.NOW)) == 1
    assert load(database, mine.id).heartbeat == rows.NOW


def test_of_two_processes_that_get_the_same_message_one_runs_the_step(database: Database) -> None:
    server = database.write(lambda conn: servers.create(conn, rows.server(vm_state=VmState.ERROR, task_state=None)))
    delete = database.write(lambda conn: workflows.begin(conn, CONTEXT, server, "delete"))
    barrier, runs = threading.Barrier(2), []

    def run(owner: str) -> None:
        steps = {"forget": lambda job: runs.append(owner)}
        runner = Runner(database, InProcessBus(pool), None, owner, steps, ServerLocks(), 60, no_observer)
        barrier.wait(10)
        runner.run(CONTEXT, server.uuid, delete.id)

    with ThreadPoolExecutor(2) as pool:
        list(pool.map(run, ("process-1", "process-2")))
    ended = load(database, delete.id)
    assert (ended.state, [ended.owner]) == ("done", runs)


def test_old_operations_are_purged_unless_they_are_unfinished_or_migrations(database: Database) -> None:
    for state in ("queued", "running", "waiting", "done", "failed"):
        store_operation(database, state=state)
    store_operation(database, kind="resize", state="done")
    assert database.write(lambda conn: operations.purge(conn, utcnow() - timedelta(hours=1))) == 0
    assert database.write(lambda conn: operations.purge(conn, utcnow() + timedelta(hours=1))) == 2
    with database.read() as conn:
        assert [each.state for each in operations.of_server(conn, "s1")] == ["queued", "running", "waiting", "done"]
