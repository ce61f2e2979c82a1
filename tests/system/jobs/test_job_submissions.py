"""A job for a server that runs or is shelved, and one that replaces a queued job."""

import pytest

from jetbridge.virt.in_guest.recipe_script import GuestJob, job_on
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.jobs import Jobs, print_result, runs
from tests.system.support.moves import Guest
from tests.system.support.queues import gpus, limit
from tests.system.support.teams import with_users

pytestmark = pytest.mark.all_in_one
GPU = gpus(1)


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    folder = tmp_path_factory.mktemp("jobs")
    with running(folder, fleet(host("h1", [gpu(1)])), with_users(folder)) as cloud:
        yield Jobs(cloud)


@pytest.fixture
def site(shared):
    yield shared
    for server in shared.listed():
        shared.remove(server)
    shared.delete_all()
    shared.cloud.execute_sql("DELETE FROM notices")


def deadline(site, server):
    return site.ok("GET", f"/jetbridge/v1/servers/{server}/deadline", user="ana")


@pytest.mark.ci
@pytest.mark.slow
def test_a_running_server_keeps_its_turn_for_a_job_and_then_gives_way(site):
    flavor = site.flavor(GPU)
    of_bo, server = site.stopped(flavor, "bo"), site.run(flavor)
    site.submit(of_bo, "true", user="bo").raise_for_status()
    site.wait_queued(of_bo)

    site.wait_for_notice("wanted.no_time_limit")
    job_id = site.start_through_ssh(server)
    assert site.codes(current=True) == []  # that notice advises a stop
    assert "has a job" in site.submit(server, "other", through_ssh=True).text
    assert "has a job" in site.submit(server, "other", replace=True).text
    site.pass_time(minutes=30)
    assert (site.job(server)["state"], site.job(of_bo, "bo")["state"]) == ("running", "queued")

    print_result(site.console(server), job_id, "exited 3", b"loss 0.3\n")
    site.cloud.update_resources("h1")
    assert (site.outcome(server), site.job(server)["log"]) == (("failed", None), "loss 0.3\n")
    assert site.outcome(of_bo) == ("succeeded", None)
    assert "job.failed" in site.codes()
    assert (Guest(site.cloud, server).do("os-start"), site.run_count(server)) == ("ACTIVE", 0)


@pytest.mark.slow
@pytest.mark.direct_hosts("lets a simulated guest panic")
def test_a_panic_before_ssh_has_started_the_job_is_told_as_a_crash(site):
    server = site.run(site.flavor(GPU))
    site.submit(server, "train", through_ssh=True).raise_for_status()
    site.cloud.hypervisor("h1").guest_panics(site.view(server)["domain"])
    site.pass_time(minutes=1)
    site.wait_for_notice("job.not_run")
    assert (site.status(server), "crashed.panic" in site.codes(current=True)) == ("ACTIVE", True)


@pytest.mark.parametrize(("line", "cause"), [(None, "ssh-failed"), ("not_run no-program", "no-program")])
def test_a_job_that_does_not_start_neither_stops_its_server_nor_shortens_its_turn(site, line, cause):
    server = site.run(site.flavor(GPU))
    site.pass_time(minutes=30)
    submitted = site.submit(server, "s3cret", "a b", through_ssh=True, duration="10m").json()
    job_id = submitted["job"]["id"]
    assert job_on(submitted["script"].encode()) == GuestJob(job_id, ("s3cret", "a b"))
    assert "job_command" not in repr(site.ok("GET", f"/jetbridge/v1/servers/{server}/journey"))
    site.pass_time(minutes=3)
    assert site.job(server)["state"] == "starting"
    if line:
        print_result(site.console(server), job_id, line)

    site.pass_time(minutes=20)
    site.cloud.until(lambda: site.job(server)["ended"], "the job has ended")
    job = site.job(server)
    assert (job["state"], job["cause"], job["holds_server"]) == ("not_run", cause, False)
    assert (site.status(server), site.codes()) == ("ACTIVE", ["job.not_run"])
    assert job["message"].endswith("The server was not stopped.")
    site.start_through_ssh(server)
    assert site.codes(current=True) == []


def test_a_duration_can_only_shorten_the_present_turn(site):
    server = site.run(site.flavor(GPU | limit("4h")))
    site.pass_time(hours=2)
    for duration in ("3h", "soon"):
        assert site.submit(server, "train", through_ssh=True, duration=duration).status_code == 400
    assert site.view(server)["job"] is None

    site.start_through_ssh(server, duration="1h")
    site.pass_time(minutes=61)
    assert site.outcome(server) == ("interrupted", "time-limit")


def test_only_the_owner_of_a_server_with_its_gpus_submits_through_ssh(site):
    guest = Guest(site.cloud, site.stopped(site.flavor(GPU)))
    for action in ("jetbridge:startWithoutGpus", "os-stop"):
        guest.do(action)
        assert "needs one that runs with its GPUs" in site.submit(guest.id, "true", through_ssh=True).text
    guest.do("os-start")
    assert site.submit(guest.id, "true", through_ssh=True, user="ali").status_code == 403
    assert site.view(guest.id)["job"] is None


@pytest.mark.slow
def test_a_shelved_server_waits_for_its_turn_and_is_stopped_after_its_job(site):
    flavor = site.flavor(GPU)
    server, holder = site.shelved(flavor), site.run(flavor, "bo")
    refusal = site.submit(server, "true", wait="0")
    assert (refusal.status_code, "jetbridge start" in refusal.text) == (409, False)
    assert site.submit(server, "true", stay=True).status_code == 400
    assert site.submit(server, "true", user="ali").status_code == 403

    site.submit(server, "true").raise_for_status()
    site.wait_queued(server)
    site.ok("DELETE", f"/jetbridge/v1/queue/{server}", user="ana")
    assert (site.outcome(server), site.status(server)) == (("not_run", "cancelled"), "SHELVED_OFFLOADED")

    site.submit(server, "false", duration="1h").raise_for_status()
    site.wait_queued(server)
    site.remove(holder)
    assert (site.outcome(server), site.status(server), site.run_count(server)) == (("failed", None), "SHUTOFF", 1)
    site.audit()


@pytest.mark.parametrize("is_new", [False, True])
def test_a_replaced_job_keeps_its_place_and_only_the_new_one_runs(site, is_new):
    flavor = site.flavor(GPU)
    server = None if is_new else site.stopped(flavor)
    holder = site.run(flavor, "bo")
    if is_new:
        server = site.launch_job(site.flavor(GPU | {"jetbridge:wait": "2h"}), "false")
    else:
        site.submit(server, "false", replace=True).raise_for_status()
    site.wait_queued(server)
    place, old = site.cloud.sql("SELECT id FROM builds WHERE state = 'waiting'"), site.job(server)["id"]
    assert len(place) == 1

    for refused in ({}, {"replace": True, "wait": "1m"}, {"replace": True, "stay": True}):
        assert site.submit(server, "true", **refused).status_code == 409
    assert site.submit(server, "true", replace=True, duration="soon").status_code == 400
    assert site.submit(server, "true", replace=True, user="ali").status_code == 403
    assert site.job(server)["command"] == ["false"]

    site.submit(server, "true", replace=True, duration="20m").raise_for_status()
    assert site.cloud.sql("SELECT id FROM builds WHERE state = 'waiting'") == place
    assert deadline(site, server)["duration_seconds"] == 1200
    site.remove(holder)
    assert (site.outcome(server), site.run_count(server), runs(site.cloud)[old]) == (("succeeded", None), 1, 0)


@pytest.mark.parametrize(
    "kind", [pytest.param("start", marks=pytest.mark.slow), pytest.param("unshelve", marks=pytest.mark.slow), "create"]
)
def test_a_job_takes_the_place_of_a_server_that_waits_without_one(site, kind):
    flavor = site.flavor(GPU | {"jetbridge:wait": "2h"})
    server = {"start": site.stopped, "unshelve": site.shelved, "create": lambda _: None}[kind](flavor)
    holder = site.run(flavor, "bo")
    if server is None:
        server = site.create(flavor).json()["server"]["id"]
    else:
        site.ok("POST", f"/servers/{server}/action", {"os-start" if kind == "start" else kind: None}, "ana")
    site.wait_queued(server)
    place = site.cloud.sql("SELECT id FROM builds WHERE state = 'waiting'")

    assert site.submit(server, "false").status_code == 409
    assert site.submit(server, "false", replace=True, wait="1m").status_code == 409
    assert site.submit(server, "false", replace=True, user="ali").status_code == 403
    assert site.view(server)["job"] is None

    site.submit(server, "false", replace=True, duration="20m").raise_for_status()
    assert site.cloud.sql("SELECT id FROM builds WHERE state = 'waiting'") == place
    site.remove(holder)
    assert (site.outcome(server), site.run_count(server)) == (("failed", None), 1)
    site.audit()
