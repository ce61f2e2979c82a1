"""A request that was prepared for a server with its GPUs is refused if the server is released meanwhile."""

import threading
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.moves import Guest
from tests.system.support.queues import gpus

pytestmark = [pytest.mark.all_in_one, pytest.mark.slow]


class HeldEvents(list):
    """Holds a request while it calls the scheduler."""

    def __init__(self):
        self.reached, self.may_continue = threading.Event(), threading.Event()

    def append(self, event):
        if event.what == "check_move":
            self.reached.set()
            self.may_continue.wait(120)


def test_a_migration_does_not_claim_the_gpus_of_a_server_that_was_just_released(tmp_path):
    with running(tmp_path, fleet(host("h1", [gpu(1)]), host("h2", [gpu(1)]))) as cloud, ThreadPoolExecutor(1) as pool:
        cloud.stop()
        cloud.events = held = HeldEvents()
        cloud.start()
        guest = Guest.boot(cloud, gpus(1))
        guest.do("os-stop")
        migration = pool.submit(cloud.client.post, f"/servers/{guest.id}/action", json={"migrate": None})
        try:
            cloud.until(held.reached.is_set, "the migration has its request spec")
            guest.do("jetbridge:release")
        finally:
            held.may_continue.set()
        assert "changed by another request" in migration.result().text
        assert (guest.host, cloud.owned_addresses(guest.id)) == ("h1", [])
