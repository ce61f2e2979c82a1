"""SIGKILL at every moment of every registered step.

A restart reconciles once, and leaves no leaked resource or pending request.
"""

from __future__ import annotations

from contextlib import suppress

import httpx
import pytest

from jetbridge.model.workflow import (
    CLAIM_AND_START,
    NIC_CHANGES,
    POWER,
    STOP_AND_RELEASE,
    VOLUME_CHANGES,
    WORKFLOWS,
    changes,
)
from tests.kill.steps import PART_MOMENTS, PARTS, kill_point_id, kill_points
from tests.system.support import points
from tests.system.support.allocations import check_allocations
from tests.system.support.child import SENT, KillableCloud, KillPoint, killed_at
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.invariants import Journals, check_always, check_at_rest

FLEET = fleet(host("h1", [gpu(1), gpu(2)]))
GPU = {"pci_passthrough:alias": "GPU:1"}
ACTIONS = {  # the action that prepares the server, the action, its argument, and the status afterwards
    "start": ("os-stop", "os-start", None, "ACTIVE"),
    "stop": (None, "os-stop", None, "SHUTOFF"),
    "reboot": (None, "reboot", {"type": "SOFT"}, "ACTIVE"),
    "hard-reboot": (None, "reboot", {"type": "HARD"}, "ACTIVE"),
    "pause": (None, "pause", None, "PAUSED"),
    "unpause": ("pause", "unpause", None, "ACTIVE"),
}


@pytest.fixture
def cloud(killable: KillableCloud) -> KillableCloud:
    killable.write_fleet(FLEET)
    return killable


POINTS = [(flow, point) for flow, found in points.discovered().items() for point in found]


@pytest.mark.parametrize(
    ("flow", "point"), POINTS, ids=[f"{flow}-{point.name}-{point.moment}" for flow, point in POINTS]
)
def test_a_flow_killed_at_a_message_or_commit_ends_and_leaks_nothing(
    cloud: KillableCloud, flow: str, point: points.Point
) -> None:
    cloud.write_fleet(points.FLEET)
    journals = Journals(cloud)
    with killed_at(cloud, KillPoint(point.name, point.moment)):
        points.prepare_flow(cloud, flow)
        points.run_flow(cloud, flow, points.make_flavor(cloud, flow))
    journals.killed()
    check_always(cloud)
    cloud.start()
    check_at_rest(cloud)
    for server in cloud.client.get("/servers").json()["servers"]:
        cloud.delete(server["id"])
        cloud.wait_gone(server["id"])
    cloud.until(
        lambda: cloud.sql("SELECT count(*) FROM builds WHERE state IN ('running', 'queued')") == [(0,)],
        "all builds ended",
    )
    check_at_rest(cloud)
    assert cloud.statuses() == ["available"] * 3
    journals.check()
    check_allocations(cloud, ())


@pytest.mark.ci
def test_every_flow_has_a_kill_test() -> None:
    """A new flow needs its own kill test."""
    short = {kind for kind, workflow in WORKFLOWS.items() if not workflow.long}  # test_moves has the others
    in_place = changes.WORKFLOWS.keys() - {*NIC_CHANGES, *VOLUME_CHANGES}
    short -= {*in_place, "unrescue", "undelete"}  # test_results has their steps, and demands a case for each new one
    short.remove("visit")  # in test_visits
    # attach and detach are in test_ports, drain in test_drain, and the volume changes in test_volumes
    assert short == {*PARTS, *POWER, *VOLUME_CHANGES, "drain", STOP_AND_RELEASE, CLAIM_AND_START}  # and test_release
    assert set(ACTIONS) == set(POWER)


@pytest.mark.parametrize("kill_point", kill_points("build"), ids=kill_point_id)
def test_a_killed_build_resumes(cloud: KillableCloud, kill_point: KillPoint) -> None:
    journals = Journals(cloud)
    with killed_at(cloud, kill_point):
        cloud.boot(cloud.flavor("g", GPU), config_drive=True)
    server_id = cloud.only_server()
    journals.killed()
    check_always(cloud)
    cloud.start()
    check_at_rest(cloud)
    assert cloud.show(server_id)["status"] == "ACTIVE"
    assert cloud.sql("SELECT state, attempts FROM builds") == [("done", 0)]
    check_allocations(cloud, [server_id])
    cloud.delete(server_id)
    cloud.wait_gone(server_id)
    cloud.until(
        lambda: cloud.sql("SELECT count(*) FROM builds WHERE state IN ('running', 'queued')") == [(0,)],
        "all builds ended",
    )
    check_at_rest(cloud)
    assert cloud.statuses() == ["available", "available"]
    journals.check()
    check_allocations(cloud, ())


@pytest.mark.parametrize("message", ["select-host", "select_destinations", "claim", "define_domain"])
def test_a_build_whose_process_dies_between_services_resumes(cloud: KillableCloud, message: str) -> None:
    with killed_at(cloud, KillPoint(message, SENT)):
        cloud.boot(cloud.flavor("g", GPU))
    cloud.start()
    check_at_rest(cloud)
    assert cloud.sql("SELECT vm_state FROM instances") == [("active",)]
    assert cloud.statuses() == ["allocated", "available"]


@pytest.mark.parametrize("message", ["stop", "destroy_domain", "undefine_domain"])
def test_a_delete_whose_process_dies_between_services_is_finished(cloud: KillableCloud, message: str) -> None:
    with killed_at(cloud, KillPoint(message, SENT)):
        server_id = cloud.boot(cloud.flavor("g", GPU))
        cloud.wait(server_id, "ACTIVE")
        cloud.delete(server_id)
    cloud.start()
    check_at_rest(cloud)
    assert cloud.client.get(f"/servers/{server_id}").status_code == 404
    assert cloud.statuses() == ["available", "available"]


@pytest.mark.parametrize("kill_point", kill_points("delete"), ids=kill_point_id)
def test_a_killed_delete_completes_after_a_restart(cloud: KillableCloud, kill_point: KillPoint) -> None:
    journals = Journals(cloud)
    with killed_at(cloud, kill_point):
        server_id = cloud.boot(cloud.flavor("g", GPU))
        cloud.wait(server_id, "ACTIVE")
        cloud.delete(server_id)
    journals.killed()
    check_always(cloud)
    cloud.start()
    check_at_rest(cloud)
    assert cloud.client.get(f"/servers/{server_id}").status_code == 404
    assert cloud.statuses() == ["available", "available"]
    assert cloud.domains("h1") == {}
    journals.check()
    check_allocations(cloud, ())


@pytest.mark.parametrize("moment", PART_MOMENTS)
@pytest.mark.parametrize("kind", ACTIONS)
def test_a_killed_power_action_completes_after_a_restart(cloud: KillableCloud, kind: str, moment: str) -> None:
    before, action, argument, status = ACTIONS[kind]
    cloud.start()
    server_id = cloud.boot(cloud.flavor("g", GPU))
    cloud.wait(server_id, "ACTIVE")
    if before:
        cloud.act(server_id, before, None)
        cloud.wait(server_id, "SHUTOFF", "PAUSED")
    cloud.arm(KillPoint(list(POWER[kind].steps)[-1], moment))
    with suppress(httpx.TransportError):
        cloud.act(server_id, action, argument)
    cloud.wait_killed()
    cloud.start()
    check_at_rest(cloud)
    newest = cloud.client.get(f"/servers/{server_id}/os-instance-actions").json()["instanceActions"][0]
    assert (newest["action"], newest["message"]) == (action.removeprefix("os-"), None)
    assert cloud.show(server_id)["status"] == status
