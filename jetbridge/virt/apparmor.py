"""Finds the file accesses that AppArmor denies to libvirt's guests, in the kernel and audit logs and in its rules."""

from __future__ import annotations

import re
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING

from jetbridge.errors import HypervisorError
from jetbridge.virt.helper import Helper
from jetbridge.virt.host_logs import kernel_records

if TYPE_CHECKING:
    from jetbridge.virt.connection import HostFiles

MAX_DENIALS = 50
"""How many of the newest distinct denials are reported."""

PROFILE_WRITER_FILE = "usr.lib.libvirt.virt-aa-helper"
_PROFILE_WRITER = "virt-aa-helper"
_GUEST_PROFILE = re.compile(r"libvirt-[0-9a-f-]{36}")
_FIELD = re.compile(r'(\w+)=(?:"([^"]*)"|(\S+))')
_OPTIONAL_READ_PREFIXES = ("/proc/", "/sys/", "/etc/", "/usr/share/")
"""QEMU's libraries try to read optional files here, and work without them."""
_SCRATCH_FILE = re.compile(r".*/\.staging-[^/]+/[0-9a-f]{32}")
"""When one disk's backup job ends, libvirt takes back all disks' scratch files. QEMU then fails to reopen the others
for reading, and closes them all the same."""

GUEST_RULES = "/etc/apparmor.d/abstractions/libvirt-qemu"
LOCAL_GUEST_RULES = "/etc/apparmor.d/local/abstractions/libvirt-qemu"
GUEST_RULE_FOLDER = "/etc/apparmor.d/abstractions/libvirt-qemu.d"
"""With AppArmor 3 or later, newer libvirt includes this folder, and deprecates the local file."""
OWN_GUEST_RULES = f"{GUEST_RULE_FOLDER}/jetbridge"
_INCLUDES_FOLDER = re.compile(r"^\s*#?include (if exists )?<abstractions/libvirt-qemu\.d>", re.MULTILINE)
_IGNORED_FILE = re.compile(r"^\.|(~|\.dpkg-(new|old|dist|bak|remove))$")  # AppArmor skips these in a folder
CPU_MAP_RULE = "/sys/devices/system/node/*/cpumap r,"
"""QEMU allocates huge pages in threads on the NUMA node's CPUs. Debian 12's rules do not let it look these up."""
NO_CPUS_ERROR = "The nodes select no CPUs"
"""QEMU's error if it cannot read a CPU map. It names no file."""
_CPU_MAP = re.compile(r"/sys/devices/system/node/[^/]+/cpumap")


@dataclass(frozen=True)
class Denial:
    """``access`` holds the kernel's letters, such as ``r`` or ``wc``."""

    profile: str
    path: str
    access: str

    @property
    def cause(self) -> str:
        verb = "read" if self.access == "r" else "write"
        return f"AppArmor did not let the profile {self.profile} {verb} {self.path}"

    def fix(self, files: HostFiles) -> str:
        """Return the advice to add an AppArmor rule. Apart from the CPU maps, it allows only this one file."""
        if _CPU_MAP.fullmatch(self.path):
            return GuestRules(files).cpu_map_fix
        path = quoted(self.path)
        if self.in_profile_writer:
            return f"add `{path} r,` to /etc/apparmor.d/local/{PROFILE_WRITER_FILE} and run `systemctl reload apparmor`"
        rule = f"{path} {'rk' if self.access == 'r' else 'rwk'},"
        return f"if this guest should have the file, add `{rule}` inside /etc/apparmor.d/libvirt/{self.profile}"

    @property
    def in_profile_writer(self) -> bool:
        """Whether the denied program is virt-aa-helper, which lists a guest's files in its profile."""
        return self.profile == _PROFILE_WRITER

    def concerns(self, domain_uuid: str) -> bool:
        return self.profile == f"libvirt-{domain_uuid}"

    def explains(self, error: str) -> bool:
        return NO_CPUS_ERROR in error if _CPU_MAP.fullmatch(self.path) else self.path in error


class GuestRules:
    """The host's AppArmor rules for all guests: libvirt's, and the admin's additions."""

    def __init__(self, files: HostFiles) -> None:
        packaged = files.read_text(GUEST_RULES)
        self._exist = packaged is not None
        has_folder = bool(_INCLUDES_FOLDER.search(packaged or ""))
        self.file_for_additions = OWN_GUEST_RULES if has_folder else LOCAL_GUEST_RULES
        names = files.list_dir(GUEST_RULE_FOLDER) if has_folder else ()
        additions = [f"{GUEST_RULE_FOLDER}/{name}" for name in names if not _IGNORED_FILE.search(name)]
        if not has_folder or "<local/abstractions/libvirt-qemu>" in (packaged or ""):
            additions.append(LOCAL_GUEST_RULES)
        texts = (packaged, *map(files.read_text, additions))
        self._lines = [line.strip() for text in texts if text for line in text.splitlines()]

    @property
    def hide_cpu_maps(self) -> bool:
        return self._exist and not any(_CPU_MAP.match(line.lstrip('"')) for line in self._lines)

    @property
    def cpu_map_fix(self) -> str:
        return f"add `{CPU_MAP_RULE}` to {self.file_for_additions}"

    def hide(self, path: str) -> bool:
        """Return whether there are rules, and none names this file or a whole folder above it."""
        allowed = {line.rpartition(" r")[0].strip('" ') for line in self._lines}
        patterns = {path, f"{Path(path).parent}/*", *(f"{each}/**" for each in Path(path).parents)}
        return self._exist and allowed.isdisjoint(patterns)


def quoted(path: str) -> str:
    """Return the pattern of a rule that matches only this path."""
    return '"' + re.sub(r'([\\"*?\[\]{}^@])', r"\\\1", path) + '"'


def parse_denials(lines: Iterable[str]) -> list[Denial]:
    """Return the distinct denials, oldest first."""
    found: dict[Denial, None] = {}
    for line in lines:
        if 'apparmor="DENIED"' not in line:
            continue
        fields = {key: _value(key, text, bare) for key, text, bare in _FIELD.findall(line)}
        denial = Denial(fields.get("profile", ""), fields.get("name", ""), fields.get("denied_mask", ""))
        of_libvirt = denial.in_profile_writer or _GUEST_PROFILE.fullmatch(denial.profile)
        if of_libvirt and denial.path.startswith("/") and not _is_harmless(denial):
            found.pop(denial, None)
            found[denial] = None
    return list(found)[-MAX_DENIALS:]


def _is_harmless(denial: Denial) -> bool:
    if denial.access != "r" or _CPU_MAP.fullmatch(denial.path):
        return False
    return denial.path.startswith(_OPTIONAL_READ_PREFIXES) or bool(_SCRATCH_FILE.fullmatch(denial.path))


def _value(key: str, text: str, bare: str) -> str:
    """Decode a logged value. The kernel uses hexadecimal for a name with a space or an unusual character."""
    if key == "name" and bare:
        with suppress(ValueError):
            return bytes.fromhex(bare).decode(errors="replace")
    return text or bare


def read_denials(helper: Helper | None = None) -> list[Denial] | None:
    """Return this machine's denials, or None if the logs cannot be read. That needs root or the helper."""
    try:
        if helper is not None:
            return [Denial(**each) for each in helper.call("apparmor_denials")]
        return parse_denials([*_audit_log(), *kernel_records()])
    except (OSError, HypervisorError):
        return None


def _audit_log() -> list[str]:
    """Read auditd's log. While auditd runs, denials go there instead of the kernel log."""
    try:
        return Path("/var/log/audit/audit.log").read_text(errors="replace").splitlines()
    except FileNotFoundError:
        return []
