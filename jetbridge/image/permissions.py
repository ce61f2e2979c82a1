"""Restricts an image file to the service's user and QEMU.

libvirt changes the owner of a guest's backing file to QEMU's user and does not change it back. The mode bits alone would
then lock the service out, so both users get an entry in the file's POSIX ACL.
"""

from __future__ import annotations

import errno
import logging
import os
import pwd
import struct
from contextlib import suppress
from pathlib import Path

logger = logging.getLogger(__name__)

QEMU_USERS = ("libvirt-qemu", "qemu")

# From linux/posix_acl.h and linux/posix_acl_xattr.h.
_VERSION = 2
_OWNER, _USER, _GROUP, _MASK, _OTHER = 0x01, 0x02, 0x04, 0x10, 0x20
_NO_ID = 0xFFFFFFFF


def restrict(path: Path) -> None:
    """Let only the current owner and QEMU read the file."""
    readers = {path.stat().st_uid}
    for name in QEMU_USERS:
        with suppress(KeyError):
            readers.add(pwd.getpwnam(name).pw_uid)
    try:
        grant(path, readers, os.R_OK)
    except OSError as error:
        if error.errno not in (errno.EOPNOTSUPP, errno.EINVAL):
            raise
        if os.geteuid() == 0 or len(readers) == 1:
            path.chmod(0o600)
            return
        path.chmod(0o644)
        logger.warning("Local users can read image %s: its file system has no POSIX ACLs. Restrict its folder", path)


def grant(path: Path, users: set[int], access: int) -> None:
    """Replace the ACL, so that only the owner and ``users`` have access."""
    entries = [
        (_OWNER, os.R_OK | os.W_OK, _NO_ID),
        *((_USER, access, uid) for uid in sorted(users)),
        (_GROUP, 0, _NO_ID),
        (_MASK, access, _NO_ID),
        (_OTHER, 0, _NO_ID),
    ]
    acl = struct.pack("<I", _VERSION) + b"".join(struct.pack("<HHI", *entry) for entry in entries)
    os.setxattr(path, "system.posix_acl_access", acl)
