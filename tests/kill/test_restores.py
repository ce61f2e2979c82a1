"""A kill neither ends the hold of a restored server, nor leaves its adoption or a detach on a lost host half done."""

import pytest

from jetbridge.cli.main import run
from jetbridge.model.workflow import SETTLE
from jetbridge.steps.observer import Moment
from jetbridge.virt.simulated.disks import read_data
from tests.kill.restarts import killed_at_each
from tests.system.support.child import KillableCloud, KillPoint
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.invariants import check_always
from tests.system.support.moves import Guest, check_agreement, force_down, post
from tests.system.support.queues import RELEASE
from tests.system.support.restores import back_up, hosts, migrate, refusal, restore
from tests.system.support.volumes import GPU, Volume, check_attachments

ONLY_VGPU = gpu(1, product_id="1db6", driver="nvidia", mdev_types={"nvidia-222": {"available": 1}})


@pytest.fixture
def cloud(tmp_path):
    cloud = KillableCloud(tmp_path)
    yield cloud
    cloud.stop()


@pytest.mark.parametrize("moment", [Moment.RECORDED, Moment.CHANGED])
def test_an_adoption_that_is_killed_takes_the_newer_disk_and_its_hosts_only_vgpu(cloud, moment):
    devices = {"enabled_mdev_types": ["nvidia-222"]}
    cloud.write_fleet(fleet(host("h1", [ONLY_VGPU]), host("h2", [ONLY_VGPU]), devices=devices))
    cloud.start()
    guest = Guest.boot(cloud, {"resources:VGPU": "1"} | RELEASE)
    guest.do("os-stop")
    Guest.boot(cloud, {"resources:VGPU": "1"})
    back_up(cloud)
    guest.do("os-start")
    guest.write("newest")
    folder = guest.disk.parent.name
    restore(cloud)
    cloud.start()
    cloud.kill()
    cloud.start()
    assert "jetbridge adopt" in refusal(guest, "delete")

    points = [KillPoint(step, moment) for step in ("free-disk", "take-disk", "drop-disk", "finish")]
    with killed_at_each(cloud, points, lambda: check_always(cloud)):
        post(cloud, f"/jetbridge/v1/disks/{folder}/recover", {"to_host": "h2", "released": True})
    guest.wait_stable()
    assert guest.do("os-start") == "ACTIVE"
    assert guest.running_on == ["h2"]
    assert guest.read() == "newest"
    check_agreement(cloud)


@pytest.mark.parametrize("moment", [Moment.RECORDED, Moment.CHANGED])
def test_a_detach_on_a_host_that_is_forced_down_completes_after_a_kill(cloud, moment):
    cloud.write_fleet(hosts(1))
    cloud.start()
    guest = Guest.boot(cloud, GPU)
    volume = Volume.attached_with_marker(guest)
    guest.do("os-stop")
    force_down(cloud, "h1")
    with killed_at_each(cloud, [KillPoint(SETTLE, moment)], lambda: check_always(cloud)):
        volume.detach(guest)
    assert read_data(volume.wait("available").file) == volume.id
    force_down(cloud, "h1", False)
    assert guest.do("os-start") == "ACTIVE"
    check_attachments(cloud)
    check_agreement(cloud)


def test_a_repetition_starts_the_server_that_a_killed_adoption_has_stopped(cloud):
    cloud.write_fleet(hosts(2))
    cloud.start()
    guest = Guest.boot(cloud, GPU | RELEASE)
    back_up(cloud)
    migrate(guest, "h2")
    folder = guest.disk.parent.name
    restore(cloud)
    cloud.start()
    post(cloud, "/jetbridge/v1/adoption-plan?begin=true", {})
    points = [KillPoint(step, Moment.CHANGED) for step in ("free-disk", "finish")]
    with killed_at_each(cloud, points, lambda: check_always(cloud)):
        post(cloud, f"/jetbridge/v1/disks/{folder}/recover", {"to_host": "h2", "released": True})
    assert guest.wait_stable() == "SHUTOFF"
    assert run(["adopt", "--yes", "--url", cloud.url]) == 0
    assert (guest.running_on, guest.read()) == (["h2"], guest.id)
    check_agreement(cloud)
