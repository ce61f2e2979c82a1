"""The embedded Block Storage service: its API, quotas, capacity, folder and recovery."""

import shutil
import threading
import uuid
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from jetbridge.config.loader import load_settings
from jetbridge.config.settings import Settings
from jetbridge.errors import Conflict, Invalid
from jetbridge.model.volume import Connector
from jetbridge.service.backup import write_backup
from jetbridge.service.restore import restore_backup
from jetbridge.steps.observer import Moment
from jetbridge.virt.simulated.disks import read_data, write_data
from tests.system.conftest import on_every_database
from tests.system.support.block_storage import BlockStorage
from tests.system.support.clients import openstack_client
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.teams import Teams, with_users

pytestmark = pytest.mark.all_in_one

ONE_HOST = fleet(host("h1", [gpu(0x10)], disk_gb=100))
TWO_HOSTS = fleet(host("small", [], disk_gb=50), host("large", [], disk_gb=100))
HOST = "os-vol-host-attr:host"
SERVER, OTHER = str(uuid.UUID(int=1)), str(uuid.UUID(int=2))


def service_of(cloud):
    return cloud.service.app.state.services.volumes


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    with running(tmp_path_factory.mktemp("volumes"), ONE_HOST) as cloud:
        yield BlockStorage(cloud)


@pytest.fixture
def storage(shared):
    """A cloud that each test leaves without volumes, files or findings."""
    yield shared
    for volume in shared.ok("GET", "/volumes")["volumes"]:
        shared.delete(volume["id"], query="?cascade=true")
    shared.cloud.until(lambda: not shared.cloud.sql("SELECT id FROM volumes"), "the snapshots are gone")
    assert shared.leftovers() == shared.audit() == []


@pytest.mark.slow
def test_the_openstack_client_manages_volumes_snapshots_and_quotas(storage):
    with openstack_client(storage.cloud) as client:
        volume = client.json("volume", "create", "--size", "2", "--image", "tiny", "--property", "a=b", "data")["id"]
        storage.wait(volume)
        client.ok("volume", "set", "--size", "3", "data")
        storage.wait(volume)
        client.ok("volume", "set", "--name", "set", "--description", "text", "--property", "c=d", "data")
        client.ok("volume", "set", "--non-bootable", "--image-property", "hw_disk_bus=scsi", "set")
        client.ok("volume", "unset", "--property", "a", "set")
        shown = client.json("volume", "show", "set")
        assert (shown["size"], shown["description"], shown["properties"]) == (3, "text", {"c": "d"})
        assert shown["volume_image_metadata"].items() >= {"image_name": "tiny", "hw_disk_bus": "scsi"}.items()
        snapshot = client.json("volume", "snapshot", "create", "--volume", "set", "before")["id"]
        storage.wait(snapshot, noun="snapshot")
        client.ok("volume", "snapshot", "set", "--name", "old", "--property", "e=f", "before")
        assert [each["Name"] for each in client.json("volume", "snapshot", "list", "--long")] == ["old"]
        assert storage.wait(client.json("volume", "create", "--snapshot", "old", "copy")["id"])["size"] == 3
        storage.wait(client.json("volume", "create", "--source", "set", "--type", "local", "clone")["id"])
        assert [each["Name"] for each in client.json("volume", "list", "--long")] == ["clone", "copy", "set"]
        assert [each["Name"] for each in client.json("volume", "type", "list")] == ["local"]
        client.ok("quota", "set", "--gigabytes", "12", "admin")
        assert {"Resource": "gigabytes", "Limit": 12} in client.json("quota", "show")
        assert {"Name": "total_gigabytes_used", "Value": 12} in client.json("limits", "show", "--absolute")
        assert "gigabytes: requested 1" in client.refused("volume", "create", "--size", "1", "more")
        client.ok("quota", "delete", "--volume", "admin")
        assert "has 1 snapshots" in client.refused("volume", "delete", "set")
        client.ok("volume", "snapshot", "delete", "old")
        client.ok("volume", "delete", "set")
        storage.wait_gone(volume)
        assert "nova" in client.ok("availability", "zone", "list")


def test_a_snapshot_keeps_the_data_from_when_it_was_taken(storage):
    volume = storage.create(2, imageRef=storage.cloud.image())
    write_data(storage.file(volume), "first")
    snapshot = storage.snapshot(volume)
    write_data(storage.file(volume), "second")
    restored, clone = storage.create(None, snapshot_id=snapshot), storage.create(5, source_volid=volume)
    storage.delete(volume, query="?cascade=true")
    storage.wait_gone(snapshot, "snapshot")
    assert [read_data(storage.file(each)) for each in (restored, clone)] == ["first", "second"]
    shown = storage.show(restored)
    assert (shown["size"], shown["bootable"], shown["snapshot_id"]) == (2, "true", snapshot)
    assert shown["volume_image_metadata"]["image_id"] == storage.cloud.image()


def test_an_extend_keeps_the_data_and_never_shrinks(storage):
    volume = storage.create(2)
    write_data(storage.file(volume), "kept")
    storage.extend(volume, 4)
    assert storage.wait(volume)["size"] == 4
    assert read_data(storage.file(volume)) == "kept"
    assert storage.cloud.hypervisor("h1").volumes.size_gb(volume) == 4
    assert "only grow" in storage.refused(400, "POST", f"/volumes/{volume}/action", {"os-extend": {"new_size": 4}})


@pytest.mark.parametrize(
    ("fields", "status", "text"),
    [
        ({}, 400, "'size' is a required"),
        ({"size": 0}, 400, "volume.size"),
        ({"size": 2**30}, 400, "Give 1 to"),
        ({"size": 101}, 409, "100 GiB left"),
        ({"size": 1, "multiattach": True}, 400, "volume.multiattach"),
        ({"size": 1, "backup_id": "b"}, 400, "volume.backup_id"),
        ({"size": 1, "volume_type": "fast"}, 404, "Use local"),
        ({"size": 1, "imageRef": SERVER}, 400, "imageRef"),
        ({"snapshot_id": "../x"}, 404, "Snapshot ../x"),
        ({"size": 1, "imageRef": "a", "snapshot_id": "b"}, 400, "only one"),
    ],
)
def test_a_bad_request_creates_nothing(storage, fields, status, text):
    storage.cloud.update_resources("h1")
    assert text in storage.refused(status, "POST", "/volumes", {"volume": fields})
    assert storage.ok("GET", "/volumes") == {"volumes": []}


def test_lists_are_filtered_sorted_and_paged(storage):
    for name, size in (("b", 1), ("a", 3), ("c", 2)):
        storage.create(size, name=name, metadata={"odd": str(size % 2)})

    def names(query):
        return "".join(each["name"] for each in storage.ok("GET", f"/volumes/detail?{query}")["volumes"])

    assert [names(each) for each in ("", "sort=size:asc", "name=a", "metadata={'odd':'1'}")] == [
        "cab",
        "bca",
        "a",
        "ab",
    ]
    [link] = storage.ok("GET", "/volumes?limit=2&sort=name:asc")["volumes_links"]
    assert names(link["href"].partition("?")[2]) == "c"
    for query in ("colour=red", "sort=colour", "limit=-1", "marker=none", "metadata=("):
        assert "Invalid" in storage.refused(400, "GET", f"/volumes?{query}")
    assert storage.send("GET", "/volumes", headers={"OpenStack-API-Version": "volume 3.99"}).status_code == 406


@on_every_database
def test_only_one_of_many_servers_gets_a_volume_and_it_is_then_not_deleted(launch):
    storage = BlockStorage(launch(ONE_HOST))
    volume, service = storage.create(), service_of(storage.cloud)

    def reserve(number):
        with suppress(Invalid):
            return service.reserve(None, volume, str(uuid.UUID(int=number)))

    with ThreadPoolExecutor(6) as threads:
        [attachment] = filter(None, threads.map(reserve, range(6)))
    assert storage.show(volume)["status"] == "reserved"
    assert "server remove volume" in storage.refused(400, "DELETE", f"/volumes/{volume}")
    service.connect(None, attachment.id, Connector("h1", "/dev/vdb"))
    service.complete(None, attachment.id)
    assert [each["device"] for each in storage.wait(volume, "in-use")["attachments"]] == ["/dev/vdb"]
    assert "--force" in storage.refused(400, "POST", "/snapshots", {"snapshot": {"volume_id": volume}})
    assert storage.audit() == [f"{volume} is still attached to the deleted server {attachment.server_uuid}"]
    service.release(None, attachment.id)
    storage.delete(volume)


def test_a_volume_that_is_being_copied_is_not_attached_changed_or_deleted(launch):
    cloud = launch(ONE_HOST)
    storage, resume = BlockStorage(cloud), threading.Event()
    volume = storage.create()
    cloud.stop()
    cloud.start(lambda step, moment: (step, moment) == ("create-volume-file", Moment.RECORDED) and resume.wait(60))
    snapshot = storage.ok("POST", "/snapshots", {"snapshot": {"volume_id": volume}})["snapshot"]["id"]
    with pytest.raises(Invalid, match="being copied"):
        service_of(cloud).reserve(None, volume, SERVER)
    assert "being copied" in storage.refused(400, "POST", f"/volumes/{volume}/action", {"os-extend": {"new_size": 2}})
    assert "status creating" in storage.refused(400, "DELETE", f"/volumes/{volume}?cascade=true")
    resume.set()
    storage.wait(snapshot, noun="snapshot")


@on_every_database
def test_quotas_count_volumes_snapshots_and_their_sizes_under_concurrent_requests(launch, tmp_path):
    teams = Teams(launch(ONE_HOST, with_users(tmp_path)))
    ana = BlockStorage(teams.cloud, ("ana", "secret"))
    teams.limit(volumes=2, snapshots=1, gigabytes=7)
    with ThreadPoolExecutor(5) as threads:
        responses = list(threads.map(lambda _: ana.send("POST", "/volumes", {"volume": {"size": 2}}), range(5)))
    assert sorted(each.status_code for each in responses) == [202, 202, 403, 403, 403]
    volume = ana.wait(ana.ok("GET", "/volumes")["volumes"][0]["id"])["id"]
    ana.snapshot(volume)
    assert "snapshots: requested 1" in ana.refused(403, "POST", "/snapshots", {"snapshot": {"volume_id": volume}})
    growth = {"os-extend": {"new_size": 4}}
    assert "gigabytes: requested 2" in ana.refused(403, "POST", f"/volumes/{volume}/action", growth)
    assert teams.used().items() >= {"volumes": 2, "snapshots": 1, "gigabytes": 6}.items()
    BlockStorage(teams.cloud, ("bo", "secret")).create(10)


def test_volumes_and_servers_share_the_disk_of_a_host(launch):
    cloud = launch(ONE_HOST)
    storage, flavor = BlockStorage(cloud), cloud.flavor("big", {}, disk=40)

    def fits():
        flavors = cloud.client.get(f"{cloud.url}/jetbridge/v1/capacity").json()["flavors"]
        return next(each["fits"] for each in flavors if each["id"] == flavor)

    cloud.wait(cloud.boot(flavor), "ACTIVE")
    volume = storage.create(30)
    assert fits() == 0
    assert "30 GiB left" in storage.refused(409, "POST", "/volumes", {"volume": {"size": 31}})
    assert "disk" in cloud.wait(cloud.boot(flavor), "ERROR")["fault"]["message"].lower()
    storage.delete(volume)
    cloud.until(lambda: fits() == 1, "the space is free again")


def test_among_several_hosts_a_blank_volume_takes_the_host_of_its_first_server(launch):
    cloud = launch(TWO_HOSTS)
    storage, service = BlockStorage(cloud), service_of(cloud)
    blank, too_big, filled = storage.create(), storage.create(60), storage.create(imageRef=cloud.image())
    assert [storage.show(each)[HOST] for each in (blank, too_big, filled)] == [None, None, "large"]
    service.connect(None, service.reserve(None, blank, SERVER).id, Connector("small"))
    assert storage.show(blank)[HOST] == "small"
    with pytest.raises(Conflict, match="49 GiB left"):
        service.connect(None, service.reserve(None, too_big, OTHER).id, Connector("small"))
    server = cloud.wait(cloud.boot(cloud.flavor("f", {}), availability_zone="nova:small"), "ACTIVE")["id"]
    body = {
        "volume": {"size": 1, "imageRef": cloud.image()},
        "OS-SCH-HNT:scheduler_hints": {"local_to_instance": server},
    }
    assert storage.show(storage.ok("POST", "/volumes", body)["volume"]["id"])[HOST] == "small"


def test_a_copy_whose_source_is_deleted_first_fails_and_can_be_deleted(launch):
    cloud = launch(TWO_HOSTS)
    storage, resume = BlockStorage(cloud), threading.Event()
    cloud.stop()
    cloud.start(lambda step, moment: (step, moment) == ("create-volume-file", Moment.RECORDED) and resume.wait(60))
    blank, server = storage.create(), cloud.wait(cloud.boot(cloud.flavor("f", {})), "ACTIVE")["id"]
    body = {"volume": {"source_volid": blank}, "OS-SCH-HNT:scheduler_hints": {"local_to_instance": server}}
    copy = storage.ok("POST", "/volumes", body)["volume"]["id"]
    storage.delete(blank)
    resume.set()
    assert f"source {blank} was deleted" in storage.wait(copy, "error")["fault"]
    storage.delete(copy)


def test_a_host_with_volumes_stays_until_an_admin_force_deletes_them(launch):
    cloud = launch(TWO_HOSTS)
    storage = BlockStorage(cloud)
    volume = storage.create(imageRef=cloud.image())
    cloud.reload(fleet(host("small", [], disk_gb=50)))
    [service] = cloud.client.get("/os-services?host=large").json()["services"]
    refusal = cloud.client.delete(f"/os-services/{service['id']}")
    assert refusal.status_code == 409
    assert volume in refusal.text
    storage.delete(volume, query="?force=true")
    assert storage.file(volume).exists()
    assert cloud.client.delete(f"/os-services/{service['id']}").status_code == 204


@pytest.mark.slow
@pytest.mark.parametrize("mount_point_stays", [False, True])
def test_nothing_is_created_or_forgotten_while_the_disk_is_not_mounted(launch, tmp_path, mount_point_stays):
    folder, unmounted = tmp_path / "disk", tmp_path / "unmounted"
    folder.mkdir()
    cloud = launch(ONE_HOST, Settings(volume_dir=folder))
    storage = BlockStorage(cloud)
    kept, deleted = storage.create(), storage.create()
    folder.rename(unmounted)
    if mount_point_stays:
        folder.mkdir()
    failed = storage.ok("POST", "/volumes", {"volume": {"size": 1}})["volume"]["id"]
    assert "Mount its disk" in storage.wait(failed, "error")["fault"]
    storage.delete(failed)
    storage.extend(kept, 2)
    assert "Mount its disk" in storage.wait(kept)["fault"]
    storage.ok("DELETE", f"/volumes/{deleted}")
    cloud.until(lambda: "Mount its disk" in storage.show(deleted).get("fault", ""), "the delete has failed")
    cloud.stop()
    cloud.start()
    assert "Mount its disk" in storage.refused(409, "POST", "/volumes", {"volume": {"size": 1}})
    assert ["Mount its disk" in each for each in storage.audit()] == [True]
    assert cloud.wait(cloud.boot(cloud.flavor("f", {})), "ACTIVE")
    assert list(folder.glob("*")) == []
    assert folder.exists() == mount_point_stays
    unmounted.replace(folder)
    cloud.agent("h1").periodic()
    storage.wait_gone(deleted)
    assert [each.stem for each in folder.glob("*.raw")] == [kept]
    assert storage.show(kept)["size"] == 1
    assert storage.audit() == []


def test_a_folder_on_another_file_system_has_its_own_capacity(launch, tmp_path):
    with TemporaryDirectory(dir="/dev/shm") as folder:
        cloud = launch(fleet(host("h1", [], disk_gb=10**6)), Settings(volume_dir=Path(folder), min_free_disk_mb=0))
        size = shutil.disk_usage(folder).total >> 30
        assert f" {size} GiB left" in BlockStorage(cloud).refused(
            409, "POST", "/volumes", {"volume": {"size": size + 1}}
        )


def test_a_restore_loses_no_volume(launch, tmp_path):
    cloud = launch(ONE_HOST, with_users(tmp_path))
    ana, admin = BlockStorage(cloud, ("ana", "secret")), BlockStorage(cloud, ("admin", "secret"))
    grown, deleted = ana.create(), ana.create()
    manifest = write_backup(tmp_path / "backup", cloud.state, {}, None, lambda text: None, None)
    assert any("volumes" in each for each in manifest.left_out)
    ana.extend(grown, 3)
    ana.delete(deleted)
    later = ana.create(2, name="later", metadata={"a": "b"})
    write_data(ana.file(later), "results")
    snapshot = ana.snapshot(later)
    unknown_file = ana.file(later).with_stem(SERVER)
    shutil.copy(ana.file(later), unknown_file)
    cloud.stop()
    restore_backup(tmp_path / "backup", cloud.state, lambda text: None)
    cloud.start()
    assert ana.show(grown)["size"] == 3
    assert (
        ana.show(later).items() >= {"name": "later", "size": 2, "metadata": {"a": "b"}, "status": "available"}.items()
    )
    assert read_data(ana.file(ana.create(None, snapshot_id=snapshot))) == "results"
    BlockStorage(cloud, ("bo", "secret")).refused(404, "GET", f"/volumes/{later}")
    assert [each.split(".")[0] for each in admin.audit()] == [
        f"{SERVER} is not in the database, and is left alone",
        f"{deleted} has no file",
    ]
    ana.delete(deleted)
    assert unknown_file.exists()


@pytest.mark.parametrize(
    ("section", "text"),
    [
        ("auth_type = password\nusername = nova", "needs auth_url and password and project_name"),
        ("username = nova", "needs endpoint_override"),
        ("auth_type = v3applicationcredential", "write none, http_basic or password"),
        ("endpoint_override = controller", "not the URL of a service"),
    ],
)
def test_an_incomplete_cinder_section_refuses_only_volume_requests(launch, tmp_path, section, text):
    (tmp_path / "jetbridge.conf").write_text(f"[cinder]\n{section}\n")
    cloud = launch(ONE_HOST, load_settings([tmp_path / "jetbridge.conf"]).settings)
    server = cloud.wait(cloud.boot(cloud.flavor("f", {})), "ACTIVE")["id"]
    response = cloud.client.post(
        f"/servers/{server}/os-volume_attachments", json={"volumeAttachment": {"volumeId": OTHER}}
    )
    assert response.status_code == 503
    assert text in response.text
    assert "[cinder]" in BlockStorage(cloud).refused(404, "POST", "/volumes", {"volume": {"size": 1}})
    cloud.delete(server)
    cloud.wait_gone(server)


def test_the_summary_counts_volumes_but_not_snapshots(storage):
    storage.snapshot(storage.create(2, metadata={"job": "a"}))
    storage.create(3, metadata={"job": "b"})
    summary = storage.ok("GET", "/volumes/summary")["volume-summary"]
    assert summary == {"total_count": 2, "total_size": 5, "metadata": {"job": ["a", "b"]}}


def test_a_missing_feature_is_refused_with_its_alternative(storage):
    volume = storage.create()
    assert "jetbridge export" in storage.refused(400, "POST", "/backups", {"backup": {"volume_id": volume}})
    assert storage.ok("GET", "/backups/detail") == {"backups": []}
    assert "create --snapshot" in storage.refused(400, "POST", f"/volumes/{volume}/action", {"revert": {}})
