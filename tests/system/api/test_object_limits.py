"""Every route that stores an object refuses one above its limit, and names the option."""

import itertools
from dataclasses import replace

import pytest

from jetbridge.config.limit_options import LimitOptions
from jetbridge.config.setting import settings_of
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.teams import Teams, with_users

OPTIONS = [setting.name for setting in settings_of(LimitOptions) if setting.group == "limits"]
NUMBERS = itertools.count()
PROFILE = [{"resources:PGPU": "1"}]
SERIAL = {"remote_console": {"protocol": "serial", "type": "serial"}}
LOGIN = {"identity": {"methods": ["password"], "password": {"user": {"name": "ana", "password": "secret"}}}}


@pytest.fixture(scope="module")
def teams(tmp_path_factory):
    folder = tmp_path_factory.mktemp("object-limits")
    others = {"queued_images_per_project": 2, "security_group_rules_per_project": 10}
    settings = replace(with_users(folder), **dict.fromkeys(OPTIONS, 3) | others)
    with running(folder, fleet(host("h1", [gpu(1)])), settings) as cloud:
        teams = Teams(cloud)
        cloud.flavor("small", {}, id="small")
        cloud.flavor("private", {}, id="private", **{"os-flavor-access:is_public": False})
        teams.ok("POST", "/accelerator/v2/device_profiles", [{"name": "p", "groups": PROFILE}])
        teams.ok("POST", "/os-aggregates", {"aggregate": {"name": "first"}})
        teams.network = teams.ok("POST", "/network/v2.0/networks", {"network": {"name": "n", "shared": True}})
        teams.group = teams.ok("GET", "/network/v2.0/security-groups", user="bo")["security_groups"][0]["id"]
        teams.server = teams.boot("small")["id"]
        yield teams


def requests(teams, name):
    """Return the user, the number of objects that still fit, the path and the body, by option."""
    server = {"name": name, "flavorRef": "small", "imageRef": teams.image, "networks": "none"}
    rule = {"security_group_id": teams.group, "direction": "ingress", "protocol": "tcp"}
    rule |= dict.fromkeys(("port_range_min", "port_range_max"), name.replace("n", "1"))
    return {
        "security_groups_per_project": ("ana", 2, "/network/v2.0/security-groups", {"security_group": {}}),
        "security_group_rules_per_project": (
            "bo",
            6,
            "/network/v2.0/security-group-rules",
            {"security_group_rule": rule},
        ),
        "servers_per_project": ("ana", 2, "/servers", {"server": server}),
        "server_groups_per_project": (
            "ana",
            3,
            "/os-server-groups",
            {"server_group": {"name": name, "policy": "affinity"}},
        ),
        "queued_images_per_project": ("bo", 2, "/image/v2/images", {"name": name}),
        "unattached_ports_per_project": (
            "ana",
            3,
            "/network/v2.0/ports",
            {"port": {"network_id": teams.network["network"]["id"]}},
        ),
        "unbound_arqs_per_project": ("ana", 3, "/accelerator/v2/accelerator_requests", {"device_profile_name": "p"}),
        "volumes_per_project": ("ana", 3, f"{teams.cloud.url}/volume/v3/volumes", {"volume": {"size": 1}}),
        "key_pairs_per_user": ("ana", 3, "/os-keypairs", {"keypair": {"name": name, "public_key": KEY}}),
        "tokens_per_user": ("ana", 3, f"{teams.cloud.url}/identity/v3/auth/tokens", {"auth": LOGIN}),
        "console_tickets_per_user": ("ana", 3, f"/servers/{teams.server}/remote-consoles", SERIAL),
        "max_flavors": ("admin", 1, "/flavors", {"flavor": {"name": name, "ram": 1, "vcpus": 1, "disk": 1}}),
        "max_aggregates": ("admin", 2, "/os-aggregates", {"aggregate": {"name": name}}),
        "max_networks": ("admin", 2, "/network/v2.0/networks", {"network": {"name": name}}),
        "max_device_profiles": ("admin", 2, "/accelerator/v2/device_profiles", [{"name": name, "groups": PROFILE}]),
        "properties_per_flavor": ("admin", 3, "/flavors/private/os-extra_specs", {"extra_specs": {name: "1"}}),
        "projects_per_flavor": ("admin", 3, "/flavors/private/action", {"addTenantAccess": {"tenant": name}}),
        "properties_per_aggregate": (
            "admin",
            3,
            "/os-aggregates/1/action",
            {"set_metadata": {"metadata": {name: "1"}}},
        ),
    }


KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEB"


def refused(response, option):
    return response.status_code == 403 and f"[limits]{option}" in response.text


@pytest.mark.parametrize("option", [name for name in OPTIONS if name != "images_per_project"])
def test_one_object_above_the_limit_is_refused(teams, option):
    def create():
        user, _, path, body = requests(teams, f"n{next(NUMBERS)}")[option]
        return teams.send("POST", path, body, user)

    for _ in range(requests(teams, "")[option][1]):
        response = create()
        assert response.is_success, response.text
    assert refused(create(), option)


def test_snapshots_count_as_images_but_a_shelve_is_never_refused(teams):
    def act(action, argument=None):
        response = teams.send("POST", f"/servers/{teams.server}/action", {action: argument}, "ana")
        teams.cloud.wait(teams.server, "ACTIVE", "SHELVED_OFFLOADED")
        return response

    assert [act("createImage", {"name": "i"}).status_code for _ in range(3)] == [202] * 3
    assert refused(act("createImage", {"name": "i"}), "images_per_project")
    assert refused(teams.send("POST", "/image/v2/images", {}, "ana"), "images_per_project")
    assert act("createImage", {"name": "i", "metadata": {str(n): "" for n in range(129)}}).status_code == 400
    act("shelve")
    assert teams.cloud.show(teams.server)["status"] == "SHELVED_OFFLOADED"
    act("unshelve")


def test_a_request_for_several_servers_gets_as_many_as_fit(teams):
    assert refused(teams.create("small", "bo", min_count=4, max_count=9), "servers_per_project")
    assert teams.create("small", "bo", min_count=1, max_count=9).status_code == 202
    assert len(teams.ok("GET", "/servers", user="bo")["servers"]) == 3
