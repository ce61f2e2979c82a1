"""Quotas count devices of every kind, also under concurrent requests."""

from collections import Counter
from concurrent.futures import ThreadPoolExecutor

import pytest

from jetbridge.cli.main import run
from jetbridge.model.user import stable_id
from tests.servers.ports import free_port
from tests.system.conftest import SEPARATE
from tests.system.support.cloud import T4, fleet, gpu, host, running
from tests.system.support.notices import Notices
from tests.system.support.queues import WAIT, gpus
from tests.system.support.quotas import FLAVORS, FLEET, T4_CLASS, T4S, refusal
from tests.system.support.teams import VISION, Teams, with_users


@pytest.fixture(scope="module")
def shared_teams(tmp_path_factory):
    folder = tmp_path_factory.mktemp("quotas")
    with running(folder, FLEET, with_users(folder)) as cloud:
        teams = Teams(cloud)
        teams.ok("POST", "/accelerator/v2/device_profiles", [{"name": "p", "groups": [{"resources:PGPU": "1"}]}])
        for name, specs in FLAVORS.items():
            cloud.flavor(name, specs, id=name)
        yield teams


@pytest.fixture
def teams(shared_teams):
    yield shared_teams
    shared_teams.delete_all()
    for table in ("quotas", "quota_classes"):
        shared_teams.cloud.execute_sql(f"DELETE FROM {table}")


@pytest.mark.parametrize(("name", "resource"), [("GPU", T4_CLASS), ("VGPU", "VGPU"), ("PGPU", "PGPU")])
def test_a_device_counts_until_its_server_is_deleted(teams, name, resource):
    teams.limit(**{name: 1})
    assert (teams.capacity(name)["fits"], teams.capacity(name)["limited_by"]) == (1, "quota")
    first = teams.boot(name)
    teams.cloud.act(first["id"], "os-stop")
    teams.cloud.wait(first["id"], "SHUTOFF")
    expected = f"{resource}: requested 1, but the project already uses 1 of its limit of 1"
    assert expected in refusal(teams.create(name, "ali"))
    assert expected in teams.capacity(name)["reason"]
    assert expected in teams.ok("GET", f"/jetbridge/v1/dry-run?flavor={name}", user="ana")["dry_run"]["summary"]
    assert teams.boot(name, "bo")["status"] == "ACTIVE"
    teams.delete(first)
    assert teams.create(name).status_code == 202


def test_another_alias_for_the_same_card_has_the_same_limit(teams):
    teams.limit(GPU=1)
    assert "requested 2" in refusal(teams.create("pair"))
    teams.boot("twin")
    for alias in ("GPU", "twin", "any"):
        assert T4_CLASS in refusal(teams.create(alias))


def test_a_broad_alias_counts_only_the_device_that_it_got(teams):
    teams.boot("any")
    assert sorted(teams.used()[name] for name in (T4_CLASS, "CUSTOM_PCI_10DE_27B8")) == [0, 1]


def test_a_card_in_placement_counts_under_its_class_and_its_ids(launch):
    pci = {"device_spec": [{**T4, "resource_class": "small"}], "alias": [{"name": "S", "resource_class": "small"}]}
    content = fleet(
        host("h1", T4S), pci={**pci, "report_in_placement": True}, filter_scheduler={"pci_in_placement": True}
    )
    teams = Teams(launch(content))
    flavor = teams.cloud.flavor("s", {"pci_passthrough:alias": "S:2"})
    teams.limit("admin", S=3)
    assert teams.boot(flavor)["status"] == "ACTIVE"
    assert "CUSTOM_SMALL: requested 2, but the project already uses 2 " in refusal(teams.create(flavor))
    teams.limit("admin", S=None, **{T4_CLASS: 3})
    assert T4_CLASS in refusal(teams.create(flavor))


def test_max_count_is_cut_to_the_quota_and_min_count_is_refused(teams):
    teams.limit(GPU=3)
    assert "requested 4" in refusal(teams.create("GPU", min_count=4, max_count=1000))
    teams.boot("GPU", min_count=1, max_count=1000)
    assert [server["status"] for server in teams.servers()] == ["ACTIVE"] * 3


def test_a_failed_build_holds_no_device(teams):
    assert teams.boot(teams.cloud.flavor("huge", FLAVORS["GPU"], ram=10**7))["status"] == "ERROR"
    assert (teams.used()[T4_CLASS], teams.used()["instances"]) == (0, 1)


def test_concurrent_port_attachments_share_the_limit(teams):
    network = {"name": "n1", "shared": True, "provider:network_type": "flat", "provider:physical_network": "n1"}
    network_id = teams.ok("POST", "/network/v2.0/networks", {"network": network})["network"]["id"]
    body = {"port": {"network_id": network_id, "binding:vnic_type": "direct"}}
    ports = [teams.ok("POST", "/network/v2.0/ports", body, "ana")["port"]["id"] for _ in range(3)]
    teams.limit(CUSTOM_PCI_15B3_101E=1)
    path = f"/servers/{teams.boot('plain')['id']}/os-interface"
    with ThreadPoolExecutor(2) as pool:
        responses = pool.map(
            lambda port: teams.send("POST", path, {"interfaceAttachment": {"port_id": port}}), ports[:2]
        )
    assert sorted(response.status_code for response in responses) == [200, 403]
    assert "CUSTOM_PCI_15B3_101E" in refusal(teams.create("plain", networks=[{"port": ports[2]}]))


def test_user_limits_override_project_limits_and_defaults(teams):
    path = f"/os-quota-sets/{VISION}"
    teams.ok("PUT", "/os-quota-class-sets/default", {"quota_class_set": {"ram": 511}})
    assert "ram: requested 512 MiB" in refusal(teams.create("plain"))
    teams.ok("PUT", path, {"quota_set": {"ram": -1, "cores": 2}})
    teams.ok("PUT", f"{path}?user_id={stable_id('user', 'ana')}", {"quota_set": {"instances": 1}})
    teams.boot("plain")
    assert "instances: requested 1, but the user" in refusal(teams.create("plain"))
    teams.boot("plain", "ali")
    assert "cores" in refusal(teams.create("plain", "ali"))
    assert teams.send("PUT", path, {"quota_set": {"cores": 1}}).status_code == 400
    teams.ok("PUT", path, {"quota_set": {"cores": 1, "force": True}})
    assert teams.ok("GET", f"{path}/detail")["quota_set"]["cores"] == {"limit": 1, "in_use": 2, "reserved": 0}
    teams.ok("DELETE", path)
    assert teams.ok("GET", "/limits", user="ana")["limits"]["absolute"]["maxTotalRAMSize"] == 511


def test_metadata_keys_and_groups_have_limits(teams):
    teams.limit(metadata_items=1, key_pairs=0, server_groups=1, server_group_members=1)
    body = {"server_group": {"name": "g", "policy": "affinity"}}
    hints = {"group": teams.ok("POST", "/os-server-groups", body, "ana")["server_group"]["id"]}
    server = teams.boot("plain", hints=hints, metadata={"a": "1"})
    assert "server_groups" in refusal(teams.send("POST", "/os-server-groups", body, "ali"))
    assert "server_group_members" in refusal(teams.create("plain", hints=hints))
    assert "metadata_items" in refusal(teams.send("POST", f"/servers/{server['id']}/metadata", {"metadata": {"b": ""}}))
    old = {"OpenStack-API-Version": "compute 2.1"}
    assert "key_pairs" in refusal(teams.send("POST", "/os-keypairs", {"keypair": {"name": "k"}}, "ana", headers=old))


def test_image_storage_is_limited_also_without_a_content_length(teams):
    def upload(content):
        image = teams.ok("POST", "/image/v2/images", {"disk_format": "raw", "container_format": "bare"}, "ana")
        headers = {"content-type": "application/octet-stream"}
        return teams.send("PUT", f"/image{image['file']}", user="ana", content=content, headers=headers)

    teams.limit(image_size_total=1)
    with ThreadPoolExecutor(3) as pool:
        assert sorted(response.status_code for response in pool.map(upload, [bytes(4096)] * 3)) == [204, 403, 403]
    assert "uses 1 MiB of its limit of 1 MiB" in refusal(upload(iter([bytes(4096)])))


@pytest.mark.parametrize(
    ("user", "words", "code", "text"),
    [
        ("admin", "quota set vision GPU=4", 0, f"{T4_CLASS} GPU, twin 0 4"),
        ("admin", "quota set --default VGPU=2", 0, "VGPU - - 2"),
        ("admin", "quota set vision CUSTOM_TYPO=1", 0, "no host reports"),
        ("admin", "quota set vision any=1", 1, "Set a limit for each class"),
        ("admin", "quota set vision GPU=1 twin=2", 1, "Give one limit"),
        ("admin", "quota set vision vgpu=1", 1, "did you mean VGPU?"),
        ("admin", "quota set vison GPU=1", 3, "vision"),
        ("admin", "quota set vision GPU=many", 2, "CLASS=N"),
        ("ana", "quota set vision GPU=9", 1, "jetbridge:quotas:update"),
        ("bo", "quota show vision", 1, "jetbridge:quotas:show"),
        ("ana", "capacity", 0, "pair Tesla T4=2 1 512 4 hosts"),
    ],
)
def test_the_quota_commands_show_and_set_limits(teams, capsys, user, words, code, text):
    assert run([*words.split(), "--url", teams.cloud.url, "--user", user, "--password", "secret"]) == code
    assert text in " ".join(" ".join(capsys.readouterr()).split())


def check_fifty_requests(teams, urls):
    with ThreadPoolExecutor(50) as pool:
        responses = pool.map(
            lambda n: teams.create("GPU", url=f"{urls[n % len(urls)]}/compute/v2.1/servers"), range(50)
        )
    assert Counter(response.status_code for response in responses) == {202: 4, 403: 46}
    assert [server["status"] for server in teams.servers()] == ["ACTIVE"] * 4
    assert teams.cloud.statuses().count("allocated") == teams.used()[T4_CLASS] == 4


def test_fifty_concurrent_requests_get_exactly_four_gpus(teams):
    teams.limit(GPU=4)
    check_fifty_requests(teams, [teams.cloud.url])


@pytest.mark.parametrize("deployment", [SEPARATE], indirect=True)
@pytest.mark.parametrize("database", ["postgresql", "mariadb"], indirect=True)
def test_fifty_requests_through_two_api_processes_get_exactly_four_gpus(launch):
    cloud, port = launch(fleet(host("h1", T4S))), free_port()
    cloud.start_service("api-2", ["api", "--port", str(port)])
    cloud.wait_ready("api-2")
    teams = Teams(cloud)
    cloud.flavor("GPU", FLAVORS["GPU"], id="GPU")
    teams.limit("admin", GPU=4)
    check_fifty_requests(teams, [cloud.url, f"http://127.0.0.1:{port}"])
    assert teams.ok("GET", "/jetbridge/v1/usage")["total_hours"] > 0


@pytest.mark.parametrize(
    ("path", "key", "resource"),
    [
        ("/compute/v2.1/os-quota-sets", "quota_set", "instances"),
        ("/volume/v3/os-quota-sets", "quota_set", "volumes"),
        ("/network/v2.0/quotas", "quota", "port"),
    ],
)
def test_openstacks_routes_take_a_projects_name_and_refuse_a_misspelt_one(teams, path, key, resource):
    url, body = teams.cloud.url + path, {key: {resource: 3}}
    teams.ok("PUT", f"{url}/vision", body)
    assert [teams.ok("GET", f"{url}/{project}")[key][resource] for project in (VISION, "vision")] == [3, 3]
    refused = teams.send("PUT", f"{url}/visoin", body)
    assert (refused.status_code, "visoin" in refused.text) == (400, True)
    teams.ok("PUT", f"{url}/{'0' * 32}", body)
    assert teams.send("DELETE", f"{url}/vision").is_success
    assert teams.ok("GET", f"{url}/{VISION}")[key][resource] != 3


def test_a_users_limit_can_be_set_by_name(teams):
    teams.ok("PUT", "/os-quota-sets/vision?user_id=ana", {"quota_set": {"instances": 1}})
    assert teams.ok("GET", f"/os-quota-sets/{VISION}?user_id={stable_id('user', 'ana')}")["quota_set"]["instances"] == 1


@pytest.mark.parametrize("target", ["vision", "--default"])
def test_a_lowered_limit_names_the_requests_that_still_start(launch, tmp_path, capsys, target):
    site = Notices(launch(fleet(host("h1", [gpu(1)])), with_users(tmp_path)))
    flavor = site.flavor(gpus(1) | WAIT)
    site.run(flavor, "bo")
    waiter = site.join(flavor, "ana")
    login = ["--url", site.cloud.url, "--user", "admin", "--password", "secret"]
    for limit in (1, 0):
        assert run(["quota", "set", target, f"GPU={limit}", *login]) == 0
        assert (f"jetbridge stop {waiter}" in " ".join(capsys.readouterr().err.split())) == (limit == 0)
