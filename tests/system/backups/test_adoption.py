"""After a restore, `jetbridge adopt` records each server and volume where its newest data is."""

from __future__ import annotations

import pytest

from jetbridge.cli.main import run
from jetbridge.cli.shared.failures import USAGE
from jetbridge.virt.simulated.disks import read_data
from tests.system.support.block_storage import BlockStorage
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.drives import add_iso, cds_in, grow, insert, sizes
from tests.system.support.moves import EVERYTHING, Guest, every_kind, flavor, post, prepare
from tests.system.support.queues import RELEASE, gpus
from tests.system.support.restores import (
    adopt_fixture,  # noqa: F401
    advice,
    check_adopted,
    forgotten,
    hosts,
    migrate,
    refusal,
    state_of,
)
from tests.system.support.volumes import GPU, Volume, boot, check_attachments, new, volume_files

pytestmark = [pytest.mark.all_in_one, pytest.mark.slow]


def test_servers_and_volumes_that_moved_since_the_backup_are_named_and_adopted(launch, adopt):
    """Two running servers have exchanged the only GPUs of their hosts, one of them by a start and a migration."""
    cloud = launch(hosts(3))
    released = Guest.boot(cloud, GPU | RELEASE)
    released.do("os-stop")
    twice, once = Guest.boot(cloud, GPU | RELEASE), Guest.boot(cloud, GPU, on="h2")
    guests = (twice, once, released)
    *attached, detached = volumes = [Volume.attached_with_marker(each) for each in (*guests, once)]
    detached.detach(once)
    with forgotten(cloud):
        twice.do("os-stop")
        migrate(released, "h3")
        migrate(once, "h1")
        assert detached.attach(released).status_code == 200
        detached.detach(released)
        twice.do("os-start")
        migrate(twice, "h3" if twice.host == "h2" else "h2")
        places = [each.host for each in guests]
        for each in (*guests, *volumes):
            each.write(f"newest of {each.id}")

    assert [each.id for each in (*guests, *volumes) if each.id not in advice(cloud)] == []
    assert "jetbridge adopt" in refusal(released, "os-start")
    assert released.running_on == []
    planned = {(each.id, "moved") for each in (*guests, *volumes)}
    assert (adopt(cloud, "--dry-run"), adopt(cloud, code=USAGE), once.host) == (planned, None, "h2")
    assert adopt(cloud, "--yes") == planned
    states = ("active", "full"), ("active", "full"), ("stopped", "disks_only")
    assert [state_of(each) for each in guests] == [(name, *state) for name, state in zip(places, states, strict=True)]
    for guest, volume in zip(guests, attached, strict=True):
        assert (guest.read(), volume.read_in(guest)) == (f"newest of {guest.id}", f"newest of {volume.id}")
    assert (BlockStorage(cloud).show(detached.id)["status"], detached.host) == ("available", "h3")
    assert read_data(detached.file) == f"newest of {detached.id}"
    check_adopted(cloud, adopt)


def test_a_server_with_every_kind_of_device_is_adopted_after_it_moved_away_and_back(launch, adopt):
    cloud = launch(every_kind())
    prepare(cloud)
    guest = Guest.boot(cloud, EVERYTHING, "port")
    volume = Volume.attached_with_marker(guest)
    with forgotten(cloud):
        migrate(guest, "h2")
        migrate(guest, "h1")
        guest.write("newest")
    assert adopt(cloud, "--yes") == {(guest.id, "new-disk")}
    assert (guest.running_on, guest.read(), len(guest.devices)) == (["h1"], "newest", 4)
    assert volume.read_in(guest) == volume.id
    check_adopted(cloud, adopt)


def test_a_gpu_and_a_volume_that_changed_hands_on_one_host_are_adopted(launch, adopt):
    cloud = launch(hosts(1))
    started = Guest.boot(cloud, GPU | RELEASE)
    started.do("os-stop")
    stopped = Guest.boot(cloud, GPU)
    passed_on, free = Volume.attached_with_marker(stopped), Volume.attached_with_marker(stopped)
    free.detach(stopped)
    with forgotten(cloud):
        stopped.do("os-stop")
        stopped.do("jetbridge:release")
        started.do("os-start")
        passed_on.detach(stopped)
        assert [each.attach(started).status_code for each in (passed_on, free)] == [200, 200]
    assert ([each.id for each in Volume.of(started)], free.status) == ([free.id], "in-use")
    assert started.id in advice(cloud)
    assert adopt(cloud, "--yes") == {(started.id, "started"), (stopped.id, "released"), (stopped.id, "detached")}
    assert [state_of(each)[1:] for each in (started, stopped)] == [("active", "full"), ("stopped", "disks_only")]
    assert [each.read_in(started) for each in (passed_on, free)] == [passed_on.id, free.id]
    check_adopted(cloud, adopt)


def test_an_unconfirmed_move_is_adopted_and_the_older_copies_are_kept(launch, adopt):
    cloud = launch(hosts(2))
    guest = Guest.boot(cloud, GPU)
    volume = Volume.attached_with_marker(guest)
    with forgotten(cloud):
        guest.do("migrate")
        for each in (guest, volume):
            each.write("newest")
    assert "jetbridge adopt" in refusal(guest, "os-start")
    assert guest.running_on == ["h2"]
    assert adopt(cloud, "--yes") == {(guest.id, "moved"), (volume.id, "moved")}
    assert (guest.host, guest.running_on, guest.read(), volume.read_in(guest)) == ("h2", ["h2"], "newest", "newest")
    disks = cloud.client.get(f"{cloud.url}/jetbridge/v1/disks").json()["disks"]
    assert sorted((each["kind"], each["host"]) for each in disks) == [("retained", "h1"), ("volume-copy", "h1")]
    check_attachments(cloud)


def test_what_a_drain_moved_and_what_was_created_since_the_backup_is_adopted(launch, adopt):
    cloud = launch(hosts(2))
    stopped = Guest.boot(cloud, GPU)
    volume = Volume.attached_with_marker(stopped)
    snapshot = BlockStorage(cloud).snapshot(volume.id, force=True)
    stopped.do("os-stop")
    with forgotten(cloud):
        assert run(["hosts", "drain", "h1", "--url", cloud.url]) == 0
        created = Guest.boot(cloud, {}, on="h2")
    moved = {(each, "moved") for each in (stopped.id, volume.id, snapshot)}
    assert adopt(cloud, "--yes") == {*moved, (created.id, "created")}
    assert (state_of(stopped), created.read()) == (("h2", "stopped", "full"), created.id)
    assert {key: read_data(file) for key, file in volume_files(cloud).items()} == dict.fromkeys(
        (volume.id, snapshot), volume.id
    )
    check_adopted(cloud, adopt)


def test_a_change_of_flavor_is_adopted_although_the_database_lacks_the_flavor(launch, adopt):
    """``earlier`` got its flavor before the backup and has not run since, so it must not get its first one back."""
    cloud = launch(fleet(host("h1", [gpu(1), gpu(2)], disk_gb=100)))

    def change(guest):
        guest.do("jetbridge:changeFlavor", {"flavorRef": flavor(cloud, gpus(2) | RELEASE, disk=3)})

    guests = []
    for _ in range(3):
        guests.append(Guest.boot(cloud, GPU | RELEASE, disk=1))
        guests[-1].do("os-stop")
    earlier, idle, started = guests
    change(earlier)
    started.do("os-start")
    with forgotten(cloud):
        started.do("os-stop")
        change(idle)
        change(started)
        started.do("os-start")
    assert adopt(cloud, "--yes") == {(idle.id, "new-flavor"), (started.id, "new-flavor")}
    assert [cloud.show(each.id)["flavor"]["disk"] for each in guests] == [3, 3, 3]
    assert (state_of(idle)[2], len(started.devices), started.running_on) == ("disks_only", 2, ["h1"])
    check_adopted(cloud, adopt)


def test_a_disk_that_grew_since_the_backup_is_counted_again_without_a_restart(launch, adopt):
    cloud = launch(hosts(2))
    guest, redefined = Guest.boot(cloud, GPU), Guest.boot(cloud, {})
    with forgotten(cloud):
        grow(guest, 5).raise_for_status()
        grow(redefined, 6).raise_for_status()
        created = Guest.boot(cloud, {})
        grow(created, 7).raise_for_status()
        insert(created, cd := add_iso(cloud)).raise_for_status()
    running = guest.xml
    assert "jetbridge adopt" in refusal(redefined, "reboot", {"type": "HARD"})
    assert adopt(cloud, "--yes") >= {(guest.id, "grown"), (redefined.id, "grown"), (created.id, "created")}
    assert sizes(redefined) == (6, 6, 6)
    assert (sizes(guest), guest.xml, sizes(created), cds_in(created)) == ((5, 5, 5), running, (7, 7, 7), [cd])
    check_adopted(cloud, adopt)


def test_only_a_server_that_has_changed_is_adopted(launch, adopt):
    cloud = launch(every_kind())
    prepare(cloud)
    [(network,)] = cloud.sql("SELECT id FROM networks WHERE name = 'data'")
    port = post(cloud, "/network/v2.0/ports", {"port": {"network_id": network, "binding:vnic_type": "macvtap"}})
    running = Guest.boot(cloud, EVERYTHING, "port")
    released, without, regained = (Guest.boot(cloud, GPU | RELEASE) for _ in range(3))
    attachment = {"interfaceAttachment": {"port_id": port["port"]["id"]}}
    post(cloud, f"/compute/v2.1/servers/{running.id}/os-interface", attachment)
    for each in (released, without, regained):
        each.do("os-stop")
    Volume.create(cloud).attach(released).raise_for_status()
    for each in (without, regained):
        each.do("jetbridge:startWithoutGpus")
    with forgotten(cloud):
        regained.do("os-stop")
        regained.do("os-start")
    assert adopt(cloud, "--yes") == {(regained.id, "started")}
    assert state_of(regained)[1:] == ("active", "full")
    check_adopted(cloud, adopt)


def test_a_server_that_boots_from_a_volume_is_adopted_as_shelved_only_if_no_host_has_its_guest(launch, adopt):
    cloud = launch(every_kind())
    prepare(cloud)
    shelved, moved = (
        boot(cloud, new("image", uuid=cloud.image(), boot_index=0), image=False, specs=specs)
        for specs in (EVERYTHING, {})
    )
    [volume] = Volume.of(shelved)
    volume.write("kept")
    with forgotten(cloud):
        shelved.do("shelve")
        migrate(moved, "h2" if state_of(moved)[0] == "h1" else "h1")
    refused = cloud.client.post(f"{cloud.url}/jetbridge/v1/servers/{moved.id}/adopt-shelve")
    assert refused.status_code == 409, refused.text
    assert {(shelved.id, "shelved"), (moved.id, "moved")} <= adopt(cloud, "--yes")
    assert (state_of(shelved)[:2], state_of(moved)[1]) == ((None, "shelved_offloaded"), "active")
    assert "Placement refused" not in cloud.log(), "a server that is adopted as released has an empty allocation"
    check_adopted(cloud, adopt)
    shelved.do("unshelve")
    assert volume.read_in(shelved) == "kept"
