"""An operation continues after a lost message or the death of its process."""

from __future__ import annotations

from dataclasses import replace

import pytest

from jetbridge.compute.reconcile import reconcile
from jetbridge.steps.observer import Moment
from tests.unit.conductor.harness import CONDUCTOR, Harness, Killed


def test_the_conductor_finds_a_request_whose_message_was_lost(harness: Harness) -> None:
    (server,) = harness.create()
    harness.lose_messages()
    harness.reconcile()
    harness.assert_runs(server)


def test_a_host_finds_a_build_whose_message_was_lost(harness: Harness) -> None:
    (server,) = harness.create()
    harness.deliver(limit=1)
    harness.lose_messages()
    harness.agents[harness.operations(server)[0].host].periodic()
    harness.deliver()
    harness.assert_runs(server)
    assert harness.operations(server)[0].attempts == 0


@pytest.mark.parametrize("evidence", ["dead owner", "old heartbeat"])
def test_another_conductor_takes_over_a_step_only_when_its_process_is_dead(harness: Harness, evidence: str) -> None:
    harness.at("select-host", Killed())
    first, second = harness.create(2)
    harness.deliver()
    harness.conductor = replace(harness.conductor, owner="another")
    harness.reconcile()
    assert harness.status(first) == harness.status(second) == ("building", "scheduling")
    if evidence == "old heartbeat":
        harness.age_operations()
    harness.reconcile(*[CONDUCTOR] if evidence == "dead owner" else [])
    assert harness.status(first) == harness.status(second) == ("active", None)


def test_one_pass_finishes_a_delete_and_the_dead_build_of_its_server(harness: Harness) -> None:
    harness.at("select-host", Killed())
    server = harness.boot()
    harness.delete(server)
    harness.lose_messages()
    harness.conductor = replace(harness.conductor, owner="another")
    harness.reconcile(CONDUCTOR)
    assert harness.status(server) == ("deleted", None)
    harness.assert_empty()


@pytest.mark.parametrize("name", ["claim", "folder", "define", "start"])
def test_a_build_resumes_on_the_same_host_after_its_agent_is_killed(harness: Harness, name: str) -> None:
    harness.at(name, Killed(), moment=Moment.CHANGED)
    server = harness.boot()
    (host,) = harness.ran("claim")
    harness.reconcile(host)
    assert harness.status(server) == ("building", "spawning"), "the conductor leaves it to the host"
    harness.restart(host)
    harness.assert_runs(server)
    assert (harness.ran("claim"), harness.history(server)) == ([host], [("create", None)])


def test_one_pass_of_a_host_resumes_all_operations_of_a_server(harness: Harness) -> None:
    def other_threads_find_the_server_locked() -> None:
        harness.deliver()

    harness.at("start", Killed(), moment=Moment.CHANGED)
    server = harness.boot()
    harness.delete(server)
    harness.lose_messages()
    harness.at("roll-back", other_threads_find_the_server_locked)
    harness.restart(harness.get(server).host)
    assert harness.status(server) == ("deleted", None)
    assert harness.events(server) == [("compute_terminate_instance", "Success")]
    harness.assert_empty()


@pytest.mark.parametrize("name", ["stop", "undefine", "files"])
def test_a_delete_resumes_after_its_agent_is_killed(harness: Harness, name: str) -> None:
    server = harness.boot()
    harness.at(name, Killed(), moment=Moment.CHANGED)
    harness.delete(server)
    harness.deliver()
    assert harness.status(server) == ("active", "deleting")
    harness.restart(harness.get(server).host)
    assert harness.status(server) == ("deleted", None)
    harness.assert_empty()


@pytest.mark.parametrize("moment", [Moment.RECORDED, Moment.CHANGED])
@pytest.mark.parametrize(
    ("kind", "step", "state"),
    [("stop", "power-off", "stopped"), ("pause", "pause", "paused"), ("hard-reboot", "power-cycle", "active")],
)
def test_a_power_action_resumes_after_its_agent_is_killed(
    harness: Harness, kind: str, step: str, state: str, moment: Moment
) -> None:
    server = harness.boot()
    harness.at(step, Killed(), moment=moment)
    harness.begin(server, kind)
    harness.deliver()
    harness.restart(harness.get(server).host)
    assert (harness.status(server), len(harness.ran(step))) == ((state, None), 2)
    assert [message for _, message in harness.history(server)] == [None, None]


@pytest.mark.parametrize("name", ["prepare", "define", "activate"])
def test_reconciliation_leaves_a_running_build_alone(harness: Harness, name: str) -> None:
    def both_passes() -> None:
        reconcile(harness.agents[harness.ran("claim")[0]].host)
        harness.conductor.reconcile(())

    harness.at(name, both_passes)
    harness.assert_runs(harness.boot())
    assert len(harness.ran("claim")) == 1


def test_a_periodic_pass_leaves_a_step_to_the_message_that_has_the_users_token(harness: Harness) -> None:
    (server,) = harness.create(token="secret")
    harness.conductor.reconcile(())
    assert harness.ran("select-host") == []
    harness.deliver(limit=1)
    harness.lose_messages()
    agent = harness.agents[harness.operations(server)[0].host]
    agent.periodic()
    harness.deliver()
    assert harness.ran("claim") == []
    harness.age_operations()
    agent.periodic()
    harness.deliver()
    harness.assert_runs(server)
    assert "secret" not in str(harness.operations(server))


@pytest.mark.parametrize("lost", ["token", "process"])
def test_an_attach_that_has_lost_its_caller_fails(harness: Harness, lost: str) -> None:
    server = harness.boot()
    nic = {"network_id": None, "port_id": None, "tag": None, "fixed_ips": []}
    harness.begin(server, "attach", token="secret" if lost == "token" else None, nic=nic)
    if lost == "token":
        harness.lose_messages()
        harness.age_operations()
    else:
        harness.at("claim-port", Killed())
        harness.deliver()
    harness.restart(harness.get(server).host)
    assert "was interrupted" in harness.operations(server)[-1].reason
    assert (harness.history(server)[-1], harness.get(server).networks) == (("attach_interface", "Error"), ())
