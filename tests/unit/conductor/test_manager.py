"""The conductor's scheduling, rescheduling, deletes and crash recovery."""

from __future__ import annotations

import logging
from datetime import datetime, timedelta

import pytest

from jetbridge.conductor.operations.build import EVENT, MAX_LOST_CLAIMS
from jetbridge.conductor.outcome import start_builds
from jetbridge.conductor.reconcile import reconcile_unplaced
from jetbridge.db import actions, faults, operations, servers, tables, verdicts
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.model.server import TaskState, VmState
from jetbridge.model.verdict import VerdictGroup
from tests.unit.conductor.harness import CONTEXT, Harness


def test_a_server_goes_to_the_best_host_and_the_others_are_kept_as_alternates(database: Database) -> None:
    harness = Harness(database, [["a", "b", "c"]], ["ok"])
    server = harness.server()
    harness.build(server)
    assert harness.built == ["a"]
    [build] = harness.builds(server)
    assert (build.host, build.state, build.attempts) == ("a", "running", 0)
    assert [selection.host for selection in build.alternates] == ["b", "c"]


def test_a_host_failure_counts_as_an_attempt_and_excludes_the_host(database: Database) -> None:
    """A stored alternate has no allocation in Placement, so the scheduler is called again."""
    harness = Harness(database, [["a", "b", "c"], ["b", "c"], ["c"]], ["host_failed", "host_failed", "ok"])
    server = harness.server()
    harness.build(server)
    assert harness.built == ["a", "b", "c"]
    assert harness.excluded == [[], ["a"], ["a", "b"]]
    [build] = harness.builds(server)
    assert (build.attempts, build.tried_hosts, build.host) == (2, ("a", "b"), "c")


def test_exceeding_max_attempts_reports_the_last_failure(database: Database) -> None:
    harness = Harness(database, [["a"], ["b"], ["c"], ["d"]], ["host_failed"] * 3)
    server = harness.server()
    harness.build(server)
    assert harness.built == ["a", "b", "c"]
    assert harness.get(server).vm_state is VmState.ERROR
    fault = harness.fault(server)
    assert fault.code == 500
    assert "Exceeded max scheduling attempts 3" in fault.message
    assert "c said host_failed" in (fault.details or fault.message)


def test_a_lost_claim_is_scheduled_again_and_is_no_attempt(database: Database) -> None:
    harness = Harness(database, [["a"]] * 6, [*["claim_lost"] * 5, "ok"])
    server = harness.server()
    harness.build(server)
    assert harness.built == ["a"] * 6
    assert harness.excluded == [[]] * 6
    [build] = harness.builds(server)
    assert (build.attempts, build.tried_hosts) == (0, ())


def test_too_many_lost_claims_count_as_a_host_failure(database: Database) -> None:
    harness = Harness(database, [["a"], ["b"]], ["claim_lost", "ok"])
    server = harness.server()
    seen = [VerdictGroup(None, None, 1, ("a",))]
    database.write(lambda conn: verdicts.store(conn, server, "req-1", MAX_LOST_CLAIMS, seen))
    harness.build(server)
    assert harness.built == ["a", "b"]
    assert harness.excluded == [[], ["a"]]
    [build] = harness.builds(server)
    assert (build.attempts, build.tried_hosts) == (1, ("a",))


def test_an_aborted_build_is_not_rescheduled(database: Database) -> None:
    harness = Harness(database, [["a", "b"]], ["aborted"])
    server = harness.server()
    harness.build(server)
    assert harness.built == ["a"]
    assert harness.get(server).vm_state is VmState.ERROR
    assert harness.fault(server).message == "a said aborted"


def test_no_valid_host_is_an_error_whose_fault_says_why(database: Database, caplog: pytest.LogCaptureFixture) -> None:
    harness = Harness(database, [[]], [])
    first, second = harness.server(), harness.server()
    harness.build(first, second)
    for server in (first, second):
        assert (harness.get(server).vm_state, harness.get(server).task_state) == (VmState.ERROR, None)
        assert "3 refused by PciPassthroughFilter" in harness.fault(server).message
        assert [build.state for build in harness.builds(server)] == ["failed"]
        with database.read() as conn:
            [action] = actions.of_server(conn, server)
        assert action.message == "Error"
        [logged] = [record for record in caplog.records if getattr(record, "server", None) == server]
        assert logged.levelname == "WARNING"
        assert logged.getMessage().startswith(f"Server {server} is in ERROR: No valid host")


def test_a_reschedule_without_a_valid_host_reports_the_earlier_failure(database: Database) -> None:
    harness = Harness(database, [["a"], []], ["host_failed"])
    server = harness.server()
    harness.build(server)
    text = harness.fault(server).details or harness.fault(server).message
    assert "No valid host was found" in text
    assert "a said host_failed" in text


def test_a_message_that_arrives_twice_builds_once(database: Database) -> None:
    harness = Harness(database, [["a"]], ["ok"])
    server = harness.server()
    harness.build(server)
    harness.build(server)
    assert harness.built == ["a"]


def test_an_old_failure_of_another_host_changes_nothing(database: Database) -> None:
    harness = Harness(database, [["a"], ["b"]], ["host_failed", "ok"])
    server = harness.server()
    harness.build(server)
    [build] = harness.builds(server)
    late = {
        "server_uuid": server,
        "build_id": build.id,
        "host": "a",
        "generation": 7,
        "kind": "host_failed",
        "reason": "",
    }
    harness.bus.cast(CONTEXT, "conductor", "build_failed", late, source="test")
    assert harness.built == ["a", "b"]
    assert harness.builds(server) == [build]


def test_a_host_without_an_agent_counts_as_failed(database: Database) -> None:
    harness = Harness(database, [["gone"], ["b"]], ["ok"])
    server = harness.server()
    harness.build(server)
    assert harness.built == ["b"]
    assert harness.builds(server)[0].tried_hosts == ("gone",)


def test_a_server_being_deleted_is_not_sent_to_another_host(database: Database) -> None:
    harness = Harness(database, [["a", "b"]], ["ok"])
    server = harness.server()
    harness.build(server)
    database.write(lambda conn: servers.set_task_state(conn, server, None, TaskState.DELETING))
    failure = {"server_uuid": server, "build_id": 1, "host": "a", "generation": 7, "kind": "host_failed", "reason": "x"}
    database.write(lambda conn: operations.return_build(conn, 1, "a"))
    harness.bus.cast(CONTEXT, "conductor", "build_failed", failure, source="test")
    assert harness.built == ["a"]
    assert harness.builds(server)[0].state == "failed"
    assert harness.get(server).vm_state is VmState.BUILDING


def test_a_server_without_a_host_is_deleted_by_the_conductor(database: Database) -> None:
    harness = Harness(database, [], [])
    server = harness.server()
    harness.bus.cast(CONTEXT, "conductor", "delete_server", {"server_uuid": server}, source="test")
    assert harness.deleted == []
    with database.read() as conn:
        assert servers.get(conn, server, deleted_too=True).vm_state is VmState.DELETED


@pytest.mark.parametrize(("host", "recipients"), [("a", ["a"]), ("gone", [])])
def test_a_placed_server_is_deleted_by_its_host_if_it_has_an_agent(
    database: Database, host: str, recipients: list[str]
) -> None:
    harness = Harness(database, [], [])
    server = harness.server()
    database.write(lambda conn: servers.place(conn, server, host, host, 1))
    harness.bus.cast(CONTEXT, "conductor", "delete_server", {"server_uuid": server}, source="test")
    assert harness.deleted == recipients
    with database.read() as conn:
        assert (servers.get_many(conn, [server]) == {}) == (not recipients)


def test_a_delete_that_names_the_host_is_sent_without_a_query(database: Database) -> None:
    harness = Harness(database, [], [])
    server = harness.server()
    statements: list[str] = []
    with database.statement_hook(statements.append):
        payload = {"server_uuid": server, "host": "a"}
        harness.bus.cast(CONTEXT, "conductor", "delete_server", payload, source="test")
    assert (harness.deleted, statements) == (["a"], [])


def test_requests_of_a_dead_process_are_ended_at_start(database: Database) -> None:
    harness = Harness(database, [], [])
    lost, scheduling, deleting, placed = (harness.server() for _ in range(4))

    def write(conn: Connection) -> None:
        operations.start(conn, scheduling, "dead")
        servers.set_task_state(conn, deleting, None, TaskState.DELETING)
        servers.place(conn, placed, "a", "a", 1)
        operations.start(conn, placed, "dead", host="a", step="start")

    database.write(write)
    ended = reconcile_unplaced(database, now=utcnow, service_down_time=60, dead_owners={"dead"}, starting=True)
    assert ended == 3
    for server in (lost, scheduling):
        assert harness.get(server).vm_state is VmState.ERROR
        assert "step scheduling" in harness.fault(server).message
    assert harness.get(placed).vm_state is VmState.BUILDING  # the host recovers the builds that it has begun
    with database.read() as conn:
        assert servers.get_many(conn, [deleting]) == {}


def test_a_delete_is_finished_in_the_pass_that_ends_the_dead_build_of_its_server(database: Database) -> None:
    harness = Harness(database, [], [])
    server = harness.server()

    def write(conn: Connection) -> None:
        operations.start(conn, server, "dead")
        servers.set_task_state(conn, server, None, TaskState.DELETING)

    database.write(write)
    reconcile_unplaced(database, now=utcnow, service_down_time=60, dead_owners={"dead"}, starting=True)
    with database.read() as conn:
        assert servers.get_many(conn, [server]) == {}
        assert operations.running(conn) == ()


def test_builds_that_were_queued_during_an_outage_wait_while_services_catch_up(database: Database) -> None:
    harness = Harness(database, [], [])
    for_conductor, for_host, scheduling = (harness.server() for _ in range(3))
    database.write(lambda conn: operations.start(conn, for_host, "dead", host="a"))
    database.write(lambda conn: operations.start(conn, scheduling, "dead"))
    later = utcnow() + timedelta(hours=1)
    assert reconcile_unplaced(database, now=lambda: later, service_down_time=60, catching_up=True) == 1
    assert harness.get(for_conductor).vm_state is harness.get(for_host).vm_state is VmState.BUILDING
    assert reconcile_unplaced(database, now=lambda: later, service_down_time=60) == 2


def test_work_of_a_live_process_is_left_alone(database: Database) -> None:
    harness = Harness(database, [], [])
    fresh, scheduling = harness.server(), harness.server()
    database.write(lambda conn: operations.start(conn, scheduling, "alive"))
    assert reconcile_unplaced(database, now=utcnow, service_down_time=60) == 0
    assert harness.get(fresh).vm_state is harness.get(scheduling).vm_state is VmState.BUILDING


@pytest.mark.parametrize("ended", [False, True], ids=["under way", "over"])
def test_a_build_started_during_reconciliation_is_not_failed_as_lost(database: Database, ended: bool) -> None:
    """The request waited long in its queue, and a pass over many servers takes seconds."""
    harness = Harness(database, [], [])
    waiting = [harness.server(), harness.server()]

    class Begun(logging.Handler):
        """Starts the second server's build when the first one is logged as lost."""

        def emit(self, record: logging.LogRecord) -> None:
            for server, one in start_builds(database, CONTEXT, waiting, "alive", utcnow(), EVENT).items():
                if ended:
                    database.write(lambda conn, build=one.build: operations.finish(conn, build.id))
                    database.write(
                        lambda conn, server=server: servers.update(
                            conn, server, vm_state=VmState.ACTIVE, task_state=None
                        )
                    )

    logger, handler = logging.getLogger("jetbridge.conductor.reconcile"), Begun()
    logger.addHandler(handler)
    try:
        assert reconcile_unplaced(database, now=utcnow, service_down_time=60, starting=True) == 1
    finally:
        logger.removeHandler(handler)
    (begun,) = [server for server in waiting if harness.builds(server)]
    assert harness.get(begun).vm_state is (VmState.ACTIVE if ended else VmState.BUILDING)
    assert harness.get(begun).task_state is (None if ended else TaskState.SCHEDULING)


def test_a_request_that_comes_twice_is_built_once(database: Database) -> None:
    harness = Harness(database, [["a"]], ["ok"])
    server = harness.server()
    harness.build(server)
    harness.build(server)
    assert harness.built == ["a"]
    assert len(harness.builds(server)) == 1


def test_a_failure_that_comes_twice_counts_once_even_when_the_same_host_builds_again(database: Database) -> None:
    harness = Harness(database, [["a"], ["a"]], ["claim_lost", "ok"])
    server = harness.server()
    harness.build(server)
    [build] = harness.builds(server)
    again = {
        "server_uuid": server,
        "build_id": build.id,
        "host": "a",
        "generation": 7,
        "kind": "claim_lost",
        "reason": "",
    }
    for step in (None, "claim"):
        if step is not None:
            database.write(lambda conn: operations.set_step(conn, build.id, "claim"))
        harness.bus.cast(CONTEXT, "conductor", "build_failed", again, source="test")
    assert harness.built == ["a", "a"]
    assert harness.builds(server)[0].state == "running"


def test_a_delete_that_comes_twice_is_done_once(database: Database) -> None:
    harness = Harness(database, [], [])
    server = harness.server()
    for _ in range(2):
        harness.bus.cast(CONTEXT, "conductor", "delete_server", {"server_uuid": server}, source="test")
    with database.read() as conn:
        assert servers.get(conn, server, deleted_too=True).vm_state is VmState.DELETED


def _set_build_activity(database: Database, owner: str, at: datetime) -> None:
    """Set the owner and the last activity time of every build."""
    database.write(lambda conn: conn.execute(tables.builds.update().values(owner=owner, heartbeat=at, updated_at=at)))


def test_a_lost_build_message_is_resent_only_by_its_own_conductor(database: Database) -> None:
    harness = Harness(database, [["a", "b"], ["b"]], ["ok", "ok"])
    server = harness.server()
    harness.build(server)
    assert harness.conductor.send_again() == 0
    long_ago = utcnow() - timedelta(seconds=3600)
    _set_build_activity(database, "another", long_ago)
    assert harness.conductor.send_again() == 0
    _set_build_activity(database, "me", long_ago)
    assert harness.conductor.send_again() == 1
    assert harness.built == ["a", "b"]
    assert (harness.builds(server)[0].host, harness.builds(server)[0].attempts) == ("b", 0)
    assert harness.conductor.send_again() == 0


def test_an_unsent_build_is_failed_only_by_its_own_conductor(database: Database) -> None:
    harness = Harness(database, [], [])
    server = harness.server()
    long_ago = utcnow() - timedelta(seconds=3600)
    database.write(lambda conn: operations.start(conn, server, "another", now=long_ago))
    harness.conductor.send_again()
    assert harness.builds(server)[0].state == "running"
    _set_build_activity(database, "me", utcnow())
    harness.conductor.send_again()
    assert harness.builds(server)[0].state == "running", "the conductor may still be scheduling it"
    _set_build_activity(database, "me", long_ago)
    harness.conductor.send_again()
    assert harness.builds(server)[0].state == "failed"
    with database.read() as conn:
        assert servers.get(conn, server).vm_state is VmState.ERROR
        assert "stopped in step scheduling" in faults.latest(conn, [server])[server].message
