"""The image of a snapshot that will never get data is deleted. Other queued images stay."""

from uuid import uuid4

import pytest

from jetbridge.conductor import orphans
from jetbridge.image.snapshots import Snapshots
from tests.connections import connected
from tests.system.support.cloud import fleet, host, running
from tests.system.support.moves import Guest, post

pytestmark = pytest.mark.all_in_one


@pytest.fixture(scope="module")
def guest(tmp_path_factory):
    with running(tmp_path_factory.mktemp("snapshots"), fleet(host("h1", []))) as cloud:
        yield Guest.boot(cloud, {})


@pytest.mark.parametrize("store", ["embedded", "glance"])
def test_only_an_old_empty_snapshot_of_an_own_idle_server_is_deleted(guest, store):
    cloud = guest.cloud
    settings = connected(glance={"endpoint_override": f"{cloud.url}/image" if store == "glance" else None})
    origin = {"image_type": "snapshot", "instance_uuid": guest.id, "base_image_ref": ""}

    def create(**fields):
        return post(cloud, "/image/v2/images", fields)["id"]

    def images_after_a_pass():
        orphans.delete_empty_snapshots(cloud.service.database, Snapshots(settings, cloud.service.images))
        return {image for (image,) in cloud.sql("SELECT id FROM images")}

    guest.do("createImage", {"name": "whole"})
    abandoned = create(**origin)
    create(name="to-upload")
    create(**origin, protected=True)
    create(**origin | {"instance_uuid": str(uuid4())})
    cloud.execute_sql("UPDATE images SET created_at = '2020-01-01 00:00:00.000000'")
    young = create(**origin)  # its operation is about to be queued
    everything = {image for (image,) in cloud.sql("SELECT id FROM images")}
    with cloud.agent("h1").host.locks.hold(guest.id):
        cloud.act(guest.id, "reboot", {"type": "HARD"})
        assert images_after_a_pass() == everything
    guest.wait_stable()
    assert images_after_a_pass() == everything - {abandoned}
    cloud.client.delete(f"{cloud.url}/image/v2/images/{young}").raise_for_status()
