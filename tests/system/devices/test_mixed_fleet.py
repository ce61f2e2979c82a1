"""Boots and refusals cost the same few Placement requests for every kind of device, beside larger hosts without any."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from tests.system.conftest import deployed
from tests.system.support.accelerators import Accelerators, accelerator_host
from tests.system.support.cloud import Cloud, fleet, gpu, host
from tests.system.support.vgpus import available_mdevs, card, vgpu_config

HOSTS = fleet(
    *(host(f"cpu{number}", [], vcpus=256, memory_mb=1048576) for number in range(4)),
    *(
        host(f"vgpu{number}", [card(0x3B, mdev_types=available_mdevs(nvidia_222=2))], config=vgpu_config("nvidia-222"))
        for number in range(5)
    ),
    *(accelerator_host(f"accelerator{number}", gpu(1), gpu(2)) for number in range(2)),
)


@pytest.fixture(scope="module")
def cloud(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cloud]:
    with deployed(request, tmp_path_factory.mktemp("mixed"), HOSTS) as cloud:
        cloud.wait_hosts_reported()
        api = Accelerators(cloud)
        api.prepare()
        for count in (1, 3):
            api.api("POST", "/device_profiles", [{"name": f"gpu{count}", "groups": [{"resources:PGPU": "1"}] * count}])
        yield cloud


def scheduler_requests(cloud: Cloud, server: str) -> list[str]:
    """Return the methods of the scheduler's Placement requests for a server."""

    def spans() -> list[dict[str, str]] | None:
        journey = cloud.client.get(f"{cloud.url}/jetbridge/v1/servers/{server}/journey").json()
        found = [span for request in journey["requests"] for span in request["spans"]]
        return found if any(span["what"] == "select_destinations" for span in found) else None

    found = cloud.until(spans, "the journey is stored")
    return [span["what"].split()[0] for span in found if (span["from"], span["to"]) == ("scheduler", "placement")]


@pytest.mark.parametrize(
    ("kind", "one", "three", "totals"),
    [
        ("vgpu", {"resources:VGPU": "1"}, {"resources:VGPU": "3"}, "10 VGPU in all, 8 of them free"),
        ("accelerator", {"accel:device_profile": "gpu1"}, {"accel:device_profile": "gpu3"}, "4 PGPU in all, 2 of them"),
    ],
)
def test_a_boot_makes_one_request_and_a_refusal_none(
    cloud: Cloud, kind: str, one: dict[str, str], three: dict[str, str], totals: str
) -> None:
    flavor, servers, hosts = cloud.flavor(kind, one), [], set()
    for _ in range(2):
        servers.append(cloud.boot(flavor))
        hosts.add(cloud.wait(servers[-1], "ACTIVE")["OS-EXT-SRV-ATTR:host"])
        stored = cloud.until(lambda: scheduler_requests(cloud, servers[-1]), "the scheduler has stored its spans")
        assert stored == ["PUT"]
    assert len(hosts) == 1
    refused = cloud.boot(cloud.flavor(f"{kind}3", three))
    message = cloud.wait(refused, "ERROR")["fault"]["message"]
    assert "refused by DeviceFilter" in message
    assert totals in cloud.log()  # the fault is truncated
    assert scheduler_requests(cloud, refused) == []
    for server in (*servers, refused):
        cloud.delete(server)
        cloud.wait_gone(server)


@pytest.mark.all_in_one
def test_a_card_with_an_operators_trait_is_found_without_trying_other_hosts(cloud: Cloud) -> None:
    placement = cloud.service.placement
    provider = placement.provider_named("vgpu4_pci_0000_3b_00_0").uuid
    placement.ensure_trait("CUSTOM_FAST")
    generation, traits = placement.traits(provider)
    placement.set_traits(provider, generation, traits | {"CUSTOM_FAST"})
    server = cloud.boot(cloud.flavor("fast", {"resources1:VGPU": "1", "trait1:CUSTOM_FAST": "required"}))
    assert cloud.wait(server, "ACTIVE")["OS-EXT-SRV-ATTR:host"] == "vgpu4"
    assert scheduler_requests(cloud, server) == ["GET", "PUT"]
    cloud.delete(server)
    cloud.wait_gone(server)
