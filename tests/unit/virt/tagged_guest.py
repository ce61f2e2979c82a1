"""A guest with a NIC of every kind and two volumes."""

from dataclasses import replace

from jetbridge.model.block_device import BlockDevice
from jetbridge.model.server import NetworkRequest
from jetbridge.model.volume import LOCAL, VolumeConnection
from jetbridge.virt.guest import GuestOptions, build_domain
from jetbridge.virt.guest.volumes import GuestVolume
from tests.unit.virt.guests import FOLDER, NICS, SERVER, port_nics, translate


def tagged_guest(tagged=True, **port_fields):
    """Return the server, its NICs and its generated XML."""
    nics = [NICS[0], *(replace(nic, **port_fields) for nic in port_nics().values())]
    server = replace(
        SERVER,
        networks=tuple(NetworkRequest("n", nic.mac, nic.vnic_type.value if tagged else None) for nic in nics),
        volumes=(BlockDevice("b0", "v0", "/dev/sdb", 0, tag="data"), BlockDevice("b1", "v1", "/dev/sdc", 1)),
    )
    volumes = [GuestVolume(VolumeConnection(LOCAL, f"v{slot}"), slot, FOLDER / f"v{slot}") for slot in (0, 1)]
    guest = translate(server=server, nics=nics, volumes=volumes, options=GuestOptions(virt_type="qemu")).guest
    return server, nics, build_domain(guest)
