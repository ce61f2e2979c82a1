"""A backup can hold any operation at any step. Its restore changes nothing on the hosts, and loses no disk."""

import json
from itertools import count

import pytest

from jetbridge.cli.main import run
from jetbridge.service.backup import write_backup
from jetbridge.steps.observer import Moment
from jetbridge.virt.guest import hostdevs_of, mdevs_of
from jetbridge.virt.simulated.disks import read_data
from tests.system.support import releases
from tests.system.support.cloud import Cloud, fleet, gpu, host
from tests.system.support.invariants import ACTIVE_DOMAIN_STATES
from tests.system.support.lost_data import PATCH, recover, unused_disks
from tests.system.support.markers import Markers
from tests.system.support.moves import (
    EVERYTHING,
    HOSTS,
    KINDS,
    Guest,
    check_agreement,
    every_kind,
    flavor,
    force_down,
    post,
    prepare,
    remove,
)
from tests.system.support.queues import RELEASE, WAIT
from tests.system.support.restored_operations import restore, wait_idle
from tests.system.support.restores import refusal
from tests.system.support.volumes import GPU, Volume, boot, check_attachments, new, volume_files

pytestmark = [pytest.mark.all_in_one, pytest.mark.slow]


class Backups:
    """Takes a backup before each step that runs while ``recording`` is set."""

    def __init__(self, cloud):
        self.cloud, self.taken, self.recording, self._numbers = cloud, [], False, count()
        cloud.stop()
        cloud.start(self._observe)

    def _observe(self, step, moment):
        if self.recording and moment is Moment.RECORDED:
            self.take(step)

    def take(self, name):
        archive = self.cloud.folder / f"{next(self._numbers)}-{name}.tar.gz"
        write_backup(archive, self.cloud.state, {}, None, print, None)
        self.taken.append(archive)
        return archive

    def at(self, *steps):
        return [each for each in self.taken if each.name.partition("-")[2].removesuffix(".tar.gz") in steps]


def on_the_hosts(cloud):
    """Return the running guests, and the content of all disks, volumes and images."""
    names = [path.name for path in cloud.state.glob("sim/*") if path.is_dir()]
    domains = [(name, each) for name in names for each in cloud.domains(name).values()]
    disks = [*cloud.state.glob("sim/*/guests/*/disk"), *volume_files(cloud).values()]
    return {
        "running": sorted((name, each["uuid"]) for name, each in domains if each["state"] in ACTIVE_DOMAIN_STATES),
        "disks": {path: read_data(path) for path in disks},
        "images": {path: path.stat().st_mtime_ns for path in cloud.state.glob("images/????????-????-*")},
    }


def build(cloud, guest):
    return Guest.boot(cloud, EVERYTHING, port="port")


def migrate(cloud, guest):
    guest.do("migrate")
    guest.do("confirmResize")


def resize_and_revert(cloud, guest):
    guest.resize(GPU, vcpus=2)
    guest.do("revertResize")


def rebuild(cloud, guest):
    guest.do("rebuild", {"imageRef": cloud.image()})


def shelve(cloud, guest):
    guest.do("shelve")


def shelve_and_unshelve(cloud, guest):
    guest.do("shelve")
    guest.do("unshelve")


def snapshot(cloud, guest):
    guest.do("createImage", {"name": "copy"})


def release_and_start(cloud, guest):
    guest.do("os-stop")
    guest.do("jetbridge:release")
    guest.do("os-start")


def start_elsewhere(cloud, guest):
    guest.do("os-stop")
    guest.do("jetbridge:release")
    Guest.boot(cloud, {"pci_passthrough:alias": "GPU:4"})
    guest.do("os-start")


def stop_and_start(cloud, guest):
    guest.do("os-stop")
    guest.do("os-start")


def evacuate_and_recover(cloud, guest):
    force_down(cloud, "h1")
    guest.do("evacuate", {})
    force_down(cloud, "h1", False)
    cloud.update_resources("h1")
    recover(cloud, *unused_disks(cloud))


def drain(cloud, guest):
    post(cloud, "/jetbridge/v1/hosts/h1/drain", {})


def fail_to_delete(cloud, guest):
    cloud.reload(every_kind(fail={"h1": "undefine_domain"}))
    cloud.delete(guest.id)
    cloud.wait(guest.id, "ERROR")
    cloud.reload(every_kind())
    guest.do("reboot", {"type": "HARD"})


def use_volumes(cloud, guest):
    volume = Volume.attached_with_marker(guest)
    cloud.client.delete(f"/servers/{guest.id}/os-volume_attachments/{volume.id}").raise_for_status()
    post(cloud, "/volume/v3/snapshots", {"snapshot": {"volume_id": volume.wait("available").id}})
    wait_idle(cloud)
    cloud.client.post(f"{volume.url}/action", json={"os-extend": {"new_size": 2}}).raise_for_status()
    assert volume.wait("available").attach(guest).is_success


RISKIEST_STEPS = {
    build: ("claim", "start"),
    migrate: ("copy-disks", "spawn"),
    resize_and_revert: ("halt",),
    rebuild: ("swap-disks",),
    shelve: ("upload",),
    shelve_and_unshelve: ("clean", "spawn"),
    snapshot: ("upload",),
    release_and_start: ("spawn",),
    start_elsewhere: ("transfer-disks", "allocate-disks", "start-guest"),
    stop_and_start: ("power-off",),
    evacuate_and_recover: ("take-disk",),
    drain: ("shut-down",),
    fail_to_delete: ("stop",),
    use_volumes: ("create-volume-file", "plug-volume"),
}


@pytest.mark.parametrize("steps", ["riskiest", pytest.param("all", marks=pytest.mark.long_only)])
@pytest.mark.parametrize("work", RISKIEST_STEPS, ids=lambda work: work.__name__)
def test_a_restore_leaves_the_results_of_unfinished_operations_alone(launch, work, steps):
    cloud = launch(every_kind())
    prepare(cloud)
    backups, markers = Backups(cloud), Markers(cloud)
    guest = None if work is build else Guest.boot(cloud, EVERYTHING, port=None if work is use_volumes else "port")
    backups.recording = True
    guest = work(cloud, guest) or guest
    wait_idle(cloud)
    backups.recording = False
    markers.write()
    markers.written.setdefault(guest.id, guest.id)  # a shelved server
    before, riskiest = on_the_hosts(cloud), backups.at(*RISKIEST_STEPS[work])
    assert riskiest
    for archive in [*(backups.taken if steps == "all" else riskiest[:-1]), riskiest[-1]]:
        restore(cloud, archive)
        assert on_the_hosts(cloud) == before, archive.name
        assert cloud.show(guest.id)["OS-EXT-STS:task_state"] is None, archive.name
        markers.displaced()
        newest = markers.check()
    for disk in newest:
        recover(cloud, disk)
    assert run(["adopt", "--yes", "--url", cloud.url]) == 0
    assert markers.check() == []
    assert (guest.do("reboot", {"type": "HARD"}), len(guest.running_on)) == ("ACTIVE", 1)
    if work is not use_volumes:  # the audit names the volume that was attached after the backup
        for disk in unused_disks(cloud):
            cloud.client.delete(f"{cloud.url}/jetbridge/v1/disks/{disk['id']}").raise_for_status()
        for name in HOSTS:
            cloud.update_resources(name)
        check_agreement(cloud)


@pytest.mark.parametrize("decision", ["recover", "discard"])
def test_the_finished_image_of_a_cancelled_shelve_stays_protected_until_an_admin_decides(launch, decision):
    cloud = launch(every_kind())
    backups, guest = Backups(cloud), Guest.boot(cloud, GPU)
    backups.recording = True
    guest.do("shelve")
    backups.recording = False
    restore(cloud, *backups.at("offload"))
    [disk] = unused_disks(cloud)
    url = f"{cloud.url}/image/v2/images/{disk['id']}"
    for path, value in ("/protected", False), ("/owner", "another"):
        change = json.dumps([{"op": "replace", "path": path, "value": value}])
        refused = cloud.client.patch(url, content=change, headers=PATCH)
        assert refused.status_code == 409
        assert "jetbridge disks" in refused.text
    assert cloud.client.delete(url).status_code == 409
    if decision == "recover":
        recover(cloud, disk)
        assert guest.read() == guest.id
    else:
        cloud.client.delete(f"{cloud.url}/jetbridge/v1/disks/{disk['id']}").raise_for_status()
    assert cloud.client.get(url).status_code == 404


@pytest.mark.parametrize("specs", [GPU, GPU | RELEASE], ids=["running", "released"])
def test_a_restore_from_before_or_during_a_rescue_leaves_it_running_and_the_server_usable(launch, specs):
    cloud = launch(every_kind())
    backups, guest = Backups(cloud), Guest.boot(cloud, specs)
    if specs is not GPU:
        guest.do("os-stop")
    backups.take("before")
    backups.recording = True
    guest.do("rescue")
    backups.recording = False
    for archive in backups.at("plug-disks", "before")[::-1]:
        restore(cloud, archive)
        assert (guest.wait_stable(), guest.disk.parent.name) == ("RESCUE", "rescue"), archive.name
    assert run(["adopt", "--yes", "--url", cloud.url]) == 0
    if guest.wait_stable() == "RESCUE":
        guest.do("unrescue")
    assert (guest.wait_stable(), guest.read()) == ("ACTIVE", guest.id)
    check_agreement(cloud)


@pytest.fixture
def queued(launch):
    """Return a cloud whose two GPUs are taken, the servers that have them, and a create that waits."""
    cloud = launch(fleet(host("h1", [gpu(1)]), host("h2", [gpu(1)])))
    holders = [Guest.boot(cloud, GPU, on=name) for name in HOSTS]
    waiter = Guest(cloud, cloud.boot(flavor(cloud, GPU | WAIT | RELEASE)))
    cloud.until(lambda: cloud.sql("SELECT id FROM builds WHERE state = 'waiting'"), "the create waits")
    return cloud, holders, waiter


@pytest.mark.parametrize("source", ["backup", "dump"])
def test_a_create_that_waited_at_the_backup_has_one_guest_with_its_data(queued, source, capsys):
    cloud, (on_h1, on_h2), waiter = queued
    archive, state = cloud.folder / "backup.tar.gz", ["--state-dir", str(cloud.state)]
    assert run(["backup", str(archive), *state]) == 0
    assert f"a restore will cancel the unfinished build of {waiter.id}" in capsys.readouterr().out
    remove(on_h1)
    cloud.wait(waiter.id, "ACTIVE")
    waiter.write("results")
    cloud.stop()
    assert run(["restore", str(archive), "--yes", *state]) == 0
    assert f"the next start cancels the unfinished build of {waiter.id}\n" in capsys.readouterr().out
    if source == "dump":
        (cloud.state / "restored").unlink()
        assert run(["db", "upgrade", "--restored", *state]) == 0
    cloud.start()
    remove(on_h2)
    assert "jetbridge disks" in cloud.wait(waiter.id, "ERROR")["fault"]["message"]
    assert "such resources" not in cloud.wait(waiter.id, "ERROR")["fault"]["message"]
    assert waiter.running_on == ["h1"]
    recover(cloud, *unused_disks(cloud))
    assert (waiter.wait_stable(), len(waiter.running_on), waiter.read()) == ("ACTIVE", 1, "results")


def test_deleting_the_record_of_a_cancelled_create_keeps_the_guest_that_it_built(queued):
    cloud, (on_h1, _), waiter = queued
    archive = Backups(cloud).take("waiting")
    remove(on_h1)
    cloud.wait(waiter.id, "ACTIVE")
    restore(cloud, archive)
    assert "jetbridge adopt" in refusal(waiter, "delete")
    force_down(cloud, "h1")
    remove(waiter)
    force_down(cloud, "h1", False)
    cloud.update_resources("h1")
    assert [(disk["server"], disk["guest"]) for disk in unused_disks(cloud)] == [(waiter.id, "running")]


def test_a_start_that_waited_at_the_backup_does_not_interrupt_its_guest(launch):
    cloud = launch(fleet(host("h1", [gpu(1)]), host("h2", [])))
    waiter = Guest.boot(cloud, GPU | WAIT | RELEASE)
    waiter.do("os-stop")
    holder = Guest.boot(cloud, GPU)
    cloud.act(waiter.id, "os-start")
    cloud.until(lambda: cloud.sql("SELECT id FROM builds WHERE state = 'waiting'"), "the start waits")
    archive = Backups(cloud).take("waiting")
    remove(holder)
    cloud.wait(waiter.id, "ACTIVE")
    before = cloud.domains("h1")
    restore(cloud, archive)
    remove(holder)
    cloud.update_resources("h1")
    assert cloud.domains("h1") == before
    assert "it was cancelled" in waiter.message


def test_a_cancelled_create_keeps_its_boot_volume(launch):
    cloud = launch(fleet(host("h1", [gpu(1)]), host("h2", [])))
    backups = Backups(cloud)
    backups.recording = True
    guest = boot(cloud, new("image", uuid=cloud.image(), boot_index=0, delete_on_termination=True), image=False)
    backups.recording = False
    (volume,) = Volume.of(guest)
    volume.write("results")
    for archive in backups.at("create-volume-file", "prepare"):
        restore(cloud, archive)
        assert read_data(volume.file) == "results"
    recover(cloud, *unused_disks(cloud))
    assert (guest.wait_stable(), [each.id for each in Volume.of(guest)]) == ("ACTIVE", [volume.id])


def test_a_server_does_not_start_while_it_runs_on_a_newer_disk_elsewhere(launch):
    cloud = launch(fleet(host("h1", []), host("h2", []), DEFAULT={"resume_guests_state_on_host_boot": True}))
    guest = Guest.boot(cloud, {})
    archive = Backups(cloud).take("idle")
    guest.do("migrate")
    restore(cloud, archive)
    assert "jetbridge adopt" in refusal(guest, "os-start")
    assert guest.running_on == ["h2"]


def test_confirming_a_restored_resize_keeps_the_old_disk(launch):
    cloud = launch(fleet(host("h1", []), host("h2", [])))
    guest = Guest.boot(cloud, {})
    guest.do("migrate")
    archive = Backups(cloud).take("verify")
    failing = {"fail": {"undefine_domain": {"times": 100, "error": "injected failure"}}}
    cloud.reload(fleet(host("h1", []), host("h2", [], simulate=failing)))  # the revert then leaves the copy in place
    guest.do("revertResize")
    guest.write("newest")
    newest = guest.disk
    restore(cloud, archive)
    guest.do("confirmResize")
    assert read_data(newest) == "newest"
    assert [disk["id"] for disk in unused_disks(cloud)] == [newest.parent.name]


@pytest.mark.direct_hosts("the release's state folder has direct hosts")
def test_a_forced_backup_of_the_second_release_does_not_resume_its_operations(tmp_path, request):
    cloud, archive = Cloud(tmp_path), tmp_path / "forced.tar.gz"
    releases.restore(cloud, releases.SECOND)
    building = "vm_state = 'building', task_state = 'spawning', launched_at = NULL"
    for statement in (
        f"UPDATE instances SET {building} WHERE display_name = 'running'",
        "UPDATE builds SET state = 'running' WHERE instance_uuid IN (SELECT uuid FROM instances WHERE launched_at IS NULL)",
        "UPDATE instances SET task_state = 'deleting' WHERE display_name = 'shelved'",
        "UPDATE builds SET state = 'queued', step = 'release' WHERE state = 'waiting'",
        "UPDATE instances SET task_state = 'resize_confirming' WHERE display_name = 'resized'",
    ):
        cloud.execute_sql(statement)
    assert write_backup(archive, cloud.state, {}, None, print, None).revision == "0022"
    before = on_the_hosts(cloud)
    assert before["running"]
    request.addfinalizer(cloud.stop)
    restore(cloud, archive)
    assert on_the_hosts(cloud) == before
    guests = releases.guests_by_name(cloud)
    statuses = {name: guest.wait_stable() for name, guest in guests.items()}
    assert statuses == {"running": "ERROR", "shelved": "ERROR", "resized": "ACTIVE"}
    assert {disk["server"] for disk in unused_disks(cloud)} == {guests["running"].id, guests["resized"].id}


def test_a_server_whose_shelve_had_left_its_host_keeps_no_attachment_there(launch):
    cloud = launch(fleet(host("h1", [gpu(1)], disk_gb=100)))
    backups = Backups(cloud)
    guest = Guest.boot(cloud, GPU)
    volume = Volume.attached_with_marker(guest)
    backups.recording = True
    guest.do("shelve")
    [archive] = backups.at("clean")
    restore(cloud, archive)
    query = "SELECT status, host FROM volume_attachments"
    cloud.until(lambda: cloud.sql(query) == [("reserved", None)], "the volume is only reserved")
    guest.do("unshelve")
    assert volume.read_in(guest) == volume.id


@pytest.mark.parametrize("step", ["stop-guest", "give-back", "update-allocation"])
def test_a_server_that_was_being_released_keeps_a_volume_from_after_the_backup(launch, step):
    cloud = launch(fleet(host("h1", [gpu(1)], disk_gb=100)))
    backups = Backups(cloud)
    guest = Guest.boot(cloud, GPU | RELEASE)
    backups.recording = True
    guest.do("os-stop")
    backups.recording = False
    volume = Volume.create(cloud)
    volume.attach(guest)
    [archive] = backups.at(step)
    restore(cloud, archive)
    cloud.update_resources("h1")
    assert [each["id"] for each in cloud.show(guest.id)["os-extended-volumes:volumes_attached"]] == [volume.id]
    check_attachments(cloud)


@pytest.mark.parametrize("step", ["claim", "prepare", "start"])
def test_a_cancelled_build_keeps_no_accelerator_when_its_server_is_adopted_as_released(launch, step):
    cloud = launch(every_kind())
    prepare(cloud)
    backups = Backups(cloud)
    backups.recording = True
    guest = Guest.boot(cloud, KINDS["accelerator"] | RELEASE)
    backups.recording = False
    guest.do("os-stop")
    Guest.boot(cloud, GPU | RELEASE).do("os-stop")  # its adoption makes the host report to Placement
    later = Guest.boot(cloud, KINDS["accelerator"])  # until this guest is off, the accelerator cannot be freed
    restore(cloud, backups.at(step)[0])
    assert run(["adopt", "--yes", "--url", cloud.url]) == 0
    cloud.update_resources("h1")
    check_agreement(cloud)
    assert later.host == "h1", "the released server has kept the accelerator in Placement"
    remove(later)
    assert cloud.sql("SELECT instance_uuid FROM server_arqs") == []
    assert guest.do("os-start") == "ACTIVE"
    check_agreement(cloud)


@pytest.mark.parametrize(
    ("kind", "work", "status"),
    [
        ("accelerator", release_and_start, "ACTIVE"),
        ("accelerator", release_and_start, "SHUTOFF"),
        ("accelerator", shelve_and_unshelve, "ACTIVE"),
        ("accelerator-port", release_and_start, "ACTIVE"),
        *((kind, migrate, "ACTIVE") for kind in KINDS),
    ],
)
def test_a_guest_is_adopted_with_the_devices_that_were_not_bound_yet_at_the_backup(launch, kind, work, status):
    cloud = launch(every_kind())
    prepare(cloud)
    backups, guest = Backups(cloud), Guest.boot(cloud, KINDS[kind], port=kind if "port" in kind else None)
    backups.recording = True
    work(cloud, guest)
    backups.recording = False
    if status == "SHUTOFF":
        guest.do("os-stop")
    bindings = "SELECT (SELECT COUNT(*) FROM server_arqs), (SELECT claim_uuid FROM virtual_interfaces), footprint"
    before = cloud.sql(f"{bindings} FROM instances")
    restore(cloud, *backups.at("spawn"))
    assert run(["adopt", "--yes", "--url", cloud.url]) == 0
    assert guest.wait_stable() == status
    if status == "SHUTOFF":
        assert not guest.devices
        guest.do("os-start")
    assert cloud.sql(f"{bindings} FROM instances") == before
    assert (len(guest.devices), guest.read()) == (1, guest.id)
    if work is shelve_and_unshelve:  # the restore keeps the shelved image
        [image] = unused_disks(cloud)
        cloud.client.delete(f"{cloud.url}/jetbridge/v1/disks/{image['id']}").raise_for_status()
    check_agreement(cloud)


@pytest.fixture(params=["moved", "deleted"])
def left_behind(launch, request):
    """Return a cloud, and a backup in which h1 has failed to remove an old guest with every kind of device."""
    cloud = launch(every_kind())
    prepare(cloud)
    backups, guest = Backups(cloud), Guest.boot(cloud, EVERYTHING, port="port")
    guest.do("migrate")
    break_host(cloud)
    guest.do("confirmResize")
    if request.param == "deleted":
        remove(guest)
    wait_idle(cloud)
    assert cloud.sql("SELECT role FROM claims WHERE host = 'h1'") == [("released",)]
    return cloud, backups.take("idle")


def break_host(cloud):
    failing = every_kind()
    failing["hosts"][0]["simulate"] = {"fail": {"destroy_domain": {"error": "injected failure"}}}
    cloud.reload(failing)


def repair_host(cloud):
    cloud.reload(every_kind())
    cloud.update_resources("h1")


def test_a_newer_guest_keeps_the_devices_of_a_released_claim(left_behind):
    cloud, archive = left_behind
    repair_host(cloud)
    newer = Guest.boot(cloud, EVERYTHING, port="port")
    before, devices = on_the_hosts(cloud), newer.devices
    restore(cloud, archive)
    assert on_the_hosts(cloud) == before
    assert not devices & Guest.boot(cloud, KINDS["pci"] | KINDS["vgpu"]).devices
    assert run(["adopt", "--yes", "--url", cloud.url]) == 0
    assert (newer.do("reboot", {"type": "HARD"}), newer.read()) == ("ACTIVE", newer.id)
    cloud.update_resources("h1")
    check_agreement(cloud)


def test_the_guest_of_a_released_claim_is_still_removed_after_a_restore(left_behind):
    cloud, archive = left_behind
    restore(cloud, archive)
    repair_host(cloud)
    assert cloud.domains("h1") == {}
    Guest.boot(cloud, EVERYTHING | {"pci_passthrough:alias": "GPU:4", "resources:VGPU": "2"}, port="port")
    check_agreement(cloud)


def test_an_old_guest_that_cannot_be_stopped_keeps_its_devices_after_a_restore(left_behind):
    cloud, archive = left_behind
    [name] = cloud.domains("h1")
    cloud.hypervisor("h1").start_domain(name)
    xml = cloud.hypervisor("h1").domain_xml(name)
    restore(cloud, archive)
    held = cloud.sql("SELECT address FROM pci_devices WHERE pci_devices.condition = 'held' AND dev_type != 'type-PF'")
    assert len(held) == 2
    assert {address for (address,) in held} <= set(hostdevs_of(xml))
    assert cloud.sql("SELECT uuid FROM vgpus WHERE state = 'held'") == [tuple(mdevs_of(xml))]
    repair_host(cloud)
    assert cloud.domains("h1") == {}
    cloud.update_resources("h1")
    check_agreement(cloud)
