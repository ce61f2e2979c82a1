"""Local volumes outlive every operation on their server."""

from __future__ import annotations

import shutil
from contextlib import closing
from dataclasses import replace

import pytest

from jetbridge.conductor.attachments import reconcile_idle_servers
from jetbridge.config.fleet import load_fleet
from jetbridge.config.settings import Settings
from jetbridge.service.backup import write_backup
from jetbridge.service.restore import restore_backup
from jetbridge.virt.simulated.connection import open_fleet_host
from jetbridge.virt.simulated.disks import read_data
from jetbridge.volume.service import volumes_for
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.moves import Guest, check_agreement, delete_all
from tests.system.support.restores import end_holds, refusal
from tests.system.support.volumes import Volume, boot, check_attachments, check_exclusive, held_volumes, new

GPU = {"pci_passthrough:alias": "GPU:1"}


def hosts(**simulate):
    return fleet(host("h1", [gpu(1)], simulate=simulate), host("h2", [gpu(1), gpu(2)]))


@pytest.fixture
def cloud(launch):
    return launch(hosts(), replace(Settings(), resume_guests_state_on_host_boot=True))


def findings(cloud):
    return " ".join(map(str, cloud.client.get(f"{cloud.url}/jetbridge/v1/audit").json()["findings"]))


@pytest.mark.ci
@pytest.mark.slow
def test_no_operation_on_one_host_copies_or_erases_a_volume(cloud):
    guest = Guest.boot(cloud, GPU)
    volume = Volume.attached_with_marker(guest, delete_on_termination=True)
    file = volume.file.stat()

    def check():
        assert (volume.read_in(guest), volume.status, guest.host) == (volume.id, "in-use", "h1")
        assert (volume.file.stat().st_ino, volume.file.stat().st_mtime_ns) == (file.st_ino, file.st_mtime_ns)
        check_attachments(cloud)

    for decision in ("revertResize", "confirmResize"):
        guest.resize(GPU, disk=2)
        check()
        guest.do(decision)
        check()
    for actions in (
        [("createImage", {"name": "x"})],
        [("rebuild", {"imageRef": cloud.image()})],
        [("reboot", {"type": "HARD"})],
        [("os-stop", None), ("os-start", None)],
        [("os-stop", None), ("jetbridge:release", None), ("os-start", None)],
        [("shelve", None), ("unshelve", None)],
    ):
        for action in actions:
            guest.do(*action)
        check()
    cloud.reload(hosts(fail={"start_domain": {"error": "injected", "times": 1}}))
    guest.attempt("rebuild", {"imageRef": cloud.image()})
    assert "injected" in guest.message
    check()
    check_agreement(cloud)
    delete_all(cloud)
    volume.wait("gone")


def test_a_server_that_has_released_its_gpu_can_attach_and_detach_volumes(cloud):
    guest = Guest.boot(cloud, GPU)
    first = Volume.attached_with_marker(guest)
    guest.do("os-stop")
    guest.do("jetbridge:release")
    assert (cloud.owned_addresses(guest.id), first.status) == ([], "in-use")
    second = Volume.attached_with_marker(guest)
    assert first.detach(guest).status_code == 202
    assert (guest.do("os-start"), len(guest.devices), second.read_in(guest)) == ("ACTIVE", 1, second.id)
    check_attachments(cloud)


def test_a_released_server_that_has_only_volumes_needs_no_allocation(cloud):
    guest = boot(cloud, new("image", uuid=cloud.image(), boot_index=0), image=False, specs=GPU)
    guest.do("os-stop")
    guest.do("jetbridge:release")
    cloud.update_resources(guest.host)
    assert "Could not repair the allocation" not in cloud.log()
    check_agreement(cloud)


@pytest.mark.slow
@pytest.mark.all_in_one
def test_a_guest_gets_its_volume_back_after_a_host_reboot_and_after_losing_its_domain(cloud):
    guest = Guest.boot(cloud, GPU)
    volume = Volume.attached_with_marker(guest)
    cloud.stop()
    with simulator(cloud) as connection:
        connection.reboot_host()
    cloud.start()
    assert (guest.wait_stable(), guest.running_on, volume.read_in(guest)) == ("ACTIVE", ["h1"], volume.id)
    guest.do("os-stop")
    cloud.stop()
    with simulator(cloud) as connection:
        connection.undefine_domain(connection.domain_by_uuid(guest.id).name)
    cloud.start()
    second = Volume.attached_with_marker(guest)
    guest.do("os-start")
    assert (volume.read_in(guest), second.read_in(guest)) == (volume.id, second.id)
    check_attachments(cloud)


@pytest.mark.all_in_one
def test_after_the_volume_folder_has_moved_a_guest_starts_with_the_new_file(cloud, tmp_path):
    guest = Guest.boot(cloud, {})
    volume = Volume.attached_with_marker(guest)
    guest.do("os-stop")
    cloud.stop()
    cloud.settings = replace(cloud.settings, volume_dir=shutil.copytree(volume.file.parent, tmp_path / "moved"))
    volume.write("the old copy")
    cloud.start()
    guest.do("os-start")
    assert volume.read_in(guest) == volume.id


def simulator(cloud):
    return closing(open_fleet_host(load_fleet(cloud.fleet_file).hosts[0], cloud.state / "sim")[0])


@pytest.mark.slow
@pytest.mark.all_in_one
def test_the_volume_of_a_server_that_is_deleted_on_an_unreachable_host_waits_for_that_host(launch):
    cloud = launch(hosts(), replace(Settings(), update_resources_interval=1))
    guest = Guest.boot(cloud, GPU)
    volume = Volume.attached_with_marker(guest)
    cloud.reload(fleet(hosts()["hosts"][1]))
    cloud.delete(guest.id)
    cloud.wait_gone(guest.id)
    reconcile_idle_servers(
        cloud.service.database, volumes_for(cloud.service.database, cloud.service.bus, cloud.settings)
    )
    assert (volume.status, guest.running_on) == ("in-use", ["h1"])
    cloud.reload(hosts())
    volume.wait("available")
    assert held_volumes(cloud) == set()


@pytest.mark.slow
@pytest.mark.all_in_one
def test_a_volume_that_was_detached_after_the_backup_is_not_deleted_with_its_server(cloud, tmp_path):
    guest = Guest.boot(cloud, {})
    kept, scratch = (Volume.attached_with_marker(guest, delete_on_termination=True) for _ in range(2))
    write_backup(tmp_path / "backup", cloud.state, {}, None, lambda _: None, 90)
    kept.detach(guest)
    cloud.stop()
    restore_backup(tmp_path / "backup", cloud.state, lambda _: None)
    cloud.start()
    assert "jetbridge adopt" in refusal(guest, "delete")
    end_holds(cloud)
    cloud.delete(guest.id)
    scratch.wait("gone")
    assert read_data(kept.wait("available").file) == kept.id


@pytest.mark.all_in_one
@pytest.mark.slow
def test_a_restored_database_does_not_put_a_volume_into_two_guests_or_erase_it(cloud, tmp_path):
    first, second, third = (Guest.boot(cloud, {}) for _ in range(3))
    moved, spare = Volume.attached_with_marker(first, delete_on_termination=True), Volume.attached_with_marker(first)
    spare.detach(first)
    write_backup(tmp_path / "backup", cloud.state, {}, None, lambda _: None, 90)
    moved.detach(first)
    for volume in (moved, spare):
        volume.attach(second)
    cloud.stop()
    restore_backup(tmp_path / "backup", cloud.state, lambda _: None)
    cloud.start()
    cloud.update_resources("h1")
    assert f"lacks its volume {moved.id}. It cannot start again while" in findings(cloud)
    assert f"reboot --hard {first.id}" not in findings(cloud)
    assert f"openstack server add volume {second.id} {moved.id}" in findings(cloud)

    assert (spare.status, spare.attach(third).status_code) == ("in-use", 400)
    end_holds(cloud)
    first.attempt("reboot", {"type": "HARD"})
    assert first.running_on == []
    cloud.delete(first.id)
    cloud.wait_gone(first.id)
    check_exclusive(cloud)
    cloud.update_resources("h1")
    moved.wait("in-use")
    second.do("reboot", {"type": "HARD"})
    assert (moved.read_in(second), spare.read_in(second)) == (moved.id, spare.id)
    check_attachments(cloud)
