"""The guides for OpenStack's operators, in a cloud that has the released Nova."""

import json
import os
import re
import subprocess
from contextlib import ExitStack, closing

from keystoneauth1 import adapter

from tests.beside_nova import cloud
from tests.beside_nova.reader import GUIDE, Reader
from tests.beside_nova.second_region import running_region
from tests.openstack.cinder import running_cinder
from tests.openstack.services import PASSWORD, VENV, wait_for
from tests.openstack.users import ports_of
from tests.system.support.forked_commands import folder_with_commands
from tests.system.support.transcript import Shell


def catalog(openstack):
    keystone = openstack.api("admin", "keystone")
    return {each["id"]: each for noun in ("services", "endpoints") for each in keystone.get(f"/{noun}").json()[noun]}


def regions_in_horizon(openstack, user):
    """Log in with the released Horizon's own code. Return the user's default region, and those of the menu."""
    command = [VENV / "bin/python", "-m", "tests.beside_nova.horizon_login", json.dumps(openstack.credentials(user))]
    done = subprocess.run(command, env=openstack.variables, cwd=openstack.folder, capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
    return json.loads(done.stdout.splitlines()[-1])


def definitions(nova):
    return {key: rows for key, rows in nova.rows().items() if re.search("flavor|key_pair|quota|aggregate", key[1])}


def check_moved_guest(region, cinder, folder):
    alice = adapter.Adapter(region.session("alice"), endpoint_override=region.url("nova"))
    (server,) = alice.get("/servers/detail").json()["servers"]
    assert (server["status"], server["flavor"]["id"], server["key_name"]) == ("ACTIVE", "id-t4", "laptop")
    assert alice.get("/os-keypairs/laptop").json()["keypair"]["public_key"] == cloud.PUBLIC_KEY
    assert region.api("bob", "nova").get("/flavors/id-t4", raise_exc=False).status_code == 404
    wait_for(lambda: cloud.the_volume(cinder)["status"] == "in-use", cinder.log)
    assert cloud.start_of_volume(cinder, folder / "volume") == cloud.VOLUME_DATA

    # The region's Cinder and Neutron reach Jetbridge. Nova would know neither the attachment nor the server.
    attachment = cloud.the_volume(cinder)["attachments"][0]["attachment_id"]
    assert cinder.api("alice").delete(f"/attachments/{attachment}", raise_exc=False).status_code == 409
    (port,) = ports_of(region, server["id"])
    region.api("admin", "neutron").delete(f"/ports/{port['id']}")
    log = region.folder / "neutron.log"
    wait_for(lambda: re.search("network-vif-deleted.*'code': 200", log.read_text()), log, 120)
    wait_for(lambda: not alice.get(f"/servers/{server['id']}").json()["server"]["addresses"], log)


def test_the_way_from_nova_and_back(nova, tmp_path):
    first = nova.openstack
    with ExitStack() as stack:
        novas_cinder = stack.enter_context(running_cinder(first, tmp_path / "ceph"))
        region, cinder = stack.enter_context(running_region(first, novas_cinder.ceph, tmp_path / "region"))
        reader = Reader(stack, tmp_path, nova, region, cinder)
        reader.examples["SERVER"] = cloud.boot_on_gpu1(nova, "alice", [{"uuid": cloud.add_network(first)}])
        cloud.add_volume(novas_cinder)
        cloud.add_network(region)
        entries, defined = catalog(first), definitions(nova)

        reader.follow(until="## Import")
        assert catalog(first) == entries
        for user in ("alice", "admin"):
            assert regions_in_horizon(first, user) == {"default": "RegionOne", "menu": ["RegionOne"]}
        reader.start_jetbridge()
        rows = nova.rows()
        reader.follow(until="## Hand over")
        again = "jetbridge nova import --config-file nova.conf --yes"
        assert "0 to create, 0 to extend, 6 equal" in reader.run("admin", f"OS_CLOUD=gpu {again}")
        assert "there is no Jetbridge at" in reader.run("admin", again)
        assert nova.rows() == rows

        reader.follow(until="## Go back")
        assert "<hostdev" in reader.run("admin", "OS_CLOUD=gpu jetbridge xml train")
        check_moved_guest(region, cinder, tmp_path)

        reader.follow()
        assert (catalog(first), definitions(nova)) == (entries, defined)
        server = f"/servers/{cloud.boot_on_gpu1(nova, 'bob', 'none')}"
        nova.api("bob").delete(server)
        wait_for(lambda: nova.api("bob").get(server, raise_exc=False).status_code == 404, nova.log)


def test_horizon_would_offer_a_region_with_only_an_admin_endpoint(nova):
    """This is why the guide adds no endpoint."""
    openstack, keystone = nova.openstack, nova.openstack.api("admin", "keystone")
    (compute,) = keystone.get("/services?type=compute").json()["services"]
    endpoint = {"service_id": compute["id"], "interface": "admin", "region_id": "Trial", "url": openstack.url("nova")}
    with ExitStack() as undo:
        openstack.create("admin", "keystone", "region", id="Trial")
        undo.callback(keystone.delete, "/regions/Trial")
        undo.callback(
            keystone.delete, f"/endpoints/{openstack.create('admin', 'keystone', 'endpoint', **endpoint)['id']}"
        )
        assert sorted(regions_in_horizon(openstack, "alice")["menu"]) == ["RegionOne", "Trial"]


def test_the_guide_registers_a_compute_service_only_if_there_is_none(nova, tmp_path):
    openstack, keystone = nova.openstack, nova.openstack.api("admin", "keystone")
    commands = re.search(r"(?m)(^    .*\n)+", GUIDE.read_text())[0].replace("-prompt", f" {PASSWORD}")
    environment = {f"OS_{name.upper()}": value for name, value in openstack.credentials("admin").items()}
    environment |= {"HOME": str(tmp_path), "PATH": f"{folder_with_commands()}:{os.environ['PATH']}"}
    before = catalog(openstack)
    (service,) = (key for key, each in before.items() if each.get("type") == "compute")

    def follow():
        with closing(Shell(tmp_path, environment)) as shell:
            shell.run(f"set -e\n{commands}openstack user delete jetbridge")
        return catalog(openstack)

    assert follow() == before
    keystone.patch(f"/services/{service}", json={"service": {"type": "hidden"}})
    try:
        added = {each.get("interface", "service"): key for key, each in follow().items() if key not in before}
        keystone.delete(f"/services/{added['service']}")
    finally:
        keystone.patch(f"/services/{service}", json={"service": {"type": "compute"}})
    assert added.keys() == {"service", "public", "internal"}
