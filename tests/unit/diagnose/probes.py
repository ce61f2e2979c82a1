"""Builds what the doctor reads from a host."""

from jetbridge.diagnose.machine import Hardware
from jetbridge.diagnose.probe import Probe
from jetbridge.virt.connection import HypervisorVersion
from jetbridge.virt.libvirt.files import LocalHostFiles
from jetbridge.virt.sysfs_documents import host_documents

ADDRESS = "0000:01:00.0"
GPU, GROUP = f"sys/bus/pci/devices/{ADDRESS}", f"sys/kernel/iommu_groups/7/devices/{ADDRESS}"
HEALTHY = {
    f"{GPU}/vendor": "0x10de",
    f"{GPU}/device": "0x1eb8",
    f"{GPU}/class": "0x030200",
    f"{GPU}/driver": "->nvidia",
    f"{GPU}/iommu_group": "->7",
    GROUP: "",
    "dev/kvm": "",
    "proc/sys/kernel/osrelease": "6.1",
    "lib/modules/6.1/modules.dep": "kernel/drivers/vfio/pci/vfio-pci.ko.xz:",
    f"proc/driver/nvidia/gpus/{ADDRESS}/information": "Model: \t Tesla T4\nDevice Minor: \t 3\n",
}
UEFI = "<domainCapabilities><os><enum name='firmware'><value>efi</value></enum></os></domainCapabilities>"


def probe_of(root, changes):
    """Write HEALTHY and ``changes`` below ``root``, and probe it. "->X" is a symlink to X; None omits the file."""
    for name, text in (HEALTHY | changes).items():
        if text is not None:
            (root / name).parent.mkdir(parents=True, exist_ok=True)
            (root / name).symlink_to(text[2:]) if text.startswith("->") else (root / name).write_text(text)
    files = LocalHostFiles(root)
    return Probe(Hardware(host_documents(files), files), HypervisorVersion(9_000_000, 7_002_000, "QEMU"), UEFI)
