"""A stopped server gives back its GPUs, CPUs and memory, and claims them again when it starts."""

from __future__ import annotations

import json
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

import pytest

from jetbridge.cli.main import run
from tests.system.support.allocations import allocation, check_allocations
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.moves import (
    EVERYTHING,
    HOSTS,
    KINDS,
    Guest,
    check_agreement,
    delete_all,
    every_kind,
    force_down,
    new_port,
    post,
    prepare,
)
from tests.system.support.released_servers import (
    RELEASE_ON_STOP,
    boot_and_release,
    domain,
    footprint,
    hypervisor,
    refusal,
)

pytestmark = pytest.mark.all_in_one

STAY = {"jetbridge:stay_on_host": "true"}
RELEASE, WITHOUT_GPUS = "jetbridge:release", "jetbridge:startWithoutGpus"


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    with running(tmp_path_factory.mktemp("release"), every_kind()) as started:
        prepare(started)
        yield started


@pytest.fixture
def cloud(shared):
    yield shared
    delete_all(shared)


def allocated(guest):
    """Return the server's amounts in Placement by resource class."""
    return dict(sum(map(Counter, allocation(guest.cloud, guest.id).values()), Counter()))


@pytest.mark.ci
@pytest.mark.slow
@pytest.mark.parametrize("port", ["port", "accelerator-port"])
def test_a_stop_releases_every_kind_of_gpu_and_keeps_the_port_and_the_disk(cloud, port):
    guest = Guest.boot(cloud, EVERYTHING | RELEASE_ON_STOP, port)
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
    [(profile,)] = cloud.sql("SELECT profile FROM ports WHERE device_id = :id", id=guest.id)
    assert function in guest.devices
    assert function in profile
    check_agreement(cloud)


def test_the_release_action_releases_a_stopped_server_of_any_flavor(cloud):
    guest = Guest.boot(cloud, KINDS["pci"])
    guest.do("os-stop")
    assert (footprint(guest), len(cloud.owned_addresses(guest.id))) == ("full", 1)
    assert (guest.do(RELEASE), footprint(guest), cloud.owned_addresses(guest.id)) == ("SHUTOFF", "disks_only", [])
    assert (guest.do("os-start"), len(guest.devices)) == ("ACTIVE", 1)


@pytest.mark.parametrize(
    "specs",
    [
        {"pci_passthrough:alias": "GPU:4"},
        pytest.param({"resources:VGPU": "2"}, marks=pytest.mark.slow),
        pytest.param(KINDS["accelerator"], marks=pytest.mark.slow),
    ],
    ids=str,
)
def test_two_servers_take_turns_and_a_start_says_at_once_that_the_devices_are_busy(cloud, specs):
    mine = boot_and_release(cloud, specs | STAY)
    yours = Guest.boot(cloud, specs | RELEASE_ON_STOP)
    assert f"openstack server stop {yours.id}" in refusal(mine, "os-start"), "the other host does not count"
    assert f"jetbridge start --without-gpus {mine.id}" in refusal(mine, "reboot", {"type": "HARD"})
    yours.do("os-stop")
    assert (mine.do("reboot", {"type": "HARD"}), mine.host, mine.read()) == ("ACTIVE", "h1", mine.id)
    assert (bool(mine.devices), yours.devices) == (True, set())
    check_agreement(cloud)


def test_a_guest_that_powers_itself_off_is_released_and_one_that_crashes_is_not(cloud):
    powered_off, crashed = (Guest.boot(cloud, KINDS["pci"] | RELEASE_ON_STOP) for _ in range(2))
    hypervisor(cloud).destroy_domain(domain(crashed))
    hypervisor(cloud).guest_poweroff(domain(powered_off))
    for guest in (powered_off, crashed):
        cloud.wait(guest.id, "SHUTOFF")
    assert (footprint(powered_off), cloud.owned_addresses(powered_off.id), powered_off.devices) == (
        "disks_only",
        [],
        set(),
    )
    assert (footprint(crashed), len(cloud.owned_addresses(crashed.id))) == ("full", 1)


def test_a_stop_inside_another_operation_releases_nothing(cloud):
    guest = Guest.boot(cloud, KINDS["pci"] | RELEASE_ON_STOP)
    guest.do("reboot", {"type": "HARD"})
    guest.resize(KINDS["pci"] | RELEASE_ON_STOP, ram=1024)
    guest.do("revertResize")
    guest.do("rebuild", {"imageRef": cloud.image()})
    assert (guest.wait_stable(), footprint(guest)) == ("ACTIVE", "full")
    assert cloud.sql("SELECT id FROM builds WHERE kind = 'stop-and-release' AND instance_uuid = :id", id=guest.id) == []


def test_actions_that_need_another_state_say_what_to_do(cloud):
    guest = Guest.boot(cloud, KINDS["pci"])
    assert f"jetbridge stop {guest.id}" in refusal(guest, RELEASE)
    guest.do("os-stop")
    assert f"jetbridge stop {guest.id}" in refusal(guest, WITHOUT_GPUS)


@pytest.mark.slow
def test_a_released_server_stays_released_through_other_operations(cloud):
    guest = boot_and_release(cloud, EVERYTHING, "port")
    others = [Guest.boot(cloud, {"pci_passthrough:alias": "GPU:4"}, on=name) for name in HOSTS]

    def check(host):
        assert (guest.wait_stable(), guest.host, footprint(guest)) == ("SHUTOFF", host, "disks_only")
        assert (len(guest.devices), guest.read(), allocated(guest).keys()) == (1, guest.id, {"DISK_GB"})
        check_agreement(cloud)

    image = post(cloud, f"/compute/v2.1/servers/{guest.id}/action", {"createImage": {"name": "x"}})["image_id"]
    guest.wait_stable()
    guest.do("rebuild", {"imageRef": image})
    check("h1")
    guest.do("migrate")
    guest.do("revertResize")
    check("h1")
    guest.resize(EVERYTHING | {"pci_passthrough:alias": "GPU:2"}, ram=1024)
    guest.do("confirmResize")
    check("h1")
    force_down(cloud, "h1")
    guest.attempt("evacuate", {})
    force_down(cloud, "h1", False)
    assert (guest.host, footprint(guest), guest.running_on) == ("h2", "disks_only", [])
    cloud.delete(others[1].id)
    cloud.wait_gone(others[1].id)
    assert (guest.do("os-start"), len(guest.devices), allocated(guest)["MEMORY_MB"]) == ("ACTIVE", 5, 1024)


@pytest.mark.slow
def test_a_drain_moves_a_released_server_although_all_gpus_are_busy(cloud):
    guest = boot_and_release(cloud)
    Guest.boot(cloud, {"pci_passthrough:alias": "GPU:4"}, on="h2")
    try:
        assert run(["hosts", "drain", "h1", "--yes", "--url", cloud.url]) == 0
    finally:
        cloud.execute_sql("UPDATE services SET disabled = :no", no=False)
    assert (guest.host, footprint(guest), guest.read()) == ("h2", "disks_only", guest.id)


@pytest.mark.slow
def test_an_unshelve_claims_the_whole_flavor(cloud):
    guest = boot_and_release(cloud, EVERYTHING)
    guest.do("shelve")
    assert (guest.do("unshelve"), footprint(guest), len(guest.devices), guest.read()) == ("ACTIVE", "full", 3, guest.id)


@pytest.mark.slow
def test_a_port_that_was_attached_while_released_is_there_after_the_start(cloud):
    guest, port = boot_and_release(cloud), new_port(cloud)
    post(cloud, f"/compute/v2.1/servers/{guest.id}/os-interface", {"interfaceAttachment": {"port_id": port}})
    [function] = guest.devices
    guest.do("os-start")
    assert function in guest.devices
    assert len(guest.devices) == 2
    check_agreement(cloud)


@pytest.mark.slow
def test_a_failed_start_releases_everything_again(cloud):
    guest = boot_and_release(cloud, EVERYTHING)
    cloud.reload(every_kind(fail={"h1": "start_domain"}))
    assert guest.attempt("jetbridge:startOnHost") == "SHUTOFF"
    assert (footprint(guest), guest.devices) == ("disks_only", set())
    assert "No space left" in guest.message
    assert allocated(guest) == {"DISK_GB": 1}
    check_agreement(cloud)
    cloud.reload(every_kind())


def test_the_domain_of_a_released_server_cannot_take_its_old_device(cloud):
    guest = Guest.boot(cloud, KINDS["pci"] | RELEASE_ON_STOP)
    with_device = hypervisor(cloud).domain_xml(domain(guest), defined=True)
    guest.do("os-stop")
    hypervisor(cloud).define_domain(with_device)  # as after the restore of an older database
    cloud.update_resources("h1")
    assert guest.devices == set()

    hypervisor(cloud).start_domain(domain(guest))
    cloud.update_resources("h1")
    assert "runs although" in cloud.client.get(f"{cloud.url}/jetbridge/v1/audit").text
    assert (guest.wait_stable(), guest.do("os-stop"), footprint(guest)) == ("ACTIVE", "SHUTOFF", "disks_only")


def test_stop_releases_a_server_that_is_off_and_start_claims_again(cloud, capsys):
    guest, url = Guest.boot(cloud, KINDS["pci"]), ["--url", cloud.url]
    guest.do("os-stop")
    for gone, advised in (("release", "stop"), ("unshelve", "start")):
        assert (run([gone, "s", *url]), footprint(guest)) == (2, "full")
        assert f"`jetbridge {advised} NAME`" in capsys.readouterr().err
    assert run(["stop", "s", *url]) == run(["servers", *url]) == 0
    assert "stopped (released)" in capsys.readouterr().out
    assert run(["start", "s", "--without-gpus", "--json", *url]) == 0
    assert json.loads(capsys.readouterr().out)["footprint"] == "without_gpus"
    assert run(["stop", "no-such-server", *url]) == 3


@pytest.mark.parametrize("is_off", [False, True])
def test_a_stop_without_waiting_frees_the_gpu_of_any_flavor_in_one_request(cloud, is_off):
    guest = Guest.boot(cloud, KINDS["pci"])
    if is_off:
        guest.do("os-stop")
    history = f"/servers/{guest.id}/os-instance-actions"
    before = len(cloud.client.get(history).json()["instanceActions"])
    for _ in range(2):  # the second finds nothing to do
        assert run(["stop", guest.id, "--no-wait", "--url", cloud.url]) == 0
        assert (guest.wait_stable(), footprint(guest), len(guest.devices)) == ("SHUTOFF", "disks_only", 0)
    assert len(cloud.client.get(history).json()["instanceActions"]) == before + 1


@pytest.mark.slow
def test_of_two_starts_at_once_only_one_gets_the_devices(cloud):
    guests = [boot_and_release(cloud, {"pci_passthrough:alias": "GPU:4"} | STAY) for _ in range(2)]
    with ThreadPoolExecutor() as pool:
        statuses = list(pool.map(lambda guest: guest.attempt("os-start"), guests))
    assert sorted(statuses) == ["ACTIVE", "SHUTOFF"]
    loser = guests[statuses.index("SHUTOFF")]
    assert (footprint(loser), loser.devices, "No valid host" in loser.message) == ("disks_only", set(), True)
    check_agreement(cloud)


@pytest.mark.parametrize("action", ["os-stop", "os-start"])
@pytest.mark.slow
def test_a_delete_during_a_release_or_a_start_leaves_nothing(cloud, action):
    guest = (
        boot_and_release(cloud, EVERYTHING) if action == "os-start" else Guest.boot(cloud, EVERYTHING | RELEASE_ON_STOP)
    )
    cloud.act(guest.id, action)
    delete_all(cloud)
    check_allocations(cloud, ())


def test_a_refused_start_asks_the_scheduler_once(tmp_path):
    with running(tmp_path, fleet(host("h1", [gpu(1)]), host("h2", [gpu(1)]))) as cloud:
        cloud.stop()
        cloud.events = events = []
        cloud.start()
        guest = Guest.boot(cloud, KINDS["pci"] | RELEASE_ON_STOP)
        guest.do("os-stop")
        holder = Guest.boot(cloud, KINDS["pci"], on=guest.host)
        cloud.client.post(f"/servers/{guest.id}/metadata", json={"metadata": STAY})
        events.clear()
        response = cloud.client.post(f"/servers/{guest.id}/action", json={"os-start": None})
        request_id = response.headers["x-openstack-request-id"]
        asked = [event.what for event in events if (event.request_id, event.target) == (request_id, "scheduler")]
    assert (response.status_code, asked) == (409, ["check_move"])
    for remedy in f"jetbridge stop {holder.id}", "--queue", "Another host has room", "--without-gpus":
        assert remedy in response.text
