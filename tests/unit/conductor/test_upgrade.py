"""The operations that the upgrade has converted into workflows run to their end."""

from __future__ import annotations

from importlib import import_module

import pytest
from alembic.migration import MigrationContext
from alembic.operations import Operations

from jetbridge.db.connection import Connection
from jetbridge.db.tables import operations
from jetbridge.errors import HypervisorError
from jetbridge.steps.observer import Moment
from tests.unit.conductor.harness import HOSTS, Harness, Killed


def upgrade(harness: Harness) -> None:
    """Reduce the operations to what the previous schema recorded, convert them, and restart all services."""

    def write(conn: Connection) -> None:
        conn.execute(
            operations.delete().where((operations.c.state == "queued") | operations.c.kind.not_in(("build", "delete")))
        )
        conn.execute(operations.update().values(details="{}"))
        conn.exec_driver_sql("ALTER TABLE builds ADD COLUMN alternates TEXT DEFAULT '[]'")  # that schema had it
        with Operations.context(MigrationContext.configure(conn)):
            import_module("jetbridge.db.migrations.versions.0031_workflows").upgrade()
        conn.exec_driver_sql("ALTER TABLE builds DROP COLUMN alternates")

    harness.queue.waiting.clear()
    harness.database.write(write)
    for host in HOSTS:
        harness.restart(host)
    harness.reconcile()


@pytest.mark.parametrize(
    ("name", "moment"), [("select-host", Moment.RECORDED), ("define", Moment.CHANGED), ("start", Moment.CHANGED)]
)
def test_an_interrupted_build_ends_active(harness: Harness, name: str, moment: Moment) -> None:
    harness.at(name, Killed(), moment=moment)
    server = harness.boot()
    upgrade(harness)
    assert harness.history(server) == [("create", None)], harness.operations(server)[-1].reason
    harness.assert_runs(server)


def test_a_build_that_an_earlier_release_has_rolled_back_leaves_its_failed_host(harness: Harness) -> None:
    harness.at("define", HypervisorError("the hypervisor is broken"))
    harness.at("find-host", Killed())
    server = harness.boot()
    harness.database.write(lambda conn: conn.execute(operations.update().values(step="select-host", state="queued")))
    harness.reconcile()
    harness.assert_runs(server)
    failed, working = harness.ran("claim")
    assert harness.operations(server)[0].tried_hosts == (failed,) != (working,)


def test_a_delete_during_a_build_leaves_nothing(harness: Harness) -> None:
    harness.at("start", Killed(), moment=Moment.CHANGED)
    server = harness.boot()
    harness.delete(server)
    upgrade(harness)
    assert harness.status(server) == ("deleted", None)
    harness.assert_empty()


@pytest.mark.parametrize(
    ("kind", "state"), [("delete", "deleted"), ("stop", "stopped"), ("pause", "paused"), ("hard-reboot", "active")]
)
def test_a_pending_action_is_carried_out(harness: Harness, kind: str, state: str) -> None:
    server = harness.boot()
    harness.begin(server, kind)
    upgrade(harness)
    assert harness.status(server) == (state, None)
    assert [message for _, message in harness.history(server)] == [None, None]


def test_an_interrupted_attach_fails_although_a_later_action_continues(harness: Harness) -> None:
    server = harness.boot()
    harness.begin(server, "attach")
    harness.begin(server, "stop")
    upgrade(harness)
    assert harness.history(server)[1:] == [("attach_interface", "Error"), ("stop", None)]
