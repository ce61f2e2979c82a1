"""SIGKILL in every step of a rescue and of its rollback, for a running and for a released server."""

import pytest

from jetbridge.model.mobility import STAY_KEY
from jetbridge.model.workflow import RENEW, WAIT, WORKFLOWS
from jetbridge.steps.observer import Moment
from tests.kill.moves import VOLUME_STEPS
from tests.kill.restarts import killed_at_each
from tests.kill.results import RELEASES, assert_rescued_and_back
from tests.system.support.child import KillPoint
from tests.system.support.invariants import check_always
from tests.system.support.moves import Guest, check_agreement, delete_all
from tests.system.support.volumes import GPU, hosts

RESCUE_STEPS = ("prepare-rescue", "start-rescue", "plug-disks")
STEPS = {
    "rescue": RESCUE_STEPS,
    "claim-and-rescue": ("find-host", "schedule", "claim-again", *RESCUE_STEPS, "update-allocation", "end-attempt"),
}
ROLLBACK_STEPS = {
    "rescue": ("end-rescue", "power-on"),
    "claim-and-rescue": ("end-rescue", "give-back", "update-allocation", "end-attempt"),
}

pytestmark = pytest.mark.parametrize("kind", STEPS)


@pytest.fixture
def guest(killable, kind):
    killable.write_fleet(hosts())
    killable.start()
    guest = Guest.boot(killable, GPU if kind == "rescue" else RELEASES | {STAY_KEY: "true"})
    if kind == "claim-and-rescue":
        guest.do("os-stop")
    yield guest
    delete_all(killable)


def rescue_with_kills(guest, steps):
    cloud = guest.cloud
    with killed_at_each(cloud, [KillPoint(step, Moment.CHANGED) for step in steps], lambda: check_always(cloud)):
        cloud.act(guest.id, "rescue")
    check_agreement(cloud)


@pytest.mark.ci
def test_every_step_of_a_server_without_volumes_is_killed(kind):
    assert {*STEPS[kind], *ROLLBACK_STEPS[kind]} == WORKFLOWS[kind].steps.keys() - {
        WAIT,
        RENEW,
        "begin-move",
        *VOLUME_STEPS,
    }


def test_a_rescue_that_is_killed_in_each_step_completes(guest, kind):
    devices = len(guest.cloud.owned_addresses(guest.id))
    rescue_with_kills(guest, STEPS[kind])
    assert_rescued_and_back(guest, devices)


def test_a_rollback_that_is_killed_in_each_step_leaves_the_server_as_it_was(guest, kind):
    cloud = guest.cloud
    before = guest.wait_stable(), cloud.owned_addresses(guest.id)
    cloud.reload(hosts(fail={"start_domain": {"error": "injected", "times": 1}}))
    cloud.write_fleet(hosts())
    rescue_with_kills(guest, ROLLBACK_STEPS[kind])
    assert (guest.wait_stable(), cloud.owned_addresses(guest.id)) == before
    assert "injected" in guest.message
    if kind == "claim-and-rescue":
        guest.do("os-start")
    assert (guest.read(), len(guest.devices), guest.disk.with_name("rescue").exists()) == (guest.id, 1, False)
