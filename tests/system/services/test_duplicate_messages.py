"""The bus delivers at least once, so a repeated message to a host must change nothing."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from jetbridge.model.context import ADMIN_ID, RequestContext
from tests.system.conftest import Launch
from tests.system.support import points
from tests.system.support.cloud import Cloud, fleet, gpu, host, running

pytestmark = [pytest.mark.slow, pytest.mark.all_in_one]


def redeliver(cloud: Cloud, server_id: str, kind: str) -> None:
    """Send the message of the server's operation again, and wait until it is handled."""
    assert cloud.service is not None
    [(operation_id, step)] = cloud.sql("SELECT id, step FROM builds WHERE kind = :kind", kind=kind)
    context = RequestContext(ADMIN_ID, ADMIN_ID, frozenset({"admin"}), "req-again")
    message = {"server_uuid": server_id, "operation_id": operation_id, "kind": kind, "step": step}
    cloud.service.bus.call(context, "compute", "run_operation", message, source="test", server="h1")


def actions(cloud: Cloud) -> list[tuple[Any, ...]]:
    return cloud.sql("SELECT action, message, finish_time FROM instance_actions ORDER BY id")


def test_a_repeated_build_message_builds_nothing(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1), gpu(2)])))
    server_id = cloud.boot(cloud.flavor("g", {"pci_passthrough:alias": "GPU:1"}))
    cloud.wait(server_id, "ACTIVE")
    before = cloud.resource_snapshot()
    redeliver(cloud, server_id, "build")
    assert cloud.resource_snapshot() == before


def test_a_build_message_redelivered_during_the_build_starts_no_second_build(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1), gpu(2)], simulate={"delay": {"create_root_disk": 0.5}})))
    server_id = cloud.boot(cloud.flavor("g", {"pci_passthrough:alias": "GPU:1"}))
    cloud.until(lambda: "claimed" in cloud.statuses(), "a device is claimed")
    redeliver(cloud, server_id, "build")
    assert cloud.wait(server_id, "ACTIVE", "ERROR")["status"] == "ACTIVE"
    assert cloud.statuses() == ["allocated", "available"]
    assert len(cloud.domains("h1")) == 1


@pytest.mark.parametrize("kind", ["stop", "start", "hard-reboot"])
def test_a_repeated_power_message_does_not_affect_a_running_server(launch: Launch, kind: str) -> None:
    cloud = launch(fleet(host("h1", [gpu(1)])))
    server_id = cloud.boot(cloud.flavor("g", {"pci_passthrough:alias": "GPU:1"}))
    cloud.wait(server_id, "ACTIVE")
    for action, argument in (("os-stop", None), ("os-start", None), ("reboot", {"type": "HARD"})):
        cloud.act(server_id, action, argument)
        cloud.until(lambda: cloud.show(server_id)["OS-EXT-STS:task_state"] is None, "the action has ended")
    before, actions_before = cloud.resource_snapshot(), actions(cloud)
    redeliver(cloud, server_id, kind)
    assert cloud.resource_snapshot() == before
    assert actions(cloud) == actions_before


def test_a_repeated_delete_changes_nothing(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1)])))
    server_id = cloud.boot(cloud.flavor("g", {"pci_passthrough:alias": "GPU:1"}))
    cloud.wait(server_id, "ACTIVE")
    cloud.delete(server_id)
    cloud.wait_gone(server_id)
    cloud.until(
        lambda: cloud.sql("SELECT id FROM builds WHERE state IN ('running', 'queued')") == [], "the delete ended"
    )
    before, actions_before = cloud.resource_snapshot(), actions(cloud)
    redeliver(cloud, server_id, "delete")
    assert cloud.resource_snapshot() == before
    assert actions(cloud) == actions_before


def test_an_attach_that_is_redelivered_after_a_crash_is_not_reported_as_done(
    tmp_path: Path, request: pytest.FixtureRequest
) -> None:
    def taken_by_a_dead_process(point: str, moment: str) -> None:
        if (point, moment) == ("compute.run_operation", points.ARRIVED):
            cloud.execute_sql("UPDATE builds SET state = 'running', owner = 'gone' WHERE kind = 'attach'")

    request.addfinalizer(points.watch(taken_by_a_dead_process))
    with running(tmp_path, fleet(host("h1", [gpu(1)]))) as cloud:
        server_id = cloud.boot(cloud.flavor("plain", {}))
        cloud.wait(server_id, "ACTIVE")
        response = cloud.client.post(f"/servers/{server_id}/os-interface", json={"interfaceAttachment": {}})
        assert (response.status_code, "was interrupted" in response.text) == (500, True), response.text
