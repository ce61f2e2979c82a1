"""Restarting a guest when the kernel may not have released its devices yet."""

from __future__ import annotations

import json
from typing import Any

import pytest

from tests.system.conftest import Launch, on_both_deployments
from tests.system.support.cloud import Cloud, fleet, gpu, host

pytestmark = pytest.mark.slow

CARD = {
    "address": "0000:3b:00.0",
    "vendor_id": "10de",
    "product_id": "2235",
    "driver": "nvidia",
    "mdev_types": {"nvidia-222": {"available": "4"}},
}
VGPU = {"devices": {"enabled_mdev_types": ["nvidia-222"]}}
GROUP_BUSY = "internal error: qemu unexpectedly closed the monitor: vfio 4b20d080: error getting device from group 12: Device or resource busy"
HARD = {"type": "HARD"}


def failing(error: str, times: int) -> dict[str, Any]:
    return {"simulate": {"fail": {"start_domain": {"times": times, "error": error}}}}


def fleet_with_vgpu(**more: Any) -> dict[str, Any]:
    return fleet(host("h1", [gpu(1), CARD], config=VGPU, **more))


def boot(cloud: Cloud) -> str:
    """Boot a server with a whole GPU and a vGPU."""
    cloud.until(lambda: cloud.sql("SELECT uuid FROM placement_providers WHERE kind = 'mdev'"), "the card is reported")
    specs = {"pci_passthrough:alias": "GPU:1", "resources:VGPU": "1"}
    server_id = cloud.boot(cloud.flavor("both", specs))
    server = cloud.wait(server_id, "ACTIVE", "ERROR")
    assert server["status"] == "ACTIVE", server
    return server_id


def start_results(cloud: Cloud) -> list[bool]:
    """Return whether each guest start succeeded, in order."""
    lines = (cloud.state / "sim" / "h1" / "journal.jsonl").read_text().splitlines()
    return [entry["ok"] for entry in map(json.loads, lines) if entry["call"] == "start_domain"]


def last_action(cloud: Cloud, server_id: str) -> dict[str, Any]:
    path = f"/servers/{server_id}/os-instance-actions"
    request_id = cloud.client.get(path).json()["instanceActions"][0]["request_id"]
    action: dict[str, Any] = cloud.client.get(f"{path}/{request_id}").json()["instanceAction"]
    return action


def run_action(cloud: Cloud, server_id: str, action: str, argument: Any = None) -> dict[str, Any]:
    """Run an action to its end and return the server."""
    cloud.act(server_id, action, argument)

    def ended() -> bool:
        newest = last_action(cloud, server_id)["events"][:1]  # empty until the host begins
        return any(event["finish_time"] for event in newest)

    cloud.until(ended, f"{action} has ended")
    return cloud.wait(server_id, "ACTIVE", "SHUTOFF", "ERROR")


@on_both_deployments
def test_a_hard_reboot_retries_the_start_once_if_the_iommu_group_is_busy(launch: Launch) -> None:
    cloud = launch(fleet_with_vgpu())
    server_id = boot(cloud)
    held = cloud.sql("SELECT uuid, instance_uuid FROM vgpus")
    cloud.reload(fleet_with_vgpu(**failing(GROUP_BUSY, 1)))
    assert run_action(cloud, server_id, "reboot", HARD)["status"] == "ACTIVE"
    assert start_results(cloud) == [True, False, True]
    assert last_action(cloud, server_id)["events"][0]["result"] == "Success"
    assert cloud.sql("SELECT uuid, instance_uuid FROM vgpus") == held
    assert cloud.owned_addresses(server_id) == ["0000:01:00.0"]


def test_the_end_of_a_stop_start_and_reboot_is_in_the_log(launch: Launch) -> None:
    cloud = launch(fleet_with_vgpu())
    server_id = boot(cloud)
    for action, argument, kind in (
        ("os-stop", None, "stop"),
        ("os-start", None, "start"),
        ("reboot", HARD, "hard-reboot"),
    ):
        run_action(cloud, server_id, action, argument)
        path = f"/servers/{server_id}/os-instance-actions"
        request_id = cloud.client.get(path).json()["instanceActions"][0]["request_id"]
        line = f"[{request_id}] [instance: {server_id}] The {kind} of server {server_id} has ended: done"
        cloud.until(lambda line=line: line in cloud.log(), line)  # type: ignore[misc]


def test_a_start_is_retried_only_if_the_iommu_group_is_busy(launch: Launch) -> None:
    cloud = launch(fleet_with_vgpu())
    server_id = boot(cloud)
    held = cloud.sql("SELECT uuid, instance_uuid FROM vgpus")
    assert run_action(cloud, server_id, "os-stop")["status"] == "SHUTOFF"
    cloud.reload(fleet_with_vgpu(**failing(GROUP_BUSY, 2)))
    assert run_action(cloud, server_id, "os-start")["status"] == "SHUTOFF"
    assert start_results(cloud) == [True, False, False]
    [event] = last_action(cloud, server_id)["events"]
    assert event["result"] == "Error"
    assert "error getting device from group 12" in event["details"]
    cloud.reload(fleet_with_vgpu(**failing("internal error: qemu unexpectedly closed the monitor", 1)))
    assert run_action(cloud, server_id, "os-start")["status"] == "SHUTOFF"
    assert start_results(cloud) == [True, False, False, False]
    cloud.reload(fleet_with_vgpu(**failing(GROUP_BUSY, 1)))
    assert run_action(cloud, server_id, "os-start")["status"] == "ACTIVE"
    assert start_results(cloud) == [True, False, False, False, False, True]
    assert cloud.sql("SELECT uuid, instance_uuid FROM vgpus") == held


def test_a_start_that_needs_an_operators_fix_is_not_retried(launch: Launch) -> None:
    """The audio function of the GPU gets a host driver while the server runs."""
    audio = {"address": "0000:01:00.1", "vendor_id": "10de", "product_id": "10f0", "iommu_group": 7}

    def driven_by(driver: str) -> dict[str, Any]:
        return fleet(host("h1", [gpu(1, iommu_group=7), {**audio, "driver": driver}, CARD], config=VGPU))

    cloud = launch(driven_by("vfio-pci"))
    server_id = boot(cloud)
    cloud.reload(driven_by("snd_hda_intel"))
    assert run_action(cloud, server_id, "reboot", HARD)["status"] == "ERROR"
    assert start_results(cloud) == [True, False]
    [event] = last_action(cloud, server_id)["events"]
    assert "also holds 0000:01:00.1 [10de:10f0] on driver snd_hda_intel" in event["details"]


def test_a_build_does_not_retry_a_busy_iommu_group_on_the_same_host(launch: Launch) -> None:
    cloud = launch(fleet_with_vgpu(**failing(GROUP_BUSY, 1)))
    server = cloud.wait(cloud.boot(cloud.flavor("g", {"pci_passthrough:alias": "GPU:1"})), "ACTIVE", "ERROR")
    assert (server["status"], start_results(cloud)) == ("ERROR", [False])
