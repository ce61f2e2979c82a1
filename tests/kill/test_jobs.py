"""SIGKILL on a job's way from the request to the release, and on to the next job of its list.

A guest boots with a job once, or once for each turn if it resumes, and does not outlive it.
"""

from dataclasses import replace

import pytest

from jetbridge.client.job_folder import pack
from jetbridge.steps.observer import Moment
from jetbridge.virt.simulated.guest import PANIC
from tests.kill.restarts import killed_at_each
from tests.system.support.child import SENT, KillPoint
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.invariants import check_always
from tests.system.support.jobs import Jobs, folder_on_drive, job_path, print_result, runs, stored_folders
from tests.system.support.moves import Guest, check_agreement
from tests.system.support.points import BEFORE_COMMIT, COMMITTED
from tests.system.support.queues import gpus, limit
from tests.system.support.recipes import script_of
from tests.system.support.restores import back_up, restore
from tests.system.support.teams import with_users

RELEASE = [KillPoint("stop-guest", Moment.RECORDED), KillPoint("give-back", Moment.CHANGED)]
DELIVERED = KillPoint("create_config_drive", SENT)
DRAIN = "/jetbridge/v1/hosts/h1/drain"


@pytest.fixture
def site(killable):
    killable.write_fleet(fleet(host("h1", [gpu(1)])))
    killable.start()
    return Jobs(killable)


def killed(site, *points):
    return killed_at_each(site.cloud, points, lambda: check_always(site.cloud))


def check_end(site, server, outcome):
    assert site.outcome(server) == outcome
    assert outcome[1] == "kernel-panic" or "simulated" in site.job(server)["log"]
    assert site.codes() == [f"job.{outcome[0]}"]
    assert Guest(site.cloud, server).do("os-start") == "ACTIVE"
    assert list(runs(site.cloud).values()) == [1]
    check_agreement(site.cloud)


def test_the_job_of_a_new_server_runs_once(site):
    flavor = site.flavor(gpus(1))
    with killed(site, KillPoint("start", Moment.RECORDED), DELIVERED, KillPoint("start", Moment.CHANGED), *RELEASE):
        site.launch_job(flavor, "true")
    check_end(site, site.cloud.only_server(), ("succeeded", None))


def test_the_job_of_a_released_server_runs_once(site):
    server = site.stopped(site.flavor(gpus(1)), config_drive=True)
    with killed(
        site, KillPoint("claim-again", Moment.CHANGED), DELIVERED, KillPoint("spawn", Moment.CHANGED), *RELEASE
    ):
        site.submit(server, "false")
    check_end(site, server, ("failed", None))


@pytest.fixture
def folder(tmp_path_factory):
    (source := tmp_path_factory.mktemp("code") / "train.py").write_text("print(1)")
    return pack(source.parent).folder


def test_a_folder_arrives_with_its_job_and_goes_with_its_end(site, folder):
    server = site.stopped(site.flavor(gpus(1)))
    with killed(site, KillPoint("claim-again", Moment.CHANGED), DELIVERED, KillPoint("spawn", Moment.CHANGED)):
        site.submit_with(folder, server, "sleep", "infinity")
    site.cloud.until(lambda: site.job(server)["state"] == "running", "the job runs")
    assert folder_on_drive(site.cloud, server) == folder

    with killed(site, *RELEASE):
        site.act(server, "os-stop")
    assert site.outcome(server) == ("interrupted", "cancelled")
    assert (stored_folders(site.cloud), folder.archive in script_of(Guest(site.cloud, server))) == (0, False)
    check_end(site, server, ("interrupted", "cancelled"))


@pytest.mark.parametrize("killable", ["direct"], indirect=True)
def test_a_job_and_its_folder_are_stored_together(site, folder):
    server = site.stopped(site.flavor(gpus(1)))
    for moment, count in ((BEFORE_COMMIT, 0), (COMMITTED, 1)):
        point = KillPoint("api.compute.server_turns.power", moment)
        site.cloud.stop()
        site.cloud.start(kill_point=point)  # only then does it watch transactions
        with killed(site, point):
            site.submit_with(folder, server, "sleep", "infinity")
        assert (int(site.view(server)["job"] is not None), stored_folders(site.cloud)) == (count, count)
    site.cloud.until(lambda: site.job(server)["state"] == "running", "the job runs")
    assert folder_on_drive(site.cloud, server) == folder


def test_the_job_of_a_shelved_server_runs_once(site):
    server = site.shelved(site.flavor(gpus(1)))
    with killed(site, KillPoint("download", Moment.CHANGED), DELIVERED, KillPoint("spawn", Moment.CHANGED), *RELEASE):
        site.submit(server, "true")
    check_end(site, server, ("succeeded", None))


@pytest.mark.parametrize("had_job", [True, False])
def test_only_the_job_that_took_a_waiting_servers_place_runs(site, had_job):
    flavor = site.flavor(gpus(1))
    server, holder = site.stopped(flavor), site.run(flavor, "bo")
    if had_job:
        site.submit(server, "false").raise_for_status()
    else:
        site.ok("POST", f"/servers/{server}/action", {"jetbridge:start": {"wait": "2h"}}, "ana")
    site.wait_queued(server)
    site.submit(server, "true", replace=True).raise_for_status()
    with killed(site, KillPoint("claim-again", Moment.CHANGED), DELIVERED, *RELEASE):
        site.send("DELETE", f"/servers/{holder}", user="bo")
    assert (site.outcome(server), list(runs(site.cloud).values())) == (("succeeded", None), [1])
    check_agreement(site.cloud)


def test_a_job_that_ssh_has_started_frees_its_gpu_and_no_boot_repeats_it(site):
    server = site.run(site.flavor(gpus(1)))
    job_id = site.start_through_ssh(server)
    with killed(site, *RELEASE):
        print_result(site.console(server), job_id, "exited 0", b"saved")
        site.cloud.advance(seconds=61)
    assert (site.outcome(server), site.job(server)["log"]) == (("succeeded", None), "saved")
    assert (Guest(site.cloud, server).do("os-start"), runs(site.cloud)) == ("ACTIVE", {})
    check_agreement(site.cloud)


def test_a_submission_whose_script_is_lost_stops_nothing(site):
    server = site.run(site.flavor(gpus(1)))
    with killed(site, KillPoint("job_script", SENT)):
        site.submit(server, "true", through_ssh=True)
    site.cloud.advance(minutes=6)
    site.cloud.until(lambda: not site.job(server)["holds_server"], "the job is given up")
    assert (site.job(server)["state"], site.status(server)) == ("not_run", "ACTIVE")
    check_agreement(site.cloud)


def test_a_cancelled_job_keeps_its_log(site):
    server = site.sleeping(gpus(1))
    with killed(site, KillPoint("shutdown_domain", SENT), KillPoint("stop-guest", Moment.CHANGED)):
        site.act(server, "os-stop")
    check_end(site, server, ("interrupted", "cancelled"))


def test_a_panic_ends_the_job_and_frees_its_gpu(site):
    server = site.sleeping(gpus(1))
    with killed(site, KillPoint("destroy_domain", SENT), KillPoint("give-back", Moment.CHANGED)):
        with site.console(server).open("a") as console:
            console.write(PANIC)
        site.cloud.advance(seconds=61)
    check_end(site, server, ("interrupted", "kernel-panic"))


def test_a_reboot_does_not_repeat_the_job(site):
    server = site.sleeping(gpus(1))
    with killed(site, DELIVERED, KillPoint("reboot", Moment.CHANGED)):
        site.act(server, "reboot", {"type": "SOFT"})
    check_end(site, server, ("interrupted", "reboot"))


# Lists, and jobs that resume

DONE, FAILED = ("succeeded", None), ("failed", None)
BETWEEN_TURNS = [*RELEASE, KillPoint("claim-again", Moment.CHANGED), DELIVERED, KillPoint("spawn", Moment.CHANGED)]


def with_list(site, specs=None, **terms):
    """Return a server whose first job runs. A job that fails and one that succeeds follow."""
    server = site.stopped(site.flavor({**gpus(1), **(specs or {})}))
    site.add(server, "sleep", "infinity", **terms)
    site.add(server, "false")
    site.add(server, "true")
    site.until_current(server, 1, "running")
    return server


def check_list(site, server, history, boots):
    """``boots`` has the number and the turn of each job that a guest has booted with, in their order."""
    site.cloud.until(lambda: site.history(server) == history, "the list has ended", lambda: site.history(server))
    site.outcome(server)
    assert site.boots(server) == boots
    check_agreement(site.cloud)


def check_resumed(site, server):
    site.until_current(server, 1, "running", turn=2)
    site.finish(server)
    check_list(site, server, [DONE, FAILED, DONE], [(1, 1), (1, 2), (2, 1), (3, 1)])
    assert [code for code in site.codes() if code.startswith("job.")] == [
        "job.succeeded",
        "job.failed",
        "job.succeeded",
    ]


def test_the_jobs_of_a_list_run_once_and_in_order(site):
    server = with_list(site)
    job_id, console = site.view(server)["job"]["id"], site.console(server)
    with killed(site, *BETWEEN_TURNS, *RELEASE):
        print_result(console, job_id, "exited 0")
    check_list(site, server, [DONE, FAILED, DONE], [(1, 1), (2, 1), (3, 1)])
    assert site.codes() == ["job.succeeded", "job.failed", "job.succeeded"]


def test_a_cancelled_job_does_not_resume_and_its_list_goes_on(site):
    server = with_list(site, resume=True)
    with killed(site, *BETWEEN_TURNS):
        site.send("DELETE", f"{job_path(server)}s/1", user="ana")
    check_list(site, server, [("interrupted", "cancelled"), FAILED, DONE], [(1, 1), (2, 1), (3, 1)])


def test_a_stop_ends_the_whole_list(site):
    server = with_list(site, resume=True)
    with killed(site, *RELEASE):
        site.act(server, "os-stop")
    check_list(site, server, [("interrupted", "cancelled"), *[("not_run", "cancelled")] * 2], [(1, 1)])


def test_a_job_resumes_once_after_its_time_limit(site):
    server = with_list(site, limit("1h"), resume=True)
    with killed(site, *BETWEEN_TURNS):
        site.cloud.advance(minutes=61)
    check_resumed(site, server)


def test_a_job_resumes_on_another_host_after_a_drain(killable):
    killable.write_fleet(fleet(host("h1", [gpu(1)]), host("h2", [gpu(1)])))
    killable.start()
    site = Jobs(killable)
    server = with_list(site, resume=True)
    with killed(site, *RELEASE, KillPoint("transfer-disks", Moment.CHANGED), DELIVERED):
        site.ok("POST", DRAIN, {})
    site.cloud.until(lambda: not site.ok("GET", DRAIN)["drain"]["running"], "the drain has ended")
    assert [move["state"] for move in site.ok("GET", DRAIN)["drain"]["servers"]] == ["moved"]
    check_resumed(site, server)
    assert site.view(server)["host"] == "h2"


def test_a_delete_ends_the_whole_list_and_an_undelete_runs_none_of_it(site):
    server = with_list(site, resume=True)
    with killed(site, KillPoint("destroy_domain", SENT), KillPoint("files", Moment.CHANGED)):
        site.send("DELETE", f"/servers/{server}", user="ana")
    site.cloud.wait_gone(server)
    site.ok("POST", f"/jetbridge/v1/deleted-servers/{server}/undelete", {}, "ana")
    guest = Guest(site.cloud, server)
    assert [guest.wait_stable(), guest.do("os-start"), guest.do("jetbridge:stop")] == ["SHUTOFF", "ACTIVE", "SHUTOFF"]
    check_list(site, server, [("interrupted", "deleted"), *[("not_run", "deleted")] * 2], [(1, 1)])


def test_a_removed_owners_job_neither_resumes_nor_has_a_successor(killable, tmp_path):
    users = with_users(tmp_path).http_basic_auth_user_file
    killable.settings = replace(killable.settings, auth_strategy="http_basic", http_basic_auth_user_file=users)
    killable.write_fleet(fleet(host("h1", [gpu(1)])))
    killable.start()
    site = Jobs(killable)
    server = with_list(site, limit("1h"), resume=True)
    site.remove_user("ana")
    with killed(site, *RELEASE):
        site.cloud.advance(minutes=61)
    site.outcome(server)
    assert site.history(server, "ali") == [("interrupted", "time-limit"), *[("not_run", "access-ended")] * 2]
    assert site.boots(server) == [(1, 1)]


@pytest.mark.parametrize("killable", ["direct"], indirect=True)
def test_a_backup_from_between_two_turns_starts_no_job(site):
    server = with_list(site, limit("1h"), resume=True)
    with killed_at_each(site.cloud, [RELEASE[-1]], lambda: back_up(site.cloud)):
        site.cloud.advance(minutes=61)
    check_resumed(site, server)
    boots = runs(site.cloud)
    restore(site.cloud)
    site.cloud.start()
    site.cloud.advance(minutes=2)
    site.cloud.update_resources("h1")
    assert (site.history(server), runs(site.cloud)) == ([("unknown", None)] * 3, boots)
    assert site.view(server)["task_state"] is None
