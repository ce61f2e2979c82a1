"""``jetbridge doctor`` against the kernel."""

import json
from contextlib import closing

from jetbridge.client.api import Client
from tests.lab.cloud import PASSWORD
from tests.lab.sysfs import by_sysfs


def assert_agrees_with_sysfs(result, machine):
    sysfs = by_sysfs(machine)
    assert result["checks"]["IOMMU"] == f"{len(machine.run('ls /sys/kernel/iommu_groups').split())} groups"
    assert result["checks"]["Hypervisor"].startswith(f"libvirt {machine.run('virsh --version').strip()},")
    assert any(device["deliverable"] for device in result["devices"])
    for device in result["devices"]:
        vendor, product, _, group, driver = sysfs[device["address"]]
        assert (device["ids"], device["iommu_group"], device["driver"]) == (f"{vendor}:{product}", group, driver)
    assert not {"host.iommu", "host.vfio", "host.libvirt"} & {each["code"] for each in result["findings"]}


def test_doctor_of_the_agent_agrees_with_sysfs(cloud, scenario):
    """doctor --host: IOMMU groups, drivers and versions match the kernel's and libvirt's."""
    with closing(Client(cloud.url, "admin", PASSWORD)) as client:
        assert_agrees_with_sysfs(client.get("/jetbridge/v1/hosts/l1/doctor"), cloud.machine)
    scenario.evidence.append("no guest: doctor and sysfs agree")


def test_doctor_on_the_host_agrees_with_sysfs(cloud, scenario):
    """doctor: the same without the service."""
    printed = cloud.machine.run(f"{cloud.program} doctor --json 2>/dev/null || true", timeout=900)
    assert_agrees_with_sysfs(json.loads(printed), cloud.machine)
    scenario.evidence.append("no guest: doctor and sysfs agree")
