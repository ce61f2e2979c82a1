"""Small clouds for tests of what the queue and reservations are promised."""

import pytest

from tests.system.support.cloud import T4, T4_ALIAS, fleet, gpu, host, running
from tests.system.support.reservations import ReservationClient, reservation_settings
from tests.system.support.used_devices import DRIVE, NVME, request_cleaning

WITH_DRIVE = {"pci_passthrough:alias": "GPU:1,NVME:1"}
NUMA = {"cells": 2, "cpus_per_cell": 4, "memory_mb_per_cell": 8192}


def client_of(tmp_path_factory, content):
    folder = tmp_path_factory.mktemp("promises")
    with running(folder, content, reservation_settings(folder)) as cloud:
        yield ReservationClient(cloud)


def cleared(client):
    yield client
    for server in client.listed():
        client.remove(server)
    client.clear()


@pytest.fixture(scope="module")
def one_host(tmp_path_factory):
    """One GPU, one drive, 1,000 GiB of disk and two NUMA nodes of four CPUs."""
    machine = {"name": "h1", "devices": [gpu(1), DRIVE], "numa": NUMA, "disk_gb": 1000}
    pci = {"device_spec": [T4, NVME], "alias": [T4_ALIAS, {"name": "NVME", **NVME}]}
    yield from client_of(tmp_path_factory, fleet(machine, pci=pci))


@pytest.fixture(scope="module")
def two_hosts(tmp_path_factory):
    yield from client_of(tmp_path_factory, fleet(host("h1", [gpu(1)]), host("h2", [gpu(1)])))


@pytest.fixture
def team(one_host):
    yield from cleared(one_host)
    clear_drive(one_host)


def clear_drive(team):
    """Let any project have the drive again."""
    request_cleaning(team.cloud, DRIVE["address"], by_hand=True).raise_for_status()


@pytest.fixture
def pair(two_hosts):
    yield from cleared(two_hosts)


def release(team, server):
    team.act(server, "os-stop")
    team.wait_released(server)
    return server


def promise_findings(team):
    return [each for each in team.ok("GET", "/jetbridge/v1/audit")["findings"] if each["ledger"] == "promises"]
