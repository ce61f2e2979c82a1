"""SIGKILL at each step of a visit. Its server ends as it was, and a queued job runs once, at its turn."""

import pytest

from jetbridge.steps.observer import Moment
from tests.kill.restarts import killed_at_each
from tests.system.support.child import SENT, KillPoint
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.invariants import check_always
from tests.system.support.jobs import runs
from tests.system.support.moves import check_agreement
from tests.system.support.queues import gpus
from tests.system.support.visits import Visits, visits_path

BOOT = [KillPoint("select_visit", SENT), KillPoint("claim-again", Moment.CHANGED), KillPoint("spawn", Moment.CHANGED)]
END = [
    KillPoint("stop-guest", Moment.CHANGED),
    KillPoint("give-back", Moment.CHANGED),
    KillPoint("close-visit", Moment.RECORDED),
]


@pytest.fixture
def site(killable):
    killable.write_fleet(fleet(host("h1", [gpu(1)])))
    killable.start()
    site = Visits(killable)
    flavor = site.flavor(gpus(1))
    site.server, site.holder = site.reachable(flavor), site.run(flavor, "bo")
    site.submit(site.server, "true").raise_for_status()
    site.wait_queued(site.server)
    return site


def killed(site, *points):
    return killed_at_each(site.cloud, points, lambda: check_always(site.cloud))


def check_job_runs_once(site):
    assert (site.outcome(site.server), list(runs(site.cloud).values())) == (("succeeded", None), [1])
    check_agreement(site.cloud)


def test_a_visit_whose_client_is_gone_leaves_the_server_as_it_was(site):
    before = site.condition(site.server)
    with killed(site, *BOOT):
        site.send("POST", visits_path(site.server), user="ana")
    site.cloud.until(lambda: site.view(site.server)["power_state"] == "RUNNING", "the guest runs")
    with killed(site, *END):
        site.cloud.advance(minutes=4)
    site.await_end(site.server)
    assert (site.condition(site.server), runs(site.cloud)) == (before, {})
    site.remove(site.holder)
    check_job_runs_once(site)


def test_a_turn_ends_the_visit_and_runs_the_job(site):
    site.visit(site.server)
    with killed(site, KillPoint("await-visit", Moment.RECORDED), *END):
        site.send("DELETE", f"/servers/{site.holder}", user="bo")
    check_job_runs_once(site)


def test_a_cancelled_wait_ends_the_visit_and_the_job(site):
    site.visit(site.server)
    with killed(site, KillPoint("end-visit", Moment.RECORDED), KillPoint("close-visit", Moment.CHANGED)):
        site.send("DELETE", f"/jetbridge/v1/queue/{site.server}", user="ana")
    assert (site.outcome(site.server), runs(site.cloud)) == (("not_run", "cancelled"), {})
    check_agreement(site.cloud)
