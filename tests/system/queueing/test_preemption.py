"""Preemptible servers use idle and reserved devices, and give them up when they are needed."""

import pytest

from jetbridge.config.settings import Settings
from jetbridge.quota.checks import Quotas
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.moves import Guest
from tests.system.support.queues import PREEMPTIBLE, WAIT, Queue, gpus

NUMA = {"cells": 2, "cpus_per_cell": 8, "memory_mb_per_cell": 8192}
ON_ONE_NODE = {"hw:numa_nodes": "1", "hw:pci_numa_affinity_policy": "required"}


@pytest.fixture(scope="module")
def shared_queue(tmp_path_factory):
    content = fleet(host("h1", [gpu(bus) for bus in range(1, 5)], disk_gb=100))
    with running(tmp_path_factory.mktemp("preemption"), content, Settings(reservations_enabled=True)) as cloud:
        queue = Queue(cloud)
        for count in range(1, 5):
            cloud.flavor(f"spot{count}", gpus(count) | PREEMPTIBLE, id=f"spot{count}")
            cloud.flavor(f"regular{count}", gpus(count), id=f"regular{count}")
        yield queue


@pytest.fixture
def queue(shared_queue):
    yield shared_queue
    for server in shared_queue.listed():
        shared_queue.remove(server)
    shared_queue.delete_all()


def actions(queue, server):
    found = queue.ok("GET", f"/servers/{server}/os-instance-actions")["instanceActions"]
    return [(each["action"], each["user_id"]) for each in reversed(found)][1:]


def test_the_fewest_servers_shut_down_cleanly_and_keep_their_disks(queue):
    small = [queue.run("spot1") for _ in range(2)]
    large = Guest(queue.cloud, queue.run("spot2"))
    large.write("checkpoint")
    queue.act(large.id, "lock")
    regular = queue.run("regular2")
    queue.wait_queued(large.id)
    assert [queue.status(each) for each in (*small, large.id)] == ["ACTIVE", "ACTIVE", "SHUTOFF"]
    assert actions(queue, large.id)[1:] == [("release", "preemption"), ("start", "preemption")]
    [(grace,)] = queue.cloud.sql(
        "SELECT details FROM builds WHERE kind = 'stop-and-release' AND instance_uuid = :id", id=large.id
    )
    assert '"grace_seconds":60' in grace
    assert [each for each in queue.cloud.events if each.what == "shutdown_domain" and large.id in repr(each)]
    queue.remove(regular)
    queue.active(large.id)
    assert large.read() == "checkpoint"
    queue.audit()


def test_a_preemptible_request_preempts_nothing(queue):
    holder = queue.run("spot4")
    assert "No valid host" in queue.refusal("spot1")
    assert actions(queue, holder) == []


def test_a_server_that_its_owner_stopped_is_released_and_stays_stopped(queue):
    spot = queue.run("spot4")
    queue.act(spot, "os-stop")
    queue.cloud.wait(spot, "SHUTOFF")
    queue.run("regular1")
    assert queue.cloud.wait(spot, "SHUTOFF")["jetbridge:footprint"] == "disks_only"
    assert queue.listed() == {}


def test_a_request_for_several_servers_preempts_only_if_all_would_fit(queue):
    spot = queue.run("spot4")
    assert "No valid host" in queue.refusal("regular2", min_count=3)
    assert actions(queue, spot) == []
    queue.request("regular2", min_count=2, name="pair")
    for each in queue.ok("GET", "/servers?name=pair")["servers"]:
        queue.active(each["id"])
    queue.wait_queued(spot)


def test_nothing_is_preempted_for_a_request_that_lacks_disk_space(queue):
    spot = queue.run(queue.flavor(gpus(4) | PREEMPTIBLE, disk=60))
    server = queue.request(queue.flavor(gpus(1) | {"jetbridge:wait": "2s"}, disk=60))
    assert "none became available" in queue.cloud.wait(server, "ERROR")["fault"]["message"]
    assert "GiB of disk wanted" in queue.refusal(queue.flavor(gpus(1), disk=60))
    assert actions(queue, spot) == []


def test_only_a_preemptible_server_may_use_reserved_devices_until_their_owner_needs_them(queue):
    body = {"reservation": {"flavor": "regular4", "duration": "1h"}}
    reservation = queue.ok("POST", "/jetbridge/v1/reservations", body)["reservation"]["id"]
    assert "promised to a reservation" in queue.refusal("regular1")
    spot = queue.run("spot1")
    queue.run("regular4")
    queue.wait_queued(spot)
    queue.ok("DELETE", f"/jetbridge/v1/reservations/{reservation}")
    queue.active(spot)


@pytest.mark.all_in_one
def test_keystones_limits_decide_whether_a_preempted_server_returns_to_the_queue(tmp_path, monkeypatch):
    keystone = Quotas(lambda project: {"CUSTOM_PCI_10DE_1EB8": 0})  # tests/openstack reads them from a real one
    monkeypatch.setattr("jetbridge.service.conductor_tasks.Quotas", lambda limits: keystone)
    with running(tmp_path, fleet(host("h1", [gpu(1)]))) as cloud:
        queue = Queue(cloud)
        spot = Guest(cloud, queue.run(queue.flavor(gpus(1) | PREEMPTIBLE)))
        queue.run(queue.flavor(gpus(1)))
        cloud.until(lambda: "Not returned to the queue. Quota exceeded" in spot.message, "the quota refuses its return")
        assert queue.listed() == {}


@pytest.mark.ci
@pytest.mark.slow
def test_a_request_starts_when_the_cleaner_has_finished(tmp_path):
    cleaner, done = tmp_path / "wipe", tmp_path / "done"
    cleaner.write_text(f"#!/bin/sh\nwhile [ ! -e {done} ]; do sleep 0.1; done\n")
    cleaner.chmod(0o755)
    done.touch()
    with running(tmp_path, fleet(host("h1", [gpu(1)]), pci={"cleaner": str(cleaner)})) as cloud:
        queue = Queue(cloud)
        flavor = queue.flavor(gpus(1) | WAIT)
        holder, server = queue.run(flavor), queue.join(flavor)
        done.unlink()
        queue.remove(holder)
        cloud.until(lambda: cloud.sql("SELECT 1 FROM device_cleanings WHERE state = 'running'"), "the cleaner runs")
        assert queue.wait_queued(server)["expected_start"] is not None
        assert [each for each in queue.ok("GET", "/jetbridge/v1/audit")["findings"] if not each.get("notice")] == []
        done.touch()
        queue.active(server)


@pytest.mark.slow
def test_a_request_waits_until_its_devices_are_on_one_numa_node(tmp_path):
    devices = [gpu(bus, numa_node=bus // 2) for bus in range(4)]
    with running(tmp_path, fleet({"name": "h1", "devices": devices, "numa": NUMA})) as cloud:
        queue = Queue(cloud)
        one = queue.flavor(gpus(1))
        holders = {cloud.owned_addresses(server)[0]: server for server in [queue.run(one) for _ in range(4)]}
        first, second, third, _ = (holders[address] for address in sorted(holders))
        server = queue.join(queue.flavor(gpus(2) | WAIT | ON_ONE_NODE))
        queue.remove(first)
        queue.remove(third)
        assert "promised" in queue.refusal(one)
        queue.wait_queued(server)
        queue.remove(second)
        queue.active(server)


@pytest.mark.slow
def test_a_request_for_the_devices_of_one_numa_node_starts_under_a_stream_of_small_servers(tmp_path):
    devices = [gpu(bus, numa_node=bus // 4) for bus in range(8)]
    with running(tmp_path, fleet({"name": "h1", "devices": devices, "numa": NUMA})) as cloud:
        queue = Queue(cloud)
        # A node has the memory for two of these, so each new one takes the place of the one that has ended.
        one = queue.flavor(gpus(1) | ON_ONE_NODE | {"hw:mem_page_size": "small"}, ram=3072)
        stream = [queue.run(one, "bo") for _ in range(4)]
        large = queue.join(queue.flavor(gpus(4) | WAIT | ON_ONE_NODE))
        for _ in range(4):
            queue.remove(stream.pop(0))
            stream.append(queue.boot(one, "bo")["id"])
        queue.active(large)


@pytest.mark.slow
def test_a_request_keeps_its_place_when_its_host_fails_to_start_it(tmp_path):
    broken = host("h1", [gpu(1)], simulate={"fail": {"define_domain": {"error": "no luck"}}})
    with running(tmp_path, fleet(broken, host("h2", [gpu(1)]))) as cloud:
        queue = Queue(cloud)
        holder = queue.run(queue.flavor(gpus(1)), host="h2")
        server = queue.join(queue.flavor(gpus(1) | WAIT))
        queue.remove(holder)
        assert queue.active(server)["OS-EXT-SRV-ATTR:host"] == "h2"
        queue.audit()
