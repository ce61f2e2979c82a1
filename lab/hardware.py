"""L1's hardware: the devices that QEMU emulates, and their PCI addresses in L1.

A device's address depends on its slot and, behind a root port, on the order in which L1's firmware numbers the buses.
Add a new root port last on its expander, so that the other addresses stay. They are checked once L1 is up.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path


@dataclass(frozen=True)
class Device:
    """``node`` is None if the firmware reports no NUMA node. ``driver`` is L1's driver before any passthrough."""

    name: str
    address: str
    ids: str
    driver: str | None
    node: int | None = None
    mac: str | None = None

    @property
    def qemu_id(self) -> str:
        """The id by which QEMU's monitor unplugs and plugs the device."""
        return "d" + "".join(character for character in self.address if character.isalnum())


EDU = Device("edu", "0000:00:06.0", "1234:11e8", None)
KEPT = Device("82544GC", "0000:00:0a.0", "8086:100c", "e1000", mac="52:54:00:00:00:0a")
UNMANAGED = Device("82545EM", "0000:00:0b.0", "8086:100f", "e1000", mac="52:54:00:00:00:0b")
GROUP = (
    Device("82540EM", "0000:01:01.0", "8086:100e", "e1000", mac="52:54:00:00:01:01"),
    Device("82540EM", "0000:01:02.0", "8086:100e", "e1000", mac="52:54:00:00:01:02"),
)
"""These share an IOMMU group, because the IOMMU sees only the bridge of a conventional PCI bus."""
ACCELERATOR = Device("82540EM", "0000:00:0c.0", "8086:100e", "e1000", mac="52:54:00:00:00:0c")
"""Reserved for the accelerator service, because a function belongs to one device model at a time."""
NIC0 = Device("82574L", "0000:41:00.0", "8086:10d3", "e1000e", 0, "52:54:00:00:00:41")
NIC1 = Device("82574L", "0000:81:00.0", "8086:10d3", "e1000e", 1, "52:54:00:00:00:81")
NVME = Device("NVMe", "0000:82:00.0", "1b36:0010", "nvme", 1)
NVME_SERIAL = "LABNVME0"
NVME_VFS = ("0000:82:00.1", "0000:82:00.2")
VGPUS = (
    Device("vGPU card", "0000:42:00.0", "1234:1111", "labvgpu", 0),
    Device("vGPU card", "0000:83:00.0", "1234:1111", "labvgpu", 1),
)
"""Display cards with mdev types ``labvgpu-1`` (4 instances) and ``labvgpu-2`` (2), which can be mixed.

A guest sees an mdev as a serial card. The kernel's sample offers the same as ``mtty-1`` and ``mtty-2``, but its parent
is not a PCI device.
"""
CARD = (
    Device("two-function display", "0000:84:00.0", "1af4:1050", "virtio-pci", 1),
    Device("its input function", "0000:84:00.1", "1af4:1052", "virtio-pci", 1),
)
"""Stands in for a consumer GPU and its audio function."""

ALL = (EDU, KEPT, UNMANAGED, *GROUP, ACCELERATOR, NIC0, NIC1, NVME, *VGPUS, *CARD)


def nic(device: Device, model: str, **place: str) -> dict[str, str]:
    """Return a NIC's properties for QEMU's command line or monitor. It has no boot ROM, which guests would run."""
    wire = f"wire-{device.qemu_id}"
    return {"driver": model, "id": device.qemu_id, "netdev": wire, "mac": device.mac or "", "romfile": "", **place}


NICS = {
    KEPT: nic(KEPT, "e1000-82544gc", bus="pcie.0", addr="0xa"),
    UNMANAGED: nic(UNMANAGED, "e1000-82545em", bus="pcie.0", addr="0xb"),
    GROUP[0]: nic(GROUP[0], "e1000", bus="conventional", addr="1"),
    GROUP[1]: nic(GROUP[1], "e1000", bus="conventional", addr="2"),
    ACCELERATOR: nic(ACCELERATOR, "e1000", bus="pcie.0", addr="0xc"),
    NIC0: nic(NIC0, "e1000e", bus="port1"),
    NIC1: nic(NIC1, "e1000e", bus="port2"),
}


def device_options(folder: Path) -> list[str]:
    """Return QEMU's device options. The NVMe controller's disk is created in ``folder``."""
    disk = folder / "nvme.img"
    with disk.open("wb") as file:
        file.truncate(16 << 20)
    options = ["-drive", f"file={disk},format=raw,if=none,id=disk0,cache=unsafe"]

    def device(text: str) -> None:
        options.extend(("-device", text))

    def port(number: int, bus: str, slot: int) -> None:
        device(f"pcie-root-port,id=port{number},chassis={number},slot={number},bus={bus},addr={slot}")

    # Only an expander bridge gives a device a NUMA node (QEMU's docs/pcie.txt and docs/pci_expander_bridge.txt).
    device("pxb-pcie,id=node0,bus_nr=0x40,numa_node=0,bus=pcie.0,addr=0x8")
    device("pxb-pcie,id=node1,bus_nr=0x80,numa_node=1,bus=pcie.0,addr=0x9")
    port(1, "node0", 0)
    port(2, "node1", 0)
    port(3, "node1", 1)
    port(4, "node0", 1)
    port(5, "node1", 2)
    port(6, "node1", 3)
    device("virtio-gpu-pci,bus=port6,addr=0.0,multifunction=on")
    device("virtio-keyboard-pci,bus=port6,addr=0.1")
    device("pcie-pci-bridge,id=conventional,bus=pcie.0,addr=0x7")
    device(f"edu,id={EDU.qemu_id},bus=pcie.0,addr=0x6")
    for properties in NICS.values():
        # An isolated network. Without one, QEMU drops frames before the card reports them as sent.
        options += ["-netdev", f"user,id={properties['netdev']},restrict=on"]
        device(",".join(value if name == "driver" else f"{name}={value}" for name, value in properties.items()))
    device("nvme-subsys,id=subsystem")
    device(
        f"nvme,id={NVME.qemu_id},serial={NVME_SERIAL},subsys=subsystem,bus=port3,max_ioqpairs=10,msix_qsize=11,"
        "sriov_max_vfs=4,sriov_vq_flexible=8,sriov_vi_flexible=8"
    )
    device(f"nvme-ns,drive=disk0,bus={NVME.qemu_id},nsid=1")
    device(f"bochs-display,id={VGPUS[0].qemu_id},bus=port4,vgamem=4M")
    device(f"bochs-display,id={VGPUS[1].qemu_id},bus=port5,vgamem=4M")
    return options


CPU = "max,-erms,-la57,-avx,-avx2,-smap,-pku"
"""The CPU model omits features that are slower to emulate than their fallbacks."""


def machine_options(memory_mb: int) -> Sequence[str]:
    """Return QEMU's options for a machine with two NUMA nodes and an IOMMU that nested guests can use."""
    half = memory_mb // 2
    return [
        *("-machine", "q35", "-accel", "tcg,thread=multi", "-cpu", CPU, "-smp", "2", "-m", f"{half * 2},maxmem=16G"),
        *("-object", f"memory-backend-ram,id=memory0,size={half}M"),
        *("-object", f"memory-backend-ram,id=memory1,size={half}M"),
        *("-numa", "node,nodeid=0,cpus=0,memdev=memory0", "-numa", "node,nodeid=1,cpus=1,memdev=memory1"),
        *("-device", "intel-iommu,intremap=on,caching-mode=on,aw-bits=48"),
    ]


KERNEL_OPTIONS = (
    "intel_iommu=on iommu=pt",
    "console=ttyS0 panic=-1 quiet",
    "mitigations=off nokaslr tsc=reliable no_timer_check audit=0 norandmaps init_on_alloc=0",  # faster; L1 is trusted
)
