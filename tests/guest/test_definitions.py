"""Generated guests on libvirt's real QEMU driver, and the simulator's agreement with it."""

import random
from contextlib import closing
from dataclasses import replace

import pytest
from lxml import etree

from jetbridge.errors import HypervisorError, NotSupported
from jetbridge.extra_specs.resolve import guest_settings
from jetbridge.extra_specs.traits import SECURE_BOOT, required_traits
from jetbridge.virt.capabilities import host_resources, machine_types
from jetbridge.virt.device_metadata import device_metadata
from jetbridge.virt.guest import GuestOptions, MdevHostdev, build_domain
from jetbridge.virt.guest.layout import layout_of
from jetbridge.virt.guest.pcie_ports import SPARE_PORTS, free_ports, is_pcie, with_spare_ports
from jetbridge.virt.guest.regenerate import keep_layout, keep_moved_layout, with_offered_machine, with_released_devices
from jetbridge.virt.guest.spec import CpuTopology, Iommu, Tpm
from jetbridge.virt.guest.vacate import vacated
from jetbridge.virt.host_traits import host_traits
from jetbridge.virt.libvirt.connection import LibvirtConnection
from tests.guest.hardware import machine_and_addresses
from tests.unit.extra_specs.samples import ALL_FILES, flavor_and_image_properties, guest_of, random_keys
from tests.unit.virt.fleets import open_simulated_host
from tests.unit.virt.guests import FILES, FOLDER, MDEVS, NICS, device, port_nics, request, translate
from tests.unit.virt.tagged_guest import tagged_guest

pytestmark = pytest.mark.timeout(900)
EMULATED = GuestOptions(virt_type="qemu")
MANY_FILES = replace(ALL_FILES, kernel=None, **{name: FOLDER / name for name in ("swap_disk", "ephemeral_disk", "iso")})


@pytest.fixture(scope="module")
def libvirt(host):
    with closing(LibvirtConnection(host.uri, "gpubox", host.folder)) as connection:
        yield connection


@pytest.fixture(scope="module")
def traits(libvirt):
    resources = host_resources(libvirt.capabilities(), None, None)
    return host_traits(
        resources, libvirt.guest_cpu_features("qemu"), libvirt.domain_capabilities("qemu"), libvirt.version(), "qemu"
    )


def test_traits_include_firmware_tpm_and_features_implied_by_the_cpu_model(traits):
    assert traits >= {SECURE_BOOT, "COMPUTE_SECURITY_TPM_2_0", "HW_CPU_X86_SSE2", "HW_CPU_X86_AESNI"}


def random_parts(rng):
    gpus = tuple(device(f"0000:8{index}:00.0", "r") for index in range(rng.randrange(4)))
    return {
        "requests": (request("r", len(gpus)),) if gpus else (),
        "devices": gpus,
        "vgpus": rng.choice(
            [(), (MdevHostdev(uuid=MDEVS[0]),), (MdevHostdev(uuid=MDEVS[0], display=True, ramfb=True),)]
        ),
        "nics": rng.sample([*NICS, *port_nics().values()], rng.randrange(4)),
        "files": rng.choice([FILES, ALL_FILES, MANY_FILES]),
        "options": replace(EMULATED, num_pcie_ports=rng.choice([0, 8]), vnc=rng.random() < 0.5, secure_boot=True),
    }


def pci_addresses(libvirt, name):
    found = etree.fromstring(libvirt.domain_xml(name)).findall("devices/*/address[@type='pci']")
    return {(each.getparent().tag, *map(each.get, ("bus", "slot", "function"))) for each in found}


def canonical(xml):
    return etree.canonicalize(xml, strip_text=True)


def test_every_accepted_combination_is_defined_and_regenerated_in_place(libvirt, traits, tmp_path):
    simulator, _ = open_simulated_host(tmp_path, "vcpus: 4")
    rng, defined, refusals = random.Random(27), 0, {}
    while defined < 60:
        written, parts = random_keys(rng, 12), random_parts(rng)
        try:
            guest = guest_of(written, **parts)
        except NotSupported:
            continue
        if not required_traits(guest_settings(*flavor_and_image_properties(written))) <= traits:
            continue
        defined += 1
        simulator.define_domain(build_domain(guest))
        newer = guest_of(written, **{**parts, "options": replace(parts["options"], vnc=True, num_pcie_ports=12)})
        try:
            libvirt.define_domain(build_domain(guest))
            before = pci_addresses(libvirt, guest.name)
            libvirt.define_domain(keep_layout(build_domain(newer), libvirt.domain_xml(guest.name)))
            assert before <= pci_addresses(libvirt, guest.name), written
            layout = layout_of(libvirt.domain_xml(guest.name), None)
            libvirt.define_domain(with_spare_ports(keep_moved_layout(build_domain(newer), layout, {})))
            assert before <= pci_addresses(libvirt, guest.name), written
            libvirt.define_domain(with_spare_ports(build_domain(guest)))
            laid_out = libvirt.domain_xml(guest.name)
            assert not is_pcie(root := etree.fromstring(laid_out)) or free_ports(root) >= SPARE_PORTS, written
            assert canonical(with_spare_ports(laid_out)) == canonical(laid_out), written
        except HypervisorError as error:
            refusals[error.message] = written
    assert refusals == {}


@pytest.mark.parametrize(("foreign", "own"), [("pc-i440fx-rhel7.6.0", "pc-i440fx-"), ("pc-q35-rhel9.4.0", "pc-q35-")])
def test_another_distributions_machine_type_is_replaced_by_one_that_libvirt_defines(libvirt, foreign, own):
    xml = build_domain(guest_of({"hw:machine_type": foreign}, options=EMULATED))
    with pytest.raises(HypervisorError, match="machine type"):
        libvirt.define_domain(xml)
    libvirt.define_domain(with_offered_machine(xml, machine_types(libvirt.capabilities(), "x86_64")))
    assert etree.fromstring(libvirt.domain_xml(PLAIN.name)).find("os/type").get("machine").startswith(own)


@pytest.mark.parametrize(("alias", "version"), [("q35", "pc-q35-6.2"), ("pc", "pc-i440fx-6.2")])
def test_a_guest_whose_nics_changed_keeps_its_addresses_through_a_release_and_a_move(libvirt, alias, version):
    def generated(machine, nics):
        gpus = tuple(device(f"0000:8{index}:00.0", "r") for index in range(2))
        parts = {"requests": (request("r", 2),), "devices": gpus, "nics": nics, "options": EMULATED}
        return build_domain(guest_of({"hw:machine_type": machine}, **parts))

    def define(xml):
        libvirt.define_domain(xml)
        return libvirt.domain_xml(PLAIN.name, defined=True)

    first = define(with_spare_ports(generated(version, NICS[:2])))
    before, new = define(keep_layout(generated(version, NICS[1:2]), first)), generated(alias, NICS[1:2])
    expected, released = machine_and_addresses(before), define(vacated(before, ()))
    assert all(a != b for a, b in zip(machine_and_addresses(define(new)), expected, strict=True))
    assert machine_and_addresses(define(keep_layout(new, released))) != expected
    assert machine_and_addresses(define(keep_layout(new, with_released_devices(new, released, before)))) == expected
    for source in (before, released):
        moved = keep_moved_layout(new, layout_of(source, before), machine_types(libvirt.capabilities(), "x86_64"))
        assert machine_and_addresses(define(with_spare_ports(moved))) == expected


@pytest.mark.parametrize("files", [FILES, ALL_FILES, MANY_FILES], ids=["disk", "kernel", "iso"])
def test_an_aarch64_guest_is_defined(libvirt, files):
    guest = guest_of({}, files=files, options=replace(EMULATED, arch="aarch64", vnc=True))
    libvirt.define_domain(build_domain(guest))
    assert "aarch64" in libvirt.domain_xml(guest.name)


def test_hyperv_enlightenments_are_defined(libvirt):
    guest = guest_of({"os_type": "windows", "hw:hide_hypervisor_id": "true"})
    libvirt.define_domain(build_domain(replace(guest, virt_type="qemu", cpu=None)))
    assert "<vendor_id state='on'" in libvirt.domain_xml(guest.name)


PLAIN = guest_of({}, options=EMULATED)


@pytest.mark.parametrize(
    "changes",
    [
        {"machine": "virt"},
        {"machine": "pc-q35-99.0"},
        {"vcpus": 256, "cpu": replace(PLAIN.cpu, topology=CpuTopology(256, 1, 1))},
        {"disks": (replace(PLAIN.disks[0], bus="ide", target="hda"),)},
        {"iommu": Iommu("smmuv3")},
        {"iommu": Iommu("intel"), "machine": "pc"},
        {"iommu": Iommu("intel", interrupt_remapping=True)},
        {"tpm": Tpm("tpm-crb", "1.2")},
    ],
    ids="-".join,
)
def test_the_simulator_refuses_what_libvirt_refuses(libvirt, tmp_path, changes):
    for connection in (libvirt, open_simulated_host(tmp_path, "vcpus: 4")[0]):
        with pytest.raises(HypervisorError, match=r"^define_domain failed"):
            connection.define_domain(build_domain(replace(PLAIN, **changes)))


def test_the_device_metadata_has_the_addresses_that_libvirt_chose(libvirt):
    server, nics, generated = tagged_guest()
    libvirt.define_domain(generated)
    xml = libvirt.domain_xml(server.domain_name, defined=True)
    described = {each.get("mac"): each for each in device_metadata(server, nics, xml)}
    for nic in nics:
        host_bus = nic.address[5:7] if nic.vnic_type.endswith("physical") else ""
        path = f"devices/*[mac/@address='{nic.mac}' or source/address/@bus='0x{host_bus}']/address"
        (address,) = etree.fromstring(xml).xpath(path)
        assert described[nic.mac]["address"] == "{domain}:{bus}:{slot}.{function}".format_map(address.attrib).replace(
            "0x", ""
        )
    assert len({described[nic.mac]["address"] for nic in nics}) == len(nics)


def test_libvirt_accepts_the_iommu_of_a_new_guest(libvirt):
    guest = translate(image_properties={"hw_viommu_model": "intel"}, options=EMULATED).guest
    libvirt.define_domain(build_domain(guest))
    assert "iotlb='on'" in libvirt.domain_xml(guest.name)
