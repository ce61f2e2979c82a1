"""The cloud that the page starts from: what its admin and the member Alice have created."""

from jetbridge.api.compute.keypairs import generate
from tests.openstack.ceph import POOL
from tests.openstack.services import wait_for
from tests.openstack.users import declare_switch, network, upload

PUBLIC_KEY = generate()[1]
VOLUME_DATA = b"results"
FLAVORS = {"small": {}, "t4": {"pci_passthrough:alias": "t4:1"}, "sev": {"hw:mem_encryption": "true"}}


def add_network(region):
    for host in ("gpu1", "gpu2"):
        declare_switch(region, host)
    return network(region, "admin", name="lab", shared=True)


def fill_nova(nova):
    admin, project = nova.api("admin"), nova.openstack.session("alice").get_project_id()
    for name, specs in FLAVORS.items():
        sizes = {"vcpus": 2, "ram": 1024, "disk": 1, "os-flavor-access:is_public": name != "t4"}
        admin.post("/flavors", json={"flavor": {"id": f"id-{name}", "name": name, **sizes}})
        admin.post(f"/flavors/id-{name}/os-extra_specs", json={"extra_specs": specs})
    admin.post("/flavors/id-t4/action", json={"addTenantAccess": {"tenant": project}})
    admin.put(f"/os-quota-sets/{project}", json={"quota_set": {"instances": 1}})
    created = admin.post("/os-aggregates", json={"aggregate": {"name": "training", "availability_zone": "lab"}})
    for host in ("gpu1", "gpu2"):
        admin.post(f"/os-aggregates/{created.json()['aggregate']['id']}/action", json={"add_host": {"host": host}})
    nova.api("alice").post("/os-keypairs", json={"keypair": {"name": "laptop", "public_key": PUBLIC_KEY}})


def boot_on_gpu1(nova, user, networks):
    """Boot a server in Nova while its other host is disabled, and return its ID."""
    admin, api = nova.api("admin"), nova.api(user)
    (other,) = admin.get("/os-services?host=gpu2").json()["services"]
    admin.put(f"/os-services/{other['id']}", json={"status": "disabled"})
    body = {"name": "train", "flavorRef": "id-small", "imageRef": upload(nova.openstack, user), "networks": networks}
    server = api.post("/servers", json={"server": body}).json()["server"]["id"]

    def shown():
        return admin.get(f"/servers/{server}").json()["server"]

    wait_for(lambda: shown()["status"] != "BUILD", nova.log)
    assert (shown()["status"], shown()["OS-EXT-SRV-ATTR:host"]) == ("ACTIVE", "gpu1"), shown()
    admin.put(f"/os-services/{other['id']}", json={"status": "enabled"})
    return server


def add_volume(cinder):
    alice, image = cinder.api("alice"), upload(cinder.openstack, "alice", VOLUME_DATA.ljust(1 << 20, b"\0"))
    alice.post("/volumes", json={"volume": {"name": "data", "size": 1, "imageRef": image}})
    wait_for(lambda: the_volume(cinder)["status"] == "available", cinder.log)


def the_volume(cinder):
    (volume,) = cinder.api("alice").get("/volumes/detail").json()["volumes"]
    return volume


def start_of_volume(cinder, path):
    cinder.ceph.run(f"rbd export {POOL}/volume-{the_volume(cinder)['id']} {path}")
    with path.open("rb") as file:
        return file.read(len(VOLUME_DATA))
