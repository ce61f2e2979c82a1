"""Builds the ``devices`` of a config drive's meta_data.json, by which a guest finds a tagged device or a port's VLAN."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from jetbridge.model.server import Server
from jetbridge.pci.port import PHYSICAL_VNICS, VnicType
from jetbridge.virt.guest import mapping
from jetbridge.virt.guest.nics import GuestNic, find_nic
from jetbridge.virt.guest.volumes import volume_of
from jetbridge.virt.xml import Element

_NAMED_DISK_BUSES = ("scsi", "ide", "usb")


def has_device_metadata(server: Server) -> bool:
    """Return whether the server may have a device to describe. A normal port's VLAN is hidden from the guest."""
    if any(volume.tag for volume in server.volumes):
        return True
    return any(nic.tag or nic.vnic_type is not VnicType.NORMAL for nic in server.networks)


def device_metadata(server: Server, nics: Sequence[GuestNic], domain_xml: str | None) -> list[dict[str, Any]]:
    """Describe the tagged volumes, and the NICs that have a tag or a VLAN.

    ``domain_xml`` is libvirt's own, which has the addresses in the guest. Without it, no device has a bus.
    """
    devices = mapping.read(domain_xml or "<domain><devices/></domain>").findall("devices")[0]
    disks = {volume_of(disk): disk for disk in devices.findall("disk")}
    described: list[dict[str, Any]] = [
        {"type": "disk", "serial": volume.volume_id, "tags": [volume.tag], **_location(disks.get(volume.volume_id))}
        for volume in server.attached_volumes
        if volume.tag
    ]
    tags = {nic.mac: nic.tag for nic in server.networks if nic.tag}
    for nic in nics:
        facts: dict[str, Any] = {}
        if nic.mac in tags:
            facts["tags"] = [tags[nic.mac]]
        if nic.vlan is not None:
            facts["vlan"] = nic.vlan
        if facts:
            trusted = nic.trusted and nic.vnic_type not in PHYSICAL_VNICS
            location = _location(find_nic(devices, nic.mac, nic.address))
            described.append({"type": "nic", "mac": nic.mac, "vf_trusted": trusted, **facts, **location})
    return described


def _location(device: Element | None) -> dict[str, str]:
    if device is None:
        return {"bus": "none", "address": "none"}
    if (address := device.find("address[@type='pci']")) is not None:
        domain, bus, slot, function = (int(address.get(part, "0"), 0) for part in ("domain", "bus", "slot", "function"))
        return {"bus": "pci", "address": f"{domain:04x}:{bus:02x}:{slot:02x}.{function:x}"}
    buses = (target.get("bus", "") for target in device.findall("target"))
    return {"bus": next((bus for bus in buses if bus in _NAMED_DISK_BUSES), "none"), "address": "none"}
