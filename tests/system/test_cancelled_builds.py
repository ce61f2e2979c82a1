"""A host does not build a server that was deleted or abandoned while its build message was in transit."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.system import points
from tests.system.allocations import check_allocations
from tests.system.cloud import Cloud, fleet, gpu, host

pytestmark = pytest.mark.all_in_one


@pytest.mark.parametrize(
    ("vm_state", "task_state", "reason"),
    [("building", "deleting", "it is being deleted"), ("error", None, "the build was abandoned")],
    ids=["deleting", "abandoned"],
)
def test_a_cancelled_build_ends_without_a_step_and_keeps_the_servers_state(
    tmp_path: Path, request: pytest.FixtureRequest, vm_state: str, task_state: str | None, reason: str
) -> None:
    """Resetting the task state to scheduling would lose the delete, or leave a server in ERROR busy for ever."""
    steps: list[str] = []

    def cancel(point: str, moment: str) -> None:
        if (point, moment) == ("compute.build_server", points.ARRIVED):
            cloud.change("UPDATE instances SET vm_state = :vm, task_state = :task", vm=vm_state, task=task_state)

    cloud = Cloud(tmp_path)
    cloud.write_fleet(fleet(host("h1", [gpu(1)])))
    request.addfinalizer(points.watch(cancel))
    request.addfinalizer(cloud.stop)
    cloud.start(lambda step, moment: steps.append(step))

    server_id = cloud.boot(cloud.flavor("gpu", {"pci_passthrough:alias": "GPU:1"}))
    cloud.until(lambda: cloud.sql("SELECT id FROM builds WHERE state != 'running'"), "the build has ended")
    server = cloud.show(server_id)
    assert (server["OS-EXT-STS:vm_state"], server["OS-EXT-STS:task_state"]) == (vm_state, task_state)
    assert server["OS-EXT-SRV-ATTR:host"] is None
    assert (steps, cloud.domains("h1"), cloud.statuses()) == ([], {}, ["available"])
    assert f"aborted: {reason}" in cloud.log()

    cloud.delete(server_id)
    cloud.wait_gone(server_id)
    check_allocations(cloud, ())
