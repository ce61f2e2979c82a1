"""SIGKILL while a job borrows a reserved GPU and gives it back. It never keeps the GPU, and never loses its place."""

import pytest

from jetbridge.steps.observer import Moment
from tests.kill.restarts import killed_at_each
from tests.system.support.child import SENT, KillPoint
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.invariants import check_always
from tests.system.support.jobs import runs
from tests.system.support.loans import Loans
from tests.system.support.moves import check_agreement
from tests.system.support.queues import RELEASE, WAIT, gpus

LENDING = [KillPoint("schedule", Moment.RECORDED, skip=1), KillPoint("claim-again", Moment.CHANGED)]
GIVING_WAY = [
    KillPoint("stop-guest", SENT),
    KillPoint("stop-guest", Moment.CHANGED),
    KillPoint("give-back", Moment.CHANGED),
    KillPoint("update-allocation", Moment.CHANGED),
]


@pytest.fixture
def site(killable):
    killable.write_fleet(fleet(host("h1", [gpu(1)])))
    killable.start()
    return Loans(killable)


def test_a_borrower_gives_way_and_keeps_its_place(site):
    flavor = site.flavor(gpus(1) | WAIT | RELEASE)
    server, owner = site.booted(flavor), site.booted(flavor)
    site.ok("PATCH", "/jetbridge/v1/choices", {"reserve": True})
    site.reserve(None, server=owner, start="now")

    with killed_at_each(site.cloud, LENDING, lambda: check_always(site.cloud)):
        site.submit_resuming(server)
    site.wait_borrowing(server)
    asked_at = site.cloud.sql("SELECT loan_asked_at FROM instances WHERE uuid = :id", id=server)

    with killed_at_each(site.cloud, GIVING_WAY, lambda: check_always(site.cloud)):
        site.cloud.act(owner, "os-start")
    site.active(owner)
    site.wait_queued(server)
    assert site.cloud.sql("SELECT since FROM queue_entries WHERE instance_uuid = :id", id=server) == asked_at

    site.act(owner, "os-stop")
    site.wait_borrowing(server)
    assert set(runs(site.cloud).values()) == {1}
    check_agreement(site.cloud)
