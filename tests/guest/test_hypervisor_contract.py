"""The simulator and a real libvirtd behave alike when the host has a fault."""

from contextlib import closing
from dataclasses import replace

import pytest

from jetbridge.model.fleet import FleetDevice, FleetHost
from jetbridge.virt.children import PCI_DEVICES
from jetbridge.virt.device_state import responds
from jetbridge.virt.libvirt import LibvirtConnection, LocalHostFiles
from jetbridge.virt.nodedev import host_report, parse_node_device
from jetbridge.virt.simulated.connection import SimulatedConnection
from jetbridge.virt.simulated.machine import SimulatedMachine
from jetbridge.virt.simulated.sysfs import SimulatedHostFiles


class Simulated:
    def __init__(self, folder):
        devices = tuple(FleetDevice(f"0000:0{bus}:00.0", "10de", "1eb8") for bus in (1, 2))
        self.machine = SimulatedMachine(FleetHost("h1", 4, 4096, devices=devices), folder)
        self.connection, self.files = SimulatedConnection(self.machine), SimulatedHostFiles(self.machine)

    def set_dead(self, address, dead):
        spec = self.machine.spec
        devices = tuple(replace(each, off_bus=dead and each.address == address) for each in spec.devices)
        self.machine.apply(replace(spec, devices=devices))

    def listed_by_libvirt(self):
        return {node.pci.address for node in map(parse_node_device, self.machine.probe()) if node.pci}


class Real:
    """Real libvirt. A dead device is simulated by mounting 0xff bytes over its config space in the private host."""

    def __init__(self, host):
        self.host, self.files = host, LocalHostFiles(host.path("/"))
        self.connection = LibvirtConnection(host.uri, "h1", host.folder, files=self.files)

    def set_dead(self, address, dead):
        config = f"{PCI_DEVICES}/{address}/config"
        if not dead:
            self.host.run(f"umount {config}")
            return
        (self.host.folder / "ones").write_bytes(b"\xff" * 256)
        self.host.run(f"mount --bind ones {config}")
        self.host.stop_libvirtd()
        self.host.start_libvirtd()

    def listed_by_libvirt(self):
        names = self.host.run("virsh nodedev-list --cap pci").split()
        return {"{}:{}:{}.{}".format(*name.split("_")[1:]) for name in names}


@pytest.fixture(params=["simulator", "libvirt"])
def hypervisor(request, tmp_path):
    hypervisor = Simulated(tmp_path) if request.param == "simulator" else Real(request.getfixturevalue("host"))
    with closing(hypervisor.connection):
        yield hypervisor


def test_a_dead_function_that_libvirt_omits_is_still_reported(hypervisor):
    def reports():
        return {each["address"]: each for each in host_report(hypervisor.connection.node_devices(), hypervisor.files)}

    if not hypervisor.files.list_dir(PCI_DEVICES):
        pytest.skip("this machine has no PCI functions")
    before = reports()
    address = max(before)
    hypervisor.set_dead(address, True)
    assert hypervisor.listed_by_libvirt() == before.keys() - {address}
    assert reports() == before
    assert [each for each in before if not responds(each, hypervisor.files)] == [address]
    hypervisor.set_dead(address, False)
    assert reports() == before
