"""SIGKILL while a hard reboot renews the connection of a Ceph volume."""

from uuid import uuid4

import pytest

from jetbridge.model.workflow import RENEW
from jetbridge.steps.observer import Moment
from jetbridge.virt.guest.volumes import volumes_of
from tests.connections import connected
from tests.kill.restarts import killed_at_each
from tests.system.support.child import KillPoint
from tests.system.support.cinder import attach
from tests.system.support.cinder import cinder as cinder
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.invariants import check_always
from tests.system.support.moves import Guest, check_agreement, delete_all
from tests.system.support.volumes import GPU


@pytest.mark.parametrize("released", [False, True])
def test_a_killed_renewal_leaves_one_attachment_with_the_new_monitors(killable, cinder, released):
    cloud, volume = killable, str(uuid4())
    cloud.settings = connected(
        cloud.settings, cinder={"endpoint_override": f"http://127.0.0.1:{cinder.server_port}/v3"}
    )
    cloud.write_fleet(fleet(host("h1", [gpu(1)])))
    cloud.start()
    guest = Guest.boot(cloud, GPU | {"jetbridge:release_on_stop": str(released)})
    cinder.attachments, cinder.back_end = {}, {"hosts": ["192.0.2.1"]}
    attach(guest, volume).raise_for_status()
    check_agreement(cloud)
    if released:
        guest.do("os-stop")
    cinder.back_end = {"hosts": ["192.0.2.2"]}
    kill_points = [KillPoint(RENEW, moment) for moment in (Moment.RECORDED, Moment.CHANGED)]
    with killed_at_each(cloud, kill_points, lambda: check_always(cloud)):
        cloud.act(guest.id, "reboot", {"type": "HARD"})
    assert (guest.wait_stable(), len(guest.devices)) == ("ACTIVE", 1), guest.message
    assert "192.0.2.2" in volumes_of(guest.xml)[volume]
    assert [each["status"] for each in cinder.attachments.values()] == ["attached"]
    delete_all(cloud)
    assert cinder.attachments == {}
