"""Check a host's kernel and hypervisor. Each check reports its problems and returns a short result for display."""

from __future__ import annotations

import re

from oslo_utils.versionutils import convert_version_to_str as dotted

from jetbridge.compute.devices.pci.discovery import check_live_migratable
from jetbridge.compute.full_disk import RESUME_BYTES
from jetbridge.diagnose.guest_speed import check_guest_speed
from jetbridge.diagnose.guests import check_gpu_guests
from jetbridge.diagnose.machine import Machine
from jetbridge.diagnose.probe import Probe
from jetbridge.errors import HypervisorError
from jetbridge.findings import ERROR, INFO, WARNING
from jetbridge.mdev.values import Kind
from jetbridge.model.space import size_text
from jetbridge.reasons import counted, some
from jetbridge.virt.apparmor import GuestRules
from jetbridge.virt.connection import HostFiles
from jetbridge.virt.host_traits import has_uefi
from jetbridge.virt.programs import describe_missing, install_command, missing_programs
from jetbridge.virt.shares import share_problem
from jetbridge.virt.storage import Folders, HostPath
from jetbridge.virt.vgpus import host_vgpus
from jetbridge.virt.xml import parse_xml

NOT_CHECKED = "not checked"
_MIN_LIBVIRT_FOR_VGPU = {Kind.MDEV: 7_003_000, Kind.VFIO: 10_000_000}
_RUN_ON_HOST_FIX = "run doctor on a real host, outside a container"


def check_platform(machine: Machine, probe: Probe, folders: Folders | None) -> dict[str, str]:
    files = probe.hardware.files
    results = {
        "IOMMU": _iommu(machine, files),
        "VFIO": _vfio(machine, files),
        "KVM": _kvm(machine, files),
        "Hypervisor": _hypervisor(machine, probe),
        "Guest firmware": _firmware(machine, probe),
    }
    if files.list_dir("/usr/bin"):  # a simulated host has only sysfs
        results["System"] = _system(files)
        results["Programs"] = _programs(machine, files)
        results["Confinement"] = check_confinement(machine, probe)
        check_guest_speed(machine, files)
    check_gpu_guests(machine, probe)
    if folders:
        results["Guest folder"] = _guest_folder(machine, folders)
        results["Free space"] = check_space(machine, folders)
    if machine.settings.shares:
        results["Shares"] = _shares(machine, probe)
    if probe.paused:
        cause = f"the disk is full and has paused these guests: {some(probe.paused)}"
        fix = (
            f"free at least {size_text(RESUME_BYTES)} where their disks are. Jetbridge then resumes its servers;"
            " other guests need `virsh resume`"
        )
        machine.report("host.space", ERROR, machine.name, cause, fix)
    return results


def unchecked(machine: Machine, what: str, fix: str) -> str:
    """Report that a check was skipped, and return the result to display."""
    machine.report("host.unchecked", INFO, machine.name, f"{NOT_CHECKED}: {what}", fix)
    return NOT_CHECKED


def _system(files: HostFiles) -> str:
    name = re.search(r'^PRETTY_NAME="?([^"\n]+)', files.read_text("/etc/os-release") or "", re.MULTILINE)
    kernel = (files.read_text("/proc/sys/kernel/osrelease") or "").strip()
    return f"{name[1] if name else 'Linux'}, kernel {kernel}"


def _shares(machine: Machine, probe: Probe) -> str:
    for name, code in probe.share_problems.items():
        cause, fix = share_problem(name, code)
        cause = f"share {name} at {machine.settings.shares[name].path} is unusable: {cause}"
        machine.report("host.share", ERROR, machine.locate(f"share_{name}", "path"), cause, fix)
    return some(
        [f"{name} ({'writable' if each.writable else 'read-only'})" for name, each in machine.settings.shares.items()],
        10,
    )


def _iommu(machine: Machine, files: HostFiles) -> str:
    if groups := files.list_dir("/sys/kernel/iommu_groups"):
        return counted(len(groups), "group")
    tables = set(files.list_dir("/sys/firmware/acpi/tables"))
    if option := re.search(r"\b(intel_|amd_)?iommu=off\b", files.read_text("/proc/cmdline") or ""):
        fix = f"remove {option[0]} from the kernel command line, and reboot"
    elif "DMAR" in tables:
        fix = "add intel_iommu=on to the kernel command line, and reboot"
    elif tables & {"IVRS", "IORT"}:
        fix = "the firmware has it enabled: look for the cause with `dmesg | grep -i iommu`"
    else:
        fix = "enable VT-d or AMD-Vi in the firmware setup; on Intel, also boot with intel_iommu=on"
    machine.report("host.iommu", ERROR, machine.name, "the IOMMU is off, so no device can be passed through", fix)
    return "off"


def _vfio(machine: Machine, files: HostFiles) -> str:
    if "vfio-pci" in files.list_dir("/sys/bus/pci/drivers"):
        return "vfio-pci is loaded"
    release = (files.read_text("/proc/sys/kernel/osrelease") or "").strip()
    modules = files.read_text(f"/lib/modules/{release}/modules.dep")
    if modules is None:
        return unchecked(machine, f"whether vfio-pci can be loaded (no /lib/modules/{release})", _RUN_ON_HOST_FIX)
    if "/vfio-pci.ko" in modules:
        return "vfio-pci is installed; libvirt loads it when needed"
    fix = "install the kernel's extra modules, or a kernel with CONFIG_VFIO_PCI"
    machine.report("host.vfio", ERROR, machine.name, f"kernel {release} has no vfio-pci module", fix)
    return "missing"


def _kvm(machine: Machine, files: HostFiles) -> str:
    if machine.settings.virt_type != "kvm":
        return "not used"
    if not (nodes := files.list_dir("/dev")):
        return unchecked(machine, "KVM (no /dev)", _RUN_ON_HOST_FIX)
    if "kvm" in nodes:
        return "available"
    fix = "enable VT-x or SVM in the firmware setup and load kvm_intel or kvm_amd, or set [libvirt]virt_type = qemu"
    machine.report("host.kvm", ERROR, machine.name, "/dev/kvm does not exist", fix)
    return "missing"


def _hypervisor(machine: Machine, probe: Probe) -> str:
    version = probe.version
    if version is None:
        fix = probe.fix or "start libvirt, and run doctor as root"
        machine.report("host.libvirt", WARNING, machine.name, str(probe.error), fix)
        return unchecked(machine, "libvirt and QEMU versions, guest firmware and CPU sets", "make libvirt reachable")
    if probe.error:
        machine.report("host.libvirt", ERROR, machine.name, probe.error, "restart libvirtd or virtnodedevd")
    with machine.checking("host.version", machine.locate("pci", "device_spec")):
        check_live_migratable(machine.specs, lambda: version)
    parents = host_vgpus(probe.hardware.documents, probe.hardware.files).parents
    needed = max((_MIN_LIBVIRT_FOR_VGPU[each.kind] for each in parents if machine.vgpu_config.type_of(each)), default=0)
    if version.libvirt < needed:
        cause = f"libvirt {dotted(version.libvirt)} is too old for the vGPUs of this host"
        machine.report("host.version", ERROR, machine.name, cause, f"upgrade to libvirt {dotted(needed)}")
    return f"libvirt {dotted(version.libvirt)}, {version.type} {dotted(version.hypervisor)}"


def _firmware(machine: Machine, probe: Probe) -> str:
    if probe.version is None:
        return NOT_CHECKED
    if probe.domain_capabilities is None:
        subject = f"guest firmware (libvirt describes no {machine.settings.virt_type} guests)"
        return unchecked(machine, subject, "check that QEMU is installed and that its user can open /dev/kvm")
    if has_uefi(probe.domain_capabilities):
        return "UEFI is available"
    cause = "libvirt has no UEFI firmware, which GPUs with large BARs need"
    machine.report("host.firmware", WARNING, machine.name, cause, "install the package ovmf or edk2-ovmf")
    return "no UEFI"


def _programs(machine: Machine, files: HostFiles) -> str:
    if not (missing := missing_programs(files)):
        return "all installed"
    fix = f"run `{install_command(missing)}`"
    machine.report("host.programs", WARNING, machine.name, describe_missing(missing), fix)
    return f"{len(missing)} missing"


def check_space(machine: Machine, folders: Folders) -> str:
    settings, texts = machine.settings, []
    for folder in filter(None, (folders.root, settings.image_dir, settings.volume_dir)):
        try:
            space = folders.space(settings.min_free_disk_mb, HostPath(folder))
        except HypervisorError as error:
            return unchecked(machine, f"free space ({error.facts['reason']})", "run `sudo jetbridge doctor`")
        if space.is_low:
            fix = "delete unused images or servers; uploads and copies are refused, and guests pause on a full disk"
            machine.report("host.space", WARNING, machine.name, str(space), fix)
        texts.append(str(space))
    return "; ".join(texts)


def _guest_folder(machine: Machine, folders: Folders) -> str:
    if "/system" in machine.settings.connection_uri and (closed := folders.closed_parent()):
        cause = f"unless QEMU runs as root, it cannot enter {closed} to reach the disks in {folders.root}"
        fix = f"use --state-dir /var/lib/jetbridge, or run `chmod o+x {closed}`"
        machine.report("host.permission", WARNING, machine.name, cause, fix)
    return str(folders.root)


def check_confinement(machine: Machine, probe: Probe) -> str:
    files, capabilities = probe.hardware.files, probe.hardware.capabilities
    if (files.read_text("/sys/fs/selinux/enforce") or "").strip() == "1":
        cause = "SELinux is enforcing. Jetbridge has no policy for it, so libvirt may be denied console logs and disks"
        fix = "use Debian 12 or 13, or look for denials with `ausearch -m avc` and label the state folder"
        machine.report("host.selinux", WARNING, machine.name, cause, fix)
        return "SELinux, which is not supported"
    if (files.read_text("/sys/module/apparmor/parameters/enabled") or "").strip() != "Y":
        return "none"
    if capabilities and parse_xml(capabilities).find("host/secmodel[model='apparmor']") is None:
        return "none: libvirt does not use AppArmor"
    denials = files.denials()
    if denials is None:
        cause = "not checked: AppArmor denials (the kernel log is not readable)"
        machine.report("host.unchecked", INFO, machine.name, cause, "run `sudo jetbridge doctor` on the host")
    for denial in denials or ():
        machine.report("host.apparmor", WARNING, machine.name, denial.cause, denial.fix(files))
    has_huge_pages = re.search(r"^Hugetlb:\s+[1-9]", files.read_text("/proc/meminfo") or "", re.MULTILINE)
    if has_huge_pages and (rules := GuestRules(files)).hide_cpu_maps:
        cause = "guests with huge pages cannot start, because AppArmor does not let QEMU read the NUMA nodes' CPU maps"
        machine.report("host.apparmor", WARNING, machine.name, cause, rules.cpu_map_fix)
    return "AppArmor"
