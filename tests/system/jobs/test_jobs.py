"""A job runs once at its server's turn, and the server then gives back its GPU."""

import base64
import shutil
import threading

import pytest

from jetbridge.compute import jobs, store
from jetbridge.db.tables import metadata
from jetbridge.virt.in_guest.recipe_script import job_on
from tests.system.support import recipes
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.jobs import Jobs, job_path, print_result
from tests.system.support.moves import Guest
from tests.system.support.queues import PREEMPTIBLE, RELEASE, gpus, limit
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


def refused(response):
    [error] = response.json().values()
    return response.status_code, error["message"]


def test_a_running_job_is_checked_only_after_its_guest_has_printed_or_stopped(site):
    server = site.sleeping(GPU)
    agent, domain, threads = site.cloud.agent("h1").host, site.view(server)["domain"], []

    def is_checked():
        """A check begins with a statement, and only then asks the hypervisor and reads the log."""
        placed = [store.server(agent, server)]
        threads.clear()
        with agent.database.statement_hook(lambda statement: threads.append(threading.current_thread())):
            assert jobs.check(agent, placed)
        return threading.current_thread() in threads

    site.cloud.until(lambda: not is_checked() and server in agent.job_sights, "the job is left alone")
    assert not any(is_checked() for _ in range(5))
    sight = agent.job_sights[server]
    site.cloud.hypervisor("h1").guest_prints(domain, "epoch 1\n")
    site.cloud.until(lambda: is_checked() or agent.job_sights[server] != sight, "the job is checked again")
    site.cloud.hypervisor("h1").guest_poweroff(domain)
    assert site.outcome(server)[0] == "interrupted"


def test_three_members_queue_jobs_for_one_gpu_and_read_their_results_while_stopped(site):
    flavor = site.flavor(GPU)
    of_ali = site.stopped(flavor, "ali")
    of_ana = site.sleeping(GPU)
    assert site.submit(of_ali, "false", user="ali").json()["job"]["state"] == "queued"
    of_bo = site.launch_job(flavor, "true", user="bo")
    site.wait_queued(of_ali)
    site.wait_queued(of_bo)

    print_result(site.console(of_ana), site.job(of_ana)["id"], "exited 7", b"\x1b[31mloss\x00 0.3\n")

    servers = (of_ana, of_ali, of_bo)
    assert [site.outcome(each)[0] for each in servers] == ["failed", "failed", "succeeded"]
    assert [site.run_count(each) for each in servers] == [1, 1, 1]
    assert (site.job(of_ana)["exit_code"], site.job(of_ana)["log"]) == (7, "loss  0.3\n")
    assert site.view(of_ana)["sentence"]["code"] == "stopped.job"
    assert site.codes(current=True) == ["job.failed"]
    of_turn = [code for code in site.codes("bo") if not code.startswith("wanted.")]  # ali may be waiting behind bo
    assert of_turn == ["started.after_wait", "job.succeeded"]
    site.audit()


def test_a_server_that_had_kept_its_gpu_is_released_and_later_starts_without_the_job(site):
    guest = Guest(site.cloud, site.run(site.flavor(GPU)))
    guest.do("os-stop")
    site.submit(guest.id, "true").raise_for_status()
    assert site.outcome(guest.id) == ("succeeded", None)
    assert recipes.script_of(guest) == ""

    for start in ("jetbridge:startWithoutGpus", "rescue", "os-start"):
        status = guest.do(start)
        site.cloud.update_resources("h1")
        assert guest.wait_stable() == status != "SHUTOFF"
        guest.do("os-stop")
    assert site.run_count(guest.id) == 1
    assert "simulated" in site.job(guest.id)["log"]


@pytest.mark.parametrize(
    ("action", "argument", "cause"),
    [
        ("os-stop", None, "cancelled"),
        ("shelve", None, "cancelled"),
        ("reboot", {"type": "SOFT"}, "reboot"),
        ("reboot", {"type": "HARD"}, "reboot"),
    ],
)
def test_an_action_that_stops_the_guest_interrupts_the_job(site, action, argument, cause):
    server = site.sleeping(GPU)
    site.act(server, action, argument)
    assert site.outcome(server) == ("interrupted", cause)
    assert site.run_count(server) == 1


def test_a_result_that_precedes_a_hard_reboot_is_kept(site):
    server = site.sleeping(GPU)
    with site.cloud.agent("h1").host.locks.hold(server):
        print_result(site.console(server), site.job(server)["id"], "exited 0")
        site.act(server, "reboot", {"type": "HARD"})
    assert site.outcome(server) == ("succeeded", None)


@pytest.mark.parametrize("specs", [GPU, GPU | RELEASE], ids=["keeps", "releases"])
@pytest.mark.parametrize(("event", "cause"), [("guest_poweroff", "guest"), ("destroy_domain", "crash")])
def test_a_guest_that_goes_off_is_released(site, specs, event, cause):
    server = site.sleeping(specs)
    getattr(site.cloud.hypervisor("h1"), event)(site.view(server)["domain"])
    site.cloud.update_resources("h1")
    assert site.outcome(server) == ("interrupted", cause)
    assert site.codes() == ["job.interrupted"]


def test_the_result_of_a_job_that_has_filled_the_disk_says_so(site):
    server = site.sleeping(GPU)
    for line in ("disk-full", "exited 1"):
        print_result(site.console(server), site.job(server)["id"], line)
    assert site.outcome(server) == ("failed", "disk-full")
    assert site.job(server)["message"].startswith("The job failed with exit code 1. The guest's disk is full")


def test_a_time_limit_stops_the_server_instead_of_shelving_it_and_keeps_the_log(site):
    server = site.sleeping(GPU | limit("1h"))
    site.pass_time(minutes=61)
    assert site.outcome(server) == ("interrupted", "time-limit")
    assert (site.status(server), site.codes(current=True)) == ("SHUTOFF", ["job.interrupted"])
    assert "simulated" in site.job(server)["log"]
    assert advice(site, server) == "jetbridge run s -- COMMAND"

    assert Guest(site.cloud, server).do("os-start") == "ACTIVE"
    site.pass_time(minutes=61)
    site.cloud.wait(server, "SHUTOFF", "SHELVED_OFFLOADED")
    assert advice(site, server).split()[1] in ("start", "unshelve")


def advice(site, server):
    return site.ok("GET", f"/jetbridge/v1/servers/{server}", user="ana")["server"]["sentence"]["command"]


def test_a_job_whose_background_work_was_ended_says_how_to_wait(site):
    server = site.sleeping(GPU)
    for line in ("left-work", "interrupted"):
        print_result(site.console(server), site.job(server)["id"], line)
    assert site.outcome(server) == ("interrupted", "left-work")
    assert "End your script with `wait $pid`" in site.job(server)["message"]
    assert advice(site, server) == "jetbridge run s -- COMMAND"


def test_a_preempted_job_does_not_return_to_the_queue(site):
    server = site.sleeping(GPU | PREEMPTIBLE)
    site.run(site.flavor(GPU), "bo")
    assert site.outcome(server) == ("interrupted", "preemption")
    assert advice(site, server) == "jetbridge run s -- COMMAND"
    assert site.listed() == {}


def test_a_job_whose_wait_ends_is_not_run_by_a_later_start(site):
    flavor = site.flavor(GPU)
    server, holder = site.stopped(flavor), site.run(flavor, "bo")
    status, message = refused(site.submit(server, "true", wait="0"))
    assert (status, "jetbridge start" in message) == (409, False)

    site.submit(server, "true").raise_for_status()
    site.wait_queued(server)
    assert "has a job" in refused(site.submit(server, "false"))[1]
    site.ok("DELETE", f"/jetbridge/v1/queue/{server}", user="ana")
    assert site.outcome(server) == ("not_run", "cancelled")

    site.submit(server, "true", wait="1h").raise_for_status()
    site.wait_queued(server)
    site.pass_time(minutes=61)
    assert site.outcome(server) == ("not_run", "wait-ended")

    site.remove(holder)
    assert (Guest(site.cloud, server).do("os-start"), site.run_count(server)) == ("ACTIVE", 0)


def test_one_config_drive_delivers_a_job_and_a_new_password(site):
    guest = Guest(site.cloud, site.stopped(site.flavor(GPU), config_drive=True))
    guest.do("changePassword", {"adminPass": "secret"})
    request_id = site.submit(guest.id, "sleep", "infinity").headers["x-openstack-request-id"]
    site.active(guest.id)

    def calls():
        requests = site.ok("GET", f"/jetbridge/v1/servers/{guest.id}/journey")["requests"]
        return [span["what"] for each in requests if each["request_id"] == request_id for span in each["spans"]]

    site.cloud.until(lambda: "start_domain" in calls(), "the journey is stored", calls)
    assert (calls().count("create_config_drive"), site.run_count(guest.id)) == (1, 1)


def test_a_snapshot_leaves_the_job_running(site):
    server = site.sleeping(GPU)
    assert Guest(site.cloud, server).do("createImage", {"name": "copy"}) == "ACTIVE"
    site.cloud.update_resources("h1")
    assert (site.job(server)["state"], site.run_count(server)) == ("running", 1)


def test_a_server_is_neither_rescued_nor_given_away_until_its_job_has_ended(site):
    server = site.sleeping(GPU)
    give = ("PUT", f"/jetbridge/v1/servers/{server}/owner", {"user": "ali"}, "ana")
    assert "has a job" in refused(site.send(*give))[1]
    assert "has a job" in refused(site.send("POST", f"/servers/{server}/action", {"rescue": None}))[1]
    Guest(site.cloud, server).do("os-stop")
    site.ok(*give)
    assert [site.submit(server, "true", user=user).status_code for user in ("ana", "ali")] == [403, 202]


def test_only_the_owner_of_a_stopped_server_submits(site):
    server = site.run(site.flavor(GPU))
    status, message = refused(site.submit(server, "true"))
    assert (status, "through_ssh" in message, "jetbridge stop" in message) == (409, True, False)
    Guest(site.cloud, server).do("os-stop")
    assert [site.submit(server, "true", user=user).status_code for user in ("ali", "admin", "bo")] == [403, 403, 404]
    for command in ([], [""], ["a\0b"], ["x" * 20000], [1]):
        assert site.submit(server, *command).status_code == 400
    assert site.send("GET", job_path(server), user="ana").status_code == 404


def test_a_guest_that_ran_no_recipes_is_refused(site):
    server = site.run(site.flavor(GPU), metadata={"jetbridge:recipes": "none"})
    site.cloud.until(lambda: site.view(server)["readiness"]["state"] == "unknown", "the guest is found silent")
    Guest(site.cloud, server).do("os-stop")
    assert "cloud-init" in refused(site.submit(server, "true"))[1]


def tables_with(site, text):
    return [name for name in metadata.tables if text in repr(site.cloud.sql(f"SELECT * FROM {name}"))]


def test_the_command_and_the_log_stay_in_the_project_and_go_with_the_server(site):
    command = ("sleep", "s3cret", "", "a b'\"\n$(x) é")
    server = site.launch_job(site.flavor(GPU), *command)
    site.active(server)
    assert job_on(recipes.script_of(Guest(site.cloud, server)).encode()).command == command
    print_result(site.console(server), site.job(server)["id"], "exited 0", b"s3cret")
    site.outcome(server)

    assert site.job(server, "ali")["command"] == list(command)
    assert [site.send("GET", job_path(server), user=user).status_code for user in ("admin", "bo")] == [403, 404]
    assert "only that project may do this" in site.send("GET", job_path(server), user="admin").text
    console = site.ok("POST", f"/servers/{server}/action", {"os-getConsoleOutput": {}})["output"]
    assert base64.b64encode(b"s3cret").decode() not in console
    assert "s3cret" not in repr(site.ok("GET", f"/jetbridge/v1/servers/{server}/journey")) + repr(site.view(server))
    assert tables_with(site, "s3cret") == ["server_jobs"]
    site.remove(server)
    assert tables_with(site, "s3cret") == ["server_jobs"]  # for an undelete
    site.ok("POST", f"/servers/{server}/action", {"forceDelete": None}, "ana")
    site.pass_time(minutes=2)
    assert tables_with(site, "s3cret") == []


def test_a_job_on_a_server_without_disks_says_that_they_are_missing(site):
    server = site.run(site.flavor(GPU), "ana")
    Guest(site.cloud, server).do("os-stop")
    shutil.rmtree(Guest(site.cloud, server).disk.parent)
    site.submit(server, "true").raise_for_status()
    assert site.outcome(server) == ("not_run", "disks-missing")
    assert "disks are missing on its host. Ask an administrator." in site.job(server)["message"]
    query = "SELECT failure FROM instance_actions WHERE instance_uuid = :id AND failure IS NOT NULL"
    assert site.cloud.sql(query, id=server) == [("failed.disks",)]
