"""Administrator actions for the randomised long-running tests: images, backups, renames and cleaning."""

import json
import shutil

import pytest

from jetbridge.service.backup import write_backup
from jetbridge.service.restore import restore_backup

PATCH = {"Content-Type": "application/openstack-images-v2.1-json-patch"}
OCTETS = {"Content-Type": "application/octet-stream"}
CLEANER = """#!/bin/sh
# Arguments: the host and the device. Fails while the host's file `broken` exists.
test ! -e "{folder}/broken-$1" &&
printf '{{"call": "cleaned", "device": "%s"}}\\n' "$2" >> "{state}/sim/$1/journal.jsonl"
"""


class Admin:
    def __init__(self, cloud, counts):
        self.cloud, self.counts = cloud, counts
        self.archive = cloud.folder / "backup.tar.gz"
        self.cleaner = cloud.folder / "cleaner"
        self.cleaner.write_text(CLEANER.format(folder=cloud.folder, state=cloud.state))
        self.cleaner.chmod(0o755)

    def _request(self, method, path, *allowed, **arguments):
        response = self.cloud.client.request(method, f"{self.cloud.url}{path}", **arguments)
        assert response.is_success or response.status_code in allowed, f"{method} {path}: {response.text}"
        return response

    def images(self):
        return self._request("GET", "/image/v2/images?limit=1000").json()["images"]

    def boot_image(self):
        """Return the newest active upload. Upload an image if there is none."""
        uploads = [each["id"] for each in self.images() if (each["name"], each["status"]) == ("upload", "active")]
        return uploads[0] if uploads else self.upload()

    def upload(self):
        body = {"name": "upload", "disk_format": "raw", "container_format": "bare"}
        image = self._request("POST", "/image/v2/images", json=body).json()["id"]
        self._request("PUT", f"/image/v2/images/{image}/file", content=b"x" * 512, headers=OCTETS)
        return image

    def edit(self, image):
        """Unprotect and rename the image, and try to replace its data."""
        for path, value in (("/protected", False), ("/name", "edited"), ("/disk_format", "raw")):
            change = json.dumps([{"op": "add", "path": path, "value": value}])
            self._request("PATCH", f"/image/v2/images/{image}", 403, 404, 409, content=change, headers=PATCH)
        self._request("PUT", f"/image/v2/images/{image}/file", 400, 404, 409, content=b"junk", headers=OCTETS)

    def delete(self, image):
        self.edit(image)
        response = self._request("DELETE", f"/image/v2/images/{image}", 404, 409)
        self.counts["images deleted" if response.is_success else "images kept"] += 1

    def back_up(self, with_images):
        self.archive.unlink(missing_ok=True)
        images = self.cloud.state / "images" if with_images else None
        for text in write_backup(self.archive, self.cloud.state, {}, images, lambda _: None, None).unfinished:
            self.counts[f"backed up {text.split()[0]}"] += 1

    def cancel_waiting(self):
        for (server,) in self.cloud.sql("SELECT instance_uuid FROM builds WHERE state = 'waiting' AND step = 'wait'"):
            self._request("DELETE", f"/jetbridge/v1/queue/{server}", 404, 409)

    def restore(self):
        """Restore the last backup. The service must be stopped."""
        restore_backup(self.archive, self.cloud.state, lambda _: None)
        self.archive.unlink()
        for replaced in self.cloud.state.glob("restore-*"):
            shutil.rmtree(replaced)

    def recover(self, disk, **options):
        path, body = f"/jetbridge/v1/disks/{disk['id']}/recover", {"host": disk["host"], **options}
        risks = self._request("POST", path, json={**body, "dry_run": True}).json()["risks"]
        self._request("POST", path, json={**body, "accept": risks})
        self.counts[f"recovered {disk['kind']}"] += 1

    def discard(self, disk):
        query = {"force": True, **({"host": disk["host"]} if disk["host"] else {})}
        self._request("DELETE", f"/jetbridge/v1/disks/{disk['id']}", 404, 409, params=query)

    def start_renamed(self, fleet, name):
        """Check that the service refuses to start after a simulated host is renamed. The service must be stopped."""
        link = self.cloud.state / "sim" / f"{name}.example.org"
        link.symlink_to(name)
        hosts = [{**each, "name": link.name} if each["name"] == name else each for each in fleet["hosts"]]
        self.cloud.write_fleet({**fleet, "hosts": hosts})
        with pytest.raises(AssertionError, match=f"is host {name} in the database"):
            self.cloud.start()
        self.cloud.process.join()
        link.unlink()
        self.cloud.write_fleet(fleet)

    def break_cleaner(self, host):
        (self.cloud.folder / f"broken-{host}").touch()

    def repair_cleaners(self):
        for flag in self.cloud.folder.glob("broken-*"):
            flag.unlink()
        for each in self._request("GET", "/jetbridge/v1/device-health").json()["devices"]:
            if "is not cleaned" in str(each):
                path = f"/jetbridge/v1/hosts/{each['host']}/devices/{each['address']}/clean"
                self.counts["cleaned again"] += self._request("POST", path, 404, 409, json={}).is_success
