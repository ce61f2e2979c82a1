"""A host keeps enough memory for itself, but none that a server or a reservation was given before."""

import pytest

from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.moves import Guest, check_agreement
from tests.system.support.queues import RELEASE, gpus
from tests.system.support.reservations import ReservationClient, in_hours, reservation_settings

pytestmark = pytest.mark.all_in_one

GIB = 1024
DEFAULT_MB = 2 * GIB + 1310  # 2 GiB and 2% of 64 GiB


def machine(**options):
    return fleet(host("h1", [gpu(1)], memory_mb=64 * GIB, config={"DEFAULT": options}))


def reserve_of(cloud):
    cloud.update_resources("h1")
    return cloud.sql("SELECT reserved_memory_mb FROM compute_nodes")[0][0]


def upgrade(cloud):
    cloud.execute_sql("UPDATE compute_nodes SET host_reserve_mb = NULL")
    cloud.reload(machine())


@pytest.fixture(scope="module")
def shared_team(tmp_path_factory):
    folder = tmp_path_factory.mktemp("reserve")
    with running(folder, machine(), reservation_settings(folder)) as cloud:
        assert reserve_of(cloud) == DEFAULT_MB
        yield ReservationClient(cloud)


@pytest.fixture
def team(shared_team):
    """A host with the reserve of the last release. Once it is empty, it has today's."""
    cloud = shared_team.cloud
    cloud.reload(machine(reserved_host_memory_mb=512))
    assert reserve_of(cloud) == 512
    yield shared_team
    check_agreement(cloud)
    shared_team.clear()
    assert reserve_of(cloud) == DEFAULT_MB


def test_the_reserve_grows_as_running_servers_leave_and_new_ones_cannot_take_it(team):
    cloud = team.cloud
    Guest.boot(cloud, gpus(1), ram=59 * GIB)
    small = Guest.boot(cloud, {}, ram=4 * GIB)
    upgrade(cloud)
    assert reserve_of(cloud) == GIB
    cloud.delete(small.id)
    cloud.wait_gone(small.id)
    assert reserve_of(cloud) == DEFAULT_MB
    assert cloud.wait(cloud.boot(cloud.flavor("again", {}, ram=4 * GIB)), "ERROR", "ACTIVE")["status"] == "ERROR"


@pytest.mark.parametrize(("leave", "come_back"), [("os-stop", "os-start"), ("shelve", "unshelve")])
def test_a_server_that_holds_no_memory_still_fits(team, leave, come_back):
    guest = Guest.boot(team.cloud, gpus(1) | RELEASE, ram=63 * GIB)
    guest.do(leave)
    upgrade(team.cloud)
    assert reserve_of(team.cloud) == GIB
    guest.do(come_back)
    team.cloud.wait(guest.id, "ACTIVE")


def test_a_released_server_still_fits_beside_a_running_one(team):
    guest = Guest.boot(team.cloud, gpus(1) | RELEASE, ram=55 * GIB)
    Guest.boot(team.cloud, {}, ram=8 * GIB)
    guest.do("os-stop")
    upgrade(team.cloud)
    assert reserve_of(team.cloud) == GIB
    guest.do("os-start")
    team.cloud.wait(guest.id, "ACTIVE")


def test_a_granted_reservation_still_fits(team):
    Guest.boot(team.cloud, {}, ram=8 * GIB)
    reservation = team.reserve(team.cloud.flavor("large", gpus(1), ram=55 * GIB), start=in_hours(5))
    upgrade(team.cloud)
    assert reserve_of(team.cloud) == GIB
    assert not team.shown(reservation)["at_risk"]
