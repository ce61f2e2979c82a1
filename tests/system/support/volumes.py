"""Local volumes with a marker on each, and the invariants of attachments."""

from __future__ import annotations

import json
from collections import Counter
from pathlib import Path

from jetbridge.virt.guest.volumes import volumes_of
from jetbridge.virt.simulated.disks import read_data, write_data
from jetbridge.virt.xml import parse_xml
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.moves import Guest, flavor

GPU = {"pci_passthrough:alias": "GPU:1"}


def hosts(**simulate):
    return fleet(host("h1", [gpu(1), gpu(2)], simulate=simulate), host("h2", [gpu(1), gpu(2)]))


def create(cloud, *mappings, image=True, specs=None, **fields):
    body = {"name": "s", "flavorRef": flavor(cloud, specs or {}), "networks": "none", **fields}
    body |= {"imageRef": cloud.image() if image else "", "block_device_mapping_v2": mappings}
    return cloud.client.post("/servers", json={"server": body})


def boot(cloud, *mappings, status="ACTIVE", **options):
    response = create(cloud, *mappings, **options)
    assert response.status_code == 202, response.text
    guest = Guest(cloud, response.json()["server"]["id"])
    assert guest.wait_stable() == status, cloud.show(guest.id).get("fault")
    return guest


def new(source, **fields):
    """Return a block device mapping that creates a volume from ``source``."""
    return {"source_type": source, "destination_type": "volume", "volume_size": 1, **fields}


class Volume:
    def __init__(self, cloud, uuid):
        self.cloud, self.id = cloud, uuid

    @classmethod
    def create(cls, cloud, **fields):
        response = cloud.client.post(f"{cloud.url}/volume/v3/volumes", json={"volume": {"size": 1, **fields}})
        return cls(cloud, response.raise_for_status().json()["volume"]["id"]).wait("available")

    @classmethod
    def attached_with_marker(cls, guest, **fields):
        """Attach a new volume to the guest, and write the volume's ID to it."""
        volume = cls.create(guest.cloud)
        assert (response := volume.attach(guest, **fields)).status_code == 200, response.text
        volume.write(volume.id)
        return volume

    @classmethod
    def of(cls, guest):
        return [
            cls(guest.cloud, each["id"]) for each in guest.cloud.show(guest.id)["os-extended-volumes:volumes_attached"]
        ]

    @property
    def url(self):
        return f"{self.cloud.url}/volume/v3/volumes/{self.id}"

    @property
    def status(self):
        response = self.cloud.client.get(self.url)
        return "gone" if response.status_code == 404 else response.json()["volume"]["status"]

    def wait(self, status):
        self.cloud.until(lambda: self.status == status, f"volume {self.id} is {status}", lambda: self.status)
        return self

    def attach(self, guest, **fields):
        body = {"volumeAttachment": {"volumeId": self.id, **fields}}
        return self.cloud.client.post(f"/servers/{guest.id}/os-volume_attachments", json=body)

    def detach(self, guest):
        return self.cloud.client.delete(f"/servers/{guest.id}/os-volume_attachments/{self.id}")

    def mapping(self, **fields):
        return {"uuid": self.id, "source_type": "volume", "destination_type": "volume", "boot_index": -1, **fields}

    @property
    def file(self):
        return volume_files(self.cloud)[self.id]

    @property
    def host(self):
        return self.file.parts[-3]

    def write(self, text):
        write_data(self.file, text)

    def read_in(self, guest):
        """Read the file that the guest's domain names."""
        return read_data(Path(parse_xml(volumes_of(guest.xml)[self.id]).find("source").get("file")))


def volume_files(cloud):
    files = list((cloud.state / "sim").glob("*/volumes/*.raw"))
    assert len({file.name for file in files}) == len(files), f"a volume is writable on two hosts: {files}"
    return {file.stem: file for file in files}


def inactive_files(cloud):
    """Return (host, volume) for each copy that a move is making or has left."""
    files = [*cloud.state.glob("sim/*/volumes/*.copy"), *cloud.state.glob("sim/*/volumes/.staging-*.*")]
    return sorted((file.parts[-3], file.name.removeprefix(".staging-")[:36]) for file in files)


def check_no_copies(cloud):
    """Check that each volume is one file, on the host that its row names. Use it when every move has ended."""
    cloud.until(lambda: not cloud.sql("SELECT uuid FROM volume_copies"), "the hosts have removed the spare copies")
    assert inactive_files(cloud) == []
    placed = dict(cloud.sql("SELECT id, host FROM volumes WHERE folder_id IS NOT NULL"))
    assert {key: file.parts[-3] for key, file in volume_files(cloud).items()} == placed
    assert {file.stem: file.parts[-3] for file in cloud.state.glob("sim/*/volumes/*.json")} == placed


def _domains(cloud):
    for folder in sorted(path for path in (cloud.state / "sim").glob("*") if path.is_dir()):
        for domain in cloud.domains(folder.name).values():
            yield folder.name, domain


def held_volumes(cloud):
    """Return (server, volume) for each volume that a domain runs or is defined with."""
    return {
        (domain["uuid"], volume)
        for _, domain in _domains(cloud)
        for xml in filter(None, (domain["xml"], domain["live_xml"]))
        for volume in volumes_of(xml)
    }


def check_exclusive(cloud):
    """Check that no volume is in two guests."""
    holders = Counter(volume for _, volume in held_volumes(cloud))
    assert not [volume for volume, count in holders.items() if count > 1], "a volume is in two guests"


def check_attachments(cloud, tolerated=()):
    """Check that the rows, the attachments and the guests agree. Use it at rest.

    ``tolerated`` has the (server, volume) pairs that a restore has made the database forget.
    """
    check_exclusive(cloud)
    rows = cloud.sql(
        "SELECT b.instance_uuid, b.volume_id, b.state, i.deleted, i.vm_state, i.host, i.stale_definition"
        " FROM block_devices b JOIN instances i ON i.uuid = b.instance_uuid"
        " WHERE NOT (b.volume_id IS NULL AND i.vm_state = 'building')"  # a create that waits has no new volumes yet
    )
    assert [row for row in rows if row[2] != "attached" or row[3]] == []
    recorded = {(row[0], row[1]) for row in rows}
    assert held_volumes(cloud) - recorded - set(tolerated) == set()
    attachments = cloud.sql("SELECT instance_uuid, volume_id, status, host FROM volume_attachments")
    assert {(each[0], each[1]) for each in attachments} == recorded
    domains = {(name, domain["uuid"]): domain for name, domain in _domains(cloud)}
    left = cloud.sql("SELECT instance_uuid, host FROM claims WHERE role = 'outgoing'")  # a revert needs that attachment
    left = set(left) - {(row[0], row[5]) for row in rows}
    for server, volume, _, _, vm_state, name, stale in rows:
        [(status, connected)] = (
            each[2:] for each in attachments if each[1] == volume and (server, each[3]) not in left
        )
        if vm_state == "building" and connected is not None:
            # It waits again after a failed attempt. That attachment keeps its volume until the next host has one.
            [(details,)] = cloud.sql(
                "SELECT details FROM builds WHERE instance_uuid = :id AND step = 'wait'", id=server
            )
            assert connected in json.loads(details)["failed_hosts"]
            assert (connected, server) not in domains
        else:
            assert connected == name
        assert status == "attached" or (status, name) == ("reserved", None)
        if (domain := domains.get((name, server))) and not stale:
            assert all(volume in volumes_of(xml) for xml in filter(None, (domain["xml"], domain["live_xml"])))
