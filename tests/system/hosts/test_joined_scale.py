"""The cost of many joined hosts, counted in calls, threads and connections. benchmarks/joined_hosts.py measures time."""

import resource
import socket
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import replace

import pytest

from jetbridge.hostlink.files import FilesProxy
from jetbridge.service.joined import hosts
from jetbridge.service.joined.database import TRANSACTIONS_AT_ONCE
from jetbridge.service.open_files import MIN_DESCRIPTORS
from jetbridge.virt.read_ahead import read_ahead
from jetbridge.virt.relay import copy_both_ways
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.joined import JoinedCloud

pytestmark = pytest.mark.all_in_one

PCI_DEVICES_PATH = "/sys/bus/pci/devices"
NAMES = [f"h{number}" for number in range(hosts.STARTS_AT_ONCE + 1)]


def fleet_with_gpus(cards):
    return fleet(*(host(name, [gpu(0x10 + at) for at in range(cards)]) for name in NAMES))


@pytest.fixture(scope="module")
def cloud(tmp_path_factory):
    cloud = JoinedCloud(tmp_path_factory.mktemp("state"))
    cloud.write_fleet(fleet_with_gpus(2))
    try:
        cloud.start()
        yield cloud
    finally:
        cloud.stop()


def calls_during(cloud, name, work):
    """Return the names of the calls that ``work`` sends to the host, without those of a pass in the background."""
    link, thread, names = cloud.service.joined.sessions[name].link, threading.current_thread(), []
    send = link.call

    def recording(call, *positional, **named):
        if threading.current_thread() is thread:
            names.append(call.name)
        return send(call, *positional, **named)

    link.call = recording
    try:
        work()
    finally:
        del link.call
    return names


@pytest.mark.slow
def test_the_calls_of_an_inventory_do_not_grow_with_the_hosts_devices(cloud):
    def calls():
        cloud.agent("h0").inventory()
        return calls_during(cloud, "h0", cloud.agent("h0").inventory)

    few = calls()
    cloud.reload(fleet_with_gpus(8))
    assert calls() == few
    assert {"batch.read", "connection.version"} <= set(few)


def test_each_scan_reads_afresh_and_an_agent_without_batches_serves_it_too(cloud):
    files = FilesProxy(link := cloud.service.joined.sessions["h1"].link)

    def scan():
        snapshot = read_ahead(files, "test")
        return [
            each
            for each in snapshot.list_dir(PCI_DEVICES_PATH)
            if snapshot.read_text(f"{PCI_DEVICES_PATH}/{each}/vendor")
        ]

    cloud.reload(fleet_with_gpus(3))
    before = scan()
    assert calls_during(cloud, "h1", scan) == ["batch.read"]
    cloud.reload(fleet_with_gpus(4))
    assert set(after := scan()) - set(before) == {"0000:13:00.0"}
    hello, link.hello = link.hello, link.hello.model_copy(update={"calls": link.hello.calls - {"batch.read"}})
    assert scan() == after
    link.hello = hello


def test_all_sessions_together_hold_a_few_database_connections(cloud):
    holding, release = threading.Semaphore(0), threading.Event()

    def read(name):
        database = cloud.agent(name).host.database
        with database.read(), database.read():
            holding.release()
            release.wait(60)

    with ThreadPoolExecutor(len(NAMES)) as threads:
        done = threads.map(read, NAMES)
        admitted = sum(holding.acquire(timeout=60) for _ in range(TRANSACTIONS_AT_ONCE)) + holding.acquire(timeout=0.3)
        release.set()
        list(done)
    assert admitted == TRANSACTIONS_AT_ONCE


def test_a_host_has_heartbeats_while_it_waits_for_its_turn_to_start(cloud):
    joined = cloud.service.joined
    cloud.stop_host("h2")
    for _ in range(hosts.STARTS_AT_ONCE):
        joined._starts.acquire()
    try:
        cloud.start_host("h2")
        cloud.until(
            lambda: cloud.sql("SELECT 1 FROM services WHERE host = 'h2' AND owner IS NOT NULL"), "it has an owner"
        )
        cloud.execute_sql("UPDATE services SET last_seen_up = NULL WHERE host = 'h2'")
        joined.tick()
        assert cloud.agent("h2") is None
        assert cloud.sql("SELECT 1 FROM services WHERE host = 'h2' AND last_seen_up IS NOT NULL")
    finally:
        joined._starts.release(hosts.STARTS_AT_ONCE)
    cloud.wait_connected("h2")


def test_a_controller_raises_its_limit_on_open_files_when_it_opens_the_port(cloud):
    resources = cloud.service._agent_resources(lambda names: None)
    settings = replace(cloud.settings, hosts_port=0)
    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    another = hosts.JoinedHosts(resources, settings, None, lambda name: False)
    try:
        resource.setrlimit(resource.RLIMIT_NOFILE, (1024, hard))
        another.listen()
        assert resource.getrlimit(resource.RLIMIT_NOFILE)[0] == min(hard, MIN_DESCRIPTORS)
    finally:
        resource.setrlimit(resource.RLIMIT_NOFILE, (soft, hard))
        another.stop()


def test_a_host_reaches_a_controller_whose_handshakes_take_longer_than_its_first_timeout(cloud, monkeypatch):
    def relay_late(port):
        with suppress(OSError):
            while True:
                with port.accept()[0] as agent:
                    time.sleep(0.3)
                    with socket.create_connection(("127.0.0.1", cloud.service.joined.port)) as controller:
                        copy_both_ways(agent, controller)

    monkeypatch.setattr("jetbridge.hostlink.agent.CONNECT_SECONDS", 0.2)
    cloud.stop_host("h3")
    with socket.create_server(("127.0.0.1", 0)) as port:
        threading.Thread(target=relay_late, args=(port,), daemon=True).start()
        slow = {"addresses": (f"127.0.0.1:{port.getsockname()[1]}",)}
        cloud.credentials["h3"] = cloud.credentials["h3"].model_copy(update=slow)
        cloud.start_host("h3")
        cloud.wait_connected("h3")
        assert cloud.agent("h3") is not None
        port.shutdown(socket.SHUT_RDWR)
