"""Usage leaves out the time in which a host was powered off, but not the time in which it was only unreachable."""

import os
from datetime import UTC, timedelta

import pytest

from jetbridge.config.fleet import load_fleet
from jetbridge.db import clock
from jetbridge.scheduler.queue.usage import RecentUsage
from jetbridge.virt.simulated.connection import open_fleet_host
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.joined import JoinedCloud
from tests.system.support.notices import Notices
from tests.system.support.queues import RELEASE, gpus, limit
from tests.system.support.reservations import reservation_settings

pytestmark = pytest.mark.all_in_one


@pytest.fixture(autouse=True)
def _new_clock(monkeypatch):
    monkeypatch.setattr(clock, "follower", clock.Follower())


@pytest.fixture
def site(tmp_path):
    with running(tmp_path, fleet(host("h1", [gpu(1), gpu(2)])), reservation_settings(tmp_path)) as cloud:
        yield Notices(cloud)


def hypervisor(cloud):
    return open_fleet_host(load_fleet(cloud.fleet_file).hosts[-1], cloud.state / "sim")[0]


def usage(cloud):
    url = f"{cloud.url}/jetbridge/v1/usage?start=2020-01-01"
    return cloud.client.get(url, auth=("admin", "secret")).raise_for_status().json()


def hours(cloud):
    """Return the GPU-hours of the report, and those that order the queue."""
    with cloud.service.database.read() as conn:
        recent = RecentUsage(timedelta(days=3650)).read(conn, clock.utcnow())
    return round(usage(cloud)["total_hours"]), round(sum(recent.values()))


def stop_for(cloud, *, reboot, **period):
    cloud.stop()
    clock.ahead += timedelta(**period)
    if reboot:
        hypervisor(cloud).reboot_host()
    cloud.start()
    return Notices(cloud)


def test_eight_days_without_power_are_not_charged_and_the_deadline_stays(site):
    server = site.run(site.flavor(gpus(1) | RELEASE | limit("8h")))
    site.reserve(site.flavor(gpus(1) | RELEASE), duration="8h")
    site.cloud.until(lambda: usage(site.cloud)["unused_reservations"], "the unused reservation counts")
    site.pass_time(hours=3)
    site = stop_for(site.cloud, reboot=True, days=8)
    site.pass_time(minutes=1)
    site.wait_released(server)
    assert hours(site.cloud) == (3, 6)
    assert [round(each["device_hours"]) for each in usage(site.cloud)["unused_reservations"]] == [3]


@pytest.mark.slow
def test_guests_count_while_the_service_is_stopped_and_until_their_last_write(site):
    site.run(site.flavor(gpus(1)))
    stop_for(site.cloud, reboot=False, hours=10)
    assert hours(site.cloud) == (10, 10)
    written = (clock.utcnow() + timedelta(hours=5)).replace(tzinfo=UTC).timestamp()
    [disk] = (site.cloud.state / "sim").rglob("instance-*/disk")
    os.utime(disk, (written, written))
    stop_for(site.cloud, reboot=True, days=2).pass_time(hours=1)
    assert hours(site.cloud) == (16, 16)


@pytest.mark.ci
@pytest.mark.slow
def test_a_joined_host_counts_while_it_is_unreachable_but_not_while_it_is_off(tmp_path):
    cloud = JoinedCloud(tmp_path)
    cloud.write_fleet(fleet(host("h1", [gpu(1)])))
    cloud.start()
    try:
        cloud.wait(cloud.boot(cloud.flavor("gpu", gpus(1))), "ACTIVE")
        for was_off in (False, True):
            cloud.stop_host("h1")
            clock.ahead += timedelta(hours=10)  # unlike ``advance``, this leaves the host's heartbeat behind
            if was_off:
                hypervisor(cloud).reboot_host()
            cloud.start_host("h1")
            cloud.wait_connected("h1")
            assert hours(cloud) == (10, 10)
    finally:
        cloud.stop()
