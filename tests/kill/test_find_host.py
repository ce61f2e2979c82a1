"""SIGKILL in every step that moves a released server for a rescue or a larger disk, or that tries a third host."""

from __future__ import annotations

import pytest

from jetbridge.model.workflow import CONNECT, COPY_VOLUMES, MOVE_AND_START, SETTLE, WAIT, WORKFLOWS
from jetbridge.model.workflow.common import END_ATTEMPT, FIND_HOST
from jetbridge.model.workflow.released import CLAIM_DISK_SPACE, DEFINE_GUEST, MOVE_RELEASED
from jetbridge.steps.observer import Moment
from tests.kill.restarts import killed_at_each
from tests.system.support import drives
from tests.system.support.child import KillPoint
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.invariants import check_always
from tests.system.support.moves import Guest, check_agreement, delete_all
from tests.system.support.queues import RELEASE, gpus

MOVE = [FIND_HOST, "schedule", "begin-move", "transfer-disks", "switch", "allocate-disks", DEFINE_GUEST]
END = ["release", "clean", "finish-start", END_ATTEMPT]
FULL_HOST = {"ram": 7500, "disk": 18}


def hosts(**simulate_h2):
    size = {"memory_mb": 8192, "disk_gb": 20}
    return fleet(host("h1", [gpu(1)], **size), host("h2", [gpu(1)], simulate=simulate_h2), host("h3", [gpu(1), gpu(2)]))


@pytest.fixture
def guest(killable):
    """A released server on a host without free memory or disk space."""
    killable.write_fleet(hosts())
    killable.start()
    guest = Guest.boot(killable, gpus(1) | RELEASE)
    guest.do("os-stop")
    Guest.boot(killable, {}, **FULL_HOST)
    yield guest
    check_agreement(killable)
    delete_all(killable)


def killed_in(guest, steps):
    kill_points = [KillPoint(step, Moment.CHANGED) for step in steps]
    return killed_at_each(guest.cloud, kill_points, lambda: check_always(guest.cloud))


@pytest.mark.ci
def test_every_step_is_killed_here_or_with_a_start():
    shared = WORKFLOWS[MOVE_AND_START].steps.keys() | {WAIT, CONNECT, COPY_VOLUMES, SETTLE, "update-allocation"}
    own = {*WORKFLOWS[CLAIM_DISK_SPACE].steps, *WORKFLOWS[MOVE_RELEASED].steps} - shared
    assert own <= {*MOVE, *END}


@pytest.mark.timeout(900)
def test_a_move_for_a_larger_disk_that_is_killed_in_each_step_completes(guest):
    with killed_in(guest, [*MOVE, *END]):
        drives.grow(guest, 5)
    assert guest.wait_stable() == "SHUTOFF"
    assert guest.host != "h1"
    assert drives.sizes(guest) == (5, 5, 5)
    assert guest.read() == guest.id


@pytest.mark.timeout(900)
def test_a_move_for_a_rescue_that_is_killed_before_its_claim_completes(guest):
    with killed_in(guest, [DEFINE_GUEST, END_ATTEMPT, FIND_HOST]):
        guest.cloud.act(guest.id, "rescue")
    assert guest.wait_stable() == "RESCUE", guest.message
    guest.do("unrescue")
    assert guest.read() == guest.id


@pytest.mark.timeout(900)
def test_a_start_that_is_killed_between_two_attempts_takes_the_third_host(guest):
    guest.cloud.reload(hosts(fail={"fetch_disk": {"error": "injected failure"}}))
    with killed_in(guest, ["finish-start", END_ATTEMPT, FIND_HOST]):
        guest.cloud.act(guest.id, "os-start")
    assert guest.wait_stable() == "ACTIVE", guest.message
    assert guest.host == "h3"
    assert guest.read() == guest.id
    assert guest.cloud.sql("SELECT host FROM host_failures") == [("h2",)]


@pytest.mark.timeout(900)
def test_an_unshelve_that_is_killed_between_two_attempts_takes_the_third_host(guest):
    guest.do("shelve")
    guest.cloud.reload(hosts(fail={"start_domain": {"error": "injected failure"}}))
    with killed_in(guest, ["finish", END_ATTEMPT, FIND_HOST]):
        guest.cloud.act(guest.id, "unshelve")
    assert (guest.wait_stable(), guest.host, guest.read()) == ("ACTIVE", "h3", guest.id), guest.message
    assert guest.cloud.sql("SELECT host FROM host_failures") == [("h2",)]
