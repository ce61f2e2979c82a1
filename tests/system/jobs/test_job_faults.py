"""Whatever happens to a job's guest, host or database, it runs at most once and leaves no idle server."""

import pytest

from jetbridge.config.settings import Settings
from jetbridge.steps.observer import Moment
from tests.system.conftest import on_every_database
from tests.system.support import recipes
from tests.system.support.cloud import SEPARATE, fleet, gpu, host, new_cloud
from tests.system.support.jobs import Jobs, print_result, runs
from tests.system.support.joined import JoinedCloud
from tests.system.support.moves import KINDS, Guest, every_kind, force_down, prepare
from tests.system.support.queues import gpus
from tests.system.support.reservations import in_hours
from tests.system.support.restores import back_up, restore

pytestmark = pytest.mark.slow
one_process = pytest.mark.all_in_one
GPU = gpus(1)


def hosts(*names, fail=None):
    failing = {fail: {"error": "injected failure"}} if fail else {}
    return fleet(*(host(name, [gpu(1)], simulate={"fail": failing if name == "h1" else {}}) for name in names))


@pytest.fixture
def observed(tmp_path):
    """Return a function that starts a cloud, which calls ``react`` after each step or part of that name."""
    cloud = new_cloud(tmp_path)

    def start(content, name, react):
        cloud.write_fleet(content)
        cloud.start(lambda step, moment: react() if (step, moment) == (name, Moment.CHANGED) else None)
        return Jobs(cloud)

    yield start
    cloud.stop()


@pytest.fixture
def booting(observed, tmp_path):
    """Return a site, and a server whose guest has printed nothing about its job."""
    site = observed(hosts("h1"), "start", lambda: next(tmp_path.glob("**/console.log")).write_text(""))
    return site, site.active(site.launch_job(site.flavor(GPU), "true"))["id"]


@one_process
@pytest.mark.parametrize(("line", "minutes", "cause"), [("", 20, "no-report"), ("gpu-driver=running", 60, "stalled")])
def test_a_guest_that_does_not_begin_its_job_is_stopped(booting, line, minutes, cause):
    site, server = booting
    if line:
        recipes.reports(Guest(site.cloud, server), line)
    site.pass_time(minutes=minutes - 2)
    assert (site.job(server)["state"], site.status(server)) == ("starting", "ACTIVE")
    site.pass_time(minutes=3)
    assert site.outcome(server) == ("not_run", cause)


@one_process
def test_a_failed_recipe_stops_the_server(booting):
    site, server = booting
    print_result(site.console(server), site.job(server)["id"], "not_run gpu-driver.no-packages")
    assert site.outcome(server) == ("not_run", "gpu-driver.no-packages")
    assert site.job(server)["message"] == "The job was not run. The GPU driver recipe failed."


@one_process
def test_a_build_that_fails_after_its_job_began_does_not_run_it_on_another_host(observed):
    def fail():
        raise RuntimeError("the port never came up")

    site = observed(hosts("h1", "h2"), "start", fail)
    server = site.launch_job(site.flavor(GPU), "sleep")
    assert (site.outcome(server), site.run_count(server)) == (("interrupted", "start-failed"), 1)


@one_process
@pytest.mark.parametrize(("call", "cause"), [("create_config_drive", "start-failed"), ("start_domain", "host-fault")])
@pytest.mark.parametrize("is_released", [True, False])
def test_a_job_whose_start_fails_is_not_run(launch, call, cause, is_released):
    site = Jobs(launch(hosts("h1")))
    guest = Guest(site.cloud, site.run(site.flavor(GPU), config_drive=True))
    guest.do("os-stop")
    if is_released:
        guest.do("jetbridge:release")
    site.cloud.reload(hosts("h1", fail=call))
    site.submit(guest.id, "true").raise_for_status()
    assert site.outcome(guest.id) == ("not_run", cause)
    site.cloud.reload(hosts("h1"))
    assert (guest.do("os-start"), site.run_count(guest.id)) == ("ACTIVE", 0)


@one_process
def test_a_guest_does_not_start_while_an_old_job_cannot_be_taken_off_its_drive(launch):
    site = Jobs(launch(hosts("h1")))
    guest = Guest(site.cloud, site.sleeping(GPU))
    site.cloud.reload(hosts("h1", fail="create_config_drive"))
    assert [guest.do("os-stop"), guest.attempt("os-start"), site.run_count(guest.id)] == ["SHUTOFF", "SHUTOFF", 1]


@one_process
def test_a_job_follows_its_server_to_a_host_that_works(launch):
    site = Jobs(launch(hosts("h1", "h2")))
    server = site.stopped(site.flavor(GPU), host="h1")
    site.cloud.reload(hosts("h1", "h2", fail="start_domain"))
    site.submit(server, "true").raise_for_status()
    assert (site.outcome(server), site.view(server)["host"], site.run_count(server)) == (("succeeded", None), "h2", 1)


@one_process
def test_a_drain_and_an_evacuation_interrupt_the_job(launch):
    site = Jobs(launch(hosts("h1", "h2", "h3")))
    drained, evacuated = site.sleeping(GPU, host="h1"), site.sleeping(GPU, host="h2")
    drain = "/jetbridge/v1/hosts/h1/drain"
    site.ok("POST", drain, {})
    site.cloud.until(lambda: not site.ok("GET", drain)["drain"]["running"], "the drain has ended")
    assert site.outcome(drained) == ("interrupted", "move")
    assert [each["state"] for each in site.ok("GET", drain)["drain"]["servers"]] == ["moved"]
    force_down(site.cloud, "h2")
    site.act(evacuated, "evacuate", {})
    site.cloud.wait(evacuated, "ACTIVE", "SHUTOFF")
    assert site.outcome(evacuated) == ("interrupted", "host-lost")
    assert list(runs(site.cloud).values()) == [1, 1]


@one_process
@pytest.mark.parametrize("is_released", [True, False])
def test_a_joined_host_that_drops_during_the_delivery_is_the_cause(tmp_path, is_released):
    cloud = JoinedCloud(tmp_path)
    cloud.write_fleet(fleet(host("h1", [gpu(1)], simulate={"delay": {"create_config_drive": 1}})))
    cloud.start()
    try:
        site = Jobs(cloud)
        guest = Guest(cloud, site.run(site.flavor(GPU), config_drive=True))
        guest.do("os-stop")
        if is_released:
            guest.do("jetbridge:release")
        site.submit(guest.id, "true").raise_for_status()
        cloud.until(lambda: site.job(guest.id)["state"] == "starting", "the delivery has begun")
        cloud.stop_host("h1")
        site.pass_time(minutes=5)
        cloud.until(lambda: site.view(guest.id)["task_state"] is None, "the start is given up")
        cloud.start_host("h1")
        cloud.wait_connected("h1")
        assert (site.outcome(guest.id), site.run_count(guest.id)) == (("not_run", "host-lost"), 0)
    finally:
        cloud.stop()


@one_process
def test_the_end_of_a_reservation_interrupts_the_job(launch):
    site = Jobs(launch(hosts("h1"), Settings(reservations_enabled=True)))
    server = site.stopped(site.flavor(GPU))
    reservation = {"server": server, "start": in_hours(1), "duration": "1h"}
    site.ok("POST", "/jetbridge/v1/reservations", {"reservation": reservation})
    site.submit(server, "sleep").raise_for_status()
    site.pass_time(minutes=65)
    site.active(server)
    site.pass_time(hours=1)
    assert site.outcome(server) == ("interrupted", "reservation")


@one_process
def test_a_host_that_resumes_its_guests_releases_the_one_with_a_job(launch):
    site = Jobs(launch(hosts("h1"), Settings(resume_guests_state_on_host_boot=True)))
    server = site.sleeping(GPU)
    hypervisor, name = site.cloud.hypervisor("h1"), site.view(server)["domain"]
    site.cloud.agent("h1").retire()
    hypervisor.destroy_domain(name)
    site.cloud.stop()
    site.cloud.start()
    assert (site.outcome(server), site.run_count(server)) == (("interrupted", "crash"), 1)


@one_process
def test_a_restore_neither_runs_a_job_nor_stops_its_server(launch):
    site = Jobs(launch(hosts("h1")))
    waiting, running = site.stopped(site.flavor(GPU)), Guest(site.cloud, site.sleeping(GPU))
    site.submit(waiting, "true").raise_for_status()
    site.wait_queued(waiting)
    back_up(site.cloud)
    restore(site.cloud)
    site.cloud.start()

    print_result(site.console(running.id), site.job(running.id)["id"], "exited 0")
    site.pass_time(hours=2)
    assert [site.job(each)["state"] for each in (waiting, running.id)] == ["unknown", "unknown"]
    assert [running.wait_stable(), running.do("reboot", {"type": "HARD"})] == ["ACTIVE", "ACTIVE"]
    assert site.run_count(running.id) == 1
    site.remove(running.id)
    assert (Guest(site.cloud, waiting).do("os-start"), site.run_count(waiting)) == ("ACTIVE", 0)


def run_two_jobs(site, specs):
    server = site.launch_job(site.flavor(specs), "true", "\N{ROCKET}")
    assert site.outcome(server) == ("succeeded", None)
    site.submit(server, "false").raise_for_status()
    assert (site.outcome(server), site.job(server)["command"]) == (("failed", None), ["false"])
    site.audit()


@one_process
@on_every_database
def test_every_kind_of_gpu_is_given_back(launch, database):
    site = Jobs(launch(every_kind()))
    prepare(site.cloud)
    for kind in ("pci", "vgpu", "accelerator"):
        run_two_jobs(site, KINDS[kind])


@one_process
def test_a_drain_moves_the_server_of_a_job_with_every_kind_of_gpu(launch):
    site = Jobs(launch(every_kind()))
    prepare(site.cloud)
    servers = [site.sleeping(KINDS[kind], host="h1") for kind in ("pci", "vgpu", "accelerator")]
    drain = "/jetbridge/v1/hosts/h1/drain"
    site.ok("POST", drain, {})
    site.cloud.until(lambda: not site.ok("GET", drain)["drain"]["running"], "the drain has ended")
    assert [(each["state"], each["reason"]) for each in site.ok("GET", drain)["drain"]["servers"]] == [
        ("moved", None)
    ] * 3
    for server in servers:
        assert site.outcome(server) == ("interrupted", "move")
        assert Guest(site.cloud, server).do("os-start") == "ACTIVE"
    site.audit()


@pytest.mark.parametrize("deployment", [SEPARATE], indirect=True)
def test_separate_services_run_jobs(launch):
    run_two_jobs(Jobs(launch(hosts("h1"))), GPU)
