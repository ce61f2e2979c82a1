"""Holds a drain in the middle of a move."""

import threading
from contextlib import contextmanager

from jetbridge.steps.observer import Moment
from tests.system.support.cloud import DEADLINE, fleet, gpu, host, new_cloud
from tests.system.support.moves import Guest
from tests.system.support.queues import gpus


class HeldDrain:
    """Two servers on h1, and a cloud that holds the first migration in one step until ``release`` is called."""

    def __init__(self, cloud, step):
        self.cloud, self.step = cloud, step
        self.url = ""
        self.guests = []
        self._reached, self._released = threading.Event(), threading.Event()

    def observe(self, step, moment):
        if (step, moment) == (self.step, Moment.RECORDED) and not self._reached.is_set():
            self._reached.set()
            self._released.wait(DEADLINE)

    def wait_until_held(self):
        assert self._reached.wait(DEADLINE)

    def release(self):
        self._released.set()

    def states(self):
        return [server["state"] for server in self.cloud.client.get(self.url).json()["drain"]["servers"]]

    def wait_until_ended(self):
        self.cloud.until(lambda: not self.cloud.client.get(self.url).json()["drain"]["running"], "the drain has ended")

    def finish(self):
        """Return the status and the host of each server after the drain."""
        self.release()
        self.wait_until_ended()
        return [(guest.wait_stable(), guest.host) for guest in self.guests]


@contextmanager
def held_drain(folder, step="copy-disks"):
    cloud = new_cloud(folder)
    held = HeldDrain(cloud, step)
    cloud.write_fleet(fleet(host("h1", [gpu(1)]), host("h2", [gpu(2)])))
    cloud.start(held.observe)
    try:
        held.url = f"{cloud.url}/jetbridge/v1/hosts/h1/drain"
        held.guests = [Guest.boot(cloud, specs) for specs in (gpus(1), {})]
        yield held
    finally:
        held.release()
        cloud.stop()
