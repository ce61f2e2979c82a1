"""Decides whether a host can plug a port the way the Network service bound it."""

from __future__ import annotations

from jetbridge.errors import PortBindingFailed
from jetbridge.model.networks.network import Network, Plug, Port
from jetbridge.pci.port import VnicType

SUPPORTED = {
    VnicType.NORMAL: ("ovs", "bridge"),
    VnicType.DIRECT: ("hw_veb",),
    VnicType.MACVTAP: ("hw_veb",),
    VnicType.VDPA: ("hw_veb",),
    VnicType.DIRECT_PHYSICAL: ("hostdev_physical", "hw_veb"),
    VnicType.ACCELERATOR_DIRECT: ("hw_veb",),
    VnicType.ACCELERATOR_DIRECT_PHYSICAL: ("hostdev_physical", "hw_veb"),
    VnicType.REMOTE_MANAGED: ("ovs",),  # the DPU plugs the representor
    VnicType.VIRTIO_FORWARDER: ("vhostuser",),
}
"""The VIF types that a host can plug, by VNIC type."""


def check_binding(port: Port, host: str) -> None:
    """Raise ``PortBindingFailed`` if the binding failed or cannot be plugged as requested."""
    if reason := _refusal(port):
        raise PortBindingFailed(port=port.id, host=host, reason=reason)


def _refusal(port: Port) -> str | None:
    if port.vif_type in ("binding_failed", "unbound"):
        return f"its vif_type is {port.vif_type}. Check that Neutron has a live agent under this host name"
    supported = SUPPORTED[port.vnic_type]
    if port.vif_type not in supported:
        return (
            f"vif_type {port.vif_type} is not supported for a {port.vnic_type} port."
            f" Use a Neutron mechanism driver that binds it as {' or '.join(supported)}"
        )
    return None


def plug_of(port: Port, network: Network) -> Plug | None:
    """Describe the plug of a port that is bound to Open vSwitch. None: a DPU plugs it."""
    if port.vnic_type is not VnicType.NORMAL:
        return None
    return Plug(
        port_id=port.id,
        server_uuid=port.device_id,
        mac=port.mac,
        bridge=port.vif_details.get("bridge_name") or "br-int",
        hybrid=bool(port.vif_details.get("ovs_hybrid_plug")),
        mtu=network.mtu,
        datapath=port.vif_details.get("datapath_type") or "system",
    )
