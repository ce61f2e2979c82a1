"""Packing works alike for every kind of device, and yields to the multipliers that an operator sets."""

from __future__ import annotations

import random
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from benchmarks.packing import replay
from benchmarks.workload import generate
from jetbridge.accelerator.profile import request_groups
from jetbridge.config.loader import load_settings
from jetbridge.config.settings import Settings
from jetbridge.model.aggregate import Membership
from jetbridge.model.host_state import ACCELERATOR, VGPU, DeviceInventory, HostState
from jetbridge.model.request_group import RequestGroup
from jetbridge.model.request_spec import RequestSpec
from jetbridge.pci.device import DeviceType
from jetbridge.placement.groups import pci_groups
from jetbridge.scheduler.consume import consumed
from jetbridge.scheduler.filters.loader import active_filters
from jetbridge.scheduler.fleet import Fleet
from jetbridge.scheduler.select import SelectionOptions, select_destinations
from jetbridge.scheduler.weighers import WeigherOptions
from tests.unit.scheduler.build import FLAVOR, gpus, pool, request, spec, state

GIB = 1024
DEFAULTS = Settings()
every_kind = pytest.mark.parametrize("kind", ["alias", "placement", VGPU, ACCELERATOR])
VFS = pool(8, vendor_id="8086", product_id="154c", dev_type=DeviceType.VF, address="0000:81:00.0")


def host(name: str, kind: str, total: int = 8, used: int = 0, gib: int = 384, **facts: Any) -> HostState:
    """Return a host with ``total`` devices. vGPUs come two to a card, and the first devices are the used ones."""
    devices: dict[str, Any]
    if kind in (VGPU, ACCELERATOR):
        size, resource, owner = (2, "VGPU", "OWNER_NOVA") if kind == VGPU else (1, "PGPU", "OWNER_CYBORG")
        cards = (
            DeviceInventory(kind, f"c{at}", resource, min(max(at + size - used, 0), size), size, frozenset({owner}))
            for at in range(0, total, size)
        )
        devices = {"inventories": tuple(cards)}
    else:
        pools = tuple(replace(one, rp_uuid=one.address if kind == "placement" else None) for one in gpus(total))
        devices = {"pools": pools[used:], "installed": pools}
    return state(name, **{"vcpus": 96, "memory_mb": gib * GIB, **devices, **facts})


def server(kind: str, count: int = 1, gib: int = 16, vcpus: int = 2) -> RequestSpec:
    flavor = replace(FLAVOR, memory_mb=gib * GIB, vcpus=vcpus)
    if not count:
        return spec(flavor=flavor)
    if kind == VGPU:
        return spec(flavor=flavor, groups=(RequestGroup("", {"VGPU": count}),))
    if kind == ACCELERATOR:
        return spec(flavor=flavor, groups=request_groups([{"resources:PGPU": "1"}] * count)[0])
    wanted = request(count)
    return spec(wanted, flavor=flavor, groups=pci_groups([wanted]) if kind == "placement" else ())


def boot(hosts: list[HostState], *servers: RequestSpec, settings: Settings = DEFAULTS) -> list[tuple[str, str | None]]:
    """Schedule the servers in turn. Return each one's host and the weigher that decided."""
    options = SelectionOptions(
        active_filters(settings, {}), random.Random(1), weighing=WeigherOptions.from_settings(settings)
    )
    hosts = [replace(one, compute_node_id=at) for at, one in enumerate(hosts)]
    found = []
    for one in servers:
        outcome = select_destinations(None, Fleet(hosts), [one], options)
        assert outcome.selections is not None
        chosen = next(group for group in outcome.verdicts[one.instance_uuid] if group.passed)
        assert chosen.reason is not None
        found.append((chosen.hosts[0], chosen.reason.weigher))
        hosts = [consumed(each, one, False) if each.host in chosen.hosts else each for each in hosts]
    return found


def aggregate(**properties: str) -> dict[str, Membership]:
    return {"aggregates": Membership(frozenset(properties.items()))}


@every_kind
def test_a_small_server_leaves_the_large_host_free(kind: str) -> None:
    hosts = [host("large", kind, gib=768), host("small", kind)]
    assert boot(hosts, server(kind), server(kind, 8, 625)) == [("small", "least_memory"), ("large", None)]


@every_kind
def test_a_small_server_leaves_the_host_with_more_vcpus_free(kind: str) -> None:
    assert boot([host("large", kind, vcpus=128), host("small", kind)], server(kind)) == [("small", "least_vcpus")]


@every_kind
def test_small_servers_fill_one_host_before_they_open_another(kind: str) -> None:
    found = boot([host(f"h{at}", kind) for at in range(10)], *(server(kind) for _ in range(10)))
    assert [name for name, _ in found] == ["h0"] * 8 + ["h1"] * 2
    assert found[1][1] == "whole_host"


@every_kind
@pytest.mark.parametrize("usage", [{"memory_mb_used": 340 * GIB}, {"vcpus_used": 344}])
def test_a_server_avoids_the_host_whose_other_devices_it_would_strand(kind: str, usage: dict[str, int]) -> None:
    hosts = [host("tight", kind, used=4, **usage), host("roomy", kind, used=2)]
    assert boot(hosts, server(kind, gib=40, vcpus=36)) == [("roomy", "stranding")]
    assert boot(hosts, server(kind, gib=4))[0][0] == "tight"
    assert boot(hosts, server(kind, 4, gib=40, vcpus=36))[0][0] == "tight", "no device is left to strand"


@every_kind
def test_avoiding_stranding_opens_a_small_host_but_not_an_equal_one(kind: str) -> None:
    used, hungry = host("used", kind, used=2, memory_mb_used=190 * GIB), server(kind, gib=190)
    assert boot([host("equal", kind), used], hungry) == [("used", "whole_host")]
    assert boot([used, host("small", kind, 2)], hungry) == [("small", "stranding")]


def test_a_vgpu_goes_to_a_card_that_is_already_in_use() -> None:
    hosts = [host("whole-card", VGPU, used=6), host("half-card", VGPU, used=1)]
    assert boot(hosts, server(VGPU)) == [("half-card", "whole_cards")]
    assert boot(hosts, server(VGPU, 2))[0][0] == "whole-card"


@every_kind
@pytest.mark.parametrize("used", [0, 8])
def test_servers_without_devices_spread_over_plain_hosts_even_if_device_hosts_are_larger(kind: str, used: int) -> None:
    hosts = [host("devices", kind, used=used, gib=768), state("p1"), state("p2")]
    assert [name for name, _ in boot(hosts, *(server(kind, 0) for _ in range(7)))] == ["p1", "p2"] * 3 + ["devices"]


@every_kind
def test_a_server_without_devices_does_not_strand_devices(kind: str) -> None:
    hosts = [host("few", kind, 2, gib=128), host("many", kind, vcpus=32, vcpus_used=64, disk_gb=100, gib=256)]
    assert boot(hosts, server(kind, 0, gib=120)) == [("many", "stranding")]


@pytest.mark.parametrize(("gib", "expected"), [(64, "plain"), (256, "vfs")])
def test_a_host_with_only_vfs_is_avoided_but_not_kept_for_them(gib: int, expected: str) -> None:
    hosts = [state("vfs", pools=(VFS,), installed=(VFS,), memory_mb=gib * GIB), state("plain"), host("gpus", "alias")]
    assert boot(hosts, server("alias", 0))[0][0] == expected


def test_a_server_with_only_a_vf_keeps_off_gpu_hosts() -> None:
    with_gpus = state("gpus", pools=(*gpus(2), replace(VFS, count=1)), installed=(*gpus(2), VFS))
    hosts = [with_gpus, state("vfs", pools=(VFS,), installed=(VFS,))]
    assert boot(hosts, spec(request(vendor_id="8086", product_id="154c"))) == [("vfs", "plain_host")]


@every_kind
@pytest.mark.parametrize(("value", "expected"), [("1.0", "large"), ("5", "large"), ("-5", "small")])
def test_a_configured_multiplier_replaces_best_fit(kind: str, value: str, expected: str, tmp_path: Path) -> None:
    (path := tmp_path / "nova.conf").write_text(f"[filter_scheduler]\nram_weight_multiplier = {value}\n")
    hosts = [host("large", kind, gib=768), host("small", kind)]
    assert boot(hosts, server(kind), settings=load_settings([path]).settings) == [(expected, "free_capacity")]


@every_kind
def test_an_aggregate_multiplier_replaces_best_fit_only_where_its_hosts_compete(kind: str) -> None:
    hosts = [host("large", kind, gib=768), host("small", kind)]
    preferred, avoided = aggregate(ram_weight_multiplier="10"), aggregate(ram_weight_multiplier="-10")
    assert boot([*hosts, host("set", kind, **preferred)], server(kind))[0][0] == "set"
    assert boot([*hosts, host("set", kind, gib=128, **avoided)], server(kind))[0][0] != "set"
    assert boot([*hosts, host("set", kind, 16, **preferred)], server(kind))[0][0] == "small"
    assert (
        boot([*hosts, host("set", kind, gib=512, **aggregate(max_io_ops_per_host="9"))], server(kind))[0][0] == "small"
    )


@every_kind
def test_multipliers_can_send_servers_without_devices_to_device_hosts(kind: str) -> None:
    hosts, plain = [state("plain"), host("devices", kind)], server(kind, 0)
    assert boot(hosts, plain) == [("plain", "plain_host")]
    for settings in Settings(pci_weight_multiplier=0.5), Settings(ram_weight_multiplier=5.0):
        assert boot(hosts, plain, settings=settings) == [("devices", "free_capacity")]
    assert boot([hosts[0], replace(hosts[1], **aggregate(ram_weight_multiplier="5"))], plain)[0][0] == "devices"
    assert boot([replace(hosts[0], **aggregate(ram_weight_multiplier="2")), hosts[1]], plain)[0][0] == "plain"


@every_kind
def test_a_pci_multiplier_of_zero_spreads_servers_with_devices(kind: str) -> None:
    hosts, settings = [host("h1", kind), host("h2", kind)], Settings(pci_weight_multiplier=0.0)
    assert [name for name, _ in boot(hosts, server(kind), server(kind), settings=settings)] == ["h1", "h2"]


@pytest.mark.parametrize("model", ["alias", "pci_in_placement", "device_profile"])
@pytest.mark.parametrize("scenario", ["fill", "churn"])
def test_a_mixed_workload_gets_more_gpus_than_with_novas_weighers(model: str, scenario: str) -> None:
    """The replay also fails if a host is overbooked, or if a request that fits is refused."""
    workload = generate().thinned(40)
    ours, novas = (replay(workload, name, scenario, seed=0) for name in (model, "nova_model"))
    assert ours.allocated_pct > novas.allocated_pct
    assert ours.large_refused <= novas.large_refused
