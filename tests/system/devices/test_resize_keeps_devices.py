"""A server that is resized on its host keeps every device that its new flavor can use."""

import pytest

from tests.system.support.cloud import T4, VF_CARD, VF_SPEC, fleet, gpu, host, running
from tests.system.support.moves import KINDS, SMART_NIC, V100, Guest, check_audit, delete_all, post, prepare
from tests.system.support.used_devices import Cleaner, wait_clean

pytestmark = pytest.mark.all_in_one


def fleet_with_spare_devices(in_placement, **pci):
    cards = [
        gpu(bus, product_id="1db6", driver="nvidia", mdev_types={"nvidia-222": {"available": 2}}) for bus in (8, 9)
    ]
    devices = [
        *(gpu(bus) for bus in (1, 2, 3, 4)),
        *(gpu(bus, **V100) for bus in (5, 6, 7)),
        *cards,
        VF_CARD,
        SMART_NIC,
    ]
    nic = {"vendor_id": "15b3", "product_id": "101f", "type": "NIC", "physical_network": "n1"}
    return fleet(
        host("h1", devices),
        pci={"device_spec": [T4, *VF_SPEC], "report_in_placement": in_placement, **pci},
        filter_scheduler={"pci_in_placement": in_placement},
        devices={"enabled_mdev_types": ["nvidia-222"]},
        accelerator={"device_spec": [{**V100, "type": "GPU"}, nic]},
    )


@pytest.fixture(scope="module", params=[False, pytest.param(True, marks=pytest.mark.slow)], ids=["alias", "placement"])
def shared(request, tmp_path_factory):
    with running(tmp_path_factory.mktemp("keep"), fleet_with_spare_devices(request.param)) as started:
        prepare(started)
        profile = {"name": "two", "groups": [{"resources:PGPU": "1"}, {"resources:PGPU": "1"}]}
        post(started, "/accelerator/v2/device_profiles", [profile])
        yield started


@pytest.fixture
def cloud(shared):
    yield shared
    delete_all(shared)


def boot_two_keep_second(cloud, specs, port=None):
    """Boot two servers and delete the first, so that a new fit would choose the first's devices."""
    first, second = Guest.boot(cloud, specs, port), Guest.boot(cloud, specs, port)
    cloud.delete(first.id)
    cloud.wait_gone(first.id)
    return second


def devices_after_resize(guest, specs):
    guest.resize(specs, vcpus=2)
    check_audit(guest.cloud)
    guest.do("confirmResize")
    return guest.devices


@pytest.mark.parametrize("kind", KINDS)
def test_more_cpus_leave_the_devices_as_they_are(cloud, kind):
    guest = boot_two_keep_second(cloud, KINDS[kind], kind if kind.endswith("port") else None)
    before = guest.devices
    assert len(before) == 1
    assert devices_after_resize(guest, KINDS[kind]) == before


@pytest.mark.slow
def test_the_cleaner_does_not_run_on_a_device_that_a_resize_keeps(tmp_path):
    cleaner = Cleaner(tmp_path)
    cleaner.repair()
    with running(tmp_path, fleet_with_spare_devices(True, cleaner=cleaner.command)) as cloud:
        prepare(cloud)
        kept = set()
        for kind in ("pci", "accelerator", "port", "accelerator-port"):
            guest = boot_two_keep_second(cloud, KINDS[kind], kind if kind.endswith("port") else None)
            before = guest.devices
            kept |= before
            wait_clean(cloud, left=sorted(kept))
            guest.resize(KINDS[kind], ram=1024)
            guest.do("revertResize")
            assert guest.devices == devices_after_resize(guest, KINDS[kind]) == before, kind
        wait_clean(cloud, left=sorted(kept))
        assert (len(cleaner.calls), kept & set(cleaner.calls)) == (4, set())


@pytest.mark.slow
@pytest.mark.parametrize(
    ("small", "large"),
    [
        ({"pci_passthrough:alias": "GPU:1"}, {"pci_passthrough:alias": "GPU:2"}),
        ({"resources:VGPU": "1"}, {"resources:VGPU": "3"}),
        ({"resources:VGPU": "2"}, {f"resources{n}:VGPU": "1" for n in "123"} | {"group_policy": "none"}),
        ({"accel:device_profile": "gpu"}, {"accel:device_profile": "two"}),
    ],
)
def test_growing_adds_devices_and_shrinking_only_removes_some(cloud, small, large):
    guest = boot_two_keep_second(cloud, small)
    before = guest.devices
    grown = devices_after_resize(guest, large)
    assert before < grown
    assert devices_after_resize(guest, small) < grown
