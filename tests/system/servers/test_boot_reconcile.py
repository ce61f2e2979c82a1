"""Reconciliation repairs each inconsistency in one pass, and changes nothing else."""

from __future__ import annotations

import threading
import uuid
from pathlib import Path

import pytest

from jetbridge.config.settings import Settings
from jetbridge.steps.observer import Moment
from tests.device_xml import hostdev_xml
from tests.system.conftest import Launch
from tests.system.support.cloud import T4, Cloud, fleet, gpu, host, hypervisor, new_cloud
from tests.system.support.invariants import check_at_rest

pytestmark = [pytest.mark.all_in_one, pytest.mark.slow]

FOREIGN = "11111111-2222-3333-4444-555555555555"


def boot(cloud: Cloud) -> str:
    server_id = cloud.boot(cloud.flavor(f"f-{uuid.uuid4()}", {"pci_passthrough:alias": "GPU:1"}))
    cloud.wait(server_id, "ACTIVE")
    return server_id


def domain_of(cloud: Cloud, server_id: str) -> str:
    name: str = cloud.show(server_id)["OS-EXT-SRV-ATTR:instance_name"]
    return name


def test_a_claimed_device_without_a_build_is_freed_in_one_pass(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1), gpu(2)])))
    cloud.execute_sql(
        "UPDATE pci_devices SET status = 'claimed', instance_uuid = :id WHERE address LIKE '%01%'", id=FOREIGN
    )
    cloud.update_resources("h1")
    assert cloud.statuses() == ["available", "available"]
    assert FOREIGN in next(line for line in cloud.log().splitlines() if "Freed" in line)


def test_an_allocated_device_without_a_server_is_freed_in_one_pass(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1)])))
    cloud.execute_sql("UPDATE pci_devices SET status = 'allocated', instance_uuid = :id", id=FOREIGN)
    cloud.update_resources("h1")
    assert cloud.statuses() == ["available"]


def test_nothing_is_freed_on_a_failed_probe(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1)])))
    cloud.execute_sql("UPDATE pci_devices SET status = 'allocated', instance_uuid = :id", id=FOREIGN)
    cloud.reload(fleet(host("h1", [gpu(1)], simulate={"discovery": "raise"})))
    cloud.update_resources("h1")
    assert cloud.statuses() == ["allocated"]


def test_a_device_that_a_running_guest_holds_is_not_freed_whatever_the_tables_say(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1)])))
    boot(cloud)
    cloud.execute_sql("UPDATE instances SET uuid = :id", id=FOREIGN)  # the guest now matches no server
    cloud.update_resources("h1")
    assert cloud.statuses() == ["allocated"]
    assert len(cloud.domains("h1")) == 1
    assert any(" ERROR " in line and "it is not freed" in line for line in cloud.log().splitlines())


def test_a_domain_whose_server_was_deleted_is_removed_and_its_device_freed(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1)])))
    server_id = boot(cloud)
    cloud.execute_sql("UPDATE instances SET deleted = id, vm_state = 'deleted' WHERE uuid = :id", id=server_id)
    cloud.update_resources("h1")
    assert cloud.domains("h1") == {}
    assert cloud.statuses() == ["available"]


def test_a_foreign_domain_is_left_alone(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1)])))
    xml = (
        "<domain type='kvm'><name>instance-0000abcd</name>"
        f"<uuid>{FOREIGN}</uuid><memory unit='KiB'>65536</memory><vcpu>1</vcpu>"
        "<os><type arch='x86_64' machine='q35'>hvm</type></os></domain>"
    )
    hypervisor(cloud, "h1").define_domain(xml)
    cloud.update_resources("h1")
    assert set(cloud.domains("h1")) == {"instance-0000abcd"}


def define_foreign_guest(cloud: Cloud, devices: str) -> None:
    hypervisor(cloud, "h1").define_domain(
        f"<domain type='kvm'><name>foreign</name><uuid>{FOREIGN}</uuid><memory unit='KiB'>65536</memory><vcpu>1</vcpu>"
        f"<os><type arch='x86_64' machine='q35'>hvm</type></os><devices>{devices}</devices></domain>"
    )


def foreign_guest(cloud: Cloud, *addresses: str) -> str:
    """Start a foreign domain with these devices and return its name."""
    devices = "".join(
        f"<hostdev mode='subsystem' type='pci' managed='yes'><source><address domain='0x{address[:4]}'"
        f" bus='0x{address[5:7]}'"
        f" slot='0x{address[8:10]}' function='0x{address[11]}'/></source></hostdev>"
        for address in addresses
    )
    define_foreign_guest(cloud, devices)
    hypervisor(cloud, "h1").start_domain("foreign")
    return "foreign"


def conditions(cloud: Cloud) -> list[str]:
    return [row[0] for row in cloud.sql("SELECT condition FROM pci_devices WHERE deleted = 0 ORDER BY address")]


def test_a_device_in_a_foreign_guest_is_logged_and_withheld_until_the_guest_is_undefined(
    launch: Launch,
) -> None:
    cloud = launch(fleet(host("h1", [gpu(1)])))
    name = foreign_guest(cloud, "0000:01:00.0")
    for _ in range(2):  # a second inventory keeps the condition
        cloud.update_resources("h1")
        assert conditions(cloud) == ["held"]
    errors = [line for line in cloud.log().splitlines() if " ERROR " in line and "runs in domain foreign" in line]
    assert len(errors) == 1, "logged once, not every minute"
    assert "0000:01:00.0" in errors[0]
    (listed,) = cloud.client.get(f"{cloud.url}/jetbridge/v1/device-health").json()["devices"]
    assert (listed["address"], listed["condition"]) == ("0000:01:00.0", "held")
    flavor = cloud.flavor("g", {"pci_passthrough:alias": "GPU:1"})
    assert cloud.wait(cloud.boot(flavor), "ACTIVE", "ERROR")["status"] == "ERROR"
    assert cloud.statuses() == ["available"]
    hypervisor(cloud, "h1").destroy_domain(name)
    cloud.update_resources("h1")
    assert conditions(cloud) == ["held"], "a stopped guest keeps its devices"
    hypervisor(cloud, "h1").undefine_domain(name)
    cloud.update_resources("h1")
    assert conditions(cloud) == ["ok"]
    assert cloud.wait(cloud.boot(flavor), "ACTIVE", "ERROR")["status"] == "ACTIVE"


def test_device_health_tells_a_held_accelerator_from_a_disabled_one(launch: Launch) -> None:
    accelerator = {"device_spec": [{**T4, "type": "GPU"}]}
    cloud = launch(fleet(host("h1", [gpu(1), gpu(2), gpu(3)]), pci={"device_spec": []}, accelerator=accelerator))
    foreign_guest(cloud, "0000:01:00.0")
    cloud.client.post(f"{cloud.url}/jetbridge/v1/hosts/h1/devices/0000:02:00.0/disable").raise_for_status()
    cloud.update_resources("h1")
    listed = cloud.client.get(f"{cloud.url}/jetbridge/v1/device-health").json()["devices"]
    assert sorted((each["address"], each["condition"]) for each in listed) == [
        ("0000:01:00.0", "held"),
        ("0000:02:00.0", "disabled"),
    ]


def test_device_health_lists_the_vgpu_and_the_mediated_accelerator_that_a_foreign_guest_holds(launch: Launch) -> None:
    cards = [gpu(bus, driver="nvidia", mdev_types={"nvidia-222": {"available": 2}}) for bus in (1, 2)]
    line = {**T4, "address": "0000:02:00.0", "type": "GPU", "mdev_type": "nvidia-222", "mdev_count": 2}
    options = {"devices": {"enabled_mdev_types": ["nvidia-222"]}, "accelerator": {"device_spec": [line]}}
    cloud = launch(fleet(host("h1", cards), pci={"device_spec": []}, **options))
    cloud.wait_hosts_reported()
    server = cloud.boot(cloud.flavor("v", {"resources:VGPU": "1"}))
    assert cloud.wait(server, "ACTIVE", "ERROR")["status"] == "ACTIVE"
    cloud.delete(server)
    cloud.wait_gone(server)  # its mdev is kept for the next server
    uuids = [cloud.sql(f"SELECT uuid FROM {table}")[0][0] for table in ("vgpus", "attach_handles")]

    def listed() -> set[tuple[str, str]]:
        cloud.update_resources("h1")
        found = cloud.client.get(f"{cloud.url}/jetbridge/v1/device-health").json()["devices"]
        return {(each["address"], each["condition"]) for each in found}

    devices = "".join(
        f"<hostdev mode='subsystem' type='mdev' model='vfio-pci'><source><address uuid='{uuid}'/></source></hostdev>"
        for uuid in uuids
    )
    define_foreign_guest(cloud, devices)
    assert listed() == {(uuid, "held") for uuid in uuids}
    hypervisor(cloud, "h1").undefine_domain("foreign")
    assert listed() == set()


def test_an_owned_device_in_a_foreign_guest_keeps_its_owner_and_stays_withheld_after_the_delete(
    launch: Launch,
) -> None:
    cloud = launch(fleet(host("h1", [gpu(1)])))
    server_id = boot(cloud)
    cloud.act(server_id, "os-stop")
    cloud.wait(server_id, "SHUTOFF")
    foreign_guest(cloud, "0000:01:00.0")
    cloud.update_resources("h1")
    assert (cloud.owned_addresses(server_id), conditions(cloud)) == (["0000:01:00.0"], ["held"])
    cloud.delete(server_id)
    cloud.wait_gone(server_id)
    assert (cloud.statuses(), conditions(cloud)) == (["available"], ["held"])
    assert set(cloud.domains("h1")) == {"foreign"}


def test_a_pf_is_withheld_while_a_foreign_guest_holds_its_vf(launch: Launch) -> None:
    card = {**gpu(1), "product_id": "26b9", "pf": {"vfs": 2, "vf_product_id": "26ba"}}
    cloud = launch(fleet(host("h1", [card]), pci={"device_spec": [{"vendor_id": "10de"}]}))
    address = max(place for _, place in cloud.devices())
    foreign_guest(cloud, address)
    cloud.update_resources("h1")
    assert conditions(cloud) == ["held", "ok", "held"]  # the PF, the free VF, the used VF


def test_a_guest_that_runs_without_its_device_is_logged_and_keeps_owning_it(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1)])))
    server_id = boot(cloud)
    hypervisor(cloud, "h1").detach_device(domain_of(cloud, server_id), hostdev_xml("0000:01:00.0", managed=True))
    cloud.update_resources("h1")
    assert cloud.owned_addresses(server_id) == ["0000:01:00.0"]
    assert any(" ERROR " in line and "runs without it" in line for line in cloud.log().splitlines())


def test_a_device_that_a_resize_keeps_for_its_revert_is_not_logged_as_missing(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1)])))
    server_id = boot(cloud)
    cloud.act(server_id, "resize", {"flavorRef": cloud.flavor("plain", {})})
    cloud.wait(server_id, "VERIFY_RESIZE")
    cloud.update_resources("h1")
    assert "runs without it" not in cloud.log()


class ThreadCrash(BaseException):
    """An exception that no handler catches, which simulates the death of its thread."""


@pytest.mark.parametrize("step", ["claim", "define", "start"])
def test_a_build_whose_handler_dies_is_resumed_by_a_periodic_pass(tmp_path: Path, step: str) -> None:
    cloud = crashing_handler(tmp_path, step)
    try:
        server = cloud.wait(cloud.boot(cloud.flavor("g", {"pci_passthrough:alias": "GPU:1"})), "ACTIVE", "ERROR")
        check_at_rest(cloud)
        assert (server["status"], cloud.statuses()) == ("ACTIVE", ["allocated"])
    finally:
        cloud.stop()


def test_a_delete_whose_handler_dies_is_finished_by_a_periodic_pass(tmp_path: Path) -> None:
    cloud = crashing_handler(tmp_path, "undefine")
    try:
        server_id = boot(cloud)
        cloud.delete(server_id)
        cloud.wait_gone(server_id)
        cloud.until(
            lambda: cloud.sql("SELECT count(*) FROM builds WHERE state IN ('running', 'queued')") == [(0,)],
            "it is over",
        )
        check_at_rest(cloud)
        assert cloud.statuses() == ["available"]
    finally:
        cloud.stop()


def crashing_handler(folder: Path, step: str) -> Cloud:
    """Start a cloud in which the first handler to complete ``step`` dies. The process and its heartbeat continue."""
    died = []

    def observe(name: str, moment: Moment) -> None:
        if name == step and moment is Moment.CHANGED and not died:
            died.append(name)
            raise ThreadCrash

    cloud = new_cloud(folder, Settings(service_down_time=600, report_interval=1, update_resources_interval=1))
    cloud.write_fleet(fleet(host("h1", [gpu(1)])))
    cloud.start(observe)
    return cloud


def test_a_failed_rollback_is_finished_by_a_later_pass(launch: Launch) -> None:
    failing = {
        "fail": {
            "start_domain": {"error": "internal error: no luck"},
            "undefine_domain": {"times": 1, "error": "internal error: not now"},
        }
    }
    cloud = launch(fleet(host("h1", [gpu(1)], simulate=failing)))
    server_id = cloud.boot(cloud.flavor("g", {"pci_passthrough:alias": "GPU:1"}))
    cloud.wait(server_id, "ERROR")
    assert len(cloud.domains("h1")) == 1, "its undo failed"
    assert cloud.statuses() == ["available"]
    cloud.update_resources("h1")
    check_at_rest(cloud)
    assert cloud.domains("h1") == {}


def test_a_server_whose_domain_is_gone_is_stopped_not_deleted(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1)])))
    server_id = boot(cloud)
    name = domain_of(cloud, server_id)
    hypervisor(cloud, "h1").destroy_domain(name)
    hypervisor(cloud, "h1").undefine_domain(name)
    cloud.update_resources("h1")
    assert cloud.wait(server_id, "SHUTOFF")["OS-EXT-STS:power_state"] == 0
    assert len(cloud.owned_addresses(server_id)) == 1
    cloud.delete(server_id)
    cloud.wait_gone(server_id)
    assert cloud.statuses() == ["available"]


def test_a_guest_that_powers_off_by_itself_is_shown_as_stopped_and_keeps_its_device(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1)])))
    server_id = boot(cloud)
    hypervisor(cloud, "h1").guest_poweroff(domain_of(cloud, server_id))
    cloud.wait(server_id, "SHUTOFF")
    assert len(cloud.owned_addresses(server_id)) == 1
    cloud.act(server_id, "os-start")
    cloud.wait(server_id, "ACTIVE")


def test_stop_start_and_reboots_keep_the_device(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1)])))
    server_id = boot(cloud)
    owned = cloud.owned_addresses(server_id)
    for action, argument, status in (
        ("os-stop", None, "SHUTOFF"),
        ("os-start", None, "ACTIVE"),
        ("reboot", {"type": "SOFT"}, "ACTIVE"),
        ("reboot", {"type": "HARD"}, "ACTIVE"),
    ):
        cloud.act(server_id, action, argument)
        cloud.wait(server_id, status)
        assert cloud.owned_addresses(server_id) == owned
        assert cloud.statuses() == ["allocated"]
    actions = cloud.client.get(f"/servers/{server_id}/os-instance-actions").json()["instanceActions"]
    assert [action["action"] for action in actions] == ["reboot", "reboot", "start", "stop", "create"]
    assert all(action["message"] is None for action in actions)
    for action in actions:
        detail = cloud.client.get(f"/servers/{server_id}/os-instance-actions/{action['request_id']}").json()
        events = detail["instanceAction"]["events"]
        assert events
        assert {event["result"] for event in events} == {"Success"}


def test_a_delete_that_the_hypervisor_refuses_is_an_error_and_works_the_second_time(launch: Launch) -> None:
    failing = {"fail": {"undefine_domain": {"times": 1, "error": "internal error: not now"}}}
    cloud = launch(fleet(host("h1", [gpu(1)], simulate=failing)))
    server_id = boot(cloud)
    cloud.delete(server_id)
    server = cloud.wait(server_id, "ERROR")
    assert "not now" in server["fault"]["message"]
    assert len(cloud.owned_addresses(server_id)) == 1  # the guest may still be there
    cloud.delete(server_id)
    cloud.wait_gone(server_id)
    assert cloud.statuses() == ["available"]


def test_every_claim_allocation_and_release_is_logged_with_host_device_server_and_request(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1)])))
    server_id = boot(cloud)
    cloud.delete(server_id)
    cloud.wait_gone(server_id)
    for word in ("Claimed", "Allocated", "Freed"):
        [line] = [line for line in cloud.log().splitlines() if f" {word} " in line]
        assert all(part in line for part in ("INFO", "[req-", "h1", "0000:01:00.0", server_id))


def test_heartbeats_continue_while_every_worker_is_busy(tmp_path: Path) -> None:
    """If busy workers delayed the heartbeat, boots would be refused and a second process could take the database."""
    blocked, released = threading.Event(), threading.Event()

    def block_the_worker(step: str, moment: Moment) -> None:
        if step == "define":
            blocked.set()
            released.wait()

    def heartbeats() -> set[tuple[str, str]]:
        return set(cloud.sql("SELECT id, last_seen_up FROM services WHERE deleted = 0"))

    cloud = new_cloud(tmp_path, Settings(workers=1, report_interval=1))
    cloud.write_fleet(fleet(host("h1", [gpu(1)])))
    cloud.start(block_the_worker)
    try:
        server_id = cloud.boot(cloud.flavor("gpu", {"pci_passthrough:alias": "GPU:1"}))
        cloud.until(blocked.is_set, "the build occupies the only worker")
        for _ in range(2):  # the first heartbeat may have begun earlier
            before = heartbeats()
            assert before
            cloud.until(lambda before=before: heartbeats().isdisjoint(before), "every service sends a heartbeat")
        released.set()
        cloud.wait(server_id, "ACTIVE")
    finally:
        released.set()
        cloud.stop()
