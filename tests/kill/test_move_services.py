"""One service dies during a move while the others keep running."""

from __future__ import annotations

import time
from dataclasses import replace

import pytest

from jetbridge.steps.observer import Moment
from jetbridge.virt.simulated.disks import read_data
from tests.kill.separate import SHORT_INTERVALS, KillableServices
from tests.system.support.child import KillPoint
from tests.system.support.cloud import DEADLINE, fleet, gpu, host
from tests.system.support.invariants import Journals
from tests.system.support.moves import HOSTS, KINDS, Guest, delete_all, force_down

pytestmark = pytest.mark.xdist_group("services")

SOURCE, TARGET = "compute", "compute-2"


@pytest.fixture(scope="module")
def cloud(tmp_path_factory, rabbit, database_server):
    settings = replace(SHORT_INTERVALS, database_connection=database_server("postgresql").new_database())
    cloud = KillableServices(tmp_path_factory.mktemp("moves"), rabbit, settings)
    cloud.write_fleet(fleet(*(host(name, [gpu(1)]) for name in HOSTS)))
    cloud.make_schema()
    try:
        cloud.start()
        for role in ("conductor-2", "scheduler-2"):
            cloud.kill(role)
        yield cloud
    finally:
        cloud.stop()


@pytest.fixture
def guest(cloud):
    yield Guest.boot(cloud, KINDS["pci"])
    for role, arguments in list(cloud.armed.items()):
        cloud.disarm(role, arguments)
    for name in HOSTS:
        force_down(cloud, name, False)
    cloud.wait_at_rest()
    delete_all(cloud)


@pytest.mark.parametrize(("role", "step"), [(SOURCE, "shut-down"), (TARGET, "spawn"), ("conductor", "allocate")])
def test_a_move_continues_when_the_service_is_back(cloud, guest, role, step):
    arguments = cloud.arm(role, KillPoint(step, Moment.CHANGED))
    cloud.act(guest.id, "migrate")
    cloud.restart_killed(role, arguments, Journals(cloud))
    assert (guest.wait_stable(), guest.running_on, guest.read()) == ("VERIFY_RESIZE", ["h2"], guest.id)


def crowd_out(guest):
    guest.do("os-stop")
    guest.do("jetbridge:release")
    Guest.boot(guest.cloud, KINDS["pci"])


@pytest.mark.parametrize(
    ("role", "step"), [(SOURCE, "hand-over"), ("conductor", "schedule-devices"), (TARGET, "start-guest")]
)
def test_a_start_elsewhere_continues_when_the_service_is_back(cloud, guest, role, step):
    crowd_out(guest)
    arguments = cloud.arm(role, KillPoint(step, Moment.CHANGED))
    cloud.act(guest.id, "os-start")
    cloud.restart_killed(role, arguments, Journals(cloud))
    assert (guest.wait_stable(), guest.running_on, guest.read()) == ("ACTIVE", ["h2"], guest.id), guest.message


@pytest.mark.parametrize("step", ["transfer-disks", "claim-devices"])
def test_a_start_elsewhere_returns_when_the_destination_dies(cloud, guest, step):
    crowd_out(guest)
    cloud.arm(TARGET, KillPoint(step, Moment.RECORDED))
    assert (guest.attempt("os-start"), guest.host, guest.read()) == ("SHUTOFF", "h1", guest.id)
    assert f"Host h2 went down in step {step}" in guest.message


def test_a_drain_continues_when_the_conductor_is_back(cloud, guest):
    url = f"{cloud.url}/jetbridge/v1/hosts/h1/drain"
    arguments = cloud.arm("conductor", KillPoint("move-servers", Moment.RECORDED, skip=1))
    cloud.client.post(url, json={}).raise_for_status()
    cloud.restart_killed("conductor", arguments, Journals(cloud))
    cloud.until(lambda: not cloud.client.get(url).json()["drain"]["running"], "the drain has ended")
    [(service,)] = cloud.sql("SELECT uuid FROM services WHERE disabled")
    cloud.client.put(f"/os-services/{service}", json={"status": "enabled"}).raise_for_status()
    assert (guest.wait_stable(), guest.running_on, guest.read()) == ("ACTIVE", ["h2"], guest.id)


def test_a_move_rolls_back_when_the_destination_dies_while_copying(cloud, guest):
    cloud.arm(TARGET, KillPoint("copy-disks", Moment.CHANGED))
    assert (guest.attempt("migrate"), guest.running_on, guest.read()) == ("ACTIVE", ["h1"], guest.id)
    assert "Host h2 went down in step copy-disks" in guest.message


def test_a_destination_that_may_run_the_guest_must_be_forced_down_first(cloud, guest):
    cloud.arm(TARGET, KillPoint("spawn", Moment.RECORDED))
    cloud.act(guest.id, "migrate")
    cloud.processes[TARGET].wait(DEADLINE)
    time.sleep(SHORT_INTERVALS.service_down_time + 2 * SHORT_INTERVALS.update_resources_interval)
    assert (cloud.show(guest.id)["status"], guest.running_on) == ("RESIZE", [])
    force_down(cloud, "h2")
    assert (guest.wait_stable(), guest.running_on, guest.read()) == ("ACTIVE", ["h1"], guest.id)


def test_a_host_that_returns_after_an_evacuation_frees_the_gpu_and_keeps_the_disk(cloud, guest):
    disk, arguments = guest.disk, cloud.kill(SOURCE)
    force_down(cloud, "h1")
    assert (guest.do("evacuate", {}), guest.host) == ("SHUTOFF", "h2")
    cloud.start_service(SOURCE, arguments)
    cloud.wait_ready(SOURCE)
    assert (cloud.statuses("h1"), cloud.domains("h1"), read_data(disk)) == (["available"], {}, guest.id)
