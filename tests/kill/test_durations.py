"""SIGKILL while a request with a duration waits or starts, while a turn is lengthened, and at its deadline."""

from contextlib import suppress

import httpx
import pytest

from jetbridge.steps.observer import Moment
from tests.system.support.child import SENT, KillPoint
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.invariants import Journals, check_always
from tests.system.support.moves import check_agreement
from tests.system.support.queues import gpus

POINTS = {
    "asked": ("start", KillPoint("select_move", SENT)),
    "granted": ("shorten", KillPoint("select_move", SENT)),
    "claimed": ("shorten", KillPoint("claim-again", Moment.RECORDED)),
    "extended": ("extend", KillPoint("extend_time_limit", SENT)),
    "ended": ("end", KillPoint("give-back", Moment.RECORDED)),
}


@pytest.fixture
def cloud(killable):
    killable.write_fleet(fleet(host("h1", [gpu(1), gpu(2)])))
    killable.start()
    return killable


@pytest.mark.parametrize("point", POINTS)
def test_a_duration_holds_for_its_turn_despite_a_kill(cloud, point):
    journals, one = Journals(cloud), cloud.flavor("one", gpus(1))
    server = cloud.wait(cloud.boot(one), "ACTIVE")["id"]
    path = f"/jetbridge/v1/servers/{server}"
    for action in ("os-stop", "jetbridge:release"):
        cloud.act(server, action)
        cloud.wait(server, "SHUTOFF")
    cloud.wait(cloud.boot(one, "endless"), "ACTIVE")
    large = cloud.boot(cloud.flavor("two", gpus(2) | {"jetbridge:wait": "1d"}), "large")

    def wait_for_queue(length):
        parked = "SELECT 1 FROM builds WHERE step = 'wait' AND state = 'waiting'"
        cloud.until(lambda: len(cloud.sql(parked)) == length, f"{length} requests wait")

    def interrupted(name, request):
        if POINTS[point][0] != name:
            request()
            return
        cloud.arm(POINTS[point][1])
        with suppress(httpx.TransportError):
            request()
        cloud.wait_killed()
        journals.killed()
        check_always(cloud)
        cloud.start()

    def state(duration):
        return lambda: cloud.client.put(f"{cloud.url}{path}/duration", json={"duration": duration}).raise_for_status()

    def stated_hours():
        view = cloud.client.get(f"{cloud.url}{path}/deadline").json()
        return view["deadline"] and round(view["duration_seconds"] / 3600)

    wait_for_queue(1)
    interrupted("start", lambda: cloud.act(server, "jetbridge:start", {"wait": "2h", "duration": "1d"}))
    wait_for_queue(2)
    interrupted("shorten", state("1h"))
    cloud.wait(server, "ACTIVE")
    assert stated_hours() == 1
    interrupted("extend", state("3h"))
    assert stated_hours() in ((1, 3) if point == "extended" else (3,))

    def reach_deadline():
        cloud.execute_sql("UPDATE time_limits SET started_at = '2020-01-01 00:00:00.000000'")
        cloud.advance(minutes=2)

    interrupted("end", reach_deadline)
    assert cloud.wait(server, "SHUTOFF")["jetbridge:footprint"] == "disks_only"
    assert cloud.sql("SELECT uuid FROM instances WHERE stated_seconds IS NOT NULL") == []
    cloud.delete(large)
    cloud.wait_gone(large)
    check_agreement(cloud)
    journals.check()


def test_a_longer_own_limit_holds_despite_a_kill_before_the_reply(cloud):
    """A request waits, so the scheduler decides. That request needs the later of the two turns to end."""
    one = cloud.flavor("one", gpus(1))
    short, long = (cloud.wait(cloud.boot(one, name), "ACTIVE")["id"] for name in ("short", "long"))

    def set_limit(server, limit):
        cloud.client.put(
            f"{cloud.url}/jetbridge/v1/servers/{server}/deadline", json={"limit": limit}
        ).raise_for_status()

    def hours():
        view = cloud.client.get(f"{cloud.url}/jetbridge/v1/servers/{short}/deadline").json()
        return view["own_limit_seconds"] // 3600, round(view["seconds_left"] / 3600)

    set_limit(short, "1h")
    set_limit(long, "8h")
    cloud.boot(cloud.flavor("two", gpus(2) | {"jetbridge:wait": "1d"}), "large")
    cloud.until(lambda: cloud.sql("SELECT 1 FROM builds WHERE step = 'wait' AND state = 'waiting'"), "a request waits")
    cloud.arm(KillPoint("set_own_limit", SENT))
    with suppress(httpx.TransportError):
        set_limit(short, "3h")
    cloud.wait_killed()
    check_always(cloud)
    cloud.start()
    assert hours() == (3, 3)
    set_limit(short, "3h")
    assert hours() == (3, 3)
