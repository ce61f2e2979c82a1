"""Checks that ended operations left whole results, or none."""

import json


def check_results(cloud):
    """Use it at rest, in a test that neither deletes snapshots nor creates images without data."""
    assert cloud.sql("SELECT name, status FROM images WHERE status != 'active'") == []
    assert cloud.sql("SELECT id, status FROM volumes WHERE status != 'available'") == []
    assert cloud.sql("SELECT kind FROM builds WHERE state = 'failed' AND coalesce(reason, '') = ''") == []
    for state, details in cloud.sql("SELECT state, details FROM builds WHERE kind = 'snapshot'"):
        image = json.loads(details)["image_id"]
        assert (cloud.state / "images" / image).exists() == (state == "done")
    assert [*cloud.state.glob("sim/**/.staging-*"), *cloud.state.glob("images/*.uploading")] == []
