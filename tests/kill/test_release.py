"""SIGKILL in every step of a release and of the start after it. Both complete, and no device has two guests."""

from __future__ import annotations

import pytest

from jetbridge.model.workflow import CLAIM_AND_START, FETCH_VOLUMES, RENEW, STOP_AND_RELEASE, WAIT, WORKFLOWS
from jetbridge.steps.observer import Moment
from tests.kill.moves import cloud as cloud
from tests.kill.restarts import killed_at_each
from tests.system.support.child import KillPoint
from tests.system.support.invariants import Journals, check_always
from tests.system.support.moves import EVERYTHING, KINDS, Guest, check_agreement, delete_all, every_kind

# name: action, killed steps, final status and number of devices
CASES = {
    "stop": ("os-stop", ["stop-guest", "give-back", "update-allocation"], ("SHUTOFF", 1)),
    "start": (
        "os-start",
        ["find-host", "schedule", "claim-again", "spawn", "update-allocation", "end-attempt"],
        ("ACTIVE", 4),
    ),
    "failed-start": ("os-start", ["give-back", "update-allocation", "end-attempt", "find-host"], ("ACTIVE", 4)),
}


@pytest.mark.ci
def test_every_step_is_killed():
    steps = {*WORKFLOWS[STOP_AND_RELEASE].steps, *WORKFLOWS[CLAIM_AND_START].steps} - {
        WAIT,
        RENEW,
        FETCH_VOLUMES,
        "requeue",
        "begin-move",
        *("await-visit", "end-visit"),  # in test_visits
    }
    assert {name for _, killed, _ in CASES.values() for name in killed} == steps


@pytest.mark.timeout(900)
@pytest.mark.parametrize("moment", [Moment.RECORDED, Moment.CHANGED])
@pytest.mark.parametrize("case", CASES)
def test_a_release_or_start_that_is_killed_in_each_step_completes(cloud, case, moment):
    action, steps, result = CASES[case]
    guest, journals = Guest.boot(cloud, EVERYTHING | {"jetbridge:release_on_stop": "true"}, "port"), Journals(cloud)
    if action == "os-start":
        guest.do("os-stop")
    if case == "failed-start":
        cloud.reload(every_kind(fail={"h1": "start_domain"}))
        cloud.write_fleet(every_kind())

    def check():
        journals.killed()
        check_always(cloud)

    with killed_at_each(cloud, [KillPoint(name, moment) for name in steps], check):
        cloud.act(guest.id, action)
    assert (guest.wait_stable(), len(guest.devices)) == result, guest.message
    check_agreement(cloud)
    if result[0] == "SHUTOFF":
        guest.do("os-start")
    assert (guest.read(), len(guest.devices)) == (guest.id, 4)
    journals.check()
    delete_all(cloud)


@pytest.mark.timeout(900)
@pytest.mark.parametrize("moment", [Moment.RECORDED, Moment.CHANGED])
def test_a_reboot_that_gives_up_a_lost_card_survives_a_kill_in_each_step(cloud, moment):
    guest, journals = Guest.boot(cloud, KINDS["pci"] | {"jetbridge:release_on_stop": "true"}), Journals(cloud)
    [lost], content = guest.devices, every_kind()
    next(each for each in content["hosts"][0]["devices"] if each["address"] == lost)["off_bus"] = True
    cloud.reload(content)
    steps = "power-cycle", "give-back", "update-allocation", "claim-again", "spawn"
    with killed_at_each(cloud, [KillPoint(name, moment) for name in steps], journals.killed):
        cloud.act(guest.id, "reboot", {"type": "HARD"})
    assert (guest.wait_stable(), guest.read()) == ("ACTIVE", guest.id), guest.message
    assert lost not in guest.devices
    cloud.reload(every_kind())
    journals.check()
    delete_all(cloud)
