"""A stopped server gives back its GPUs, CPUs and memory, and claims them again when it starts."""

from __future__ import annotations

from collections import Counter

import pytest

from tests.system.allocations import allocation
from tests.system.cloud import running
from tests.system.moves import EVERYTHING, KINDS, Guest, check_agreement, delete_all, every_kind, prepare

pytestmark = pytest.mark.all_in_one

RELEASING = {"jetbridge:release_on_stop": "true"}
RELEASE, WITHOUT_GPUS = "jetbridge:release", "jetbridge:startWithoutGpus"


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    with running(tmp_path_factory.mktemp("release"), every_kind()) as started:
        prepare(started)
        started.deadline = 25
        yield started


@pytest.fixture
def cloud(shared):
    yield shared
    delete_all(shared)


def footprint(guest):
    return guest.cloud.show(guest.id).get("jetbridge:footprint", "full")


def allocated(guest):
    """Return the server's amounts in Placement by resource class."""
    return dict(sum(map(Counter, allocation(guest.cloud, guest.id).values()), Counter()))


@pytest.mark.parametrize("port", ["port", "accelerator-port"])
def test_a_stop_releases_every_kind_of_gpu_and_keeps_the_port_and_the_disk(cloud, port):
    guest = Guest.boot(cloud, EVERYTHING | RELEASING, port)
    before, disk, devices = allocated(guest), guest.disk, guest.devices
    [(profile,)] = cloud.sql("SELECT profile FROM ports WHERE device_id = :id", id=guest.id)

    assert (guest.do("os-stop"), footprint(guest)) == ("SHUTOFF", "disks_only")
    [function] = guest.devices
    assert function in profile
    assert allocated(guest) == {"DISK_GB": 1, **({"CUSTOM_NIC": 1} if port == "accelerator-port" else {})}
    check_agreement(cloud)

    assert (guest.do(WITHOUT_GPUS), footprint(guest), guest.devices) == ("ACTIVE", "without_gpus", {function})
    assert allocated(guest).keys() - {"CUSTOM_NIC"} == {"DISK_GB", "VCPU", "MEMORY_MB"}
    check_agreement(cloud)

    guest.do("os-stop")
    assert (guest.do("os-start"), footprint(guest), allocated(guest)) == ("ACTIVE", "full", before)
    assert (len(guest.devices), guest.disk, guest.read()) == (len(devices), disk, guest.id)
    assert cloud.sql("SELECT profile FROM ports WHERE device_id = :id", id=guest.id) == [(profile,)]
    assert function in guest.devices
    check_agreement(cloud)


def test_the_release_action_releases_a_stopped_server_of_any_flavor(cloud):
    guest = Guest.boot(cloud, KINDS["pci"])
    guest.do("os-stop")
    assert (footprint(guest), len(cloud.owned(guest.id))) == ("full", 1)
    assert (guest.do(RELEASE), footprint(guest), cloud.owned(guest.id)) == ("SHUTOFF", "disks_only", [])
    assert (guest.do("os-start"), len(guest.devices)) == ("ACTIVE", 1)
