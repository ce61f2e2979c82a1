"""Cards that are offered in two ways, or that have more VFs than vGPUs fit.

Placement is corrected at once, not in the next periodic pass, so each boot goes to a host with capacity.
"""

from __future__ import annotations

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest

from jetbridge.config.settings import Settings
from tests.system.support.accelerators import ALIASES, SRIOV_HOST, Accelerators
from tests.system.support.cloud import Cloud, fleet, host, running

pytestmark = pytest.mark.slow

NO_PERIODIC_PASS = Settings(update_resources_interval=3600)
WHOLE_CARD = {"pci_passthrough:alias": "CARD:1"}


@pytest.fixture
def accelerators(tmp_path: Path) -> Iterator[Accelerators]:
    """Run three hosts, each with a card that is assigned whole through an alias or as VFs through a device profile."""
    hosts = [{**SRIOV_HOST, "name": name} for name in ("a1", "a2", "a3")]
    with running(tmp_path, fleet(*hosts, pci={"alias": ALIASES}), NO_PERIODIC_PASS) as cloud:
        accelerators = Accelerators(cloud)
        accelerators.prepare()
        yield accelerators


def host_or_fault(cloud: Cloud, server_id: str) -> str:
    """Wait for the build, and return the server's host or its fault message."""
    server = cloud.wait(server_id, "ACTIVE", "ERROR")
    return str(server["fault"]["message"] if "fault" in server else server["OS-EXT-SRV-ATTR:host"])


def test_accelerators_of_a_card_that_is_assigned_whole_are_not_offered(accelerators: Accelerators) -> None:
    """If they stayed free in Placement until the next pass, servers sent there would end in ERROR."""
    cloud = accelerators.cloud
    flavor = cloud.flavor("whole", WHOLE_CARD)
    whole = [cloud.boot(flavor) for _ in range(2)]
    taken = {host_or_fault(cloud, server) for server in whole}
    parts = [accelerators.boot("slice") for _ in range(2)]
    assert {host_or_fault(cloud, server) for server in parts} == {"a1", "a2", "a3"} - taken
    assert cloud.sql("SELECT DISTINCT attempts FROM builds WHERE kind = 'build'") == [(0,)]


def test_a_cards_vfs_are_free_as_soon_as_the_server_with_its_pf_is_deleted(accelerators: Accelerators) -> None:
    cloud = accelerators.cloud
    whole = cloud.boot(cloud.flavor("whole", WHOLE_CARD), availability_zone="nova:a1")
    assert host_or_fault(cloud, whole) == "a1"
    assert "No valid host" in host_or_fault(cloud, accelerators.boot("slice", availability_zone="nova:a1"))
    cloud.delete(whole)
    cloud.wait_gone(whole)
    assert host_or_fault(cloud, accelerators.boot("slice", availability_zone="nova:a1")) == "a1"


def vendor_vfio_host(name: str, memory_mb: int) -> dict[str, Any]:
    """Return a host whose card has eight VFs but room for two vGPUs. Only the driver's refusal reveals that limit."""
    card = {
        "address": "0000:86:00.0",
        "vendor_id": "10de",
        "product_id": "26b9",
        "driver": "nvidia",
        "pf": {"vfs": 8, "max_vfs": 8},
        "vgpu_types": {"1155": {"name": "L40S-24Q", "max_instance": 2}},
    }
    config = {"devices": {"enabled_mdev_types": ["nvidia-1155"]}}
    return host(name, [card], memory_mb=memory_mb, config=config)


@pytest.fixture
def vgpu_cloud(tmp_path: Path) -> Iterator[Cloud]:
    hosts = [*(vendor_vfio_host(name, 262144) for name in ("v1", "v2", "v3")), vendor_vfio_host("v4", 65536)]
    with running(tmp_path, {"hosts": hosts}, NO_PERIODIC_PASS) as cloud:
        cloud.wait_hosts_reported()
        yield cloud


@pytest.mark.parametrize("at_once", [1, 8], ids=["one by one", "at once"])
def test_as_many_vgpus_boot_as_fit_on_the_cards(vgpu_cloud: Cloud, at_once: int) -> None:
    """If a full card showed six of eight free in Placement, a server could use up its attempts on three such hosts."""
    flavor = vgpu_cloud.flavor("vgpu", {"resources:VGPU": "1"})
    with ThreadPoolExecutor(at_once) as pool:
        placed = list(pool.map(lambda _: host_or_fault(vgpu_cloud, vgpu_cloud.boot(flavor)), range(8)))
    assert sorted(placed) == ["v1", "v1", "v2", "v2", "v3", "v3", "v4", "v4"]
    assert vgpu_cloud.sql("SELECT DISTINCT attempts FROM builds WHERE kind = 'build'") == [(0,)]
    assert "the host has no free VGPU" in host_or_fault(vgpu_cloud, vgpu_cloud.boot(flavor))
