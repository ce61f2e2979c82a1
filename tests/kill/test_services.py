"""SIGKILL of each separate service, on PostgreSQL and RabbitMQ.

After its restart, no resource is leaked and no request is pending.
"""

from __future__ import annotations

import signal
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace

import httpx
import pytest

from tests.conftest import DatabaseServers
from tests.kill.separate import SHORT_INTERVALS, KillableServices
from tests.kill.steps import kill_point_id, kill_points
from tests.servers.rabbitmq import RabbitNode
from tests.system.support import points
from tests.system.support.allocations import check_allocations
from tests.system.support.child import SENT, KillPoint
from tests.system.support.cloud import DEADLINE
from tests.system.support.invariants import Journals, check_always

pytestmark = pytest.mark.xdist_group("services")


@pytest.fixture(scope="module")
def cloud(
    tmp_path_factory: pytest.TempPathFactory, rabbit: RabbitNode, database_server: DatabaseServers
) -> Iterator[KillableServices]:
    """Start one cloud for the module. Each test begins and ends with no servers."""
    url = database_server("postgresql").new_database()
    cloud = KillableServices(
        tmp_path_factory.mktemp("services"), rabbit, replace(SHORT_INTERVALS, database_connection=url)
    )
    cloud.write_fleet(points.FLEET)
    cloud.make_schema()
    try:
        cloud.start()
        for role in ("conductor-2", "scheduler-2"):  # so that the armed instance gets every message
            cloud.processes[role].send_signal(signal.SIGTERM)
            cloud.processes.pop(role).wait(DEADLINE)
        cloud.flavors = {flow: points.make_flavor(cloud, flow) for flow in points.FLOWS}
        yield cloud
    finally:
        cloud.stop()


@pytest.fixture
def journals(cloud: KillableServices) -> Iterator[Journals]:
    known = Journals(cloud)
    known.check()
    yield known
    for role, arguments in list(cloud.armed.items()):  # after a failure, restore the services and delete the servers
        cloud.disarm(role, arguments)
        delete_all_servers(cloud)


def delete_all_servers(cloud: KillableServices) -> None:
    for server in cloud.client.get("/servers").json()["servers"]:
        cloud.delete(server["id"])
        cloud.wait_gone(server["id"])
    cloud.wait_at_rest()
    assert cloud.statuses() == ["available"] * 3
    assert cloud.domains("h1") == cloud.domains("h2") == {}
    check_allocations(cloud, ())


BUILDS = [("compute", kill_point) for kill_point in kill_points("build")]
BUILDS += [("conductor", KillPoint(message, SENT)) for message in ("select_destinations", "claim")]
BUILDS += [("api", KillPoint("select-host", SENT))]
DELETES = [("compute", kill_point) for kill_point in kill_points("delete")]
DELETES += [("api", KillPoint("stop", SENT))]


@pytest.mark.parametrize(
    ("role", "kill_point"), BUILDS, ids=lambda value: value if isinstance(value, str) else kill_point_id(value)
)
def test_a_build_resumes_after_a_service_is_killed(
    cloud: KillableServices, journals: Journals, role: str, kill_point: KillPoint
) -> None:
    arguments = cloud.arm(role, kill_point)
    with suppress(httpx.TransportError):  # the API may die before it answers
        cloud.boot(cloud.flavors["build"], config_drive=True)
    cloud.restart_killed(role, arguments, journals)
    check_always(cloud)
    [server] = cloud.client.get("/servers/detail").json()["servers"]
    ended = cloud.wait(server["id"], "ACTIVE", "ERROR")
    # The conductor gives up on a host that takes longer than service_down_time to restart.
    assert ended["status"] == "ACTIVE" or "went down" in ended["fault"]["message"], ended["fault"]
    cloud.wait_at_rest()
    delete_all_servers(cloud)
    journals.check()


@pytest.mark.parametrize(
    ("role", "kill_point"), DELETES, ids=lambda value: value if isinstance(value, str) else kill_point_id(value)
)
def test_a_delete_ends_after_a_service_is_killed(
    cloud: KillableServices, journals: Journals, role: str, kill_point: KillPoint
) -> None:
    arguments = cloud.arm(role, kill_point)
    server_id = cloud.boot(cloud.flavors["build"])
    cloud.wait(server_id, "ACTIVE")
    with suppress(httpx.TransportError):
        cloud.delete(server_id)
    cloud.restart_killed(role, arguments, journals)
    check_always(cloud)
    cloud.wait_gone(server_id)
    delete_all_servers(cloud)
    journals.check()


POINTS = [(flow, point) for flow, found in points.discovered().items() for point in found]


@pytest.mark.ci
def test_every_service_is_killed() -> None:
    assert {point.role for _, point in POINTS} == {"api", "conductor", "scheduler", "compute"}


@pytest.mark.parametrize(
    ("flow", "point"), POINTS, ids=[f"{flow}-{point.name}-{point.moment}" for flow, point in POINTS]
)
def test_a_flow_ends_after_a_service_is_killed_at_a_message_or_commit(
    cloud: KillableServices, journals: Journals, flow: str, point: points.Point
) -> None:
    role = "compute-2" if point.role == "compute" and flow == "failed" else point.role
    holder = points.prepare_flow(cloud, flow)
    arguments = cloud.arm(role, KillPoint(point.name, point.moment))
    server_id = None
    with suppress(httpx.TransportError):  # the API may die before it answers
        server_id = cloud.boot(cloud.flavors[flow], config_drive=True)
        if flow == "delete":
            cloud.wait(server_id, "ACTIVE")
            cloud.delete(server_id)
        if point.name == "scheduler.try_remedies":  # the API calls it when it shows the fault
            cloud.until(lambda: cloud.sql("SELECT 1 FROM instances WHERE vm_state = 'error' AND deleted = 0"), "ERROR")
            cloud.client.get(f"/servers/{server_id}", timeout=1)
    cloud.restart_killed(role, arguments, journals)
    check_always(cloud)
    for server in cloud.client.get("/servers").json()["servers"]:
        if flow == "delete":
            cloud.until(lambda: cloud.idle_or_gone(server["id"]), "the delete ended, or was never accepted")  # noqa: B023
            assert point.role == "api" or cloud.gone(server["id"])
        else:
            ended = cloud.wait(server["id"], "ACTIVE", "ERROR")
            assert flow == "build" or ended["status"] == ("ACTIVE" if server["id"] == holder else "ERROR")
    cloud.wait_at_rest()
    delete_all_servers(cloud)
    journals.check()
