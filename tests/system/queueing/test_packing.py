"""Packing in a running service with default options, and its explanation."""

from __future__ import annotations

import json

import pytest

from jetbridge.cli.main import run
from tests.system.conftest import Launch
from tests.system.support.accelerators import Accelerators, accelerator_host
from tests.system.support.cloud import Cloud, fleet, gpu, host
from tests.system.support.vgpus import available_mdevs, card, vgpu_config

pytestmark = pytest.mark.slow

GIB = 1024
EIGHT_GPUS = [gpu(bus) for bus in range(1, 9)]


def host_of(cloud: Cloud, server: str) -> str:
    return str(cloud.wait(server, "ACTIVE")["OS-EXT-SRV-ATTR:host"])


def test_a_small_server_leaves_the_large_host_free_and_explain_says_so(
    launch: Launch, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    cloud = launch(
        fleet(host("large", EIGHT_GPUS, memory_mb=768 * GIB), host("small", EIGHT_GPUS, memory_mb=384 * GIB))
    )
    cloud.wait_hosts_reported()
    monkeypatch.setenv("JETBRIDGE_STATE_DIR", str(cloud.state))
    monkeypatch.delenv("JETBRIDGE_URL", raising=False)
    flavor = cloud.flavor("one", {"pci_passthrough:alias": "GPU:1"}, ram=16 * GIB)
    assert run(["explain", "--flavor", "one"]) == 0
    assert "the next best host has more free memory" in capsys.readouterr().out
    assert run(["explain", "--flavor", "one", "--json"]) == 0
    (planned,) = json.loads(capsys.readouterr().out)["placements"]
    assert (planned["host"], planned["weigher"]) == ("small", "least_memory")

    one = cloud.boot(flavor)
    assert host_of(cloud, one) == "small"
    assert host_of(cloud, cloud.boot(cloud.flavor("all", {"pci_passthrough:alias": "GPU:8"}, ram=625 * GIB))) == "large"
    assert run(["explain", one]) == 0
    assert "the next best host has more free memory, which is kept" in " ".join(capsys.readouterr().out.split())
    assert run(["explain", one, "--json"]) == 0
    verdicts = json.loads(capsys.readouterr().out)["verdicts"]
    assert [(each["hosts"], each["weigher"]) for each in verdicts] == [(["small"], "least_memory"), (["large"], None)]


def test_servers_with_one_accelerator_leave_a_host_for_eight(launch: Launch) -> None:
    cloud = launch(fleet(*(accelerator_host(f"h{at}", *EIGHT_GPUS) for at in range(10))))
    accelerators = Accelerators(cloud)
    accelerators.prepare()
    accelerators.api("POST", "/device_profiles", [{"name": "eight", "groups": [{"resources:PGPU": "1"}] * 8}])
    cloud.wait_hosts_reported()
    used = {host_of(cloud, accelerators.boot("one")) for _ in range(10)}
    assert len(used) == 2
    assert host_of(cloud, accelerators.boot("eight")) not in used


def test_servers_without_devices_go_to_the_plain_host(launch: Launch) -> None:
    vgpus = host("vgpu", [card(0x3B, mdev_types=available_mdevs(nvidia_222=8))], config=vgpu_config("nvidia-222"))
    cloud = launch(fleet(host("alias", [gpu(1)]), vgpus, accelerator_host("cyborg", gpu(1)), host("plain", [])))
    Accelerators(cloud).prepare()
    cloud.wait_hosts_reported()
    flavor = cloud.flavor("plain", {})
    assert {host_of(cloud, server) for server in [cloud.boot(flavor) for _ in range(12)]} == {"plain"}
