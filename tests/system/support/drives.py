"""Requests that change a server's root disk and CDs, and what its simulated guest then has."""

import json
from pathlib import Path
from uuid import uuid4

from jetbridge.virt.guest import parse_domain
from tests.system.support.moves import post
from tests.unit.image.files import iso

GIB = 1024**3


def grow(guest, size_gb, **more):
    url = f"{guest.cloud.url}/jetbridge/v1/servers/{guest.id}/root-disk"
    return guest.cloud.client.put(url, json={"size_gb": size_gb}, **more)


def sizes(guest):
    """Return the GiB of the root disk in its file, in the API and in the claim."""
    [(claimed,)] = guest.cloud.sql(
        "SELECT disk_gb FROM claims WHERE instance_uuid = :uuid AND role = 'current'", uuid=guest.id
    )
    return json.loads(guest.disk.read_text())["size_gb"], guest.cloud.show(guest.id)["flavor"]["disk"], claimed


def add_iso(cloud, **fields):
    """Upload an ISO image that ends with its own ID."""
    body = {"name": uuid4().hex, "disk_format": "iso", "container_format": "bare", **fields}
    image = post(cloud, "/image/v2/images", body)["id"]
    url, headers = f"{cloud.url}/image/v2/images/{image}/file", {"Content-Type": "application/octet-stream"}
    cloud.client.put(url, content=iso()[: -len(image)] + image.encode(), headers=headers).raise_for_status()
    return image


def cd_mapping(image, **fields):
    return {"source_type": "image", "uuid": image, "device_type": "cdrom", **fields}


def insert(guest, image, **fields):
    url = f"{guest.cloud.url}/jetbridge/v1/servers/{guest.id}/cds"
    return guest.cloud.client.post(url, json={"image": image, **fields})


def eject(guest, **parameters):
    return guest.cloud.client.delete(f"{guest.cloud.url}/jetbridge/v1/servers/{guest.id}/cds", params=parameters)


def cds_in(guest):
    """Return the image whose data each CD drive of the guest has, or None. The config drive is left out."""
    drives = (each for each in parse_domain(guest.xml).disks if each.device == "cdrom")
    paths = [each.path for each in drives if not (each.path or "").endswith("disk.config")]
    return [path and Path(path).read_bytes()[-36:].decode() for path in paths]


def cd_files(guest):
    return list(guest.cloud.state.glob("sim/*/guests/instance-*/*.iso"))


WINDOWS = {
    "os_type": "windows",
    "hw_firmware_type": "uefi",
    "os_secure_boot": "required",
    "hw_tpm_version": "2.0",
    "hw_disk_bus": "sata",
    "hw_volume_bus": "sata",
    "hw_vif_model": "e1000e",
}


def delete_image(cloud, image):
    return cloud.client.delete(f"{cloud.url}/image/v2/images/{image}")


def audit(cloud):
    return cloud.client.get(f"{cloud.url}/jetbridge/v1/audit").json()["findings"]


RESUME_FAILS = {"fail": {"resume_domain": {"error": "cannot acquire state change lock"}}}
