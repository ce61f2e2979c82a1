"""SIGKILL of the service during a drain. The drain resumes, and each server is migrated once."""

from contextlib import suppress

import httpx
import pytest

from jetbridge.steps.observer import Moment
from tests.kill.restarts import killed_at_each
from tests.system.support.child import KillPoint
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.invariants import check_always
from tests.system.support.jobs import Jobs, print_result, runs
from tests.system.support.moves import KINDS, Guest, check_agreement

DRAIN = "/jetbridge/v1/hosts/h1/drain"
POINTS = {
    "before-the-first-move": KillPoint("move-servers", Moment.RECORDED),
    "during-a-move": KillPoint("copy-disks", Moment.CHANGED),
    "before-a-confirmation": KillPoint("move-servers", Moment.RECORDED, skip=1),
    "during-a-confirmation": KillPoint("clean", Moment.CHANGED),
    "between-two-moves": KillPoint("move-servers", Moment.RECORDED, skip=2),
}


@pytest.mark.parametrize("point", POINTS)
def test_a_drain_resumes_after_the_service_is_killed(killable, point):
    cloud = killable
    cloud.write_fleet(fleet(*(host(name, [gpu(1), gpu(2)]) for name in ("h1", "h2"))))
    cloud.start()
    guests = [Guest.boot(cloud, KINDS["pci"]) for _ in range(2)]
    cloud.arm(POINTS[point])
    with suppress(httpx.TransportError):
        cloud.client.post(f"{cloud.url}/jetbridge/v1/hosts/h1/drain", json={})
    cloud.wait_killed()
    cloud.start()
    url = f"{cloud.url}/jetbridge/v1/hosts/h1/drain"
    cloud.until(lambda: not cloud.client.get(url).json()["drain"]["running"], "the drain has ended")
    for guest in guests:
        assert (guest.wait_stable(), guest.running_on, guest.read()) == ("ACTIVE", ["h2"], guest.id)
    assert cloud.sql("SELECT state FROM builds WHERE kind = 'migration'") == [("done",), ("done",)]
    check_agreement(cloud)


@pytest.fixture
def job_on_h1(killable):
    """Return the site and a server whose job runs. The GPU of the other host is busy."""
    killable.write_fleet(fleet(host("h1", [gpu(1)]), host("h2", [gpu(1)])))
    killable.start()
    site = Jobs(killable)
    site.run(site.flavor(KINDS["pci"]), "ana", host="h2")
    return site, site.sleeping(KINDS["pci"], host="h1")


def check_moved_after_its_job(site, server, outcome):
    site.cloud.until(lambda: not site.ok("GET", DRAIN)["drain"]["running"], "the drain has ended")
    assert [each["state"] for each in site.ok("GET", DRAIN)["drain"]["servers"]] == ["moved"]
    assert (site.outcome(server), site.view(server)["host"]) == (outcome, "h2")
    assert list(runs(site.cloud).values()) == [1]
    check_agreement(site.cloud)


def test_a_drain_that_interrupts_a_job_resumes(job_on_h1):
    site, server = job_on_h1
    points = (
        KillPoint("stop-guest", Moment.RECORDED),
        KillPoint("give-back", Moment.CHANGED),
        KillPoint("copy-disks", Moment.CHANGED),
    )
    with killed_at_each(site.cloud, points, lambda: check_always(site.cloud)):
        site.ok("POST", DRAIN, {})
    check_moved_after_its_job(site, server, ("interrupted", "move"))


def test_a_drain_that_waits_for_a_job_still_spares_it_after_a_kill(job_on_h1):
    site, server = job_on_h1
    console = site.console(server)  # this asks the host, whose agent may still be starting after the first fault
    with killed_at_each(site.cloud, [KillPoint("move-servers", Moment.RECORDED)], lambda: check_always(site.cloud)):
        site.ok("POST", DRAIN, {"interrupt_jobs": []})
    assert (site.job(server)["state"], site.ok("GET", DRAIN)["drain"]["running"]) == ("running", True)
    with killed_at_each(site.cloud, [KillPoint("give-back", Moment.CHANGED)], lambda: check_always(site.cloud)):
        print_result(console, site.job(server)["id"], "exited 0")
    check_moved_after_its_job(site, server, ("succeeded", None))
