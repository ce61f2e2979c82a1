"""Which unused disks may be recovered or discarded, and what their servers get."""

from dataclasses import replace

import pytest

from jetbridge.api.jetbridge.recovery.rules import after_recovery, disk_checks
from jetbridge.api.jetbridge.recovery.rules.after_recovery import GuestVolume
from jetbridge.errors import Conflict, NotFound
from jetbridge.model.adoption import Goal
from jetbridge.model.cds import Cds
from jetbridge.model.disk import DiskKind, VolumeNote
from jetbridge.model.recovery import Review, VolumeFile
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import VmState
from jetbridge.pci.request import PciRequest
from tests.unit.api.recovery.build import DATA, SMALL, VM, disk, server

MOVED_VOLUME = disk(id=DATA, kind=DiskKind.VOLUME, server=None, volume=VolumeNote(None, "p", 1, recorded_host="h2"))
SPEC = RequestSpec(VM, "p", SMALL, "own")
FREE_VOLUME = GuestVolume(DATA, "p", "h1", is_available=True)


def test_a_folder_on_shared_storage_is_listed_once_unless_a_joined_host_would_hide_a_guest():
    idle, running = disk(storage="nfs", guest="shutoff"), disk(storage="nfs", host="h2", guest="running")
    assert disk_checks.deduplicated([running, idle]) == [running]
    assert len(disk_checks.deduplicated([replace(running, joined=True), idle])) == 2


def test_an_id_must_name_one_disk_and_an_image_goes_first():
    folders, image = [disk(), disk(host="h2")], disk(kind=DiskKind.IMAGE, host=None)
    assert disk_checks.named([*folders, image], "folder", None) is image
    with pytest.raises(Conflict, match="Hosts h1, h2 each have a disk folder"):
        disk_checks.named(folders, "folder", None)
    with pytest.raises(NotFound, match="no unused disk other on host h1"):
        disk_checks.named(folders[:1], "other", "h1")


def test_each_risk_needs_its_own_consent():
    review = Review(risks=("first", "second"))
    disk_checks.require_consent(disk(), review, ["second", "first"])
    with pytest.raises(Conflict, match=r"needs your consent: second\."):
        disk_checks.require_consent(disk(), review, ["first"])


def test_a_volume_that_moved_with_its_guest_is_recovered_first():
    guest = disk(volumes={DATA: 1})
    disk_checks.require_none_moved(guest, [replace(MOVED_VOLUME, host="h3")])
    with pytest.raises(Conflict, match=f"Volume {DATA} has moved with disk folder"):
        disk_checks.require_none_moved(guest, [MOVED_VOLUME])


def test_a_copy_replaces_no_file_that_a_guest_may_write_to():
    disk_checks.require_no_writer(MOVED_VOLUME, VolumeFile.IDLE, "h2", may_return=True)
    disk_checks.require_no_writer(MOVED_VOLUME, None, "h2", may_return=False)
    with pytest.raises(Conflict, match="may be in use on host h2"):
        disk_checks.require_no_writer(MOVED_VOLUME, VolumeFile.IN_USE, "h2", may_return=False)
    with pytest.raises(Conflict, match="on host h2, which is down"):
        disk_checks.require_no_writer(MOVED_VOLUME, None, "h2", may_return=True)


@pytest.mark.parametrize("recorded", [None, VolumeFile.MISSING])
def test_a_volumes_only_file_is_not_discarded(recorded):
    disk_checks.require_spare(MOVED_VOLUME, VolumeFile.IDLE)
    disk_checks.require_spare(replace(MOVED_VOLUME, kind=DiskKind.VOLUME_COPY), recorded)
    with pytest.raises(Conflict, match="Recover it, and then"):
        disk_checks.require_spare(MOVED_VOLUME, recorded)


@pytest.mark.parametrize(
    ("guest", "recorded", "goal", "runs"),
    [
        pytest.param("paused", server(vm_state=VmState.STOPPED), Goal.STOPPED, True, id="its guest runs"),
        pytest.param(None, server(vm_state=VmState.STOPPED), Goal.RUNNING, True, id="an adoption removed the guest"),
        pytest.param("shutoff", server(), Goal.RUNNING, False, id="shut down since that adoption"),
        pytest.param(None, server(), Goal.RELEASED, False, id="it was off before the adoption"),
        pytest.param("shutoff", server(), None, True, id="recorded as active"),
        pytest.param(None, server(vm_state=VmState.STOPPED), None, False, id="recorded as stopped"),
        pytest.param(None, server(vm_state=VmState.SHELVED_OFFLOADED, host=None), None, True, id="shelved"),
    ],
)
def test_whether_a_recovered_server_runs(guest, recorded, goal, runs):
    assert after_recovery.is_to_run(disk(guest=guest), recorded, goal) is runs


def test_a_stopped_guest_that_lacks_its_flavors_gpu_was_released():
    with_gpu = replace(SPEC, pci_requests=(PciRequest("r", 1, (), "gpu"),))
    assert after_recovery.was_released(disk(guest="shutoff"), with_gpu)
    assert not after_recovery.was_released(disk(guest="shutoff", has_devices=True), with_gpu)
    assert not after_recovery.was_released(disk(guest="running"), with_gpu)
    assert not after_recovery.was_released(disk(guest="shutoff"), SPEC)


@pytest.mark.parametrize(("signed", "images"), [(True, ("own", "other")), (False, ("own", None))])
def test_a_joined_hosts_word_alone_inserts_no_other_cd(signed, images):
    spec = replace(SPEC, cds=Cds(("own", "other")))
    assert after_recovery.trusted_cds(disk(joined=True, signed=signed), spec).images == images


@pytest.mark.parametrize(
    ("changes", "refusal"),
    [
        ({"project_id": "other"}, "belongs to another project"),
        ({"host": "h2"}, "not stored on host h1"),
        ({"is_available": False}, "is not available"),
        ({"is_available": False, "holders": frozenset({"other"})}, "is attached to server other"),
    ],
)
def test_a_guest_claims_only_a_free_volume_of_its_project_and_host_or_its_own(changes, refusal):
    after_recovery.require_attachable(FREE_VOLUME, disk(), server())
    volume = replace(FREE_VOLUME, **changes)
    after_recovery.require_attachable(replace(volume, holders=frozenset({VM})), disk(), server())
    with pytest.raises(Conflict, match=refusal):
        after_recovery.require_attachable(volume, disk(), server())
