"""SIGKILL in every step of every workflow. The operation resumes, no disk is lost, and no guest runs twice."""

from __future__ import annotations

import pytest

from jetbridge.model.workflow import CONNECT, MOVE_AND_START, SETTLE, WORKFLOWS
from jetbridge.steps.observer import Moment
from tests.kill.moves import (
    VOLUME_STEPS,
    action_body,
    cloud,  # noqa: F401
)
from tests.kill.restarts import killed_at_each
from tests.kill.results import check_results
from tests.system.support.child import KillPoint
from tests.system.support.invariants import Journals, check_always
from tests.system.support.moves import EVERYTHING, Guest, check_agreement, delete_all, every_kind, force_down
from tests.system.support.volumes import Volume, check_attachments, check_exclusive

# ruff: noqa: F811 - the fixtures are imported

# name: workflow, actions (the last one is killed), first step, host that cannot start a guest, final status and host
CASES = {
    "migrate": ("migration", ["migrate"], "find-host", None, ("VERIFY_RESIZE", "h2")),
    "confirm": ("migration", ["migrate", "confirmResize"], "check-disk", None, ("ACTIVE", "h2")),
    "revert": ("migration", ["migrate", "revertResize"], "check-old-disk", None, ("ACTIVE", "h1")),
    "resize": ("resize", ["resize"], "find-host", None, ("VERIFY_RESIZE", "h1")),
    "revert-resize": ("resize", ["resize", "revertResize"], "check-old-disk", None, ("ACTIVE", "h1")),
    "shelve": ("shelve", ["shelve"], "check-space", None, ("SHELVED_OFFLOADED", None)),
    "unshelve": ("unshelve", ["shelve", "unshelve"], "find-host", None, ("ACTIVE", "h2")),
    "snapshot": ("snapshot", ["createImage"], "upload", None, ("ACTIVE", "h1")),
    "export": ("export", ["export"], "send-export", None, ("ACTIVE", "h1")),
    "rebuild": ("rebuild", ["createImage", "rebuild"], "create-disks", None, ("ACTIVE", "h1")),
    "evacuate": ("evacuation", ["createImage", "rebuild", "evacuate"], "find-host", None, ("SHUTOFF", "h2")),
    "recover": ("recovery", ["evacuate", "recover"], "free-disk", None, ("SHUTOFF", "h2")),
    "unshelve-volume": ("unshelve", ["shelve", "unshelve"], "find-host", None, ("ACTIVE", "h1")),
    "failed-unshelve": ("unshelve", ["shelve", "unshelve"], "halt", "h2", ("SHELVED_OFFLOADED", None)),
    "failed-rebuild": ("rebuild", ["rebuild"], "swap-back", "h1", ("ACTIVE", "h1")),
}
WITHOUT_SPARE_CLAIM = ("snapshot", "export", "unshelve", "unshelve-volume")
WITH_VOLUME = ("resize", "revert-resize", "shelve", "unshelve-volume", "snapshot", "rebuild", "failed-rebuild")
"""These stay on their host. test_volume_moves.py has the cases in which a volume moves."""


def step_names(case):
    """Yield the steps that the case's last action runs, in order."""
    kind, _, name, _, _ = CASES[case]
    while name not in (None, "verify"):
        skipped = name in VOLUME_STEPS or (name in (CONNECT, SETTLE) and case not in WITH_VOLUME)
        if not skipped and (name != "clean" or case not in WITHOUT_SPARE_CLAIM):
            yield name
        name = WORKFLOWS[kind].steps[name].then


@pytest.mark.ci
def test_the_cases_cover_every_step_of_every_long_workflow():
    """A step's ``site`` is where it runs. The same step name can run at several sites."""
    killed = {(name, WORKFLOWS[CASES[case][0]].steps[name].site) for case in CASES for name in step_names(case)}
    # test_volume_files.py, test_move_and_start.py, test_find_host.py and test_rescue.py cover the others.
    others = ("volume-", MOVE_AND_START, "rescue", "claim-and-rescue", "claim-disk-space", "move-released")
    long = [each for kind, each in WORKFLOWS.items() if each.long and not kind.startswith(others)]
    assert killed == {
        (name, step.site)
        for each in long
        for name, step in each.steps.items()
        if name not in ("verify", "wait", *VOLUME_STEPS)
    }


@pytest.mark.timeout(900)
@pytest.mark.parametrize("case", CASES)
def test_a_workflow_that_is_killed_in_each_step_completes(cloud, case):
    """Each step is killed after its work and before that is recorded, so it runs twice. One message is lost too."""
    _, (*earlier, action), _, failing, result = CASES[case]
    guest, journals = Guest.boot(cloud, EVERYTHING, "port"), Journals(cloud)
    volumes = [Volume.attached_with_marker(guest)] if case in WITH_VOLUME else []
    old_folder = guest.disk.parent.name
    for each in earlier:
        guest.do(each, action_body(cloud, each, volumes))
    if action == "recover":
        force_down(cloud, "h1", False)
        cloud.until(lambda: cloud.sql("SELECT id FROM claims WHERE role = 'retained'"), "the old disk is retained")
    first, *rest = [KillPoint(name, Moment.CHANGED) for name in step_names(case)]
    # find-host records its own end, so it does not run again, and no message after it can be lost.
    before = [first] if first.step == "find-host" else []
    if before:
        first, *rest = rest
    if action == "export":  # its step ends the operation, unless it is interrupted
        first = KillPoint(first.step, Moment.RECORDED)
    if failing:
        cloud.reload(every_kind(fail={failing: "start_domain"}, keeps_cards=action == "rebuild"))
        cloud.write_fleet(every_kind())

    def check():
        journals.killed()
        check_always(cloud)
        check_exclusive(cloud)
        assert len(guest.running_on) <= 1

    with killed_at_each(cloud, [*before, first, KillPoint(rest[0].step, Moment.BEFORE_RECORD), *rest], check):
        if action == "recover":
            cloud.client.post(f"{cloud.url}/jetbridge/v1/disks/{old_folder}/recover", json={"to_host": "h2"})
        elif action == "export":
            cloud.client.post(f"{cloud.url}/jetbridge/v1/servers/{guest.id}/exports", json={})
        else:
            cloud.act(guest.id, action, action_body(cloud, action, volumes))
    assert (guest.wait_stable(), guest.host) == result, guest.message
    force_down(cloud, "h1", False)
    check_agreement(cloud)
    check_results(cloud)
    if guest.host is None:
        guest.do("unshelve")
    assert (guest.read(), len(guest.devices)) == (guest.id, 7 if case == "resize" else 4)
    assert [each.read_in(guest) for each in volumes] == [each.id for each in volumes]
    check_attachments(cloud)
    journals.check()
    delete_all(cloud)
