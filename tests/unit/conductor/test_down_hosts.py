"""The conductor ends the requests that wait for a host whose heartbeat has timed out."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

import pytest

from jetbridge.conductor.gone_hosts import answer_for_gone_hosts
from jetbridge.db import actions, operations, servers, services
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.db.operations import RETURNED
from jetbridge.model.server import TaskState, VmState
from tests.unit.conductor.harness import CONTEXT, Harness

LONG_AGO = utcnow() - timedelta(seconds=3600)
POWER = [TaskState.POWERING_OFF, TaskState.POWERING_ON, TaskState.REBOOTING, TaskState.REBOOTING_HARD]


class DownHost(Harness):
    """A setup in which host ``a``, served by process ``owner``, sent its last heartbeat an hour ago."""

    def __init__(self, database: Database) -> None:
        super().__init__(database, [], [])
        new_id = iter(["s1", "s2"]).__next__
        self.write(services.register, ["a"], "nova-compute", "compute", "owner", new_id, now=LONG_AGO)

    def write(self, function: Any, *arguments: Any, **values: Any) -> Any:
        return self.database.write(lambda conn: function(conn, *arguments, **values))

    def placed(self, task: TaskState | None, vm_state: VmState = VmState.ACTIVE) -> str:
        server = self.server()
        self.write(servers.place, server, "a", "a", 1, now=LONG_AGO)
        self.write(servers.update, server, vm_state=vm_state, task_state=task, now=LONG_AGO)
        return server

    def building(self, step: str, **values: Any) -> str:
        server = self.placed(TaskState.SPAWNING, VmState.BUILDING)
        self.write(operations.start, server, "owner", host="a", step=step, now=LONG_AGO, **values)
        return server

    def end_requests(self) -> int:
        return answer_for_gone_hosts(self.database, now=utcnow, service_down_time=60)

    def unfinished(self, server: str) -> list[str]:
        with self.database.read() as conn:
            return [action.action for action in actions.of_server(conn, server) if action.finish_time is None]


def test_a_build_on_a_down_host_ends_in_error_and_is_left_for_the_host_to_undo(database: Database) -> None:
    harness = DownHost(database)
    server = harness.building("define")
    assert harness.end_requests() == 1
    found = harness.get(server)
    assert (found.vm_state, found.task_state) == (VmState.ERROR, None)
    assert (found.host, found.compute_node_id) == ("a", 1), "the guest may still run, so nothing is freed"
    assert "stopped in step define on host a" in harness.fault(server).message
    assert harness.fault(server).message.endswith("create it again.")
    assert [(build.state, build.step) for build in harness.builds(server)] == [("running", "define")]
    assert harness.unfinished(server) == []
    assert harness.end_requests() == 0


def test_a_build_that_the_down_host_had_returned_is_failed(database: Database) -> None:
    harness = DownHost(database)
    server = harness.building(RETURNED)
    assert harness.end_requests() == 1
    assert harness.get(server).vm_state is VmState.ERROR
    assert [build.state for build in harness.builds(server)] == ["failed"]
    assert harness.unfinished(server) == []


def test_a_delete_on_a_down_host_is_finished_in_the_database(database: Database) -> None:
    harness = DownHost(database)
    deleting = harness.placed(TaskState.DELETING)
    building = harness.building("start")
    harness.write(servers.set_task_state, building, None, TaskState.DELETING, now=LONG_AGO)
    assert harness.end_requests() == 2
    with database.read() as conn:
        assert servers.get_many(conn, [deleting, building]) == {}
    assert [build.state for build in harness.builds(building)] == ["running"], "the host undoes it"
    assert harness.unfinished(deleting) == []


@pytest.mark.parametrize("task", POWER)
def test_a_power_task_on_a_down_host_is_abandoned_and_its_action_ended(database: Database, task: TaskState) -> None:
    harness = DownHost(database)
    server = harness.placed(task)
    assert harness.end_requests() == 1
    found = harness.get(server)
    assert (found.vm_state, found.task_state) == (VmState.ACTIVE, None)
    assert harness.unfinished(server) == []


def test_an_old_action_without_a_task_is_ended(database: Database) -> None:
    harness = DownHost(database)
    server = harness.placed(None)
    harness.write(actions.start, server, "detach_interface", "req-1")
    assert harness.end_requests() == 0, "the message may still be in transit"
    harness.write(actions.finish, server, "req-1")
    harness.write(actions.start, server, "detach_interface", "req-2", now=LONG_AGO)
    assert harness.end_requests() == 1
    assert harness.unfinished(server) == []


@pytest.mark.parametrize("heartbeat_of", ["agent", "build"])
def test_a_build_with_an_agent_or_operation_heartbeat_continues(database: Database, heartbeat_of: str) -> None:
    harness = DownHost(database)
    server = harness.building("define")
    harness.write(services.heartbeat if heartbeat_of == "agent" else operations.heartbeat, "owner")
    assert harness.end_requests() == 0
    assert harness.get(server).vm_state is VmState.BUILDING


def test_a_forced_down_host_with_a_heartbeat_keeps_its_build(database: Database) -> None:
    harness = DownHost(database)
    server = harness.building("define")
    harness.write(services.set_forced_down, "s1", True)
    harness.write(services.heartbeat, "owner")
    assert harness.end_requests() == 0
    assert harness.get(server).vm_state is VmState.BUILDING


def test_a_recent_task_waits_for_the_host_to_restart(database: Database) -> None:
    harness = DownHost(database)
    server = harness.placed(TaskState.POWERING_OFF)
    harness.write(servers.set_task_state, server, None, TaskState.REBOOTING)
    assert harness.end_requests() == 0
    assert harness.get(server).task_state is TaskState.REBOOTING


def test_a_late_failure_from_a_timed_out_host_is_not_rescheduled(database: Database) -> None:
    """The host was only unreachable. Its late message must not revive a server that is in ERROR."""
    harness = DownHost(database)
    server = harness.building("define")
    harness.end_requests()
    [build] = harness.builds(server)
    harness.write(operations.return_build, build.id, "a")
    failure = {
        "server_uuid": server,
        "build_id": build.id,
        "host": "a",
        "generation": 1,
        "kind": "host_failed",
        "reason": "?",
    }
    harness.bus.cast(CONTEXT, "conductor", "build_failed", failure, source="test")
    assert harness.excluded == []
    assert [each.state for each in harness.builds(server)] == ["failed"]
    assert harness.get(server).vm_state is VmState.ERROR


def test_a_delete_is_finished_when_the_host_service_was_removed(database: Database) -> None:
    harness = DownHost(database)
    server = harness.placed(TaskState.DELETING)

    def forget(conn: Connection) -> None:
        services.delete(conn, services.find(conn, "a", "nova-compute").id)

    database.write(forget)
    assert harness.end_requests() == 1
    with database.read() as conn:
        assert servers.get_many(conn, [server]) == {}
