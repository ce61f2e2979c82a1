"""Tells Jetbridge's backup jobs from other libvirt jobs. A guest has one at most, which outlives its client."""

from __future__ import annotations

import re
import time
from contextlib import suppress
from typing import Any

from jetbridge.virt.xml import parse_xml

_OWN_TARGET = re.compile(r".*/\.staging-[^/]+/[0-9a-f]{32}")
_OPERATIONS = {"MIGRATION_OUT": "migration", "SAVE": "save", "SNAPSHOT": "snapshot", "DUMP": "dump", "BACKUP": "backup"}
_ABORT_POLLS, _POLL_SECONDS = 400, 0.05


def abort_own_backup(libvirt: Any, guest: Any) -> str | None:
    """Abort the guest's libvirt job if Jetbridge started it. Leave another program's alone, and return its description."""
    if (stats := guest.jobStats())["type"] == libvirt.VIR_DOMAIN_JOB_NONE:
        return None
    names = {getattr(libvirt, f"VIR_DOMAIN_JOB_OPERATION_{key}"): name for key, name in _OPERATIONS.items()}
    if (name := names.get(stats.get("operation"))) != "backup":
        return f"{name} job" if name else "job"
    with suppress(libvirt.libvirtError):  # the backup job has just ended
        files = _files(guest, "*")
        if not files or not all(map(_OWN_TARGET.fullmatch, files)):
            return f"backup job that writes to {', '.join(files)}" if files else "backup job"
        guest.abortJob()
    return None


def end_pull_backup(libvirt: Any, guest: Any, scratch_file: str | None = None) -> None:
    """Abort Jetbridge's backup job in pull mode, or only the one with this scratch file, and wait until it has ended."""

    def is_running() -> bool:
        try:
            files = _files(guest, "scratch")
        except libvirt.libvirtError as error:
            no_backup = (
                libvirt.VIR_ERR_NO_DOMAIN_BACKUP,
                libvirt.VIR_ERR_OPERATION_INVALID,
                libvirt.VIR_ERR_NO_SUPPORT,
            )
            if error.get_error_code() not in no_backup:
                raise
            return False
        return scratch_file in files if scratch_file else bool(files) and all(map(_OWN_TARGET.fullmatch, files))

    if not is_running():
        return
    with suppress(libvirt.libvirtError):  # another thread was first
        guest.abortJob()
    for _ in range(_ABORT_POLLS):
        if not is_running():
            return
        time.sleep(_POLL_SECONDS)
    raise libvirt.libvirtError("the guest's backup job does not end")


def _files(guest: Any, element: str) -> list[str]:
    found = parse_xml(guest.backupGetXMLDesc()).findall(f"disks/disk[@backup='yes']/{element}")
    return [file for each in found if (file := each.get("file"))]
