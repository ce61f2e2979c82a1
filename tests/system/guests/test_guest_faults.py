"""A kernel panic, a full disk and failed user data are named, and a job's dead guest gives up its GPU."""

import base64

import pytest

from jetbridge.virt.simulated.guest import PANIC, RESTART
from tests.system.support import recipes
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.jobs import Jobs, print_result
from tests.system.support.moves import Guest
from tests.system.support.queues import gpus
from tests.system.support.teams import with_users

pytestmark = pytest.mark.all_in_one
GPU = gpus(1)
SCRIPT = base64.b64encode(b"#!/bin/sh\nfalse\n").decode()


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    folder = tmp_path_factory.mktemp("faults")
    with running(folder, fleet(host("h1", [gpu(1)])), with_users(folder)) as cloud:
        yield Jobs(cloud)


@pytest.fixture
def site(shared):
    yield shared
    shared.delete_all()
    shared.cloud.execute_sql("DELETE FROM notices")


def shown(site, server):
    view = site.view(server)
    return view["readiness"]["code"], [each["code"] for each in view["guest_warnings"]]


def wait_shown(site, server, code):
    """Return the warnings. A pass skips a server whose lock its start or the watch of its console still holds."""

    def is_shown():
        site.cloud.update_resources("h1")
        return shown(site, server)[0] == code

    site.cloud.until(is_shown, f"the server shows {code}", lambda: shown(site, server))
    return shown(site, server)[1]


def with_recipes(site, **more):
    return Guest(site.cloud, site.run(site.flavor(GPU), metadata={"jetbridge:recipes": "none"}, **more))


def test_a_panic_ends_the_job_and_the_next_member_gets_the_turn(site, caplog):
    server = site.sleeping(GPU)
    waiter = site.launch_job(site.flavor(GPU), "true", user="bo")
    site.wait_queued(waiter)

    site.panic(server)

    assert site.outcome(server) == ("interrupted", "kernel-panic")
    assert "did not power off within 0 s" in caplog.text  # a dead guest gets no minute to shut down
    assert site.outcome(waiter) == ("succeeded", None)
    assert site.codes(current=True) == ["job.interrupted"]
    assert "panicked" in site.notices(current=True)[0]["sentence"]["text"]
    assert shown(site, server) == ("not-running", [])
    site.audit()


@pytest.mark.parametrize(
    ("output", "cause"), [(PANIC.splitlines()[0], "kernel-panic"), (RESTART, "guest")], ids=["panic", "reboot"]
)
def test_a_job_names_a_panic_after_which_the_guest_has_rebooted(site, output, cause):
    server = site.sleeping(GPU)
    with site.cloud.agent("h1").host.locks.hold(server):
        with site.console(server).open("a") as console:
            console.write(output)
        print_result(site.console(server), site.job(server)["id"], "interrupted")
    assert site.outcome(server) == ("interrupted", cause)


def test_a_result_that_precedes_the_panic_is_kept(site):
    server = site.sleeping(GPU)
    with site.cloud.agent("h1").host.locks.hold(server):
        print_result(site.console(server), site.job(server)["id"], "exited 0")
        site.cloud.hypervisor("h1").guest_panics(site.view(server)["domain"])
        site.cloud.hypervisor("h1").guest_misses_shutdown(site.view(server)["domain"], 0)
    site.cloud.update_resources("h1")
    assert site.outcome(server) == ("succeeded", None)


@pytest.mark.parametrize("way_back", [["os-stop", "os-start"], ["reboot"]], ids=" ".join)
def test_a_server_without_a_job_shows_its_panic_and_its_owner_is_told_once(site, way_back):
    guest = Guest(site.cloud, site.run(site.flavor(GPU)))
    site.panic(guest.id)
    with site.console(guest.id).open("a") as console:
        console.write("[   10.000000] a late message of the kernel\n")
    site.cloud.update_resources("h1")

    assert (site.status(guest.id), shown(site, guest.id)) == ("ACTIVE", ("kernel-panic", ["kernel-panic"]))
    assert site.codes() == site.codes(current=True) == ["crashed.panic"]

    for action in way_back:
        guest.do(action, {"type": "HARD"} if action == "reboot" else None)
    assert shown(site, guest.id) == ("no-report", [])
    assert "crashed.panic" not in site.codes(current=True)


def test_a_guest_that_is_reset_on_its_host_is_no_longer_dead(site):
    server = site.run(site.flavor(GPU))
    site.panic(server)
    site.cloud.hypervisor("h1").reboot_domain(site.view(server)["domain"])
    assert (wait_shown(site, server, "no-report"), site.codes(current=True)) == ([], [])


def test_a_full_disk_shows_until_files_are_deleted_and_also_after_a_stop(site):
    guest = with_recipes(site)
    for results, code, codes in [("boot=done", "ready", []), ("boot=done disk=full", "disk-full", ["disk-full"])] * 2:
        recipes.reports(guest, results)
        assert wait_shown(site, guest.id, code) == codes
    guest.do("os-stop")
    [warning] = site.view(guest.id)["guest_warnings"]
    assert "--without-gpus" in warning["message"]


def test_a_server_without_the_property_reports_its_faults_once_it_has_started_with_it(site):
    guest = Guest(site.cloud, site.run(site.flavor(GPU), user_data=SCRIPT))
    assert not recipes.script_of(guest)
    site.ok("POST", f"/servers/{guest.id}/metadata", {"metadata": {"jetbridge:recipes": "none"}})
    guest.do("os-stop")
    guest.do("os-start")
    assert "watch-disk" in recipes.script_of(guest)
    recipes.reports(guest, "boot=done disk=full user-data=failed")
    assert wait_shown(site, guest.id, "disk-full") == ["disk-full", "user-data-failed"]


def test_a_job_ends_if_its_guest_reboots_on_a_disk_too_full_to_report_that(site):
    server = site.sleeping(GPU)
    with site.console(server).open("a") as console:
        console.write("[    0.000000] Linux version 6.1.0\n[   21.4] cloud-init[402]: OSError: [Errno 28]\ns login: ")
    assert wait_shown(site, server, "not-running") == ["disk-full"]
    assert site.outcome(server) == ("interrupted", "disk-full")
    assert "disk is full" in site.job(server)["message"]


@pytest.mark.parametrize(("more", "code"), [({"user_data": SCRIPT}, "user-data-failed"), ({}, "ready")])
def test_an_error_of_cloud_init_fails_only_a_server_with_user_data(site, more, code):
    guest = with_recipes(site, **more)
    recipes.reports(guest, "boot=done user-data=failed")
    assert wait_shown(site, guest.id, code) == [code] * bool(more)
