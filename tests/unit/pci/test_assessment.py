"""Which reported functions a host offers, and which must stay with it."""

import pytest

from jetbridge.pci.assessment import Facts, Usage, assess, group_in_use, in_use, undeliverable
from jetbridge.pci.health import DeviceState, allowed_by
from jetbridge.pci.usage import Use, UseKind
from tests.unit.pci.build import report, specs

GPU, NEIGHBOUR = "0000:01:00.0", "0000:02:00.0"


def test_each_function_gets_the_first_line_that_matches_it():
    lines = specs(f'{{"address": "{GPU}"}}', '{"vendor_id": "10de"}')
    reports = [report(GPU), report(NEIGHBOUR), report("0000:03:00.0", "8086:1521")]
    assert allowed_by(lines, {each["address"]: each for each in reports}) == {GPU: lines[0], NEIGHBOUR: lines[1]}


@pytest.mark.parametrize(("driver", "code"), [("vmd", "group_not_viable"), ("nvme", None)])
def test_an_idle_group_member_keeps_the_gpu_with_the_host_only_if_it_is_a_vmd_controller(driver, code):
    group = {"iommu_group": 7, "iommu_members": [GPU, NEIGHBOUR], "class": "0x010400"}
    reports = {GPU: report(GPU, **group), NEIGHBOUR: report(NEIGHBOUR, "8086:28c0", driver=driver, **group)}
    problem = group_in_use(GPU, reports, {NEIGHBOUR: Usage()}, allowed={GPU})
    assert (problem and problem.code) == code


def test_a_function_in_use_names_each_use_and_gets_the_advice_that_is_safe_for_all():
    uses = (Use(UseKind.PROCESS, "fio has it open"), Use(UseKind.STORAGE, "it is mounted at /data"))
    problem = in_use(NEIGHBOUR, Usage(uses))
    assert (problem.code, problem.cause) == (
        "in_use",
        f"The host uses {NEIGHBOUR}: fio has it open; it is mounted at /data.",
    )
    assert "stop using the drive first" in problem.fix
    assert in_use(NEIGHBOUR, Usage(error="the helper is down")).code == "unchecked"
    assert in_use(NEIGHBOUR, Usage()) is None


@pytest.mark.parametrize(
    ("kind", "advice"),
    [
        (UseKind.VOLUME, "deactivate it on the host"),
        (UseKind.NETWORK, "move the host's network"),
        (UseKind.MODESET, "modeset=0"),
        (UseKind.PROCESS, "stop that process"),
    ],
)
def test_each_kind_of_use_has_its_own_advice(kind, advice):
    assert advice in in_use(GPU, Usage((Use(kind, "it is busy"),))).fix


@pytest.mark.parametrize(("responds", "code"), [(True, "in_use"), (False, "off_bus")])
def test_a_use_by_the_host_is_the_problem_of_a_function_only_while_it_responds(responds, code):
    reports = {GPU: report(GPU, iommu_group=7, iommu_members=[GPU], driver="nvidia", **{"class": "0x030200"})}
    usage = Usage((Use(UseKind.PROCESS, "python has it open"),))
    facts = Facts(reports, {GPU: DeviceState(responds=responds)}, {GPU: usage})
    assert undeliverable(facts, allowed_by(specs('{"vendor_id": "10de"}'), reports))[GPU].code == code


@pytest.mark.parametrize(("member", "is_shared"), [("0000:01:00.1", False), ("0000:05:00.0", True)])
def test_a_group_is_shared_only_with_functions_of_other_cards(member, is_shared):
    group = {"iommu_group": 7, "iommu_members": [GPU, member], "driver": "vfio-pci"}
    reports = {
        GPU: report(GPU, **group, **{"class": "0x030000"}),
        member: report(member, "10de:10f7", **group, **{"class": "0x040300"}),
    }
    facts = Facts(reports, dict.fromkeys(reports, DeviceState()), dict.fromkeys(reports, Usage()))
    concerns = assess(facts, allowed_by(specs(f'{{"address": "{GPU}"}}'), reports))
    assert ("group_shared" in [each.problem.code for each in concerns[GPU]]) is is_shared
