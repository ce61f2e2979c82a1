"""Releases a server, and reads what it still holds."""

from tests.system.support.moves import KINDS, Guest

RELEASE_ON_STOP = {"jetbridge:release_on_stop": "true"}


def footprint(guest):
    return guest.cloud.show(guest.id).get("jetbridge:footprint", "full")


def boot_and_release(cloud, specs=KINDS["pci"], port=None, **size):
    guest = Guest.boot(cloud, specs | RELEASE_ON_STOP, port, **size)
    guest.do("os-stop")
    return guest


def refusal(guest, action, argument=None):
    response = guest.cloud.client.post(f"/servers/{guest.id}/action", json={action: argument})
    assert response.status_code == 409, response.text
    return response.json()["conflictingRequest"]["message"]


def hypervisor(cloud):
    return cloud.hypervisor("h1")


def domain(guest):
    return guest.cloud.show(guest.id)["OS-EXT-SRV-ATTR:instance_name"]
