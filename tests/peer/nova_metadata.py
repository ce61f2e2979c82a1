"""Runs in Nova's environment, and prints the device metadata that Nova gives the guest that standard input describes.

Nova's database, libvirt and sysfs are replaced by that description.
"""

import json
import sys
from types import SimpleNamespace
from unittest import mock

from nova import objects
from nova.api.metadata import base
from nova.virt.libvirt import driver


def metadata_of(xml, ports, volumes):
    hypervisor = driver.LibvirtDriver.__new__(driver.LibvirtDriver)
    hypervisor._host = SimpleNamespace(get_guest=lambda _: SimpleNamespace(get_xml_desc=lambda: xml))
    instance = SimpleNamespace(uuid="", info_cache=SimpleNamespace(network_info=ports))
    interfaces = [objects.VirtualInterface(address=port["address"], tag=port["tag"]) for port in ports]
    mappings = [objects.BlockDeviceMapping(**volume) for volume in volumes]
    macs = {port["function"]: port["address"] for port in ports}
    with (
        mock.patch.object(objects.VirtualInterfaceList, "get_by_instance_uuid", return_value=interfaces),
        mock.patch.object(objects.BlockDeviceMappingList, "get_by_instance_uuid", return_value=mappings),
        mock.patch.object(objects.ShareMappingList, "get_by_instance_uuid", return_value=[]),
        mock.patch.object(driver.pci_utils, "get_mac_by_pci_address", lambda address, **_: macs[address]),
    ):
        instance.device_metadata = hypervisor._build_device_metadata(None, instance)
    metadata = base.InstanceMetadata.__new__(base.InstanceMetadata)
    metadata.instance = instance
    return metadata._get_device_metadata(base.OPENSTACK_VERSIONS[-1])


if __name__ == "__main__":
    objects.register_all()
    print(json.dumps([metadata_of(**guest) for guest in json.load(sys.stdin)]))
