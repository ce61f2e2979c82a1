"""The allowed functions with which a guest could not start."""

import pytest

from jetbridge.pci.health import DeviceState, allowed_by, undeliverable
from tests.unit.pci.build import report, specs

GPU, DRIVE = "0000:01:00.0", "0000:02:00.0"


@pytest.mark.parametrize(
    ("changes", "managed", "state", "code"),
    [
        ({}, "yes", DeviceState(), None),
        ({}, "yes", DeviceState(responds=False), "off_bus"),
        ({"iommu_group": None}, "yes", DeviceState(), "no_iommu_group"),
        ({}, "no", DeviceState(), "wrong_driver"),
        ({"driver": "vfio-pci"}, "no", DeviceState(), None),
        ({}, "yes", DeviceState(has_vgpu_type=True), None),
        ({"iommu_members": [GPU, DRIVE]}, "yes", DeviceState(), "group_not_viable"),
    ],
)
def test_each_cause_has_its_code(changes, managed, state, code):
    gpu = {"class": "0x030200", "driver": "nouveau", "iommu_group": "7", "iommu_members": [GPU], **changes}
    drive = {**gpu, "class": "0x010802", "driver": "nvme"}
    reports = {GPU: report(GPU, **gpu), DRIVE: report(DRIVE, "144d:a80a", **drive)}
    allowed = allowed_by(specs(f'{{"address": "{GPU}", "managed": "{managed}"}}'), reports)
    problems = undeliverable(reports, allowed, {GPU: state})
    assert {address: problem.code for address, problem in problems.items()} == ({GPU: code} if code else {})


@pytest.mark.parametrize(
    ("changes", "state", "code"),
    [
        ({}, DeviceState(), None),
        ({}, DeviceState(responds=False), "off_bus"),
        ({"iommu_group": None}, DeviceState(), "no_iommu_group"),
        ({}, DeviceState(has_vgpu_type=False), "no_vgpu_type"),
        ({"iommu_members": [GPU, DRIVE]}, DeviceState(), "group_not_viable"),
    ],
)
def test_a_function_has_the_same_problem_for_an_alias_and_as_an_accelerator(changes, state, code):
    gpu = {"class": "0x030200", "driver": "nvidia", "iommu_group": "7", "iommu_members": [GPU], **changes}
    reports = {GPU: report(GPU, **gpu), DRIVE: report(DRIVE, "144d:a80a", **gpu | {"class": "0x010802"})}
    for_alias = undeliverable(reports, allowed_by(specs(f'{{"address": "{GPU}"}}'), reports), {GPU: state})
    assert undeliverable(reports, {}, {GPU: state}, accelerators=[GPU]) == for_alias
    assert [problem.code for problem in for_alias.values()] == ([code] if code else [])


def test_a_function_that_carries_a_vdpa_device_is_no_accelerator():
    reports = {GPU: report(GPU, iommu_group="7", driver="mlx5_core") | {"dev_type": "vdpa"}}
    assert undeliverable(reports, {}, {}, accelerators=[GPU])[GPU].code == "vdpa"
