"""The folder that a job brings along. The guest unpacks it into the login user's home, and runs the job there. Pure."""

from __future__ import annotations

import base64
import hashlib
from dataclasses import dataclass, field

from jetbridge import limits
from jetbridge.printable import is_printable

RECORDS = ".jetbridge"
"""The subfolder in which the guest notes what it has unpacked, and keeps the files that it has replaced."""
NOTES = ".jetbridge-copy.json"
"""An optional file of the archive, which is not unpacked. ``Notes`` in virt/in_guest/job_unpack.py explains it."""
MAX_NAME_BYTES = 255


@dataclass(frozen=True)
class JobFolder:
    """``archive`` is a tar file of the folder's contents, compressed with gzip and in Base64. It may hold secrets.

    ``commit`` is git's, for the job's history. With ``has_changes``, the files differ from that commit.
    """

    name: str
    archive: str = field(repr=False)
    commit: str | None = field(default=None, compare=False)
    has_changes: bool = field(default=False, compare=False)

    @property
    def sha256(self) -> str:
        return hashlib.sha256(base64.b64decode(self.archive)).hexdigest()


def is_folder_name(name: str) -> bool:
    if name in ("", ".", "..") or "/" in name or not is_printable(name):
        return False
    return len(name.encode()) <= MAX_NAME_BYTES


def path_problem(path: str) -> str | None:
    """Say why a guest could not have this path inside the folder."""
    encoded = path.encode(errors="surrogateescape")
    names = encoded.split(b"/")
    if len(names) > limits.JOB_FOLDER_DEPTH.maximum:
        return f"the path {path[:60]!r}... is more than {limits.JOB_FOLDER_DEPTH.maximum} levels deep"
    if len(encoded) > limits.JOB_FOLDER_PATH.maximum:
        return f"the path {path[:60]!r}... has more than {limits.JOB_FOLDER_PATH.maximum:,} bytes"
    if max(map(len, names)) > MAX_NAME_BYTES:
        return f"a name in {path!r} has more than the {MAX_NAME_BYTES} bytes that Linux allows"
    return None
