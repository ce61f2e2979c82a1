"""What becomes of a list of jobs when an admin drains its host, restores the database, or removes its owner."""

import pytest

from jetbridge.steps.observer import Moment
from tests.system.support.cloud import fleet, gpu, host, new_cloud
from tests.system.support.jobs import Jobs, job_path, stored_folders
from tests.system.support.moves import Guest
from tests.system.support.queues import gpus
from tests.system.support.restores import back_up, restore
from tests.system.support.teams import with_users

pytestmark = [pytest.mark.slow, pytest.mark.all_in_one]
DRAIN = "/jetbridge/v1/hosts/h1/drain"
DONE, REMOVED = ("succeeded", None), ("not_run", "access-ended")
HOSTS = fleet(host("h1", [gpu(1)]), host("h2", [gpu(1)]))


@pytest.fixture
def site(launch):
    return Jobs(launch(HOSTS))


@pytest.fixture
def team(launch, tmp_path):
    return Jobs(launch(HOSTS, with_users(tmp_path)))


def with_list(site, **terms):
    """Return a server on h1 whose first job runs, and whose second waits."""
    server = site.stopped(site.flavor(gpus(1)))
    assert site.view(server)["host"] == "h1"
    site.add(server, "sleep", "1", **terms)
    site.add(server, "true", **terms)
    site.until_current(server, 1, "running")
    return server


def drained(site):
    def has_ended():
        site.cloud.advance(seconds=20)
        return not site.ok("GET", DRAIN)["drain"]["running"]

    site.cloud.until(has_ended, "the drain has ended", lambda: site.ok("GET", DRAIN))
    return [(move["state"], move["reason"]) for move in site.ok("GET", DRAIN)["drain"]["servers"]]


@pytest.mark.parametrize("other_gpu", ["free", "busy"])
@pytest.mark.parametrize("first_job", ["resumes", "is interrupted", "is awaited", "stays"])
def test_a_list_goes_on_at_the_destination_of_a_drain(site, first_job, other_gpu):
    server = with_list(site, resume=first_job in ("resumes", "stays"), stay=first_job == "stays")
    holder = site.run(site.flavor(gpus(1)), "bo", host="h2") if other_gpu == "busy" else None
    site.ok("POST", DRAIN, {"interrupt_jobs": []} if first_job == "is awaited" else {})
    if first_job == "is awaited":
        site.finish(server)
    assert (drained(site), site.view(server)["host"]) == ([("moved", None)], "h2")
    if holder:
        site.wait_queued(server)
        site.remove(holder)
    if first_job in ("resumes", "stays"):
        site.until_current(server, 1, "running", turn=2)
        site.finish(server)
    site.until_current(server, 2, "succeeded")
    site.outcome(server)
    assert site.history(server) == [("interrupted", "move") if first_job == "is interrupted" else DONE, DONE]
    site.audit()


def test_a_list_that_waits_keeps_its_place_through_a_drain(site):
    flavor = site.flavor(gpus(1))
    server = site.stopped(flavor, host="h1")
    site.run(flavor, "bo", host="h1")
    holder = site.run(flavor, "bo", host="h2")
    site.add(server, "true")
    site.add(server, "true")
    site.wait_queued(server)
    site.ok("POST", DRAIN, {})
    assert ("moved", None) in drained(site)
    site.remove(holder)
    site.until_current(server, 2, "succeeded")
    assert (site.history(server), site.boots(server)) == ([DONE, DONE], [(1, 1), (2, 1)])


def test_a_list_goes_on_where_a_migration_has_brought_its_server(site):
    server = with_list(site, resume=True)
    site.ok("POST", f"/servers/{server}/action", {"migrate": None})

    def has_ended():
        site.cloud.advance(seconds=20)
        return site.history(server) == [("interrupted", "move"), DONE]

    site.cloud.until(has_ended, "the list has ended", lambda: site.view(server))
    assert (site.view(server)["host"], site.boots(server)) == ("h2", [(1, 1), (2, 1)])


def test_a_restore_ends_the_whole_list(site):
    server = with_list(site, resume=True, duration="1h", variables={"A": "b"})
    back_up(site.cloud)
    restore(site.cloud)
    site.cloud.start()
    site.pass_time(hours=2)
    assert (site.history(server), site.status(server)) == ([("unknown", None)] * 2, "ACTIVE")
    assert Guest(site.cloud, server).do("jetbridge:stop") == "SHUTOFF"
    assert site.add(server, "true") == 3
    assert (site.outcome(server), site.boots(server)) == (DONE, [(1, 1), (3, 1)])


def test_a_removal_ends_a_list_that_waits(team):
    site = team
    flavor = site.flavor(gpus(1))
    server = site.stopped(flavor)
    site.run(flavor, "bo")
    site.run(flavor, "bo")
    site.add(server, "true", resume=True)
    site.add(server, "true")
    site.wait_queued(server)
    site.remove_user("ana")
    site.outcome(server)
    assert (site.history(server, "ali"), stored_folders(site.cloud)) == ([REMOVED, REMOVED], 0)


def test_a_removal_ends_a_job_whose_start_has_not_reached_the_queue(tmp_path):
    cloud, armed = new_cloud(tmp_path, with_users(tmp_path)), []

    def remove_once(step, moment):
        if (step, moment) == ("find-host", Moment.RECORDED) and armed:
            site.remove_user(armed.pop())

    cloud.write_fleet(HOSTS)
    cloud.start(remove_once)
    try:
        site = Jobs(cloud)
        server = with_list(site)
        armed.append("ana")
        site.finish(server)
        site.until_current(server, 2, "not_run")
        site.outcome(server)
        assert (site.history(server, "ali"), site.boots(server)) == ([DONE, REMOVED], [(1, 1)])
    finally:
        cloud.stop()


def test_adding_a_job_is_offered_only_to_the_owner_of_a_list(team):
    site = team

    def is_offered(user):
        allowed = site.ok("GET", f"/jetbridge/v1/servers/{server}/allowed-actions", user=user)
        return "add-job" in allowed["actions"]

    server = with_list(site)
    assert [is_offered(user) for user in ("ana", "ali", "admin")] == [True, False, False]
    assert site.send("PUT", f"/jetbridge/v1/servers/{server}/owner", {"user": "ali"}, "ana").status_code == 409
    while is_offered("ana"):
        last = site.add(server, "true")
    assert (last, site.submit(server, "true", add=True).status_code) == (100, 409)
    site.ok("DELETE", f"{job_path(server)}s", user="ana")
    site.finish(server)
    site.outcome(server)
    assert not is_offered("ana")


def set_h1(site, **changes):
    (service,) = site.ok("GET", "/os-services?host=h1&binary=nova-compute")["services"]
    site.ok("PUT", f"/os-services/{service['id']}", changes)


def test_a_list_outlasts_the_maintenance_of_the_only_host(launch):
    site = Jobs(launch(fleet(host("h1", [gpu(1)]))))
    server = with_list(site, resume=True)
    set_h1(site, status="disabled")
    site.cloud.hypervisor("h1").reboot_host()
    site.cloud.stop()
    site.cloud.start()
    site.until_current(server, 1, "queued", turn=2)
    site.wait_queued(server)
    site.pass_time(hours=1)
    set_h1(site, status="enabled")
    site.until_current(server, 1, "running", turn=2)
    site.finish(server)
    site.until_current(server, 2, "succeeded")
