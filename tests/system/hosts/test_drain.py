"""jetbridge hosts drain."""

import io
import json
import signal
import subprocess
import sys
from contextlib import redirect_stderr

import pytest

from jetbridge.cli.main import run
from tests.system.support.cloud import DEADLINE, fleet, gpu, host
from tests.system.support.drains import held_drain
from tests.system.support.moves import Guest, check_agreement, force_down
from tests.system.support.queues import gpus


@pytest.fixture
def held(tmp_path):
    with held_drain(tmp_path) as held:
        yield held


def drain_command(held, *options):
    return ["hosts", "drain", "h1", "--yes", "--url", held.cloud.url, *options]


def interrupt_client(held, number):
    """Send the signal to a client during the first move. Return its exit code and its stderr."""
    arguments = [sys.executable, "-m", "jetbridge.cli.main", *drain_command(held)]
    with subprocess.Popen(arguments, stdin=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True) as client:
        held.wait_until_held()
        client.send_signal(number)
        return client.wait(DEADLINE), client.stderr.read()


@pytest.mark.slow
def test_a_drain_finishes_after_its_client_is_killed(held):
    assert interrupt_client(held, signal.SIGKILL)[0] == -signal.SIGKILL
    assert held.finish() == [("ACTIVE", "h2"), ("ACTIVE", "h2")]
    check_agreement(held.cloud)


def test_ctrl_c_stops_a_drain_after_it_has_confirmed_the_current_move(held):
    code, stderr = interrupt_client(held, signal.SIGINT)
    assert code == 130
    assert "stops after its current move" in stderr
    assert held.finish() == [("ACTIVE", "h2"), ("ACTIVE", "h1")]
    assert held.states() == ["moved", "cancelled"]


@pytest.mark.slow
def test_a_running_drain_is_listed_and_watched_again_but_not_started_twice(held, capsys):
    assert run(drain_command(held, "--status")) == 3
    assert run(drain_command(held, "--no-wait", "--json")) == 0
    started = json.loads(capsys.readouterr().out)
    held.wait_until_held()
    assert held.cloud.client.post(held.url, json={}).status_code == 409
    assert run(["status", "--url", held.cloud.url]) == run(drain_command(held, "--status")) == 0
    output = capsys.readouterr().out
    assert all(text in output for text in ("drain    h1: 0 of 2 servers moved", "is running", "moving", "waiting"))

    class ReleasingOutput(io.StringIO):
        def write(self, text):
            if "already being drained" in text:
                held.release()
            return super().write(text)

    with redirect_stderr(ReleasingOutput()):
        assert run(drain_command(held, "--json")) == 0
    result = json.loads(capsys.readouterr().out)
    assert (result["id"], result["remaining"]) == (started["id"], 0)
    assert [server["moved"] for server in result["servers"]] == [True, True]


@pytest.mark.slow
def test_a_cancelled_drain_can_be_repeated(held, capsys):
    assert run(drain_command(held, "--no-wait")) == 0
    held.wait_until_held()
    assert run(drain_command(held, "--cancel")) == 0
    assert held.finish() == [("ACTIVE", "h2"), ("ACTIVE", "h1")]
    assert run(drain_command(held)) == 0
    assert capsys.readouterr().out.endswith("h1 is empty\n")


def test_a_server_that_is_rebuilt_before_its_turn_stays(held):
    held.cloud.client.post(held.url, json={}).raise_for_status()
    held.wait_until_held()
    held.guests[1].do("createImage", {"name": "new"})
    [(image,)] = held.cloud.sql("SELECT id FROM images WHERE name = 'new'")
    held.guests[1].do("rebuild", {"imageRef": image})
    assert held.finish() == [("ACTIVE", "h2"), ("ACTIVE", "h1")]
    assert "changed since the plan" in held.cloud.client.get(held.url).text


@pytest.mark.slow
def test_a_drain_continues_when_the_moving_server_is_deleted(held):
    held.cloud.client.post(held.url, json={}).raise_for_status()
    held.wait_until_held()
    held.cloud.delete(held.guests.pop(0).id)
    assert held.finish() == [("ACTIVE", "h2")]
    assert held.states() == ["failed", "moved"]


def test_a_server_outside_the_confirmed_plan_stays(held):
    held.cloud.client.post(held.url, json={"moves": {held.guests[1].id: "h2"}}).raise_for_status()
    assert held.finish() == [("ACTIVE", "h1"), ("ACTIVE", "h2")]


@pytest.mark.slow
def test_the_old_disk_is_kept_while_the_destination_is_down(tmp_path):
    with held_drain(tmp_path, "allocate") as held:
        cloud, guest = held.cloud, held.guests[0]
        cloud.client.post(held.url, json={}).raise_for_status()
        held.wait_until_held()
        force_down(cloud, "h2")
        held.release()
        cloud.until(lambda: "Host h2 is down" in cloud.client.get(held.url).text, "the drain waits for h2")
        assert (guest.wait_stable(), held.states()) == ("VERIFY_RESIZE", ["moving", "waiting"])
        guest.do("revertResize")
        assert held.finish() == [("ACTIVE", "h1"), ("ACTIVE", "h1")]
        assert (held.states(), guest.read()) == (["failed", "failed"], guest.id)
        force_down(cloud, "h2", False)


@pytest.mark.parametrize("options", [["--status", "--cancel"], ["--dry-run", "--no-wait"], ["--cancel", "--reason=x"]])
def test_contradicting_options_are_refused(options):
    assert run(["hosts", "drain", "h1", "--state-dir", "/nonexistent", *options]) == 2


@pytest.mark.parametrize("in_placement", [True, pytest.param(False, marks=pytest.mark.slow)])
@pytest.mark.slow
def test_drain_plans_moves_reports_failures_and_can_be_repeated(launch, capsys, in_placement):
    full = {"fail": {"fetch_disk": {"error": "No space left on device", "times": 1}}}
    hosts = host("h1", [gpu(1), gpu(2), gpu(3)]), host("h2", [gpu(4), gpu(5)], simulate=full)
    cloud = launch(
        fleet(*hosts, pci={"report_in_placement": in_placement}, filter_scheduler={"pci_in_placement": in_placement})
    )
    small, large, stopped = (Guest.boot(cloud, specs) for specs in (gpus(1), gpus(2), {}))
    stopped.do("os-stop")

    def drain(*options):
        return run(["hosts", "drain", *options, "--yes", "--url", cloud.url]), capsys.readouterr()

    def disabled():
        return cloud.sql("SELECT host, disabled_reason FROM services WHERE disabled")

    assert drain("nowhere")[0] == 3
    before = cloud.resource_snapshot()
    code, output = drain("h1", "--dry-run", "--json")
    plan = json.loads(output.out)["servers"]
    assert [(each["id"], each["destination"], each["restarts"]) for each in plan] == [
        (large.id, "h2", True),
        (small.id, None, False),
        (stopped.id, "h2", False),
    ]
    assert "GPU" in plan[1]["reason"]
    assert "the server is leaving it" in plan[1]["reason"]
    assert "No host offers" not in plan[1]["reason"]
    assert (code, cloud.resource_snapshot()) == (1, before)

    code, output = drain("h1", "--reason", "new fan")
    assert (code, disabled()) == (1, [("h1", "new fan")])
    assert all(text in output.out for text in ("restarts on h2", "cannot move: ", "moves to h2, stays off"))
    assert all(
        text in output.err for text in ("No space left on device", "[2/2] s: done", "2 servers did not leave h1")
    )
    assert (large.wait_stable(), large.host, stopped.wait_stable(), stopped.host) == ("ACTIVE", "h1", "SHUTOFF", "h2")

    small.resize({})
    assert f"openstack server resize confirm {small.id}" in drain("h1", "--dry-run")[1].out
    small.do("confirmResize")
    code, output = drain("h1")
    assert (code, output.out.splitlines()[-1], disabled()) == (0, "h1 is empty", [("h1", "new fan")])
    assert (large.wait_stable(), large.running_on, large.read(), stopped.read()) == (
        "ACTIVE",
        ["h2"],
        large.id,
        stopped.id,
    )
    assert cloud.statuses("h1") == ["available"] * 3
    check_agreement(cloud)


@pytest.mark.slow
def test_a_server_that_left_after_the_plan_is_not_restarted(launch, capsys, monkeypatch):
    cloud = launch(fleet(host("h1", []), host("h2", []), host("h3", [])))
    guest = Guest.boot(cloud, {})
    elsewhere = []

    class Terminal(io.StringIO):
        def isatty(self):
            return True

        def readline(self):
            elsewhere.append("h3" if "restarts on h2" in capsys.readouterr().out else "h2")
            guest.do("migrate", {"host": elsewhere[0]})
            guest.do("confirmResize")
            return "y\n"

    monkeypatch.setattr("sys.stdin", Terminal())
    assert run(["hosts", "drain", "h1", "--url", cloud.url]) == 0
    assert [guest.host] == elsewhere
    assert "skipped: it has already left h1" in capsys.readouterr().err


def test_an_option_before_the_subcommand_is_not_silently_ignored(capsys):
    assert run(["hosts", "--json", "drain", "h1", "--state-dir", "/nonexistent"]) == 2
    assert "after `drain`" in capsys.readouterr().err
