"""Real libvirt, QEMU and firmware accept the topology that is generated for large GPUs."""

import json
import time
from dataclasses import replace

import pytest

from jetbridge.virt.guest import build_domain, parse_domain
from jetbridge.virt.guest.pci_layout import with_pci_layout
from jetbridge.virt.guest.sizing import with_address_space
from jetbridge.virt.guest.spec import Balloon, QemuArgument
from tests.unit.virt.test_guest_topology import EIGHT_GPUS, HOST, MIXED, guest_with


def virsh(host, command, guest):
    (host.folder / "guest.xml").write_text(build_domain(guest))
    host.run(f"virsh {command} --validate guest.xml")


def large_bars(devices):
    for device in devices:
        yield from (region["address"] for region in device["regions"] if region["size"] == 128 << 30)
        yield from large_bars(device.get("pci_bridge", {}).get("devices", ()))


@pytest.mark.timeout(600)
@pytest.mark.parametrize("firmware", ["efi", None], ids=["uefi", "bios"])
def test_firmware_maps_eight_128_gib_bars(host, firmware, request):
    guest = guest_with(EIGHT_GPUS, (0, 1), virt_type="qemu", firmware=firmware, secure_boot=firmware and False)
    guest = replace(guest, cpu=replace(guest.cpu, mode="maximum"), balloon=Balloon("none"))
    guest, _ = with_address_space(with_pci_layout(guest, EIGHT_GPUS), EIGHT_GPUS, replace(HOST, virt_type="qemu"))
    # QEMU's test device stands in for each GPU, on the GPU's port.
    stand_ins = [
        QemuArgument(word)
        for each in guest.hostdevs
        for word in (
            "-device",
            json.dumps({"driver": "pci-testdev", "membar": 128 << 30, "bus": f"pci.{each.guest_address.bus}"}),
        )
    ]
    virsh(
        host, "create", replace(guest, hostdevs=(), cell_memory=(), qemu_arguments=(*guest.qemu_arguments, *stand_ins))
    )
    request.addfinalizer(lambda: host.run("virsh destroy guest"))
    deadline, mapped = time.monotonic() + 240, set()
    while len(mapped) < 8 and time.monotonic() < deadline:
        time.sleep(2)
        buses = json.loads(host.run("""virsh qemu-monitor-command guest '{"execute": "query-pci"}'"""))["return"]
        mapped = {address for bus in buses for address in large_bars(bus["devices"]) if address > 0}
    assert len(mapped) == 8
    assert max(mapped) + (128 << 30) <= 1 << guest.cpu.address_bits


@pytest.mark.parametrize("machine", ["q35", "pc"])
def test_libvirt_keeps_the_addresses_of_cards_switches_and_nodes(host, machine):
    guest = with_pci_layout(guest_with(MIXED, (0, 1), virt_type="qemu", machine=machine), MIXED)
    virsh(host, "define", guest)
    defined = parse_domain(host.run("virsh dumpxml guest; virsh -q undefine guest"))
    placed = {each for each in guest.hostdevs if each.guest_address}
    assert placed
    assert placed <= set(defined.hostdevs)
