"""Check the security module that confines guests."""

from __future__ import annotations

from jetbridge.diagnose.machine import Machine
from jetbridge.diagnose.probe import Probe
from jetbridge.findings import INFO, WARNING
from jetbridge.virt.xml import parse_xml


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
        machine.report("host.apparmor", WARNING, machine.name, denial.cause, denial.fix)
    return "AppArmor"
