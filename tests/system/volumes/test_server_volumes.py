"""Attaching and detaching volumes, and booting from them."""

from __future__ import annotations

import json
from concurrent.futures import ThreadPoolExecutor

import pytest

from jetbridge import limits
from jetbridge.compute.operations import volumes as volume_steps
from jetbridge.virt.guest import parse_domain
from jetbridge.virt.simulated.disks import read_data
from tests.system.conftest import deployed, on_every_database
from tests.system.support.cloud import fleet, host
from tests.system.support.journeys import parents, wait_for_spans
from tests.system.support.moves import Guest, check_agreement, delete_all
from tests.system.support.volumes import (
    GPU,
    Volume,
    boot,
    check_attachments,
    create,
    held_volumes,
    hosts,
    new,
    volume_files,
)

UNKNOWN = "11111111-2222-4333-8444-555555555555"


@pytest.fixture(scope="module")
def shared(request, tmp_path_factory):
    with deployed(request, tmp_path_factory.mktemp("volumes"), hosts()) as cloud:
        cloud.wait_hosts_reported()
        yield cloud


@pytest.fixture
def cloud(shared):
    yield shared
    check_agreement(shared)
    check_attachments(shared)
    delete_all(shared)
    check_attachments(shared)


def version(minor):
    return {"OpenStack-API-Version": f"compute 2.{minor}"}


@pytest.mark.parametrize("action", [None, "os-stop", "pause", "shelve"])
def test_data_passes_from_one_server_to_the_next(cloud, action):
    first, second = Guest.boot(cloud, GPU), Guest.boot(cloud, GPU)
    volume = Volume.attached_with_marker(first)
    for guest in (first, second) if action else ():
        guest.do(action)
    assert volume.attach(second).status_code == 400
    assert cloud.client.delete(volume.url).status_code == 400
    assert volume.detach(first).status_code == 202
    assert (volume.status, Volume.of(first), held_volumes(cloud)) == ("available", [], set())
    assert volume.attach(second).status_code == 200
    assert volume.status == "in-use"
    if action:
        second.do({"os-stop": "os-start", "pause": "unpause", "shelve": "unshelve"}[action])
    assert (volume.read_in(second), volume.status) == (volume.id, "in-use")


def test_an_attachment_has_the_fields_of_its_microversion(cloud):
    guest, volume = Guest.boot(cloud, {}), Volume.create(cloud)
    path = f"/servers/{guest.id}/os-volume_attachments"
    for minor, field in ((48, {"tag": "data"}), (78, {"delete_on_termination": True})):
        body = {"volumeAttachment": {"volumeId": volume.id, **field}}
        assert cloud.client.post(path, json=body, headers=version(minor)).status_code == 400
    first = {"id": volume.id, "serverId": guest.id, "volumeId": volume.id, "device": "/dev/sda"}
    later = {**first, "tag": "data", "delete_on_termination": False}
    assert volume.attach(guest, tag="data", device="/dev/vdz").json() == {"volumeAttachment": later}
    for minor, shown in ((1, first), (70, {**first, "tag": "data"}), (88, later)):
        assert cloud.client.get(path, headers=version(minor)).json() == {"volumeAttachments": [shown]}
    newest = cloud.client.get(f"{path}/{volume.id}", headers=version(89)).json()["volumeAttachment"]
    assert newest.keys() == later.keys() - {"id"} | {"attachment_id", "bdm_uuid"}
    assert [(newest["attachment_id"],)] == cloud.sql("SELECT id FROM volume_attachments")
    assert cloud.client.get(path, params={"offset": 1}).json() == {"volumeAttachments": []}
    old = cloud.client.get(f"/servers/{guest.id}", headers=version(2)).json()["server"]
    assert old["os-extended-volumes:volumes_attached"] == [{"id": volume.id}]


def test_only_volumes_with_delete_on_termination_are_deleted_with_their_server(cloud):
    guest = Guest.boot(cloud, {})
    kept, doomed, changed = (
        Volume.attached_with_marker(guest, delete_on_termination=flag) for flag in (False, True, False)
    )
    detached = Volume.attached_with_marker(guest, delete_on_termination=True)
    detached.detach(guest)
    path = f"/servers/{guest.id}/os-volume_attachments/{changed.id}"
    for fields, status in (({"volumeId": kept.id}, 400), ({"tag": "x"}, 400), ({"delete_on_termination": True}, 202)):
        response = cloud.client.put(path, json={"volumeAttachment": {"volumeId": changed.id, **fields}})
        assert response.status_code == status, response.text
    cloud.delete(guest.id)
    cloud.wait_gone(guest.id)
    assert (kept.status, detached.status) == ("available", "available")
    assert not {doomed.wait("gone").id, changed.wait("gone").id} & volume_files(cloud).keys()
    assert read_data(kept.file) == kept.id


@pytest.mark.slow
def test_volumes_that_are_attached_at_once_share_one_controller_and_keep_their_addresses(cloud):
    guest, volumes = Guest.boot(cloud, GPU), [Volume.create(cloud) for _ in range(8)]
    with ThreadPoolExecutor(4) as pool:
        assert {each.status_code for each in pool.map(lambda volume: volume.attach(guest), volumes)} == {200}
    volumes.pop(0).detach(guest)

    def places():
        domain = parse_domain(guest.xml)
        assert [each.model for each in domain.controllers if each.kind == "scsi"] == ["virtio-scsi"]
        return {disk.serial: (disk.target, disk.address, disk.format) for disk in domain.disks if disk.serial}

    before = places()
    assert before.keys() == {each.id for each in volumes}
    assert {place[2] for place in before.values()} == {"raw"}
    guest.do("reboot", {"type": "HARD"})
    assert (places(), guest.message) == (before, "")
    assert cloud.client.get(f"{cloud.url}/jetbridge/v1/audit").json()["findings"] == []


@pytest.mark.ci
@pytest.mark.slow
@on_every_database
def test_of_several_servers_that_ask_for_a_volume_at_once_one_gets_it(launch):
    cloud = launch(hosts())
    guests, volume = [Guest.boot(cloud, {}) for _ in range(3)], Volume.create(cloud)
    with ThreadPoolExecutor(3) as pool:
        assert sorted(each.status_code for each in pool.map(volume.attach, guests)) == [200, 400, 400]
    check_attachments(cloud)


def test_the_journey_of_an_attach_shows_the_volume_service_and_libvirt(cloud):
    guest = Guest.boot(cloud, {})
    Volume.attached_with_marker(guest)
    caused_by = parents(wait_for_spans(cloud, guest.id, "complete_attachment", "attach_device"))
    calls = ("create_attachment", "connect_attachment", "attach_device", "complete_attachment")
    assert [caused_by[each] for each in calls] == [
        "connect-volumes",
        "connect-volumes",
        "plug-volume",
        "settle-volumes",
    ]


def test_refusals_name_the_cause(cloud):
    guest, other = Guest.boot(cloud, {}), Guest.boot(cloud, {}, on="h2")
    volume = Volume.attached_with_marker(guest)
    assert Volume(cloud, UNKNOWN).attach(guest).status_code == 404
    assert volume.detach(other).status_code == 404
    guest.resize({}, ram=1024)
    assert "confirmed or reverted" in volume.detach(guest).text
    guest.do("confirmResize")


def test_a_failed_attach_frees_the_volume_and_never_deletes_it(launch):
    cloud = launch(hosts(fail={"attach_device": {"error": "No more available PCI slots", "times": 1}}))
    guest, volume = Guest.boot(cloud, {}), Volume.create(cloud)
    refused = volume.attach(guest, delete_on_termination=True)
    assert (refused.status_code, volume.status, Volume.of(guest)) == (409, "available", [])
    assert "Stop the server" in refused.text
    assert volume.attach(guest).status_code == 200
    check_attachments(cloud)


@pytest.mark.slow
@pytest.mark.all_in_one
def test_a_volume_stays_attached_until_the_guest_has_released_it(launch, monkeypatch):
    monkeypatch.setattr(volume_steps, "UNPLUG_SECONDS", 0.1)
    cloud = launch(hosts(deaf=True))
    guest = Guest.boot(cloud, {})
    volume = Volume.attached_with_marker(guest)
    refused = volume.detach(guest)
    assert (refused.status_code, volume.status) == (409, "in-use")
    assert "did not give back" in refused.text
    check_attachments(cloud)
    guest.do("os-stop")
    assert (volume.detach(guest).status_code, volume.status) == (202, "available")


def test_the_event_volume_extended_reaches_the_running_guest(cloud):
    guest = Guest.boot(cloud, {})
    volume = Volume.attached_with_marker(guest)
    events = [{"name": "volume-extended", "server_uuid": guest.id, "tag": tag} for tag in (volume.id, UNKNOWN)]
    response = cloud.client.post("/os-server-external-events", json={"events": events})
    assert [each["code"] for each in response.json()["events"]] == [200, 400]
    check_agreement(cloud)
    calls = map(json.loads, (cloud.state / "sim/h1/journal.jsonl").read_text().splitlines())
    assert [each["size"] for each in calls if each["call"] == "resize_volume"] == [str(1024**3)]


def test_a_late_event_never_shrinks_a_volume(cloud):
    guest = Guest.boot(cloud, {})
    volume = Volume.attached_with_marker(guest)
    event = {"name": "volume-extended", "server_uuid": guest.id, "tag": volume.id}
    for size in (3, 2):  # the size that the API reads for each event
        cloud.execute_sql("UPDATE volumes SET size_gb = :size WHERE id = :id", size=size, id=volume.id)
        cloud.client.post("/os-server-external-events", json={"events": [event]}).raise_for_status()
        cloud.until(
            lambda: not cloud.sql("SELECT id FROM builds WHERE state IN ('queued', 'running')"), "the event is applied"
        )
    calls = map(json.loads, (cloud.state / "sim/h1/journal.jsonl").read_text().splitlines())
    assert [each["size"] for each in calls if each["call"] == "resize_volume"][-2:] == [str(3 * 1024**3)] * 2
    cloud.execute_sql("UPDATE volumes SET size_gb = 3 WHERE id = :id", id=volume.id)


@pytest.mark.slow
def test_a_new_server_gets_existing_and_new_volumes_on_the_host_of_its_data(cloud):
    writer = Guest.boot(cloud, {}, on="h2")
    volume = Volume.attached_with_marker(writer)
    volume.detach(writer)
    request = {"snapshot": {"volume_id": volume.id}}
    snapshot = cloud.client.post(f"{cloud.url}/volume/v3/snapshots", json=request).json()["snapshot"]["id"]
    check_agreement(cloud)
    copier = boot(cloud, {"source_type": "snapshot", "uuid": snapshot})
    assert (copier.host, Volume.of(copier)[0].read_in(copier)) == ("h2", volume.id)
    guest = boot(cloud, volume.mapping(), new("blank", delete_on_termination=True))
    existing, blank = Volume.of(guest)
    assert (guest.host, existing.read_in(guest), blank.read_in(guest), blank.status) == ("h2", volume.id, "", "in-use")


def test_a_server_boots_from_a_volume_and_takes_no_root_disk(cloud):
    guest = boot(cloud, new("image", uuid=cloud.image(), boot_index="0"), image=False, specs=GPU)
    (root,) = Volume.of(guest)
    (disk,) = parse_domain(guest.xml).disks
    assert (disk.target, disk.serial, cloud.show(guest.id)["image"]) == ("vda", root.id, "")
    assert cloud.sql("SELECT root_gb FROM instances WHERE uuid = :uuid", uuid=guest.id) == [(0,)]
    root.write("system")
    assert "root device" in root.detach(guest).text
    for action, argument in (("createImage", {"name": "x"}), ("rebuild", {"imageRef": cloud.image()})):
        response = cloud.client.post(f"/servers/{guest.id}/action", json={action: argument})
        assert response.status_code == 400
        assert "boots from a volume" in response.text
    images = cloud.sql("SELECT id FROM images")
    guest.resize(GPU, disk=0)
    for action in ("confirmResize", "os-stop", "jetbridge:release", "os-start", "shelve"):
        guest.do(action)
    assert cloud.sql("SELECT id FROM images") == images
    assert (guest.do("unshelve"), root.read_in(guest), len(parse_domain(guest.xml).disks)) == ("ACTIVE", "system", 1)
    cloud.delete(guest.id)
    cloud.wait_gone(guest.id)
    assert root.read_in(boot(cloud, root.mapping(boot_index=0), image=False)) == "system"


@pytest.mark.slow
def test_a_boot_volume_brings_the_properties_of_its_image(cloud):
    body = {"disk_format": "raw", "container_format": "bare", "hw_disk_bus": "scsi", "hw_firmware_type": "uefi"}
    image = cloud.client.post(f"{cloud.url}/image/v2/images", json=body).json()["id"]
    octets = {"Content-Type": "application/octet-stream"}
    cloud.client.put(f"{cloud.url}/image/v2/images/{image}/file", content=b"x" * 512, headers=octets)
    root = Volume.create(cloud, imageRef=image)
    cloud.client.delete(f"{cloud.url}/image/v2/images/{image}").raise_for_status()
    guest = boot(cloud, root.mapping(boot_index=0), new("blank"), image=False)
    domain = parse_domain(guest.xml)
    assert (domain.uefi, [disk.bus for disk in domain.disks]) == (True, ["scsi", "scsi"])
    listed = cloud.client.get(f"/servers/{guest.id}/os-volume_attachments").json()["volumeAttachments"]
    assert [each["device"] for each in listed] == ["/dev/sda", "/dev/sdb"]
    with open(domain.nvram, "w") as variables:
        variables.write("boot entries")
    guest.do("shelve")
    other = Guest.boot(cloud, {})
    other.do("shelve")
    cloud.delete(other.id)  # the conductor then deletes the firmware state and images that no server needs
    cloud.until(lambda: not cloud.sql("SELECT id FROM images WHERE name LIKE '%-shelved'"), "it has cleaned up")
    guest.do("unshelve")
    with open(parse_domain(guest.xml).nvram) as variables:
        assert variables.read() == "boot entries"
    assert cloud.sql("SELECT name FROM shelved_firmware") == []


def test_a_failed_build_frees_its_volumes_and_deletes_only_those_made_for_it(launch):
    cloud = launch(hosts(fail={"start_domain": {"error": "injected", "times": 9}}))
    volume = Volume.create(cloud)
    mappings = volume.mapping(delete_on_termination=True), new("blank", delete_on_termination=True)
    guest = boot(cloud, *mappings, host="h1", status="ERROR")
    assert (volume.status, Volume.of(guest)) == ("available", [])
    cloud.delete(guest.id)
    cloud.wait_gone(guest.id)
    check_agreement(cloud)
    assert volume_files(cloud).keys() == {volume.id}


@pytest.mark.slow
def test_a_build_chooses_a_host_on_which_its_new_volume_fits(launch):
    cloud = launch(fleet(host("h1", [], disk_gb=10, memory_mb=1 << 20), host("h2", [], disk_gb=100, memory_mb=4096)))
    guest = boot(cloud, new("blank", volume_size=50))
    assert cloud.sql("SELECT attempts FROM builds WHERE kind = 'build'") == [(0,)]
    assert (guest.host, [each.status for each in Volume.of(guest)]) == ("h2", ["in-use"])


def test_invalid_mappings_are_refused_and_change_nothing(cloud):
    volume = Volume.create(cloud)
    cases = [
        ("is not bootable", [volume.mapping(boot_index=0)], {"image": False}),
        ("imageRef provided: it is empty", [volume.mapping()], {"image": False}),
        ("differs from imageRef", [volume.mapping(boot_index=0)], {}),
        ("named twice", [volume.mapping()] * 2, {}),
        ("cannot share", [volume.mapping()], {"max_count": 2}),
        ("volume_size=5", [volume.mapping(volume_size=5)], {}),
        ("disk_bus='ide'", [volume.mapping(disk_bus="ide")], {}),
        ("device_type", [volume.mapping(device_type="cdrom")], {}),
        ("needs volume_size", [new("blank", volume_size=None)], {}),
        ("source_type='blank'", [new("blank", destination_type="local")], {}),
        ("could not be found", [new("snapshot", uuid=UNKNOWN)], {}),
        ("at most 64", [new("blank")] * (limits.SERVER_VOLUMES.maximum + 1), {}),
    ]
    for expected, mappings, options in cases:
        response = create(cloud, *mappings, **options)
        assert (response.status_code, expected in response.text) == (400, True), response.text
    assert (volume.status, cloud.client.get("/servers").json()["servers"]) == ("available", [])
