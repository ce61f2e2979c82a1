"""The conductor redirects the operations that wait for a host whose heartbeat has timed out."""

from __future__ import annotations

import pytest

from jetbridge.db import operations, services
from jetbridge.errors import HypervisorError
from jetbridge.steps.observer import Moment
from tests.unit.conductor.harness import Harness, Killed


def time_out(harness: Harness, host: str) -> None:
    harness.go_down(host)
    harness.deliver()
    harness.age_operations()


def interrupted_build(harness: Harness) -> tuple[str, str]:
    """Return a server and its host, which went down just after starting the guest."""
    harness.at("start", Killed(), moment=Moment.CHANGED)
    server = harness.boot()
    host = harness.get(server).host
    time_out(harness, host)
    return server, host


def service_of(harness: Harness, host: str) -> int:
    return harness.write(services.find, host, services.COMPUTE).id


def test_a_build_that_a_down_host_has_not_claimed_goes_to_another_host(harness: Harness) -> None:
    (server,) = harness.create()
    harness.deliver(limit=1)
    host, (late_message,) = harness.operations(server)[0].host, harness.queue.waiting
    harness.lose_messages()
    time_out(harness, host)
    harness.conductor.reconcile(())
    harness.queue.waiting.appendleft(late_message)
    harness.deliver()
    harness.assert_runs(server)
    assert host not in harness.ran("claim")


def test_a_build_on_a_down_host_ends_in_error_and_is_left_for_the_host_to_undo(harness: Harness) -> None:
    server, host = interrupted_build(harness)
    for _ in range(2):
        harness.reconcile()
        assert harness.status(server) == ("error", None)
        assert harness.used_gpus() == {host: server}, "the guest may still run, so nothing is freed"
        assert harness.history(server) == [("create", "Error")]
    assert f"Host {host} went down in step start" in harness.fault(server).message
    assert harness.fault(server).message.endswith("create it again.")
    harness.restart(host)
    assert (harness.status(server), harness.ran("claim")) == (("error", None), [host])
    harness.assert_empty()


def test_a_host_that_was_forced_down_rolls_its_build_back_when_it_returns(harness: Harness) -> None:
    server, host = interrupted_build(harness)
    harness.write(services.set_forced_down, service_of(harness, host), True)
    for _ in range(2):
        harness.reconcile()
        harness.age_operations()
    harness.restart(host)
    assert harness.status(server) == ("error", None)
    harness.assert_empty()


def test_deleting_the_server_ends_a_build_that_waits_for_a_down_host(harness: Harness) -> None:
    server, host = interrupted_build(harness)
    harness.reconcile()
    harness.delete(server)
    harness.age_operations()
    harness.reconcile()
    assert [each.state for each in harness.operations(server)] == ["failed", "done"]
    harness.restart(host)
    harness.assert_empty()


def test_a_build_whose_host_goes_down_in_the_rollback_ends_in_error(harness: Harness) -> None:
    harness.at("define", HypervisorError("the hypervisor is broken"))
    harness.at("roll-back", Killed())
    server = harness.boot()
    (host,) = harness.ran("claim")
    time_out(harness, host)
    harness.reconcile()
    assert (harness.status(server), harness.history(server)) == (("error", None), [("create", "Error")])
    assert "the hypervisor is broken" in harness.fault(server).message
    harness.restart(host)
    harness.assert_empty()


def test_a_host_that_was_only_unreachable_does_not_revive_a_failed_build(harness: Harness) -> None:
    (server,) = harness.create()

    def unreachable() -> None:
        harness.go_down(harness.get(server).host)
        harness.age_operations()
        harness.conductor.reconcile(())

    harness.at("activate", unreachable)
    harness.deliver()
    assert harness.status(server) == ("error", None)
    harness.restart(harness.get(server).host)
    assert (harness.status(server), len(harness.ran("claim"))) == (("error", None), 1)
    harness.assert_empty()


@pytest.mark.parametrize("heartbeat", [services.heartbeat, operations.heartbeat], ids=["agent", "operation"])
def test_a_build_with_an_agent_or_operation_heartbeat_continues(harness: Harness, heartbeat) -> None:
    server, host = interrupted_build(harness)
    harness.write(heartbeat, host)
    harness.reconcile()
    assert harness.status(server) == ("building", "spawning")


def test_a_forced_down_host_with_a_heartbeat_keeps_its_build(harness: Harness) -> None:
    server, host = interrupted_build(harness)
    harness.write(services.set_forced_down, service_of(harness, host), True)
    harness.write(services.heartbeat, host)
    harness.reconcile()
    assert harness.status(server) == ("building", "spawning")


@pytest.mark.parametrize("building", [False, True], ids=["active", "building"])
def test_a_delete_on_a_down_host_is_finished_in_the_database(harness: Harness, building: bool) -> None:
    server = interrupted_build(harness)[0] if building else harness.boot()
    host = harness.get(server).host
    harness.go_down(host)
    harness.delete(server)
    time_out(harness, host)
    harness.reconcile()
    assert harness.status(server) == ("deleted", None)
    assert "open" not in dict(harness.history(server)).values()
    assert harness.used_gpus() == {host: server}, "the guest may still run"
    harness.restart(host)
    harness.assert_empty()


def test_a_delete_is_finished_when_the_host_service_was_removed(harness: Harness) -> None:
    server = harness.boot()
    harness.delete(server)
    harness.lose_messages()
    harness.write(services.delete, service_of(harness, harness.get(server).host))
    harness.age_operations()
    harness.reconcile()
    assert harness.status(server) == ("deleted", None)


@pytest.mark.parametrize("kind", ["stop", "reboot", "hard-reboot", "pause", "attach", "detach"])
def test_an_action_on_a_down_host_waits_for_a_restart_and_then_fails(harness: Harness, kind: str) -> None:
    server = harness.boot()
    host = harness.get(server).host
    harness.go_down(host)
    harness.begin(server, kind)
    harness.reconcile()
    assert harness.history(server)[-1][1] == "open"
    harness.age_operations()
    harness.reconcile()
    assert harness.history(server)[-1][1].startswith("Error")
    harness.restart(host)
    harness.assert_runs(server)


@pytest.mark.parametrize("kind", ["snapshot", "export"])
def test_a_copy_on_a_down_host_fails_with_the_cause(harness: Harness, kind: str) -> None:
    server = harness.boot()
    harness.go_down(host := harness.get(server).host)
    harness.begin(server, kind)
    harness.reconcile()
    assert harness.history(server)[-1][1].startswith(f"Error: Host {host} went down in step")


def test_a_release_whose_host_goes_down_before_it_frees_the_devices_fails(harness: Harness) -> None:
    server = harness.boot()
    harness.at("give-back", Killed())
    harness.begin(server, "stop-and-release")
    harness.deliver()
    time_out(harness, host := harness.get(server).host)
    harness.reconcile()
    assert harness.history(server)[-1][1] == f"Error: Host {host} went down in step give-back."
    assert harness.used_gpus() == {host: server}


def test_a_step_that_fails_while_its_process_stops_is_repeated(harness: Harness) -> None:
    server = harness.boot()
    host = harness.get(server).host
    stopping = harness.agents[host].host.stopping

    def stop() -> None:
        stopping.set()
        harness.write(services.mark_down, host)
        raise HypervisorError("the connection was closed")

    harness.at("power-off", stop)
    harness.begin(server, "stop")
    harness.deliver()
    assert harness.history(server)[-1] == ("stop", "open")
    stopping.clear()
    harness.restart(host)
    assert (harness.history(server)[-1], harness.guests()) == (("stop", None), {host: "shutoff"})
