"""A preempted server does not restart on a GPU that is promised to a server whose disks are being copied."""

import pytest

from tests.system.cloud import fleet, gpu, host, running
from tests.system.queues import PREEMPTIBLE, RELEASE, WAIT, gpus
from tests.system.reservations import ReservationClient, reservation_settings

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
