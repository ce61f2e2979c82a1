"""The config drive's device metadata, compared with Nova's for the same guest."""

import json
import subprocess
from itertools import product
from pathlib import Path

from lxml import etree

from jetbridge.pci.port import VnicType
from jetbridge.virt.device_metadata import device_metadata
from tests.peer.process import PYTHON
from tests.unit.virt.tagged_guest import tagged_guest


def with_addresses(xml):
    """Give the PCI devices addresses, as libvirt does. tests/guest/test_definitions.py has libvirt's own."""
    root = etree.fromstring(xml)
    devices = root.xpath("(devices/interface | devices/hostdev | devices/disk[target/@bus='virtio'])[not(address)]")
    for bus, device in enumerate(devices, 0x20):
        etree.SubElement(device, "address", type="pci", domain="0x0000", bus=hex(bus), slot="0x00", function="0x0")
    return etree.tostring(root, encoding="unicode")


def for_nova(server, nics, xml):
    ports = [
        {
            "address": nic.mac,
            "tag": request.tag,
            "function": nic.address,
            "details": {} if nic.vlan is None else {"vlan": str(nic.vlan)},
            "profile": {"trusted": "true"} if nic.trusted else {},
        }
        for nic, request in zip(nics, server.networks, strict=True)
    ]
    targets = {disk.findtext("serial"): disk.find("target").get("dev") for disk in etree.fromstring(xml).iter("disk")}
    volumes = [
        {"volume_id": each.volume_id, "tag": each.tag, "device_name": targets[each.volume_id]}
        for each in server.volumes
    ]
    return {"xml": xml, "ports": ports, "volumes": volumes}


def by_identity(devices):
    return {each.get("mac") or each["serial"]: each for each in devices}


def test_every_kind_of_port_is_described_as_nova_does():
    guests = []
    for tagged, vlan, trusted in product((True, False), (42, 0, None), (True, False)):
        server, nics, xml = tagged_guest(tagged, vlan=vlan, trusted=trusted)
        assert {nic.vnic_type for nic in nics} == set(VnicType)
        guests.append((server, nics, with_addresses(xml)))
    question = json.dumps([for_nova(*guest) for guest in guests])
    answer = subprocess.check_output([PYTHON, Path(__file__).with_name("nova_metadata.py")], input=question, text=True)
    for (server, nics, xml), described in zip(guests, json.loads(answer), strict=True):
        ours, novas = by_identity(device_metadata(server, nics, xml)), by_identity(described)
        for nic in nics:
            if nic.vnic_type.endswith("physical") and nic.mac in novas:
                assert novas[nic.mac].pop("address") == nic.address  # the host's, which the guest cannot use
                assert ours[nic.mac].pop("address") != nic.address
        assert ours == novas
