"""A job that resumes borrows GPUs that are promised or reserved, and nobody is refused because of it."""

import json

import pytest

from jetbridge.cli.main import run
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.loans import Loans
from tests.system.support.queues import RELEASE, WAIT, gpus
from tests.system.support.reservations import PATH, reservation_settings


@pytest.fixture(scope="module")
def shared_site(tmp_path_factory):
    folder = tmp_path_factory.mktemp("borrowing")
    with running(folder, fleet(host("h1", [gpu(1), gpu(2)])), reservation_settings(folder)) as cloud:
        site = Loans(cloud)
        site.one, site.two = (site.flavor(gpus(count) | WAIT | RELEASE) for count in (1, 2))
        site.one_now, site.two_now = (site.flavor(gpus(count) | RELEASE) for count in (1, 2))
        yield site


@pytest.fixture
def site(shared_site):
    yield shared_site
    for each in shared_site.ok("GET", PATH)["reservations"]:
        shared_site.cancel(each)
    for server in shared_site.listed():
        shared_site.remove(server)
    shared_site.delete_all()


def behind_a_large_request(site):
    """Bo has one GPU without a time limit, and is first in the queue for both. Return his two servers."""
    other, large = site.run(site.one_now, "bo"), site.join(site.two, "bo")
    protect(site, large)
    return other, large


def protect(site, server):
    site.cloud.execute_sql("UPDATE queue_entries SET protected_at = since WHERE instance_uuid = :id", id=server)


def borrowing_on_an_empty_queue(site):
    """Return a borrower, and Bo's server on the other GPU. Nothing is promised or reserved any more."""
    server = site.booted(site.one)
    other, large = behind_a_large_request(site)
    site.submit_resuming(server)
    site.wait_borrowing(server)
    site.remove(large)
    return server, other


def listing(site, capsys):
    assert run(["list", "--url", site.cloud.url, "--user", "ana", "--password", "secret"]) == 0
    return "".join(capsys.readouterr())


def place(site, server):
    return site.cloud.sql("SELECT since, protected_at FROM queue_entries WHERE instance_uuid = :id", id=server)


def test_a_job_is_told_to_resume_borrows_gives_way_and_returns_to_its_place(site, capsys):
    server = site.booted(site.one)
    other, large = behind_a_large_request(site)
    site.submit(server, "sleep", "infinity").raise_for_status()
    site.wait_queued(server)
    assert "borrows idle GPUs now" in site.listed("ana")[server]["sentence"]["advice"]
    assert "borrows" not in site.listed("admin")[server]["sentence"]["advice"]
    assert "`jetbridge jobs s --resume`" in listing(site, capsys)
    protect(site, server)
    before = place(site, server)

    site.add(server, "true")
    assert run(["jobs", "s", "--resume", "--url", site.cloud.url, "--user", "ana", "--password", "secret"]) == 0
    site.wait_borrowing(server)
    assert site.history(server)[-1] == ("queued", None)
    assert ", borrowed" in listing(site, capsys)
    holders = site.ok("GET", "/jetbridge/v1/holders", user="ana")["holders"]
    assert [holder["state"] for holder in holders if holder["server_id"] == server] == ["borrowed"]
    (model,) = site.ok("GET", "/jetbridge/v1/console/timeline", user="ana")["models"]
    assert sorted(card["holder"]["is_borrowed"] for card in model["cards"]) == [False, True]

    site.remove(other)
    site.active(large)
    assert site.wait_queued(server)["preempted"]
    assert place(site, server) == before
    [(job,)] = site.cloud.sql("SELECT job FROM instances WHERE uuid = :id", id=server)
    assert (json.loads(job)["turn"], json.loads(job)["attempts"]) == (2, 1)

    site.remove(large)
    site.active(server)
    assert not site.view(server)["is_borrowing"]
    site.audit()


@pytest.mark.slow
def test_a_server_that_has_not_finished_a_boot_with_its_gpus_neither_borrows_nor_is_told_to(site):
    server = site.stopped(site.one)
    behind_a_large_request(site)
    site.submit(server, "sleep", "infinity").raise_for_status()
    site.wait_queued(server)
    assert "borrows" not in site.listed("ana")[server]["sentence"]["advice"]
    site.submit_resuming(server, replace=True)
    site.pass_time(seconds=11)
    assert site.listed()[server]["state"] == "waiting"


@pytest.mark.slow
@pytest.mark.parametrize("what", ["create", "start", "resize", "reservation"])
def test_nothing_is_refused_because_of_a_borrower(site, what):
    stopped = site.stopped(site.one_now, "bo")
    server, other = borrowing_on_an_empty_queue(site)
    if what == "reservation":
        assert not site.reserve(site.one_now, "bo", start="now")["at_risk"]
        assert site.view(server)["is_borrowing"]
    if what == "resize":
        site.act(other, "resize", {"flavorRef": site.two_now})
        site.cloud.wait(other, "VERIFY_RESIZE")
        site.act(other, "confirmResize")
    elif what == "start":
        site.act(stopped, "os-start")
        site.active(stopped)
    else:
        site.run(site.one_now, "bo")
    assert site.wait_queued(server)["preempted"]


@pytest.mark.ci
@pytest.mark.slow
def test_a_loan_ends_with_its_job(site):
    server, _ = borrowing_on_an_empty_queue(site)
    site.act(server, "os-stop")
    assert site.outcome(server) == ("interrupted", "cancelled")
    site.act(server, "os-start")
    site.active(server)
    assert not site.view(server)["is_borrowing"]
    assert "No valid host" in site.refusal(site.one_now, "bo")
