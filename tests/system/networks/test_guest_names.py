"""The names that hosts get. tests/guest/test_names.py shows what guests make of them."""

import base64
import json

import pytest

from jetbridge.cli.main import run
from jetbridge.model.networks.guest_names import ProjectNames
from jetbridge.service.backup import write_backup
from jetbridge.service.restore import restore_backup
from jetbridge.virt.in_guest.boot_hook import OWN_NAME
from tests.system.support import routed
from tests.system.support.moves import Guest
from tests.system.support.routed import Members

pytestmark = pytest.mark.all_in_one


@pytest.fixture
def team(launch):
    team = Members(launch(routed.two_hosts()))
    routed.adopt(team.cloud)
    team.small = team.cloud.flavor("small", {})
    return team


def boot(team, name, **fields):
    return team.boot(team.small, networks="auto", name=name, **fields)["id"]


def found(team, label):
    """Return the addresses that the hosts have for a name."""
    routed.sync(team.cloud)
    directories = (team.cloud.hypervisor(host)._machine.routed.directory for host in ("h1", "h2"))
    projects = (ProjectNames({address: member.naming for address, member in each.items()}) for each in directories)
    return {project.address_of(label) for project in projects}


def test_all_hosts_learn_a_name_and_follow_a_rename(team):
    server = boot(team, "Node 1", config_drive=True)
    address = team.addresses(server)["fixed"]
    assert found(team, "node-1") == {address}
    team.ok("PUT", f"/servers/{server}", {"server": {"name": "trainer"}}, "ana")
    assert found(team, "trainer") == {address}
    assert found(team, "node-1") == {address}  # the guest still calls itself so

    files = json.loads(Guest(team.cloud, server).disk.with_name("disk.config").read_text())["files"]
    hook, config = json.loads(base64.b64decode(files["openstack/latest/vendor_data.json"]))["cloud-init"]
    assert OWN_NAME.strip() in hook
    assert config == "#cloud-config\nmanage_etc_hosts: false\n"


@pytest.mark.slow
def test_a_name_follows_a_move_and_a_rebuild_and_ends_with_its_server(team):
    server, cloud = boot(team, "node"), team.cloud
    address = team.addresses(server)["fixed"]
    cloud.act(server, "migrate")
    cloud.wait(server, "VERIFY_RESIZE")
    assert found(team, "node") == {address}
    cloud.act(server, "revertResize")
    image = cloud.wait(server, "ACTIVE")["image"]["id"]
    cloud.act(server, "rebuild", {"imageRef": image, "name": "fresh", "hostname": "inside"})
    cloud.wait(server, "ACTIVE")
    assert found(team, "fresh") == found(team, "inside") == {address}
    assert found(team, "node") == {None}
    team.delete({"id": server})
    assert found(team, "fresh") == {None}


@pytest.mark.slow
def test_names_return_after_a_restore_and_an_adoption(team):
    cloud, old = team.cloud, boot(team, "old")
    write_backup(cloud.folder / "backup", cloud.state, {}, None, lambda _: None, 90)
    addresses = [team.addresses(each)["fixed"] for each in (old, boot(team, "new"))]
    cloud.stop()
    restore_backup(cloud.folder / "backup", cloud.state, lambda _: None)
    cloud.start()
    assert found(team, "old") == {addresses[0]}
    assert run(["adopt", "--yes", "--url", cloud.url]) == 0
    cloud.until(lambda: found(team, "new") == {addresses[1]}, "the adopted server has its name")
