"""An owner cannot postpone a time limit, the end of a reservation or a preemption by keeping the server busy."""

import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from datetime import timedelta

import pytest

from jetbridge.db import servers
from jetbridge.db.clock import utcnow
from jetbridge.steps import evictions
from jetbridge.steps.observer import Moment
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.moves import Guest
from tests.system.support.queues import PREEMPTIBLE, RELEASE, gpus, limit
from tests.system.support.released_servers import domain, hypervisor
from tests.system.support.reservations import ReservationClient, reservation_settings
from tests.system.support.volumes import Volume

pytestmark = [pytest.mark.all_in_one, pytest.mark.slow]


class BusyServerClient(ReservationClient):
    """Keeps a server busy by pausing the attachment of a volume."""

    def __init__(self, cloud):
        self.reached, self.may_continue = threading.Event(), threading.Event()
        self.may_continue.set()
        cloud.stop()
        cloud.start(self._observe)
        super().__init__(cloud)

    def _observe(self, step, moment):
        if (step, moment) == ("connect-volumes", Moment.RECORDED):
            self.reached.set()
            self.may_continue.wait(120)

    @contextmanager
    def attaching(self, server):
        """Hold the attachment of a volume. It sets no task state, so it does not by itself keep other tasks out."""
        volume = Volume.create(self.cloud)
        self.reached.clear()
        self.may_continue.clear()
        with ThreadPoolExecutor(1) as pool:
            pool.submit(volume.attach, Guest(self.cloud, server))
            try:
                self.cloud.until(self.reached.is_set, "the attachment has begun")
                yield volume
            finally:
                self.may_continue.set()

    def refused_tasks(self, server, volume):
        tasks = {"reboot": {"type": "HARD"}, "createImage": {"name": "i"}, "pause": None, "shelve": None}
        sent = [self.send("POST", f"/servers/{server}/action", {name: body}, "ana") for name, body in tasks.items()]
        sent.append(self.send("DELETE", f"/servers/{server}/os-volume_attachments/{volume.id}", user="ana"))
        assert {each.status_code for each in sent} == {409}
        return [each.text for each in sent]


@pytest.fixture(scope="module")
def shared_client(tmp_path_factory):
    folder = tmp_path_factory.mktemp("evictions")
    with running(folder, fleet(host("h1", [gpu(1)])), reservation_settings(folder)) as cloud:
        yield BusyServerClient(cloud)


@pytest.fixture
def client(shared_client):
    yield shared_client
    for server in shared_client.listed():
        shared_client.remove(server)
    shared_client.clear()


def test_a_busy_server_begins_no_task_after_its_reservation(client):
    flavor = client.flavor(gpus(1))
    reservation, server = client.reserve(flavor), client.run(flavor)
    with client.attaching(server) as volume:
        client.set_times(reservation, end_at=utcnow())
        assert all("end of its reservation" in text for text in client.refused_tasks(server, volume))
    client.wait_released(server)
    client.ok("POST", f"/servers/{server}/action", {"os-start": None}, "ana")
    client.active(server)


def test_a_busy_server_begins_no_task_while_it_is_being_preempted(client):
    spot = client.run(client.flavor(gpus(1) | PREEMPTIBLE))
    with client.attaching(spot) as volume:
        regular = client.request(client.flavor(gpus(1)), "bo")
        client.cloud.until(lambda: client.cloud.sql("SELECT 1 FROM instances WHERE preempted_at IS NOT NULL"), "notice")
        assert all("being preempted" in text for text in client.refused_tasks(spot, volume))
    client.active(regular)
    client.remove(regular)
    client.active(spot)
    client.ok("POST", f"/servers/{spot}/action", {"reboot": {"type": "HARD"}}, "ana")


def test_a_preemption_aborts_an_export(client):
    spot = client.run(client.flavor(gpus(1) | PREEMPTIBLE))
    client.act(spot, "os-stop")
    client.cloud.wait(spot, "SHUTOFF")
    path = f"/jetbridge/v1/servers/{spot}/exports"
    export = client.ok("POST", path, {}, "ana")["export"]["id"]
    client.run(client.flavor(gpus(1)), "bo")
    assert "being preempted" in client.ok("GET", f"{path}/{export}")["export"]["error"]


def test_a_server_that_ran_without_its_gpus_returns_to_the_queue_without_them(client):
    spot = client.run(client.flavor(gpus(1) | PREEMPTIBLE | RELEASE, ram=200_000))
    client.act(spot, "os-stop")
    client.wait_released(spot)
    client.act(spot, "jetbridge:startWithoutGpus")
    client.active(spot)
    regular = client.run(client.flavor({}, ram=253_000), "bo")
    assert client.wait_queued(spot)["devices"] == 0
    client.remove(regular)
    assert client.active(spot)["jetbridge:footprint"] == "without_gpus"


def test_a_reservation_preempts_a_server_whose_flavor_was_deleted(client):
    spot = client.run(client.flavor(gpus(1) | PREEMPTIBLE), "bo")
    regular = client.flavor(gpus(1))
    client.cloud.execute_sql("DELETE FROM flavor_extra_specs WHERE \"key\" = 'jetbridge:preemptible'")
    client.reserve(regular)
    client.run(regular)
    client.wait_queued(spot)


def test_a_guest_that_powers_off_during_an_attachment_is_released_afterwards(client):
    server = client.run(client.flavor(gpus(1) | RELEASE))
    with client.attaching(server) as volume:
        hypervisor(client.cloud).guest_poweroff(domain(Guest(client.cloud, server)))
        client.cloud.update_resources("h1")
    volume.wait("in-use")
    client.audit()
    client.cloud.update_resources("h1")
    client.wait_released(server)


def test_an_images_shutdown_timeout_is_cut_short_only_if_the_server_can_be_evicted(client):
    def hours_until_eviction(flavor):
        server, now = client.run(flavor), utcnow()
        with client.cloud.service.database.read() as conn:
            time = evictions.promised_from(conn, servers.get(conn, server), now)
        client.remove(server)
        return time and round((time - now) / timedelta(hours=1))

    plain, limited = client.flavor(gpus(1)), client.flavor(gpus(1) | limit("4h"))
    assert (hours_until_eviction(plain), hours_until_eviction(limited)) == (None, None)
    assert hours_until_eviction(client.flavor(gpus(1) | limit("4h") | RELEASE)) == 4
    assert hours_until_eviction(client.flavor(gpus(1) | PREEMPTIBLE)) == 0
    client.reserve(plain, duration="2h")
    assert hours_until_eviction(plain) == 2
