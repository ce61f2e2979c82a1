"""SIGKILL in every step that attaches, detaches or frees a volume. The operation resumes, and each marker stays."""

from __future__ import annotations

from contextlib import contextmanager, suppress

import httpx
import pytest

from jetbridge.model.workflow import VOLUME_CHANGES
from jetbridge.steps.observer import Moment
from jetbridge.virt.simulated.disks import read_data
from tests.system.child import SENT, KillPoint
from tests.system.moves import Guest, check_agreement, delete_all
from tests.system.volumes import GPU, Volume, check_attachments, check_exclusive, create, hosts, new, volume_files

STEPS = {
    "attach-volume": ("connect-volumes", "plug-volume", "unplug-volume", "settle-volumes"),
    "detach-volume": ("unplug-volume", "release-volume", "settle-volumes"),
    "extend-volume": ("grow-volume",),
}
FAILING = {"error": "injected", "times": 9}


def at(*steps):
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
def spare(guest):
    """An available volume with a marker."""
    volume = Volume.attached_with_marker(guest)
    volume.detach(guest)
    return volume


@contextmanager
def killed(cloud, kill_point):
    cloud.arm(kill_point)
    with suppress(httpx.TransportError):
        yield
    cloud.wait_killed()
    check_exclusive(cloud)
    cloud.start()
    check_agreement(cloud)
    check_attachments(cloud)


def test_every_step_is_listed():
    assert {kind: tuple(workflow.steps) for kind, workflow in VOLUME_CHANGES.items()} == STEPS


@at("connect-volumes", "plug-volume", "settle-volumes", ("attach_device", SENT), ("plug-volume", SENT))
def test_a_killed_attach_completes(cloud, guest, spare, kill_point):
    with killed(cloud, kill_point):
        spare.attach(guest)
    assert (spare.status, spare.read_in(guest)) == ("in-use", spare.id)


@at("unplug-volume", "settle-volumes")
def test_a_killed_rollback_of_an_attach_frees_the_volume(cloud, guest, spare, kill_point):
    cloud.reload(hosts(fail={"attach_device": FAILING}))
    with killed(cloud, kill_point):
        spare.attach(guest, delete_on_termination=True)
    assert (spare.status, read_data(spare.file)) == ("available", spare.id)


@at("unplug-volume", "release-volume", "settle-volumes", ("detach_device", SENT))
def test_a_killed_detach_completes(cloud, guest, kill_point):
    volume = Volume.attached_with_marker(guest, delete_on_termination=True)
    if kill_point.step == "release-volume":
        guest.do("shelve")
    with killed(cloud, kill_point):
        volume.detach(guest)
    assert (volume.status, read_data(volume.file)) == ("available", volume.id)


@at("grow-volume")
def test_a_killed_extension_reaches_the_guest(cloud, guest, kill_point):
    volume = Volume.attached_with_marker(guest)
    with killed(cloud, kill_point):
        event = {"name": "volume-extended", "server_uuid": guest.id, "tag": volume.id}
        cloud.client.post("/os-server-external-events", json={"events": [event]})
    assert '"call":"resize_volume"' in (cloud.state / "sim/h1/journal.jsonl").read_text()
    assert volume.read_in(guest) == volume.id


@at("reserve-volumes", "create-volumes", "connect-volumes", "define", "start")
def test_a_killed_build_gets_each_volume_once(cloud, spare, kill_point):
    with killed(cloud, kill_point):
        create(cloud, new("image", uuid=cloud.image(), boot_index=0), spare.mapping(), image=False)
    [(uuid,)] = cloud.sql("SELECT instance_uuid FROM block_devices WHERE volume_id = :id", id=spare.id)
    built = Guest(cloud, uuid)
    assert (built.wait_stable(), spare.read_in(built)) == ("ACTIVE", spare.id)
    assert volume_files(cloud).keys() == {each.id for each in Volume.of(built)}
    assert len(Volume.of(built)) == 2


@at("roll-back", "settle-volumes")
def test_a_killed_rollback_of_a_build_leaves_only_the_volume_that_existed(cloud, spare, kill_point):
    cloud.reload(hosts(fail={"start_domain": FAILING}))
    with killed(cloud, kill_point):
        create(cloud, spare.mapping(delete_on_termination=True), new("blank", delete_on_termination=True))
    assert (spare.status, read_data(spare.file), volume_files(cloud).keys()) == ("available", spare.id, {spare.id})


@at("remove-guest", "free-volumes", "stop")
def test_a_killed_delete_erases_only_the_volume_that_was_to_go(cloud, guest, kill_point):
    kept, doomed = Volume.attached_with_marker(guest), Volume.attached_with_marker(guest, delete_on_termination=True)
    with killed(cloud, kill_point):
        cloud.delete(guest.id)
    assert (kept.status, read_data(kept.file), doomed.status) == ("available", kept.id, "gone")
