"""SIGKILL while requests join and leave the queue. No request is lost, and none starts twice."""

from contextlib import suppress

import httpx
import pytest

from jetbridge.steps.observer import Moment
from tests.system.support.child import SENT, KillPoint
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.invariants import Journals, check_always
from tests.system.support.moves import check_agreement
from tests.system.support.queues import PREEMPTIBLE, WAIT, gpus

# A regular request preempts a server, which joins the queue.
PREEMPTING = {
    "stored-but-not-parked": KillPoint("select_destinations", SENT),
    "parked": KillPoint("serve_queue", SENT),
    "preemption-sent": KillPoint("stop-guest", SENT),
    "guest-stopped": KillPoint("stop-guest", Moment.CHANGED),
    "devices-released": KillPoint("give-back", Moment.CHANGED),
    "before-the-requeue": KillPoint("requeue", Moment.RECORDED),
    "after-the-requeue": KillPoint("requeue", Moment.CHANGED),
    "start-stored-but-not-parked": KillPoint("select_move", SENT),
    "granted": KillPoint("select-host", Moment.RECORDED, skip=1),
    "allocated": KillPoint("select_destinations", SENT, skip=1),
    "claimed": KillPoint("claim", Moment.CHANGED),
}
# The regular server is deleted, and the preempted one returns.
RETURNING = {
    "freed": KillPoint("stop", Moment.CHANGED),
    "start-granted": KillPoint("schedule", Moment.RECORDED),
    "start-allocated": KillPoint("select_move", SENT),
    "start-claimed": KillPoint("claim-again", Moment.CHANGED),
}
IS_WANTED = "SELECT 1 FROM wanted_servers w JOIN builds b ON b.id = w.operation_id WHERE b.state = 'waiting'"


@pytest.fixture
def cloud(killable):
    killable.write_fleet(
        fleet(host("h1", [gpu(1)]), pci={"report_in_placement": True}, filter_scheduler={"pci_in_placement": True})
    )
    killable.start()
    return killable


def run_with_kill(cloud, journals, point, action):
    """Run the action, and restart the service if there is a kill point."""
    if point is None:
        action()
        return
    cloud.arm(point)
    with suppress(httpx.TransportError):
        action()
    cloud.wait_killed()
    journals.killed()
    check_always(cloud)
    cloud.start()


def waiting_servers(cloud):
    return [uuid for (uuid,) in cloud.sql("SELECT instance_uuid FROM builds WHERE step = 'wait' AND state = 'waiting'")]


@pytest.mark.parametrize("point", [*PREEMPTING, *RETURNING])
def test_two_servers_take_their_turns_despite_a_kill(cloud, point):
    journals, flavor = Journals(cloud), cloud.flavor("regular", gpus(1) | WAIT)
    spot = cloud.wait(cloud.boot(cloud.flavor("spot", gpus(1) | PREEMPTIBLE)), "ACTIVE")["id"]

    run_with_kill(cloud, journals, PREEMPTING.get(point), lambda: cloud.boot(flavor, "regular"))
    [(regular,)] = cloud.sql("SELECT uuid FROM instances WHERE display_name = 'regular'")
    cloud.wait(regular, "ACTIVE")
    cloud.until(lambda: waiting_servers(cloud) == [spot], "the preempted server waits")

    run_with_kill(cloud, journals, RETURNING.get(point), lambda: cloud.delete(regular))
    cloud.wait(spot, "ACTIVE")
    check_agreement(cloud)
    journals.check()
    kinds = ["build", "build", "stop-and-release", "claim-and-start", "delete"]
    assert cloud.sql("SELECT kind, state FROM builds ORDER BY id") == [(kind, "done") for kind in kinds]
    assert cloud.sql("SELECT instance_uuid FROM device_holdings ORDER BY id") == [(spot,), (regular,), (spot,)]


@pytest.mark.parametrize("moment", [Moment.RECORDED, Moment.CHANGED])
def test_a_wait_that_times_out_fails_despite_a_kill(cloud, moment):
    cloud.wait(cloud.boot(cloud.flavor("holder", gpus(1))), "ACTIVE")
    brief = cloud.flavor("brief", gpus(1) | {"jetbridge:wait": "1s"})
    run_with_kill(cloud, Journals(cloud), KillPoint("fail", moment), lambda: cloud.boot(brief, "brief"))
    [(server,)] = cloud.sql("SELECT uuid FROM instances WHERE display_name = 'brief'")
    assert "none became available" in cloud.wait(server, "ERROR")["fault"]["message"]
    check_agreement(cloud)


def test_a_holder_is_told_once_despite_kills(cloud):
    flavor, journals = cloud.flavor("regular", gpus(1) | WAIT), Journals(cloud)
    holder = cloud.wait(cloud.boot(flavor), "ACTIVE")["id"]
    cloud.execute_sql("UPDATE instances SET user_id = 'colleague'")
    for _ in range(2):
        run_with_kill(cloud, journals, PREEMPTING["parked"], lambda: cloud.boot(flavor, "waiting"))
        cloud.until(lambda: cloud.sql(IS_WANTED), "the holder is wanted")
        [waiting] = waiting_servers(cloud)
        cloud.delete(waiting)
        cloud.wait_gone(waiting)
    assert cloud.sql("SELECT subject, user_id FROM notices WHERE kind = 'gpu_wanted'") == [(holder, "colleague")]
