"""What a released, shelved or waiting server will need is as protected as what a running server uses."""

from uuid import uuid4

import pytest
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from tests.system.support.cloud import T4, fleet, gpu, host, running
from tests.system.support.moves import V100
from tests.system.support.queues import RELEASE, WAIT, Queue, gpus
from tests.system.support.teams import with_users

pytestmark = pytest.mark.all_in_one

NETWORKS, PORTS, PROFILES = "/network/v2.0/networks", "/network/v2.0/ports", "/accelerator/v2/device_profiles"


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    folder = tmp_path_factory.mktemp("needed")
    accelerator = {"device_spec": [{**V100, "type": "GPU"}]}
    content = fleet(host("h1", [gpu(1), gpu(2, **V100)]), pci={"device_spec": [T4]}, accelerator=accelerator)
    with running(folder, content, with_users(folder)) as cloud:
        queue = Queue(cloud)
        cloud.flavor("waits", gpus(1) | WAIT | RELEASE, id="waits")
        yield queue


@pytest.fixture
def queue(shared):
    yield shared
    for server in shared.listed():
        shared.remove(server)
    shared.delete_all()


@pytest.fixture
def holder(queue):
    """A server that has the only GPU of the alias."""
    return queue.run("waits", "admin")


def refusal(queue, method, path, body=None):
    response = queue.send(method, path, body)
    assert response.status_code in (400, 409), response.text
    return response.text


def gets_its_turn(queue, holder, server):
    queue.remove(holder)
    queue.active(server)


def release(queue, server):
    queue.act(server, "os-stop")
    queue.cloud.wait(server, "SHUTOFF")


@pytest.mark.parametrize("state", ["released", "shelved", "waiting"])
def test_a_device_profile_stays_while_a_server_will_need_it(queue, holder, state):
    queue.ok("POST", PROFILES, [{"name": state, "groups": [{"resources:PGPU": "1"}]}])
    specs = {"accel:device_profile": state} | RELEASE
    if state == "waiting":
        server = queue.join(queue.flavor(specs | gpus(1) | WAIT))
    elif state == "released":
        release(queue, server := queue.run(queue.flavor(specs)))
    else:
        queue.act(server := queue.run(queue.flavor(specs)), "shelve")
        queue.cloud.wait(server, "SHELVED_OFFLOADED")
    assert server in refusal(queue, "DELETE", f"{PROFILES}/{state}")
    queue.remove(server)
    queue.ok("DELETE", f"{PROFILES}/{state}")


def test_a_waiting_create_keeps_its_network_its_port_and_its_address(queue, holder):
    (default,) = (each["id"] for each in queue.ok("GET", NETWORKS)["networks"] if each["name"] == "default")
    queue.ok("PUT", f"{NETWORKS}/{default}", {"network": {"description": "recorded, so that it can be deleted"}})
    address = {"uuid": default, "fixed_ip": "192.168.122.77"}
    server = queue.join("waits", "admin", networks=[address])
    assert server in refusal(queue, "DELETE", f"{NETWORKS}/{default}")
    port = queue.ok("POST", PORTS, {"port": {"network_id": default}})["port"]["id"]
    other = queue.join("waits", "admin", networks=[{"port": port}])
    assert other in refusal(queue, "DELETE", f"{PORTS}/{port}")
    assert [queue.create("waits", "admin", networks=[nic]).status_code for nic in (address, {"port": port})] == [
        400,
        409,
    ]
    for attachment in {"port_id": port}, {"net_id": default, "fixed_ips": [{"ip_address": address["fixed_ip"]}]}:
        assert "in use" in refusal(
            queue, "POST", f"/servers/{holder}/os-interface", {"interfaceAttachment": attachment}
        )
    gets_its_turn(queue, holder, server)


def test_a_waiting_create_keeps_the_image_of_its_boot_volume(queue, holder):
    image = queue.ok("POST", f"/servers/{holder}/action", {"createImage": {"name": "base"}})["image_id"]
    queue.active(holder)
    mapping = {"source_type": "image", "uuid": image, "destination_type": "volume", "volume_size": 20, "boot_index": 0}
    server = queue.join("waits", "admin", imageRef="", block_device_mapping_v2=[mapping])
    assert server in refusal(queue, "DELETE", f"/image/v2/images/{image}")
    gets_its_turn(queue, holder, server)
    queue.ok("DELETE", f"/image/v2/images/{image}")


def storage(queue):
    return f"{queue.cloud.url}/volume/v3"


def available(queue, kind, **fields):
    """Create a volume or a snapshot, and wait for it."""
    key = queue.ok("POST", f"{storage(queue)}/{kind}s", {kind: fields})[kind]["id"]
    queue.cloud.until(lambda: queue.ok("GET", f"{storage(queue)}/{kind}s/{key}")[kind]["status"] == "available", kind)
    return key


def test_a_waiting_create_keeps_the_snapshot_of_its_volume(queue, holder):
    volume = available(queue, "volume", size=1)
    snapshot = available(queue, "snapshot", volume_id=volume)
    mapping = {"source_type": "snapshot", "uuid": snapshot, "destination_type": "volume", "boot_index": -1}
    server = queue.join("waits", "admin", block_device_mapping_v2=[mapping])
    for path in f"snapshots/{snapshot}", f"volumes/{volume}?cascade=true":
        assert server in refusal(queue, "DELETE", f"{storage(queue)}/{path}")
    gets_its_turn(queue, holder, server)
    queue.ok("DELETE", f"{storage(queue)}/volumes/{volume}?cascade=true")


def test_a_detach_is_not_advised_for_a_volume_that_cannot_be_detached(queue, holder):
    volumes = {0: available(queue, "volume", size=1), -1: available(queue, "volume", size=1)}
    queue.ok("POST", f"{storage(queue)}/volumes/{volumes[0]}/action", {"os-set_bootable": {"bootable": True}})
    mappings = [
        {"source_type": "volume", "uuid": volume, "destination_type": "volume", "boot_index": index}
        for index, volume in volumes.items()
    ]
    server = queue.join("waits", "admin", imageRef="", block_device_mapping_v2=mappings)
    assert "when the server is built" in refusal(queue, "DELETE", f"{storage(queue)}/volumes/{volumes[-1]}")
    gets_its_turn(queue, holder, server)
    assert "server remove volume" in refusal(queue, "DELETE", f"{storage(queue)}/volumes/{volumes[-1]}")
    assert "boots from it" in refusal(queue, "DELETE", f"{storage(queue)}/volumes/{volumes[0]}")


def test_a_waiting_create_keeps_its_zone(queue, holder):
    aggregate = queue.ok("POST", "/os-aggregates", {"aggregate": {"name": "a", "availability_zone": "lab"}})[
        "aggregate"
    ]
    path = f"/os-aggregates/{aggregate['id']}"
    queue.ok("POST", f"{path}/action", {"add_host": {"host": "h1"}})
    server = queue.join("waits", availability_zone="lab")
    assert server in refusal(queue, "PUT", path, {"aggregate": {"availability_zone": "other"}})
    assert server in refusal(queue, "POST", f"{path}/action", {"remove_host": {"host": "h1"}})
    queue.remove(server)
    queue.ok("POST", f"{path}/action", {"remove_host": {"host": "h1"}})


def test_released_and_waiting_servers_outlive_their_flavor_key_pair_and_group(queue):
    """A running server does not need them either."""
    flavor, name = queue.flavor(gpus(1) | WAIT | RELEASE), uuid4().hex
    key = Ed25519PrivateKey.generate().public_key().public_bytes(Encoding.OpenSSH, PublicFormat.OpenSSH).decode()
    queue.ok("POST", "/os-keypairs", {"keypair": {"name": name, "public_key": key}})
    group = queue.ok("POST", "/os-server-groups", {"server_group": {"name": name, "policy": "affinity"}})[
        "server_group"
    ]
    request = {"key_name": name, "hints": {"group": group["id"]}}
    release(queue, released := queue.run(flavor, "admin", **request))
    holder, waiting = queue.run("waits"), queue.join(flavor, "admin", **request)
    for path in f"/flavors/{flavor}", f"/os-keypairs/{name}", f"/os-server-groups/{group['id']}":
        queue.ok("DELETE", path)
    gets_its_turn(queue, holder, waiting)
    queue.act(released, "os-start")
    gets_its_turn(queue, waiting, released)
