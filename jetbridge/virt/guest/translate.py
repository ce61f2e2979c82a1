"""Translates a server and its claimed resources into a guest definition. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from jetbridge.errors import InvalidConfiguration, PciDeviceUnsupportedHypervisor
from jetbridge.extra_specs.cpus import cpu_topology
from jetbridge.extra_specs.resolve import guest_settings
from jetbridge.extra_specs.settings import GuestSettings
from jetbridge.model.address_space import maps_all_bars
from jetbridge.model.guests.guest_warning import GuestWarning
from jetbridge.model.hardware_version import ORIGINAL, TUNED, VENDOR_LAYOUT
from jetbridge.model.peer_access import PEER_KEY
from jetbridge.model.server import Server
from jetbridge.numa.topology import GuestTopology, HostTopology
from jetbridge.pci.guest_tree import Facts, separated_for_atomics
from jetbridge.sentences.message import own
from jetbridge.virt.guest.bars import device_problems, machine_of
from jetbridge.virt.guest.cds import NO_DRIVES, GuestCds
from jetbridge.virt.guest.disks import disk_controllers, disks
from jetbridge.virt.guest.gpu_nodes import GpuNodes, recorded, with_nodes
from jetbridge.virt.guest.hostdevs import with_one_ramfb
from jetbridge.virt.guest.nics import GuestNic, tuned_element
from jetbridge.virt.guest.options import GuestOptions
from jetbridge.virt.guest.pci_layout import with_pci_layout
from jetbridge.virt.guest.peers import with_peer_access
from jetbridge.virt.guest.peripherals import with_load_port, with_peripherals
from jetbridge.virt.guest.placement import Placement, placement
from jetbridge.virt.guest.platform import with_cpu_tuning, with_features, with_firmware
from jetbridge.virt.guest.sizing import with_address_space, with_vcpu_support
from jetbridge.virt.guest.spec import (
    Controller,
    Cpu,
    CpuTopology,
    Disk,
    Filesystem,
    GuestSpec,
    Identity,
    Interface,
    MdevHostdev,
    PciHostdev,
)
from jetbridge.virt.guest.volumes import GuestVolume
from jetbridge.virt.storage import GuestFiles, HostPath

# host-passthrough: GPU drivers check the CPU model, and guests with devices are not live-migrated.
# Without KVM, `maximum` enables all that QEMU emulates. The default model is too old for current distributions.
_CPU_MODES = {"kvm": "host-passthrough", "qemu": "maximum"}
_NOT_XML = re.compile("[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]")
_MAX_PCIE_PORTS = 28


@dataclass(frozen=True)
class GuestDevices:
    """The devices that a guest gets. ``facts`` give their place and size on the host."""

    hostdevs: tuple[PciHostdev, ...] = ()
    mdevs: tuple[MdevHostdev, ...] = ()
    nics: tuple[GuestNic, ...] = ()
    facts: Facts = field(default_factory=dict)
    warnings: tuple[str, ...] = ()
    filesystems: tuple[Filesystem, ...] = ()
    roms: Mapping[str, str] = field(default_factory=dict)  # by host address
    gpu_nodes: GpuNodes = field(default_factory=dict)

    @property
    def located(self) -> Facts:
        """The facts with the GPUs' present nodes. A held device's row keeps its node when the host's firmware changes."""
        return {
            key: replace(each, numa_node=self.gpu_nodes.get(key, each.numa_node)) for key, each in self.facts.items()
        }

    @property
    def need_shared_memory(self) -> bool:
        """Whether a host process, such as a share's virtiofsd, needs access to the guest's memory."""
        return bool(self.filesystems) or any(nic.shares_memory for nic in self.nics)

    def __add__(self, other: GuestDevices) -> GuestDevices:
        return GuestDevices(
            self.hostdevs + other.hostdevs,
            self.mdevs + other.mdevs,
            self.nics + other.nics,
            {**other.facts, **self.facts},
            self.warnings + other.warnings,
            filesystems=self.filesystems + other.filesystems,
            roms={**self.roms, **other.roms},
            gpu_nodes={**self.gpu_nodes, **other.gpu_nodes},
        )


@dataclass(frozen=True)
class Translation:
    guest: GuestSpec
    warnings: tuple[GuestWarning, ...] = ()


def guest_spec(
    server: Server,
    *,
    image_properties: Mapping[str, str],
    devices: GuestDevices,
    topology: GuestTopology | None,
    host: HostTopology | None,
    files: GuestFiles,
    options: GuestOptions,
    settings: GuestSettings | None = None,
    volumes: Sequence[GuestVolume] = (),
    cds: GuestCds = NO_DRIVES,
) -> Translation:
    """Build the guest definition of ``server``.

    ``topology`` is as fitted by the claim to ``host``. ``settings`` defaults to those of the flavor and
    ``image_properties``.

    Raises ``PciDeviceUnsupportedHypervisor``, and ``NotSupported`` for a setting that cannot be honoured.
    """
    if devices.hostdevs and options.virt_type not in _CPU_MODES:
        raise PciDeviceUnsupportedHypervisor(type=options.virt_type)

    flavor = server.flavor
    settings = settings or guest_settings(flavor, image_properties)
    interfaces, nic_hostdevs = _nic_elements(devices.nics, settings, flavor.vcpus)
    shares_memory = devices.need_shared_memory
    placed = _placement(topology, host, options)
    tuned = server.hardware_version >= TUNED
    shape = CpuTopology(*cpu_topology(settings, flavor.vcpus, len(placed.cells), few_sockets=tuned))
    machine = settings.text("hw:machine_type", _default_machine(options.arch))
    drives = disks(files, settings, options.arch, volumes, cds)

    guest = GuestSpec(
        virt_type=options.virt_type,
        name=server.domain_name,
        uuid=server.uuid,
        title=_title(server),
        identity=_identity(server, devices.gpu_nodes),
        memory_kib=flavor.memory_mb * 1024,
        hugepages=placed.hugepages,
        memory_source="memfd" if shares_memory else None,
        memory_access="shared" if shares_memory else None,
        vcpus=flavor.vcpus,
        host_cpus=options.shared_cpus if topology is None else None,
        vcpu_pins=placed.vcpu_pins,
        emulator_cpus=placed.emulator_cpus,
        memory_nodes=placed.memory_nodes,
        cell_memory=placed.cell_memory,
        arch=options.arch,
        machine=machine,
        kernel=_text(files.kernel),
        initrd=_text(files.ramdisk),
        cmdline=_cmdline(settings, drives, options) if files.kernel else None,
        boot_device=_boot_device(files, drives),
        cpu=Cpu(
            _CPU_MODES.get(options.virt_type),
            shape,
            placed.cells,
            settings.address_mode or None,
            settings.number("hw:maxphysaddr_bits"),
        ),
        can_sleep=_can_sleep(server, options),
        disks=drives,
        controllers=(*disk_controllers(drives, settings), *_pcie_ports(options, machine)),
        interfaces=interfaces,
        hostdevs=(*devices.hostdevs, *nic_hostdevs),
        mdevs=with_one_ramfb(devices.mdevs),
        filesystems=devices.filesystems,
    )

    guest = _with_roms(guest, devices.roms)
    guest = with_firmware(guest, settings, options, _text(files.nvram))
    guest = with_features(guest, settings, options)
    guest = with_cpu_tuning(guest, settings)
    guest = with_peripherals(guest, settings, options, files.console_log)
    guest = with_load_port(guest, flavor, files.console_log)
    # The layout needs all devices, and peer access depends on the layout.
    guest = _laid_out(guest, devices, settings, options, server.hardware_version)
    guest, peer_warnings = _with_peers(guest, devices, settings, options, host)
    return Translation(guest, (*peer_warnings, *_warnings(guest, devices, settings, options)))


def _nic_elements(
    nics: Sequence[GuestNic], settings: GuestSettings, vcpus: int
) -> tuple[tuple[Interface, ...], tuple[PciHostdev, ...]]:
    """Return the NICs that libvirt defines as an ``<interface>``, and those that it defines as a ``<hostdev>``."""
    elements = [tuned_element(nic, settings, vcpus) for nic in nics]
    interfaces = tuple(each for each in elements if isinstance(each, Interface))
    hostdevs = tuple(each for each in elements if isinstance(each, PciHostdev))
    return interfaces, hostdevs


def _warnings(
    guest: GuestSpec, devices: GuestDevices, settings: GuestSettings, options: GuestOptions
) -> Iterator[GuestWarning]:
    for text in devices.warnings:
        yield GuestWarning("device-left-out", own(text), while_held=True)
    for problem in device_problems(guest, devices.facts, options.platform, options.qemu_version):
        yield problem.warning
    for text in settings.warnings:
        yield GuestWarning("setting-ignored", own(text))


def _laid_out(
    guest: GuestSpec, devices: GuestDevices, settings: GuestSettings, options: GuestOptions, version: int
) -> GuestSpec:
    """Place the devices. The guest gets its GPUs' nodes only if they cost it neither a usable GPU nor a virtual IOMMU."""
    plain = _with_devices_placed(with_vcpu_support(guest, options), devices.facts, options, version)
    host_nodes = sorted(set(devices.gpu_nodes.values()))
    divided = with_nodes(guest, len(host_nodes), settings) if host_nodes and options.x86 else None
    if divided is None:
        return plain
    divided = _with_devices_placed(with_vcpu_support(divided, options), devices.located, options, version, host_nodes)
    shows_nodes = any(each.node is not None for each in divided.controllers)
    return divided if shows_nodes and divided.iommu == plain.iommu else plain


def _with_devices_placed(
    guest: GuestSpec, facts: Facts, options: GuestOptions, version: int, host_nodes: Sequence[int] = ()
) -> GuestSpec:
    """Return the guest with its PCI tree and its address space."""
    if version >= VENDOR_LAYOUT and guest.pcie:
        facts = separated_for_atomics(facts)
    placed = with_address_space(with_pci_layout(guest, facts, host_nodes), facts, options)
    if version < VENDOR_LAYOUT or maps_all_bars(machine_of(placed, facts), options.platform):
        return placed
    # Expander buses take address space. Usable GPUs matter more than a true picture of the host's NUMA nodes.
    flat = {key: replace(each, numa_node=None, root_complex="") for key, each in facts.items()}
    return with_address_space(with_pci_layout(guest, flat), flat, options)


def _with_peers(
    guest: GuestSpec, devices: GuestDevices, settings: GuestSettings, options: GuestOptions, host: HostTopology | None
) -> tuple[GuestSpec, list[GuestWarning]]:
    if not settings.flag(PEER_KEY):
        return guest, []
    has_one_node = host is not None and len(host.cells) == 1
    return with_peer_access(guest, devices.located, options.qemu_version, host_has_one_node=has_one_node)


def _with_roms(guest: GuestSpec, roms: Mapping[str, str]) -> GuestSpec:
    return replace(
        guest,
        hostdevs=tuple(replace(each, rom_file=roms.get(str(each.source))) for each in guest.hostdevs),
        interfaces=tuple(replace(each, rom_file=roms.get(str(each.address))) for each in guest.interfaces),
    )


def _identity(server: Server, gpu_nodes: GpuNodes) -> Identity:
    return Identity(
        name=_xml_safe(server.display_name),
        flavor=_xml_safe(server.flavor.name),
        memory_mb=server.flavor.memory_mb,
        vcpus=server.flavor.vcpus,
        disk_gb=server.flavor.root_gb,
        user=server.user_id,
        project=server.project_id,
        image=server.image_ref or None,
        hardware_version=None if server.hardware_version == ORIGINAL else server.hardware_version,
        gpu_nodes=recorded(gpu_nodes),
    )


def _title(server: Server) -> str | None:
    """libvirt refuses a title of several lines."""
    return _xml_safe(server.display_name).replace("\n", " ") or None


def _xml_safe(text: str) -> str:
    return _NOT_XML.sub("?", text)


def _text(path: HostPath | None) -> str | None:
    return None if path is None else str(path)


def _can_sleep(server: Server, options: GuestOptions) -> bool | None:
    """A sleeping guest is unreachable, and keeps its devices. None leaves the choice to the hypervisor."""
    if server.hardware_version >= TUNED and options.x86:
        return False
    return None


def _boot_device(files: GuestFiles, drives: Sequence[Disk]) -> str | None:
    """A kernel needs no boot device, and libvirt refuses one beside the drives' own boot order."""
    if files.kernel or any(drive.boot_order for drive in drives):
        return None
    return "hd"


def _cmdline(settings: GuestSettings, drives: Sequence[Disk], options: GuestOptions) -> str:
    root = "vda" if drives and drives[0].bus == "virtio" else "sda"
    default = f"root=/dev/{root} console={'ttyAMA0' if options.arch == 'aarch64' else 'ttyS0'}"
    return _xml_safe(settings.text("os_command_line", default))


def _placement(topology: GuestTopology | None, host: HostTopology | None, options: GuestOptions) -> Placement:
    if topology is None:
        return Placement()
    cells = host.cells if host is not None else ()
    base_page_kb = min((pool.size_kb for cell in cells for pool in cell.pages), default=4)
    return placement(topology, {cell.id: cell.cpus for cell in cells}, options.shared_cpus, base_page_kb)


def _default_machine(arch: str) -> str:
    return "q35" if arch == "x86_64" else "virt"


def _pcie_ports(options: GuestOptions, machine: str) -> tuple[Controller, ...]:
    """Return the PCIe root ports, whose spares allow hot plug. Only machines with PCI Express have them."""
    pcie = (options.arch == "x86_64" and "q35" in machine) or (options.arch == "aarch64" and machine.startswith("virt"))
    if not pcie or options.num_pcie_ports == 0:
        return ()
    if not 0 < options.num_pcie_ports <= _MAX_PCIE_PORTS:
        raise InvalidConfiguration(
            reason=f"[libvirt]num_pcie_ports = {options.num_pcie_ports}: use 0 to {_MAX_PCIE_PORTS}"
        )
    return (Controller("pci", 0, "pcie-root"), *(Controller("pci", None, "pcie-root-port"),) * options.num_pcie_ports)
