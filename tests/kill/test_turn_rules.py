"""SIGKILL while a request asks to wait, and while an admin gives a waiting server new rules."""

from contextlib import suppress

import httpx
import pytest

from jetbridge.steps.observer import Moment
from tests.system.support.child import SENT, KillPoint
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.invariants import Journals, check_always
from tests.system.support.moves import check_agreement
from tests.system.support.queues import RELEASE, gpus

POINTS = {"asked": KillPoint("select_move", SENT), "parked": KillPoint("serve_queue", SENT)}
POINTS_OF_RULES = {
    "rules-stored": KillPoint("find-host", Moment.RECORDED),
    "rescheduled": KillPoint("select_move", SENT),
}


@pytest.fixture
def cloud(killable):
    killable.write_fleet(fleet(host("h1", [gpu(1)])))
    killable.start()
    return killable


@pytest.mark.parametrize("point", [*POINTS, *POINTS_OF_RULES])
def test_a_start_keeps_its_wait_and_gets_its_new_limit_despite_a_kill(cloud, point):
    journals, flavor = Journals(cloud), cloud.flavor("turns", gpus(1) | RELEASE)
    server = cloud.wait(cloud.boot(flavor), "ACTIVE")["id"]
    cloud.act(server, "os-stop")
    cloud.wait(server, "SHUTOFF")
    holder = cloud.wait(cloud.boot(flavor, "holder"), "ACTIVE")["id"]

    def interrupted(points, request):
        if point not in points:
            request()
        else:
            cloud.arm(points[point])
            with suppress(httpx.TransportError):
                request()
            cloud.wait_killed()
            journals.killed()
            check_always(cloud)
            cloud.start()
        cloud.until(lambda: cloud.sql("SELECT 1 FROM builds WHERE step = 'wait' AND state = 'waiting'"), "it waits")
        return cloud.sql("SELECT since, expires_at FROM queue_entries WHERE instance_uuid = :id", id=server)

    place = interrupted(POINTS, lambda: cloud.act(server, "jetbridge:start", {"wait": "2h"}))
    rules, body = f"{cloud.url}/jetbridge/v1/flavors/turns/rules", {"time_limit": "8h", "existing": True}
    assert interrupted(POINTS_OF_RULES, lambda: cloud.client.patch(rules, json=body).raise_for_status()) == place
    cloud.act(holder, "os-stop")
    cloud.wait(server, "ACTIVE")
    assert cloud.sql("SELECT instance_uuid FROM time_limits") == [(server,)]
    check_agreement(cloud)
    journals.check()
