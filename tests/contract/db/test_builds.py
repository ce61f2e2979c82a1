from __future__ import annotations

from datetime import timedelta
from typing import Any

import pytest

from jetbridge.db import operations, servers
from jetbridge.db.engine import Database
from jetbridge.errors import NotFound
from jetbridge.model.operation import Operation
from jetbridge.model.server import TaskState, VmState
from jetbridge.model.verdict import Selection
from tests.contract.db.rows import NOW
from tests.contract.db.rows import server as row

ALTERNATE = Selection("gpu002", 2, 7, {"r1": ("provider-a", "provider-a")})


def started(database: Database, server: str = "s1", owner: str = "process-1", **arguments: Any) -> Operation:
    return database.write(lambda conn: operations.start(conn, server, owner, now=NOW, **arguments))


def load(database: Database, build_id: int) -> Operation:
    with database.read() as conn:
        return operations.get(conn, build_id)


def dead(database: Database, seconds: int, **arguments: Any) -> list[str]:
    with database.read() as conn:
        at = NOW + timedelta(seconds=seconds)
        return [each.instance_uuid for each in operations.dead(conn, now=at, service_down_time=60, **arguments)]


def test_a_build_comes_back_as_it_was_started(database: Database) -> None:
    build = started(database, host="gpu001", attempts=1, tried_hosts=["gpu003"], alternates=[ALTERNATE])
    assert load(database, build.id) == build
    assert (build.state, build.heartbeat, build.alternates, build.tried_hosts) == (
        "running",
        NOW,
        (ALTERNATE,),
        ("gpu003",),
    )
    with database.read() as conn:
        assert operations.of_server(conn, "s1") == (build,)
        assert operations.running(conn, instance_uuid="s1", host="gpu001") == (build,)
        assert operations.running(conn, host="gpu002") == ()
    with pytest.raises(NotFound):
        load(database, build.id + 1)


@pytest.mark.parametrize(
    ("states", "wanted"),
    [
        ({"task_state": TaskState.SPAWNING}, True),
        ({"task_state": None}, True),
        ({"task_state": TaskState.DELETING}, False),
        ({"vm_state": VmState.ERROR, "task_state": None}, False),
    ],
)
def test_a_build_continues_unless_its_server_is_deleting_or_in_error(
    database: Database, states: servers.Changes, wanted: bool
) -> None:
    server = database.write(lambda conn: servers.create(conn, row()))
    build = started(database, server.uuid, step="claim")
    database.write(lambda conn: servers.update(conn, server.uuid, **states))
    assert database.write(lambda conn: operations.advance(conn, build.id, "define", now=NOW)) is wanted
    assert load(database, build.id).step == ("define" if wanted else "claim")


@pytest.mark.parametrize("ended", ["build", "server"])
def test_a_build_does_not_go_on_when_it_or_its_server_is_gone(database: Database, ended: str) -> None:
    server = database.write(lambda conn: servers.create(conn, row()))
    build = started(database, server.uuid, step="claim")
    if ended == "build":
        database.write(lambda conn: operations.fail(conn, build.id, "its process is gone"))
    else:
        database.write(lambda conn: servers.soft_delete(conn, server.uuid))
    assert not database.write(lambda conn: operations.advance(conn, build.id, "define"))
    assert load(database, build.id).step == "claim"


def test_a_build_goes_to_the_next_host(database: Database) -> None:
    build = started(database, host="gpu001", alternates=[ALTERNATE])
    database.write(lambda conn: operations.set_step(conn, build.id, "spawn"))
    assert load(database, build.id).step == "spawn"
    database.write(
        lambda conn: operations.move(conn, build.id, host="gpu002", alternates=[], attempts=1, tried_hosts=["gpu001"])
    )
    moved = load(database, build.id)
    assert (moved.host, moved.step, moved.alternates, moved.attempts) == ("gpu002", None, (), 1)
    assert (moved.tried_hosts, moved.owner) == (("gpu001",), "process-1")


@pytest.mark.parametrize("end", ["finish", "fail"])
def test_a_build_that_ended_changes_no_more(database: Database, end: str) -> None:
    build = started(database)
    if end == "finish":
        assert database.write(lambda conn: operations.finish(conn, build.id))
    else:
        assert database.write(lambda conn: operations.fail(conn, build.id, "its process is gone"))
        assert load(database, build.id).reason == "its process is gone"
    late = (
        lambda conn: operations.fail(conn, build.id, "late"),
        lambda conn: operations.finish(conn, build.id),
        lambda conn: operations.set_step(conn, build.id, "spawn"),
        lambda conn: operations.begin(conn, build.id, "gpu001", "other", "claim"),
        lambda conn: operations.return_build(conn, build.id, "gpu001"),
        lambda conn: operations.move(conn, build.id, host="x", alternates=[], attempts=0, tried_hosts=[]),
    )
    before = load(database, build.id)
    assert [database.write(change) for change in late] == [False] * 6
    assert load(database, build.id) == before


def test_a_late_host_and_a_timed_out_conductor_never_both_get_a_build(
    database: Database,
) -> None:
    """Otherwise a late host could build a server that the next host is building, and return that host's build."""
    later = NOW + timedelta(seconds=90)

    def begin(build_id: int, host: str) -> bool:
        return database.write(lambda conn: operations.begin(conn, build_id, host, "agent", "claim", now=later))

    def take_unbegun(build_id: int) -> Operation | None:
        return database.write(
            lambda conn: operations.withdraw_unstarted(conn, build_id, "process-1", quiet_since=later, now=later)
        )

    begun, taken = started(database, "s1", host="gpu001"), started(database, "s2", host="gpu001")
    assert begin(begun.id, "gpu001")
    assert take_unbegun(begun.id) is None
    assert not begin(begun.id, "gpu001"), "a message that comes twice"
    assert take_unbegun(taken.id) == taken
    assert not begin(taken.id, "gpu001"), "it is on no host"
    database.write(
        lambda conn: operations.move(
            conn, taken.id, host="gpu002", alternates=[], attempts=0, tried_hosts=[], now=later
        )
    )
    assert not begin(taken.id, "gpu001")
    assert not database.write(lambda conn: operations.return_build(conn, taken.id, "gpu001", now=later))
    assert begin(taken.id, "gpu002")
    assert load(database, taken.id).step == "claim"


def test_builds_with_an_old_heartbeat_or_a_dead_owner_are_dead(database: Database) -> None:
    started(database, "silent", "process-1")
    started(database, "gone", "process-2")
    beating = started(database, "beating", "process-3", host="gpu001")
    database.write(lambda conn: operations.finish(conn, started_in(conn, "done"), now=NOW))
    assert dead(database, 60) == []
    assert dead(database, 0, dead_owners={"process-2"}) == ["gone"]
    count = database.write(lambda conn: operations.heartbeat(conn, "process-3", now=NOW + timedelta(seconds=30)))
    assert count == 1
    assert dead(database, 61) == ["silent", "gone"]
    assert load(database, beating.id).heartbeat == NOW + timedelta(seconds=30)
    late = NOW + timedelta(seconds=90)
    assert database.write(lambda conn: operations.begin(conn, beating.id, "gpu001", "process-4", "claim", now=late))
    assert dead(database, 100, dead_owners={"process-3"}) == ["silent", "gone"]


def started_in(conn: Any, server: str) -> int:
    return operations.start(conn, server, "process-1", now=NOW).id


def test_old_builds_are_forgotten_but_never_running_ones(database: Database) -> None:
    started(database, "running")
    ended = started(database, "ended")
    database.write(lambda conn: operations.finish(conn, ended.id, now=NOW))
    assert database.write(lambda conn: operations.purge(conn, NOW)) == 0
    assert database.write(lambda conn: operations.purge(conn, NOW + timedelta(seconds=1))) == 1
    with database.read() as conn:
        assert [each.instance_uuid for each in operations.running(conn)] == ["running"]
