"""A server that is restored as a new one can be rescued and rebuilt without naming an image."""

import pytest

from tests.system.support.backups import nightly as nightly
from tests.system.support.cloud import running
from tests.system.support.moves import Guest, check_audit
from tests.system.support.transfers import archive_of, leftovers, restore_as_new
from tests.system.support.volumes import Volume, hosts

pytestmark = pytest.mark.all_in_one


@pytest.fixture
def cloud(tmp_path):
    with running(tmp_path, hosts()) as started:
        yield started


def image_of(guest):
    return guest.cloud.show(guest.id)["image"]["id"]


def images(cloud):
    return {each["id"] for each in cloud.client.get(f"{cloud.url}/image/v2/images").json()["images"]}


def delete(guest):
    guest.cloud.client.delete(f"/servers/{guest.id}").raise_for_status()
    guest.cloud.until(lambda: guest.cloud.client.get(f"/servers/{guest.id}").status_code == 404, "it is deleted")


def restored(cloud, content, origin):
    result = restore_as_new(cloud, content, origin=origin.id).raise_for_status().json()["import"]
    copy = Guest(cloud, result["id"])
    assert copy.wait_stable() == "ACTIVE"
    return copy, result["warnings"]


def check_rescue_and_rebuild(guest):
    assert guest.do("rescue", {}) == "RESCUE"
    assert guest.do("unrescue") == "ACTIVE"
    assert guest.do("rebuild", {"imageRef": image_of(guest)}) == "ACTIVE"


def rebuild_from_a_snapshot(guest):
    before = images(guest.cloud)
    guest.do("createImage", {"name": "snapshot"})
    (snapshot,) = images(guest.cloud) - before
    guest.do("rebuild", {"imageRef": snapshot})
    return snapshot


def test_it_gets_the_image_of_the_deleted_server_and_keeps_its_own_data(cloud):
    guest = Guest.boot(cloud, {})
    content, image, before = archive_of(guest), image_of(guest), images(cloud)
    delete(guest)
    copy, _ = restored(cloud, content, guest)
    assert image_of(copy) == image
    assert images(cloud) == before
    for action in ("migrate", "confirmResize", "shelve", "unshelve"):
        copy.do(action)
        assert action == "shelve" or copy.read() == guest.id
    check_rescue_and_rebuild(copy)


def test_without_that_image_only_its_own_disks_become_images(cloud):
    guest = Guest.boot(cloud, {})
    volume, snapshot = Volume.attached_with_marker(guest), rebuild_from_a_snapshot(guest)
    guest.write("saved")
    content = archive_of(guest)
    delete(guest)
    cloud.client.delete(f"{cloud.url}/image/v2/images/{snapshot}").raise_for_status()
    before = images(cloud)
    assert "truncated" in restore_as_new(cloud, content[:-2000], origin=guest.id).text
    assert images(cloud) == before
    assert leftovers(cloud.state) == []

    copy, _ = restored(cloud, content, guest)
    assert images(cloud) - before == {image_of(copy)}
    assert copy.read() == "saved"
    assert Volume.of(copy)[0].read_in(copy) == volume.id
    second, _ = restored(cloud, archive_of(copy), copy)
    assert image_of(second) != image_of(copy)  # that one is deleted with its server
    check_rescue_and_rebuild(copy)
    check_audit(cloud)


def test_it_does_not_get_the_image_of_a_later_rebuild(cloud):
    guest = Guest.boot(cloud, {})
    content = archive_of(guest)
    later = rebuild_from_a_snapshot(guest)
    copy, _ = restored(cloud, content, guest)
    assert image_of(copy) in images(cloud) - {later}


@pytest.mark.slow
def test_the_command_gives_it_an_image_and_restores_it_without_one_if_the_quota_is_full(nightly):
    cloud, guest = nightly.cloud, nightly.boot("vm", "admin")
    nightly.set_up()
    nightly.night()
    assert image_of(Guest(cloud, nightly("restore", guest.id, "--json")["id"])) == image_of(guest)

    rebuild_from_a_snapshot(guest)
    nightly.client("quota", "set", "admin", "image_size_total=0")
    result = nightly("restore", guest.id, "--json")
    assert "The server gets no image" in str(result["warnings"])
    assert Guest(cloud, result["id"]).read() == "vm"
