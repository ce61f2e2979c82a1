"""A guest follows Cinder's connection details. tests/openstack has the released Cinder, which needs Ceph."""

from uuid import uuid4

import pytest

from jetbridge.virt.guest.volumes import volumes_of
from tests.connections import connected
from tests.system.support.cinder import (
    attach,
    cinder,  # noqa: F401
)
from tests.system.support.cloud import fleet, gpu, host, new_cloud
from tests.system.support.moves import Guest

# ruff: noqa: F811 - the fixtures are imported

pytestmark = pytest.mark.all_in_one

NO_INITIATOR = "Invalid input received: Connector doesn't have required information: initiator"


@pytest.fixture(scope="module")
def cloud(cinder, tmp_path_factory):
    url = f"http://127.0.0.1:{cinder.server_port}/v3"
    cloud = new_cloud(tmp_path_factory.mktemp("cinder"), connected(cinder={"endpoint_override": url}))
    cloud.write_fleet(fleet(host("h1", [gpu(1)])))
    cloud.start()
    try:
        cloud.wait_hosts_reported()
        yield cloud
    finally:
        cloud.stop()


@pytest.mark.parametrize("released", [False, True])
def test_a_hard_reboot_renews_the_monitors_but_keeps_the_block_size(cloud, cinder, released):
    guest, volume = Guest.boot(cloud, {"jetbridge:release_on_stop": str(released)}), str(uuid4())
    cinder.back_end, cinder.failure = {"hosts": ["192.0.2.1"]}, None
    attach(guest, volume).raise_for_status()
    cloud.until(
        lambda: not cloud.sql("SELECT id FROM builds WHERE state IN ('queued', 'running')"), "the attach has ended"
    )
    cinder.back_end = {"hosts": ["192.0.2.2"], "logical_block_size": 4096}
    if released:
        guest.do("os-stop")
    assert guest.do("reboot", {"type": "HARD"}) == "ACTIVE"
    disk = volumes_of(guest.xml)[volume]
    assert "192.0.2.2" in disk
    assert "blockio" not in disk
    assert {each["status"] for each in cinder.attachments.values()} == {"attached"}

    cinder.failure = 500, "Unable to update the attachment."
    assert guest.do("reboot", {"type": "HARD"}) == "ACTIVE"
    assert volumes_of(guest.xml)[volume] == disk


def test_an_iscsi_volume_is_refused_by_its_type(cloud, cinder):
    cinder.failure = 400, NO_INITIATOR
    refused = attach(Guest.boot(cloud, {}), str(uuid4()))
    assert refused.status_code == 400
    assert "has the connection type iscsi" in refused.text


def test_a_create_makes_its_boot_volume_before_it_waits(cloud, cinder):
    """Only the user's token puts the volume into the user's project, and it is gone after the wait."""
    specs = {"pci_passthrough:alias": "GPU:1", "jetbridge:wait": "1h"}
    holder, image = Guest.boot(cloud, specs), cloud.image()
    cinder.back_end, cinder.failure = {"hosts": ["192.0.2.1"]}, None
    mapping = {"source_type": "image", "uuid": image, "destination_type": "volume", "volume_size": 1, "boot_index": 0}
    guest = Guest(cloud, cloud.boot(cloud.flavor("waits", specs), imageRef="", block_device_mapping_v2=[mapping]))
    cloud.until(lambda: cloud.sql("SELECT id FROM builds WHERE step = 'wait' AND state = 'waiting'"), "it waits")
    (volume,) = cinder.created
    cloud.delete(holder.id)
    assert (guest.wait_stable(), list(volumes_of(guest.xml)), cinder.created) == ("ACTIVE", [volume["id"]], [volume])
