"""After a restore, nothing starts, moves or deletes a server whose record may be older than its data."""

import pytest

from jetbridge.virt.simulated.disks import read_data
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.moves import Guest, check_agreement, force_down, remove
from tests.system.support.queues import RELEASE, WAIT
from tests.system.support.restores import adopt_fixture, forgotten, hosts, migrate, refusal  # noqa: F401
from tests.system.support.volumes import GPU, Volume, check_attachments

pytestmark = pytest.mark.all_in_one
slow = pytest.mark.slow
CHANGED, UNREPORTED = "Run `jetbridge adopt` first", "host h1 has not reported"
ONLY_H2 = fleet(host("h2", [gpu(1)], disk_gb=100))


def test_a_changed_server_waits_for_its_adoption_and_the_others_do_not(launch, adopt):
    cloud = launch(hosts(2))
    moved, unchanged, deleted = (Guest.boot(cloud, {}) for _ in range(3))
    for each in (moved, unchanged):
        each.do("os-stop")
    with forgotten(cloud):
        migrate(moved, "h2")
        remove(deleted)
    for action in ("os-start", "delete", "shelve", "migrate"):
        assert CHANGED in refusal(moved, action)
    assert (
        "start"
        not in cloud.client.get(f"{cloud.url}/jetbridge/v1/servers/{moved.id}/allowed-actions").json()["actions"]
    )
    listed = {
        each["id"]: each["sentence"] for each in cloud.client.get(f"{cloud.url}/jetbridge/v1/servers").json()["servers"]
    }
    assert listed[moved.id]["code"] == "refused.restore_hold"
    assert listed[unchanged.id] is None
    assert unchanged.do("os-start") == "ACTIVE"
    remove(deleted)
    adopt(cloud, "--yes")
    assert moved.do("os-start") == "ACTIVE"


@slow
def test_a_server_that_was_unshelved_shelved_or_started_is_held(launch, adopt):
    cloud = launch(hosts(2))
    unshelved, shelved, again = (Guest.boot(cloud, {}) for _ in range(3))
    started = Guest.boot(cloud, GPU | RELEASE)
    started.do("os-stop")
    for each in (unshelved, again):
        each.do("shelve")
    with forgotten(cloud):
        started.do("os-start")
        for each in (unshelved, again):
            each.do("unshelve")
        for each in (unshelved, shelved, again):
            each.write("newest")
        for each in (shelved, again):
            each.do("shelve")
    for guest, action in ((unshelved, "unshelve"), (again, "unshelve"), (shelved, "delete"), (started, "os-start")):
        assert CHANGED in refusal(guest, action)
    adopt(cloud, "--yes")
    for each in (unshelved, shelved, again):
        each.do("reboot", {"type": "HARD"})
        assert each.read() == "newest"
    remove(started)


@slow
@pytest.mark.parametrize("change", ["shelve", "migrate"])
def test_discarding_the_newer_disk_ends_the_hold(launch, change):
    cloud = launch(hosts(2))
    guest = Guest.boot(cloud, {})
    with forgotten(cloud):
        guest.do(change)
    assert CHANGED in refusal(guest, "delete")
    [disk] = cloud.client.get(f"{cloud.url}/jetbridge/v1/disks").json()["disks"]
    cloud.client.delete(f"{cloud.url}/jetbridge/v1/disks/{disk['id']}?force=true").raise_for_status()
    remove(guest)


@slow
@pytest.mark.direct_hosts("takes a host out of the fleet")
def test_servers_wait_for_a_host_that_may_have_their_data_until_it_is_forced_down(launch):
    cloud = launch(hosts(2))
    own, shelved, rebuilt = (Guest.boot(cloud, {}) for _ in range(3))
    left, elsewhere = Guest.boot(cloud, {}, on="h2"), Guest.boot(cloud, {}, on="h2")
    image = cloud.image()
    shelved.do("shelve")
    with forgotten(cloud, then=ONLY_H2):
        migrate(left, "h1")
        rebuilt.do("rebuild", {"imageRef": image})
        for each in (left, rebuilt):
            each.write("newest")
        newest = left.disk, rebuilt.disk
    for guest, action in ((own, "delete"), (shelved, "unshelve"), (left, "delete")):
        assert UNREPORTED in refusal(guest, action)
    remove(elsewhere)
    force_down(cloud, "h1")
    assert shelved.do("unshelve") == "ACTIVE"
    remove(left)
    remove(rebuilt)

    cloud.reload(hosts(2))
    force_down(cloud, "h1", False)
    cloud.update_resources("h1")
    assert [read_data(each) for each in newest] == ["newest", "newest"]
    assert own.do("reboot", {"type": "HARD"}) == "ACTIVE"


@slow
@pytest.mark.direct_hosts("takes a host out of the fleet")
def test_a_start_leaves_the_queue_if_a_host_reports_a_newer_disk_meanwhile(launch):
    cloud = launch(hosts(2))
    guest = Guest.boot(cloud, GPU | RELEASE | WAIT, on="h2")
    guest.do("os-stop")
    holder = Guest.boot(cloud, GPU, on="h2")
    Guest.boot(cloud, GPU)
    with forgotten(cloud, then=ONLY_H2):
        guest.do("migrate")
    cloud.act(guest.id, "os-start")
    cloud.until(lambda: cloud.sql("SELECT id FROM builds WHERE state = 'waiting'"), "the start waits")
    cloud.reload(hosts(2))
    remove(holder)
    assert guest.wait_stable() == "SHUTOFF"
    assert "has changed since the backup" in guest.message


@slow
def test_neither_a_time_limit_nor_a_drain_touches_a_held_server(launch, adopt):
    cloud = launch(hosts(2))
    guest = Guest.boot(cloud, GPU | {"jetbridge:time_limit": "1h"})
    with forgotten(cloud):
        guest.do("migrate")
    cloud.advance(hours=2)
    drain = cloud.client.post(f"{cloud.url}/jetbridge/v1/hosts/h1/drain", json={})
    assert CHANGED in drain.text
    assert cloud.sql("SELECT kind FROM builds WHERE kind IN ('shelve', 'migration', 'stop-and-release')") == []
    assert guest.running_on == ["h2"]


@slow
@pytest.mark.direct_hosts("takes a host out of the fleet")
def test_a_volume_is_detached_from_a_host_that_is_forced_down_and_keeps_its_file(launch):
    cloud = launch(hosts(2))
    guest = Guest.boot(cloud, GPU)
    volume = Volume.attached_with_marker(guest)
    guest.do("os-stop")
    with forgotten(cloud, then=ONLY_H2):
        pass
    path = f"/servers/{guest.id}/os-volume_attachments/{volume.id}"
    assert cloud.client.delete(path).is_error
    force_down(cloud, "h1")
    cloud.client.delete(path).raise_for_status()
    volume.wait("available")

    cloud.reload(hosts(2))
    force_down(cloud, "h1", False)
    cloud.update_resources("h1")
    check_attachments(cloud)  # or no other server could have the volume, and no drain could move it
    assert guest.do("os-start") == "ACTIVE"
    assert volume.id not in guest.xml
    assert read_data(volume.file) == volume.id
    check_attachments(cloud)
    check_agreement(cloud)


def test_a_host_that_is_forced_down_but_runs_takes_a_detached_volume_from_its_guest(launch):
    cloud = launch(hosts(1))
    guest = Guest.boot(cloud, GPU)
    volume = Volume.attached_with_marker(guest)
    force_down(cloud, "h1")
    volume.detach(guest).raise_for_status()
    volume.wait("available")
    check_attachments(cloud)


def test_a_released_server_keeps_a_volume_from_after_the_backup(launch):
    cloud = launch(hosts(1))
    guest, volume = Guest.boot(cloud, GPU | RELEASE), Volume.create(cloud)
    guest.do("os-stop")
    with forgotten(cloud):
        volume.attach(guest)
    assert [each["id"] for each in cloud.show(guest.id)["os-extended-volumes:volumes_attached"]] == [volume.id]
    assert guest.do("os-start") == "ACTIVE"
    check_attachments(cloud)


@slow
@pytest.mark.parametrize("change", ["created", "moved"])
def test_a_released_server_keeps_a_volume_that_must_be_adopted_first(launch, adopt, change):
    cloud = launch(hosts(2))
    guest, neighbour = Guest.boot(cloud, GPU | RELEASE), Guest.boot(cloud, {})
    migrate(neighbour, "h2")
    guest.do("os-stop")
    if change == "moved":
        volume = Volume.create(cloud)
        volume.attach(neighbour)
        volume.detach(neighbour)
    with forgotten(cloud):
        if change == "created":
            volume = Volume.create(cloud)
        volume.attach(guest)
    adopt(cloud, "--yes")
    assert [each["id"] for each in cloud.show(guest.id)["os-extended-volumes:volumes_attached"]] == [volume.id]
    assert guest.do("os-start") == "ACTIVE"
    check_attachments(cloud)
