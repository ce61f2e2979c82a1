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
from tests.system.cloud import fleet, gpu, host, running
from tests.system.moves import Guest
from tests.system.queues import PREEMPTIBLE, RELEASE, gpus, limit
from tests.system.test_release import domain, hypervisor
from tests.system.test_reservations import Booking, allowing
from tests.system.volumes import Volume

pytestmark = [pytest.mark.all_in_one, pytest.mark.slow]


class Busy(Booking):
    """A cloud in which a test can keep a server busy."""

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
def started(tmp_path_factory):
    folder = tmp_path_factory.mktemp("evictions")
    with running(folder, fleet(host("h1", [gpu(1)])), allowing(folder)) as cloud:
        yield Busy(cloud)


@pytest.fixture
def teams(started):
    yield started
    for server in started.listed():
        started.remove(server)
    started.clear()


def test_a_busy_server_begins_no_task_after_its_reservation(teams):
    flavor = teams.flavor(gpus(1))
    reservation, server = teams.reserve(flavor), teams.run(flavor)
    with teams.attaching(server) as volume:
        teams.move(reservation, end_at=utcnow())
        assert all("end of its reservation" in text for text in teams.refused_tasks(server, volume))
    teams.released(server)
    teams.ok("POST", f"/servers/{server}/action", {"os-start": None}, "ana")
    teams.active(server)


def test_a_busy_server_begins_no_task_while_it_is_being_preempted(teams):
    spot = teams.run(teams.flavor(gpus(1) | PREEMPTIBLE))
    with teams.attaching(spot) as volume:
        regular = teams.request(teams.flavor(gpus(1)), "bo")
        teams.cloud.until(lambda: teams.cloud.sql("SELECT 1 FROM instances WHERE preempted_at IS NOT NULL"), "notice")
        assert all("being preempted" in text for text in teams.refused_tasks(spot, volume))
    teams.active(regular)
    teams.remove(regular)
    teams.active(spot)
    teams.ok("POST", f"/servers/{spot}/action", {"reboot": {"type": "HARD"}}, "ana")


def test_a_preemption_aborts_an_export(teams):
    spot = teams.run(teams.flavor(gpus(1) | PREEMPTIBLE))
    teams.act(spot, "os-stop")
    teams.cloud.wait(spot, "SHUTOFF")
    path = f"/jetbridge/v1/servers/{spot}/exports"
    export = teams.ok("POST", path, {}, "ana")["export"]["id"]
    teams.run(teams.flavor(gpus(1)), "bo")
    assert "being preempted" in teams.ok("GET", f"{path}/{export}")["export"]["error"]


def test_a_server_that_ran_without_its_gpus_returns_to_the_queue_without_them(teams):
    spot = teams.run(teams.flavor(gpus(1) | PREEMPTIBLE | RELEASE, ram=200_000))
    teams.act(spot, "os-stop")
    teams.released(spot)
    teams.act(spot, "jetbridge:startWithoutGpus")
    teams.active(spot)
    regular = teams.run(teams.flavor({}, ram=200_000), "bo")
    assert teams.waiting(spot)["devices"] == 0
    teams.remove(regular)
    assert teams.active(spot)["jetbridge:footprint"] == "without_gpus"


def test_a_reservation_preempts_a_server_whose_flavor_was_deleted(teams):
    spot = teams.run(teams.flavor(gpus(1) | PREEMPTIBLE), "bo")
    regular = teams.flavor(gpus(1))
    teams.cloud.change("DELETE FROM flavor_extra_specs WHERE \"key\" = 'jetbridge:preemptible'")
    teams.reserve(regular)
    teams.run(regular)
    teams.waiting(spot)


def test_a_guest_that_powers_off_during_an_attachment_is_released_afterwards(teams):
    server = teams.run(teams.flavor(gpus(1) | RELEASE))
    with teams.attaching(server) as volume:
        hypervisor(teams.cloud).guest_poweroff(domain(Guest(teams.cloud, server)))
        teams.cloud.update_resources("h1")
    volume.wait("in-use")
    teams.audit()
    teams.cloud.update_resources("h1")
    teams.released(server)


def test_an_images_shutdown_timeout_is_cut_short_only_for_promised_devices(teams):
    def promised_in(flavor):
        server, now = teams.run(flavor), utcnow()
        with teams.cloud.service.database.read() as conn:
            time = evictions.promised_from(conn, servers.get(conn, server), now)
        teams.remove(server)
        return time and round((time - now) / timedelta(hours=1))

    plain, limited = teams.flavor(gpus(1)), teams.flavor(gpus(1) | limit("4h"))
    assert (promised_in(plain), promised_in(limited)) == (None, None)
    assert promised_in(teams.flavor(gpus(1) | limit("4h") | RELEASE)) == 4
    assert promised_in(teams.flavor(gpus(1) | PREEMPTIBLE)) == 0
    teams.reserve(plain, duration="2h")
    assert promised_in(plain) == 2
