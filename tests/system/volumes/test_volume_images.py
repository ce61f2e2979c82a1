"""A volume becomes an image, and Packer's ``os-detach`` frees the boot volume of a stopped server for that."""

import threading

import pytest

from jetbridge.cli.main import run
from jetbridge.steps.observer import Moment
from jetbridge.virt.guest.volumes import slots_of
from jetbridge.virt.simulated.disks import read_data, write_data
from tests.system.support.block_storage import BlockStorage
from tests.system.support.clients import openstack_client
from tests.system.support.cloud import new_cloud, running
from tests.system.support.moves import Guest, check_audit
from tests.system.support.volumes import GPU, Volume, boot, hosts, new

UPLOAD = {"os-volume_upload_image": {"image_name": "refused"}}


@pytest.fixture(scope="module")
def storage(tmp_path_factory):
    with running(tmp_path_factory.mktemp("state"), hosts()) as cloud:
        cloud.wait_hosts_reported()
        yield BlockStorage(cloud)


def test_the_image_has_the_volumes_data_and_its_images_properties(storage):
    volume = storage.create(2, imageRef="tiny")
    write_data(storage.file(volume), "drivers")
    metadata = {"os_distro": "debian", "min_ram": "256", "owner": "somebody", "instance_uuid": volume}
    storage.ok("POST", f"/volumes/{volume}/action", {"os-set_image_metadata": {"metadata": metadata}})
    image = storage.upload(volume, force=True)
    assert "fault" not in storage.wait(volume)
    shown = storage.image(image)
    expected = {"status": "active", "visibility": "private", "os_distro": "debian", "min_ram": 256, "min_disk": 2}
    assert shown.items() >= (expected | {"owner": storage.show(volume)["os-vol-tenant-attr:tenant_id"]}).items()
    assert not shown.keys() & {"image_id", "image_name", "instance_uuid"}
    assert read_data(storage.file(storage.create(2, imageRef=image))) == "drivers"
    assert not [name for name in storage.leftovers() if "staging" in name]
    storage.cloud.client.delete(f"{storage.cloud.url}/image/v2/images/{image}").raise_for_status()


def test_a_refused_or_failed_upload_leaves_no_image(storage, tmp_path):
    cloud, volume = storage.cloud, storage.create(imageRef="tiny")
    path, quota = f"/volumes/{volume}/action", f"{cloud.url}/jetbridge/v1/quotas/admin"
    assert "never been attached" in storage.refused(400, "POST", f"/volumes/{storage.create()}/action", UPLOAD)
    assert "qcow2" in storage.refused(
        400, "POST", path, {"os-volume_upload_image": {"image_name": "a", "disk_format": "vdi"}}
    )
    cloud.client.put(quota, json={"limits": {"image_size_total": 1000}}).raise_for_status()
    assert "image_size_total" in storage.send("POST", path, UPLOAD).text
    cloud.client.put(quota, json={"limits": {"image_size_total": -1}}).raise_for_status()

    file = storage.file(volume)
    file.rename(tmp_path / "away")
    image = storage.upload(volume, protected=True)
    assert "has no file" in storage.wait(volume)["fault"]
    assert storage.image(image) is None
    (tmp_path / "away").rename(file)

    Volume(cloud, volume).attach(Guest.boot(cloud, {})).raise_for_status()
    assert "volume create --source" in storage.refused(400, "POST", path, UPLOAD)
    assert cloud.sql("SELECT name FROM images") == [("tiny",)]


@pytest.mark.parametrize("specs", [GPU, {**GPU, "jetbridge:release_on_stop": "true"}], ids=["stopped", "released"])
def test_os_detach_frees_the_boot_volume_of_a_stopped_server_which_starts_again_once_it_is_attached(storage, specs):
    cloud = storage.cloud
    root = new("image", uuid=cloud.image(), boot_index=0, delete_on_termination=True)
    guest = boot(cloud, root, image=False, specs=specs)
    [volume] = Volume.of(guest)
    detach = ("POST", f"/volumes/{volume.id}/action", {"os-detach": {}})
    assert "is not stopped" in storage.refused(409, *detach)
    guest.do("os-stop")
    storage.ok(*detach)
    assert volume.status == "available"
    for action in ({"os-start": None}, {"reboot": {"type": "HARD"}}, {"migrate": None}):
        response = cloud.client.post(f"/servers/{guest.id}/action", json=action)
        assert response.status_code == 409
        assert "no longer has its boot volume" in response.text
    check_audit(cloud)
    data = Volume.create(cloud)
    for each in data, volume:
        each.attach(guest).raise_for_status()
    guest.do("os-start")
    assert slots_of(guest.xml) == {volume.id: None, data.id: 0}
    check_audit(cloud)
    guest.do("os-stop")
    storage.ok(*detach)
    cloud.delete(guest.id)
    cloud.wait_gone(guest.id)
    assert (volume.status, cloud.owned_addresses(guest.id)) == ("available", [])


@pytest.mark.slow
def test_the_openstack_client_makes_an_image_of_a_volume(storage):
    volume = storage.create(name="system", imageRef="tiny")
    with openstack_client(storage.cloud) as client:
        client.ok("image", "create", "--volume", "system", "--disk-format", "qcow2", "golden")
        storage.wait(volume)
        assert client.json("image", "show", "golden")["status"] == "active"
        client.ok("image", "delete", "golden")


@pytest.mark.slow
@pytest.mark.all_in_one
def test_an_uploading_volume_cannot_change_and_a_restore_cancels_its_upload(tmp_path):
    cloud, resume = new_cloud(tmp_path), threading.Event()
    cloud.write_fleet(hosts())
    cloud.start(lambda step, moment: (step, moment) == ("upload-volume-file", Moment.RECORDED) and resume.wait(60))
    archive, storage = [str(tmp_path / "backup.tar.gz"), "--state-dir", str(cloud.state)], BlockStorage(cloud)
    try:
        guest, volume = Guest.boot(cloud, {}), storage.create(imageRef="tiny")
        image = storage.upload(volume)
        assert "uploading" in Volume(cloud, volume).attach(guest).text
        assert "uploading" in storage.refused(400, "DELETE", f"/volumes/{volume}")
        assert run(["backup", *archive, "--force"]) == 0
        resume.set()
        storage.wait(volume)
        cloud.stop()
        assert run(["restore", *archive, "--yes"]) == 0
        cloud.start()
        assert (storage.show(volume)["status"], storage.image(image)) == ("available", None)
    finally:
        resume.set()
        cloud.stop()
