"""A server deleted during another operation stays in the deleting task state, so that a crash cannot lose the delete."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from jetbridge.config.settings import Settings
from jetbridge.steps.observer import Moment
from tests.system.conftest import Launch
from tests.system.support.allocations import client_of, consumers
from tests.system.support.cloud import T4, fleet, gpu, host, new_cloud

pytestmark = [pytest.mark.all_in_one, pytest.mark.slow]


@pytest.mark.parametrize("failing", [False, True], ids=["the reboot ends well", "the reboot fails"])
def test_a_delete_that_waits_for_a_reboot_is_not_forgotten(launch: Launch, failing: bool) -> None:
    delay = {"delay": {"destroy_domain": 1}}
    broken: dict[str, Any] = {"fail": {"start_domain": {"times": 1}}} if failing else {}
    cloud = launch(fleet(host("h1", [gpu(1)], simulate=delay)))
    server_id = cloud.boot(cloud.flavor("gpu", {"pci_passthrough:alias": "GPU:1"}))
    cloud.wait(server_id, "ACTIVE")
    cloud.reload(fleet(host("h1", [gpu(1)], simulate={**delay, **broken})))
    cloud.act(server_id, "reboot", {"type": "HARD"})
    cloud.delete(server_id)
    tasks = []

    def gone() -> bool:
        rows = cloud.sql("SELECT task_state FROM instances WHERE deleted = 0")
        tasks.extend(task for (task,) in rows)
        return not rows

    cloud.until(gone, "the server is gone")
    assert set(tasks) == {"deleting"}
    assert cloud.statuses() == ["available"]


def test_resources_allocated_after_a_delete_are_released_at_once(tmp_path: Path) -> None:
    """The scheduler allocates and the accelerators are bound after the delete has already cleaned up."""
    deleted = []

    def observe(step: str, moment: Moment) -> None:
        if (step, moment) == ("create-arqs", Moment.RECORDED) and not deleted:
            ((server_id,),) = cloud.sql("SELECT uuid FROM instances WHERE deleted = 0")
            chosen = client_of(cloud).allocations(server_id)
            cloud.delete(server_id)
            cloud.wait_gone(server_id)
            cloud.until(lambda: not consumers(cloud), "the delete has removed its allocations")
            client_of(cloud).put_allocations(server_id, chosen.by_provider, str(chosen.project), str(chosen.user))
            deleted.append(server_id)

    cloud = new_cloud(tmp_path, Settings(update_resources_interval=3600))  # no periodic pass
    own = {"pci": {"device_spec": []}, "accelerator": {"device_spec": [{**T4, "type": "GPU"}]}}
    cloud.write_fleet(fleet(host("h1", [gpu(1)], config=own)))
    cloud.start(observe)
    try:
        profile = [{"name": "one", "groups": [{"resources:PGPU": "1"}]}]
        assert cloud.client.post(f"{cloud.url}/accelerator/v2/device_profiles", json=profile).status_code == 201
        flavor = cloud.flavor("acc", {"accel:device_profile": "one"})
        server_id = cloud.boot(flavor)
        cloud.until(lambda: deleted == [server_id], "it is deleted before its accelerators are bound")
        cloud.until(
            lambda: not cloud.sql("SELECT 1 FROM builds WHERE state IN ('running', 'queued')"), "its build is over"
        )
        cloud.until(lambda: not cloud.sql("SELECT 1 FROM accelerator_requests"), "its accelerator is free")
        cloud.until(lambda: not consumers(cloud), "its allocation is gone")
        cloud.wait(cloud.boot(flavor), "ACTIVE")
    finally:
        cloud.stop()
