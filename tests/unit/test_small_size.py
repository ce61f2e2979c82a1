"""The sizes of a server without its GPUs, and the rule that it must not lock one."""

from dataclasses import replace

import pytest

from jetbridge.model.constraints import DeviceNeed
from jetbridge.model.flavor import Flavor
from jetbridge.model.footprint import reduced, restored
from jetbridge.model.gpu_flavor import HostSize, gpu_flavor
from jetbridge.model.host_reserve import default_reserve
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Footprint
from jetbridge.model.small_size import Size, choices, device_needs, locks_device, size_of


def start_without_gpus(flavor):
    return replace(reduced(RequestSpec("s", "p", flavor, None), Footprint.WITHOUT_GPUS, ()), home="h1")


@pytest.mark.parametrize("memory_gb", [16, 20, 32, 64, 512])
@pytest.mark.parametrize("gpus", [1, 2, 8])
def test_some_size_fits_beside_the_generated_flavor_without_locking_a_gpu(memory_gb, gpus):
    flavor = gpu_flavor("GPU", (HostSize(16, memory_gb, 1000), gpus))
    smallest = size_of(choices(start_without_gpus(flavor))[-1].flavor)
    assert not locks_device(
        smallest, Size(64, memory_gb * 1024 - default_reserve(memory_gb * 1024)), gpus, *device_needs([flavor])
    )


def test_every_size_restores_the_servers_own_flavor():
    flavor = Flavor(1, "f", "f", 12, 32768, 10, extra_specs={"hw:cpu_cores": "6"})
    sizes = choices(start_without_gpus(flavor))
    assert [size_of(each.flavor) for each in sizes] == [(12, 32768), (2, 4096), (2, 2048)]
    assert {restored(each).flavor == flavor for each in sizes} == {True}


def test_a_flavor_that_is_small_already_has_one_size():
    assert len(choices(start_without_gpus(Flavor(1, "f", "f", 1, 512, 1)))) == 1


@pytest.mark.parametrize(
    ("free", "devices", "locks"),
    [
        pytest.param(Size(64, 54_000), 1, True, id="takes its memory"),
        pytest.param(Size(13, 64_000), 1, True, id="takes its vCPUs"),
        pytest.param(Size(64, 54_000), 0, False, id="no GPU is free"),
        pytest.param(Size(64, 30_000), 1, False, id="it is locked already"),
        pytest.param(Size(64, 106_000), 2, True, id="takes the second GPU's memory"),
    ],
)
def test_a_guest_locks_a_gpu_only_if_that_was_usable(free, devices, locks):
    assert locks_device(Size(2, 4096), free, devices, DeviceNeed(12, 52_224)) is locks


@pytest.mark.parametrize(
    ("specs", "needs"),
    [
        ({"pci_passthrough:alias": "GPU:4,NIC:1"}, {DeviceNeed(2, 2048, alias="GPU")}),
        ({"resources:VGPU": "1"}, {DeviceNeed(8, 8192, resource_class="VGPU")}),
        ({"accel:device_profile": "gpu"}, {DeviceNeed(8, 8192)}),
        ({"resources:PCPU": "8"}, set()),
        ({"pci_passthrough:alias": "GPU:many"}, set()),
    ],
)
def test_a_flavors_size_is_shared_among_its_devices(specs, needs):
    assert device_needs([Flavor(1, "f", "f", 8, 8192, 1, extra_specs=specs)]) == needs
