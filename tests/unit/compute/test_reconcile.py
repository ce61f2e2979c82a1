"""Which of this process's builds reconciliation fails, and which it leaves alone."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace

from jetbridge.compute.operations.build import FIRST
from jetbridge.compute.reconcile import reconcile
from jetbridge.db import operations, servers
from jetbridge.db.connection import Connection
from jetbridge.model.server import Server, VmState
from jetbridge.steps.locks import ServerLocks
from tests.unit.compute import tracker
from tests.unit.compute.conftest import CONTEXT, T4, Bench, MakeBench, request

GPU = {"address": "0000:01:00.0", **T4}


def claimed_build(made: Bench) -> tuple[Server, int]:
    """Return a server whose build has claimed its device, and the build's ID."""
    server = made.server(request())

    def write(conn: Connection) -> int:
        build = operations.start(conn, server.uuid, "conductor", host=made.host.name)
        assert operations.begin(conn, build.id, made.host.name, made.host.owner, FIRST)
        return build.id

    build_id = made.host.database.write(write)
    tracker.claim(made.host, CONTEXT, server.uuid, made.selection())
    return server, build_id


def states(made: Bench, server: Server) -> list[str]:
    with made.host.database.read() as conn:
        return [build.state for build in operations.of_server(conn, server.uuid)]


def test_an_abandoned_build_is_failed_and_its_device_freed(bench: MakeBench) -> None:
    harness = bench(devices=[GPU])
    server, _ = claimed_build(harness)
    reconcile(harness.host)
    assert states(harness, server) == ["failed"]
    assert [device.instance_uuid for device in harness.devices().values()] == [None]


def test_a_build_returned_to_the_conductor_is_left_running(bench: MakeBench) -> None:
    """The conductor is about to reschedule it. Failing it here would cause an ERROR although other hosts are free."""
    harness = bench(devices=[GPU])
    server, build_id = claimed_build(harness)
    harness.host.database.write(lambda conn: operations.return_build(conn, build_id, harness.host.name))
    reconcile(harness.host)
    assert states(harness, server) == ["running"]


class LocksFreedOnAttempt(ServerLocks):
    """Locks that let the holder finish its work just before each ``try_hold``."""

    def __init__(self, finish: Callable[[], None]) -> None:
        super().__init__()
        self._finish = finish

    @contextmanager
    def try_hold(self, server: str) -> Iterator[bool]:
        self._finish()
        with super().try_hold(server) as free:
            yield free


def test_a_build_that_finishes_during_reconciliation_keeps_its_device(bench: MakeBench) -> None:
    harness = bench(devices=[GPU])
    server, build_id = claimed_build(harness)

    def finish(conn: Connection) -> None:
        operations.finish(conn, build_id)
        servers.update(conn, server.uuid, vm_state=VmState.ACTIVE, task_state=None)

    def activate() -> None:
        tracker.allocate(harness.host, CONTEXT, server.uuid, harness.node_id, finish)

    reconcile(replace(harness.host, locks=LocksFreedOnAttempt(activate)))
    assert states(harness, server) == ["done"]
    assert [device.instance_uuid for device in harness.devices().values()] == [server.uuid]
