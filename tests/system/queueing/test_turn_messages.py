"""What the commands for turns tell a member and an admin."""

import pytest

from tests.system.support.turns import machine, shared_machine  # noqa: F401

# ruff: noqa: F811

pytestmark = pytest.mark.all_in_one


def waiting_start(machine, wait):
    """Return a server whose start waits for a colleague."""
    server = machine.stop(machine.run(machine.generated, name="train"))
    machine.run(machine.generated, "bo")
    machine.command("start", "train", "--queue", wait, "--no-wait")
    machine.wait_queued(server)
    return server


def test_a_member_can_read_a_flavors_rules(machine):
    machine.set_rules(time_limit="8h")
    assert "wait none, time limit 8h, idle limit none" in machine.command("flavor", "rules", "gpu.GPU")
    assert "there is no flavor nothing" in machine.command("flavor", "rules", "nothing", code=3)


@pytest.mark.parametrize(("wait", "is_too_short"), [("2h", True), ("1d", False)])
def test_the_queue_names_a_wait_that_ends_before_its_turn(machine, wait, is_too_short):
    machine.set_rules(time_limit="8h")
    waiting_start(machine, wait)
    assert ("server train stops waiting before its turn" in machine.command("queue")) is is_too_short


def test_forbidding_waits_counts_the_requests_that_wait_on(machine):
    server = waiting_start(machine, "2h")
    assert "stays as it was for 1 request" in machine.command("flavor", "rules", "gpu.GPU", "--wait", "0", user="admin")
    assert server in machine.listed()


def test_an_admin_can_limit_a_server_whose_unshelve_waits(machine):
    server = machine.shelve(machine.run(machine.generated, name="train"))
    colleague = machine.run(machine.generated, "bo")
    machine.command("start", "train", "--queue", "2h", "--no-wait")
    machine.wait_queued(server)
    machine.command("deadline", server, "--limit", "3h", "--yes", user="admin")
    machine.remove(colleague)
    machine.running(server)
    assert machine.ok("GET", f"/jetbridge/v1/servers/{server}/deadline")["seconds_left"] == pytest.approx(
        10800, abs=600
    )


def test_an_unrescue_says_that_the_server_has_no_gpus(machine):
    machine.stop(machine.run(machine.generated, name="train"))
    assert "has its disks. `jetbridge unrescue` boots the server again.\n" in machine.command("rescue", "train")
    assert "Server train runs without its GPUs." in machine.command("unrescue", "train")
