"""A root disk grows in place, under a quota, and keeps its size through every operation."""

import json

import pytest

from jetbridge.cli.main import run
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.drives import add_iso, grow, sizes
from tests.system.support.moves import Guest, check_agreement, delete_all, flavor, force_down, post
from tests.system.support.queues import RELEASE, WAIT, gpus
from tests.system.support.reservations import reservation_settings
from tests.system.support.teams import Teams
from tests.system.support.volumes import boot, new

ANA = ("ana", "secret")


def hosts(**simulate):
    return fleet(host("h1", [gpu(1)], disk_gb=100, simulate=simulate), host("h2", [gpu(1)], disk_gb=100))


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    folder = tmp_path_factory.mktemp("grown")
    with running(folder, hosts(), reservation_settings(folder)) as cloud:
        yield Teams(cloud)


@pytest.fixture
def teams(shared):
    yield shared
    shared.limit(root_disk_growth=None)
    delete_all(shared.cloud)


@pytest.fixture
def cloud(teams):
    return teams.cloud


def of_member(teams, **size):
    return Guest(teams.cloud, teams.boot(flavor(teams.cloud, {}, **size))["id"])


def jetbridge(cloud, *words, user="ana"):
    return run([*words, "--url", cloud.url, "--user", user, "--password", "secret"])


def test_a_running_guests_disk_grows_in_place_and_counts_in_placement(cloud):
    guest = Guest.boot(cloud, gpus(1) | {"resources:DISK_GB": "1"})
    domains = cloud.domains("h1")
    assert grow(guest, 60).json()["root_disk"] == {"size_gb": 60, "grown_gb": 59, "on_volume": False}
    assert (sizes(guest), guest.read(), cloud.domains("h1")) == ((60, 60, 60), guest.id, domains)
    allocations = cloud.client.get(f"{cloud.url}/placement/allocations/{guest.id}").json()["allocations"]
    assert [each["resources"]["DISK_GB"] for each in allocations.values()] == [60]
    check_agreement(cloud)
    refused = Guest(cloud, cloud.boot(flavor(cloud, {}, disk=41), host="h1"))
    assert refused.wait_stable() == "ERROR"


def test_a_size_that_is_smaller_or_does_not_fit_is_refused(cloud):
    guest = Guest.boot(cloud, {}, disk=5)
    Guest.boot(cloud, {}, disk=90)
    for size, status, text in (4, 400, "cannot shrink"), (11, 409, "no space"), (2**21, 400, "size_gb"):
        response = grow(guest, size)
        assert (response.status_code, text in response.text) == (status, True), response.text
    assert sizes(guest) == (5, 5, 5)
    on_volume = boot(cloud, new("image", uuid=cloud.image(), boot_index=0, delete_on_termination=True), image=False)
    assert "openstack volume set --size" in grow(on_volume, 5).text


def test_a_create_honours_the_volume_size_of_a_local_root_disk(teams, cloud):
    def create(size_gb, disk=5, image=teams.image):
        root = {"source_type": "image", "uuid": image, "boot_index": 0, "volume_size": size_gb}
        server = {"name": "s", "flavorRef": flavor(cloud, {}, disk=disk), "networks": "none"}
        return teams.send("POST", "/servers", {"server": {**server, "block_device_mapping_v2": [root]}}, user="ana")

    assert "no quota root_disk_growth" in create(8).text
    teams.limit(root_disk_growth=10)
    assert (
        "volume_size=2 for the root disk must be from 3 GiB"
        in create(2, image=add_iso(cloud, min_disk=3, visibility="public")).text
    )
    for size_gb, disk in (2, 5), (8, 5), (3, 0):
        guest = Guest(cloud, create(size_gb, disk).json()["server"]["id"])
        assert (guest.wait_stable(), sizes(guest)) == ("ACTIVE", (size_gb,) * 3)
    assert teams.used()["root_disk_growth"] == 3 + 2


def test_members_need_a_quota_which_counts_what_exceeds_the_flavors(teams, cloud, capsys):
    first, second = of_member(teams, disk=10), of_member(teams)
    offered = teams.ok("GET", f"/jetbridge/v1/servers/{first.id}/allowed-actions", user="ana")
    assert "only an administrator" in offered["withheld"]["grow-disk"]
    assert (grow(first, 11, auth=ANA).status_code, grow(first, 12).status_code) == (403, 200)
    teams.limit(root_disk_growth=10)
    assert jetbridge(cloud, "grow-disk", first.id, "+6G") == 0
    assert "has 18 GiB" in capsys.readouterr().out
    assert "already uses 8 GiB of its limit of 10 GiB" in grow(second, 4, auth=ANA).text
    first.resize({}, disk=15)
    assert teams.used()["root_disk_growth"] == 8  # a revert needs it
    first.do("confirmResize")
    assert (teams.used()["root_disk_growth"], grow(second, 4, auth=ANA).status_code) == (3, 200)


@pytest.mark.slow
def test_the_size_survives_every_operation(cloud):
    guest = Guest.boot(cloud, gpus(1) | RELEASE, disk=2)
    grow(guest, 9).raise_for_status()
    smaller = {"resize": {"flavorRef": flavor(cloud, {}, disk=1)}}
    assert "smaller root disk" in cloud.client.post(f"/servers/{guest.id}/action", json=smaller).text
    for action, argument in (
        ("migrate", None),
        ("revertResize", None),
        ("resize", {"flavorRef": flavor(cloud, gpus(1) | RELEASE, disk=3)}),
        ("confirmResize", None),
        ("os-stop", None),
        ("jetbridge:changeFlavor", {"flavorRef": flavor(cloud, gpus(1) | RELEASE, disk=0)}),
        ("os-start", None),
        ("rebuild", {"imageRef": cloud.image()}),
    ):
        guest.do(action, argument)
        assert sizes(guest) == (9, 9, 9), action
        check_agreement(cloud)
    guest.do("shelve")
    grow(guest, 10).raise_for_status()
    guest.do("unshelve", {"host": "h1"})
    force_down(cloud, "h1")
    guest.do("evacuate", {})
    force_down(cloud, "h1", False)
    assert sizes(guest) == (10, 10, 10)


def test_a_released_server_grows_and_starts_on_another_host(cloud):
    guest = Guest.boot(cloud, gpus(1) | RELEASE)
    guest.do("os-stop")
    grow(guest, 7).raise_for_status()
    assert sizes(guest) == (7, 7, 7)
    check_agreement(cloud)
    Guest.boot(cloud, gpus(1))
    guest.do("os-start")
    assert (guest.host, sizes(guest), guest.read()) == ("h2", (7, 7, 7), guest.id)


def test_an_import_gets_the_grown_disk_under_the_quota(teams, cloud, tmp_path, capsys):
    guest, file = of_member(teams), str(tmp_path / "vm.tar")
    grow(guest, 4).raise_for_status()
    assert (jetbridge(cloud, "export", guest.id, file), jetbridge(cloud, "import", file)) == (0, 1)
    assert "no quota root_disk_growth" in capsys.readouterr().err
    assert jetbridge(cloud, "import", file, "--project", "vision", user="admin") == 0
    capsys.readouterr()
    teams.limit(root_disk_growth=9)
    assert jetbridge(cloud, "import", file, "--json") == 0
    assert sizes(Guest(cloud, json.loads(capsys.readouterr().out)["id"])) == (4, 4, 4)
    assert teams.used()["root_disk_growth"] == 9


def test_a_disk_that_could_not_grow_does_so_at_the_next_start(cloud):
    guest = Guest.boot(cloud, {})
    cloud.reload(hosts(fail={"resize_root_disk": {"error": "operation failed", "times": 1}}))
    assert "stop and start the server" in grow(guest, 3).text
    assert sizes(guest) == (1, 3, 3)
    guest.do("os-stop")
    guest.do("os-start")
    assert sizes(guest) == (3, 3, 3)


def test_space_that_a_reservation_needs_is_not_taken(cloud):
    guest = Guest.boot(cloud, gpus(1) | RELEASE)
    guest.do("os-stop")
    Guest.boot(cloud, gpus(1), on="h2")
    wanted = {"flavor": flavor(cloud, gpus(1), disk=80), "duration": "1h"}
    booked = post(cloud, "/jetbridge/v1/reservations", {"reservation": wanted})["reservation"]["id"]
    assert f"reservation {booked}" in grow(guest, 30).text
    assert grow(guest, 20).status_code == 200
    cloud.client.delete(f"{cloud.url}/jetbridge/v1/reservations/{booked}").raise_for_status()


def test_a_grown_server_waits_in_the_queue_and_starts_in_its_own_reservation(cloud):
    guest = Guest.boot(cloud, gpus(1) | RELEASE | WAIT)
    guest.do("os-stop")
    grow(guest, 90).raise_for_status()
    others = [Guest.boot(cloud, gpus(1), on=name) for name in ("h1", "h2")]
    cloud.act(guest.id, "os-start")
    cloud.until(lambda: cloud.sql("SELECT id FROM builds WHERE state = 'waiting'"), "the start waits")
    assert grow(guest, 91).status_code == 409
    cloud.delete(others[0].id)
    assert (guest.wait_stable(), sizes(guest)) == ("ACTIVE", (90, 90, 90))
    guest.do("os-stop")
    booked = post(cloud, "/jetbridge/v1/reservations", {"reservation": {"server": guest.id, "duration": "1h"}})
    path = f"{cloud.url}/jetbridge/v1/reservations/{booked['reservation']['id']}"
    grow(guest, 95).raise_for_status()
    assert (guest.do("os-start"), sizes(guest)) == ("ACTIVE", (95, 95, 95))
    assert [each["id"] for each in cloud.client.get(path).json()["reservation"]["servers"]] == [guest.id]
    cloud.client.delete(path).raise_for_status()
