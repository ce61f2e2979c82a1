"""Packer on simulated hosts, whose guests have no SSH server. ``test_real_guest.py`` provisions a real one."""

import json

import pytest

from tests.clients.tools import needs_packer

pytestmark = [needs_packer, pytest.mark.timeout(900)]


@pytest.mark.parametrize("from_volume", [False, True], ids=["from a disk", "from a volume"])
def test_packer_builds_an_image_that_boots(cloud, member, from_volume):
    builder = {
        "type": "openstack",
        "communicator": "none",
        "flavor": "gpu",
        "source_image_name": "tiny",
        "image_name": "built",
        "image_tags": ["nightly"],
        "metadata": {"driver": "550"},
        **({"use_blockstorage_volume": True, "volume_size": 1, "image_disk_format": "qcow2"} if from_volume else {}),
    }
    (member.home / "template.json").write_text(json.dumps({"builders": [builder]}))
    assert "An image was created" in member.run("packer", "build", "template.json", OS_CACERT=member.cloud["cacert"])
    images = cloud.client.get(f"{cloud.url}/image/v2/images?name=built").json()["images"]
    assert [(each["status"], each["tags"], each["driver"]) for each in images] == [("active", ["nightly"], "550")]
    server = cloud.boot(cloud.flavor(f"of-{images[0]['id']}", {}), imageRef=images[0]["id"])
    assert cloud.wait(server, "ACTIVE", "ERROR")["status"] == "ACTIVE"
    cloud.delete(server)
    cloud.wait_gone(server)
    cloud.client.delete(f"{cloud.url}/image/v2/images/{images[0]['id']}").raise_for_status()


def test_a_refused_server_that_packer_keeps_can_be_explained(cloud, member):
    builder = {"type": "openstack", "communicator": "none", "flavor": "too-large", "source_image_name": "tiny"}
    (member.home / "template.json").write_text(json.dumps({"builders": [{**builder, "image_name": "refused"}]}))
    output = member.run("packer", "build", "-on-error=abort", "template.json", code=1, OS_CACERT=member.cloud["cacert"])
    assert "unexpected state 'ERROR'" in output
    assert "GPU" in member.run("jetbridge", "explain", "refused")
    member.run("openstack", "server", "delete", "refused")
