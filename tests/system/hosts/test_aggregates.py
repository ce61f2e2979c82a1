"""Aggregates, zones and server groups decide where servers go."""

from collections import Counter
from concurrent.futures import ThreadPoolExecutor

import pytest

from jetbridge.placement.aggregates import MirrorRepair
from tests.system.conftest import SEPARATE
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.teams import VISION, Teams, host_of, with_users

HOSTS = [host(name, [gpu(bus) for bus in range(1, size + 1)]) for name, size in {"h1": 2, "h2": 3, "h3": 4}.items()]
GPU = {"pci_passthrough:alias": "GPU:1"}
FILTERS = "ComputeFilter,AggregateMultiTenancyIsolation,AggregateIoOpsFilter,PciPassthroughFilter,JsonFilter"


@pytest.fixture(scope="module")
def shared_teams(tmp_path_factory):
    folder = tmp_path_factory.mktemp("aggregates")
    with running(folder, fleet(*HOSTS, filter_scheduler={"enabled_filters": FILTERS}), with_users(folder)) as cloud:
        teams = Teams(cloud)
        cloud.flavor("gpu", GPU, id="gpu")
        yield teams


@pytest.fixture
def teams(shared_teams):
    yield shared_teams
    shared_teams.delete_all()
    for one in shared_teams.ok("GET", "/os-aggregates")["aggregates"]:
        for name in one["hosts"]:
            act(shared_teams, one, remove_host={"host": name}).raise_for_status()
        shared_teams.ok("DELETE", f"/os-aggregates/{one['id']}")


def act(teams, target, **body):
    return teams.send("POST", f"/os-aggregates/{target['id']}/action", body)


def aggregate(teams, name, *hosts, **metadata):
    created = teams.ok("POST", "/os-aggregates", {"aggregate": {"name": name}})["aggregate"]
    for one in hosts:
        act(teams, created, add_host={"host": one}).raise_for_status()
    act(teams, created, set_metadata={"metadata": metadata}).raise_for_status()
    return created


def group(teams, policy, user="ana", **rules):
    body = {"server_group": {"name": "g", "policy": policy, "rules": rules}}
    return {"group": teams.ok("POST", "/os-server-groups", body, user)["server_group"]["id"]}


def test_a_flavor_follows_aggregate_metadata_although_its_filter_is_not_listed(teams):
    flavor = teams.cloud.flavor("new", {**GPU, "aggregate_instance_extra_specs:kind": "new", "colour": "red"})
    created = aggregate(teams, "new", "h3", kind="new")
    assert [host_of(teams.boot(flavor)) for _ in range(2)] == ["h3", "h3"]
    act(teams, created, set_metadata={"metadata": {"kind": None}})
    assert "aggregate_instance_extra_specs:kind=new" in teams.boot(flavor)["fault"]["message"]


def test_reserved_hosts_serve_only_their_project(teams):
    aggregate(teams, "private", "h1", "h2", filter_tenant_id=VISION)
    assert [teams.capacity("gpu", user)["fits"] for user in ("ana", "bo")] == [9, 4]
    assert [host_of(teams.boot("gpu", user)) for user in ("ana", "bo", "ana")] == ["h1", "h3", "h1"]


def test_unmet_capabilities_and_architectures_find_no_host(teams):
    flavor = teams.cloud.flavor("vendor", {"capabilities:cpu_info:vendor": "Nobody"})
    assert "capabilities:cpu_info:vendor" in teams.boot(flavor)["fault"]["message"]
    described = {"disk_format": "raw", "container_format": "bare", "hw_architecture": "aarch64"}
    image = teams.ok("POST", "/image/v2/images", described, "ana")
    teams.ok("PUT", f"/image{image['file']}", content=bytes(4096), headers={"content-type": "application/octet-stream"})
    assert "hw_architecture=aarch64" in teams.boot("gpu", imageRef=image["id"])["fault"]["message"]
    rebuild = teams.send("POST", f"/servers/{teams.boot('gpu')['id']}/action", {"rebuild": {"imageRef": image["id"]}})
    assert "hw_architecture=aarch64" in rebuild.json()["badRequest"]["message"]


def test_a_server_stays_in_its_requested_zone(teams):
    east = aggregate(teams, "east", "h2", availability_zone="east")
    zones = teams.ok("GET", "/os-availability-zone", user="ana")["availabilityZoneInfo"]
    assert [zone["zoneName"] for zone in zones] == ["east", "nova"]
    server = teams.boot("gpu", availability_zone="east")
    assert (host_of(server), server["OS-EXT-AZ:availability_zone"]) == ("h2", "east")
    assert host_of(teams.boot("gpu", availability_zone="nova")) == "h1"
    unpinned = teams.boot("gpu", hints={"same_host": server["id"]})
    listed = teams.ok("GET", "/servers?availability_zone=east", user="ana")["servers"]
    assert {one["id"] for one in listed} == {server["id"], unpinned["id"]}

    west = aggregate(teams, "west", availability_zone="west")
    assert teams.create("gpu", availability_zone="west").status_code == 400
    assert "already in availability zone east" in act(teams, west, add_host={"host": "h2"}).text
    assert act(teams, east, remove_host={"host": "h2"}).status_code == 409
    assert server["id"] in act(teams, east, set_metadata={"metadata": {"availability_zone": "north"}}).text
    assert teams.ok("GET", "/os-services?host=h2")["services"][0]["zone"] == "east"


def test_invalid_changes_leave_an_aggregate_as_it_was(teams):
    created = aggregate(teams, "a", "h1")
    before = teams.ok("GET", "/os-aggregates")
    responses = [
        teams.send("POST", "/os-aggregates", {"aggregate": {"name": "a"}}),
        teams.send("POST", "/os-aggregates", {"aggregate": {"name": "b", "availability_zone": "x:y"}}),
        teams.send("DELETE", f"/os-aggregates/{created['id']}"),
        act(teams, created, add_host={"host": "h1"}),
        act(teams, created, add_host={"host": "unknown"}),
        act(teams, created, set_metadata={"metadata": {"ram_weight_multiplier": "nan"}}),
        act(teams, created),
    ]
    assert [response.status_code for response in responses] == [409, 400, 400, 409, 404, 400, 400]
    assert teams.ok("GET", "/os-aggregates") == before


def test_membership_is_mirrored_to_placement_and_repaired(teams):
    service, foreign = teams.cloud.service, "11111111-2222-4333-8444-555555555555"
    placement = service.placement
    root = placement.provider_named("h2").uuid
    placement.set_membership(root, foreign, member=True)
    created = aggregate(teams, "mirrored", "h2")
    assert host_of(teams.boot(teams.cloud.flavor("member", {f"member_of:{created['uuid']}": "required"}))) == "h2"
    placement.set_membership(root, created["uuid"], member=False)
    MirrorRepair(service.database, placement).run()
    assert placement.aggregates(root) == {foreign, created["uuid"]}
    act(teams, created, remove_host={"host": "h2"})
    assert placement.aggregates(root) == {foreign}


def test_a_host_busy_with_disk_operations_is_skipped_until_they_end(teams):
    aggregate(teams, "slow", "h1", max_io_ops_per_host="1")
    first = teams.boot("gpu")
    change = "UPDATE instances SET task_state = :task WHERE uuid = :uuid"
    teams.cloud.execute_sql(change, task="spawning", uuid=first["id"])
    assert host_of(teams.boot("gpu")) == "h2"
    teams.cloud.execute_sql(change, task=None, uuid=first["id"])
    assert host_of(teams.boot("gpu")) == "h1"


def test_status_names_missing_filters_and_properties_without_effect(teams):
    aggregate(teams, "typed", instance_type="gpu", filter_tenant_id=VISION)
    filters = teams.ok("GET", "/jetbridge/v1/status")["filters"]
    assert filters["missing"] == ["JsonFilter"]
    assert filters["ignored_properties"] == {"instance_type": "AggregateTypeAffinityFilter"}


@pytest.mark.parametrize(
    ("policy", "rules", "per_host"),
    [
        ("affinity", {}, [4]),
        ("anti-affinity", {"max_server_per_host": 2}, [2, 2, 2]),
        ("soft-affinity", {}, [1, 4]),
        ("soft-anti-affinity", {}, [1, 1, 2]),
    ],
)
def test_the_servers_of_one_request_follow_their_groups_policy(teams, policy, rules, per_host):
    hints = group(teams, policy, **rules)
    assert teams.boot("gpu", hints=hints, min_count=sum(per_host))["server_groups"] == [hints["group"]]
    assert sorted(Counter(map(host_of, teams.servers())).values()) == per_host
    assert teams.boot("gpu", hints=hints)["status"] == ("ACTIVE" if policy.startswith("soft") else "ERROR")


def test_hints_name_only_the_callers_groups_and_servers(teams):
    theirs = teams.boot("gpu", "bo")
    assert host_of(teams.boot("gpu", "bo", {"different_host": [theirs["id"]]})) != host_of(theirs)
    for hints in (group(teams, "affinity", "bo"), {"same_host": theirs["id"]}, {"group": "a name"}, {"group": []}):
        assert teams.create("gpu", hints=hints).status_code == 400


def check_concurrent_boots(teams):
    for policy, per_host in (("anti-affinity", [1, 1, 1]), ("affinity", [4])):
        with ThreadPoolExecutor(8) as pool:
            servers = list(pool.map(lambda hints: teams.boot("gpu", hints=hints), [group(teams, policy)] * 8))
        counts = sorted(Counter(host_of(one) for one in servers if one["status"] == "ACTIVE").values())
        # The first claim fixes an affinity group's host, and that need not be the largest one.
        assert counts == per_host or (policy == "affinity" and counts in ([2], [3]))
        teams.delete_all()


@pytest.mark.slow
def test_concurrent_boots_keep_hard_policies(teams):
    check_concurrent_boots(teams)


@pytest.mark.parametrize("deployment", [SEPARATE], indirect=True)
@pytest.mark.parametrize("database", ["postgresql", "mariadb"], indirect=True)
def test_two_schedulers_keep_hard_policies(launch):
    teams = Teams(launch(fleet(*HOSTS, filter_scheduler={"host_subset_size": 3})))
    aggregate(teams, "all", "h1", "h2", "h3", kind="t4")
    teams.cloud.flavor("gpu", {**GPU, "aggregate_instance_extra_specs:kind": "t4"}, id="gpu")
    check_concurrent_boots(teams)
