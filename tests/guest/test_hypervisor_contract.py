"""The simulator and a real libvirtd behave alike when the host has a fault or a guest reaches a limit."""

from contextlib import closing
from dataclasses import replace
from pathlib import Path

import pytest

from jetbridge.errors import HypervisorError
from jetbridge.model.fleet import FleetDevice, FleetHost
from jetbridge.model.guests.load import REPORT_KEY, TAIL_BYTES
from jetbridge.model.space import GIB
from jetbridge.model.volume import LOCAL, VolumeConnection
from jetbridge.virt.children import PCI_DEVICES
from jetbridge.virt.device_state import responds
from jetbridge.virt.guest import GuestFiles, GuestOptions, build_domain
from jetbridge.virt.guest.pcie_ports import SPARE_PORTS, with_spare_ports
from jetbridge.virt.guest.volumes import GuestVolume
from jetbridge.virt.libvirt import LibvirtConnection, LocalHostFiles
from jetbridge.virt.nodedev import host_report, parse_node_device
from jetbridge.virt.simulated.connection import SimulatedConnection
from jetbridge.virt.simulated.machine import SimulatedMachine
from jetbridge.virt.simulated.sysfs import SimulatedHostFiles
from tests.unit.extra_specs.samples import guest_of

pytestmark = pytest.mark.ci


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


def nic(number):
    return f"""<interface type="network"><mac address="fa:16:3e:00:01:{number:02x}"/><source network="default"/>
        <model type="virtio"/></interface>"""


@pytest.mark.parametrize(("prepare", "spare"), [(with_spare_ports, SPARE_PORTS), (str, 1)], ids=["new", "older"])
@pytest.mark.parametrize("keys", [{}, {"hw:watchdog_action": "reset", "hw_qemu_guest_agent": "yes"}], ids=len)
def test_a_running_guest_takes_nics_until_its_spare_ports_are_used(hypervisor, prepare, spare, keys):
    connection, guest = (
        hypervisor.connection,
        guest_of(keys, 1, nics=(), files=GuestFiles(), options=GuestOptions("qemu")),
    )
    connection.define_domain(prepare(build_domain(replace(guest, memory_kib=64 * 1024))))
    try:
        connection.start_domain(guest.name)
        for number in range(spare):
            connection.attach_device(guest.name, nic(number))
        with pytest.raises(HypervisorError, match="No more available PCI slots"):
            connection.attach_device(guest.name, nic(spare))
        connection.destroy_domain(guest.name)
        connection.attach_device(guest.name, nic(spare))
        connection.start_domain(guest.name)
        assert connection.domain_xml(guest.name).count("<interface ") == spare + 1
    finally:
        connection.destroy_domain(guest.name)
        connection.undefine_domain(guest.name)


def test_a_running_guests_volume_grows_but_never_shrinks(hypervisor):
    connection, volume = hypervisor.connection, "00000000-0000-4000-8000-000000000001"
    Path(connection.volumes.path(volume)).parent.mkdir(0o711)
    connection.volumes.create(volume, 2, None)
    disk = GuestVolume(VolumeConnection(LOCAL, volume), 0, connection.volumes.path(volume))
    guest = guest_of({}, 1, nics=(), files=GuestFiles(), options=GuestOptions("qemu"), volumes=[disk])
    connection.define_domain(build_domain(replace(guest, memory_kib=64 * 1024)))
    try:
        connection.start_domain(guest.name)
        for size_gb in (3, 1):
            connection.resize_volume(guest.name, volume, size_gb * GIB)
            assert connection.volumes.size_gb(volume) == 3
    finally:
        connection.destroy_domain(guest.name)
        connection.undefine_domain(guest.name)


def test_a_running_guest_has_counters_and_its_reports_which_begin_anew_at_each_start(hypervisor):
    connection, folder = hypervisor.connection, "reporting"
    files = GuestFiles(console_log=connection.folders.path(folder) / "console.log")
    guest = guest_of({REPORT_KEY: "true"}, 1, nics=(), files=files, options=GuestOptions("qemu"))
    connection.folders.create(folder, guest.uuid)
    connection.define_domain(build_domain(replace(guest, memory_kib=64 * 1024)))
    runs = set()
    try:
        for _ in range(2):
            connection.load.reset_reports(folder)
            connection.start_domain(guest.name)
            with Path(guest.file_channels[0].path).open("a") as reports:
                reports.write("gpu 1 2 3\n" * 1000)
            counters = connection.load.counters({guest.uuid: folder})[guest.uuid]
            assert (counters.report_bytes, len(counters.reports)) == (10_000, TAIL_BYTES)
            assert counters.cpu_ns is not None
            runs.add(counters.run)
            connection.destroy_domain(guest.name)
        assert len(runs) == 2
        assert connection.load.counters({guest.uuid: folder}) == {}
    finally:
        connection.destroy_domain(guest.name)
        connection.undefine_domain(guest.name)
