"""The program that reports the load and the state of a guest's GPUs, and the part of the boot hook that starts it.

The host cannot see into a passed GPU. ``model/guests/load.py`` reads the load, ``model/guests/gpu_report.py`` the state, and
``model/guests/xid.py`` the errors.
"""

from __future__ import annotations

from jetbridge.model.guests import xid
from jetbridge.model.guests.load import BUSY_PERCENT, PORT
from jetbridge.virt.in_guest.shell import program

UNIT = "jetbridge-load-reporter"


def reporter(root: str = "") -> str:
    """Return the shell script that reports on the guest whose file system is at ``root``."""
    return program(
        "load-reporter.sh",
        root=root,
        unit=UNIT,
        port_name=PORT,
        busy_percent=str(BUSY_PERCENT),
        xid_prefix=xid.PREFIX,
        max_xids=str(xid.MAX_PER_BOOT),
    )


REPORTER = reporter()

BOOT_PART = program("start-load-reporter.sh", unit=UNIT, reporter=REPORTER)
