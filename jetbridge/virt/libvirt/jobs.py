"""Tells Jetbridge's backup jobs from other programs' jobs. libvirt runs one job per guest, also after its client has exited."""

from __future__ import annotations

import re
from contextlib import suppress
from typing import Any

from jetbridge.virt.xml import parse_xml

_OWN_TARGET = re.compile(r".*/\.staging-[^/]+/[0-9a-f]{32}")
_OPERATIONS = {"MIGRATION_OUT": "migration", "SAVE": "save", "SNAPSHOT": "snapshot", "DUMP": "dump", "BACKUP": "backup"}


def abort_own_job(libvirt: Any, guest: Any) -> str | None:
    """Abort the guest's job if Jetbridge started it. Return a description of another program's job, which is left alone."""
    if (stats := guest.jobStats())["type"] == libvirt.VIR_DOMAIN_JOB_NONE:
        return None
    names = {getattr(libvirt, f"VIR_DOMAIN_JOB_OPERATION_{key}"): name for key, name in _OPERATIONS.items()}
    if (name := names.get(stats.get("operation"))) != "backup":
        return f"{name} job" if name else "job"
    with suppress(libvirt.libvirtError):  # the job has just ended
        disks = parse_xml(guest.backupGetXMLDesc()).findall("disks/disk[@backup='yes']/*")
        files = [file for each in disks if (file := each.get("file"))]
        if not files or not all(map(_OWN_TARGET.fullmatch, files)):
            return f"backup job that writes to {', '.join(files)}" if files else "backup job"
        guest.abortJob()
    return None
