"""A kill or a cut link while a kept disk is erased. It goes completely, and no other disk does."""

from contextlib import suppress

import httpx
import pytest

from jetbridge.compute.kept_disks import ERASE
from jetbridge.steps.observer import Moment
from tests.system.support.child import KillPoint
from tests.system.support.moves import Guest, check_agreement, remove
from tests.system.support.volumes import GPU, hosts


def expire(cloud, guest):
    cloud.execute_sql("UPDATE claims SET kept_until = created_at WHERE instance_uuid = :id", id=guest.id)
    run_pass(cloud)


def force_delete(cloud, guest):
    cloud.client.post(f"/servers/{guest.id}/action", json={"forceDelete": None})


def run_pass(cloud):
    cloud.client.post(f"{cloud.url}/jetbridge/v1/adoption-plan")  # each host reconciles first


def start(cloud):
    cloud.write_fleet(hosts())
    cloud.start()
    cloud.wait_hosts_reported()


def deleted_guests(cloud, count):
    guests = [Guest.boot(cloud, GPU) for _ in range(count)]
    folders = [guest.disk.parent for guest in guests]
    for guest in guests:
        remove(guest)
    check_agreement(cloud)
    return guests, folders


@pytest.mark.parametrize(("end", "moment"), [(expire, Moment.RECORDED), (force_delete, Moment.CHANGED)])
def test_an_interrupted_erasure_ends_and_spares_the_other_disk(killable, end, moment):
    cloud = killable
    start(cloud)
    (doomed, spared), (folder, _) = deleted_guests(cloud, 2)
    cloud.arm(KillPoint(ERASE, moment))
    with suppress(httpx.TransportError):
        end(cloud, doomed)
    cloud.wait_killed()
    cloud.start()
    claims = "SELECT instance_uuid FROM claims"
    cloud.until(lambda: run_pass(cloud) or cloud.sql(claims) == [(spared.id,)], "the erasure has ended")
    assert (folder.exists(), cloud.undelete(doomed.id).status_code) == (False, 404)
    cloud.undelete(spared.id).raise_for_status()
    assert (spared.do("os-start"), spared.read()) == ("ACTIVE", spared.id)
    check_agreement(cloud)


def test_a_killed_delete_on_a_full_disk_ends_and_keeps_nothing(killable):
    cloud = killable
    start(cloud)
    _, folders = deleted_guests(cloud, 1)
    guest = Guest.boot(cloud, GPU)
    folders.append(guest.disk.parent)
    cloud.reload({**hosts(), "config": {**hosts()["config"], "jetbridge": {"min_free_disk_mb": 2**30}}})
    cloud.arm(KillPoint("files", Moment.CHANGED))
    with suppress(httpx.TransportError):
        cloud.delete(guest.id)
    cloud.wait_killed()
    cloud.start()
    cloud.wait_gone(guest.id)
    cloud.until(lambda: run_pass(cloud) or not cloud.sql("SELECT id FROM claims"), "the kept disk has yielded")
    assert [folder.exists() for folder in folders] == [False, False]
    check_agreement(cloud)
