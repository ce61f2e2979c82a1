"""A host does not build a server that was deleted while its build message was in transit."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.system.support import points
from tests.system.support.allocations import check_allocations
from tests.system.support.cloud import fleet, gpu, host, new_cloud
from tests.system.support.invariants import check_at_rest

pytestmark = pytest.mark.all_in_one


def test_a_server_deleted_on_the_way_to_its_host_claims_nothing(tmp_path: Path, request: pytest.FixtureRequest) -> None:
    steps: list[str] = []
    deleted: list[str] = []

    def delete(point: str, moment: str) -> None:
        if (point, moment) == ("compute.run_operation", points.ARRIVED) and not deleted:
            deleted.extend(uuid for (uuid,) in cloud.sql("SELECT uuid FROM instances"))
            cloud.delete(deleted[0])
            cloud.wait_gone(deleted[0])

    cloud = new_cloud(tmp_path)
    cloud.write_fleet(fleet(host("h1", [gpu(1)])))
    request.addfinalizer(points.watch(delete))
    request.addfinalizer(cloud.stop)
    cloud.start(lambda step, moment: steps.append(step))

    cloud.boot(cloud.flavor("gpu", {"pci_passthrough:alias": "GPU:1"}))
    ended = [("build", "failed"), ("delete", "done")]
    cloud.until(lambda: cloud.sql("SELECT kind, state FROM builds ORDER BY id") == ended, "both operations have ended")
    assert "prepare" not in steps
    assert (cloud.domains("h1"), cloud.statuses()) == ({}, ["available"])
    check_at_rest(cloud)
    check_allocations(cloud, ())
