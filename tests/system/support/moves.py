"""A fleet with every device kind on two hosts, and a guest with a marker on its disk."""

from __future__ import annotations

import re
from pathlib import Path
from uuid import uuid4

from jetbridge.pci.start_failures import MAX_EXCHANGES
from jetbridge.virt.guest import hostdevs_of, mdevs_of
from jetbridge.virt.simulated.disks import read_data, write_data
from tests.system.support.cloud import T4, VF_CARD, VF_SPEC, fleet, gpu, host
from tests.system.support.invariants import ACTIVE_DOMAIN_STATES, check_at_rest

HOSTS = ("h1", "h2")
V100 = {"vendor_id": "10de", "product_id": "1db4"}
SMART_NIC = {
    **VF_CARD,
    "address": "0000:b1:00.0",
    "interface": "p1",
    "pf": {**VF_CARD["pf"], "vf_product_id": "101f", "vf_interface": "p1v"},
}
KINDS = {
    "pci": {"pci_passthrough:alias": "GPU:1"},
    "vgpu": {"resources:VGPU": "1"},
    "accelerator": {"accel:device_profile": "gpu"},
    "port": {},
    "accelerator-port": {},
}
"""The extra specs that request one device."""
EVERYTHING = {name: value for specs in KINDS.values() for name, value in specs.items()}
"""The extra specs that request a PCI GPU, a vGPU and an accelerator together."""
STABLE = ("ACTIVE", "SHUTOFF", "PAUSED", "ERROR", "VERIFY_RESIZE", "SHELVED_OFFLOADED", "RESCUE")


def every_kind(*, in_placement=True, fail=None, keeps_cards=False):
    """Return a fleet of two hosts that each have every device kind, with their GPUs at different addresses.

    ``fail`` gives the failing hypervisor call by host. A guest that gets new cards fails with each that it tries.
    """

    def machine(name, bus):
        card = gpu(bus + 6, product_id="1db6", driver="nvidia", mdev_types={"nvidia-222": {"available": 2}})
        devices = [*(gpu(bus + number) for number in range(4)), gpu(bus + 5, **V100), card, VF_CARD, SMART_NIC]
        error = f"No space left on device ({uuid4().hex[:4]})"  # the simulator counts equal failures across reloads
        call = (fail or {}).get(name)
        times = 1 + MAX_EXCHANGES if call in ("define_domain", "start_domain") and not keeps_cards else 1
        failing = {call: {"error": error, "times": times}} if call else {}
        return host(name, devices, simulate={"fail": failing})

    nic = {"vendor_id": "15b3", "product_id": "101f", "type": "NIC", "physical_network": "n1"}
    return fleet(
        machine("h1", 0x10),
        machine("h2", 0x20),
        pci={"device_spec": [T4, *VF_SPEC], "report_in_placement": in_placement},
        filter_scheduler={"pci_in_placement": in_placement},
        devices={"enabled_mdev_types": ["nvidia-222"]},
        accelerator={"device_spec": [{**V100, "type": "GPU"}, nic]},
    )


def post(cloud, path, body):
    response = cloud.client.post(f"{cloud.url}{path}", json=body)
    assert response.status_code < 300, response.text
    return response.json()


def snapshot_of(guest):
    return post(guest.cloud, f"/compute/v2.1/servers/{guest.id}/action", {"createImage": {"name": "s"}})["image_id"]


def prepare(cloud):
    """Create the device profiles and the SR-IOV network."""
    for name, resource in (("gpu", "PGPU"), ("nic", "CUSTOM_NIC")):
        post(cloud, "/accelerator/v2/device_profiles", [{"name": name, "groups": [{f"resources:{resource}": "1"}]}])
    post(
        cloud,
        "/network/v2.0/networks",
        {"network": {"name": "data", "provider:network_type": "flat", "provider:physical_network": "n1"}},
    )


def flavor(cloud, specs, **size):
    return cloud.flavor(uuid4().hex, specs, **size)


def new_port(cloud, kind="port"):
    [(network,)] = cloud.sql("SELECT id FROM networks WHERE name = 'data'")
    wanted = (
        {"binding:vnic_type": "direct"}
        if kind == "port"
        else {"binding:vnic_type": "accelerator-direct", "device_profile": "nic"}
    )
    return post(cloud, "/network/v2.0/ports", {"port": {"network_id": network, **wanted}})["port"]["id"]


def force_down(cloud, name, down=True):
    [(service,)] = cloud.sql("SELECT uuid FROM services WHERE host = :host AND deleted = 0", host=name)
    assert cloud.client.put(f"/os-services/{service}", json={"forced_down": down}).status_code == 200


def check_agreement(cloud):
    """Check that the database, Placement and the hypervisors agree, by the invariants and by the audit."""
    check_at_rest(cloud)
    check_audit(cloud)


def check_audit(cloud):
    report = cloud.client.get(f"{cloud.url}/jetbridge/v1/audit").json()
    findings = [
        each
        for each in report["findings"]
        if not each.get("notice") and each["subject"] not in cloud.foreign.get(each["host"], ())
    ]
    assert not findings, findings


def delete_all(cloud):
    """Delete every server, then erase the kept disks, and check that nothing of them is left."""
    for (uuid,) in cloud.sql("SELECT uuid FROM instances WHERE deleted = 0"):
        cloud.client.delete(f"/servers/{uuid}")
    leftovers = (
        "instances WHERE deleted = 0",
        "builds WHERE state NOT IN ('done', 'failed')",
        "claims WHERE role != 'retained' OR kept_until IS NULL",
        "accelerator_requests",
        "virtual_interfaces",
        "ports WHERE device_id != ''",
        "vgpus WHERE instance_uuid IS NOT NULL",
        "pci_devices WHERE instance_uuid IS NOT NULL",
        "images WHERE protected",
    )
    for rows in leftovers:
        cloud.until(lambda rows=rows: not cloud.sql(f"SELECT id FROM {rows}"), f"there are no {rows}")
    cloud.erase_deleted()
    cloud.until(lambda: not cloud.sql("SELECT id FROM claims"), "the kept disks are erased")
    check_agreement(cloud)


class Guest:
    """A server whose disk holds its own UUID."""

    def __init__(self, cloud, uuid):
        self.cloud, self.id, self._refusal = cloud, uuid, None

    @classmethod
    def boot(cls, cloud, specs, port=None, on="h1", **size):
        networks = [{"port": new_port(cloud, port)}] if port else "none"
        guest = cls(cloud, cloud.boot(flavor(cloud, specs, **size), host=on, networks=networks))
        assert guest.wait_stable() == "ACTIVE", cloud.show(guest.id)
        guest.write(guest.id)
        return guest

    def wait_stable(self):
        return self.cloud.wait(self.id, *STABLE)["status"]

    def attempt(self, action, argument=None):
        """Run an action to its end and return the server's status. If no host fits, the refusal becomes ``message``."""
        response = self.cloud.client.post(f"/servers/{self.id}/action", json={action: argument})
        assert response.is_success or (response.status_code, "No valid host" in response.text) == (409, True), (
            response.text
        )
        self._refusal = None if response.is_success else f"Error: {response.json()['conflictingRequest']['message']}"
        return self.wait_stable()

    def do(self, action, argument=None):
        """Run an action that must succeed, and return the status of the server."""
        status = self.attempt(action, argument)
        assert not self.message.startswith("Error"), self._refusal or self.cloud.sql(
            "SELECT reason FROM builds ORDER BY id DESC LIMIT 1"
        )
        return status

    def resize(self, specs, **size):
        assert self.do("resize", {"flavorRef": flavor(self.cloud, specs, **size)}) == "VERIFY_RESIZE"

    @property
    def message(self):
        return (
            self._refusal
            or self.cloud.client.get(f"/servers/{self.id}/os-instance-actions").json()["instanceActions"][0]["message"]
            or ""
        )

    @property
    def host(self):
        return self.cloud.show(self.id)["OS-EXT-SRV-ATTR:host"]

    @property
    def xml(self):
        return self.cloud.client.get(f"{self.cloud.url}/jetbridge/v1/servers/{self.id}/xml").json()["xml"]

    @property
    def devices(self):
        xml = self.xml
        return {*hostdevs_of(xml), *mdevs_of(xml)}

    @property
    def disk(self):
        """The disk that the domain uses."""
        return Path(re.search(r"""<source file=["']([^"']+)""", self.xml)[1])

    @property
    def running_on(self):
        return [
            name
            for name in HOSTS
            for each in self.cloud.domains(name).values()
            if each["uuid"] == self.id and each["state"] in ACTIVE_DOMAIN_STATES
        ]

    def write(self, text):
        write_data(self.disk, text)

    def read(self):
        return read_data(self.disk)


def remove(guest):
    guest.cloud.delete(guest.id)
    guest.cloud.wait_gone(guest.id)
