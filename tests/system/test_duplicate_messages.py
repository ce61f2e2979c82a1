"""The bus delivers at least once, so a repeated message to a host must change nothing."""

from __future__ import annotations

from typing import Any

import pytest

from jetbridge.model.context import ADMIN_ID, RequestContext
from jetbridge.model.verdict import Selection
from tests.system.cloud import Cloud, fleet, gpu, host
from tests.system.conftest import Launch

pytestmark = [pytest.mark.slow, pytest.mark.all_in_one]


def redeliver(cloud: Cloud, server_id: str, method: str, **payload: Any) -> None:
    """Send a message again under the server's create request, and wait until it is handled."""
    assert cloud.service is not None
    [(request_id,)] = cloud.sql(
        "SELECT request_id FROM instance_actions WHERE instance_uuid = :id ORDER BY id LIMIT 1", id=server_id
    )
    context = RequestContext(ADMIN_ID, ADMIN_ID, frozenset({"admin"}), request_id)
    message = {"server_uuid": server_id, **payload}
    cloud.service.bus.call(context, "compute", method, message, source="test", server="h1")


def actions(cloud: Cloud) -> list[tuple[Any, ...]]:
    return cloud.sql("SELECT action, message, finish_time FROM instance_actions ORDER BY id")


def test_a_build_message_that_comes_again_builds_nothing(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1), gpu(2)])))
    server_id = cloud.boot(cloud.flavor("g", {"pci_passthrough:alias": "GPU:1"}))
    cloud.wait(server_id, "ACTIVE")
    [(build_id, node_id)] = cloud.sql("SELECT b.id, n.id FROM builds b, compute_nodes n")
    before = cloud.resource_snapshot()
    redeliver(cloud, server_id, "build_server", build_id=build_id, selection=Selection("h1", node_id, 1).to_message())
    assert cloud.resource_snapshot() == before


def test_a_build_message_redelivered_during_the_build_starts_no_second_build(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1), gpu(2)], simulate={"delay": {"create_root_disk": 0.5}})))
    server_id = cloud.boot(cloud.flavor("g", {"pci_passthrough:alias": "GPU:1"}))
    cloud.until(lambda: "claimed" in cloud.statuses(), "a device is claimed")
    [(build_id, node_id)] = cloud.sql("SELECT b.id, n.id FROM builds b, compute_nodes n")
    redeliver(cloud, server_id, "build_server", build_id=build_id, selection=Selection("h1", node_id, 1).to_message())
    assert cloud.wait(server_id, "ACTIVE", "ERROR")["status"] == "ACTIVE"
    assert cloud.statuses() == ["allocated", "available"]
    assert len(cloud.domains("h1")) == 1


@pytest.mark.parametrize("method", ["stop_server", "start_server", "reboot_server"])
def test_a_task_that_comes_again_does_not_touch_a_server_in_use(launch: Launch, method: str) -> None:
    cloud = launch(fleet(host("h1", [gpu(1)])))
    server_id = cloud.boot(cloud.flavor("g", {"pci_passthrough:alias": "GPU:1"}))
    cloud.wait(server_id, "ACTIVE")
    before, actions_before = cloud.resource_snapshot(), actions(cloud)
    redeliver(cloud, server_id, method, **({"hard": True} if method == "reboot_server" else {}))
    assert cloud.resource_snapshot() == before
    assert actions(cloud) == actions_before


def test_a_repeated_delete_changes_nothing(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1)])))
    server_id = cloud.boot(cloud.flavor("g", {"pci_passthrough:alias": "GPU:1"}))
    cloud.wait(server_id, "ACTIVE")
    cloud.delete(server_id)
    cloud.wait_gone(server_id)
    cloud.until(lambda: cloud.sql("SELECT id FROM builds WHERE state = 'running'") == [], "the delete ended")
    before, actions_before = cloud.resource_snapshot(), actions(cloud)
    redeliver(cloud, server_id, "delete_server")
    assert cloud.resource_snapshot() == before
    assert actions(cloud) == actions_before
