"""SIGKILL at every moment of every registered step.

A restart reconciles once, and leaves no leaked resource or pending request.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

import httpx
import pytest

from jetbridge.compute.operations.registry import FLOWS
from tests.kill.steps import is_done, kill_points, recorded
from tests.system import points
from tests.system.allocations import check_allocations
from tests.system.child import SENT, KillableCloud, KillPoint, killed_at
from tests.system.cloud import fleet, gpu, host
from tests.system.invariants import Journals, check_always, check_at_rest

FLEET = fleet(host("h1", [gpu(1), gpu(2)]))
GPU = {"pci_passthrough:alias": "GPU:1"}


@pytest.fixture
def cloud(tmp_path: Path) -> Iterator[KillableCloud]:
    cloud = KillableCloud(tmp_path)
    cloud.write_fleet(FLEET)
    yield cloud
    cloud.stop()


POINTS = [(flow, point) for flow, found in points.discovered().items() for point in found]


@pytest.mark.parametrize(
    ("flow", "point"), POINTS, ids=[f"{flow}-{point.name}-{point.moment}" for flow, point in POINTS]
)
def test_a_flow_killed_outside_its_steps_ends_and_leaks_nothing(
    cloud: KillableCloud, flow: str, point: points.Point
) -> None:
    cloud.write_fleet(points.FLEET)
    journals = Journals(cloud)
    with killed_at(cloud, KillPoint(point.name, point.moment)):
        points.run_flow(cloud, flow, points.make_flavor(cloud, flow))
    journals.killed()
    check_always(cloud)
    cloud.start()
    check_at_rest(cloud)
    for server in cloud.client.get("/servers").json()["servers"]:
        cloud.delete(server["id"])
        cloud.wait_gone(server["id"])
    cloud.until(lambda: cloud.sql("SELECT count(*) FROM builds WHERE state = 'running'") == [(0,)], "all builds ended")
    check_at_rest(cloud)
    assert cloud.statuses() == ["available"] * 3
    journals.check()
    check_allocations(cloud, ())


def name(kill_point: KillPoint) -> str:
    return f"{kill_point.step}-{kill_point.moment}"


def test_every_flow_has_a_kill_test() -> None:
    """A new flow needs its own kill test."""
    assert set(FLOWS) == {"build", "delete", "attach", "detach"}  # the latter two in test_ports


@pytest.mark.parametrize("kill_point", kill_points("build"), ids=name)
def test_a_killed_build_completes_or_rolls_back_with_a_fault(cloud: KillableCloud, kill_point: KillPoint) -> None:
    journals = Journals(cloud)
    with killed_at(cloud, kill_point):
        cloud.boot(cloud.flavor("g", GPU), config_drive=True)
    server_id = cloud.only_server()
    journals.killed()
    check_always(cloud)
    cloud.start()
    check_at_rest(cloud)
    server = cloud.show(server_id)
    if is_done(kill_point):
        assert server["status"] == "ACTIVE"
    else:
        assert server["status"] == "ERROR"
        assert f"stopped in step {recorded(kill_point)} " in server["fault"]["message"]
        assert cloud.owned(server_id) == []
        assert cloud.domains("h1") == {}
    check_allocations(cloud, [server_id] if server["status"] == "ACTIVE" else [])
    cloud.delete(server_id)
    cloud.wait_gone(server_id)
    cloud.until(lambda: cloud.sql("SELECT count(*) FROM builds WHERE state = 'running'") == [(0,)], "all builds ended")
    check_at_rest(cloud)
    assert cloud.statuses() == ["available", "available"]
    journals.check()
    check_allocations(cloud, ())


@pytest.mark.parametrize("message", ["build_servers", "select_destinations", "build_server", "define_domain"])
def test_a_build_whose_process_dies_between_services_is_ended(cloud: KillableCloud, message: str) -> None:
    with killed_at(cloud, KillPoint(message, SENT)):
        cloud.boot(cloud.flavor("g", GPU))
    cloud.start()
    check_at_rest(cloud)
    assert cloud.sql("SELECT vm_state FROM instances") == [("error",)]
    assert cloud.statuses() == ["available", "available"]
    assert cloud.domains("h1") == {}


@pytest.mark.parametrize("message", ["delete_server", "destroy_domain", "undefine_domain"])
def test_a_delete_whose_process_dies_between_services_is_finished(cloud: KillableCloud, message: str) -> None:
    with killed_at(cloud, KillPoint(message, SENT)):
        server_id = cloud.boot(cloud.flavor("g", GPU))
        cloud.wait(server_id, "ACTIVE")
        cloud.delete(server_id)
    cloud.start()
    check_at_rest(cloud)
    assert cloud.client.get(f"/servers/{server_id}").status_code == 404
    assert cloud.statuses() == ["available", "available"]


@pytest.mark.parametrize("kill_point", kill_points("delete"), ids=name)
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


@pytest.mark.parametrize("action", ["os-stop", "reboot"])
def test_a_killed_stop_or_reboot_is_recorded_as_failed(cloud: KillableCloud, action: str) -> None:
    cloud.start()
    server_id = cloud.boot(cloud.flavor("g", GPU))
    cloud.wait(server_id, "ACTIVE")
    cloud.arm(KillPoint("stop_server" if action == "os-stop" else "reboot_server", SENT))
    with suppress(httpx.TransportError):
        cloud.act(server_id, action, {"type": "HARD"} if action == "reboot" else None)
    cloud.wait_killed()
    cloud.start()
    check_at_rest(cloud)
    history = cloud.client.get(f"/servers/{server_id}/os-instance-actions").json()["instanceActions"]
    assert [(entry["action"], entry["message"]) for entry in history][:1] == [(action.removeprefix("os-"), "Error")]
    cloud.act(server_id, "reboot", {"type": "HARD"})
    cloud.wait(server_id, "ACTIVE")
