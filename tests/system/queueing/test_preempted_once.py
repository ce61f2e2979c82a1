"""Preemptible servers and copies: no restart on a promised GPU, and no GPU is counted for a server that has none yet."""

import pytest

from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.queues import PREEMPTIBLE, RELEASE, WAIT, gpus
from tests.system.support.reservations import ReservationClient, reservation_settings

pytestmark = [pytest.mark.all_in_one, pytest.mark.slow]


def test_a_preempted_server_keeps_waiting_during_the_next_user_s_copy(tmp_path):
    slow_copies = host("h2", [gpu(1)], simulate={"delay": {"fetch_disk": 2}})
    with running(tmp_path, fleet(host("h1", [gpu(1)]), slow_copies), reservation_settings(tmp_path)) as cloud:
        team = ReservationClient(cloud)
        regular = team.flavor(gpus(1))
        mover = team.run(team.flavor(gpus(1) | RELEASE | WAIT), "admin", availability_zone="nova:h1")
        team.act(mover, "os-stop")
        team.wait_released(mover)
        team.run(regular, "admin", availability_zone="nova:h1")
        spot = team.run(team.flavor(gpus(1) | PREEMPTIBLE), "bo")
        first_winner = team.run(regular)
        team.wait_queued(spot)
        team.act(mover, "os-start")
        team.wait_queued(mover)

        team.remove(first_winner)
        team.active(mover)
        preemptions = cloud.sql("SELECT 1 FROM builds WHERE kind = 'stop-and-release' AND instance_uuid = :id", id=spot)
        assert len(preemptions) == 1


def test_the_copy_of_a_preemptible_server_does_not_hide_a_reserved_gpu(tmp_path):
    """Only the GPU of NUMA node 1 has dedicated CPUs beside it. A regular server would claim that one, as it is free."""
    numa = {"cells": 2, "cpus_per_cell": 8, "memory_mb_per_cell": 16384}
    cpus = {"compute": {"cpu_shared_set": "0-11", "cpu_dedicated_set": "12-15"}}
    h1 = {"name": "h1", "numa": numa, "devices": [gpu(1, 0), gpu(2, 1)], "config": cpus}
    h1["simulate"] = {"delay": {"fetch_disk": 3}}
    with running(tmp_path, fleet(h1, host("h2", [gpu(1)])), reservation_settings(tmp_path)) as cloud:
        team = ReservationClient(cloud)
        regular, spot = team.flavor(gpus(1)), team.flavor(gpus(1) | PREEMPTIBLE | RELEASE)
        mover = team.run(spot, "admin", availability_zone="nova:h2")
        team.act(mover, "os-stop")
        team.wait_released(mover)
        team.run(regular, "admin", availability_zone="nova:h2")
        team.run(spot, "bo")
        assert cloud.sql("SELECT count(*) FROM pci_devices WHERE numa_node = 1 AND status = 'available'") == [(1,)]
        reservation = team.reserve(team.flavor(gpus(1) | {"hw:cpu_policy": "dedicated"}))

        team.act(mover, "os-start")
        cloud.until(lambda: cloud.sql("SELECT 1 FROM builds WHERE step = 'transfer-disks'"), "the copy runs")
        team.boot(regular, "bo")
        assert not team.shown(reservation)["at_risk"]
