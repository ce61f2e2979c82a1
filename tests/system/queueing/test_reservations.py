"""Reservations are granted only if they can be kept, used by their project's servers, and end with a release."""

import json
from datetime import timedelta

import pytest

from jetbridge.db.clock import utcnow
from tests.system.support.accelerators import ALIASES, SRIOV_HOST
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.moves import Guest, post
from tests.system.support.queues import MODELS, PREEMPTIBLE, RELEASE, WAIT, gpus, limit, one_gpu_per_model
from tests.system.support.reservations import PATH, ReservationClient, in_hours, parse_time, reservation_settings
from tests.system.support.teams import host_of, with_users

pytestmark = pytest.mark.all_in_one


@pytest.fixture(scope="module")
def two_hosts(tmp_path_factory):
    """Two hosts with one GPU each."""
    folder = tmp_path_factory.mktemp("reservations")
    with running(folder, fleet(host("h1", [gpu(1)]), host("h2", [gpu(1)])), reservation_settings(folder)) as cloud:
        yield ReservationClient(cloud)


@pytest.fixture
def teams(two_hosts):
    yield two_hosts
    two_hosts.clear()


@pytest.mark.ci
@pytest.mark.slow
@pytest.mark.parametrize("models", [("alias", "vgpu", "accelerator"), ("placement",)], ids="-".join)
def test_a_reserved_device_is_kept_for_its_project_and_released_at_the_end(tmp_path, models):
    with running(
        tmp_path, one_gpu_per_model(in_placement="placement" in models), reservation_settings(tmp_path)
    ) as cloud:
        teams = ReservationClient(cloud)
        post(cloud, "/accelerator/v2/device_profiles", [{"name": "gpu", "groups": [{"resources:PGPU": "1"}]}])
        flavors = [teams.flavor(MODELS[model]) for model in models]
        reservations = [teams.reserve(flavor, start=in_hours(1)) for flavor in flavors]
        guests = []
        for flavor, reservation in zip(flavors, reservations, strict=True):
            assert "promised to a reservation" in teams.refusal(flavor, "bo")
            earliest = teams.refused(409, flavor, "bo", start=in_hours(2))["earliest"]
            assert parse_time(earliest) == parse_time(reservation["end"])
            teams.set_times(reservation, start_at=utcnow())
            guests.append(guest := Guest(cloud, teams.run(flavor, "ali")))
            guest.write("results")
            assert (teams.servers_in(reservation), teams.shown(reservation)["at_risk"]) == ({guest.id}, False)
        for reservation in reservations:
            teams.set_times(reservation, end_at=utcnow())
        for flavor, reservation, guest in zip(flavors, reservations, guests, strict=True):
            teams.wait_released(guest.id)
            assert (teams.shown(reservation)["status"], guest.read()) == ("ended", "results")
            teams.run(flavor, "bo")
        teams.audit()


@pytest.mark.slow
def test_flavors_of_different_models_compete_for_one_card(tmp_path):
    """One card is offered whole to an alias and in parts to a device profile. Another has two vGPU types."""
    types = {
        f"mdev_nvidia-{each}": {"device_addresses": [f"0000:3b:00.{each}"], "mdev_class": f"CUSTOM_Q{each}"}
        for each in (1, 2)
    }
    config = {"devices": {"enabled_mdev_types": ["nvidia-1", "nvidia-2"]}, **types}
    sizes = {"1": {"name": "A40-4Q", "max_instance": 2}, "2": {"name": "A40-8Q", "max_instance": 2}}
    mixed = gpu(0x3B, product_id="2235", driver="nvidia", pf={"vfs": 2, "max_vfs": 2}, vgpu_types=sizes)
    content = fleet(SRIOV_HOST, host("v1", [mixed], config=config), pci={"alias": ALIASES})
    with running(tmp_path, content, reservation_settings(tmp_path)) as cloud:
        teams = ReservationClient(cloud)
        post(cloud, "/accelerator/v2/device_profiles", [{"name": "part", "groups": [{"resources:CUSTOM_SLICE": "1"}]}])
        whole, part = {"pci_passthrough:alias": "CARD:1"}, {"accel:device_profile": "part"}
        for reserved, rival in (
            (whole, part),
            (part, whole),
            ({"resources:CUSTOM_Q1": "1"}, {"resources:CUSTOM_Q2": "1"}),
        ):
            flavor, other = teams.flavor(reserved), teams.flavor(rival)
            short = teams.run(teams.flavor(rival | limit("30m")), "bo")
            reservation = teams.reserve(flavor, start=in_hours(1))
            assert teams.refused(409, other, "bo", start=in_hours(2))["earliest"]
            teams.remove(short)
            assert "promised to a reservation" in teams.refusal(other, "bo")
            teams.set_times(reservation, start_at=utcnow())
            assert {teams.run(flavor)} == teams.servers_in(reservation)
            teams.clear()


def test_reservations_are_off_by_default(tmp_path):
    with running(tmp_path, fleet(host("h1", [gpu(1)])), with_users(tmp_path)) as cloud:
        teams = ReservationClient(cloud)
        assert "`jetbridge allow reserve`" in teams.refused(403, teams.flavor(gpus(1)), "admin")["message"]
        assert teams.ok("GET", PATH)["enabled"] is False


def test_a_reservation_relies_only_on_time_limits_to_free_devices_and_names_the_earliest_start(teams):
    plain, limited = teams.flavor(gpus(1)), teams.flavor(gpus(1) | limit("4h"))
    teams.run(plain, "bo", name="their-secret")
    server = teams.run(limited, "bo", name="their-secret")
    deadline = teams.ok("GET", f"/jetbridge/v1/servers/{server}/deadline")["deadline"]

    never = teams.refused(409, plain, count=2, start=in_hours(500))
    assert never["earliest"] is None
    assert "without a time limit" in never["message"]
    assert "even if they were empty" in teams.refused(409, plain, count=3)["message"]
    later = teams.refused(409, plain)
    assert timedelta() <= parse_time(later["earliest"]) - parse_time(deadline) <= timedelta(seconds=1)
    assert later["earliest"] in later["message"]
    assert not any(word in json.dumps([never, later]) for word in ("their-secret", "speech", "h1", "h2", server))

    granted = teams.reserve(plain, start=later["earliest"])
    assert granted["status"] == "scheduled"
    assert "hosts" not in granted
    assert teams.shown(granted, "admin")["hosts"] == [host_of(teams.cloud.show(server))]
    assert teams.ok("GET", f"{PATH}?ended=true", user="bo")["reservations"] == []


def test_a_time_limit_is_extended_only_until_a_reservation_needs_the_device(teams):
    flavor = teams.flavor(gpus(1) | limit("1h") | {"jetbridge:time_limit_max": "9h"})
    teams.reserve(flavor, count=2, start=in_hours(3))
    path = f"/jetbridge/v1/servers/{teams.run(flavor, 'bo')}/deadline"
    refused = teams.send("POST", path, {"extend": "2h"}, "bo")
    assert refused.status_code == 409
    assert "promised" in refused.text
    assert "at most 1h5" in refused.text
    teams.ok("POST", path, {"extend": "1h"}, "bo")
    assert 7000 < teams.ok("GET", path)["seconds_left"] <= 7200


def test_the_cpus_and_memory_of_a_reserved_server_are_kept_too(teams):
    teams.reserve(teams.flavor(gpus(1), ram=200_000), count=2, start=in_hours(1))
    assert "promised to a reservation" in teams.refusal(teams.flavor({}, ram=100_000), "bo")
    teams.run(teams.flavor({}, ram=10_000), "bo")


def test_a_failed_card_is_replaced_or_the_owner_sees_the_risk(teams, capsys):
    reservation = teams.reserve(teams.flavor(gpus(1)), start=in_hours(1), name="demo")

    def placement():
        shown = teams.shown(reservation, "admin")
        return shown["hosts"], shown["missing"]

    teams.run(teams.flavor(gpus(1) | limit("30m")), "admin", availability_zone="nova:h1")  # it fails while in use
    teams.set_device("h1", 1, "disable")
    try:
        assert placement() == (["h2"], 0)
        teams.set_device("h2", 1, "disable")
        assert placement() == (["h2"], 1)
        assert teams.command("list") == 0
        output = capsys.readouterr()
        assert "scheduled, at risk" in output.out
        assert "demo is at risk" in output.err
    finally:
        for name in "h1", "h2":
            teams.set_device(name, 1, "enable")
    assert not teams.shown(reservation)["at_risk"]


@pytest.mark.slow
def test_a_released_server_starts_into_a_reservation_on_its_own_host(teams):
    flavor = teams.flavor(gpus(1) | RELEASE)
    first, server = teams.run(flavor), teams.run(flavor)
    teams.remove(first)
    teams.act(server, "os-stop")
    teams.wait_released(server)
    reservation = teams.reserve(None, server=server)
    assert teams.shown(reservation, "admin")["hosts"] == [host_of(teams.cloud.show(server))]
    teams.run(flavor, "bo")
    assert "promised to a reservation" in teams.refusal(flavor, "bo")
    teams.act(server, "os-start")
    teams.active(server)
    assert teams.servers_in(reservation) == {server}

    teams.cancel(reservation)
    teams.wait_released(server)
    assert teams.shown(reservation)["status"] == "cancelled"
    teams.act(server, "os-start")
    teams.active(server)
    assert teams.cloud.sql("SELECT * FROM reservation_servers WHERE instance_uuid = :id", id=server) == []


def test_a_reservation_for_a_server_is_that_servers_until_it_is_deleted(teams):
    flavor = teams.flavor(gpus(1) | RELEASE)
    mine = teams.run(flavor)
    teams.act(mine, "os-stop")
    teams.wait_released(mine)
    reservation = teams.reserve(None, server=mine)
    teams.run(flavor, "bo")
    assert "is only for server" in teams.boot(flavor)["fault"]["message"]
    teams.act(mine, "os-start")
    teams.active(mine)
    assert teams.servers_in(reservation) == {mine}
    teams.remove(mine)
    assert "promised to a reservation" in teams.refusal(flavor, "bo")
    colleagues = teams.run(flavor)
    assert teams.servers_in(reservation) == {colleagues}


@pytest.mark.slow
def test_a_later_reservation_does_not_follow_its_server_into_the_way_of_its_start(teams):
    server = teams.run(teams.flavor(gpus(1) | RELEASE))
    home = host_of(teams.cloud.show(server))
    teams.act(server, "os-stop")
    teams.wait_released(server)
    teams.run(teams.flavor(gpus(1) | limit("1h")), "admin", availability_zone=f"nova:{home}")
    teams.run(teams.flavor(gpus(1) | PREEMPTIBLE), "bo")
    reservation = teams.reserve(None, server=server, start=in_hours(2))
    teams.act(server, "os-start")
    teams.active(server)
    assert host_of(teams.cloud.show(server)) != home
    assert teams.shown(reservation, "admin")["hosts"] == [home]


def test_only_the_reserved_number_of_servers_enter_and_a_hint_keeps_one_out(teams):
    flavor = teams.flavor(gpus(1))
    reservation = teams.reserve(flavor)
    assert teams.create(flavor, hints={"jetbridge:reservation": reservation["id"]}).status_code == 400
    outside = teams.run(flavor, hints={"jetbridge:reservation": "none"})
    assert teams.servers_in(reservation) == set()
    teams.remove(outside)
    first, _ = teams.run(flavor), teams.run(flavor)
    assert teams.servers_in(reservation) == {first}
    teams.remove(first)
    assert "promised to a reservation" in teams.refusal(flavor, "bo")


def test_a_waiting_request_starts_with_its_reservation_and_preempts(teams):
    flavor, spot = teams.flavor(gpus(1) | WAIT), teams.flavor(gpus(1) | PREEMPTIBLE)
    assert "preemptible" in teams.refused(400, spot)["message"]
    teams.run(flavor, "bo")
    reservation = teams.reserve(flavor, start=in_hours(1))
    victim, server = teams.run(spot, "bo"), teams.join(flavor)
    assert (teams.wait_queued(server)["expected_start"], teams.status(victim)) == (reservation["start"], "ACTIVE")
    teams.set_times(reservation, start_at=utcnow())
    teams.active(server)
    assert (teams.servers_in(reservation), teams.status(victim)) == ({server}, "SHUTOFF")


def test_quotas_count_overlapping_reservations_and_servers_that_stay(teams):
    flavor = teams.flavor(gpus(1))
    teams.limit(GPU=1)
    assert "Quota exceeded" in teams.refused(403, flavor, count=2)["message"]
    server = teams.run(teams.flavor(gpus(1) | limit("1h")))
    assert "Quota exceeded" in teams.refused(403, flavor)["message"]
    teams.reserve(flavor, start=in_hours(2))
    assert "Quota exceeded" in teams.refused(403, flavor, "ali", start=in_hours(3))["message"]
    teams.reserve(flavor, start=in_hours(5))
    assert teams.status(server) == "ACTIVE"


@pytest.mark.slow
def test_options_limit_members_and_input_is_checked(teams):
    flavor = teams.flavor(gpus(1))
    assert "max_duration_hours" in teams.refused(403, flavor, duration="8d")["message"]
    assert "max_advance_days" in teams.refused(403, flavor, start=in_hours(31 * 24))["message"]
    teams.reserve(flavor, "admin", duration="8d", start=in_hours(31 * 24))
    for field, value in ("duration", "soon"), ("start", "noon"), ("start", in_hours(-1)), ("count", 0), ("count", 1001):
        assert field in teams.refused(400, flavor, **{field: value})["message"]
    assert "start" in teams.refused(400, flavor, "admin", start="9999-12-31T23:00:00Z")["message"]
    teams.refused(400, None)
    teams.refused(404, "no-such-flavor")
    small = teams.flavor({})
    for _ in range(20):
        teams.reserve(small)
    assert "max_per_project" in teams.refused(403, small)["message"]


def test_a_refusal_says_when_only_an_admin_can_take_the_earliest_start(teams):
    flavor = teams.flavor(gpus(1))
    held = teams.reserve(flavor, "admin", count=2, duration="31d")
    refusal = teams.refused(409, flavor)
    assert parse_time(refusal["earliest"]) == parse_time(held["end"])
    assert "only an administrator can reserve that far ahead" in refusal["sentence"]["text"]
    assert "but they can from" in teams.refused(409, flavor, "admin")["sentence"]["text"]


def test_the_refusal_for_a_released_server_also_says_when_only_an_admin_can_reserve(teams):
    flavor = teams.flavor(gpus(1) | RELEASE)
    server = teams.run(flavor)
    teams.act(server, "os-stop")
    teams.wait_released(server)
    held = teams.reserve(flavor, "admin", count=2, duration="31d")
    refusal = teams.refused(409, None, server=server)
    assert parse_time(refusal["earliest"]) == parse_time(held["end"])
    assert refusal["sentence"]["code"] == "refused.reservation_too_far"


def test_the_commands_create_list_show_and_cancel(teams, capsys):
    flavor = teams.flavor(gpus(1))
    asked = "create", "--flavor", flavor, "--count", "2", "--duration", "2h"
    assert teams.command(*asked, "--name", "work/shop", "--json") == 0
    created = json.loads(capsys.readouterr().out)
    assert (created["count"], parse_time(created["end"]) - parse_time(created["start"])) == (2, timedelta(hours=2))
    assert teams.command(*asked, "--start", "+1h", user="bo") != 0
    assert "The earliest start is" in capsys.readouterr().err

    server = teams.run(flavor, name="trainer")
    assert teams.command("show", "work/shop") == 0
    assert "trainer" in capsys.readouterr().out
    assert teams.command("show", "work/shop", user="bo") != 0
    assert teams.command("delete", "work/shop") != 0
    assert "--yes" in capsys.readouterr().err
    assert teams.command("delete", "work/shop", "--yes") == 0
    teams.wait_released(server)
    assert teams.command("list", "--json") == 0
    assert json.loads(capsys.readouterr().out) == []
    assert teams.command("list", "--ended") == 0
    assert created["id"] in capsys.readouterr().out


def test_a_period_is_read_as_typed_or_refused(teams):
    gpu_flavor, day, soon = teams.flavor({"pci_passthrough:alias": "GPU:1"}), in_hours(48)[:10], in_hours(5)
    typed = teams.reserve(gpu_flavor, start=f"{day} 9:00 UTC", duration="1.5 H")
    assert (typed["start"], typed["end"]) == (f"{day}T09:00:00Z", f"{day}T10:30:00Z")
    assert teams.reserve(gpu_flavor, start=soon[11:19])["start"] == soon
    assert "not a period" in teams.refused(400, gpu_flavor, start=f"{day} 09:00-17:00")["message"]
