"""The data invariant: the data of a server that nobody deleted or rebuilt can be found."""

from itertools import count
from pathlib import Path

from jetbridge.virt.simulated.disks import read_data, write_data
from tests.system.support.invariants import tables_of

ROOT_DISK = "disk"


class Markers:
    """Writes a new marker to each server's disk, and finds the last one again. Use it while the cloud is at rest."""

    def __init__(self, cloud):
        self._cloud = cloud
        self._numbers = count()
        self.written = {}  # by server; remove a server when a user deletes or rebuilds it
        self._displaced = set()
        self.found = 0

    def displaced(self, *servers):
        """An evacuation or a restore may have left the data on an unused disk. Without arguments, for every server."""
        self._displaced.update(servers or self.written)

    def unused_disks(self):
        return self._cloud.client.get(f"{self._cloud.url}/jetbridge/v1/disks").raise_for_status().json()["disks"]

    def check(self):
        """Return the unused disks that hold a displaced server's data. All other data must be on its server's disk."""
        servers, unused, wanted = {row["uuid"]: row for row in tables_of(self._cloud).servers}, self.unused_disks(), []
        for uuid, marker in self.written.items():
            self.found += 1
            in_place = uuid in servers and self._holds(self._own_disk(servers[uuid]), marker)
            assert in_place or uuid in self._displaced, f"server {uuid} lost its data: {servers.get(uuid)}"
            holders = [disk for disk in unused if disk["server"] == uuid and self._holds(self._path(disk), marker)]
            assert in_place or holders, f"the data of server {uuid} is on no disk: {servers.get(uuid)} {unused}"
            # After a restore, the guest may run on a copy from a resize that nobody has confirmed.
            wanted += [disk for disk in holders if disk["guest"] or not in_place][:1]
        self._displaced = {disk["server"] for disk in wanted}
        return wanted

    def are_in_place(self):
        """Like ``check``, but quicker: return False if a displaced server's data is not on its own disk."""
        servers = {row["uuid"]: row for row in tables_of(self._cloud).servers}
        self.found += len(self.written)
        for uuid, marker in self.written.items():
            if not (uuid in servers and self._holds(self._own_disk(servers[uuid]), marker)):
                assert uuid in self._displaced, f"server {uuid} lost its data: {servers.get(uuid)}"
                return False
        return True

    def write(self):
        """A revert discards what is written during an unconfirmed resize, so such a server keeps its old marker.

        So does one whose start waits between two hosts.
        """
        tables = tables_of(self._cloud)
        moving = {row["instance_uuid"] for row in tables.claims if row["role"] in ("incoming", "outgoing")}
        for server in tables.servers:
            if server["host"] and server["launched_at"] and server["uuid"] not in moving and server["image_ref"]:
                self.written[server["uuid"]] = marker = f"{server['uuid']} {next(self._numbers)}"
                write_data(self._own_disk(server), marker)

    def _own_disk(self, server):
        if server["host"] is None:
            listed = self._cloud.sql("SELECT status FROM images WHERE id = :id", id=server["shelved_image"])
            return self._cloud.state / "images" / server["shelved_image"] if listed == [("active",)] else None
        folder = server["folder"] or server["instance_name"] or f"instance-{server['id']:08x}"
        return self._path({"host": server["host"], "id": folder})

    def _path(self, disk):
        if disk["host"] is None:
            return self._cloud.state / "images" / disk["id"]
        return self._cloud.state / "sim" / disk["host"] / "guests" / disk["id"] / ROOT_DISK

    @staticmethod
    def _holds(path: Path | None, marker):
        """Raises ``FileNotFoundError`` if the disk is there and its base image is not."""
        if path is None or not path.exists():
            return False
        if path.name == ROOT_DISK:
            return read_data(path) == marker
        return path.read_bytes().rstrip(b"\0").endswith(marker.encode())
