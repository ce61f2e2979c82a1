"""Running the operator's cleaner on released devices."""

from __future__ import annotations

import os
import signal
import stat
import subprocess
import sys
import threading
import time
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

import pytest
import sqlalchemy as sa
from sqlalchemy.exc import DBAPIError

from jetbridge.compute.devices.pci import cleaning
from jetbridge.db import cleanings, compute_nodes, used_devices
from jetbridge.db.cleanings import Cleaning
from jetbridge.errors import Conflict, NotFound
from jetbridge.pci.device import Condition, Status
from jetbridge.virt.cleaner import MARK, Cleaner, Outcome
from tests.processes import wait_ended
from tests.unit.compute import tracker
from tests.unit.compute.conftest import CONTEXT, T4, Bench, MakeBench, request

ADDRESS = "0000:17:00.0"
CARD = {"address": ADDRESS, **T4}


def script(folder: Path, text: str) -> str:
    path = folder / "wipe"
    path.write_text(f"#!/bin/sh\n{text}\n")
    path.chmod(path.stat().st_mode | stat.S_IXUSR)
    return str(path)


def run_now(work: Callable[[], None]) -> None:
    work()


class ManualPool:
    """A pool that only queues tasks. The test runs them."""

    def __init__(self) -> None:
        self.tasks: list[Callable[[], None]] = []

    def __call__(self, work: Callable[[], None]) -> None:
        self.tasks.append(work)


def run_cleaner(command: str, address: str, timeout: float, mark: str) -> Outcome:
    return Cleaner(command, timeout).run(address, mark, threading.Event())


def with_cleaner(bench: Bench, command: str | None, timeout: int = 60) -> Bench:
    settings = replace(bench.host.settings, pci_cleaner=command)
    return Bench(replace(bench.host, settings=settings, cleaner=Cleaner(command, timeout)), bench.folder)


def with_released_device(make: MakeBench, command: str | None, timeout: int = 60) -> Bench:
    """Return a host whose only device a server has used and released."""
    bench = with_cleaner(make(devices=[CARD]), command, timeout)
    server = bench.server(request())
    tracker.claim(bench.host, CONTEXT, server.uuid, bench.selection())
    tracker.allocate(bench.host, CONTEXT, server.uuid, bench.node_id)
    tracker.release_and_delete(bench.host, CONTEXT, server.uuid, bench.node_id)
    return bench


def last_cleaning(bench: Bench) -> Cleaning:
    with bench.host.database.read() as conn:
        return cleanings.last_of_host(conn, bench.node_id)[ADDRESS]


def condition(bench: Bench) -> Condition:
    return bench.devices()[ADDRESS].condition


def test_a_device_is_available_again_after_the_cleaner_succeeds(bench: MakeBench, tmp_path: Path) -> None:
    harness = with_released_device(bench, script(tmp_path, f'echo "wiped $@" | tee -a {tmp_path}/log') + " --full")
    assert condition(harness) is Condition.CLEANING
    pool, notified = ManualPool(), list[str]()
    cleaning.clean_waiting(harness.host, pool, lambda: notified.append("changed"))
    cleaning.clean_waiting(harness.host, pool, lambda: notified.append("changed"))
    assert len(pool.tasks) == 1, "it runs already"
    assert (last_cleaning(harness).state, last_cleaning(harness).owner, last_cleaning(harness).command) == (
        "running",
        "test",
        f"{tmp_path}/wipe --full",
    )
    assert condition(harness) is Condition.CLEANING
    pool.tasks.pop()()
    assert (tmp_path / "log").read_text() == f"wiped --full {ADDRESS}\n"
    assert (last_cleaning(harness).state, last_cleaning(harness).exit_code, last_cleaning(harness).output) == (
        "done",
        0,
        f"wiped --full {ADDRESS}",
    )
    assert condition(harness) is Condition.OK
    assert notified == ["changed"]
    cleaning.clean_waiting(harness.host, pool, lambda: None)
    assert pool.tasks == []


def test_a_failed_cleaner_keeps_the_device_unavailable_until_it_is_rerun(
    bench: MakeBench, tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    harness = with_released_device(bench, script(tmp_path, "seq 100; echo cannot reset >&2; exit 3"))
    cleaning.clean_waiting(harness.host, run_now, lambda: None)
    found = last_cleaning(harness)
    assert (found.state, found.exit_code, found.reason) == ("failed", 3, "the cleaner ended with exit code 3")
    assert found.output is not None
    assert found.output.splitlines()[-1] == "cannot reset"
    assert len(found.output.splitlines()) == 20
    assert f"jetbridge devices clean h1 {ADDRESS}" in caplog.text
    # The cleaner is not retried automatically, and the device stays unavailable.
    cleaning.clean_waiting(harness.host, lambda work: pytest.fail("it failed"), lambda: None)
    assert condition(harness) is Condition.CLEANING
    script(tmp_path, "exit 0")
    assert cleaning.clean(harness.host, ADDRESS, run_now, lambda: None, by_hand=False) == "running"
    assert (last_cleaning(harness).state, condition(harness)) == ("done", Condition.OK)


@pytest.mark.parametrize("by_hand", [True, False])
def test_an_operator_can_mark_a_device_clean(bench: MakeBench, tmp_path: Path, by_hand: bool) -> None:
    """This works with ``by_hand``, or when the host has no cleaner."""
    harness = with_released_device(bench, script(tmp_path, "exit 1"))
    cleaning.clean_waiting(harness.host, run_now, lambda: None)
    host = harness.host if by_hand else replace(harness.host, settings=replace(harness.host.settings, pci_cleaner=None))
    notified: list[str] = []
    assert cleaning.clean(host, ADDRESS, run_now, lambda: notified.append("changed"), by_hand=by_hand) == "done"
    assert (last_cleaning(harness).state, last_cleaning(harness).owner, condition(harness)) == (
        "done",
        None,
        Condition.OK,
    )
    assert notified == ["changed"]
    assert cleaning.clean(host, ADDRESS, run_now, lambda: notified.append("again"), by_hand=by_hand) == "not waiting"
    assert notified == ["changed"]


def test_cleaning_an_unknown_owned_or_already_cleaning_device_is_refused(bench: MakeBench, tmp_path: Path) -> None:
    harness = with_released_device(bench, script(tmp_path, "exit 0"))
    with pytest.raises(NotFound, match=r"0000:99:00\.0 of host h1"):
        cleaning.clean(harness.host, "0000:99:00.0", run_now, lambda: None, by_hand=True)
    cleaning.clean_waiting(harness.host, lambda work: None, lambda: None)
    for by_hand in (True, False):
        with pytest.raises(Conflict, match="is being cleaned"):
            cleaning.clean(harness.host, ADDRESS, run_now, lambda: None, by_hand=by_hand)
    cleaning.resume(harness.host, (), starting=True)
    cleaning.clean_waiting(harness.host, run_now, lambda: None)
    owner = harness.server(request())
    tracker.claim(harness.host, CONTEXT, owner.uuid, harness.selection())
    with pytest.raises(Conflict, match=owner.uuid):
        cleaning.clean(harness.host, ADDRESS, run_now, lambda: None, by_hand=True)


def test_without_a_cleaner_a_released_device_is_available_at_once(bench: MakeBench) -> None:
    harness = with_released_device(bench, None)
    assert condition(harness) is Condition.OK
    cleaning.clean_waiting(harness.host, lambda work: pytest.fail("there is none"), lambda: None)


def test_the_cleaner_of_a_dead_process_is_killed_and_rerun(bench: MakeBench, tmp_path: Path) -> None:
    harness = with_released_device(bench, script(tmp_path, "exit 0"))
    cleaning.clean_waiting(harness.host, lambda work: None, lambda: None)
    # The dead process's cleaner is still running.
    with harness.host.database.read() as conn:
        mark = f"{compute_nodes.get(conn, harness.node_id).uuid}/{last_cleaning(harness).id}"
    with subprocess.Popen(
        [sys.executable, "-c", "print(flush=True); input()"],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        env={**os.environ, MARK: mark},
    ) as left:
        assert left.stdout is not None
        left.stdout.readline()  # until the child has started, /proc may show an empty environment
        # A cleaning whose owner is still alive is left alone.
        cleaning.resume(harness.host, ("somebody else",), starting=False)
        assert last_cleaning(harness).state == "running"
        cleaning.resume(replace(harness.host, owner="new"), ("test",), starting=False)
        assert left.wait(30) == -signal.SIGKILL
    assert (last_cleaning(harness).state, condition(harness)) == ("cut", Condition.CLEANING)
    cleaning.clean_waiting(harness.host, run_now, lambda: None)
    assert (last_cleaning(harness).state, condition(harness)) == ("done", Condition.OK)


def test_a_cleaning_whose_result_could_not_be_stored_is_rerun(bench: MakeBench, tmp_path: Path) -> None:
    """Its record would otherwise stay running, which blocks even a manual cleaning."""
    created, pool = with_released_device(bench, script(tmp_path, f"echo wiped >> {tmp_path}/log")), ManualPool()
    cleaning.clean_waiting(created.host, pool, lambda: None)
    cleaning.resume(created.host, (), starting=False)
    refuse = "CREATE TRIGGER full BEFORE UPDATE ON device_cleanings BEGIN SELECT RAISE(ABORT, 'no room'); END"
    created.host.database.write(lambda conn: conn.execute(sa.text(refuse)))
    with pytest.raises(DBAPIError, match="no room"):
        pool.tasks.pop()()
    created.host.database.write(lambda conn: conn.execute(sa.text("DROP TRIGGER full")))
    assert last_cleaning(created).state == "running"
    cleaning.resume(created.host, (), starting=False)
    assert (last_cleaning(created).state, condition(created)) == ("cut", Condition.CLEANING)
    cleaning.clean_waiting(created.host, run_now, lambda: None)
    assert (last_cleaning(created).state, condition(created)) == ("done", Condition.OK)
    assert (tmp_path / "log").read_text() == "wiped\nwiped\n"


@pytest.mark.parametrize(
    ("text", "reason"),
    [("kill -9 $$", "signal SIGKILL"), ("sleep 60 & sleep 60", "timed out after 0.2 s")],
)
def test_a_killed_or_timed_out_cleaner_reports_the_reason(tmp_path: Path, text: str, reason: str) -> None:
    outcome = run_cleaner(script(tmp_path, text), ADDRESS, 0.2 if "timed out" in reason else 60, "mark")
    assert outcome.reason is not None
    assert reason in outcome.reason


def test_background_processes_of_a_cleaner_are_not_waited_for(tmp_path: Path) -> None:
    """For example, a vendor tool may start a daemon that keeps the cleaner's output open."""
    text = f"printf '\\351'; seq 30; setsid sleep 60 & echo $! >{tmp_path}/daemon"
    outcome = run_cleaner(script(tmp_path, text), ADDRESS, 10, "of-a-daemon")
    assert (outcome.exit_code, outcome.reason) == (0, None)
    assert outcome.output.splitlines() == [str(number) for number in range(11, 31)]
    daemon = int((tmp_path / "daemon").read_text())
    assert Path(f"/proc/{daemon}/stat").read_text().split()[2] != "Z", "the daemon is still running"
    os.kill(daemon, signal.SIGKILL)


def test_nul_bytes_in_cleaner_output_are_replaced(tmp_path: Path) -> None:
    """PostgreSQL rejects NUL in text, so the result could not be stored and the device would be cleaned endlessly."""
    outcome = run_cleaner(script(tmp_path, r"printf 'first bytes: \000\000\n'"), ADDRESS, 60, "of-a-wiping-tool")
    assert (outcome.output, outcome.reason) == ("first bytes: \ufffd\ufffd", None)


def test_stopping_the_service_interrupts_the_cleaner(bench: MakeBench, tmp_path: Path) -> None:
    """The interruption is not a failure of the device, and the next start cleans it."""
    harness = with_released_device(
        bench, script(tmp_path, f"cd {tmp_path}; echo begun >> log; touch running; test -e quick || sleep 50")
    )
    pool = ManualPool()
    cleaning.clean_waiting(harness.host, pool, lambda: None)
    thread = threading.Thread(target=pool.tasks.pop())
    thread.start()
    end = time.monotonic() + 30
    while not (tmp_path / "running").exists():
        assert time.monotonic() < end
        time.sleep(0.01)
    harness.host.stopping.set()
    thread.join(30)
    assert not thread.is_alive()
    assert (last_cleaning(harness).state, condition(harness)) == ("cut", Condition.CLEANING)
    (tmp_path / "quick").touch()
    started = replace(harness.host, stopping=threading.Event())
    cleaning.resume(started, (), starting=True)
    cleaning.clean_waiting(started, run_now, lambda: None)
    assert (last_cleaning(harness).state, condition(harness)) == ("done", Condition.OK)
    assert (tmp_path / "log").read_text() == "begun\nbegun\n"


def test_a_timeout_kills_the_cleaner_and_its_children(tmp_path: Path) -> None:
    """That includes a child in its own session."""
    child = tmp_path / "child"
    text = f"setsid sh -c 'echo $$ >{child}; exec sleep 30' & sleep 30"
    outcome = run_cleaner(script(tmp_path, text), ADDRESS, 1, "of-a-slow-one")
    assert outcome.reason == "the cleaner timed out after 1 s"
    assert outcome.exit_code == -signal.SIGKILL
    wait_ended(int(child.read_text()), seconds=10)


@pytest.mark.parametrize("command", ["/nonexistent/wipe", "'unbalanced"])
def test_a_command_that_cannot_be_run_is_a_failed_outcome(command: str) -> None:
    outcome = run_cleaner(command, ADDRESS, 60, "mark")
    assert outcome.exit_code is None
    assert "can't be run" in str(outcome.reason)


def test_a_cleaned_vf_leaves_its_siblings_alone(bench: MakeBench, tmp_path: Path) -> None:
    nic = {
        "address": "0000:3b:00.0",
        "vendor_id": "8086",
        "product_id": "1521",
        "pf": {"vfs": 2, "max_vfs": 2, "vf_product_id": "1520"},
    }
    harness = bench(devices=[nic], device_spec=[{"vendor_id": "8086", "product_id": "1520"}])
    harness = with_cleaner(harness, script(tmp_path, "exit 0"))
    server = harness.server(replace(request(), spec=({"vendor_id": "8086", "dev_type": "type-VF"},)))
    (claimed,) = tracker.claim(harness.host, CONTEXT, server.uuid, harness.selection()).devices
    tracker.release(harness.host, CONTEXT, server.uuid, harness.node_id)
    found = {address: (each.status, each.condition) for address, each in harness.devices().items()}
    assert found.pop(claimed.address) == (Status.AVAILABLE, Condition.CLEANING)
    assert list(found.values()) == [(Status.AVAILABLE, Condition.OK)]
    cleaning.clean_waiting(harness.host, run_now, lambda: None)
    assert harness.devices()[claimed.address].condition is Condition.OK


@pytest.mark.parametrize("by_hand", [False, True])
def test_the_record_names_the_server_that_had_the_device(bench: MakeBench, tmp_path: Path, by_hand: bool) -> None:
    harness = with_released_device(bench, script(tmp_path, "true"))
    with harness.host.database.read() as conn:
        server = used_devices.of_node(conn, harness.node_id)[ADDRESS].instance_uuid
    assert len(server) == 36
    cleaning.clean(harness.host, ADDRESS, run_now, lambda: None, by_hand=by_hand)
    assert last_cleaning(harness).instance_uuid == server
    assert condition(harness) is Condition.OK
