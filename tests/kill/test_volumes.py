"""SIGKILL in every step that attaches, detaches or frees a volume. The operation resumes, and each marker stays."""

from __future__ import annotations

from contextlib import contextmanager, suppress

import httpx
import pytest

from jetbridge.model.workflow import VOLUME_CHANGES
from jetbridge.steps.observer import Moment
from jetbridge.virt.simulated.disks import read_data
from tests.system.support.child import SENT, KillPoint
from tests.system.support.moves import Guest, check_agreement, delete_all
from tests.system.support.volumes import (
    GPU,
    Volume,
    check_attachments,
    check_exclusive,
    create,
    hosts,
    new,
    volume_files,
)

STEPS = {
    "attach-volume": ("connect-volumes", "fetch-volumes", "plug-volume", "unplug-volume", "settle-volumes"),
    "detach-volume": ("unplug-volume", "release-volume", "settle-volumes"),
    "extend-volume": ("grow-volume",),
}
FAILING = {"error": "injected", "times": 9}


def for_each_kill_point(*steps):
    """The service is killed before each step's work, after it, and after each call that is named with SENT."""
    moments = (Moment.RECORDED, Moment.CHANGED)
    points = [KillPoint(*step) for step in steps if not isinstance(step, str)]
    points += [KillPoint(step, moment) for step in steps if isinstance(step, str) for moment in moments]
    return pytest.mark.parametrize("kill_point", points, ids=lambda point: f"{point.step}-{point.moment}")


@pytest.fixture
def cloud(killable):
    killable.write_fleet(hosts())
    killable.start()
    yield killable
    delete_all(killable)
    check_attachments(killable)


@pytest.fixture
def guest(cloud):
    return Guest.boot(cloud, GPU)


@pytest.fixture
def free_volume(guest):
    """An available volume with a marker."""
    volume = Volume.attached_with_marker(guest)
    volume.detach(guest)
    return volume


@contextmanager
def killed_and_restarted(cloud, kill_point):
    cloud.arm(kill_point)
    with suppress(httpx.TransportError):
        yield
    cloud.wait_killed()
    check_exclusive(cloud)
    cloud.start()
    check_agreement(cloud)
    check_attachments(cloud)


@pytest.mark.ci
def test_every_step_is_listed():
    assert {kind: tuple(workflow.steps) for kind, workflow in VOLUME_CHANGES.items()} == STEPS


@for_each_kill_point("connect-volumes", "plug-volume", "settle-volumes", ("attach_device", SENT), ("plug-volume", SENT))
def test_a_killed_attach_completes(cloud, guest, free_volume, kill_point):
    with killed_and_restarted(cloud, kill_point):
        free_volume.attach(guest)
    assert (free_volume.status, free_volume.read_in(guest)) == ("in-use", free_volume.id)


@for_each_kill_point("unplug-volume", "settle-volumes")
def test_a_killed_rollback_of_an_attach_frees_the_volume(cloud, guest, free_volume, kill_point):
    cloud.reload(hosts(fail={"attach_device": FAILING}))
    with killed_and_restarted(cloud, kill_point):
        free_volume.attach(guest, delete_on_termination=True)
    assert (free_volume.status, read_data(free_volume.file)) == ("available", free_volume.id)


@for_each_kill_point("unplug-volume", "release-volume", "settle-volumes", ("detach_device", SENT))
def test_a_killed_detach_completes(cloud, guest, kill_point):
    volume = Volume.attached_with_marker(guest, delete_on_termination=True)
    if kill_point.step == "release-volume":
        guest.do("shelve")
    with killed_and_restarted(cloud, kill_point):
        volume.detach(guest)
    assert (volume.status, read_data(volume.file)) == ("available", volume.id)


@for_each_kill_point("grow-volume")
def test_a_killed_extension_reaches_the_guest(cloud, guest, kill_point):
    volume = Volume.attached_with_marker(guest)
    with killed_and_restarted(cloud, kill_point):
        event = {"name": "volume-extended", "server_uuid": guest.id, "tag": volume.id}
        cloud.client.post("/os-server-external-events", json={"events": [event]})
    assert '"call":"resize_volume"' in (cloud.state / "sim/h1/journal.jsonl").read_text()
    assert volume.read_in(guest) == volume.id


@for_each_kill_point("reserve-volumes", "create-volumes", "connect-volumes", "define", "start")
def test_a_killed_build_gets_each_volume_once(cloud, free_volume, kill_point):
    with killed_and_restarted(cloud, kill_point):
        create(cloud, new("image", uuid=cloud.image(), boot_index=0), free_volume.mapping(), image=False)
    [(uuid,)] = cloud.sql("SELECT instance_uuid FROM block_devices WHERE volume_id = :id", id=free_volume.id)
    built = Guest(cloud, uuid)
    assert (built.wait_stable(), free_volume.read_in(built)) == ("ACTIVE", free_volume.id)
    assert volume_files(cloud).keys() == {each.id for each in Volume.of(built)}
    assert len(Volume.of(built)) == 2


@for_each_kill_point("roll-back", "settle-volumes")
def test_a_killed_rollback_of_a_build_leaves_only_the_volume_that_existed(cloud, free_volume, kill_point):
    cloud.reload(hosts(fail={"start_domain": FAILING}))
    mappings = free_volume.mapping(delete_on_termination=True), new("blank", delete_on_termination=True)
    with killed_and_restarted(cloud, kill_point):
        create(cloud, *mappings, host="h1")
    assert (free_volume.status, read_data(free_volume.file), volume_files(cloud).keys()) == (
        "available",
        free_volume.id,
        {free_volume.id},
    )


@for_each_kill_point("roll-back", ("find-host", Moment.RECORDED))
def test_a_build_that_is_killed_in_its_rollback_takes_its_volume_to_the_next_host(cloud, free_volume, kill_point):
    cloud.reload(hosts(fail={"start_domain": FAILING}))
    with killed_and_restarted(cloud, kill_point):
        create(cloud, free_volume.mapping(delete_on_termination=True), new("blank", delete_on_termination=True))
    [(uuid,)] = cloud.sql("SELECT instance_uuid FROM block_devices WHERE volume_id = :id", id=free_volume.id)
    built = Guest(cloud, uuid)
    assert (built.wait_stable(), built.host, free_volume.read_in(built)) == ("ACTIVE", "h2", free_volume.id)
    assert [each.host for each in Volume.of(built)] == ["h2", "h2"]


@for_each_kill_point("remove-guest", "free-volumes", "stop")
def test_a_killed_delete_erases_only_the_volume_with_delete_on_termination(cloud, guest, kill_point):
    kept, deleted = Volume.attached_with_marker(guest), Volume.attached_with_marker(guest, delete_on_termination=True)
    with killed_and_restarted(cloud, kill_point):
        cloud.delete(guest.id)
    assert (kept.status, read_data(kept.file), deleted.status) == ("available", kept.id, "gone")
