"""SIGKILL in every step of a start that moves its server. The guest runs on one host at most, and keeps its data."""

from __future__ import annotations

import pytest

from jetbridge.model.workflow import CONNECT, COPY_VOLUMES, MOVE_AND_START, RECALL_VOLUMES, SETTLE, WAIT, WORKFLOWS
from jetbridge.steps.observer import Moment
from tests.kill.moves import cloud as cloud
from tests.kill.restarts import killed_at_each
from tests.kill.results import check_results
from tests.system.support.child import KillPoint
from tests.system.support.invariants import Journals, check_always
from tests.system.support.moves import EVERYTHING, Guest, check_agreement, delete_all, every_kind
from tests.system.support.queues import RELEASE, gpus
from tests.system.support.volumes import Volume, check_attachments, check_no_copies, volume_files

THERE = ["begin-move", "reserve", CONNECT, "hand-over", "await-copy", "transfer-disks", COPY_VOLUMES, "switch"]
START = ["allocate-disks", "schedule-devices", "claim-devices", "start-guest"]
BACK = ["give-back", "halt", RECALL_VOLUMES, "switch-back", "restore"]
END = ["release", "clean", SETTLE, "finish-start", "end-attempt"]
# name: the call that fails on h2, killed steps, final status and host
CASES = {
    "moved": (None, [*THERE, *START, *END], ("ACTIVE", "h2")),
    "returned": ("start_domain", [*BACK, *END], ("SHUTOFF", "h1")),
}


@pytest.mark.ci
def test_every_step_is_killed():
    """``reschedule`` and ``requeue`` are one transaction each."""
    killed = {name for _, steps, _ in CASES.values() for name in steps}
    assert WORKFLOWS[MOVE_AND_START].steps.keys() - killed == {WAIT, "reschedule", "requeue"}


def crowded_out(cloud, failing=None):
    guest = Guest.boot(cloud, EVERYTHING | RELEASE, "port")
    Volume.attached_with_marker(guest)
    guest.do("os-stop")
    Guest.boot(cloud, gpus(4))
    if failing:
        cloud.reload(every_kind(fail={"h2": failing}))
        cloud.write_fleet(every_kind())
    return guest


@pytest.mark.timeout(900)
@pytest.mark.parametrize("moment", [Moment.RECORDED, Moment.CHANGED])
@pytest.mark.parametrize("case", CASES)
def test_a_start_elsewhere_that_is_killed_in_each_step_completes(cloud, case, moment):
    failing, steps, result = CASES[case]
    guest, journals = crowded_out(cloud, failing), Journals(cloud)
    [volume] = Volume.of(guest)

    def check():
        journals.killed()
        check_always(cloud)
        assert len(guest.running_on) <= 1
        volume_files(cloud)  # asserts that no volume is writable on two hosts

    with killed_at_each(cloud, [KillPoint(name, moment) for name in steps], check):
        cloud.act(guest.id, "os-start")
    assert (guest.wait_stable(), guest.host, guest.read()) == (*result, guest.id), guest.message
    assert (volume.host, volume.read_in(guest)) == (guest.host, volume.id)
    check_agreement(cloud)
    check_attachments(cloud)
    check_no_copies(cloud)
    check_results(cloud)
    journals.check()
    delete_all(cloud)
