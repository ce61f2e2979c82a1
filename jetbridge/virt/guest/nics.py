"""Builds a NIC's XML for each VNIC type (https://libvirt.org/formatdomain.html#network-interfaces)."""

from __future__ import annotations

import copy
from dataclasses import dataclass, replace

from lxml import etree

from jetbridge.errors import GuestXmlInvalid
from jetbridge.extra_specs.settings import GuestSettings
from jetbridge.extra_specs.table import NIC_LIMITS
from jetbridge.pci.port import PHYSICAL_VNICS, VnicType
from jetbridge.virt.connection import NetworkInfo
from jetbridge.virt.guest import mapping
from jetbridge.virt.guest.address import read_address
from jetbridge.virt.guest.spec import PCI_HOSTDEV, Bandwidth, Interface, PciHostdev

ANTI_SPOOFING = "jetbridge-anti-spoofing"
"""The name of libvirt's network filter."""


@dataclass(frozen=True)
class GuestNic:
    """A NIC with its host-side details.

    ``address`` is the port's PCI function; with ``managed``, libvirt binds it to vfio-pci and back. ``path`` is what
    the guest uses instead of the function: the macvtap parent interface, the vDPA character device or the forwarder's
    socket. ``network`` is where a normal port is plugged. It is an Open vSwitch bridge if ``ovs_port``, the port's id,
    is set.
    """

    mac: str
    vnic_type: VnicType = VnicType.NORMAL
    address: str | None = None
    managed: bool = True
    vlan: int | None = None
    path: str | None = None
    network: NetworkInfo | None = None
    ovs_port: str | None = None
    tap: str | None = None
    mtu: int | None = None
    only_address: str | None = None  # the anti-spoofing filter drops packets from other addresses
    trusted: bool = False

    @property
    def shares_memory(self) -> bool:
        """Whether a host process needs access to the guest's memory."""
        return self.vnic_type is VnicType.VIRTIO_FORWARDER


_MAX_TAP_QUEUES = 256


def tuned_element(nic: GuestNic, settings: GuestSettings, vcpus: int) -> Interface | PciHostdev:
    """Return the NIC's element with the model, queues and bandwidth limits of the settings."""
    element = element_of(nic, settings.text("hw_vif_model", "virtio"))
    if isinstance(element, PciHostdev) or element.kind == "hostdev":
        return element
    if element.model == "virtio":
        queues = min(vcpus, _MAX_TAP_QUEUES) if settings.flag("hw:vif_multiqueue_enabled") else None
        element = replace(element, queues=queues, packed_ring=settings.flag("hw:virtio_packed_ring"))
    if element.kind in ("vdpa", "vhostuser"):
        return element  # their traffic bypasses the kernel, which enforces the limits
    return replace(element, inbound=_bandwidth(settings, "inbound"), outbound=_bandwidth(settings, "outbound"))


def _bandwidth(settings: GuestSettings, direction: str) -> Bandwidth | None:
    limits = {limit: settings.number(f"quota:vif_{direction}_{limit}") for limit in NIC_LIMITS}
    return Bandwidth(**limits) if limits["average"] else None


def element_of(nic: GuestNic, model: str = "virtio") -> Interface | PciHostdev:
    """``model`` applies to emulated NICs. Raises ``PciDeviceWrongAddressFormat``."""
    match nic.vnic_type:
        case VnicType.NORMAL:
            assert nic.network is not None
            return Interface(
                nic.network.kind,
                mac=nic.mac,
                network=nic.network.name if nic.network.kind == "network" else None,
                bridge=nic.network.name if nic.network.kind == "bridge" else None,
                port_kind="openvswitch" if nic.ovs_port else None,
                port_id=nic.ovs_port,
                tap=nic.tap,
                mtu=nic.mtu,
                filter=ANTI_SPOOFING if nic.only_address else None,
                filter_address=nic.only_address,
                model=model,
            )
        case VnicType.MACVTAP:
            return Interface("direct", mac=nic.mac, dev=nic.path, mode="passthrough", vlan=nic.vlan, model=model)
        case VnicType.VDPA:
            return Interface("vdpa", mac=nic.mac, dev=nic.path, model="virtio")
        case VnicType.VIRTIO_FORWARDER:
            return Interface(
                "vhostuser", mac=nic.mac, socket_kind="unix", socket=nic.path, mode="client", model="virtio"
            )
    assert nic.address is not None
    address = read_address(nic.address)
    if nic.vnic_type in PHYSICAL_VNICS:
        # The host can set the MAC and VLAN only of a VF. A PF keeps its own.
        return PciHostdev(managed=nic.managed, source=address)
    # A SmartNIC's own system sets the VLAN of remote-managed VFs.
    vlan = None if nic.vnic_type is VnicType.REMOTE_MANAGED else nic.vlan
    return Interface("hostdev", managed=nic.managed, mac=nic.mac, address=address, vlan=vlan)


def element_xml(element: Interface | PciHostdev) -> str:
    name = PCI_HOSTDEV if isinstance(element, PciHostdev) else "interface"
    return mapping.to_text(mapping.build(name, element))


def attached_xml(xml: str, mac: str, address: str | None) -> str | None:
    """Return a NIC's element from a domain's XML, for detaching it, or None if it is absent."""
    devices = mapping.read(xml).find("devices")
    if devices is None:
        raise GuestXmlInvalid(path="domain/devices", reason="is missing")
    element = find_nic(devices, mac, address)
    return None if element is None else mapping.to_text(_without_additions(element))


def find_nic(devices: etree._Element, mac: str, address: str | None) -> etree._Element | None:
    """Return the interface with this MAC address, or else the ``<hostdev>`` of the function at ``address``."""
    for element in devices.iterchildren("interface"):
        found = element.find("mac")
        if found is not None and (found.get("address") or "").lower() == mac.lower():
            return element
    for element in devices.iterchildren("hostdev"):
        is_pci = (element.get("mode"), element.get("type")) == ("subsystem", "pci")
        if address and is_pci and str(mapping.parse(PciHostdev, element).source) == address:
            return element
    return None


def _without_additions(element: etree._Element) -> etree._Element:
    """Copy the element without libvirt's additions. Its live and persistent guest addresses may differ."""
    copied = copy.deepcopy(element)
    copied.tail = None
    for name in ("alias", "address", "target"):
        for added in copied.findall(name):
            copied.remove(added)
    return copied


def host_backed_paths(xml: str) -> tuple[str, ...]:
    """Return the host interfaces (macvtap) and vDPA character devices that a domain uses. Their functions are in use."""
    devices = mapping.read(xml).find("devices")
    found = []
    if devices is not None:
        for element in devices.iterchildren("interface"):
            source = element.find("source")
            if source is not None and element.get("type") in ("direct", "vdpa") and source.get("dev"):
                found.append(str(source.get("dev")))
    return tuple(found)


def all_macs(xml: str) -> tuple[str, ...]:
    return tuple(mac.get("address", "").lower() for mac in mapping.read(xml).findall("devices/interface/mac"))


def macs_of(xml: str, network: str) -> set[str]:
    """Return the MAC addresses that any domain has on a libvirt network or bridge."""
    nics = mapping.read(xml).findall("devices/interface")
    on_network = (nic for nic in nics if any(network in source.values() for source in nic.findall("source")))
    return {mac.get("address", "").lower() for nic in on_network for mac in nic.findall("mac")}
