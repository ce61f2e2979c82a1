"""Checks that ended operations left whole results, or none."""

import json

from tests.system.support.volumes import GPU


def check_results(cloud):
    """Use it at rest, in a test that neither deletes snapshots nor creates images without data."""
    assert cloud.sql("SELECT name, status FROM images WHERE status != 'active'") == []
    assert cloud.sql("SELECT id, status FROM volumes WHERE status != 'available'") == []
    assert cloud.sql("SELECT kind FROM builds WHERE state = 'failed' AND coalesce(reason, '') = ''") == []
    for state, details in cloud.sql("SELECT state, details FROM builds WHERE kind = 'snapshot'"):
        image = json.loads(details)["image_id"]
        assert (cloud.state / "images" / image).exists() == (state == "done")
    assert [*cloud.state.glob("sim/**/.staging-*"), *cloud.state.glob("images/*.uploading")] == []


RELEASES = GPU | {"jetbridge:release_on_stop": "true"}


def assert_rescued_and_back(guest, devices):
    assert (guest.wait_stable(), guest.disk.parent.name, len(guest.devices)) == ("RESCUE", "rescue", devices)
    assert guest.xml.count(f'"{guest.disk.parent.parent}/disk"') == 1
    assert (guest.do("unrescue"), guest.read()) == ("ACTIVE", guest.id)
