"""Gives a simulated guest state beside its root disk: firmware variables, a TPM and further disks."""

from pathlib import Path

from tests.system.support.cloud import hypervisor
from tests.system.support.moves import Guest, flavor, post

TPM = {"hw:tpm_version": "2.0"}
EPHEMERAL = {"OS-FLV-EXT-DATA:ephemeral": 1}


def boot_uefi(cloud, specs=TPM, **size):
    body = {"disk_format": "raw", "container_format": "bare", "hw_firmware_type": "uefi"}
    image = post(cloud, "/image/v2/images", body)["id"]
    headers = {"Content-Type": "application/octet-stream"}
    cloud.client.put(f"{cloud.url}/image/v2/images/{image}/file", content=bytes(512), headers=headers)
    guest = Guest(cloud, cloud.boot(flavor(cloud, specs, **size), imageRef=image, host="h1"))
    assert guest.wait_stable() == "ACTIVE", cloud.show(guest.id)
    return guest


def tpm_file(guest):
    return guest.cloud.state / "sim" / guest.host / "swtpm" / guest.id / "tpm2/tpm2-00.permall"


def firmware_state(guest):
    """The simulator gives every new TPM and variable store random content."""
    return guest.disk.with_name("nvram.fd").read_text(), tpm_file(guest).read_text()


def attach(guest, xml):
    [name] = guest.cloud.domains(guest.host)
    hypervisor(guest.cloud, guest.host).attach_device(name, xml)


def attach_disk(guest, path):
    Path(path).touch()
    attach(guest, f"<disk type='file' device='disk'><source file='{path}'/><target dev='vdb' bus='virtio'/></disk>")


def audit_text(cloud):
    return " ".join(each["text"] for each in cloud.client.get(f"{cloud.url}/jetbridge/v1/audit").json()["findings"])


def last_action_details(guest):
    actions = f"/servers/{guest.id}/os-instance-actions"
    request = guest.cloud.client.get(actions).json()["instanceActions"][0]["request_id"]
    found = guest.cloud.client.get(f"{actions}/{request}").json()["instanceAction"]["events"]
    return " ".join(each["details"] or "" for each in found)
