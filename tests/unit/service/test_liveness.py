"""A process counts as dead if it has running operations but no live service."""

from __future__ import annotations

import os
import socket
import subprocess
import uuid
from collections.abc import Sequence
from datetime import timedelta

import pytest

from jetbridge.db import services
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.service.liveness import POLL_SECONDS, ServedByAnother, dead_owners, new_owner, refuse_served
from tests.records import end_operation, running_operation


def test_only_processes_with_running_operations_and_no_heartbeat_are_dead(database: Database) -> None:
    def write(conn: Connection) -> None:
        long_ago = utcnow() - timedelta(seconds=61)
        for owner, seen in (("alive", utcnow()), ("silent", long_ago), ("idle", long_ago)):
            services.register(conn, [owner], "nova-compute", "compute", owner, lambda: str(uuid.uuid4()), now=seen)
        for owner in ("me", "alive", "silent", "unknown"):
            running_operation(conn, str(uuid.uuid4()), owner)
        ended = running_operation(conn, str(uuid.uuid4()), "ended")
        end_operation(conn, ended)

    assert dead_owners(database, "me", 60) == frozenset()
    database.write(write)
    assert dead_owners(database, "me", 60) == {"silent", "unknown"}


def test_owner_names_are_unique() -> None:
    assert new_owner() != new_owner()


def register_service(
    database: Database, owner: str, hosts: Sequence[str] = ("box",), binary: str = "nova-compute"
) -> None:
    database.write(lambda conn: services.register(conn, hosts, binary, "compute", owner, lambda: str(uuid.uuid4())))


class FakeSleep:
    """Replaces ``sleep``: counts its calls, and sends a heartbeat for the process ``beating``."""

    def __init__(self, database: Database, beating: str | None = None) -> None:
        self.count = 0
        self._database, self._beating = database, beating

    def __call__(self, seconds: float) -> None:
        self.count += 1
        beating = self._beating
        if beating is not None:
            later = utcnow() + timedelta(seconds=self.count)
            self._database.write(lambda conn: services.heartbeat(conn, beating, now=later))


def test_the_services_of_a_live_process_cannot_be_taken_over(database: Database) -> None:
    register_service(database, "elsewhere:7:a1")
    pauses = FakeSleep(database, beating="elsewhere:7:a1")
    expected = r"nova-compute on box of this database: served by another process, number 7 on elsewhere, which is alive"
    with pytest.raises(ServedByAnother, match=expected):
        refuse_served(database, "me:1:a", 20, 60, pause=pauses)
    with pytest.raises(ServedByAnother):
        refuse_served(database, "me:1:a", 20, 60, "nova-compute", ["box"], pause=pauses)
    pause_count = pauses.count
    refuse_served(database, "me:1:a", 20, 60, "nova-compute", ["other"], pause=pauses)
    refuse_served(database, "me:1:a", 20, 60, "nova-scheduler", ["box"], pause=pauses)
    refuse_served(database, "elsewhere:7:a1", 20, 60, pause=pauses)
    assert pauses.count == pause_count == 2


def test_a_process_that_was_killed_elsewhere_is_waited_for(database: Database) -> None:
    register_service(database, "elsewhere:7:a1")
    pauses = FakeSleep(database)
    refuse_served(database, "me:1:a", 20, 60, pause=pauses)
    assert pauses.count == 20 / POLL_SECONDS + 1


def test_a_process_that_was_killed_on_this_machine_is_known_to_be_gone(database: Database) -> None:
    killed = subprocess.Popen(["sleep", "60"])
    pauses = FakeSleep(database)
    try:
        register_service(database, f"{socket.gethostname()}:{killed.pid}:a1")
        refuse_served(database, "me:1:a", 3, 60, pause=pauses)
        assert pauses.count > 0
        killed.kill()
        os.waitid(os.P_PID, killed.pid, os.WEXITED | os.WNOWAIT)  # a zombie: dead, but not yet reaped
        refuse_served(database, "me:1:a", 3, 60, pause=fail_on_sleep)
    finally:
        killed.kill()
        killed.wait()
    refuse_served(database, "me:1:a", 3, 60, pause=fail_on_sleep)
    register_service(
        database, f"{socket.gethostname()}:{os.getpid()}:a1"
    )  # an earlier process had this pid, as after a container restart
    refuse_served(database, new_owner(), 3, 60, pause=fail_on_sleep)


def fail_on_sleep(seconds: float) -> None:
    raise AssertionError("unexpected sleep")
