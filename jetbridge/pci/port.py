"""Builds a network port's PCI request and binding profile.

The VNIC types are the ``binding:vnic_type`` values of the Network API (docs/concepts/networking.md).
"""

from __future__ import annotations

import enum
import json
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any

from jetbridge.pci.device import DeviceType, PciDevice
from jetbridge.pci.parsing import lenient_bool
from jetbridge.pci.request import NumaPolicy, PciRequest


class VnicType(enum.StrEnum):
    NORMAL = "normal"
    DIRECT = "direct"
    MACVTAP = "macvtap"
    VIRTIO_FORWARDER = "virtio-forwarder"
    DIRECT_PHYSICAL = "direct-physical"
    VDPA = "vdpa"
    REMOTE_MANAGED = "remote-managed"
    ACCELERATOR_DIRECT = "accelerator-direct"
    ACCELERATOR_DIRECT_PHYSICAL = "accelerator-direct-physical"


PHYSICAL_VNICS = frozenset({VnicType.DIRECT_PHYSICAL, VnicType.ACCELERATOR_DIRECT_PHYSICAL})
"""The types that pass a whole NIC, whose VLAN only the guest can set."""

ACCELERATOR_VNICS = frozenset({VnicType.ACCELERATOR_DIRECT, VnicType.ACCELERATOR_DIRECT_PHYSICAL})
"""VNIC types whose device comes from a device profile."""

DEVICE_VNICS = frozenset(VnicType) - ACCELERATOR_VNICS - {VnicType.NORMAL}
"""VNIC types that take one device from a PCI pool."""

UNBOUND_KEYS = (
    "pci_vendor_info",
    "pci_slot",
    "allocation",
    "arq_uuid",
    "physical_network",
    "card_serial_number",
    "vf_num",
    "pf_mac_address",
    "device_mac_address",
)
"""Binding profile keys that are removed on unbind. Others, such as ``capabilities``, stay because users also set them.
"""

_DEV_TYPES = {VnicType.DIRECT_PHYSICAL: DeviceType.PF, VnicType.VDPA: DeviceType.VDPA}


@dataclass(frozen=True)
class PortAttributes:
    """The port attributes that determine its PCI request.

    ``physical_network`` is None for an overlay network. ``profile`` is the ``binding:profile`` that the owner set.
    """

    port_id: str
    vnic_type: VnicType
    physical_network: str | None = None
    profile: Mapping[str, Any] = field(default_factory=dict)
    numa_policy: NumaPolicy | None = None


def request_of_port(port: PortAttributes, policy: NumaPolicy | None, new_id: Callable[[], str]) -> PciRequest | None:
    """Return the request for the port's device, or None if its VNIC type takes no device from a pool.

    ``policy`` comes from the flavor or image, and applies if the port has none. A null ``physical_network`` matches
    only devices that are explicitly tagged with null.
    """
    if port.vnic_type not in DEVICE_VNICS:
        return None
    properties: dict[str, str | None] = {
        "physical_network": port.physical_network,
        "remote_managed": str(port.vnic_type is VnicType.REMOTE_MANAGED),
    }
    if port.profile.get("trusted") is not None:
        properties["trusted"] = str(lenient_bool(port.profile["trusted"]))
    dev_type = _DEV_TYPES.get(port.vnic_type)
    if dev_type is not None:
        properties["dev_type"] = dev_type.value
    return PciRequest(
        request_id=new_id(),
        count=1,
        spec=(properties,),
        requester_id=port.port_id,
        numa_policy=port.numa_policy or policy,
    )


def binding_profile(device: PciDevice) -> dict[str, Any]:
    """Return the binding profile entries that describe a port's device.

    ``physical_network`` is the device_spec tag and may be null. Unknown optional values are omitted.
    """
    profile: dict[str, Any] = {
        "pci_vendor_info": f"{device.vendor_id}:{device.product_id}",
        "pci_slot": device.address,
        "physical_network": device.pool_tags.get("physical_network"),
    }
    if device.dev_type is DeviceType.VF:
        known = json.loads(device.extra_info.get("capabilities", "{}"))
        sriov = known.get("sriov", {})
        profile |= {name: sriov[name] for name in ("pf_mac_address", "vf_num") if sriov.get(name) is not None}
        if serial := known.get("vpd", {}).get("card_serial_number"):
            profile["card_serial_number"] = serial
        if known.get("network"):
            profile["capabilities"] = known["network"]
    elif device.dev_type is DeviceType.PF and device.extra_info.get("mac_address"):
        profile["device_mac_address"] = device.extra_info["mac_address"]
    return profile


def without_binding(profile: Mapping[str, Any]) -> dict[str, Any]:
    """Return the profile without the keys of a device binding."""
    return {name: value for name, value in profile.items() if name not in UNBOUND_KEYS}
