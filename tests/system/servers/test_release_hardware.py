"""Release on stop with drives, cleaners, pinned CPUs, huge pages, TPMs and a host reboot."""

from __future__ import annotations

import pytest

from jetbridge.config.fleet import load_fleet
from jetbridge.virt.simulated.connection import open_fleet_host
from jetbridge.virt.xml import parse_xml
from tests.system.support.cloud import T4, fleet, gpu, host
from tests.system.support.guest_state import TPM, tpm_file
from tests.system.support.moves import Guest, check_agreement, post
from tests.system.support.released_servers import RELEASE_ON_STOP, boot_and_release, footprint, refusal
from tests.system.support.used_devices import (
    DRIVE,
    NVME,
    Cleaner,
    request_cleaning,
    wait_clean,
    wait_failed,
    with_drives,
)

pytestmark = pytest.mark.all_in_one

GPU = {"pci_passthrough:alias": "GPU:1"}
PINNED = {"hw:cpu_policy": "dedicated", "hw:mem_page_size": "2048", **GPU}
NUMA = {"cells": 2, "cpus_per_cell": 2, "memory_mb_per_cell": 4096, "hugepages": {2048: 256}}


def two_cells(*devices):
    return {"name": "h1", "numa": NUMA, "devices": list(devices)}


@pytest.mark.parametrize("in_placement", [False, True])
def test_a_passed_drive_stays_with_its_server(launch, in_placement):
    cloud = launch(with_drives(gpu(1), DRIVE, {**DRIVE, "address": "0000:0a:00.0"}, in_placement=in_placement))
    first = Guest.boot(cloud, {"pci_passthrough:alias": "NVME:1"})
    guest = boot_and_release(cloud, {"pci_passthrough:alias": "NVME:1,GPU:1"})
    [drive] = guest.devices
    assert cloud.owned_addresses(guest.id) == [drive]
    check_agreement(cloud)
    cloud.delete(first.id)
    cloud.wait_gone(first.id)
    guest.do("os-start")
    assert guest.devices == {drive, "0000:01:00.0"}
    check_agreement(cloud)


def test_a_start_does_not_exchange_a_drive_to_fit_on_another_numa_node(launch):
    drives = [{**DRIVE, "address": f"0000:0{3 + node}:00.0", "numa_node": node} for node in (0, 1)]
    content = with_drives() | {"hosts": [two_cells(gpu(1, 0), gpu(2, 1), *drives)]}
    cloud = launch(content)
    guest = boot_and_release(cloud, {**PINNED, "pci_passthrough:alias": "NVME:1"}, vcpus=2)
    [drive] = guest.devices
    near_gpu = Guest.boot(cloud, PINNED, vcpus=2)
    assert (drive, near_gpu.devices) == ("0000:03:00.0", {"0000:01:00.0"}), "the drive's node must be full"
    assert near_gpu.id in refusal(guest, "os-start")


def test_a_drive_in_a_device_profile_stays_with_its_server(launch):
    cloud = launch(fleet(host("h1", [gpu(1), DRIVE]), accelerator={"device_spec": [{**NVME, "type": "FPGA"}]}))
    post(cloud, "/accelerator/v2/device_profiles", [{"name": "drive", "groups": [{"resources:FPGA": "1"}]}])
    guest = boot_and_release(cloud, GPU | {"accel:device_profile": "drive"})
    bound = cloud.sql("SELECT uuid FROM accelerator_requests")
    assert (guest.devices, len(bound)) == ({DRIVE["address"]}, 1)
    guest.do("os-start")
    assert (len(guest.devices), cloud.sql("SELECT uuid FROM accelerator_requests")) == (2, bound)
    check_agreement(cloud)


@pytest.mark.parametrize("specs", [GPU, {"accel:device_profile": "one"}], ids=["alias", "profile"])
def test_a_start_gets_only_a_cleaned_device(launch, tmp_path, specs):
    cleaner, by_alias = Cleaner(tmp_path), specs is GPU
    pci = {"cleaner": cleaner.command, "device_spec": [T4] if by_alias else []}
    cloud = launch(
        fleet(host("h1", [gpu(1)]), pci=pci, accelerator={"device_spec": [] if by_alias else [{**T4, "type": "GPU"}]})
    )
    post(cloud, "/accelerator/v2/device_profiles", [{"name": "one", "groups": [{"resources:PGPU": "1"}]}])
    guest = boot_and_release(cloud, specs)
    wait_failed(cloud, "0000:01:00.0")
    assert "No valid host" in refusal(guest, "os-start")
    cleaner.repair()
    request_cleaning(cloud, "0000:01:00.0")
    wait_clean(cloud)
    cloud.wait_hosts_reported()
    assert (guest.do("os-start"), guest.devices) == ("ACTIVE", {"0000:01:00.0"})


def test_pinned_cpus_and_huge_pages_are_released_and_fitted_again(launch):
    cloud = launch(fleet(two_cells(gpu(1, 0), gpu(2, 1))))

    def placement(guest):
        root = parse_xml(guest.xml)
        pins = {each.get("cpuset") for each in root.findall("cputune/vcpupin")}
        return pins, root.find("memoryBacking/hugepages") is not None, guest.devices

    mine = Guest.boot(cloud, PINNED | RELEASE_ON_STOP, vcpus=2)
    first = placement(mine)
    mine.do("os-stop")
    assert placement(mine) == (set(), False, set())
    yours = Guest.boot(cloud, PINNED, vcpus=2)
    assert placement(yours) == first
    mine.do("os-start")
    pins, huge, devices = placement(mine)
    assert (len(pins - first[0]), huge, len(devices - first[2])) == (2, True, 1)
    assert parse_xml(mine.xml).findtext("devices/controller/target/node") == "0", "the GPU is on its expander bus"
    check_agreement(cloud)


def test_a_released_server_moves_only_to_a_host_on_which_it_can_start(launch):
    cloud = launch(fleet(host("h1", [gpu(1)]), host("h2", [])))
    assert "could never start there" in refusal(boot_and_release(cloud), "migrate")
    plan = cloud.client.get(f"{cloud.url}/jetbridge/v1/hosts/h1/drain-plan")
    assert "could never start there" in plan.text


@pytest.mark.slow
def test_a_host_reboot_releases_nothing_and_does_not_resume_a_released_server(launch):
    cloud = launch(fleet(host("h1", [gpu(1)]), DEFAULT={"resume_guests_state_on_host_boot": False}))
    waiting = boot_and_release(cloud, GPU | TPM)
    state = tpm_file(waiting).read_text()
    holder = Guest.boot(cloud, GPU | RELEASE_ON_STOP)
    cloud.stop()
    open_fleet_host(load_fleet(cloud.fleet_file).hosts[0], cloud.state / "sim")[0].reboot_host()
    cloud.start()
    assert (holder.wait_stable(), footprint(holder), footprint(waiting)) == ("SHUTOFF", "full", "disks_only")
    holder.do("jetbridge:release")
    assert (waiting.do("os-start"), tpm_file(waiting).read_text()) == ("ACTIVE", state)
