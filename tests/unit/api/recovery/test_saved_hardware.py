"""The flavor and the image properties that an archive's server gets."""

from dataclasses import replace

import pytest

from jetbridge.api.jetbridge.recovery.rules import saved_hardware
from jetbridge.errors import Invalid
from tests.unit.api.recovery.build import BOOT, SMALL, manifest, saved_disk, saved_flavor, saved_volume


def test_an_import_takes_the_flavor_of_the_same_name_or_else_of_the_same_sizes():
    namesake, twin = replace(SMALL, vcpus=8), replace(SMALL, name="twin")
    assert saved_hardware.same_flavor(saved_flavor(), [twin, namesake]) is namesake
    assert saved_hardware.same_flavor(saved_flavor(), [twin]) is twin
    with pytest.raises(Invalid, match=r"No flavor that you may use matches .*pci_passthrough:alias=gpu:1"):
        saved_hardware.same_flavor(saved_flavor(extra_specs={"pci_passthrough:alias": "gpu:1"}), [twin])


def test_an_imported_disk_stays_grown():
    assert saved_hardware.with_grown_disk(manifest(saved_disk()), SMALL) == SMALL
    grown = saved_hardware.with_grown_disk(manifest(saved_disk(size_gb=25)), SMALL)
    assert (grown.root_gb, grown.grown_gb) == (25, 15)


def test_an_import_refuses_a_flavor_with_smaller_disks():
    saved_hardware.require_disk_fits(manifest(saved_disk()), SMALL)
    with pytest.raises(Invalid, match="root disk needs 10 GiB, but flavor small has 5 GiB"):
        saved_hardware.require_disk_fits(manifest(saved_disk()), replace(SMALL, root_gb=5))
    with pytest.raises(Invalid, match="ephemeral disk needs 2 GiB, but flavor small has 0 GiB"):
        saved_hardware.require_disk_fits(manifest(saved_disk(), saved_disk("ephemeral", 2)), SMALL)


def test_an_import_keeps_only_the_guests_properties():
    saved = manifest(properties={"hw_firmware_type": "uefi", "kernel_id": "other", "os_hash_algo": "sha512"})
    assert saved_hardware.guest_properties(saved, SMALL) == ({"hw_firmware_type": "uefi"}, ())


def test_a_restore_prefers_the_servers_own_flavor_and_rebuilds_an_unknown_one():
    saved, own = manifest(saved_disk()), SMALL.grown_to(20)
    assert saved_hardware.saved_flavor(saved, own, [SMALL]) is own
    assert saved_hardware.saved_flavor(saved, replace(own, vcpus=8), [SMALL]) == SMALL
    assert saved_hardware.saved_flavor(saved, None, []) == replace(SMALL, id=0, flavorid="small")
    assert saved_hardware.saved_flavor(manifest(saved_volume(BOOT, boot=True)), None, [SMALL]).volume_backed


@pytest.mark.parametrize("changes", [{"vcpus": 0}, {"memory_mb": 2**31}, {"name": "x" * 256}])
def test_a_restore_refuses_a_flavor_that_cannot_be_stored(changes):
    with pytest.raises(Invalid, match="flavor is invalid"):
        saved_hardware.saved_flavor(manifest(flavor=saved_flavor(**changes)), None, [])


def test_a_restore_grows_the_flavor_to_the_saved_disks():
    flavor = saved_hardware.holding(SMALL, manifest(saved_disk(size_gb=12), saved_disk("ephemeral", 3)))
    assert (flavor.root_gb, flavor.ephemeral_gb) == (12, 3)


def test_a_restored_system_brings_its_properties_except_those_that_the_flavor_sets():
    saved = manifest(properties={"hw_firmware_type": "uefi", "hw_tpm_version": "2.0", "kernel_id": "saved"})
    flavor = replace(SMALL, extra_specs={"hw:tpm_version": "2.0"})
    properties = saved_hardware.system_properties(saved, flavor, {"hw_disk_bus": "sata", "kernel_id": "recorded"})
    assert properties == {"hw_firmware_type": "uefi", "kernel_id": "recorded"}
