"""Joined hosts rebuild a lost controller, and a host's description of a disk counts only for its own guests."""

import json
import shutil
from contextlib import contextmanager
from uuid import uuid4

import pytest

from jetbridge.cli.main import run
from jetbridge.cli.shared.failures import USAGE
from jetbridge.virt.folders import NOTE_FILE
from tests.system.support import volumes
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.drives import grow, sizes
from tests.system.support.joined import JoinedCloud
from tests.system.support.lost_controller import lose_controller, recover
from tests.system.support.lost_data import audit, image_url, unused_disks, upload
from tests.system.support.moves import Guest, check_agreement, flavor, post
from tests.system.support.used_devices import DRIVE, Cleaner, request_cleaning, unhealthy_devices, with_drives
from tests.system.support.volumes import GPU, Volume

pytestmark = pytest.mark.all_in_one


def joined(folder, **config):
    cloud = JoinedCloud(folder)
    cloud.write_fleet(fleet(host("h1", [gpu(1)]), host("h2", [gpu(1)]), **config))
    try:
        cloud.start()
        yield cloud
    finally:
        cloud.stop()


@pytest.fixture
def cloud(tmp_path):
    yield from joined(tmp_path)


def described(guest):
    server = guest.cloud.show(guest.id)
    fields = ("name", "tenant_id", "status", "flavor", "OS-EXT-SRV-ATTR:host")
    attachments = guest.cloud.client.get(f"/servers/{guest.id}/os-volume_attachments").json()["volumeAttachments"]
    return [server[each] for each in fields], sorted((each["volumeId"], each["device"]) for each in attachments)


@pytest.mark.slow
@pytest.mark.parametrize("command", ["disks recover --all", "adopt --yes"])
def test_one_command_brings_back_every_server_with_its_volumes_and_project(cloud, capsys, command):
    releasing = {**GPU, "jetbridge:release_on_stop": "true"}
    released = Guest.boot(cloud, releasing, on="h2")
    released.do("os-stop")
    kernel = upload(cloud, disk_format="aki", container_format="aki")
    running = Guest(cloud, cloud.boot(flavor(cloud, GPU), host="h2", imageRef=upload(cloud, kernel_id=kernel)))
    running.wait_stable()
    running.write(running.id)
    for each in (released, running):
        grow(each, 4).raise_for_status()
    detached, data = Volume.attached_with_marker(running), Volume.attached_with_marker(running)
    detached.detach(running)
    snapshot = post(cloud, "/volume/v3/snapshots", {"snapshot": {"volume_id": detached.wait("available").id}})
    cloud.until(lambda: not cloud.sql("SELECT id FROM volumes WHERE status != 'available'"), "the snapshot exists")
    booted = volumes.boot(cloud, volumes.new("image", uuid=upload(cloud), boot_index=0), image=False, host="h1")
    [root] = Volume.of(booted)
    root.write("root")
    guests, rows = (released, running, booted), "SELECT id, project_id, host, size_gb, snapshot_of FROM volumes"
    before = [described(each) for each in guests], sorted(cloud.sql(rows))

    lose_controller(cloud)
    assert f"jetbridge disks recover {snapshot['snapshot']['id']} --host h2" in audit(cloud)
    assert (recover(cloud, "--all", "--dry-run"), cloud.sql(rows)) == (0, [])
    assert f"only host h2 says that volume {data.id} has 1 GiB" in capsys.readouterr().err
    assert run([*command.split(), "--url", cloud.url]) == 0, capsys.readouterr().err
    assert ([described(each) for each in guests], sorted(cloud.sql(rows))) == before
    assert (running.read(), data.read_in(running), root.read_in(booted)) == (running.id, data.id, "root")
    assert (running.running_on, len(running.devices), unused_disks(cloud)) == (["h2"], 1, [])
    assert (sizes(released), sizes(running)) == ((4, 4, 4), (4, 4, 4))
    assert running.do("reboot", {"type": "HARD"}) == "ACTIVE"
    volumes.check_attachments(cloud)
    check_agreement(cloud)


@pytest.mark.slow
def test_a_server_that_is_recovered_alone_brings_its_volume(cloud):
    guest = Guest.boot(cloud, {}, on="h2")
    data, folder = Volume.attached_with_marker(guest), guest.disk.parent
    note = json.loads((folder / NOTE_FILE).read_text())
    del note["signature"]  # as earlier releases wrote it
    (folder / NOTE_FILE).write_text(json.dumps(note))
    lose_controller(cloud)
    assert recover(cloud, folder.name) == 0
    assert (guest.host, guest.read(), data.read_in(guest), data.status) == ("h2", guest.id, data.id, "in-use")


@pytest.mark.slow
def test_a_recovery_waits_for_the_cleaning_of_its_guests_gpu(tmp_path):
    (cleaner := Cleaner(tmp_path)).repair()
    with contextmanager(joined)(tmp_path, pci={"cleaner": cleaner.command}) as cloud:
        guest = Guest.boot(cloud, GPU, on="h2")
        lose_controller(cloud, restored=True)
        cloud.until(lambda: cloud.sql("SELECT id FROM device_cleanings WHERE state = 'done'"), "h1's GPU is clean")
        (tmp_path / "wipe").write_text(f"{(tmp_path / 'wipe').read_text()}sleep 2\n")
        assert recover(cloud, "--all") == 0
        assert (guest.running_on, len(guest.devices), len(cleaner.calls)) == (["h2"], 1, 2)


@pytest.mark.slow
def test_a_new_controller_withholds_the_drives_of_a_host_with_unknown_guests(tmp_path):
    cloud, wanted = JoinedCloud(tmp_path), {"pci_passthrough:alias": "NVME:1"}
    cloud.write_fleet(with_drives(DRIVE, {**DRIVE, "address": "0000:08:00.0"}))
    cloud.start()
    try:
        guest, deleted = Guest.boot(cloud, wanted), Guest.boot(cloud, wanted)
        own, [freed] = guest.devices, deleted.devices
        folder = deleted.disk.parent
        cloud.act(deleted.id, "forceDelete")
        cloud.until(lambda: not folder.exists(), "the deleted server's disk is erased")
        lose_controller(cloud)
        assert cloud.wait(cloud.boot(flavor(cloud, wanted)), "ACTIVE", "ERROR")["status"] == "ERROR"
        assert run(["adopt", "--yes", "--url", cloud.url]) == 0
        assert (guest.wait_stable(), guest.devices, list(unhealthy_devices(cloud))) == ("ACTIVE", own, [freed])
        request_cleaning(cloud, freed, by_hand=True).raise_for_status()
        cloud.update_resources("h1")
        assert Guest.boot(cloud, wanted).devices == {freed}
    finally:
        cloud.stop()


@pytest.mark.slow
def test_a_new_controller_does_not_bring_back_a_deleted_server(cloud, capsys):
    guest, deleted = (Guest.boot(cloud, {}, on="h2") for _ in range(2))
    folder = deleted.disk.parent
    cloud.delete(deleted.id)
    cloud.wait_gone(deleted.id)
    lose_controller(cloud)
    assert run(["adopt", "--yes", "--url", cloud.url]) == 0, capsys.readouterr()
    assert recover(cloud, "--all") == 0, capsys.readouterr()
    assert cloud.sql("SELECT uuid FROM instances") == [(guest.id,)]
    cloud.advance(days=2)
    cloud.update_resources("h2")
    assert f"jetbridge disks discard {folder.name} --host h2" in audit(cloud)
    assert recover(cloud, folder.name) == 0, capsys.readouterr()
    assert (deleted.wait_stable(), deleted.read()) == ("ACTIVE", deleted.id)


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    """A cloud with a guest on each host."""
    for cloud in joined(tmp_path_factory.mktemp("shared")):
        cloud.victim, cloud.own = Guest.boot(cloud, {}, on="h1"), Guest.boot(cloud, {}, on="h2")
        yield cloud


def forged_folder(cloud, server, change=lambda note: None):
    """Copy the folder of h2's guest, with a description that names ``server``. Return its name."""
    source = cloud.own.disk.parent
    folder = shutil.copytree(source, source.with_name(f"instance-{uuid4().hex[:8]}"), symlinks=True)
    (folder / "owner").write_text(server)
    note = json.loads((folder / NOTE_FILE).read_text().replace(cloud.own.id, server))
    change(note)
    (folder / NOTE_FILE).write_text(json.dumps(note))
    cloud.update_resources("h2")
    return folder.name


@pytest.mark.slow
def test_a_hosts_word_alone_does_not_replace_the_disk_of_another_hosts_server(shared, capsys):
    victim, name = shared.victim, forged_folder(shared, shared.victim.id)
    before = victim.disk, shared.show(victim.id)
    assert "The server is on host h1, and only this host says" in audit(shared)
    assert shared.client.post(f"{shared.url}/jetbridge/v1/disks/{name}/recover").status_code == 409
    assert (recover(shared, name), recover(shared, "--all", "--yes")) == (USAGE, 0)
    assert f"replaces that of server {victim.id} on host h1" in capsys.readouterr().err
    assert (victim.disk, shared.show(victim.id)) == before
    domain = shared.hypervisor("h2").domain_xml(shared.own.disk.parent.name)
    for own, forged in ((shared.own.id, victim.id), (shared.own.disk.parent.name, name)):
        domain = domain.replace(own, forged)
    shared.hypervisor("h2").define_domain(domain)
    shared.hypervisor("h2").start_domain(name)
    shared.update_resources("h2")
    assert (victim.do("os-stop"), victim.do("os-start")) == ("SHUTOFF", "ACTIVE")  # h2 cannot keep it off
    assert (recover(shared, name, "--yes"), victim.read()) == (0, shared.own.id)
    assert recover(shared, before[0].parent.name, "--host", "h1") == 0  # the database itself has kept that disk
    assert victim.read() == victim.id


def test_a_hosts_word_alone_neither_gets_nor_pins_an_image(shared, capsys):
    private = upload(shared, disk_format="aki", container_format="aki", owner="another")
    name = forged_folder(
        shared, str(uuid4()), lambda note: note["spec"]["image"]["properties"].update(kernel_id=private)
    )
    assert recover(shared, name) == USAGE
    assert f"host h2 can get image {private}, which belongs to project another" in capsys.readouterr().err
    assert list((shared.state / "sim").rglob(f"{private}*")) == []
    assert shared.client.delete(image_url(shared, private)).status_code == 204


def test_a_guests_definition_cannot_claim_the_volume_of_another_host(shared):
    owner = Guest.boot(shared, {}, on="h1")
    (volume := Volume.attached_with_marker(owner)).detach(owner)
    volume.wait("available")
    name = forged_folder(shared, server := str(uuid4()))
    disk = f"<disk><target dev='sdaa'/><alias name='ua-volume-{volume.id}'/></disk>"
    shared.hypervisor("h2").folders.store_definition(name, f"<domain><devices>{disk}</devices></domain>")
    shared.update_resources("h2")
    [warning] = post(shared, f"/jetbridge/v1/disks/{name}/recover", {})["warnings"]
    assert "is not stored on host h2" in warning
    guest = Guest(shared, server)
    assert (guest.wait_stable(), guest.host, volume.status) == ("ACTIVE", "h2", "available")


def test_a_hosts_volume_neither_grows_nor_pins_another_hosts_volume_on_its_word(shared):
    own, other = Volume.attached_with_marker(shared.own), Volume.attached_with_marker(Guest.boot(shared, {}, on="h1"))
    file, snapshot = own.file, str(uuid4())
    note = json.loads(file.with_suffix(".json").read_text())
    for volume_id in (snapshot, other.id):
        shutil.copy(file, file.with_stem(volume_id))
    file.with_name(f"{snapshot}.json").write_text(json.dumps({**note, "id": snapshot, "snapshot_of": other.id}))
    shared.hypervisor("h2").volumes.grow(own.id, 5000)
    shared.update_resources("h2")
    refusal = shared.client.post(f"{shared.url}/jetbridge/v1/disks/{snapshot}/recover")
    assert refusal.status_code == 409
    assert "on the same host" in refusal.text
    assert shared.sql("SELECT DISTINCT size_gb, snapshot_of FROM volumes") == [(1, None)]
    for volume_id in (snapshot, other.id):
        file.with_stem(volume_id).unlink()


def test_a_host_that_is_reserved_for_another_project_gets_no_volume_with_an_image(shared):
    aggregate = post(shared, "/compute/v2.1/os-aggregates", {"aggregate": {"name": "reserved"}})["aggregate"]
    path = f"/compute/v2.1/os-aggregates/{aggregate['id']}/action"
    post(shared, path, {"set_metadata": {"metadata": {"filter_tenant_id": "another"}}})
    for reserved, other in (("h1", "h2"), ("h2", "h1")):
        post(shared, path, {"add_host": {"host": reserved}})
        volume = Volume.create(shared, imageRef=shared.image())
        post(shared, path, {"remove_host": {"host": reserved}})
        assert shared.sql("SELECT host FROM volumes WHERE id = :id", id=volume.id) == [(other,)]
