"""A released server gets another flavor on the same disks, and its next start claims the new devices."""

import pytest

from jetbridge.cli.main import run
from jetbridge.virt.guest import parse_domain
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.moves import (
    KINDS,
    Guest,
    check_agreement,
    delete_all,
    every_kind,
    flavor,
    post,
    prepare,
)
from tests.system.support.queues import RELEASE, WAIT, Queue, gpus
from tests.system.support.reservations import ReservationClient, reservation_settings
from tests.system.support.teams import host_of, with_users
from tests.system.support.used_devices import DRIVE, NVME, with_drives

pytestmark = pytest.mark.all_in_one

ACTION = "jetbridge:changeFlavor"
GIB = 1024**3


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    with running(tmp_path_factory.mktemp("flavors"), every_kind()) as cloud:
        prepare(cloud)
        yield cloud


@pytest.fixture
def cloud(shared):
    yield shared
    delete_all(shared)


def released(cloud, specs, *port, **size):
    guest = Guest.boot(cloud, specs | RELEASE, *port, **size)
    guest.do("os-stop")
    return guest


def change(guest, specs, **size):
    body = {ACTION: {"flavorRef": flavor(guest.cloud, specs | RELEASE, **size)}}
    return guest.cloud.client.post(f"/servers/{guest.id}/action", json=body)


def refusal(guest, specs, status, **size):
    before = guest.cloud.show(guest.id)["flavor"]
    response = change(guest, specs, **size)
    assert (response.status_code, guest.cloud.show(guest.id)["flavor"]) == (status, before), response.text
    return response.text


def disk_size(guest):
    return guest.cloud.hypervisor(guest.host).disks.virtual_size(guest.disk)


@pytest.mark.slow
@pytest.mark.parametrize("port", [None, "port", "accelerator-port"])
def test_a_server_goes_through_every_device_model_on_one_disk_file(cloud, port):
    guest = released(cloud, gpus(1), port)
    file = guest.disk, guest.disk.stat().st_ino
    for specs, count in (gpus(2), 2), (KINDS["vgpu"], 1), (KINDS["accelerator"], 1), ({}, 0):
        assert change(guest, specs).status_code == 202
        check_agreement(cloud)
        assert guest.do("os-start") == "ACTIVE"
        assert len(parse_domain(guest.xml).hostdevs) + len(parse_domain(guest.xml).mdevs) == count
        assert guest.xml.count("<interface") == (port is not None)
        check_agreement(cloud)
        guest.do("os-stop")
    assert (guest.disk, guest.disk.stat().st_ino, guest.read()) == (*file, guest.id)


@pytest.mark.slow
def test_larger_disks_are_counted_at_once_and_grow_at_the_next_start(cloud):
    guest = released(cloud, gpus(1), disk=1)
    assert change(guest, gpus(1), disk=3, ram=1024, vcpus=2).status_code == 202
    assert cloud.sql("SELECT vcpus, memory_mb, disk_gb FROM claims") == [(0, 0, 3)]
    check_agreement(cloud)
    guest.do("os-start")
    assert (disk_size(guest), parse_domain(guest.xml).memory_kib, guest.read()) == (3 * GIB, 1024**2, guest.id)
    guest.do("os-stop")
    assert "would shrink the root disk" in refusal(guest, gpus(1), 400, disk=2)


@pytest.mark.slow
def test_a_flavor_is_refused_only_if_it_could_never_start(cloud):
    guest = released(cloud, gpus(1))
    assert "could never start" in refusal(guest, gpus(5), 409)
    for name in "h1", "h2":
        Guest.boot(cloud, gpus(4), on=name)
    assert change(guest, gpus(4)).status_code == 202
    resize = {"resize": {"flavorRef": flavor(cloud, gpus(1), disk=600)}}
    assert cloud.client.post(f"/servers/{guest.id}/action", json=resize).status_code == 202


def test_the_time_limit_of_the_new_flavor_begins_at_the_next_start(cloud):
    guest = released(cloud, gpus(1))
    change(guest, gpus(1) | {"jetbridge:time_limit": "1h"}).raise_for_status()
    path = f"{cloud.url}/jetbridge/v1/servers/{guest.id}/deadline"
    assert cloud.client.get(path).json()["deadline"] is None
    guest.do("os-start")
    assert 3000 < cloud.client.get(path).json()["seconds_left"] <= 3600


def test_the_firmware_and_the_tpm_cannot_change(cloud):
    guest = released(cloud, tpm := {"hw:tpm_version": "2.0"})
    assert "hw:tpm_version" in refusal(guest, {}, 400)
    assert "hw:machine_type" in refusal(guest, tpm | {"hw:machine_type": "pc"}, 400)
    assert change(guest, tpm | gpus(1)).status_code == 202


def test_the_command_takes_names_and_says_how_to_release(cloud, capsys):
    guest = Guest.boot(cloud, gpus(1))
    cloud.flavor("pair", gpus(2))
    command = ["change-flavor", "s", "pair", "--url", cloud.url]
    for next_step in "os-stop", "jetbridge:release":
        assert run(command) != 0
        assert f"jetbridge stop {guest.id}" in " ".join(capsys.readouterr().err.split())
        guest.do(next_step)
    assert (run(command), capsys.readouterr().out) == (0, "Server s has flavor pair from its next start.\n")
    assert (
        cloud.client.get(f"/servers/{guest.id}/os-instance-actions").json()["instanceActions"][0]["action"]
        == "changeFlavor"
    )


@pytest.mark.slow
def test_the_pci_window_follows_the_number_of_gpus(launch):
    h100 = {"vendor_id": "10de", "product_id": "2330"}
    pci = {"device_spec": [h100], "alias": [{"name": "GPU", "device_type": "type-PF", **h100}]}
    cloud = launch(fleet({"name": "h1", "hardware": ["h100x8"]}, pci=pci))
    guest, windows = released(cloud, gpus(1)), []
    for count in 8, 1:
        change(guest, gpus(count)).raise_for_status()
        guest.do("os-start")
        windows += [each.window_kib >> 20 for each in parse_domain(guest.xml).controllers if each.window_kib]
        guest.do("os-stop")
    assert windows == [4096, 512]  # each card's second BAR doubles the 128 GiB of its first


@pytest.mark.slow
@pytest.mark.parametrize("in_placement", [False, True])
def test_a_passed_drive_stays_and_cannot_be_dropped(launch, in_placement):
    cloud = launch(with_drives(gpu(1), gpu(2), DRIVE, {**DRIVE, "address": "0000:0a:00.0"}, in_placement=in_placement))
    first = Guest.boot(cloud, {"pci_passthrough:alias": "NVME:1"})
    guest = released(cloud, {"pci_passthrough:alias": "NVME:1,GPU:1"})
    [drive] = guest.devices
    cloud.delete(first.id)
    cloud.wait_gone(first.id)
    assert "pci_passthrough:alias=NVME:1" in refusal(guest, gpus(2), 400)
    change(guest, {"pci_passthrough:alias": "GPU:2,NVME:1"}).raise_for_status()
    check_agreement(cloud)
    guest.do("os-start")
    assert guest.devices == {drive, "0000:01:00.0", "0000:02:00.0"}
    check_agreement(cloud)


@pytest.mark.slow
def test_a_drive_in_a_device_profile_stays_and_cannot_be_dropped(launch):
    cloud = launch(fleet(host("h1", [gpu(1), DRIVE]), accelerator={"device_spec": [{**NVME, "type": "FPGA"}]}))
    post(cloud, "/accelerator/v2/device_profiles", [{"name": "drive", "groups": [{"resources:FPGA": "1"}]}])
    guest = released(cloud, profile := {"accel:device_profile": "drive"})
    bound = cloud.sql("SELECT uuid FROM accelerator_requests")
    assert "accel:device_profile=drive" in refusal(guest, gpus(1), 400)
    change(guest, profile | gpus(1)).raise_for_status()
    guest.do("os-start")
    assert (len(guest.devices), cloud.sql("SELECT uuid FROM accelerator_requests")) == (2, bound)
    check_agreement(cloud)


@pytest.mark.slow
def test_a_member_is_bound_by_access_quota_space_and_the_queue(tmp_path):
    with running(tmp_path, fleet(host("h1", [gpu(1), gpu(2)], disk_gb=100)), with_users(tmp_path)) as cloud:
        queue = Queue(cloud)

        def answer(flavor_id, action=ACTION):
            response = queue.send("POST", f"/servers/{server}/action", {action: {"flavorRef": flavor_id}}, "ana")
            return response.status_code, response.text

        server, two = queue.run(queue.flavor(gpus(1) | RELEASE | WAIT, disk=40)), queue.flavor(gpus(2) | WAIT, disk=40)
        queue.act(server, "os-stop")
        cloud.wait(server, "SHUTOFF")
        holder = queue.run(queue.flavor(gpus(1), disk=40), "bo")
        assert answer(cloud.flavor("private", {}, disk=40, **{"os-flavor-access:is_public": False}))[0] == 400
        status, text = answer(queue.flavor({}, disk=70))
        assert status == 409
        assert "has no space" in text
        queue.limit(cores=1)
        assert answer(queue.flavor({}, disk=40, vcpus=2))[0] == 403
        assert answer(two)[0] == 202
        queue.act(server, "os-start")
        assert queue.wait_queued(server)["devices"] == 2
        assert "jetbridge queue --cancel" in answer(two)[1]
        queue.remove(holder)
        queue.active(server)
        assert len(cloud.owned_addresses(server)) == 2


@pytest.mark.slow
def test_the_next_start_uses_a_reservation_of_the_new_flavor_on_the_host_that_can_run_it(tmp_path):
    content = fleet(host("h1", [gpu(1)]), host("h2", [gpu(1), gpu(2)]))
    with running(tmp_path, content, reservation_settings(tmp_path)) as cloud:
        team = ReservationClient(cloud)
        one, two = team.flavor(gpus(1) | RELEASE), team.flavor(gpus(2) | RELEASE, disk=3)
        reservation = team.reserve(two)
        guest = Guest(cloud, team.run(one))
        guest.write("results")
        assert guest.host == "h1"
        guest.do("os-stop")
        team.ok("POST", f"/servers/{guest.id}/action", {ACTION: {"flavorRef": two}}, "ana")
        team.ok("POST", f"/servers/{guest.id}/action", {"os-start": None}, "ana")
        assert (host_of(team.active(guest.id)), guest.read(), disk_size(guest)) == ("h2", "results", 3 * GIB)
        assert team.servers_in(reservation) == {guest.id}
        team.audit()
