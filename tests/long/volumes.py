"""The volume requests of the random operations, and the marker on each volume."""

from itertools import count

from jetbridge.virt.simulated.disks import read_data, write_data
from tests.system.volumes import Volume, check_attachments, held_volumes, new, volume_files

REFUSED = (400, 404, 409)
ONLINE_EXTEND_HEADERS = {"OpenStack-API-Version": "volume 3.42"}


class VolumeUser:
    """Checks that a volume keeps its marker until a user deletes it, or its server with delete_on_termination."""

    def __init__(self, cloud, counts):
        self._cloud, self._counts = cloud, counts
        self._numbers = count()
        self._written = {}
        self._forgotten = set()  # volumes that are attached to guests but missing from a restored database

    def _pick(self, number, condition=""):
        ids = self._cloud.sql(f"SELECT id FROM volumes {condition} ORDER BY created_at, id")
        return Volume(self._cloud, ids[number % len(ids)][0]) if ids else None

    def _count(self, what, response):
        assert response.is_success or response.status_code in REFUSED or "injected" in response.text, response.text
        self._counts[f"accepted volume {what}"] += response.is_success

    def mappings(self, kind, image):
        """Return the fields of a new server that has a volume of this kind."""
        if kind is None:
            return {}
        root = {"uuid": image, "boot_index": 0} if kind == "image" else {}
        return {"block_device_mapping_v2": [new(kind, delete_on_termination=True, **root)]}

    def do(self, what, number, guest):
        client, attached = self._cloud.client, "WHERE id IN (SELECT volume_id FROM block_devices)"
        if what == "create":
            self._count(what, client.post(f"{self._cloud.url}/volume/v3/volumes", json={"volume": {"size": 1}}))
        elif what == "attach" and guest and (volume := self._pick(number)):
            self._count(what, volume.attach(guest, delete_on_termination=number % 3 == 0))
        elif what == "detach" and (volume := self._pick(number, attached)):
            self._detach("WHERE volume_id = :id", id=volume.id)
        elif what == "extend" and (volume := self._pick(number)):
            self._count(
                what,
                client.post(
                    f"{volume.url}/action",
                    json={"os-extend": {"new_size": 2 + number % 3}},
                    headers=ONLINE_EXTEND_HEADERS,
                ),
            )
        elif what == "delete" and (volume := self._pick(number)):
            marker = self._written.pop(volume.id, None)
            self._count(what, response := client.delete(volume.url))
            if marker and not response.is_success:
                self._written[volume.id] = marker

    def _detach(self, condition="", **values):
        for server, volume in self._cloud.sql(
            f"SELECT instance_uuid, volume_id FROM block_devices {condition}", **values
        ):
            self._count("detach", self._cloud.client.delete(f"/servers/{server}/os-volume_attachments/{volume}"))

    def deleting(self, server):
        """Stop tracking the volumes that are deleted with this server. Call it before the delete."""
        query = "SELECT volume_id FROM block_devices WHERE instance_uuid = :server AND delete_on_termination"
        for (volume,) in self._cloud.sql(query, server=server):
            self._written.pop(volume, None)

    def restored(self):
        """Detach every volume that the database knows of. The guests keep the others until they are defined again."""
        self._forgotten |= held_volumes(self._cloud)
        self._detach()

    def check_attachments(self):
        check_attachments(self._cloud, self._forgotten)

    def renew_markers(self):
        """Check every marker, and write new ones. No operation may be in progress."""
        files = volume_files(self._cloud)
        for volume, marker in self._written.items():
            assert volume in files, f"volume {volume} is gone"
            assert read_data(files[volume]) == marker, f"volume {volume} lost its data"
            self._counts["volume markers read"] += 1
        for volume, file in files.items():
            self._written[volume] = marker = f"{volume} {next(self._numbers)}"
            write_data(file, marker)
