"""A visit runs a stopped server's guest for a fetch. The server ends as it was, and nobody's turn suffers."""

import pytest

from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.generated import size_of
from tests.system.support.jobs import runs
from tests.system.support.moves import Guest, check_agreement
from tests.system.support.queues import RELEASE, WAIT, gpus, limit
from tests.system.support.reservations import parse_time
from tests.system.support.teams import with_users
from tests.system.support.visits import Visits, visits_path

MEMORY_MB, SHARE_MB = 65536, 14336
ALL_MB = 61000
"""No small guest fits beside a server of this size."""


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    folder = tmp_path_factory.mktemp("visits")
    machine = host("h1", [gpu(number) for number in range(1, 5)], vcpus=32, memory_mb=MEMORY_MB)
    with running(folder, fleet(machine), with_users(folder)) as cloud:
        yield Visits(cloud)


@pytest.fixture
def site(shared):
    yield shared
    for server in shared.listed():
        shared.remove(server)
    shared.delete_all()
    check_agreement(shared.cloud)


def sized(site, count, specs=WAIT, ram=None):
    return site.flavor(gpus(count) | RELEASE | specs, vcpus=4 * count, ram=ram or SHARE_MB * count)


def waiting_with_job(site, *command):
    """Return a server whose job waits, and the server that has the GPUs."""
    server, holder = site.reachable(sized(site, 4)), site.run(sized(site, 4), "bo")
    site.submit(server, *(command or ["true"])).raise_for_status()
    site.wait_queued(server)
    return server, holder


def test_a_released_server_runs_small_and_ends_as_it_was(site):
    server = site.reachable(sized(site, 1))
    before, notices = site.condition(server), site.codes()
    lease = site.visit(server)
    assert (size_of(Guest(site.cloud, server)), site.cloud.owned_addresses(server)) == ((2, 4096), [])
    site.ok("POST", f"/jetbridge/v1/servers/{server}/tunnels", {"port": 22}, "ana")
    site.cloud.update_resources("h1")
    assert (site.status(server), site.view(server)["state"]) == ("SHUTOFF", "stopped")
    assert site.leave(server, lease)["ended_by"] == "done"
    assert (site.condition(server), site.codes()) == (before, notices)


def test_a_waiting_server_keeps_its_place_and_its_job_runs_only_at_its_turn(site):
    server, holder = waiting_with_job(site)
    before = site.condition(server)
    site.leave(server, site.visit(server))
    assert (site.condition(server), site.run_count(server)) == (before, 0)
    site.remove(holder)
    assert (site.outcome(server), site.run_count(server)) == (("succeeded", None), 1)


@pytest.mark.ci
@pytest.mark.slow
def test_a_closed_laptop_ends_the_visit(site):
    server, _ = waiting_with_job(site)
    before, lease = site.condition(server), site.visit(server)
    for _ in range(3):
        site.cloud.advance(seconds=61)
        assert site.renew(server, lease)["state"] == "running"
    site.cloud.advance(seconds=181)
    site.await_end(server)
    assert (site.condition(server), site.renew(server, lease)["ended_by"]) == (before, "done")


@pytest.mark.slow
def test_a_stopped_server_that_has_kept_its_gpu_keeps_it(site):
    server = site.run(site.flavor(gpus(1)), networks="auto")
    Guest(site.cloud, server).do("os-stop")
    before = site.condition(server)
    site.leave(server, site.visit(server))
    assert site.condition(server) == before
    lease = site.visit(server)
    assert site.submit(server, "true").is_success
    assert (site.outcome(server), site.renew(server, lease)["ended_by"]) == (("succeeded", None), "start")


@pytest.mark.slow
def test_a_time_limit_ends_the_visit_of_a_server_that_has_kept_its_gpu(site):
    server = site.run(site.flavor(gpus(1) | limit("1h")), networks="auto")
    Guest(site.cloud, server).do("os-stop")
    site.cloud.advance(minutes=59)
    lease = site.visit(server)
    site.cloud.advance(seconds=90)
    assert site.await_state(server, lease, "ended")["ended_by"] == "stop"
    site.cloud.advance(seconds=61)
    site.cloud.until(lambda: not site.cloud.owned_addresses(server), "the GPU is free")


@pytest.mark.ci
@pytest.mark.slow
@pytest.mark.parametrize("ram", [4 * SHARE_MB, ALL_MB], ids=["room for both", "it needs the visit's memory"])
def test_a_request_for_four_gpus_goes_on_collecting_cards_during_a_visit(site, ram):
    large, small = sized(site, 4, WAIT | limit("8h"), ram), sized(site, 1, WAIT | limit("8h"), 8192)
    server = site.reachable(large)
    holders = [site.run(small, "bo") for _ in range(4)]
    site.ok("POST", f"/servers/{server}/action", {"os-start": None}, "ana")
    site.wait_queued(server)
    site.cloud.advance(hours=1)
    rival = site.join(small, "bo")  # he has used more, so he comes second
    site.remove(holders.pop())
    expected = parse_time(site.wait_queued(server)["expected_start"])
    lease = site.visit(server)
    while holders:
        site.cloud.advance(seconds=11)
        delay = parse_time(site.wait_queued(server)["expected_start"]) - expected
        assert (delay.total_seconds() <= 1, site.status(rival)) == (True, "BUILD")  # times are rounded
        assert site.renew(server, lease)["state"] == "running"
        site.remove(holders.pop())
    site.cloud.until(lambda: site.status(server) == "ACTIVE", "its turn has come")
    assert (len(site.cloud.owned_addresses(server)), site.status(rival)) == (4, "BUILD")
    assert site.renew(server, lease)["ended_by"] == "start"


@pytest.mark.slow
def test_a_visit_gives_way_to_a_colleagues_turn_that_needs_its_memory(site):
    server, holder = site.reachable(sized(site, 1)), site.run(sized(site, 4, ram=8192), "bo")
    colleague = site.join(sized(site, 4, ram=ALL_MB), "ali")
    before, lease = site.condition(server), site.visit(server)
    site.remove(holder)
    site.cloud.until(lambda: site.status(colleague) == "ACTIVE", "the colleague's turn has come")
    assert (site.renew(server, lease)["ended_by"], site.condition(server)) == ("room", before)


@pytest.mark.slow
def test_a_visit_takes_the_memory_of_a_free_gpu_only_until_someone_asks_for_it(site):
    server = site.reachable(sized(site, 4, {}, ALL_MB))
    lease = site.visit(server)
    flavor = sized(site, 4, {}, ALL_MB)
    assert site.ok("GET", f"/jetbridge/v1/dry-run?flavor={flavor}", user="bo")["dry_run"]["fits"]
    site.run(flavor, "bo")  # it does not ask to wait
    assert site.renew(server, lease)["ended_by"] == "room"


@pytest.mark.slow
def test_a_job_submitted_during_a_visit_runs_or_takes_the_place(site):
    server = site.reachable(sized(site, 4))
    lease = site.visit(server)
    site.submit(server, "false").raise_for_status()
    assert (site.outcome(server), site.renew(server, lease)["ended_by"]) == (("failed", None), "start")

    holder = site.run(sized(site, 4), "bo")
    site.ok("POST", f"/servers/{server}/action", {"os-start": None}, "ana")
    site.wait_queued(server)
    lease = site.visit(server)
    site.submit(server, "true", replace=True).raise_for_status()
    assert site.renew(server, lease)["state"] == "running"
    site.remove(holder)
    assert (site.outcome(server), site.run_count(server)) == (("succeeded", None), 1)


@pytest.mark.slow
def test_leaving_the_queue_or_a_release_ends_the_visit(site):
    server, _ = waiting_with_job(site)
    lease = site.visit(server)
    site.ok("DELETE", f"/jetbridge/v1/queue/{server}", user="ana")
    assert site.outcome(server) == ("not_run", "cancelled")
    assert (site.renew(server, lease)["ended_by"], runs(site.cloud)[site.job(server)["id"]]) == ("stop", 0)

    before, lease = site.condition(server), site.visit(server)
    assert Guest(site.cloud, server).do("jetbridge:release") == "SHUTOFF"
    assert (site.renew(server, lease)["ended_by"], site.condition(server)) == ("stop", before)


@pytest.mark.slow
def test_the_visit_lasts_until_its_last_lease_ends_and_admits_no_change_meanwhile(site):
    server = site.reachable(sized(site, 1))
    first, second = site.visit(server), site.visit(server)
    site.leave(server, first)
    assert site.renew(server, second)["state"] == "running"
    for action in ({"shelve": None}, {"createImage": {"name": "copy"}}, {"reboot": {"type": "HARD"}}):
        refusal = site.send("POST", f"/servers/{server}/action", action, "ana")
        assert (refusal.status_code, "being fetched" in refusal.text) == (409, True)
    site.leave(server, second)
    assert site.domain(server)["state"] == "shutoff"


@pytest.mark.slow
def test_a_server_that_is_deleted_during_a_visit_comes_back_released(site):
    server = site.reachable(sized(site, 1))
    before = site.condition(server)
    site.visit(server)
    site.remove(server)
    site.cloud.until(lambda: site.cloud.undelete(server).is_success, "it is undeleted")
    Guest(site.cloud, server).wait_stable()
    assert site.condition(server) == before
    site.leave(server, site.visit(server))


@pytest.mark.slow
def test_a_full_host_refuses_the_visit_and_the_server_keeps_its_place(site):
    server = site.reachable(sized(site, 4))
    site.run(sized(site, 4, ram=ALL_MB), "bo")
    site.submit(server, "true").raise_for_status()
    site.wait_queued(server)
    before = site.condition(server)
    ended = site.await_state(server, site.begin(server), "ended")
    assert (ended["ended_by"], ended["sentence"]["code"]) == ("failure", "failed.no_room")
    assert site.condition(server) == before


def test_only_a_stopped_server_with_a_port_has_visits(site):
    flavor = sized(site, 1)
    assert site.send("POST", visits_path(site.run(flavor, networks="auto")), user="ana").status_code == 409
    assert "it has no port" in site.send("POST", visits_path(site.stopped(flavor)), user="ana").text
