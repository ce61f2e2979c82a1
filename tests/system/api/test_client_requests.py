"""Requests as other OpenStack clients send them get the answers of Nova, Cinder and Glance."""

import openstack
import pytest

from jetbridge.api.compute.keypairs import generate
from tests.system.support.block_storage import BlockStorage
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.teams import Teams, with_users

pytestmark = pytest.mark.all_in_one


def compute(minor):
    return {"OpenStack-API-Version": f"compute 2.{minor}"}


@pytest.fixture(scope="module")
def teams(tmp_path_factory):
    folder = tmp_path_factory.mktemp("state")
    with running(folder, fleet(host("h1", [gpu(0x10)], disk_gb=500)), with_users(folder)) as cloud:
        yield Teams(cloud)


@pytest.fixture(scope="module")
def flavor(teams):
    return teams.cloud.flavor("plain", {})


@pytest.fixture(scope="module")
def storage(teams):
    return BlockStorage(teams.cloud, ("ana", "secret"))


def test_the_catalog_has_both_types_of_the_volume_service(teams):
    catalog = teams.ok("GET", f"{teams.cloud.url}/identity/v3/auth/catalog")["catalog"]
    found = {each["type"]: each["name"] for each in catalog if each["endpoints"][0]["url"].endswith("/volume/v3")}
    assert found == {"block-storage": "cinder", "volumev3": "cinderv3"}


def test_actions_without_fields_accept_any_value(teams, flavor):
    cloud, server = teams.cloud, teams.boot(flavor)["id"]
    for action, value, status in (
        ("pause", "", "PAUSED"),
        ("unpause", "null", "ACTIVE"),
        ("lock", "", "ACTIVE"),
        ("unlock", 1, "ACTIVE"),
        ("shelve", "", "SHELVED_OFFLOADED"),
        ("unshelve", "", "ACTIVE"),
        ("os-stop", {"any": 1}, "SHUTOFF"),
    ):
        cloud.act(server, action, value)
        cloud.wait(server, status)
    cloud.act(server, "forceDelete", "")
    cloud.wait_gone(server)


def test_a_second_start_of_a_queued_server_is_accepted(teams):
    cloud = teams.cloud
    specs = {"pci_passthrough:alias": "GPU:1", "jetbridge:release_on_stop": "true", "jetbridge:wait": "1h"}
    shared = cloud.flavor("turns", specs)
    waiting = teams.boot(shared)["id"]
    cloud.act(waiting, "os-stop")
    cloud.wait(waiting, "SHUTOFF")
    holder = teams.boot(shared)
    cloud.act(waiting, "os-start")
    cloud.until(lambda: teams.ok("GET", "/jetbridge/v1/queue")["queue"], "the start waits")
    cloud.act(waiting, "os-start")
    teams.delete(holder)
    teams.delete(cloud.wait(waiting, "ACTIVE"))


def test_usage_without_dates_lists_the_running_servers(teams, flavor):
    server = teams.boot(flavor)
    [usage] = teams.ok("GET", "/os-simple-tenant-usage?detailed=1")["tenant_usages"]
    assert [(each["instance_id"], each["hours"]) for each in usage["server_usages"]] == [(server["id"], 0)]
    teams.delete(server)


def test_openstacksdk_finds_the_address_of_a_server(teams, flavor):
    server = teams.boot(flavor, networks="auto")
    config = openstack.config.OpenStackConfig(config_files=[str(teams.cloud.state / "clouds.yaml")])
    region = config.get_one("jetbridge", auth={"username": "ana", "password": "secret"})
    with openstack.connection.Connection(config=region) as sdk:
        [[address]] = server["addresses"].values()
        assert sdk.get_server(server["id"])["interface_ip"] == address["addr"]
    teams.delete(server)


def test_a_public_key_reads_back_with_its_line_break(teams):
    key = f"{generate()[1]}\n"
    teams.ok("POST", "/os-keypairs", {"keypair": {"name": "from-file", "public_key": key}})
    assert teams.ok("GET", "/os-keypairs/from-file")["keypair"]["public_key"] == key


def test_a_create_accepts_empty_unsupported_fields_and_the_legacy_mapping(teams, flavor, storage):
    volume = storage.create(imageRef="tiny")
    legacy = [{"device_name": "vda", "volume_id": volume, "volume_size": "", "delete_on_termination": "1"}]
    server = {"name": "old", "flavorRef": flavor, "imageRef": teams.image, "personality": [], "tags": ["a", "a"]}
    body = {"server": {**server, "networks": "none", "block_device_mapping": legacy}, "os:scheduler_hints": {"rank": 1}}
    shown = teams.cloud.wait(teams.ok("POST", "/servers", body, "ana", headers=compute(52))["server"]["id"], "ACTIVE")
    assert (shown["image"], shown["tags"]) == ("", ["a"])
    assert shown["os-extended-volumes:volumes_attached"] == [{"id": volume, "delete_on_termination": True}]
    teams.delete(shown)
    storage.wait_gone(volume)


class TestServerLists:
    @pytest.fixture(scope="class")
    def servers(self, teams, flavor):
        first = teams.boot(flavor, name="first", description="for CI", config_drive=True, accessIPv4="192.0.2.7")
        second = teams.boot(flavor, user="ali", name="first2")
        teams.cloud.act(second["id"], "os-stop")
        teams.cloud.wait(second["id"], "SHUTOFF")
        teams.cloud.act(second["id"], "lock")
        yield {"created": first["created"], "ali": second["user_id"]}
        teams.delete_all()

    @pytest.mark.parametrize(
        ("user", "query", "names"),
        [
            ("ana", "status=ACTIVE&status=SHUTOFF", "first2 first"),
            ("ana", "status=SHELVED&status=SUSPENDED", ""),
            ("ana", "config_drive=True", "first"),
            ("ana", "config_drive=False", "first2"),
            ("ana", "user_id={ali}", "first2"),
            ("ana", "hostname=first", "first"),
            ("ana", "hostname=^fir", "first2 first"),
            ("ana", "availability_zone=^no", "first2 first"),
            ("ana", "created_at={created}&config_drive=1", "first"),
            ("ana", "launched_at=1999", ""),
            ("ana", "description=CI&metadata=a", "first2 first"),  # not a member's filters
            ("ana", "sort_key=config_drive&sort_dir=desc&limit=1", "first"),
            ("ana", "sort_key=locked&sort_dir=asc", "first first2"),
            ("admin", "all_tenants=1&description=CI", "first"),
            ("admin", "all_tenants=1&access_ip_v4=2.7$", "first"),
            ("admin", "all_tenants=1&locked_by=admin&root_device_name=vda&launch_index=0", "first2"),
            ("admin", "all_tenants=1&kernel_id=a", ""),
        ],
    )
    def test_each_filter_of_nova_selects(self, teams, servers, user, query, names):
        listed = teams.ok("GET", f"/servers?{query.format(**servers)}", user=user)["servers"]
        assert [each["name"] for each in listed] == names.split()

    @pytest.mark.parametrize(
        ("user", "minor", "query", "status"),
        [
            ("ana", 74, "sort_key=vcpus", 200),
            ("ana", 75, "sort_key=vcpus", 400),
            ("ana", 1, "sort_key=host", 403),
            ("admin", 1, "metadata=a", 400),
            ("ana", 66, "changes-since=2030-01-02T00:00:00Z&changes-before=2030-01-01T00:00:00Z", 400),
        ],
    )
    def test_other_parameters_are_ignored_or_refused_as_by_nova(self, teams, user, minor, query, status):
        assert teams.send("GET", f"/servers?{query}", user=user, headers=compute(minor)).status_code == status


def test_a_volume_takes_the_fields_that_cinder_takes(storage):
    key = "cinder.csi.openstack.org/cluster"
    legacy = {"status": "creating", "attach_status": "detached", "user_id": None, "availability_zone": ""}
    volume = storage.create(name="", bootable=True, metadata={key: "a"}, **legacy)
    shown, item = storage.show(volume), f"/volumes/{volume}/metadata/{key}"
    assert (shown["name"], shown["bootable"], shown["metadata"]) == ("", "true", {key: "a"})
    storage.ok("PUT", item, {"meta": {key: "b"}})
    assert storage.ok("GET", item) == {"meta": {key: "b"}}
    storage.ok("DELETE", item)
    assert storage.show(volume)["metadata"] == {}
    assert "backup_id" in storage.refused(400, "POST", "/volumes", {"volume": {"size": 1, "backup_id": volume}})
    storage.delete(volume)


def test_volume_lists_filter_as_cinder_does(teams, storage):
    volumes = storage.create(name="Results"), storage.create(name="system", image_id=teams.image)

    def listed(query, minor=42):
        response = storage.send("GET", f"/volumes?{query}", headers={"OpenStack-API-Version": f"volume 3.{minor}"})
        return [each["name"] for each in response.json()["volumes"]] if response.is_success else response.status_code

    assert listed("name~=sult") == listed("bootable=0") == ["Results"]
    assert listed("glance_metadata={'image_name': 'tiny'}") == ["system"]
    assert listed("group_id=a") == listed("migration_status=error") == []
    assert (listed("colour=red", 30), listed("colour=red", 31)) == (["system", "Results"], 400)
    for volume in volumes:
        storage.delete(volume)


def test_attachments_can_be_read(teams, flavor, storage):
    server, volume = teams.boot(flavor), storage.create()
    teams.ok("POST", f"/servers/{server['id']}/os-volume_attachments", {"volumeAttachment": {"volumeId": volume}})
    [listed] = storage.ok("GET", f"/attachments?instance_id={server['id']}")["attachments"]
    assert listed["id"] == storage.show(volume)["attachments"][0]["attachment_id"]
    shown = storage.ok("GET", f"/attachments/{listed['id']}")["attachment"]
    assert (shown["volume_id"], shown["instance"], shown["status"]) == (volume, server["id"], "attached")
    assert storage.ok("GET", "/attachments?status=reserved")["attachments"] == []
    assert "server remove volume" in storage.refused(409, "DELETE", f"/attachments/{listed['id']}")
    teams.delete(server)
    storage.delete(storage.wait(volume)["id"])


def test_every_volume_quota_of_cinder_reads_back_and_holds(teams, storage):
    admin, volume = BlockStorage(teams.cloud), storage.create()
    path = f"/os-quota-sets/{storage.show(volume)['os-vol-tenant-attr:tenant_id']}"
    limits = {"per_volume_gigabytes": 2, "backups": 3, "backup_gigabytes": 4, "groups": 5}
    admin.ok("PUT", path, {"quota_set": limits})
    assert storage.ok("GET", path)["quota_set"].items() >= limits.items()
    for action, body in (("", {"volume": {"size": 3}}), (f"/{volume}/action", {"os-extend": {"new_size": 3}})):
        assert "per_volume_gigabytes" in storage.send("POST", f"/volumes{action}", body).text
    admin.ok("DELETE", path)
    assert storage.ok("GET", path)["quota_set"]["per_volume_gigabytes"] == -1
    storage.delete(volume)


def test_images_can_be_hidden_have_long_properties_and_are_filtered_by_time(teams):
    notes = "x" * 4000
    image = teams.ok("POST", "/image/v2/images", {"name": "old", "os_hidden": True, "notes": notes, "last": "1"})
    assert (image["os_hidden"], image["notes"]) == (True, notes)

    def listed(query):
        return [each["name"] for each in teams.ok("GET", f"/image/v2/images?{query}")["images"]]

    assert (listed(""), listed("os_hidden=true"), listed("limit=0")) == (["tiny"], ["old"], [])
    path, old_format = (
        f"/image/v2/images/{image['id']}",
        {"Content-Type": "application/openstack-images-v2.0-json-patch"},
    )
    teams.ok("PATCH", path, [{"replace": "/os_hidden", "value": False}], headers=old_format)
    assert listed(f"name=old&created_at=gte:{image['created_at']}") == ["old"]
    assert listed(f"created_at=gt:{image['created_at']}") == listed("updated_at=lt:2001-01-01T00:00:00Z") == []
    assert listed("name=eq:old&deleted=false&min_ram_max=0") == ["old"]
    assert listed("size_max=99999999") == listed("virtual_size_min=1&sort=name:asc, size") == ["tiny"]
    assert teams.send("GET", "/image/v2/images?changes-since=2001-01-01T00:00:00Z").status_code == 400
    too_long = teams.send("PATCH", path, [{"add": "/more", "value": "x" * 62000}], headers=old_format)
    assert too_long.status_code == 400
    assert "at most 65535" in too_long.text
    teams.ok("DELETE", path)
