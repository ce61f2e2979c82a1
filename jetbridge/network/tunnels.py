"""Decides through which of a server's ports a tunnel may lead. Pure."""

from __future__ import annotations

from jetbridge.errors import Conflict
from jetbridge.model.server import NetworkRequest, Server
from jetbridge.pci.port import VnicType


def tunnel_nics(server: Server, *, neutron: bool) -> list[NetworkRequest]:
    """Return the normal ports on embedded networks, in order. Raises ``Conflict`` if there is none."""
    nics, refused = server.networks, f"Cannot open a tunnel to server {server.display_name}"
    if not nics:
        raise Conflict(f"{refused}: it has no port. Add one with `openstack server add network`.")
    if neutron:
        raise Conflict(f"{refused}: its ports belong to Neutron. Connect to its fixed or floating IP.")
    if normal := [nic for nic in nics if nic.vnic_type is VnicType.NORMAL]:
        return normal
    kinds = ", ".join(sorted({nic.vnic_type.value for nic in nics}))
    raise Conflict(
        f"{refused}: it has only SR-IOV ports ({kinds}), whose traffic bypasses the host."
        " Connect to its address, or add a normal port with `openstack server add network`."
    )
