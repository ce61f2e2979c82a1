"""A dry run predicts the boot, changes nothing, and suggests a change that works."""

import pytest

from jetbridge.cli.main import run
from tests.system.conftest import deployed
from tests.system.support.cloud import T4, fleet, gpu, host

ALIAS = "pci_passthrough:alias"
A40 = gpu(0x65, product_id="2235", driver="nvidia", mdev_types={"nvidia-566": {"available": 2}})
NUMA = {"cells": 2, "cpus_per_cell": 4, "memory_mb_per_cell": 8192}


@pytest.fixture(scope="module", params=[False, True], ids=["alias", "placement"])
def cloud(request, tmp_path_factory):
    content = fleet(
        {"name": "pair", "numa": NUMA, "devices": [gpu(1, 0), gpu(2, 1)]},
        host("sliced", [A40]),
        host("other", [gpu(1, product_id="1db6")]),
        pci={"report_in_placement": request.param, "device_spec": [T4, {"product_id": "1db6"}]},
        filter_scheduler={"pci_in_placement": request.param},
        devices={"enabled_mdev_types": ["nvidia-566"]},
    )
    with deployed(request, tmp_path_factory.mktemp("cloud"), content) as running:
        running.wait_hosts_reported()
        yield running


def get(cloud, path, **query):
    return cloud.client.get(f"{cloud.url}/jetbridge/v1/{path}", params=query).raise_for_status().json()


def dry_run(cloud, flavor, **query):
    return get(cloud, "dry-run", flavor=flavor, **query)["dry_run"]


@pytest.mark.parametrize(
    ("specs", "fix", "fixed"),
    [
        ({ALIAS: "GPU:5"}, "request GPU:2 in", {ALIAS: "GPU:2"}),
        ({ALIAS: "GPU:2", "hw:numa_nodes": "1"}, "policy=preferred", {"hw:pci_numa_affinity_policy": "preferred"}),
        ({"resources:VGPU": "3"}, "set resources:VGPU=2", {"resources:VGPU": "2"}),
        ({ALIAS: "GPU:1", "trait:CUSTOM_X": "required"}, "remove trait:CUSTOM_X", {"trait:CUSTOM_X": None}),
        ({ALIAS: "GPU:1", "ram": 50000}, "with 14336 MiB", {"ram": 14336}),
        ({ALIAS: "GUP:1"}, "Did you mean GPU?", {ALIAS: "GPU:1"}),
    ],
)
def test_the_suggested_change_makes_the_boot_succeed_on_the_predicted_host(cloud, specs, fix, fixed):
    def flavor(name, keys):
        return cloud.flavor(
            name, {key: value for key, value in keys.items() if isinstance(value, str)}, ram=keys.get("ram", 512)
        )

    refused = dry_run(cloud, flavor(f"before {fix}", specs))
    assert not refused["fits"]
    assert fix in refused["findings"][0]["fix"]
    corrected = flavor(f"after {fix}", specs | fixed)
    (placement,) = dry_run(cloud, corrected, image=cloud.image())["placements"]
    server = cloud.boot(corrected)
    assert cloud.wait(server, "ACTIVE")["OS-EXT-SRV-ATTR:host"] == placement["host"]
    cloud.delete(server)
    cloud.wait_gone(server)
    cloud.until(lambda: dry_run(cloud, corrected)["fits"], "the devices are free again")


def test_status_and_hosts_count_vgpus(cloud, capsys):
    assert run(["status", "--url", cloud.url]) == 0
    assert "devices  vgpu: free=2" in capsys.readouterr().out
    assert run(["hosts", "--url", cloud.url]) == 0
    assert "vgpu free=2" in capsys.readouterr().out


def test_several_servers_are_counted_and_nothing_is_written(cloud, capsys):
    cloud.flavor("one", {ALIAS: "GPU:1"})
    cloud.flavor("slice", {"resources:VGPU": "1"})
    tables = ("instances", "pci_devices", "verdicts", "request_specs")
    before, event_count = [cloud.sql(f"SELECT * FROM {table}") for table in tables], len(cloud.events)
    assert [dry_run(cloud, "slice", count=3)["placeable"] for _ in range(2)] == [2, 2]
    assert run(["explain", "--flavor", "one", "--count", "2", "--url", cloud.url]) == 0
    assert "pair: 2 servers" in capsys.readouterr().out
    assert run(["explain", "--flavor", "one", "--count", "3", "--url", cloud.url]) == 1
    text = capsys.readouterr().out
    assert "fix: request 2 servers" in text
    assert "sliced: info: PciPassthroughFilter: the host offers no GPU (10de:1eb8) for passthrough, only VGPU" in text
    assert "for passthrough, only 10de:1db6" in text
    assert before == [cloud.sql(f"SELECT * FROM {table}") for table in tables]
    assert "PUT /allocations" not in repr(cloud.events[event_count:])


def test_hosts_not_checked_in_placement_are_not_reported_as_passing(cloud, capsys):
    server = cloud.boot(cloud.flavor("any", {"trait:COMPUTE_NODE": "required"}))
    cloud.wait(server, "ACTIVE")
    assert run(["explain", server, "--url", cloud.url]) == 0
    assert "2 hosts not checked in Placement" in capsys.readouterr().out
    cloud.delete(server)
    cloud.wait_gone(server)


@pytest.mark.parametrize("in_placement", [False, True])
def test_a_device_that_awaits_cleaning_is_not_counted_as_free(launch, in_placement):
    pci = {"report_in_placement": True, "device_spec": [{**T4, "one_time_use": "true"}]}
    cloud = launch(fleet(host("h", [gpu(1), gpu(2)]), pci=pci, filter_scheduler={"pci_in_placement": in_placement}))
    server = cloud.boot(cloud.flavor("one", {ALIAS: "GPU:1"}))
    cloud.wait(server, "ACTIVE")
    cloud.until(lambda: "reserved" in str(cloud.sql("SELECT extra_info FROM pci_devices")), "Placement reserves it")
    cloud.delete(server)
    cloud.wait_gone(server)
    assert [pool["count"] for pool in get(cloud, "pools")["pools"]] == [1]
    assert get(cloud, "hosts")["hosts"][0]["devices"] == {"available": 1, "cleaning": 1}
