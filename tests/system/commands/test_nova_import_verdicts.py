"""The import's verdict on every flavor key, against a boot of the same flavor made by hand."""

import json

import pytest

from jetbridge.cli.main import run
from jetbridge.extra_specs.table import KEYS, flavor_key
from tests.system.support.cloud import fleet, gpu
from tests.system.support.firmware import add_image
from tests.system.support.nova_source import NovaSource, alias_line

ONLY_OURS = ("jetbridge:", "member_of")
"""Nova ignores these keys, so the import refuses them although they boot."""
WRITTEN = """
pci_passthrough:alias=GPU:1 | pci_passthrough:alias=none:1 | pci_passthrough:other=1 | accel:device_profile=none
resources:VGPU=1 | resources:PCPU=2 | resources:PCPU=1 resources:VCPU=1 | resources:VCPU=0 | resources1:VCPU=1
trait:HW_CPU_X86_AVX=forbidden | trait:HW_CPU_X86_AVX=preferred | trait:NONE=required
aggregate_instance_extra_specs:tier=gold | capabilities:hypervisor_type=QEMU
hw:numa_mempolicy=strict | hw:cpu_polcy=dedicated | os:distro=debian | hw:numa_nodes=2 hw:numa_mempolicy=preferred
hw:machine_type=pc-q35-rhel9.4.0 | hw:machine_type=pc os:secure_boot=required | hw:machine_type=pc hw:viommu_model=intel
hw:mem_page_size=small | hw:mem_page_size=huge | hw:mem_page_size=small hw:locked_memory=true
hw:numa_cpus.0=0 hw:numa_cpus.1=1 hw:numa_mem.0=256 hw:numa_mem.1=256 | hw:numa_nodes=1 hw:numa_cpus.0=0,_1 hw:numa_mem.0=512
hw:cpu_policy=mixed hw:cpu_dedicated_mask=1 | hw:cpu_dedicated_mask=1 | hw:cpu_policy=shared hw:cpu_thread_policy=prefer
hw:cpu_realtime=true hw:cpu_realtime_mask=^0 | hw:cpu_realtime=true hw:cpu_policy=dedicated | hw:cpu_realtime_mask=^0
hw:tpm_version=1.2 hw:tpm_model=tpm-crb | hw:maxphysaddr_bits=40 | hw:maxphysaddr_mode=passthrough hw:maxphysaddr_bits=40
hw:boot_menu=true_ | hw:watchdog_action= | hw:watchdog_action=explode | hw:serial_port_count=5 | hw:cpu_sockets=3
quota:disk_read_bytes_sec=1 quota:disk_total_bytes_sec=1 | quota:vif_inbound_average=1 quota:vif_inbound_peak=2
quota:cpu_period=1000 quota:cpu_quota=1000 | quota:cpu_limit=-1 | hw:redirected_usb_ports=0 | hw:pmem=4GB
"""
"""Flavors, separated by | and lines. In a value, _ stands for a space."""
IMAGES = (
    {},
    {"hw_firmware_type": "uefi", "hw_tpm_version": "2.0"},
    {"hw_maxphysaddr_bits": "42"},
    {"hw_cpu_policy": "dedicated", "hw_cpu_realtime_mask": "1"},
    {"hw_numa_nodes": "2"},
)
NUMA = {"cells": 2, "cpus_per_cell": 16, "memory_mb_per_cell": 32768}


def flavors():
    for written in WRITTEN.strip().replace("\n", "|").split("|"):
        pairs = (each.split("=") for each in written.split())
        yield {key: value.replace("_", " ") for key, value in pairs}
    for key in KEYS:
        for name in (each for each in key.flavor if not {"*", "#"} & set(each) and not each.startswith(ONLY_OURS)):
            yield from ({name: value} for value in key.syntax.choices or ("2",))


def boots(cloud, name, specs, images):
    """Return whether a server with one of the images runs, or lacks only a host with what it asks for."""
    flavor, unchecked = cloud.flavor(name, {}, vcpus=2), {"OpenStack-API-Version": "compute 2.85"}
    if cloud.client.post(f"/flavors/{flavor}/os-extra_specs", json={"extra_specs": specs}, headers=unchecked).is_error:
        return False
    for image in images:
        server = {"name": name, "flavorRef": flavor, "imageRef": image, "networks": "none"}
        if (response := cloud.client.post("/servers", json={"server": server})).is_success:
            shown = cloud.wait(response.json()["server"]["id"], "ACTIVE", "ERROR")
            cloud.delete(shown["id"])
            return shown["status"] == "ACTIVE" or "No valid host" in shown["fault"]["message"]
    return False


@pytest.mark.slow
def test_the_import_accepts_exactly_the_flavors_that_boot(launch, tmp_path, capsys):
    cloud, nova = launch(fleet({"name": "h1", "devices": [gpu(1)], "numa": NUMA})), NovaSource(tmp_path)
    filters = "ComputeCapabilitiesFilter,AggregateInstanceExtraSpecsFilter"
    nova.conf.write_text(f"{alias_line()}[filter_scheduler]\nenabled_filters = {filters}")
    cases = {f"f{number}": specs for number, specs in enumerate(flavors())}
    tried = {flavor_key(key) for specs in cases.values() for key in specs}
    assert [key.name for key in KEYS if key.flavor and key not in tried and not key.name.startswith(ONLY_OURS)] == []
    for name, specs in cases.items():
        nova.flavor(name, specs)
    source = ["--api-db", f"sqlite:///{nova.database}", "--config-file", str(nova.conf)]
    run(["nova", "import", "--dry-run", "--json", "--only", "flavors", "--url", cloud.url, *source])
    plan = json.loads(capsys.readouterr().out)["objects"]
    imported = {each["name"] for each in plan if each["action"] == "create"}

    images = [add_image(cloud, **properties) for properties in IMAGES]
    booted = {name for name, specs in cases.items() if boots(cloud, name, specs, images)}
    assert [cases[name] for name in booted - imported] == []
    assert [cases[name] for name in imported - booted] == []
    assert len(booted) > len(cases) / 2
