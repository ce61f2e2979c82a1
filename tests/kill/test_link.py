"""Faults that only joined hosts have: a lost reply, a lost peer, and a long outage of the controller."""

from __future__ import annotations

import threading
from contextlib import suppress

import httpx
import pytest

from jetbridge.hostlink.link import Link
from jetbridge.steps.observer import Moment
from jetbridge.steps.runner import Runner
from jetbridge.virt.connection import LinkLost
from tests.kill.joined import Fault, KillableJoinedCloud, cut, reconnect_at_once
from tests.kill.moves import action_body
from tests.system.support.child import SENT, KillPoint
from tests.system.support.invariants import Journals
from tests.system.support.joined import JoinedCloud
from tests.system.support.moves import EVERYTHING, Guest, check_agreement, delete_all, every_kind, flavor, prepare
from tests.system.support.volumes import Volume, check_attachments

# name: the flavor's further extra specs, and the actions with the status after each
SCENARIOS = {
    "power": ({}, {"os-stop": "SHUTOFF", "os-start": "ACTIVE", "pause": "PAUSED", "unpause": "ACTIVE"}),
    "release": ({"jetbridge:release_on_stop": "true"}, {"os-stop": "SHUTOFF", "os-start": "ACTIVE"}),
    "migrate": ({}, {"migrate": "VERIFY_RESIZE", "confirmResize": "ACTIVE"}),
    "resize": ({}, {"resize": "VERIFY_RESIZE", "revertResize": "ACTIVE"}),
    "rebuild": ({}, {"createImage": "ACTIVE", "rebuild": "ACTIVE"}),
    "shelve": ({}, {"shelve": "SHELVED_OFFLOADED", "unshelve": "ACTIVE"}),
    "volume": ({}, {}),
}
LOST_REPLIES = set()
"""The pairs of step and call whose reply has been lost. The scenarios share many steps, so each pair is tried once."""


@pytest.fixture
def lossy_cloud(tmp_path, monkeypatch):
    """Yield a cloud that cuts the link after the host has run a step's call, and before the step gets the reply."""
    run_step, call, this_thread = Runner._run_step, Link.call, threading.local()

    def run_and_record_step(runner, run):
        this_thread.step = run.operation.step
        try:
            return run_step(runner, run)
        finally:
            this_thread.step = None

    def call_and_lose_reply(link, declared, *positional, **named):
        result, pair = call(link, declared, *positional, **named), (getattr(this_thread, "step", None), declared.name)
        if pair[0] is None or pair in LOST_REPLIES:
            return result
        LOST_REPLIES.add(pair)
        cut(link)
        link.ended.wait()
        raise LinkLost

    monkeypatch.setattr(Runner, "_run_step", run_and_record_step)
    monkeypatch.setattr(Link, "call", call_and_lose_reply)
    reconnect_at_once(monkeypatch.setattr)
    cloud = JoinedCloud(tmp_path)
    cloud.deadline = 600  # one operation waits for dozens of new sessions
    cloud.write_fleet(every_kind())
    cloud.start()
    prepare(cloud)
    yield cloud
    cloud.stop()


@pytest.mark.timeout(900)
@pytest.mark.parametrize("scenario", SCENARIOS)
def test_operations_complete_although_the_reply_to_each_call_of_each_step_is_lost(lossy_cloud, scenario):
    (specs, actions), journals, before = SCENARIOS[scenario], Journals(lossy_cloud), len(LOST_REPLIES)
    guest = Guest.boot(lossy_cloud, EVERYTHING | specs, "port")
    for action, status in actions.items():
        assert guest.do(action, action_body(lossy_cloud, action, ())) == status
    if scenario == "volume":
        volume = Volume.attached_with_marker(guest)
        assert volume.read_in(guest) == volume.id
        volume.detach(guest)
        check_attachments(lossy_cloud)
    check_agreement(lossy_cloud)
    assert (guest.read(), len(guest.devices), guest.running_on) == (guest.id, 4, [guest.host])
    delete_all(lossy_cloud)
    journals.check()
    assert lossy_cloud.sql("SELECT kind, reason FROM builds WHERE state != 'done' OR attempts > 0") == []
    assert len(LOST_REPLIES) > before


@pytest.fixture
def cloud(request, tmp_path):
    cloud = KillableJoinedCloud(tmp_path, request.param, of_peer=True)
    cloud.write_fleet(every_kind())
    cloud.start()
    prepare(cloud)
    yield cloud
    cloud.stop()


@pytest.mark.parametrize("cloud", [Fault.LINK, Fault.AGENT], indirect=True)
def test_a_move_completes_although_the_other_host_is_lost_in_each_step(cloud):
    guest = Guest.boot(cloud, EVERYTHING, "port")
    first, *rest = [
        *(KillPoint(step, Moment.RECORDED) for step in ("reserve", "shut-down", "copy-disks")),
        *(KillPoint(call, SENT) for call in ("open_disk", "fetch_disk")),
        *(KillPoint(step, Moment.RECORDED) for step in ("switch", "spawn")),
    ]
    cloud.arm(first)
    with suppress(httpx.TransportError):
        cloud.act(guest.id, "migrate")
    for kill_point in (*rest, None):
        cloud.wait_killed()
        cloud.start(kill_point=kill_point)
    assert (guest.wait_stable(), guest.running_on, guest.read()) == ("VERIFY_RESIZE", ["h2"], guest.id), guest.message
    check_agreement(cloud)


@pytest.mark.parametrize("cloud", [Fault.CONTROLLER], indirect=True)
@pytest.mark.parametrize("step", ["select-host", "prepare", "copy-disks"])
def test_operations_resume_after_the_controller_was_down_for_an_hour(cloud, step):
    guest = Guest.boot(cloud, EVERYTHING)
    cloud.arm(KillPoint(step, Moment.RECORDED))
    with suppress(httpx.TransportError):
        cloud.act(guest.id, "migrate") if step == "copy-disks" else cloud.boot(flavor(cloud, {}))
    cloud.wait_killed()
    assert guest.running_on == ([] if step == "copy-disks" else ["h1"])
    for table, column in (("services", "last_seen_up"), ("builds", "heartbeat")):
        cloud.execute_sql(f"UPDATE {table} SET {column} = datetime({column}, '-1 hour')")
    cloud.start()
    check_agreement(cloud)
    states = [("resized",)] if step == "copy-disks" else [("active",)] * 2
    assert cloud.sql("SELECT vm_state FROM instances") == states
