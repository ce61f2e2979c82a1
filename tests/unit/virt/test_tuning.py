"""The defaults that a host adds when it starts a guest."""

from dataclasses import replace

import pytest

from jetbridge.config.settings import Settings
from jetbridge.config.share_options import ShareOptions
from jetbridge.diagnose.guest_speed import check_guest_speed
from jetbridge.diagnose.machine import Machine
from jetbridge.numa.preference import NodePreference
from jetbridge.virt.apparmor import GUEST_RULES
from jetbridge.virt.guest import GuestOptions, build_domain
from jetbridge.virt.guest.tuning import tuned
from jetbridge.virt.libvirt.backing import Backing, with_backing
from jetbridge.virt.libvirt.files import LocalHostFiles
from jetbridge.virt.xml import parse_xml
from tests.unit.virt.guests import FLAVOR, SERVER, device, golden_cases, request, translate

NEAR = NodePreference(1, (8, 9, 10, 11))
DIRECT = "devices/disk/driver[@cache='none'][@io='native']"
PREFERRED = "numatune/memory[@mode='preferred'][@nodeset='1']"
PARALLEL = "memoryBacking/allocation[@mode='immediate'][@threads='4']"


def definition(memory_mb=32768, version=2, gpus=1, **more):
    server = replace(SERVER, flavor=replace(FLAVOR, memory_mb=memory_mb), hardware_version=version)
    devices = (device("0000:3b:00.0", "r1"),) * gpus
    xml = build_domain(translate(server=server, requests=(request("r1"),), devices=devices, **more).guest)
    return with_backing(xml, lambda disk: Backing("/images/base", "raw"))


def added(xml, near=NEAR, direct=lambda path: True, cpu_maps=True):
    root = parse_xml(tuned(xml, near, direct, may_read_cpu_maps=cpu_maps))
    return {path for path in (DIRECT, PREFERRED, PARALLEL) if root.find(path) is not None}


def test_a_large_guest_with_a_gpu_gets_every_default_and_an_older_guest_none():
    assert added(definition()) == {DIRECT, PREFERRED, PARALLEL}
    assert '<vcpu placement="static" cpuset="8-11">' in tuned(definition(), NEAR, bool, may_read_cpu_maps=True)
    assert tuned(old := definition(version=1), NEAR, bool, may_read_cpu_maps=True) == old


def test_only_memory_that_vfio_pins_anyway_is_preallocated():
    assert PARALLEL not in added(definition(gpus=0)) | added(definition(memory_mb=4096))


def test_preallocation_gives_way_where_apparmor_would_fail_the_start():
    assert added(definition(), cpu_maps=False) == {DIRECT, PREFERRED}
    assert added(definition(), near=None, cpu_maps=False) == {DIRECT, PARALLEL}


@pytest.mark.parametrize("unsuited", ["root.qcow2", "/images/base"])
def test_direct_io_needs_the_disk_and_its_image(unsuited):
    assert DIRECT not in added(definition(), direct=lambda path: not path.endswith(unsuited))


def test_flavor_keys_and_edits_by_hand_win():
    assert PREFERRED not in added(build_domain(golden_cases()["shared-cpus-of-one-cell"].guest))
    assert PREFERRED not in added(definition(options=GuestOptions(shared_cpus=frozenset({0, 8}))))
    assert DIRECT not in added(definition().replace("<driver ", "<driver cache='writeback' "))
    assert DIRECT not in added(definition().replace("instance-0000002a/root", "added-by-hand/root"))


@pytest.mark.parametrize(
    ("files", "shares", "advice"),
    [
        ({}, {}, []),
        ({}, {"data": ShareOptions()}, ["hw:mem_page_size"]),
        ({"/proc/meminfo": "Hugetlb:  2048 kB\n"}, {"data": ShareOptions()}, []),
        ({"/sys/kernel/mm/transparent_hugepage/enabled": "always madvise [never]"}, {}, ["madvise"]),
        ({"/sys/devices/system/node/online": "0-1", GUEST_RULES: ""}, {}, ["cpumap"]),
    ],
)
def test_doctor_names_what_the_host_could_improve(tmp_path, files, shares, advice):
    for path, text in {"/proc/meminfo": "Hugetlb:  0 kB\n", **files}.items():
        (tmp_path / path[1:]).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / path[1:]).write_text(text)
    check_guest_speed(machine := Machine("h1", Settings(shares=shares)), LocalHostFiles(tmp_path))
    assert all(word in each.fix for word, each in zip(advice, machine.findings, strict=True))


@pytest.mark.parametrize(("version", "iotlb"), [(1, None), (3, None), (4, "on")])
def test_only_the_iommu_of_a_new_guest_has_an_iotlb(version, iotlb):
    xml = definition(version=version, image_properties={"hw_viommu_model": "intel"})
    assert parse_xml(xml).find("devices/iommu/driver").get("iotlb") == iotlb
