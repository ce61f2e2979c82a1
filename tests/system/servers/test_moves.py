"""Snapshot, rebuild, shelve, resize, migration and evacuation, with every device kind."""

from __future__ import annotations

import json
import re
import shutil

import pytest

from jetbridge.config.settings import Settings
from jetbridge.virt.simulated.disks import read_data
from tests.system.support import allocations
from tests.system.support.cloud import T4, T4_ALIAS, fleet, gpu, host, running
from tests.system.support.moves import (
    EVERYTHING,
    HOSTS,
    KINDS,
    Guest,
    check_agreement,
    delete_all,
    every_kind,
    flavor,
    force_down,
    post,
    prepare,
)
from tests.system.support.queues import gpus

pytestmark = pytest.mark.all_in_one


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    with running(tmp_path_factory.mktemp("moves"), every_kind()) as started:
        prepare(started)
        yield started


@pytest.fixture
def cloud(shared):
    yield shared
    for name in HOSTS:
        force_down(shared, name, False)
    delete_all(shared)


def check_every_operation(guest, specs, count):
    """Run every operation. After each, the guest runs once, with its devices and its data."""
    cloud = guest.cloud

    def check(host, data=guest.id):
        assert (guest.running_on, len(guest.devices), guest.read()) == ([host], count, data)
        for bound, profile in cloud.sql("SELECT host, profile FROM ports WHERE device_id = :id", id=guest.id):
            assert bound == host
            assert json.loads(profile)["pci_slot"] in guest.devices
        check_agreement(cloud)

    first = guest.devices
    assert (guest.do("pause"), guest.do("unpause")) == ("PAUSED", "ACTIVE")
    image = post(cloud, f"/compute/v2.1/servers/{guest.id}/action", {"createImage": {"name": "backup"}})["image_id"]
    guest.wait_stable()
    guest.write("after the snapshot")
    guest.do("rebuild", {"imageRef": image})
    check("h1")
    guest.resize(specs, ram=1024, disk=2)
    check("h1")
    guest.write("to be discarded")
    guest.do("revertResize")
    assert guest.do("migrate") == "VERIFY_RESIZE"
    check("h2")
    guest.do("revertResize")
    check("h1")
    assert (guest.devices, cloud.show(guest.id)["flavor"]["ram"]) == (first, 512)
    guest.write("moved")
    guest.do("migrate")
    assert guest.do("confirmResize") == "ACTIVE"
    check("h2", "moved")
    assert guest.do("shelve") == "SHELVED_OFFLOADED"
    assert (guest.running_on, cloud.owned_addresses(guest.id), allocations.consumers(cloud)) == ([], [], set())
    guest.do("unshelve", {"host": "h2"})
    check("h2", "moved")
    old_disk = guest.disk
    force_down(cloud, "h2")
    assert guest.do("evacuate", {}) == "SHUTOFF"
    assert "local disk could not follow" in guest.message
    force_down(cloud, "h2", False)
    guest.do("os-start")
    check("h1")
    assert read_data(old_disk) == "moved"


@pytest.mark.slow
def test_every_operation_with_all_device_kinds_at_once(cloud):
    check_every_operation(Guest.boot(cloud, EVERYTHING, "port"), EVERYTHING, 4)


@pytest.mark.slow
@pytest.mark.parametrize("kind", KINDS)
def test_every_operation_with_one_device_kind(cloud, kind):
    check_every_operation(Guest.boot(cloud, KINDS[kind], kind if "port" in kind else None), KINDS[kind], 1)


@pytest.mark.slow
def test_every_operation_without_pci_in_placement(tmp_path):
    with running(tmp_path, every_kind(in_placement=False)) as cloud:
        check_every_operation(Guest.boot(cloud, gpus(4)), gpus(4), 4)
        delete_all(cloud)


@pytest.mark.slow
def test_a_resize_reuses_the_servers_own_gpus_and_memory(cloud):
    guest = Guest.boot(cloud, gpus(1), ram=200_000)
    guest.resize(gpus(4), ram=250_000)
    guest.do("confirmResize")
    all_four = guest.devices
    assert (guest.host, len(all_four)) == ("h1", 4)
    guest.resize(gpus(1))
    cloud.update_resources("h1")
    check_agreement(cloud)
    assert len(guest.devices) == 1
    assert Guest(cloud, cloud.boot(flavor(cloud, gpus(1)), host="h1")).wait_stable() == "ERROR", "the revert needs them"
    guest.do("revertResize")
    assert (guest.devices, guest.read()) == (all_four, guest.id)


@pytest.mark.slow
def test_a_resize_goes_from_one_model_to_another(cloud):
    guest = Guest.boot(cloud, {})
    for specs, count in (
        (gpus(2), 2),
        (KINDS["vgpu"], 1),
        ({"resources:VGPU": "2"}, 2),
        (KINDS["accelerator"], 1),
        ({}, 0),
    ):
        guest.resize(specs)
        guest.do("confirmResize")
        allocated = sum(
            sum(amounts.values()) for name, amounts in allocations.allocation(cloud, guest.id).items() if name != "h1"
        )
        assert (len(guest.devices), allocated, guest.read()) == (count, count, guest.id)


def test_a_resize_changes_hosts_if_it_must_and_a_stopped_server_stays_stopped(cloud):
    guest, _ = Guest.boot(cloud, gpus(1)), Guest.boot(cloud, gpus(3))
    guest.do("os-stop")
    guest.resize(gpus(2))
    assert (guest.do("confirmResize"), guest.host, guest.running_on) == ("SHUTOFF", "h2", [])
    assert (guest.do("os-start"), len(guest.devices), guest.read()) == ("ACTIVE", 2, guest.id)
    [listed] = cloud.client.get("/os-migrations", params={"instance_uuid": guest.id, "host": "h1"}).json()["migrations"]
    assert [listed[name] for name in ("migration_type", "status", "dest_compute")] == ["resize", "confirmed", "h2"]


def test_when_no_host_fits_the_server_keeps_running_and_the_action_says_why(cloud):
    guest = Guest.boot(cloud, gpus(1))
    before = guest.xml
    assert guest.attempt("resize", {"flavorRef": flavor(cloud, gpus(5))}) == "ACTIVE"
    assert "No valid host" in guest.message
    assert (guest.xml, guest.running_on) == (before, ["h1"])


@pytest.mark.parametrize(
    ("action", "on", "call"),
    [
        ("migrate", "h2", "fetch_disk"),
        ("migrate", "h2", "start_domain"),
        ("resize", "h1", "start_domain"),
        ("shelve", "h1", "snapshot_disk"),
        ("createImage", "h1", "snapshot_disk"),
        ("rebuild", "h1", "create_root_disk"),
        ("rebuild", "h1", "start_domain"),
    ],
)
@pytest.mark.slow
def test_after_a_failure_the_server_is_as_it_was(cloud, action, on, call):
    guest = Guest.boot(cloud, EVERYTHING, "port")
    before, images = (guest.devices, guest.disk), cloud.sql("SELECT id FROM images")
    arguments = {
        "resize": {"flavorRef": flavor(cloud, gpus(2))},
        "rebuild": {"imageRef": cloud.image(), "name": "new"},
        "createImage": {"name": "x"},
    }
    failing = dict.fromkeys(("h1", "h2") if action == "resize" else (on,), call)  # a resize tries both hosts
    cloud.reload(every_kind(fail=failing, keeps_cards=action == "rebuild"))
    status = guest.attempt(action, arguments.get(action))
    cloud.reload(every_kind())
    assert "No space left on device" in guest.message
    assert (status, guest.running_on, guest.read(), cloud.show(guest.id)["name"]) == ("ACTIVE", ["h1"], guest.id, "s")
    assert ((guest.devices, guest.disk), cloud.sql("SELECT id FROM images")) == (before, images)
    check_agreement(cloud)


@pytest.mark.slow
def test_a_shelved_disk_survives_a_failed_unshelve_and_an_image_delete(cloud):
    guest = Guest.boot(cloud, gpus(1), "port")
    guest.do("shelve")
    [(image,)] = cloud.sql("SELECT shelved_image FROM instances WHERE uuid = :id", id=guest.id)
    assert cloud.client.delete(f"{cloud.url}/image/v2/images/{image}").status_code in (403, 409)
    cloud.reload(every_kind(fail={"h2": "start_domain"}))
    assert guest.attempt("unshelve", {"host": "h2"}) == "SHELVED_OFFLOADED"
    cloud.reload(every_kind())
    assert (guest.do("unshelve"), guest.read()) == ("ACTIVE", guest.id)
    assert cloud.client.get(f"{cloud.url}/image/v2/images/{image}").status_code == 404


@pytest.mark.slow
@pytest.mark.parametrize("action", ["migrate", "shelve"])
def test_deleting_an_unconfirmed_or_shelved_server_leaves_nothing(cloud, action):
    guest = Guest.boot(cloud, EVERYTHING, "port")
    guest.do(action)
    cloud.act(guest.id, "forceDelete")
    cloud.wait_gone(guest.id)
    allocations.check_allocations(cloud, ())


@pytest.mark.slow
def test_a_claim_on_a_second_host_survives_reconciliation_and_a_restart(cloud):
    guest = Guest.boot(cloud, EVERYTHING, "port")
    first = guest.devices
    guest.do("migrate")
    owned = cloud.devices()
    cloud.stop()
    cloud.start()
    for name in HOSTS:
        cloud.update_resources(name)
    assert cloud.sql("SELECT host, role FROM claims ORDER BY host") == [("h1", "outgoing"), ("h2", "current")]
    assert cloud.devices() == owned
    check_agreement(cloud)
    assert (guest.do("revertResize"), guest.devices, guest.read()) == ("ACTIVE", first, guest.id)


def test_refusals_name_the_fix_and_change_nothing(cloud):
    guest = Guest.boot(cloud, gpus(1), disk=2)
    for body, status, expected_text in (
        ({"resize": {"flavorRef": flavor(cloud, {})}}, 400, "shrink the root disk from 2 to 1 GiB"),
        ({"resize": {"flavorRef": "unknown"}}, 400, "could not be found"),
        ({"migrate": {"host": "h1"}}, 400, "Name another host"),
        ({"evacuate": {}}, 400, "service set --down h1"),
        ({"confirmResize": None}, 409, "vm_state active"),
        ({"unshelve": None}, 409, "vm_state active"),
        ({"createImage": {"name": "x", "metadata": {"owner": "other"}}}, 400, "'owner'"),
        ({"os-migrateLive": {}}, 400, "cold migration"),
    ):
        response = cloud.client.post(f"/servers/{guest.id}/action", json=body)
        assert (response.status_code, expected_text in response.text) == (status, True), response.text
    assert cloud.sql("SELECT action FROM instance_actions WHERE instance_uuid = :id", id=guest.id) == [("create",)]
    assert [guest.attempt("os-resetState", {"state": state}) for state in ("error", "active")] == ["ERROR", "ACTIVE"]


@pytest.mark.slow
def test_a_start_after_a_failed_rollback_uses_the_servers_own_devices(cloud):
    guest = Guest.boot(cloud, EVERYTHING, "port")
    first = guest.devices
    guest.resize(gpus(4))
    cloud.reload(every_kind(fail={"h1": "define_domain"}, keeps_cards=True))
    assert guest.attempt("revertResize") == "SHUTOFF"
    assert "is an earlier disk" in cloud.client.get(f"{cloud.url}/jetbridge/v1/audit").text
    cloud.reload(every_kind())
    assert (guest.do("os-start"), guest.devices, guest.read()) == ("ACTIVE", first, guest.id)


@pytest.mark.slow
def test_on_shared_storage_the_disk_follows_an_evacuation_and_no_host_deletes_it(tmp_path):
    with running(tmp_path, every_kind()) as cloud:
        guest = Guest.boot(cloud, gpus(1))
        (cloud.state / "sim/h2/guests").symlink_to(cloud.state / "sim/h1/guests")
        force_down(cloud, "h1")
        guest.do("evacuate", {})
        force_down(cloud, "h1", False)
        cloud.update_resources("h1")
        assert (guest.host, guest.read(), guest.message) == ("h2", guest.id, "")
        for decision in ("revertResize", "confirmResize"):
            guest.do("migrate")
            guest.do(decision)
            assert guest.read() == guest.id
        assert len(list(cloud.state.glob("sim/h1/guests/instance-*"))) == 1


@pytest.mark.slow
def test_a_move_claims_the_device_that_placement_chose_and_cleans_the_old_one(tmp_path):
    """Only a trait tells the GPUs apart. Nova loses Placement's choice in moves, and leaks a device in a shelve after one."""
    lines = [{"address": "0000:01:00.0", "traits": "fast", "one_time_use": "true"}, T4]
    pci = {
        "device_spec": lines,
        "alias": [{**T4_ALIAS, "traits": "fast"}],
        "report_in_placement": True,
        "cleaner": "true",
    }
    with running(
        tmp_path,
        fleet(*(host(name, [gpu(1), gpu(2)]) for name in HOSTS), pci=pci, filter_scheduler={"pci_in_placement": True}),
    ) as cloud:
        guest = Guest.boot(cloud, gpus(1))
        guest.resize(gpus(1), ram=1024)
        for action, on in (("confirmResize", "h1"), ("migrate", "h2"), ("confirmResize", "h2")):
            guest.do(action)
            assert (guest.devices, set(allocations.allocation(cloud, guest.id))) == (
                {"0000:01:00.0"},
                {on, f"{on}_0000:01:00.0"},
            )
        guest.do("shelve")
        assert cloud.owned_addresses(guest.id) == []
        cloud.until(lambda: cloud.sql("SELECT state FROM device_cleanings") == [("done",)] * 2, "both GPUs are cleaned")
        cloud.until(lambda: guest.attempt("unshelve") == "ACTIVE", "Placement offers a cleaned GPU")
        assert (guest.devices, cloud.owned_addresses(guest.id)) == ({"0000:01:00.0"}, ["0000:01:00.0"])
        check_agreement(cloud)


@pytest.mark.slow
def test_the_flavors_numa_policy_and_pinned_cpus_hold_in_moves(tmp_path):
    numa = {"vcpus": None, "memory_mb": None, "numa": {"cells": 2, "cpus_per_cell": 4, "memory_mb_per_cell": 4096}}
    specs = {**gpus(1), "hw:cpu_policy": "dedicated", "hw:pci_numa_affinity_policy": "required"}
    with running(tmp_path, fleet(host("h1", [gpu(1, 1)], **numa), host("h2", [gpu(1)], **numa))) as cloud:
        guest = Guest.boot(cloud, specs, vcpus=2)
        assert guest.attempt("migrate") == "ACTIVE", "the other GPU has no NUMA node"
        guest.resize(specs, vcpus=4)
        assert sorted(re.findall(r'<vcpupin [^>]*cpuset="(\d)"', guest.xml)) == list("4567")
        check_agreement(cloud)


def test_a_move_has_one_journey_across_both_hosts(cloud):
    guest = Guest.boot(cloud, gpus(1))
    guest.do("migrate")
    requests = cloud.client.get(f"{cloud.url}/jetbridge/v1/servers/{guest.id}/journey").json()["requests"]
    [move] = [text for each in requests if "select_move" in (text := json.dumps(each))]
    expected = ("compute:h1", "compute:h2", "copy-disks", "fetch_disk", "start_domain")
    assert [word for word in expected if word not in move] == []


@pytest.mark.slow
def test_a_confirmation_keeps_the_old_disk_when_the_new_one_is_gone(cloud):
    guest = Guest.boot(cloud, gpus(1))
    guest.do("migrate")
    shutil.rmtree(guest.disk.parent)
    assert guest.attempt("confirmResize") == "VERIFY_RESIZE"
    assert "is missing" in guest.message
    assert (guest.do("revertResize"), guest.read()) == ("ACTIVE", guest.id)


@pytest.mark.slow
def test_a_resize_is_confirmed_after_the_window(tmp_path):
    with running(
        tmp_path, fleet(host("h1", [gpu(1)])), Settings(resize_confirm_window=1, update_resources_interval=1)
    ) as cloud:
        guest = Guest.boot(cloud, gpus(1))
        cloud.act(guest.id, "resize", {"flavorRef": flavor(cloud, {})})
        cloud.wait(guest.id, "ACTIVE")
        assert (cloud.statuses(), guest.read()) == (["available"], guest.id)
