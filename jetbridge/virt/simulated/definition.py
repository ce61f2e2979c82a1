"""The checks that libvirt's QEMU driver makes of a machine and its devices when an x86 domain is defined."""

from __future__ import annotations

import re
from collections.abc import Iterator

from jetbridge.virt.xml import Element

_MACHINE = re.compile(r"q35|pc|pc-(?:q35|i440fx)-[78]\.2")  # as in the host's capabilities
_MAX_VCPUS_Q35, _MAX_VCPUS_XAPIC = 1024, 255


def unsupported(root: Element) -> Iterator[str]:
    """Yield libvirt's message for each unsupported part of the domain."""

    def has(path: str) -> bool:
        return root.find(path) is not None

    if len(root.findall("devices/hostdev[@ramfb='on']")) > 1:
        yield "Only one vgpu device can have 'ramfb' enabled"
    os_type = root.findall("os/type")[0]
    if os_type.get("arch", "x86_64") != "x86_64":
        return
    machine, vcpus = os_type.get("machine", "pc"), int(root.findtext("vcpu") or 1)
    q35 = "q35" in machine
    if not _MACHINE.fullmatch(machine):
        yield f"Emulator '/usr/bin/qemu-system-x86_64' does not support machine type '{machine}'"
    if vcpus > (limit := _MAX_VCPUS_Q35 if q35 else _MAX_VCPUS_XAPIC):
        yield f"Maximum CPUs greater than specified machine type limit {limit}"
    if vcpus > _MAX_VCPUS_XAPIC and not has("devices/iommu/driver[@eim='on']"):
        yield "more than 255 vCPUs require extended interrupt mode enabled on the iommu device"
    if q35 and has("devices/disk/target[@bus='ide']"):
        yield "IDE controllers are unsupported for this QEMU binary or machine type"
    if has("devices/iommu[@model='smmuv3']"):
        yield "IOMMU device: 'smmuv3' is only supported with ARM Virt machines"
    if has("devices/iommu") and not q35:
        yield "IOMMU device is only supported with Q35 machines"
    if has("devices/iommu/driver[@intremap='on']") and not has("features/ioapic[@driver='qemu']"):
        yield "IOMMU interrupt remapping requires split I/O APIC (ioapic driver='qemu')"
    if has("devices/tpm[@model='tpm-crb']/backend[@version='1.2']"):
        yield "Unsupported interface tpm-crb for TPM 1.2"
