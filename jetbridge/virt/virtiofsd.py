"""Runs virtiofsd with a share's restrictions. libvirt starts a copy of this file as root, in place of virtiofsd.

libvirt before 11.0 cannot export a folder read-only, and no virtiofsd keeps a guest's root from creating setuid files.
The copy's name selects the mode. It uses only the standard library, so guests also start after Jetbridge is removed.
"""

from __future__ import annotations

import ctypes
import errno
import os
import stat
import sys

READ_ONLY, WRITABLE = "jetbridge-share-ro", "jetbridge-share-rw"
DAEMONS = ("/usr/libexec/virtiofsd", "/usr/lib/qemu/virtiofsd")

# Without CAP_FSETID, the kernel clears the setuid bit of an existing file when a guest writes to it.
_CAPABILITIES = "modcaps=-mknod:-setfcap:-fsetid"
# By default, both daemons keep a descriptor for each file in the guest's cache, and a large data set uses them all up.
# The Rust daemon can keep file handles instead. QEMU's older one can only make the guest forget each file that it
# closes; cache=none would do that too, but breaks mmap.
_RUST_OPTIONS = (f"--{_CAPABILITIES}", "--inode-file-handles=prefer")
_QEMU_OPTIONS = ("-o", _CAPABILITIES)
_FORGET_CLOSED_FILES = ("-o", "timeout=0,no_readdirplus")
_MODE_ARGUMENT = {"chmod": 1, "fchmod": 1, "fchmodat": 2, "mknod": 1, "mknodat": 2, "creat": 1, "open": 2, "openat": 3}

_CLONE_NEWNS = 0x20000
_MS_BIND, _MS_REC, _MS_PRIVATE, _MS_SLAVE = 1 << 12, 1 << 14, 1 << 18, 1 << 19
_ATTR_RDONLY, _ATTR_NOSUID, _ATTR_NODEV = 1, 2, 4
_AT_FDCWD, _AT_RECURSIVE = -100, 0x8000
_OPENAT2, _MOUNT_SETATTR, _FCHMODAT2 = 437, 442, 452  # the same on all architectures; older libraries lack the names
_SCMP_ALLOW, _SCMP_ERRNO, _SCMP_MASKED_EQ = 0x7FFF0000, 0x50000, 7


class _Comparison(ctypes.Structure):
    _fields_ = (("arg", ctypes.c_uint), ("op", ctypes.c_int), ("mask", ctypes.c_uint64), ("value", ctypes.c_uint64))


def find_daemon() -> str | None:
    return next((path for path in DAEMONS if os.access(path, os.X_OK)), None)


def _shared_folder(arguments: list[str]) -> str:
    """Find the folder in libvirt's arguments for the Rust daemon, or for the older one of QEMU."""
    if "--shared-dir" in arguments:
        return arguments[arguments.index("--shared-dir") + 1]
    return next(each for each in arguments if each.startswith("source=")).removeprefix("source=").split(",")[0]


def _remount(folder: str, *, read_only: bool) -> None:
    """Restrict the folder and the mounts below it, in a mount namespace that ends with the daemon."""
    libc, path = ctypes.CDLL(None, use_errno=True), os.fsencode(folder)
    flags = _ATTR_NOSUID | _ATTR_NODEV | (_ATTR_RDONLY if read_only else 0)
    attributes = (ctypes.c_uint64 * 4)(flags, 0, _MS_PRIVATE, 0)  # private: a later mount would not be restricted
    number, size = ctypes.c_long(_MOUNT_SETATTR), ctypes.c_size_t(ctypes.sizeof(attributes))
    if (
        libc.unshare(_CLONE_NEWNS)
        or libc.mount(None, b"/", None, ctypes.c_ulong(_MS_REC | _MS_SLAVE), None)
        or libc.mount(path, path, None, ctypes.c_ulong(_MS_REC | _MS_BIND), None)
        or libc.syscall(number, _AT_FDCWD, path, _AT_RECURSIVE, attributes, size)
    ):
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()), folder)


def _forbid_setuid() -> None:
    """Make the system calls fail that would set a setuid or setgid bit, like systemd's RestrictSUIDSGID."""
    seccomp = ctypes.CDLL("libseccomp.so.2")
    seccomp.seccomp_init.restype = ctypes.c_void_p
    rules = ctypes.c_void_p(seccomp.seccomp_init(_SCMP_ALLOW))
    calls = {seccomp.seccomp_syscall_resolve_name(name.encode()): index for name, index in _MODE_ARGUMENT.items()}
    results = [
        seccomp.seccomp_rule_add_array(
            rules, _SCMP_ERRNO | errno.EPERM, call, 1, ctypes.byref(_Comparison(index, _SCMP_MASKED_EQ, bit, bit))
        )
        for call, index in {**calls, _FCHMODAT2: 2}.items()
        for bit in (stat.S_ISUID, stat.S_ISGID)
    ]
    # seccomp cannot read the mode that openat2 gets. virtiofsd falls back to openat.
    results.append(seccomp.seccomp_rule_add_array(rules, _SCMP_ERRNO | errno.ENOSYS, _OPENAT2, 0, None))
    if failure := min(results) or seccomp.seccomp_load(rules):
        raise OSError(-failure, f"Cannot load the seccomp filter: {os.strerror(-failure)}")


def _added_options(arguments: list[str]) -> tuple[str, ...]:
    if "--shared-dir" in arguments:
        return _RUST_OPTIONS
    keeps_files = any("cache=always" in each.split(",") for each in arguments)  # a forgotten file loses its cache
    return _QEMU_OPTIONS if keeps_files else (*_QEMU_OPTIONS, *_FORGET_CLOSED_FILES)


def main(program: str, *given: str) -> None:
    daemon, arguments = find_daemon(), list(given)
    if daemon is None:
        sys.exit("virtiofsd is not installed")
    if arguments != ["--print-capabilities"]:
        _remount(_shared_folder(arguments), read_only=os.path.basename(program) != WRITABLE)
        _forbid_setuid()
        arguments += _added_options(arguments)
    os.execv(daemon, [daemon, *arguments])


if __name__ == "__main__":
    main(*sys.argv)
