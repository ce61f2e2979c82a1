"""SIGKILL of the service during a drain. The drain resumes, and each server is migrated once."""

from contextlib import suppress

import httpx
import pytest

from jetbridge.steps.observer import Moment
from tests.system.child import KillPoint
from tests.system.cloud import fleet, gpu, host
from tests.system.moves import KINDS, Guest, check_agreement

POINTS = {
    "before-the-first-move": KillPoint("move-servers", Moment.RECORDED),
    "during-a-move": KillPoint("copy-disks", Moment.CHANGED),
    "before-a-confirmation": KillPoint("move-servers", Moment.RECORDED, skip=1),
    "during-a-confirmation": KillPoint("clean", Moment.CHANGED),
    "between-two-moves": KillPoint("move-servers", Moment.RECORDED, skip=2),
}


@pytest.mark.parametrize("point", POINTS)
def test_a_drain_resumes_after_the_service_is_killed(killable, point):
    cloud = killable
    cloud.write_fleet(fleet(*(host(name, [gpu(1), gpu(2)]) for name in ("h1", "h2"))))
    cloud.start()
    guests = [Guest.boot(cloud, KINDS["pci"]) for _ in range(2)]
    cloud.arm(POINTS[point])
    with suppress(httpx.TransportError):
        cloud.client.post(f"{cloud.url}/jetbridge/v1/hosts/h1/drain", json={})
    cloud.wait_killed()
    cloud.start()
    url = f"{cloud.url}/jetbridge/v1/hosts/h1/drain"
    cloud.until(lambda: not cloud.client.get(url).json()["drain"]["running"], "the drain has ended")
    for guest in guests:
        assert (guest.wait_stable(), guest.running_on, guest.read()) == ("ACTIVE", ["h2"], guest.id)
    assert cloud.sql("SELECT state FROM builds WHERE kind = 'migration'") == [("done",), ("done",)]
    check_agreement(cloud)
