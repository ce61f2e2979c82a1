"""Every flavor key and image property is honoured or refused."""

import random
from dataclasses import replace

import pytest
from lxml import etree

from jetbridge.errors import Invalid, NotSupported
from jetbridge.extra_specs.key import Effect
from jetbridge.extra_specs.resolve import guest_settings, stored_settings
from jetbridge.extra_specs.table import KEYS
from jetbridge.numa.request import guest_topology
from jetbridge.numa.topology import GuestCell, GuestTopology, HostTopology, PagePool
from jetbridge.virt.guest import GuestDevices, GuestOptions, build_domain, guest_spec
from tests.unit.extra_specs.samples import (
    GUEST_KEYS,
    PREREQUISITES,
    flavor_and_image_properties,
    guest_of,
    random_keys,
    values_of,
)
from tests.unit.virt.guests import FILES, HOST, SERVER

OUTSIDE_XML = ("img_config_drive", "os_shutdown_timeout", "os_require_quiesce", "hw_volume_bus")
"""Covered by tests/system/guests/test_guests.py, test_cds.py, test_cloud_images.py and tests/guest/test_gpu_machine.py."""
NEEDS_GPUS = ("jetbridge:gpu_peer_access",)
"""Covered by tests/system/devices/test_gpu_layout.py."""
LIMITS = ("hw:cpu_max_threads", "hw_video:ram_max_mb")
"""Keys whose only effect is to permit or refuse another key."""


def xml_or_refusal(written):
    try:
        return build_domain(guest_of(written))
    except NotSupported:
        return None


@pytest.mark.parametrize(
    "key", [key for key in GUEST_KEYS if key.name not in OUTSIDE_XML + NEEDS_GPUS], ids=lambda key: key.name
)
def test_each_spelling_of_an_honoured_key_changes_the_xml(key):
    base = PREREQUISITES.get(key.name, {})
    for spelling in key.flavor + key.image:
        changed = {xml_or_refusal({**base, spelling: value}) for value in values_of(key)} - {xml_or_refusal(base)}
        assert changed if key.name in LIMITS else changed - {None}, spelling


@pytest.mark.parametrize(
    ("written", "path"),
    [
        ({"hw:hide_hypervisor_id": "true"}, "features/kvm/hidden[@state='on']"),
        ({"hide_hypervisor_id": "true", "os_type": "windows"}, "features/hyperv/vendor_id"),
        ({"os:secure_boot": "required", "hw_firmware_type": "uefi"}, "os/*/*[@name='secure-boot'][@enabled='yes']"),
        ({"hw:maxphysaddr_mode": "passthrough"}, "cpu/maxphysaddr[@mode='passthrough']"),
        ({"hw:maxphysaddr_mode": "emulate", "hw:maxphysaddr_bits": "46"}, "cpu/maxphysaddr[@bits='46']"),
        ({"hw:cpu_max_sockets": "2"}, "cpu/topology[@sockets='2'][@cores='2']"),
        ({"hw:pmu": "false"}, "features/pmu[@state='off']"),
        ({"quota:disk_read_iops_sec": "9"}, "devices/disk/iotune[read_iops_sec='9']"),
        ({}, "devices/disk[@device='cdrom']/target[@bus='scsi']"),
        ({"os_type": "windows"}, "devices/disk[@device='cdrom']/target[@bus='sata']"),
    ],
)
def test_a_key_has_its_documented_element(written, path):
    assert etree.fromstring(xml_or_refusal(written)).find(path) is not None


@pytest.mark.parametrize("key", [key for key in KEYS if key.effect is Effect.UNSUPPORTED], ids=lambda key: key.name)
def test_an_unsupported_key_is_refused_by_name_unless_it_asks_for_the_default(key):
    value = next(text for text in (*key.syntax.choices, "7") if not key.supports(key.syntax.parse(text)))
    for spelling in key.flavor + key.image:
        with pytest.raises(NotSupported, match=f"{spelling}='{value}' is not supported"):
            guest_settings(*flavor_and_image_properties({spelling: value}))
        for default in key.defaults:
            assert guest_settings(*flavor_and_image_properties({spelling: str(default)})).entries == {}


def test_an_images_cpu_count_above_the_flavors_limit_is_refused():
    assert guest_of({"hw_cpu_sockets": "2", "hw:cpu_max_sockets": "2"})
    with pytest.raises(NotSupported, match=r"hw_cpu_sockets.*exceeds.*hw:cpu_max_sockets"):
        guest_of({"hw_cpu_sockets": "4", "hw:cpu_max_sockets": "2"})


def test_descriptive_and_private_keys_change_nothing():
    assert xml_or_refusal({"os_distro": "debian", "hw_rng_model": "virtio", "team:cost": "7"}) == xml_or_refusal({})


def test_stored_settings_drop_invalid_keys_with_a_warning():
    rng = random.Random(1)
    for _ in range(200):
        written = random_keys(rng, 25) | {"hw:mem_encryption": "true", rng.choice(GUEST_KEYS).name: "\x1b"}
        assert any(
            "hw:mem_encryption" in warning
            for warning in stored_settings(*flavor_and_image_properties(written)).warnings
        )


def test_pcpu_resources_ask_for_dedicated_cpus():
    def topology(specs):
        return guest_topology(4, 4096, specs, {})

    assert topology({"resources:PCPU": "4"}) == topology({"hw:cpu_policy": "dedicated"})
    mixed = topology({"resources:PCPU": "2", "resources:VCPU": "2", "hw:numa_nodes": "2"})
    assert [cell.pinned_cpus for cell in mixed.cells] == [{1}, {3}]
    for specs in ({"resources:PCPU": "3"}, {"resources:PCPU": "4", "hw:cpu_policy": "shared"}):
        with pytest.raises(Invalid, match="resources:PCPU"):
            topology(specs)


def test_an_aarch64_guest_gets_uefi_and_its_64_kib_base_pages_are_not_huge_pages():
    guest = guest_spec(
        SERVER,
        image_properties={},
        devices=GuestDevices(),
        topology=GuestTopology((GuestCell(0, frozenset(range(4)), frozenset(), 4096, "small", 0, 64),)),
        host=HostTopology((replace(HOST.cells[0], pages=(PagePool(64, 10**6), PagePool(524288, 4))),)),
        files=FILES,
        options=GuestOptions(arch="aarch64"),
    ).guest
    assert (guest.firmware, guest.acpi, guest.hugepages) == ("efi", True, ())


def test_a_tpm_is_refused_for_a_direct_kernel_boot_with_bios():
    with pytest.raises(NotSupported, match="hw_firmware_type=uefi"):
        guest_settings(*flavor_and_image_properties({"hw:tpm_version": "2.0", "ramdisk_id": "initrd"}))
