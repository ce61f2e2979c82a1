"""Two display cards on two NUMA nodes in one guest, with real VFIO."""

import re
import shlex

from jetbridge.pci.guest_tree import DeviceFacts
from jetbridge.virt.guest import GuestSpec, PciHostdev, build_domain, read_address
from jetbridge.virt.guest.peers import with_peer_access
from jetbridge.virt.guest.spec import GuestAddress
from lab.guest import guest_kernel
from lab.hardware import VGPUS
from tests.lab.cloud import Guest, wait_for
from tests.lab.setups import Setup, alias, device_spec
from tests.system.support.gpu_layouts import seen_nodes

SETUP = Setup(
    name="several-gpus",
    sections={"pci": (*(device_spec(address=each.address) for each in VGPUS), alias("DISPLAY", VGPUS[0].ids))},
)
CLIQUE = '<qemu:property name="x-nv-gpudirect-clique"'
AS_NVIDIA = f'<qemu:property name="x-pci-vendor-id" type="unsigned" value="{0x10DE}"/>'
VENDOR_CAPABILITY = b"\x09"
CONFIG_SPACE, CAPABILITY = 0xB000_0000, 0xC8  # where SeaBIOS maps that of q35, and QEMU's offset in it


def test_each_guest_node_prefers_the_node_of_its_card(cloud, scenario):
    """a flavor without NUMA keys gets a node for each card, with its memory and vCPU on the card's host node"""
    scenario.device, machine, compute = f"2 x {VGPUS[0].name}", cloud.machine, cloud.sdk.compute
    flavor = compute.create_flavor(name="two-cards", ram=256, vcpus=2, disk=0)
    compute.create_flavor_extra_specs(flavor, {"pci_passthrough:alias": "DISPLAY:2"})
    image = cloud.sdk.image.find_image("guest").id
    server = compute.create_server(name="both", flavor_id=flavor.id, image_id=image, networks="none")
    assert cloud.settled(server.id).status == "ACTIVE", cloud.log()
    (guest := Guest(cloud, server.id)).wait_ready()
    assert seen_nodes(guest.xml()) == {0x42: 0, 0x83: 1}
    process = f"/proc/$(cat /run/libvirt/qemu/{guest.domain}.pid)"
    areas = re.findall(r"prefer:(\d) .* N\1=(\d+)", machine.run(f"cat {process}/numa_maps"))
    assert sorted(areas) == [("0", str(128 * 256)), ("1", str(128 * 256))]  # VFIO has pinned every page
    threads = re.findall(r"thread_id=(\d+)", machine.run(f"virsh qemu-monitor-command --hmp {guest.domain} info cpus"))
    allowed = [machine.run(f"grep Cpus_allowed_list /proc/{each}/status").split()[1] for each in threads]
    assert allowed == ["0", "1"]
    scenario.evidence.append("128 MiB and one vCPU on each node")


def test_qemu_shows_the_guest_each_cards_clique(cloud, scenario):
    """libvirt and QEMU accept the peer property, on cards that QEMU is told to take for NVIDIA's"""
    scenario.device, machine = f"2 x {VGPUS[0].name}", cloud.machine
    slots = dict(zip((each.address for each in VGPUS), (0x10, 0x11), strict=True))
    hostdevs = tuple(
        PciHostdev(managed=True, source=read_address(address), guest_address=GuestAddress(0, slot))
        for address, slot in slots.items()
    )
    plain = GuestSpec(
        virt_type="qemu",
        name="peers",
        uuid="9eee5000-0000-4000-8000-000000000000",
        memory_kib=64 * 1024,
        vcpus=1,
        kernel=str(guest_kernel()),
        hostdevs=hostdevs,
    )
    facts = dict.fromkeys(slots, DeviceFacts(0, base_class="0x03", vendor_id="10de", product_id="1db6"))
    xml = build_domain(with_peer_access(plain, facts, 0, host_has_one_node=True)[0])

    def create(document):
        return machine.attempt(f"printf %s {shlex.quote(document)} >/tmp/p.xml; virsh create --validate /tmp/p.xml")

    def capabilities():
        dump = "virsh qemu-monitor-command --hmp peers xp /8bx {:#x}"
        dumps = [machine.run(dump.format(CONFIG_SPACE + (slot << 15) + CAPABILITY)) for slot in slots.values()]
        found = [bytes.fromhex("".join(re.findall(r" 0x(\w\w)", each))) for each in dumps]
        return found if all(each.startswith(VENDOR_CAPABILITY) for each in found) else None

    assert "NVIDIA GPUDirect Clique ID: invalid device vendor" in create(xml)[1]
    try:
        code, printed = create(xml.replace(CLIQUE, AS_NVIDIA + CLIQUE))
        assert code == 0, printed
        assert [each[3:] for each in wait_for("the firmware has run", capabilities)] == [b"P2P\0\0"] * 2
    finally:
        machine.run("virsh destroy peers", check=False)
    scenario.evidence.append("both cards have the capability P2P, with clique 0")
