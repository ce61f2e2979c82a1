"""UEFI variables, TPM state, ephemeral data and devices added by hand last as long as the guest's disk."""

import shutil
from base64 import b64encode
from pathlib import Path

import pytest

from jetbridge.service.backup import write_backup
from jetbridge.service.restore import restore_backup
from jetbridge.virt.simulated.disks import read_data, write_data
from tests.connections import connected
from tests.servers.ports import free_port
from tests.system.support.cloud import fleet, gpu, host, hypervisor, new_cloud, running
from tests.system.support.guest_state import (
    EPHEMERAL,
    TPM,
    attach,
    attach_disk,
    audit_text,
    boot_uefi,
    firmware_state,
    last_action_details,
    tpm_file,
)
from tests.system.support.moves import HOSTS, Guest, check_agreement, delete_all, force_down
from tests.system.support.restores import end_holds

pytestmark = pytest.mark.all_in_one
FLEET = fleet(host("h1", [gpu(1)]), host("h2", [gpu(1)]))


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    with running(tmp_path_factory.mktemp("state"), FLEET) as started:
        yield started


@pytest.fixture
def cloud(shared):
    yield shared
    for name in HOSTS:
        force_down(shared, name, False)
    delete_all(shared)
    shared.until(lambda: not shared.sql("SELECT name FROM shelved_firmware"), "no firmware state is stored")
    assert list(shared.state.glob("sim/*/swtpm/*")) == []


def rebuild(guest, **more):
    return guest.attempt("rebuild", {"imageRef": guest.cloud.show(guest.id)["image"]["id"], **more})


def test_firmware_state_survives_moves_and_shelving_and_is_in_no_image(cloud):
    guest = boot_uefi(cloud)
    before = firmware_state(guest)
    assert (guest.do("migrate"), guest.do("confirmResize"), guest.host) == ("VERIFY_RESIZE", "ACTIVE", "h2")
    assert firmware_state(guest) == before
    guest.do("createImage", {"name": "snapshot"})
    assert guest.do("shelve") == "SHELVED_OFFLOADED"
    assert list(cloud.state.glob("sim/*/swtpm/*")) == []
    images = [path.read_bytes() for path in (cloud.state / "images").glob("????????-????-????-????-????????????")]
    assert len(images) > 2
    assert not any(word in data for data in images for word in (b"permall", *map(str.encode, before)))
    assert guest.do("unshelve", {"host": "h1"}) == "ACTIVE"
    assert firmware_state(guest) == before


def test_deleting_a_shelved_server_erases_its_firmware_state(cloud):
    guest = boot_uefi(cloud)
    guest.do("shelve")
    assert cloud.sql("SELECT name FROM shelved_firmware ORDER BY name") == [
        ("layout.xml",),
        ("nvram.fd",),
        ("tpm.saved",),
    ]
    cloud.delete(guest.id)
    cloud.until(lambda: not cloud.sql("SELECT name FROM shelved_firmware"), "the state is erased")


@pytest.mark.slow
def test_unshelving_erases_the_image_and_the_firmware_state_through_the_image_api(tmp_path):
    port = free_port()
    cloud = new_cloud(tmp_path, connected(glance={"endpoint_override": f"http://127.0.0.1:{port}/image"}))
    cloud.write_fleet(FLEET)
    cloud.start(port=port)
    try:
        guest = boot_uefi(cloud)
        guest.do("shelve")
        [(image,)] = cloud.sql("SELECT shelved_image FROM instances")
        url = f"{cloud.url}/image/v2/images/{image}"
        assert "only disk" in cloud.client.delete(url).text
        assert guest.do("unshelve") == "ACTIVE"
        assert (cloud.client.get(url).status_code, cloud.sql("SELECT name FROM shelved_firmware")) == (404, [])
    finally:
        cloud.stop()


def test_a_revert_returns_to_the_tpm_state_of_the_old_disk(cloud):
    guest = boot_uefi(cloud)
    before = firmware_state(guest)
    guest.resize(TPM, ram=1024)
    assert (guest.host, firmware_state(guest)) == ("h1", before)
    tpm_file(guest).write_text("sealed to the new disk")
    guest.do("revertResize")
    assert firmware_state(guest) == before


def test_the_tpm_returns_after_a_flavor_without_one(cloud):
    guest = boot_uefi(cloud)
    before = firmware_state(guest)
    for specs in ({}, TPM):
        guest.resize(specs)
        guest.do("confirmResize")
    assert firmware_state(guest) == before


def test_a_hard_reboot_keeps_tpm_state_that_is_newer_than_its_copy(cloud):
    guest = boot_uefi(cloud)
    cloud.update_resources("h1")
    tpm_file(guest).write_text("newer")
    guest.do("reboot", {"type": "HARD"})
    assert firmware_state(guest)[1] == "newer"


def test_a_start_defines_a_missing_domain_with_the_state_in_its_folder(cloud):
    guest = boot_uefi(cloud)
    before = firmware_state(guest)
    guest.do("os-stop")
    [name] = cloud.domains("h1")
    hypervisor(cloud, "h1").undefine_domain(name, keep_nvram=True)
    assert not tpm_file(guest).exists()
    assert guest.do("os-start") == "ACTIVE"
    assert firmware_state(guest) == before


def run_then_restore_backup(cloud, operation):
    archive = cloud.folder / "backup.tar.gz"
    write_backup(archive, cloud.state, {}, None, print, 30)
    operation()
    cloud.stop()
    restore_backup(archive, cloud.state, print)
    cloud.start()
    cloud.update_resources("h1")
    end_holds(cloud)


@pytest.mark.slow
def test_tpm_state_written_after_a_restore_from_before_a_move_survives_a_hard_reboot(tmp_path):
    with running(tmp_path, FLEET) as cloud:
        guest = boot_uefi(cloud)
        guest.do("os-stop")
        run_then_restore_backup(cloud, lambda: guest.do("migrate"))
        assert guest.do("os-start") == "ACTIVE"
        tpm_file(guest).write_text("newer")
        guest.do("reboot", {"type": "HARD"})
        assert firmware_state(guest)[1] == "newer"


@pytest.mark.slow
def test_each_disk_keeps_its_own_tpm_state_after_a_restore_from_before_a_resize(tmp_path):
    with running(tmp_path, FLEET) as cloud:
        guest = boot_uefi(cloud)
        before = firmware_state(guest)
        run_then_restore_backup(cloud, lambda: guest.resize(TPM, ram=1024))
        newer = guest.disk.parent
        tpm_file(guest).write_text("newer")
        guest.do("reboot", {"type": "HARD"})
        assert firmware_state(guest) == before
        assert b64encode(b"newer").decode() in (newer / "tpm.saved").read_text()


@pytest.mark.slow
def test_a_revert_after_a_restore_from_before_the_confirmation_keeps_the_only_disk(tmp_path):
    with running(tmp_path, FLEET) as cloud:
        guest = Guest.boot(cloud, {})
        guest.do("migrate")
        disk = guest.disk
        run_then_restore_backup(cloud, lambda: guest.do("confirmResize"))
        assert guest.attempt("revertResize") == "VERIFY_RESIZE"
        cloud.update_resources("h2")
        assert read_data(disk) == guest.id
        assert guest.do("confirmResize") == "ACTIVE"
        assert (guest.disk, guest.read()) == (disk, guest.id)


def test_variables_that_libvirt_keeps_for_an_old_guest_are_copied_into_its_folder(cloud):
    guest = boot_uefi(cloud, {})
    guest.do("os-stop")
    [name], libvirt = cloud.domains("h1"), hypervisor(cloud, "h1")
    ours, old = guest.disk.with_name("nvram.fd"), libvirt.firmware.libvirt.nvram / f"{name}_VARS.fd"
    before = ours.read_text()
    old.parent.mkdir(parents=True, exist_ok=True)
    ours.rename(old)
    libvirt.define_domain(libvirt.domain_xml(name).replace(str(ours), str(old)))
    cloud.update_resources("h1")
    assert ours.read_text() == before


def test_a_disk_left_by_an_evacuation_keeps_its_firmware_state(cloud):
    guest = boot_uefi(cloud)
    folder, before = guest.disk.parent, firmware_state(guest)
    force_down(cloud, "h1")
    guest.do("evacuate", {})
    assert cloud.domains("h1") == {}
    assert (folder / "nvram.fd").read_text() == before[0]
    assert "permall" in (folder / "tpm.saved").read_text()


def test_an_evacuation_on_shared_storage_takes_the_tpm_state_along(tmp_path):
    with running(tmp_path, FLEET) as cloud:
        guest = boot_uefi(cloud)
        shutil.rmtree(cloud.state / "sim/h2/guests", ignore_errors=True)
        (cloud.state / "sim/h2/guests").symlink_to("../h1/guests")
        cloud.update_resources("h1")
        before = firmware_state(guest)
        cloud.reload(fleet(FLEET["hosts"][1]))
        force_down(cloud, "h1")
        guest.do("evacuate", {})
        assert (guest.do("os-start"), guest.host, firmware_state(guest)) == ("ACTIVE", "h2", before)


def test_a_rebuild_erases_ephemeral_data_and_the_tpm_unless_told_to_preserve_them(cloud):
    guest = boot_uefi(cloud, **EPHEMERAL)
    _, tpm = firmware_state(guest)
    guest.write("system")
    write_data(guest.disk.with_name("ephemeral.qcow2"), "dataset")

    def contents():
        return guest.read(), read_data(guest.disk.with_name("ephemeral.qcow2")), firmware_state(guest)[1] == tpm

    assert (rebuild(guest, preserve_ephemeral=True), contents()) == ("ACTIVE", ("", "dataset", True))
    assert (rebuild(guest), contents()) == ("ACTIVE", ("", "", False))


def test_a_disk_and_a_folder_added_by_hand_stay_on_the_host_and_are_named_when_the_server_leaves(cloud, tmp_path):
    guest, added = Guest.boot(cloud, {}), (f"{tmp_path}/data.img", f"{tmp_path}/shared")
    assert audit_text(cloud) == ""
    attach_disk(guest, added[0])
    attach(guest, f"<filesystem type='mount'><source dir='{added[1]}'/><target dir='shared'/></filesystem>")
    assert all(path in audit_text(cloud) for path in added)
    guest.do("reboot", {"type": "HARD"})
    guest.resize({}, **EPHEMERAL)  # its ephemeral disk takes the name vdb
    guest.do("confirmResize")
    assert (rebuild(guest), last_action_details(guest).strip()) == ("ACTIVE", "")
    assert [guest.xml.count(text) for text in (*added, '"vdb"', '"vdc"')] == [1, 1, 1, 1]
    guest.do("migrate")
    assert all(path in last_action_details(guest) for path in added)
    assert Path(added[0]).exists()


def test_a_changed_setting_is_named_before_and_when_a_hard_reboot_drops_it(cloud):
    guest = Guest.boot(cloud, {})
    [name] = cloud.domains("h1")
    libvirt = hypervisor(cloud, "h1")
    libvirt.define_domain(libvirt.domain_xml(name, defined=True).replace("<acpi/>", "<acpi/><pae/>"))
    assert "<features>" in audit_text(cloud)
    guest.do("reboot", {"type": "HARD"})
    assert "<features>" in last_action_details(guest)
    assert audit_text(cloud) == ""


@pytest.mark.parametrize("action", ["shelve", "migrate", "rebuild"])
def test_a_disk_added_inside_the_guest_folder_is_not_deleted_with_it(cloud, action):
    guest = Guest.boot(cloud, {})
    attach_disk(guest, disk := guest.disk.with_name("extra.img"))
    assert (rebuild(guest) if action == "rebuild" else guest.attempt(action)) == "ACTIVE"
    assert "Added by hand and would be lost" in guest.message
    assert (disk.exists(), str(disk) in guest.xml, guest.running_on) == (True, True, ["h1"])
    check_agreement(cloud)


def test_a_database_restored_from_the_middle_of_a_build_does_not_delete_the_guest(cloud):
    guest = Guest.boot(cloud, {})
    cloud.update_resources("h1")
    old = "'2020-01-01 00:00:00.000000'"
    cloud.execute_sql(
        f"UPDATE builds SET state = 'running', step = 'start', owner = 'gone', heartbeat = {old} WHERE instance_uuid = :id",
        id=guest.id,
    )
    cloud.execute_sql(
        "UPDATE instances SET vm_state = 'building', task_state = 'spawning', launched_at = NULL WHERE uuid = :id",
        id=guest.id,
    )
    cloud.stop()
    cloud.start()
    assert "left alone" in cloud.wait(guest.id, "ERROR")["fault"]["message"]
    cloud.update_resources("h1")
    assert (guest.running_on, guest.read()) == (["h1"], guest.id)
