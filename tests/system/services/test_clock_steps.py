"""The system's clock is set forward or back under the service. Only the clock of the tested process is faked."""

import os
import struct
import subprocess
import sys
import time
from datetime import timedelta
from pathlib import Path

import httpx
import pytest

from jetbridge.db import clock
from tests.system.support.cloud import Cloud, fleet, gpu, host, running
from tests.system.support.notices import Notices
from tests.system.support.queues import RELEASE, gpus, limit
from tests.system.support.reservations import ReservationClient, in_hours, reservation_settings

pytestmark = pytest.mark.all_in_one

HOUR, YEAR = 3600, 365 * 86400
TURN = gpus(1) | RELEASE | limit("8h") | {"jetbridge:wait": "1d"}


@pytest.fixture
def set_clock(monkeypatch):
    """Return a function that puts the wall clock that many seconds off."""
    real = time.time
    monkeypatch.setattr(clock, "follower", clock.Follower())
    return lambda seconds: monkeypatch.setattr(time, "time", lambda: real() + seconds)


@pytest.fixture
def site(tmp_path, set_clock):
    with running(tmp_path, fleet(host("h1", [gpu(1), gpu(2)])), reservation_settings(tmp_path)) as cloud:
        yield Notices(cloud)


def fill(site):
    """Return a server with a time limit, one in a reservation, one that waits, and a reservation for next week."""
    turn, reserved = site.flavor(TURN), site.flavor(gpus(1) | RELEASE)
    site.reserve(reserved, duration="8h")
    later = site.reserve(reserved, start=in_hours(7 * 24))
    return site.run(reserved), site.run(turn), site.join(turn, "bo"), later


def assert_all_stay(site, reserved, limited, waiting):
    assert [site.status(each) for each in (reserved, limited, waiting)] == ["ACTIVE", "ACTIVE", "BUILD"]
    assert site.codes(current=True).count("soon.clock") == 2


def test_a_clock_that_is_a_year_ahead_for_40_seconds_only_warns(site, set_clock):
    reserved, limited, waiting, later = fill(site)
    set_clock(YEAR)
    site.pass_time(seconds=40)
    assert_all_stay(site, reserved, limited, waiting)
    set_clock(0)
    site.pass_time(minutes=10)
    assert "soon.clock" not in site.codes(current=True)
    assert ReservationClient.shown(site, later)["status"] == "scheduled"
    assert site.ok("GET", "/jetbridge/v1/usage?start=2020-01-01")["total_hours"] < 1
    site.pass_time(hours=7)
    assert {"soon.time_limit", "soon.reservation_end"} <= set(site.codes(current=True))
    assert site.status(waiting) == "BUILD"


@pytest.mark.ci
@pytest.mark.slow
def test_a_step_that_lasts_stops_the_servers_after_their_warning(site, set_clock):
    reserved, limited, waiting, _ = fill(site)
    set_clock(9 * HOUR)
    for _ in range(4):
        site.pass_time(minutes=1)
        assert_all_stay(site, reserved, limited, waiting)
    site.pass_time(minutes=3)
    site.wait_released(reserved)
    site.wait_released(limited)
    site.active(waiting)


@pytest.mark.slow
def test_a_service_that_starts_a_year_ahead_ends_nothing_before_the_clock_is_corrected(site, set_clock):
    reserved, limited, waiting, later = fill(site)
    site.cloud.stop()
    set_clock(YEAR)
    site.cloud.start()
    site = Notices(site.cloud)
    site.pass_time(seconds=70)
    assert_all_stay(site, reserved, limited, waiting)
    set_clock(0)
    site.pass_time(minutes=10)
    assert [site.status(each) for each in (reserved, limited, waiting)] == ["ACTIVE", "ACTIVE", "BUILD"]
    assert ReservationClient.shown(site, later)["status"] == "scheduled"


@pytest.mark.slow
def test_a_turn_that_ended_while_the_service_was_down_gets_its_warning(site):
    server = site.run(site.flavor(TURN))
    site.cloud.stop()
    clock.ahead += timedelta(hours=9)
    site.cloud.start()
    site = Notices(site.cloud)
    site.pass_time(minutes=4)
    assert (site.status(server), site.codes(current=True)) == ("ACTIVE", ["soon.clock"])
    site.pass_time(minutes=1)
    site.wait_released(server)


def test_a_turn_that_begins_after_a_long_downtime_gets_only_its_usual_warning(site):
    site.cloud.stop()
    clock.ahead += timedelta(hours=9)
    site.cloud.start()
    site = Notices(site.cloud)
    server = site.run(site.flavor(gpus(1) | RELEASE | limit("3m")))
    site.pass_time(minutes=2)
    assert (site.status(server), site.codes()) == ("ACTIVE", ["soon.time_limit"])
    site.pass_time(minutes=1)
    site.wait_released(server)


def test_the_service_goes_on_after_the_clock_is_set_back(site, set_clock):
    server = site.run(site.flavor(TURN))
    set_clock(-HOUR)
    site.pass_time(minutes=6)
    site.act(server, "os-stop")
    site.wait_released(server)
    site.act(server, "os-start")
    site.active(server)


@pytest.mark.slow
@pytest.mark.direct_hosts("starts its own process, with a faked clock")
def test_a_real_process_serves_a_stop_and_a_start_after_its_clock_is_set_back_an_hour(tmp_path):
    library, offset, cloud = tmp_path / "wall_clock.so", tmp_path / "offset", Cloud(tmp_path)
    subprocess.run(["gcc", "-shared", "-fPIC", "-o", library, Path(__file__).with_name("wall_clock.c")], check=True)
    offset.write_bytes(struct.pack("q", 0))
    cloud.write_fleet(fleet(host("h1", [gpu(1)])))
    command = [Path(sys.executable).parent / "jetbridge", "up", "--fleet", cloud.fleet_file, "--state-dir", cloud.state]
    environment = {**os.environ, "LD_PRELOAD": str(library), "WALL_CLOCK_OFFSET": str(offset)}
    ports = ["--port", "0", "--placement-port", "0"]
    with subprocess.Popen([*command, *ports], env=environment, stdout=subprocess.PIPE, text=True) as up:
        try:
            cloud.url = next(line for line in up.stdout if line.startswith("ready ")).split()[1]
            headers = {"OpenStack-API-Version": "compute 2.96"}
            with httpx.Client(base_url=f"{cloud.url}/compute/v2.1", headers=headers, timeout=60) as cloud.client:
                server = cloud.wait(cloud.boot(cloud.flavor("turn", TURN)), "ACTIVE")["id"]
                with offset.open("r+b") as file:
                    file.write(struct.pack("q", -HOUR))
                cloud.act(server, "os-stop")
                assert cloud.wait(server, "SHUTOFF")["jetbridge:footprint"] == "disks_only"
                cloud.act(server, "os-start")
                cloud.wait(server, "ACTIVE")
            up.terminate()
            assert up.wait(60) == 0
        finally:
            up.kill()
    assert "The system's clock has jumped by -3600 s" in (cloud.state / "jetbridge.log").read_text()
