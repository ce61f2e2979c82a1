"""The queue promises only what the scheduler can place, and every way to get devices sees the same promises."""

import pytest

from tests.system.support.cloud import VF_CARD, VF_SPEC, fleet, host, running
from tests.system.support.moves import Guest, new_port, post, prepare
from tests.system.support.promises import (
    WITH_DRIVE,
    clear_drive,
    one_host,  # noqa: F401
    pair,  # noqa: F401
    promise_findings,
    release,
    team,  # noqa: F401
    two_hosts,  # noqa: F401
)
from tests.system.support.queues import MODELS, PREEMPTIBLE, RELEASE, WAIT, gpus, limit, one_gpu_per_model
from tests.system.support.reservations import ReservationClient, in_hours, parse_time, reservation_settings
from tests.system.support.teams import host_of

# ruff: noqa: F811 - the fixtures are imported

pytestmark = pytest.mark.all_in_one

PINNED = {"hw:cpu_policy": "dedicated"}


def was_preempted(team, server):
    found = team.ok("GET", f"/servers/{server}/os-instance-actions")["instanceActions"]
    return any(each["user_id"] == "preemption" for each in found)


@pytest.mark.parametrize("blocker", ["disk", "drive"])
def test_a_request_that_could_not_start_with_the_gpu_holds_nothing_and_shows_why(team, blocker):
    if blocker == "disk":
        other = release(team, team.run(team.flavor(gpus(1) | RELEASE, disk=600), "bo"))
        wanted, reason = team.flavor(gpus(1) | WAIT, disk=600), "600 GiB of disk wanted"
    else:
        other = release(team, team.run(team.flavor(WITH_DRIVE | RELEASE), "bo"))
        wanted, reason = team.flavor(WITH_DRIVE | WAIT), "NVME"
    waiting, plain = team.join(wanted), team.flavor(gpus(1) | PINNED)
    row = team.wait_queued(waiting)
    assert (row["reason"].startswith("no host can take it"), reason in row["reason"]) == (True, True), row
    assert [(each["notice"], reason in each["text"]) for each in promise_findings(team)] == [(True, True)]
    assert team.capacity(plain)["fits"] == 1
    team.cancel(team.reserve(plain, "bo"))
    team.remove(team.run(plain, "bo"))
    team.remove(other)
    if blocker == "drive":
        team.cloud.until(
            lambda: "kept for another project" in team.wait_queued(waiting)["reason"], "the queue says why"
        )
        clear_drive(team)
    team.active(waiting)


# Two small servers fill a node. Three of them leave the host enough for the large one, but no node.
ON_A_NODE = {
    "CPUs": (PINNED, {"vcpus": 2, "ram": 512}, {"vcpus": 3, "ram": 512}),
    "memory": ({"hw:mem_page_size": "small"}, {"vcpus": 1, "ram": 3072}, {"vcpus": 1, "ram": 5632}),
}


@pytest.mark.parametrize(
    "small_ones",
    [{}, pytest.param(WAIT, marks=pytest.mark.slow), pytest.param(WAIT | limit("1h"), marks=pytest.mark.slow)],
    ids=["at once", "waiting", "limited"],
)
@pytest.mark.parametrize("lacking", ON_A_NODE)
def test_a_request_for_most_of_a_numa_node_starts_under_a_stream_of_small_servers(team, lacking, small_ones):
    specs, small_size, large_size = ON_A_NODE[lacking]
    team.remove(team.run(team.flavor(gpus(1))))  # fair share now puts the other project first
    small = team.flavor(specs | small_ones, **small_size)
    stream = [team.run(small, "bo") for _ in range(3)]
    large = team.join(team.flavor(specs | gpus(1) | WAIT, **large_size))

    def has_settled():
        newest = stream[-1]
        return team.status(newest) != "BUILD" or team.listed().get(newest, {}).get("state") == "waiting"

    for _ in range(4):
        stream.append(team.request(small, "bo"))
        team.cloud.until(has_settled, "the small server runs, waits or is refused")
        team.remove(stream.pop(0))
    team.active(large)
    for server in [*stream, large]:
        team.remove(server)


def test_a_request_for_most_of_a_numa_node_holds_back_no_server_that_cannot_delay_it(team):
    holders = [team.run(team.flavor(PINNED, vcpus=3), "bo") for _ in range(2)]
    waiting = team.join(team.flavor(gpus(1) | WAIT | PINNED, vcpus=2))
    assert team.wait_queued(waiting)["reason"] == "the memory or CPUs are in use"
    harmless = team.run(team.flavor(PINNED, vcpus=1), "bo")
    assert "promised to requests in the queue" in team.refusal(team.flavor(gpus(1)), "bo")
    team.remove(holders[0])
    team.active(waiting)
    for server in holders[1], harmless, waiting:
        team.remove(server)


def test_a_preemptible_server_is_not_counted_on_for_the_drive_that_it_would_keep(team):
    spot, regular = team.flavor(WITH_DRIVE | PREEMPTIBLE), team.flavor(WITH_DRIVE | WAIT)
    holder = team.run(spot, "bo")
    assert "NVME" in team.refused(409, regular)["message"]
    assert team.capacity(regular)["fits"] == 0
    waiting = team.join(regular)
    assert "NVME" in team.wait_queued(waiting)["reason"]
    assert not was_preempted(team, holder)
    for server in waiting, holder:
        team.remove(server)
    clear_drive(team)
    team.reserve(regular, start=in_hours(1))
    assert "promised to a reservation" in team.refusal(spot, "bo")


def test_a_reservation_keeps_its_disk_space_and_counts_on_the_projects_released_server(team):
    large = team.flavor(gpus(1) | RELEASE, disk=600)
    reservation = team.reserve(large, start=in_hours(1))
    assert "promised to a reservation" in team.refusal(team.flavor(RELEASE | limit("10m"), disk=600), "bo")
    assert "disk wanted" in team.refused(409, team.flavor(gpus(1), disk=600), "bo", start=in_hours(9))["message"]
    team.cloud.advance_to(reservation["start"])
    server = release(team, team.run(large))
    assert not team.shown(reservation)["at_risk"]
    team.reserve(large, start=in_hours(24))
    team.act(server, "os-start")
    team.active(server)
    assert team.servers_in(reservation) == {server}


def test_a_server_is_preempted_for_the_cpus_of_one_numa_node(team):
    spot = team.flavor(PINNED | PREEMPTIBLE, vcpus=2)
    holders, whole_node = [team.run(spot, "bo") for _ in range(2)], team.flavor(PINNED, vcpus=4)
    assert team.capacity(whole_node)["fits"] == 2
    team.run(whole_node)
    assert sorted(was_preempted(team, each) for each in holders) == [False, True]


def test_capacity_counts_promises_beyond_the_first_servers(pair):
    small = pair.flavor({}, ram=4096)
    free = pair.capacity(small)["fits"]
    pair.reserve(pair.flavor(gpus(1), ram=40960), "bo", count=2, start=in_hours(1))
    assert (free > 100, pair.capacity(small)["fits"]) == (True, free - 20)


def test_capacity_shows_reserved_gpus_only_to_their_project(pair):
    flavor = pair.flavor(gpus(1))
    pair.reserve(flavor)
    assert (pair.capacity(flavor)["fits"], pair.capacity(flavor, "bo")["fits"]) == (2, 1)


def test_waiting_members_of_a_group_are_promised_only_hosts_that_it_allows(pair):
    flavor, body = pair.flavor(gpus(1) | WAIT), {"server_group": {"name": "apart", "policy": "anti-affinity"}}
    headers = {"OpenStack-API-Version": "compute 2.64"}
    hints = {"group": pair.ok("POST", "/os-server-groups", body, "ana", headers=headers)["server_group"]["id"]}
    for _ in range(2):
        pair.run(pair.flavor({}), hints=hints)
    waiting = pair.request(flavor, hints=hints)
    assert "anti-affinity" in pair.cloud.wait(waiting, "ERROR")["fault"]["message"]
    assert pair.capacity(flavor, "bo")["fits"] == 2


def test_a_resize_preempts(pair):
    spot = pair.flavor(gpus(1) | PREEMPTIBLE)
    holders, guest = [pair.run(spot, "bo") for _ in range(2)], Guest(pair.cloud, pair.run(pair.flavor({})))
    guest.resize(gpus(1))
    assert sorted(was_preempted(pair, each) for each in holders) == [False, True]


@pytest.mark.slow
def test_a_drain_preempts_as_its_plan_says(pair):
    server = pair.run(pair.flavor(gpus(1)), "admin", availability_zone="nova:h1")
    holder = pair.run(pair.flavor(gpus(1) | PREEMPTIBLE), "bo")
    try:
        assert pair.command_line("hosts", "drain", "h1", "--yes") == 0
        assert (host_of(pair.active(server)), was_preempted(pair, holder)) == ("h2", True)
    finally:
        pair.set_service("h1", status="enabled")


def test_a_preemption_is_not_wasted_by_the_end_of_the_wait(pair):
    flavor = pair.flavor(gpus(1) | {"jetbridge:wait": "30s"})
    for _ in range(2):
        pair.run(pair.flavor(gpus(1) | PREEMPTIBLE), "bo")
    server = pair.run(flavor)
    [(since, expires)] = pair.cloud.sql(
        "SELECT since, expires_at FROM queue_entries WHERE instance_uuid = :id", id=server
    )
    assert (parse_time(expires) - parse_time(since)).total_seconds() > 120


@pytest.mark.ci
@pytest.mark.slow
@pytest.mark.parametrize("models", [("alias", "vgpu", "accelerator"), ("placement",)], ids="-".join)
def test_capacity_and_dry_runs_count_what_preemption_would_free(tmp_path, models, capsys):
    content = one_gpu_per_model(in_placement="placement" in models)
    with running(tmp_path, content, reservation_settings(tmp_path)) as cloud:
        team = ReservationClient(cloud)
        post(cloud, "/accelerator/v2/device_profiles", [{"name": "gpu", "groups": [{"resources:PGPU": "1"}]}])
        for model in models:
            spot, regular = team.flavor(MODELS[model] | PREEMPTIBLE), team.flavor(MODELS[model])
            team.run(spot, "bo")
            assert (team.capacity(spot)["fits"], team.capacity(regular)["fits"]) == (0, 1), model
            assert team.command_line("explain", "--flavor", regular) == 0, capsys.readouterr()
            team.run(regular)
            assert team.capacity(regular)["fits"] == 0


@pytest.mark.slow
def test_a_port_does_not_take_a_reserved_function(tmp_path):
    alias = {"name": "VF", "vendor_id": "15b3", "product_id": "101e", "device_type": "type-VF"}
    content = fleet(host("h1", [VF_CARD]), pci={"device_spec": VF_SPEC, "alias": [alias]})
    with running(tmp_path, content, reservation_settings(tmp_path)) as cloud:
        team = ReservationClient(cloud)
        prepare(cloud)
        reservation = team.reserve(team.flavor({"pci_passthrough:alias": "VF:1"}), start=in_hours(1))
        path = f"/servers/{team.run(team.flavor({}), 'admin')}/os-interface"
        first, second = ({"interfaceAttachment": {"port_id": new_port(cloud)}} for _ in range(2))
        team.ok("POST", path, first)
        refused = team.send("POST", path, second)
        assert refused.status_code == 409
        assert "promised to a reservation" in refused.text
        team.cancel(reservation)
        team.ok("POST", path, second)


def test_a_reservation_does_not_count_on_the_old_disk_of_an_unconfirmed_resize(pair):
    flavor = pair.flavor(gpus(1) | RELEASE, disk=600)
    reservation = pair.reserve(flavor)
    server = release(pair, pair.run(flavor))
    pair.act(server, "resize", {"flavorRef": pair.flavor(gpus(1) | RELEASE, disk=600)})
    pair.cloud.wait(server, "VERIFY_RESIZE")
    assert "600 GiB of disk wanted" in pair.shown(reservation, "admin")["risk"]
    pair.act(server, "confirmResize")
    pair.wait_released(server)
    pair.run(flavor)
