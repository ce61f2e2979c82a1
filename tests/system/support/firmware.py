"""Images that boot both ways, and the firmware that a simulated guest has."""

from uuid import uuid4

from jetbridge.virt.guest import parse_domain
from tests.boot_disks import cloud_disk
from tests.system.support.moves import Guest, flavor, post


def add_image(cloud, data=None, disk_format="raw", **properties):
    """Upload an image as `openstack image create` does, without looking at it."""
    body = {"name": uuid4().hex, "disk_format": disk_format, "container_format": "bare", **properties}
    image = post(cloud, "/image/v2/images", body)["id"]
    url, headers = f"{cloud.url}/image/v2/images/{image}/file", {"Content-Type": "application/octet-stream"}
    cloud.client.put(url, content=data or cloud_disk(), headers=headers).raise_for_status()
    return image


def boot(cloud, image, specs, on="h1", **fields):
    guest = Guest(cloud, cloud.boot(flavor(cloud, specs), imageRef=image, host=on, **fields))
    assert guest.wait_stable() == "ACTIVE", cloud.show(guest.id).get("fault")
    return guest


def firmware(guest):
    return "uefi" if parse_domain(guest.xml).uefi else "bios"


def change_firmware(guest, wanted, **more):
    body = {"jetbridge:upgradeHardware": {"firmware": wanted, **more}}
    return guest.cloud.client.post(f"/servers/{guest.id}/action", json=body)
