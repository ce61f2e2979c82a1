"""Every kind of workflow is interrupted by a kill, a clean stop or a fault of a joined host, and leaves a usable result.

The tests marked ``ci`` are the suite's cross-section.
"""

from contextlib import contextmanager, suppress

import httpx
import pytest

from jetbridge.model.networks.network import network_id
from jetbridge.model.workflow import WORKFLOWS
from jetbridge.steps.observer import Moment
from jetbridge.virt.simulated.disks import read_data, write_data
from tests.kill.joined import Fault, KillableJoinedCloud
from tests.kill.results import RELEASES, assert_rescued_and_back, check_results
from tests.system.support import drives
from tests.system.support.block_storage import BlockStorage
from tests.system.support.child import CleanStop, KillableCloud, KillPoint
from tests.system.support.firmware import add_image, boot, change_firmware, firmware
from tests.system.support.guest_state import TPM, tpm_file
from tests.system.support.moves import Guest, check_agreement, flavor, force_down, post, remove, snapshot_of
from tests.system.support.volumes import GPU, Volume, check_attachments, check_no_copies, hosts

KILLED, STOPPED, CONTROLLER_STOPPED = "killed", "stopped", "controller_stopped"
CASES = {}
"""The scenario of each kind, and the steps in which it is interrupted."""
CI_FAULTS = {
    "snapshot": (STOPPED, CONTROLLER_STOPPED),
    "export": (STOPPED,),
    "rebuild": (STOPPED,),
    "migration": (STOPPED, Fault.LINK),
    "move-and-start": (Fault.LINK,),
    "volume-create": (STOPPED,),
    "volume-move": (STOPPED, Fault.LINK),
    "build": (STOPPED, Fault.CONTROLLER),
    "shelve": (Fault.AGENT,),
}
"""CI kills every kind in its first listed step, and applies these faults there too."""


def case(kind, *steps):
    def register(scenario):
        CASES[kind] = scenario, steps
        return scenario

    return register


def assert_runs(guest, status="ACTIVE", on="h1", data=None):
    assert (guest.wait_stable(), guest.running_on, guest.read()) == (status, [on], data or guest.id), guest.message
    assert len(guest.devices) == 1


@case("build", "root-disk", "claim", "start")
def build(cloud, interrupted):
    size = flavor(cloud, GPU)
    with interrupted():
        cloud.boot(size, host="h1")
    guest = Guest(cloud, cloud.only_server())
    guest.write(guest.id)
    assert_runs(guest)


@case("delete", "stop", "undefine", "files")
def delete(cloud, interrupted):
    guest = Guest.boot(cloud, GPU | TPM)
    tpm = tpm_file(guest).read_text()
    with interrupted():
        cloud.delete(guest.id)
    cloud.wait_gone(guest.id)
    assert (cloud.domains("h1"), set(cloud.statuses())) == ({}, {"available"})
    cloud.undelete(guest.id).raise_for_status()
    guest.do("os-start")
    assert_runs(guest)
    assert tpm_file(guest).read_text() == tpm


@case("undelete", "define-again", "update-allocation")
def undelete(cloud, interrupted):
    guest = Guest.boot(cloud, GPU | TPM)
    tpm = tpm_file(guest).read_text()
    remove(guest)
    with interrupted():
        cloud.undelete(guest.id)
    guest.do("os-start")
    assert_runs(guest)
    assert tpm_file(guest).read_text() == tpm


def power_case(kind, step, action, argument=None, *, after=None, specs=GPU, status="ACTIVE"):
    @case(kind, step)
    def power(cloud, interrupted):
        guest = Guest.boot(cloud, specs)
        if after:
            guest.do(after)
        with interrupted():
            cloud.act(guest.id, action, argument)
        if status == "SHUTOFF":
            assert (guest.wait_stable(), guest.running_on) == (status, [])
            assert len(cloud.owned_addresses(guest.id)) == (0 if specs is RELEASES else 1)
            guest.do("os-start")
        assert_runs(guest, status.replace("SHUTOFF", "ACTIVE"))


power_case("start", "power-on", "os-start", after="os-stop")
power_case("stop", "power-off", "os-stop", status="SHUTOFF")
power_case("reboot", "reboot", "reboot", {"type": "SOFT"})
power_case("hard-reboot", "power-cycle", "reboot", {"type": "HARD"})
power_case("pause", "pause", "pause", status="PAUSED")
power_case("unpause", "unpause", "unpause", after="pause")
power_case("stop-and-release", "give-back", "os-stop", specs=RELEASES, status="SHUTOFF")
power_case("claim-and-start", "spawn", "os-start", after="os-stop", specs=RELEASES)


@case("move-and-start", "transfer-disks", "hand-over", "switch", "claim-devices", "start-guest", "clean")
def move_and_start(cloud, interrupted):
    guest = Guest.boot(cloud, RELEASES)
    guest.do("os-stop")
    Guest.boot(cloud, {"pci_passthrough:alias": "GPU:2"})
    with interrupted():
        cloud.act(guest.id, "os-start")
    assert_runs(guest, on="h2")


@case("change-flavor", "update-allocation", "write-note")
def change_flavor(cloud, interrupted):
    guest, larger = Guest.boot(cloud, RELEASES, disk=1), flavor(cloud, RELEASES, disk=2)
    guest.do("os-stop")
    with interrupted():
        cloud.act(guest.id, "jetbridge:changeFlavor", {"flavorRef": larger})
    guest.do("os-start")
    assert cloud.show(guest.id)["flavor"]["disk"] == 2
    assert_runs(guest)


def grow_on_another_host(cloud, interrupted):
    guest = Guest.boot(cloud, RELEASES)
    guest.do("os-stop")
    Guest.boot(cloud, {}, disk=998)
    with interrupted(ends_as="move-released"):
        drives.grow(guest, 3)
    assert drives.sizes(guest) == (3, 3, 3)
    guest.do("os-start")
    assert_runs(guest, on="h2")


case("claim-disk-space", "find-host", "schedule")(grow_on_another_host)
case("move-released", "define-guest", "transfer-disks", "end-attempt")(grow_on_another_host)


@case("change-firmware", "set-firmware")
def change_to_uefi(cloud, interrupted):
    guest = boot(cloud, add_image(cloud, hw_firmware_type="bios"), GPU)
    guest.write(guest.id)
    guest.do("os-stop")
    with interrupted():
        change_firmware(guest, "uefi")
    guest.do("os-start")
    assert firmware(guest) == "uefi"
    assert_runs(guest)


@case("grow-disk", "grow-root-disk", "update-allocation")
def grow_disk(cloud, interrupted):
    guest = Guest.boot(cloud, GPU)
    with interrupted():
        drives.grow(guest, 3)
    assert drives.sizes(guest) == (3, 3, 3)
    assert_runs(guest)


@case("change-cd", "change-cds")
def change_cd(cloud, interrupted):
    guest, old, new = Guest.boot(cloud, GPU), drives.add_iso(cloud), drives.add_iso(cloud)
    drives.insert(guest, old).raise_for_status()
    with interrupted():
        drives.insert(guest, new, drive=1)
    assert (drives.cds_in(guest), len(drives.cd_files(guest))) == ([new], 1)
    assert_runs(guest)


@case("change-shares", "write-note")
def change_shares(cloud, interrupted):
    cloud.reload(hosts() | {"config": hosts()["config"] | {"share_set": {"path": "/data/set", "projects": "*"}}})
    guest = Guest.boot(cloud, GPU)
    with interrupted():
        cloud.client.put(f"{cloud.url}/jetbridge/v1/servers/{guest.id}/shares/set")
    guest.do("reboot", {"type": "SOFT"})
    assert "/data/set" in guest.xml
    assert_runs(guest)


@case("give", "report-owner", "write-note")
def give(cloud, interrupted):
    guest = Guest.boot(cloud, GPU)
    admin = cloud.show(guest.id)["user_id"]
    for table in ("instances", "device_holdings"):  # this cloud has only one user
        cloud.execute_sql(f"UPDATE {table} SET user_id = 'former'")
    with interrupted():
        cloud.client.put(f"{cloud.url}/jetbridge/v1/servers/{guest.id}/owner", json={"user": "admin"})
    assert_runs(guest)
    assert cloud.show(guest.id)["user_id"] == admin
    assert cloud.sql("SELECT user_id FROM device_holdings ORDER BY id") == [("former",), (admin,)]


def add_nic(guest):
    body = {"interfaceAttachment": {"net_id": network_id("default")}}
    return guest.cloud.client.post(f"/servers/{guest.id}/os-interface", json=body)


def nics_of(guest):
    nics = guest.cloud.client.get(f"/servers/{guest.id}/os-interface").json()["interfaceAttachments"]
    assert len(nics) == guest.xml.count("<interface")
    return nics


@case("attach", "plug")
def attach(cloud, interrupted):
    guest = Guest.boot(cloud, GPU)
    with interrupted(may_fail=True) as outcome:
        add_nic(guest)
    assert len(nics_of(guest)) == (1 if outcome["state"] == "done" else 0)


@case("detach", "unplug")
def detach(cloud, interrupted):
    guest = Guest.boot(cloud, GPU)
    port = add_nic(guest).raise_for_status().json()["interfaceAttachment"]["port_id"]
    with interrupted():
        cloud.client.delete(f"/servers/{guest.id}/os-interface/{port}")
    assert nics_of(guest) == []


@case("attach-volume", "plug-volume")
def attach_volume(cloud, interrupted):
    guest, volume = Guest.boot(cloud, GPU), Volume.create(cloud)
    with interrupted():
        volume.attach(guest)
    volume.write(volume.id)
    assert (volume.status, volume.read_in(guest)) == ("in-use", volume.id)


@case("detach-volume", "unplug-volume")
def detach_volume(cloud, interrupted):
    volume = Volume.attached_with_marker(guest := Guest.boot(cloud, GPU))
    with interrupted():
        volume.detach(guest)
    assert (volume.status, read_data(volume.file)) == ("available", volume.id)


@case("extend-volume", "grow-volume")
def extend_volume(cloud, interrupted):
    volume = Volume.attached_with_marker(guest := Guest.boot(cloud, GPU))
    with interrupted():
        event = {"name": "volume-extended", "server_uuid": guest.id, "tag": volume.id}
        cloud.client.post("/os-server-external-events", json={"events": [event]})
    assert volume.read_in(guest) == volume.id


@case("resize", "spawn", "reserve", "shut-down", "copy-disks", "switch")
def resize(cloud, interrupted):
    guest, larger = Guest.boot(cloud, GPU), flavor(cloud, GPU, disk=2)
    with interrupted():
        cloud.act(guest.id, "resize", {"flavorRef": larger})
    assert_runs(guest, "VERIFY_RESIZE", guest.host)
    assert cloud.show(guest.id)["flavor"]["disk"] == 2


@case("migration", "copy-disks", "reserve", "shut-down", "switch", "spawn")
def migration(cloud, interrupted):
    guest = Guest.boot(cloud, GPU)
    with interrupted():
        cloud.act(guest.id, "migrate")
    assert_runs(guest, "VERIFY_RESIZE", "h2")


@case("evacuation", "recover-disks", "reserve", "switch", "spawn")
def evacuation(cloud, interrupted):
    guest = Guest.boot(cloud, GPU)
    force_down(cloud, "h1")
    with interrupted():
        cloud.act(guest.id, "evacuate", {})
    force_down(cloud, "h1", False)
    guest.do("os-start")
    guest.write(guest.id)
    assert_runs(guest, on="h2")


@case("shelve", "upload", "check-space", "shut-down", "clean")
def shelve(cloud, interrupted):
    guest = Guest.boot(cloud, GPU)
    with interrupted():
        cloud.act(guest.id, "shelve")
    assert (guest.wait_stable(), guest.running_on) == ("SHELVED_OFFLOADED", [])
    guest.do("unshelve", {"host": "h2"})
    assert_runs(guest, on="h2")


@case("unshelve", "download", "reserve", "switch", "spawn")
def unshelve(cloud, interrupted):
    (guest := Guest.boot(cloud, GPU)).do("shelve")
    with interrupted():
        cloud.act(guest.id, "unshelve", {"host": "h2"})
    assert_runs(guest, on="h2")


@case("snapshot", "upload")
def snapshot(cloud, interrupted):
    guest = Guest.boot(cloud, GPU)
    with interrupted():
        snapshot_of(guest)
    [(image,)] = cloud.sql("SELECT id FROM images WHERE name = 's'")
    assert_runs(Guest(cloud, cloud.boot(flavor(cloud, GPU), imageRef=image, host="h1")), data=guest.id)


@case("export", "send-export")
def export(cloud, interrupted):
    """An interrupted export fails and says why. The next one imports."""
    guest = Guest.boot(cloud, GPU)
    path = f"/jetbridge/v1/servers/{guest.id}/exports"
    with interrupted(may_fail=True) as outcome:
        post(cloud, path, {})
    export_id = outcome["id"]
    if outcome["state"] == "failed":
        assert "interrupted the export" in guest.message
        export_id = post(cloud, path, {})["export"]["id"]
        guest.wait_stable()
    archive = cloud.client.get(f"{cloud.url}{path}/{export_id}/file").raise_for_status().content
    imported = cloud.client.post(f"{cloud.url}/jetbridge/v1/imports", content=archive).raise_for_status()
    copy = Guest(cloud, imported.json()["import"]["id"])
    assert (copy.wait_stable(), copy.read()) == ("ACTIVE", guest.id)


@case("rebuild", "spawn", "create-disks", "swap-disks", "clean")
def rebuild(cloud, interrupted):
    image = snapshot_of(guest := Guest.boot(cloud, GPU))
    guest.wait_stable()
    guest.write("newer")
    with interrupted():
        cloud.act(guest.id, "rebuild", {"imageRef": image})
    assert_runs(guest)


@case("rescue", "plug-disks", "prepare-rescue", "start-rescue")
def rescue(cloud, interrupted):
    guest = Guest.boot(cloud, GPU)
    with interrupted():
        cloud.act(guest.id, "rescue")
    assert_rescued_and_back(guest, 1)


@case("claim-and-rescue", "start-rescue", "claim-again")
def claim_and_rescue(cloud, interrupted):
    (guest := Guest.boot(cloud, RELEASES)).do("os-stop")
    with interrupted():
        cloud.act(guest.id, "rescue")
    assert_rescued_and_back(guest, 0)


@case("unrescue", "end-rescue", "power-on")
def unrescue(cloud, interrupted):
    (guest := Guest.boot(cloud, GPU)).do("rescue")
    with interrupted():
        cloud.act(guest.id, "unrescue")
    assert_runs(guest)
    assert not guest.disk.with_name("rescue").exists()


@case("recovery", "take-disk", "free-disk", "set-aside", "spawn", "drop-disk")
def recovery(cloud, interrupted):
    guest = Guest.boot(cloud, GPU)
    folder = guest.disk.parent.name
    force_down(cloud, "h1")
    guest.do("evacuate", {})
    force_down(cloud, "h1", False)
    cloud.until(lambda: cloud.sql("SELECT id FROM claims WHERE role = 'retained'"), "the old disk is retained")
    with interrupted():
        post(cloud, f"/jetbridge/v1/disks/{folder}/recover", {"to_host": "h2"})
    guest.do("os-start")
    assert_runs(guest, on="h2")


@case("volume-create", "create-volume-file")
def volume_create(cloud, interrupted):
    volume = Volume.attached_with_marker(Guest.boot(cloud, GPU))
    with interrupted():
        BlockStorage(cloud).ok("POST", "/snapshots", {"snapshot": {"volume_id": volume.id, "force": True}})
    [(copy,)] = cloud.sql("SELECT id FROM volumes WHERE id != :id", id=volume.id)
    assert read_data(BlockStorage(cloud).file(copy)) == volume.id


@case("volume-move", "copy-volumes", "switch-volumes")
def volume_move(cloud, interrupted):
    volume = Volume.attached_with_marker(first := Guest.boot(cloud, GPU))
    volume.detach(first)
    guest = Guest.boot(cloud, GPU, on="h2")
    with interrupted():
        volume.attach(guest)
    assert (volume.status, volume.host, volume.read_in(guest)) == ("in-use", "h2", volume.id)
    check_no_copies(cloud)


@case("volume-extend", "extend-volume-file")
def volume_extend(cloud, interrupted):
    volume = (storage := BlockStorage(cloud)).create(imageRef=cloud.image())
    with interrupted():
        storage.extend(volume, 2)
    assert (storage.show(volume)["size"], storage.audit()) == (2, [])


@case("volume-upload", "upload-volume-file")
def volume_upload(cloud, interrupted):
    volume = (storage := BlockStorage(cloud)).create(imageRef=cloud.image())
    write_data(storage.file(volume), volume)
    with interrupted():
        storage.upload(volume)
    assert (storage.show(volume)["status"], len(storage.leftovers()), storage.audit()) == ("available", 2, [])
    assert read_data(storage.file(storage.create(imageRef="uploaded"))) == volume


@case("volume-delete", "delete-volume-file")
def volume_delete(cloud, interrupted):
    volume = (storage := BlockStorage(cloud)).create(imageRef=cloud.image())
    with interrupted():
        storage.ok("DELETE", f"/volumes/{volume}")
    assert (cloud.sql("SELECT id FROM volumes"), storage.leftovers()) == ([], [])


@case("visit", "spawn", "claim-again")
def visit(cloud, interrupted):
    guest = Guest(cloud, cloud.boot(flavor(cloud, RELEASES), host="h1", networks="auto"))
    guest.wait_stable()
    guest.write(guest.id)
    guest.do("os-stop")
    with interrupted(meanwhile=lambda: cloud.advance(minutes=4)):  # nobody renews the lease
        post(cloud, f"/jetbridge/v1/servers/{guest.id}/visits", None)
    assert (guest.wait_stable(), guest.running_on) == ("SHUTOFF", [])
    guest.do("os-start")
    assert_runs(guest)


@case("drain", "copy-disks", "move-servers")
def drain(cloud, interrupted):
    guest = Guest.boot(cloud, GPU)
    with interrupted():
        post(cloud, "/jetbridge/v1/hosts/h1/drain", {})
    assert_runs(guest, on="h2")


def interruptions():
    """Yield every fault in each kind's first listed step, and a clean stop in the others."""
    for kind, (_, (first, *others)) in CASES.items():
        for fault in (KILLED, STOPPED, *Fault, CONTROLLER_STOPPED):
            marks = [pytest.mark.ci] if fault in (KILLED, *CI_FAULTS.get(kind, ())) else []
            yield pytest.param(kind, first, fault, marks=marks, id=f"{kind}-{first}-{fault}")
        for step in others:
            yield pytest.param(kind, step, STOPPED, id=f"{kind}-{step}-{STOPPED}")


@pytest.fixture
def cloud(tmp_path, fault):
    if fault in (KILLED, STOPPED):
        cloud = KillableCloud(tmp_path)
    else:
        cloud = KillableJoinedCloud(tmp_path, Fault.CONTROLLER if fault == CONTROLLER_STOPPED else fault)
    if fault in (STOPPED, CONTROLLER_STOPPED):
        cloud.death = CleanStop()
    cloud.write_fleet(hosts())
    cloud.start()
    yield cloud
    cloud.stop()


@pytest.mark.ci
def test_every_kind_of_workflow_has_a_case():
    assert CASES.keys() == WORKFLOWS.keys() >= CI_FAULTS.keys()


@pytest.mark.parametrize(("kind", "step", "fault"), list(interruptions()))
def test_an_interrupted_operation_leaves_a_usable_result(cloud, kind, step, fault):
    @contextmanager
    def interrupted(may_fail=False, ends_as=kind, meanwhile=lambda: None):
        """Interrupt the block's operation, restart, and wait for its end. The yielded dictionary then describes it."""
        cloud.until(lambda: not cloud.sql("SELECT id FROM builds WHERE state IN ('queued', 'running')"), "all is idle")
        # A clean stop comes before the step's work, so that the work meets it. The others make the work run twice.
        before = isinstance(cloud.death, CleanStop) or kind == "export"
        cloud.arm(KillPoint(step, Moment.RECORDED if before else Moment.CHANGED))
        outcome = {}
        with suppress(httpx.TransportError):
            yield outcome
        cloud.wait_killed()
        cloud.start()
        meanwhile()
        check_agreement(cloud)
        outcome["id"], outcome["state"], reason = cloud.sql(
            "SELECT id, state, reason FROM builds WHERE kind = :kind ORDER BY id DESC", kind=ends_as
        )[0]
        assert outcome["state"] in ("done", "waiting") or may_fail, reason
        check_results(cloud)

    CASES[kind][0](cloud, interrupted)
    check_agreement(cloud)
    check_attachments(cloud)
