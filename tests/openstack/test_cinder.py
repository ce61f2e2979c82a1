"""Volumes in the released Cinder, with Keystone, on Ceph with cephx."""

import base64
import json
import os
import signal
import subprocess
from contextlib import ExitStack, contextmanager

import httpx
import pytest

from jetbridge.errors import NotSupported
from jetbridge.service.allinone import AllInOne
from jetbridge.steps.observer import Moment
from jetbridge.virt.guest.volumes import volumes_of
from jetbridge.volume.cinder import connection_of
from lab.private_host import private_host
from lab.small_linux import COMMAND_LINE, small_linux
from tests.openstack.ceph import POOL, USER
from tests.openstack.cinder import SECRET, running_cinder
from tests.openstack.services import VENV, wait_for
from tests.openstack.users import GPU, settings_for, token, unique, upload
from tests.system.support.cloud import Cloud, fleet, gpu, host
from tests.system.support.moves import Guest

pytestmark = pytest.mark.skipif(
    not (VENV / "bin/cinder-manage").exists(), reason="This release is tested without Cinder."
)


@pytest.fixture(scope="module")
def cinder(openstack, tmp_path_factory):
    with running_cinder(openstack, tmp_path_factory.mktemp("cinder") / "ceph") as started:
        yield started


def cinder_settings(openstack, **more):
    return settings_for(openstack, "cinder", **more)


class Alice:
    """A member who uses Cinder and Jetbridge."""

    def __init__(self, cinder, cloud):
        self.cinder, self.cloud, self.api = cinder, cloud, cinder.api("alice")

    def create(self, noun="volume", **fields):
        return self.wait(self.api.post(f"/{noun}s", json={noun: fields}).json()[noun]["id"], "available", noun)

    def wait(self, key, status, noun="volume"):
        def current():
            response = self.api.get(f"/{noun}s/{key}", raise_exc=False)
            return "gone" if response.status_code == 404 else response.json()[noun]["status"]

        self.cloud.until(lambda: current() == status, f"{noun} {key} is {status}", current)
        return key

    def boot(self, *mappings, image="", status="ACTIVE", **fields):
        body = {"name": "s", "flavorRef": "gpu", "imageRef": image, "networks": "none", **fields}
        response = self.cloud.client.post("/servers", json={"server": {**body, "block_device_mapping_v2": mappings}})
        assert response.status_code == 202, response.text
        guest = Guest(self.cloud, response.json()["server"]["id"])
        assert status is None or guest.wait_stable() == status, self.cloud.show(guest.id).get("fault")
        return guest

    def attach(self, guest, volume):
        body = {"volumeAttachment": {"volumeId": volume}}
        return self.cloud.client.post(f"/servers/{guest.id}/os-volume_attachments", json=body)

    def detach(self, guest, volume):
        return self.cloud.client.delete(f"/servers/{guest.id}/os-volume_attachments/{volume}")

    def attachments(self):
        """Return the state of every attachment in Cinder."""
        found = self.cinder.api("admin").get("/attachments?all_tenants=1").json()["attachments"]
        return [each["status"] for each in found]

    def in_guests(self):
        hosts = [name for (name,) in self.cloud.sql("SELECT host FROM compute_nodes")]
        return [key for name in hosts for each in self.cloud.domains(name).values() for key in volumes_of(each["xml"])]

    def hosts_of(self, volume):
        found = self.cinder.api("admin").get(f"/volumes/{volume}").json()["volume"]
        return [each["host_name"] for each in found["attachments"]]

    def delete(self, guest):
        self.cloud.delete(guest.id)
        self.cloud.wait_gone(guest.id)

    def check_nothing_is_left(self, *volumes):
        """Delete these volumes. No other volume, attachment, RBD image or row may then exist."""
        self.cloud.until(lambda: not self.attachments(), "no attachment is left", self.attachments)
        for volume in volumes:
            self.api.delete(f"/volumes/{self.wait(volume, 'available')}")
        self.cloud.until(lambda: not self.api.get("/volumes").json()["volumes"], "no volume is left")
        self.cloud.until(lambda: not self.cloud.sql("SELECT id FROM block_devices"), "no row is left")
        assert self.cinder.ceph.images() == []


@pytest.fixture(scope="module")
def hooks():
    """Functions to run once, by step and moment."""
    return {}


@pytest.fixture(scope="module")
def alice(openstack, cinder, hooks, tmp_path_factory):
    cloud = Cloud(tmp_path_factory.mktemp("cloud"), cinder_settings(openstack, update_resources_interval=5))
    cloud.write_fleet(fleet(*(host(unique("gpu"), [gpu(0x10)]) for _ in range(2))))
    cloud.start(lambda step, moment: hooks.pop((step, moment), lambda: None)(), port=openstack.ports["nova"])
    try:
        cloud.client.headers.update(token(openstack, "admin"))
        cloud.flavor("gpu", GPU, id="gpu")
        cloud.wait_hosts_reported()
        cloud.client.headers.update(token(openstack, "alice"))
        yield Alice(cinder, cloud)
    finally:
        cloud.stop()


@pytest.fixture(scope="module")
def image(openstack):
    return upload(openstack, "alice", b"system".ljust(4096, b"\0"))


def new_volume(source, uuid, **fields):
    return {
        "source_type": source,
        "uuid": uuid,
        "destination_type": "volume",
        "boot_index": 0,
        "volume_size": 1,
        **fields,
    }


@contextmanager
def acting_as(openstack, cloud, user):
    cloud.client.headers.update(token(openstack, user))
    try:
        yield
    finally:
        cloud.client.headers.update(token(openstack, "alice"))


def test_a_volume_is_attached_extended_moved_and_detached(openstack, alice, image):
    guest, volume = alice.boot(image=image), alice.create(size=1)
    assert (response := alice.attach(guest, volume)).status_code == 200, response.text
    alice.wait(volume, "in-use")
    assert alice.api.delete(f"/volumes/{volume}", raise_exc=False).status_code == 400
    [attachment] = alice.api.get("/attachments").json()["attachments"]
    assert alice.api.delete(f"/attachments/{attachment['id']}", raise_exc=False).status_code == 409
    alice.api.post(f"/volumes/{volume}/action", json={"os-extend": {"new_size": 2}})
    with acting_as(openstack, alice.cloud, "admin"):
        journal = alice.cloud.service.agents[guest.host].host.connection.journal_path
        alice.cloud.until(lambda: "resize_volume" in journal.read_text(), "the guest has the new size")
        disk, first = volumes_of(guest.xml)[volume], guest.host
        assert all(part in disk for part in (f"{POOL}/volume-{volume}", SECRET, f'username="{USER}"'))
        for decision in ("revertResize", "confirmResize"):
            assert guest.do("migrate") == "VERIFY_RESIZE"
            guest.do(decision)
            alice.cloud.until(lambda: alice.attachments() == ["attached"], "one attachment", alice.attachments)
            assert alice.hosts_of(volume) == [guest.host]
        assert guest.host != first
    guest.do("shelve")
    alice.wait(volume, "reserved")
    guest.do("unshelve")
    alice.wait(volume, "in-use")
    assert alice.detach(guest, volume).status_code == 202
    alice.wait(volume, "available")
    assert alice.in_guests() == []
    alice.delete(guest)
    alice.check_nothing_is_left(volume)


def test_a_server_boots_from_an_image_or_a_snapshot_and_its_volume_ends_as_requested(openstack, alice, image):
    guest = alice.boot(new_volume("image", image))
    [kept] = (each["id"] for each in alice.api.get("/volumes").json()["volumes"])
    alice.wait(kept, "in-use")
    alice.delete(guest)
    snapshot = alice.create("snapshot", volume_id=alice.wait(kept, "available"))
    alice.delete(alice.boot(new_volume("snapshot", snapshot, delete_on_termination=True)))
    alice.cloud.until(lambda: len(alice.api.get("/volumes").json()["volumes"]) == 1, "the copy is deleted")
    alice.api.delete(f"/snapshots/{snapshot}")
    alice.wait(snapshot, "gone", "snapshot")
    alice.check_nothing_is_left(kept)


def test_another_project_cannot_use_a_volume(openstack, alice):
    volume = alice.create(size=1)
    with acting_as(openstack, alice.cloud, "bob"):
        guest = alice.boot(image=upload(openstack, "bob"))
        assert alice.attach(guest, volume).status_code == 404
        alice.delete(guest)
    alice.check_nothing_is_left(volume)


def test_another_connection_type_is_refused_by_name():
    with pytest.raises(NotSupported, match="connection type iscsi"):
        connection_of("v", {"driver_volume_type": "iscsi", "target_lun": 1})


@pytest.mark.parametrize(
    ("action", "step", "moment"),
    [
        ("attach", "connect-volumes", Moment.CHANGED),
        ("detach", "settle-volumes", Moment.RECORDED),
        ("boot", "create-volumes", Moment.CHANGED),
        ("delete", "free-volumes", Moment.RECORDED),
    ],
)
def test_nothing_leaks_when_cinder_stops_midway(alice, hooks, image, action, step, moment):
    cinder, volume = alice.cinder, alice.create(size=1)
    guest = None if action == "boot" else alice.boot(image=image)
    if action not in ("attach", "boot"):
        assert alice.attach(guest, volume).status_code == 200
    unfinished = "SELECT id FROM builds WHERE state IN ('running', 'queued')"
    alice.cloud.until(lambda: not alice.cloud.sql(unfinished), "all operations have ended")

    def stop():
        """Unlike RabbitMQ, this Cinder's in-memory bus would lose the message that creates a volume."""
        for each in alice.api.get("/volumes").json()["volumes"]:
            if each["id"] != volume:
                alice.wait(each["id"], "available")
        cinder.stop()

    hooks[step, moment] = stop
    try:
        if action == "boot":
            guest = alice.boot(new_volume("image", image, delete_on_termination=True), status=None)
        elif action == "delete":
            alice.cloud.delete(guest.id)
        else:
            getattr(alice, action)(guest, volume)
        alice.cloud.until(
            lambda: not hooks and not alice.cloud.sql(unfinished), "the operation has ended without Cinder"
        )
    finally:
        hooks.clear()
        cinder.stop()
        cinder.start()
    expected = ["attached"] * len(alice.in_guests())
    alice.cloud.until(lambda: alice.attachments() == expected, "Cinder agrees with the guests", alice.attachments)
    if action != "delete":
        alice.delete(guest)
    alice.check_nothing_is_left(volume)


@contextmanager
def forwarding_ceph_ports(machine, ceph):
    """Forward the loopback ports of Ceph's monitor and OSD from the private host's network, which has no route out."""
    [monitor], [osd] = (json.loads(ceph.run(f"ceph {kind} dump -f json"))[f"{kind}s"] for kind in ("mon", "osd"))
    with ExitStack() as stack:
        for address in (*monitor["public_addrs"]["addrvec"], *osd["public_addrs"]["addrvec"]):
            port = address["addr"].rpartition(":")[2]
            listen = ["nsenter", f"--net={machine.network_namespace}", "busybox", "nc", "-ll", "-p", port, "-e"]
            connect = ["nsenter", f"--net=/proc/{os.getpid()}/ns/net", "busybox", "nc", "127.0.0.1", port]
            relay = subprocess.Popen([*listen, *connect], start_new_session=True)
            stack.callback(relay.wait)
            stack.callback(os.killpg, relay.pid, signal.SIGKILL)
        yield


GUEST_SCRIPT = b"""
echo root: $(head -c 6 /dev/vda)
until [ -e /dev/sda ]; do sleep 1; done
echo results | dd of=/dev/sda conv=fsync && echo data: written
"""


def test_a_real_guest_boots_from_ceph_and_writes_to_a_hot_plugged_volume(openstack, cinder):
    with private_host() as machine, forwarding_ceph_ports(machine, cinder.ceph), ExitStack() as stack:
        (machine.folder / "key").write_text(cinder.ceph.key)
        (machine.folder / "secret.xml").write_text(
            f"<secret><uuid>{SECRET}</uuid><usage type='ceph'><name>cinder</name></usage></secret>"
        )
        machine.run(f"virsh secret-define secret.xml; virsh secret-set-value {SECRET} --file key")
        settings = cinder_settings(openstack, host=unique("real"), connection_uri=machine.uri, virt_type="qemu")
        cloud = Cloud(machine.folder, settings)
        cloud.service, cloud.deadline = AllInOne(settings, None, cloud.state, port=0), 300
        cloud.url = cloud.service.start()
        stack.callback(cloud.stop)
        headers = {**token(openstack, "admin"), "OpenStack-API-Version": "compute 2.96"}
        cloud.client = httpx.Client(base_url=f"{cloud.url}/compute/v2.1", headers=headers, timeout=120)
        flavor, linux, alice = cloud.flavor("small", {}, ram=256), small_linux(), Alice(cinder, cloud)
        cloud.client.headers.update(token(openstack, "alice"))
        files = {
            name: upload(openstack, "alice", path.read_bytes())
            for name, path in (("kernel_id", linux.kernel), ("ramdisk_id", linux.initrd))
        }
        image = upload(openstack, "alice", b"system".ljust(4096, b"\0"), os_command_line=COMMAND_LINE, **files)
        root = new_volume("image", image, delete_on_termination=True)
        guest = alice.boot(root, flavorRef=flavor, user_data=base64.b64encode(GUEST_SCRIPT).decode())
        [log] = cloud.state.glob("instances/*/console.log")
        wait_for(lambda: "root: system" in log.read_text(), log, 240)
        volume = alice.create(size=1)
        assert (response := alice.attach(guest, volume)).status_code == 200, response.text
        wait_for(lambda: "data: written" in log.read_text(), log, 240)
        assert alice.detach(guest, volume).status_code == 202
        alice.delete(guest)
        cinder.ceph.run(f"rbd export --no-progress {POOL}/volume-{volume}", machine.folder / "exported")
        with (machine.folder / "exported").open("rb") as data:
            assert data.read(8) == b"results\n"
        alice.check_nothing_is_left(volume)
